/** Formatting of durations. Unlike the times of a transcript, they are rounded. */
import { formatTime } from './time';
import type { TimeForm } from './time';

/** Formats microseconds with two or three significant digits: `15 µs`, `3.4 ms`, `291 ms`, `1.42 s`, `2 min 3 s`. */
export function formatDuration(us: number, form?: TimeForm): string {
  const unit = precisionOf(us);
  const rounded = Math.round(us / unit) * unit;
  return rounded === 0 ? '0 ms' : formatTime(rounded, form);
}

/** Formats a bound of a duration, such as `≥ 2.99 s`. It is rounded outward, so that it still holds. */
export function formatBound(relation: '≥' | '≤', us: number): string {
  const unit = precisionOf(us);
  const round = relation === '≥' ? Math.floor : Math.ceil;
  return `${relation} ${formatDuration(round(us / unit) * unit)}`;
}

/** Returns the microseconds that the last digit of a formatted duration stands for. */
function precisionOf(us: number): number {
  const size = Math.abs(us);
  return size < 1e3 ? 1 : size < 1e4 ? 100 : size < 1e6 ? 1e3 : size < 1e7 ? 1e4 : size < 6e7 ? 1e5 : 1e6;
}

/** Formats a time within a trace. It keeps the milliseconds, so that the times of nearby events differ. */
export function formatOffset(us: number): string {
  return Math.abs(us) < 1e6 ? formatDuration(us) : formatTime(Math.round(us / 1000) * 1000);
}
