/** The words of a finding about a repeated message. */
import { grouped } from '../../base/wording/count';
import type { MessageRepeat } from './queue-message';

export function timesText(count: number): string {
  return count === 2 ? 'twice' : `${grouped(count)} times`;
}

/** Returns what happened to the message, up to the name of its consumer: `was delivered twice to`. */
export function deliveredText({ published, delivered, isOncePerPublish, mayBeBroadcast }: MessageRepeat): string {
  if (isOncePerPublish)
    return `was published ${timesText(published)}, and ${delivered === published ? 'each copy' : `${grouped(delivered)} of the copies`} reached`;
  const before =
    published > 1 ? `was published ${timesText(published)}, and` : mayBeBroadcast ? 'may have been' : 'was';
  return `${before} delivered ${timesText(delivered)} to`;
}

export function batchText({ largestBatch }: MessageRepeat): string {
  return largestBatch > 1 ? `, in batches of up to ${grouped(largestBatch)} messages` : '';
}

/** Returns the sentences that say what the counts rest on. */
export function evidenceSentences(repeat: MessageRepeat): string[] {
  const { delivered, numbers, missing, mayBeBroadcast, failedForOthers = 0 } = repeat;
  const sentences: string[] = [];
  if (failedForOthers > 0)
    sentences.push(`${grouped(failedForOthers)} of those batches failed in the work for another request.`);
  const unrecorded = delivered - numbers.length - (missing?.numbers.length ?? 0);
  if (missing !== undefined) {
    const [first, ...others] = missing.numbers;
    const which = others.length === 0 ? `Delivery ${first} has` : `${grouped(missing.numbers.length)} deliveries have`;
    sentences.push(`${which} calls but no consumer span, so ${missing.lane} may have crashed.`);
  }
  if (unrecorded > 0)
    sentences.push(
      `The consumer recorded that count, and ${grouped(unrecorded)} of the deliveries ${unrecorded === 1 ? 'is' : 'are'} not in this trace.`,
    );
  if (mayBeBroadcast) sentences.push('The deliveries went to different instances, so a broadcast is also possible.');
  return sentences;
}
