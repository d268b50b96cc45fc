/** Explains to a beginner why a message was lost, late or ignored, or why a node crashed or restarted. */
import type { EventDetail, EventDetails } from '../../../src/trace/trace';
import { stepLabel } from '../../ui/step-label';
import { formatTime } from '../../../src/base/wording/time';
import { oneLine } from '../../../src/base/wording/text';
import type { EventRef } from '../../../src/diagram/labels/event-labels';

/** Returns undefined if there is nothing to explain. */
export function reasonSentence(event: EventRef, detail: EventDetail | undefined): string | undefined {
  if (detail === undefined) return undefined;
  if (event.isCross === true) return 'The diagram does not say whether this message arrives.';
  if (event.kind === 'lose') return oneLine(lossSentence(event, detail as EventDetails['lose']));
  if (event.kind === 'crash' || event.kind === 'restart') {
    const { by } = detail as EventDetails['crash'];
    return by === undefined
      ? undefined
      : oneLine(
          `${event.node} did not ${event.kind === 'crash' ? 'fail' : 'come back'} by itself: ${by} switched it ${event.kind === 'crash' ? 'off' : 'on'}.`,
        );
  }
  if (event.kind !== 'deliver') return undefined;
  const { duplicate, arrived, ignored, waited } = detail as EventDetails['deliver'];
  const messageType = event.label || 'message';
  const sentences: string[] = [];
  if (duplicate) sentences.push(`This is a further copy: ${event.node} received the same ${messageType} before.`);
  if (waited !== undefined)
    sentences.push(
      `This link keeps messages in order. The message arrived ${formatTime(waited)} later, because it was retransmitted or waited for an earlier one.`,
    );
  if (arrived !== undefined)
    sentences.push(`It reached ${event.node} at ${formatTime(arrived)} and waited there until the pause was over.`);
  const { overtakenBy, lateAfter } = event.fate ?? {};
  if (overtakenBy !== undefined) {
    const where = overtakenBy < 0 ? '' : ` (${stepLabel(overtakenBy)})`;
    sentences.push(
      `It was overtaken: ${event.other ?? 'its sender'} sent another message to ${event.node} after it, and that one came first${where}.`,
    );
  }
  if (lateAfter !== undefined) {
    sentences.push(
      `It is late: when ${event.node} sent the request, it set the timer ${lateAfter.timer}, and that had fired (${stepLabel(lateAfter.event)}).`,
    );
  }
  if (ignored) sentences.push(`${event.node} discarded it. The reason it gave: ${ignored}.`);
  return sentences.length > 0 ? oneLine(sentences.join(' ')) : undefined;
}

function lossSentence(event: EventRef, { reason, to }: EventDetails['lose']): string {
  const messageType = event.label || 'message';
  const from = event.other ?? 'the sender';
  const senderUnaware = event.other ? `${event.other} has no way to know.` : 'Its sender has no way to know.';
  switch (reason) {
    case 'dropped':
      return `The network lost this ${messageType} on its way to ${to}. ${senderUnaware}`;
    case 'partition':
      return `The network is partitioned between ${from} and ${to}, so this ${messageType} could not get through. ${senderUnaware}`;
    case 'receiver-down':
      return `${to} was down when this ${messageType} reached it, so it was lost. ${senderUnaware}`;
    case 'sender-down':
      return `${from} went down before this ${messageType} had left it: it still lay in a buffer there.`;
    case 'not-sent':
      return `This ${messageType} never left ${from}.`;
    case 'queue-full':
      return `The queue on the way to ${to} was full, so this ${messageType} was dropped. ${senderUnaware}`;
    case 'in-flight':
      return `This ${messageType} was still on its way to ${to} when the run ended.`;
  }
}
