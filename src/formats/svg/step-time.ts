/** The time of a step, as the player and the title of a figure state it. */
import { clockTime } from '../../base/wording/clock-time';
import { formatTime } from '../../base/wording/time';
import { roundedTime } from '../../diagram/content/clocks/row-times';
import type { Moments } from '../../diagram/structure/moments';
import type { Trace } from '../../trace/trace';

/** Returns '' for a trace without times. */
export function stepTimeText(trace: Trace, moments: Moments | undefined, event: number): string {
  if (trace.header.timed === false) return '';
  return clockTime(trace.header.start, trace.t[event]!) ?? formatTime(roundedTime(moments, trace, event));
}
