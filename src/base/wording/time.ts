/**
 * Formatting of virtual time, in the largest unit that keeps the number short. No digit is dropped, because `1.5 s` and
 * `1.500001 s` are different moments of a trace.
 */

import { grouped } from './count';

const SECOND_US = 1_000_000;
const MINUTE_US = 60 * SECOND_US;
const HOUR_US = 60 * MINUTE_US;
const DAY_US = 24 * HOUR_US;

/**
 * The formats of a time:
 * - `words` for sentences, labels and lists: `250 µs`, `10.25 ms`, `2 min 3 s`, `1 d 2 h`.
 * - `short` for the narrow gutter of the diagram; it differs from one minute on: `2:03`, `1d 02:00:00`.
 * - `column` for aligned columns, with one unit and all digits: `10.250 ms`.
 *
 * Scenario files have their own notation, which can be parsed again (src/scenario/schema/units.ts).
 */
export type TimeForm = 'words' | 'short' | 'column';

/** Formats a time or a duration in microseconds. */
export function formatTime(us: number, form: TimeForm = 'words'): string {
  if (!Number.isFinite(us)) return '–';
  const whole = Math.round(us);
  if (form === 'column')
    return `${whole < 0 ? '-' : ''}${Math.floor(Math.abs(whole) / 1000)}.${String(Math.abs(whole) % 1000).padStart(3, '0')} ms`;
  if (whole < 0) return `−${formatTime(-whole, form)}`;
  if (whole === 0) return form === 'short' ? '0' : '0 s';
  if (whole < 1000) return `${whole} µs`;
  if (whole < SECOND_US) return `${decimals(whole, 1000)} ms`;
  if (whole < MINUTE_US) return `${decimals(whole, SECOND_US)} s`;
  const [days, hours, minutes] = [
    Math.floor(whole / DAY_US),
    Math.floor(whole / HOUR_US) % 24,
    Math.floor(whole / MINUTE_US) % 60,
  ];
  const seconds = decimals(whole % MINUTE_US, SECOND_US);
  if (form === 'words')
    return [
      days > 0 ? `${grouped(days)} d` : '',
      hours > 0 ? `${hours} h` : '',
      minutes > 0 ? `${minutes} min` : '',
      seconds === '0' ? '' : `${seconds} s`,
    ]
      .filter((part) => part !== '')
      .join(' ');
  const twoDigits = (value: number | string): string => (/^\d(\.|$)/.test(String(value)) ? `0${value}` : String(value));
  if (days > 0) return `${days}d ${twoDigits(hours)}:${twoDigits(minutes)}:${twoDigits(seconds)}`;
  return hours > 0 ? `${hours}:${twoDigits(minutes)}:${twoDigits(seconds)}` : `${minutes}:${twoDigits(seconds)}`;
}

/** Formats a time for a reader, with three significant digits, but at least to the millisecond: `12.3 ms`, `1.002 s`. */
export function formatMoment(us: number): string {
  return formatTime(Math.abs(us) < 100_000 ? Number(us.toPrecision(3)) : Math.round(us / 1000) * 1000);
}

// The fraction is the padded remainder, because division would round.
function decimals(us: number, unit: number): string {
  const whole = Math.floor(us / unit);
  const rest = us - whole * unit;
  if (rest === 0) return String(whole);
  const digits = String(rest)
    .padStart(String(unit).length - 1, '0')
    .replace(/0+$/, '');
  return `${whole}.${digits}`;
}
