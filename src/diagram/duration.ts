/** Formats the length of a period for a block, a wait or a clock error. */
import { formatTime } from '../base/time';

const MINUTE_US = 60_000_000;

/** Rounds to three digits. Unlike a time on the axis, a duration always has its unit: `70 s`, `2.5 min`, `3 h`. */
export function durationText(us: number): string {
  const rounded = (unitUs: number): number => Number((us / unitUs).toPrecision(3));
  if (us >= 120 * MINUTE_US) return `${rounded(60 * MINUTE_US)} h`;
  if (us >= 2 * MINUTE_US) return `${rounded(MINUTE_US)} min`;
  return us >= 1_000_000 ? `${rounded(1_000_000)} s` : formatTime(rounded(1), 'short');
}
