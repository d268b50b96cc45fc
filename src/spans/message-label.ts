/** The label of a span that publishes or handles a message, such as `publish order.paid` for `publish events`. */
import { factsOf } from './facts/read-facts';
import type { Span } from './span';

/** Returns undefined if the span's name already has the name of its message, or if only its destination names that. */
export function messageLabel(span: Span, spanName: string): string | undefined {
  const { message, db } = factsOf(span);
  if (message === undefined || db !== undefined || (!message.isEnqueue && span.kind !== 'consumer')) return undefined;
  const { name, task, routingKey, destination } = message;
  if ((task ?? routingKey) === undefined || spanName.includes(task ?? routingKey!)) return undefined;
  const words = spanName.split(' ');
  const at = destination === undefined ? -1 : words.indexOf(destination);
  // The destination of a consumer may be its own queue, which tells it from the other consumers.
  return (at >= 0 && message.isEnqueue ? words.with(at, name!) : [...words, name]).join(' ').trim();
}
