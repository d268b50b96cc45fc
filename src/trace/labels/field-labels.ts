/** Formats state fields for display: `votedFor` as “voted for”, and `expiresUs: 10000000` as “expires 10 s”. */
import { formatMoment } from '../../base/time';
import type { Plain, PlainObject } from '../trace';
import { plainText, truncatedLine } from './text';

const IN_US = /[a-z]Us$/;

export function fieldLabel(name: string): string {
  return truncatedLine(
    name
      .replace(IN_US, (end) => end[0]!)
      .replace(/([a-z])([A-Z])(?=[a-z])/g, (_, before: string, letter: string) => `${before} ${letter.toLowerCase()}`),
    32,
  );
}

/** Formats a number as a time if the field name ends in `Us`. Returns undefined for any other value. */
export function timeOf(name: string, value: Plain): string | undefined {
  return IN_US.test(name) && typeof value === 'number' ? formatMoment(value) : undefined;
}

/** Ten years before the run starts, which is earlier than any skewed clock. */
const EARLIEST_US = -10 * 365 * 24 * 3600 * 1e6;

/** A list or record with a longer text is summarized by its size. */
const MAX_INLINE_CHARS = 20;

/** Returns a short label for a value. For a list or record, this is its content or its size. */
export function valueLabel(name: string, value: Plain): string {
  // A time of 0, or one earlier than any clock, means that it was never set.
  if (
    value === null ||
    value === '' ||
    timeOf(name, value) === '0 s' ||
    (IN_US.test(name) && Number(value) < EARLIEST_US)
  )
    return '–';
  if (typeof value !== 'object') return timeOf(name, value) ?? plainText(value, 24);
  const size = Object.keys(value).length;
  if (size === 0) return '–';
  return formatInline(name, value) ?? (size === 1 ? '1 entry' : `${size} entries`);
}

/**
 * Formats a short collection inline: `anna, ben`, `alice 2, bob 1`. Lists of numbers are excluded, because they would
 * read as a count.
 */
function formatInline(field: string, value: PlainObject | readonly Plain[]): string | undefined {
  const parts: string[] = [];
  for (const name of Object.keys(value).slice(0, MAX_INLINE_CHARS)) {
    const each = (value as PlainObject)[name]!;
    if (typeof each === 'string' ? each === '' : Array.isArray(value) || (each !== true && typeof each !== 'number'))
      return undefined;
    const text =
      typeof each === 'string' ? truncatedLine(each, MAX_INLINE_CHARS + 1) : (timeOf(field, each) ?? String(each));
    parts.push(Array.isArray(value) ? text : each === true ? name : `${name} ${text}`);
  }
  const joined = parts.join(', ');
  return joined.length <= MAX_INLINE_CHARS ? truncatedLine(joined, MAX_INLINE_CHARS) : undefined;
}
