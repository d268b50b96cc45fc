/** An analysis as plain data, for the transfer between threads. Span details are parsed on demand. */
import type { Explained, SpanDetail } from '../trace/span-report/explained';
import type { Explanation } from '../trace/span-report/explanation';
import type { TogetherStatements } from '../trace/span-report/together';
import { decodeUtf8, encodeUtf8 } from '../base/files/utf8';

export interface PackedExplained {
  readonly explanation: Explanation;
  /** The JSON texts of all span details, and the offset at which each ends. */
  readonly details: Uint8Array;
  readonly ends: Uint32Array;
  /** For several requests: their statements in a shared copy, which needs the spans of the other thread. */
  readonly shared?: TogetherStatements | undefined;
}

export function packExplained({ explanation, detail }: Explained, shared?: TogetherStatements): PackedExplained {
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
    ...(shared && { sharedStatements: () => shared }),
  };
}
