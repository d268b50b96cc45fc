/** An analysis as plain data, for the transfer between threads. Span details are parsed on demand. */
import type { Explained, SpanDetail } from '../trace/span-report/explained';
import type { Explanation } from '../trace/span-report/explanation';
import { spanLabel } from '../trace/span-report/operation';
import type { Together } from '../trace/span-report/together';
import { decodeUtf8, encodeUtf8 } from '../base/files/utf8';

export interface PackedExplained {
  readonly explanation: Explanation;
  /** The JSON texts of all span details, and the offset at which each ends. */
  readonly details: Uint8Array;
  readonly ends: Uint32Array;
  /** For several requests: their wording in a shared copy, which needs the spans of the other thread. */
  readonly shared?: SharedWordings | undefined;
}

export interface SharedWordings {
  readonly unquoted: Together;
  /** With every error message. */
  readonly quoted: Together;
}

export function packExplained({ explanation, detail }: Explained, shared?: SharedWordings): PackedExplained {
  const texts = Array.from({ length: explanation.spans.length }, (_, i) => encodeUtf8(JSON.stringify(detail(i))));
  let size = 0;
  const ends = Uint32Array.from(texts, ({ length }) => (size += length));
  const details = new Uint8Array(size);
  for (const [i, text] of texts.entries()) details.set(text, ends[i]! - text.length);
  return { explanation, details, ends, shared };
}

export function unpackExplained({ explanation, details, ends, shared }: PackedExplained): Explained {
  return {
    explanation,
    detail: (i) => JSON.parse(decodeUtf8(details.subarray(ends[i - 1] ?? 0, ends[i]))) as SpanDetail,
    ...(shared && { sharedTogether: (copy) => sharedTogether(shared, explanation, copy) }),
  };
}

/** The caption of a step can quote only the error of its own span. */
function sharedTogether({ unquoted, quoted }: SharedWordings, original: Explanation, copy: Explanation): Together {
  const messageOf = ({ errors, errorOfSpan }: Explanation, span: number): string | undefined =>
    errors[errorOfSpan[span]!]?.message;
  const isQuoted = (span: number): boolean =>
    messageOf(original, span) !== undefined && messageOf(copy, span) === messageOf(original, span);
  return {
    ...unquoted,
    requests: unquoted.requests.map((request) => ({ ...request, name: spanLabel(copy.spans, request.span) })),
    steps: unquoted.steps.map((step, k) => (isQuoted(step.span) ? quoted.steps[k]! : step)),
  };
}
