/**
 * A note on the inferred lane of a queue. The link of a vendor joins the producer and the consumer, so the request no
 * longer has that lane.
 *
 *     ## Lane kafka (in trace “4bf92f”)
 */
import { referenceOf } from '../trace/file-parts';
import type { Trace } from '../trace/trace';
import { findByPosition } from './span-position/find';

/** Returns the event of the first message to or from that lane, such as a publish, or undefined for any other lane. */
export function eventOfInferredLane(trace: Trace, lane: string, part = referenceOf(trace)): number | undefined {
  const event = findByPosition(trace, part, ({ header, length, node }) => {
    const index = header.nodes.findIndex(({ id, role }) => id === lane && role === 'inferred');
    return index < 0 ? -1 : node.subarray(0, length).indexOf(index);
  });
  return event < 0 ? undefined : event;
}
