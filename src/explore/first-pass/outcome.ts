/** The coarse comparison of runs with which the first pass decides where to sample more. */
import type { Trace } from '../../trace/trace';
import { eventKey, OBSERVABLE_KINDS, payloadText } from '../faults/moments';

const JSON_NUMBER = /(?<=^|[:,[])[\d.]+/g;

/**
 * Returns the events that rules can observe on each node, in order. Numbers are omitted, because they can be clock
 * readings. Consecutive equal events count at most twice, so a duplicate effect matters and the length of a loop does not.
 */
export function outcomeOf(trace: Trace): string {
  const lanes = trace.header.nodes.map((): string[] => []);
  for (let event = 0; event < trace.length; event++) {
    if (!OBSERVABLE_KINDS.has(trace.kind[event]!)) continue;
    const lane = lanes[trace.node[event]!]!;
    const key = eventKey(trace, event) + payloadText(trace, event).replace(JSON_NUMBER, '');
    if (lane.at(-1) !== key || lane.at(-2) !== key) lane.push(key);
  }
  return lanes.join('\n');
}
