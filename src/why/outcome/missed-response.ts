/** Finds the response of a server that its client never gets. Without it, a timeout would read as undone work. */
import type { Operation } from '../../scenario/run/milestones';
import { isReadOperation } from '../../scenario/run/operation-wording';
import { eventCaption } from '../../trace/labels/caption';
import { captionPhraseOf, phraseTextOf } from '../../trace/labels/phrases';
import { nodeText, quoted } from '../../trace/labels/wording';
import { KIND, labelOf, nodeOf, triggerOf } from '../../trace/trace';
import type { EventDetails, Trace } from '../../trace/trace';

/**
 * Returns a clause such as `tm responds with “committed”`, or the model's caption.
 * `named` has the events of the faults that the verdict names, so
 * that their message is not named twice.
 */
export function missedResponseText(trace: Trace, operation: Operation, named: readonly number[]): string | undefined {
  if (operation.status === 'ok' || operation.status === 'fail' || isReadOperation(operation.name)) return undefined;
  const arrival = lastMissedArrival(trace, operation);
  if (arrival === undefined || named.includes(arrival)) return undefined;
  const { reason } = trace.detail(arrival) as Partial<EventDetails['lose']>;
  if (reason === 'in-flight') return undefined;
  const send = trace.partner[arrival]!;
  // The clause follows the named faults, so it would read as a response after them. A drop is decided at the send.
  const missedAt = reason === 'dropped' ? send : arrival;
  if (named.length > 0 && named.every((fault) => trace.t[fault]! > trace.t[missedAt]!)) return undefined;
  // The model's caption names the work that a label such as “ok” only acknowledges.
  if (trace.kind[arrival] === KIND.lose && captionPhraseOf(trace, send))
    return eventCaption(trace, send).replaceAll(/'s\b/g, '’s');
  const label = phraseTextOf(trace, send) || labelOf(trace, send);
  const when = trace.kind[arrival] === KIND.deliver ? ' too late' : '';
  return `${nodeText(nodeOf(trace, send))} responds with ${quoted(label)}${when}`;
}

/** Returns the loss of a response, or its delivery after the client has stopped waiting. */
function lastMissedArrival(trace: Trace, operation: Operation): number | undefined {
  const { kind, node, partner, length } = trace;
  // The event of an operation can belong to a longer run.
  if (operation.event >= length) return undefined;
  const invocation = kind[operation.event] === KIND.invoke ? operation.event : partner[operation.event]!;
  let [end, missed]: [number, number | undefined] = [Infinity, undefined];
  for (let event = invocation + 1; event < length; event++) {
    if (node[event] !== node[invocation]) continue;
    if (event === operation.event || kind[event] === KIND.crash) end = Math.min(end, event);
    if (kind[event] !== KIND.lose && kind[event] !== KIND.deliver) continue;
    if (invocationOf(trace, partner[event]!) !== invocation || isBackground(trace, event)) continue;
    // The client knows of a response that arrives in time, and that response supersedes the earlier ones.
    missed = kind[event] === KIND.lose || event > end ? event : undefined;
  }
  return missed;
}

/** A request can be among the causes of a heartbeat or of its acknowledgement. Neither is a response to it. */
function isBackground(trace: Trace, arrival: number): boolean {
  if (!isRoutine(trace, arrival)) return false;
  const trigger = triggerOf(trace, trace.partner[arrival]!);
  if (trace.kind[trigger] !== KIND.deliver) return true;
  return isRoutine(trace, trigger) && trace.node[trace.partner[trigger]!] === trace.node[arrival];
}

function isRoutine(trace: Trace, arrival: number): boolean {
  return trace.header.show?.routine?.some(({ type, where }) => !where && type === labelOf(trace, arrival)) === true;
}

/** Returns the latest invocation among the causes of an event, or -1. */
function invocationOf({ kind, cause }: Trace, effect: number): number {
  let event = effect;
  while (event >= 0 && kind[event] !== KIND.invoke) event = cause[event]!;
  return event;
}
