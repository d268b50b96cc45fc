/** Words what is still pending when `until` ends a run, for its inlay hint. */
import { groupedCountText } from '../../base/wording/count';
import { matches } from '../../trace/match';
import type { EventDetails, Trace } from '../../trace/trace';

interface UntilResult {
  readonly text: string;
  /** The events that have set the timers, and the sends of the messages. */
  readonly events: readonly number[];
}

/** Returns undefined if no message is on its way, and no timer is set. */
export function untilResultOf(trace: Trace): UntilResult | undefined {
  const timers = trace.lesson?.pendingTimers?.() ?? [];
  const messages = matches(trace, { kind: 'lose' })
    .filter((event) => (trace.detail(event) as EventDetails['lose']).reason === 'in-flight')
    .map((event) => trace.partner[event]!);
  const counts = [
    ...(messages.length === 0 ? [] : [groupedCountText(messages.length, 'message')]),
    ...(timers.length === 0 ? [] : [groupedCountText(timers.length, 'timer')]),
  ];
  return counts.length === 0
    ? undefined
    : { text: `still pending: ${counts.join(', ')}`, events: [...timers, ...messages] };
}
