/** The end of a note's visible heading that names its diagram or trace: `(in trace “4bf92f”)`. */
const PART = /(?:^| )\(in ((?:diagram|trace|execution) “[^“”]*”[^()“”]*)\)/g;

export function headingWithPart(caption: string, part: string): string {
  return `${caption} (in ${part})`;
}

/** Returns the id in the reference to a span trace. */
export function traceOfPart(part: string | undefined): string | undefined {
  return /^trace “(.*)”$/.exec(part ?? '')?.[1];
}

/** An edited heading can have non-breaking spaces, or more words after the part. */
export function splitPart(heading: string): { readonly caption: string; readonly part: string | undefined } {
  const match = [...heading.replaceAll('\u00A0', ' ').matchAll(PART)].at(-1);
  if (match === undefined) return { caption: heading, part: undefined };
  const caption = heading.slice(0, match.index) + heading.slice(match.index + match[0].length);
  return { caption, part: match[1]!.normalize() };
}
