/** Tells a request that it shares a batch with other requests. */
import { countText, grouped } from '../../base/wording/count';

export interface SharedBatch {
  readonly span: number;
  /** The number of its messages. */
  readonly size: number;
  /** True if it failed only in spans that belong to other requests. */
  readonly failedForOthers: boolean;
}

/** The part of an `Explanation` that describes its batches. */
interface BatchFacts {
  readonly batches?: readonly SharedBatch[];
  readonly foreignSpans?: readonly number[];
  readonly spans: { readonly texts: readonly string[]; readonly service: ArrayLike<number> };
  readonly focus?: { readonly whole: BatchFacts };
}

/** Returns undefined if the request shares no batch. */
export function sharedBatchText(explanation: BatchFacts): string | undefined {
  const { batches = [], foreignSpans = [], spans } = explanation.focus?.whole ?? explanation;
  if (batches.length === 0) return undefined;
  const services = [...new Set(batches.map(({ span }) => spans.texts[spans.service[span]!]))];
  const sizes = batches.map(({ size }) => size).sort((a, b) => a - b);
  const range = [...new Set([sizes[0]!, sizes.at(-1)!])].map((size) => grouped(size)).join(' to ');
  const amount = batches.length === 1 ? 'a batch' : `${grouped(batches.length)} batches`;
  const sentences = [`This request is in ${amount} of ${range} messages in ${services.join(' and ')}.`];
  if (foreignSpans.length > 0) {
    const predicate = foreignSpans.length === 1 ? 'belongs to another request' : 'belong to other requests';
    sentences.push(`${countText(foreignSpans.length, 'span')} ${predicate}.`);
  }
  const failed = batches.filter(({ failedForOthers }) => failedForOthers).length;
  const subject = batches.length === 1 ? 'The batch' : failed === 1 ? '1 batch' : `${grouped(failed)} batches`;
  if (failed > 0) sentences.push(`${subject} failed in the work for another request.`);
  return sentences.join(' ');
}
