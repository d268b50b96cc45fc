/**
 * The end of a note's heading that names its diagram or trace: `(in trace “4bf92f”)`. It is visible text, because
 * releases up to 0.10.0 reject an unknown clause in a location, but show and keep any caption.
 */
const PART = /(?:^| )\(in ((?:diagram|trace|execution) “[^“”]*”[^()“”]*)\)$/;

export function headingWithPart(caption: string, part: string): string {
  return `${caption} (in ${part})`;
}

export function splitPart(heading: string): { readonly caption: string; readonly part: string | undefined } {
  const match = PART.exec(heading);
  return { caption: heading.slice(0, match?.index), part: match?.[1]!.normalize() };
}
