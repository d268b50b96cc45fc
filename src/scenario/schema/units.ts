/**
 * Parses and formats durations (`10ms`, `1.5s`) and clock drifts (`200ppm`) in scenario files.
 *
 * Virtual time is in integer microseconds. A duration such as `1.5us` is rejected instead of rounded, so that the run
 * does exactly what the file says.
 */
import { nearest } from '../../base/wording/suggest';

/** Microseconds per unit, smallest first. */
export const UNITS: { readonly [unit: string]: number } = {
  us: 1,
  ms: 1_000,
  s: 1_000_000,
  m: 60_000_000,
  h: 3_600_000_000,
};
export const DURATION_PATTERN = '^[+-]?\\d+(\\.\\d+)?(us|ms|s|m|h)$';
export const DRIFT_PATTERN = '^[+-]?\\d+(\\.\\d{1,6})?ppm$';

const OTHER_SPELLINGS: { readonly [unit: string]: string } = {
  µs: 'us',
  μs: 'us',
  usec: 'us',
  microseconds: 'us',
  msec: 'ms',
  millis: 'ms',
  milliseconds: 'ms',
  sec: 's',
  secs: 's',
  second: 's',
  seconds: 's',
  min: 'm',
  mins: 'm',
  minute: 'm',
  minutes: 'm',
  hr: 'h',
  hour: 'h',
  hours: 'h',
};

/** Interprets a number with a comma. Returns undefined if the comma could be a decimal or a thousands separator. */
export function interpretCommaNumber(whole: string, afterComma: string): string | undefined {
  if (afterComma.length !== 3 || whole.length > 3 || whole === '0') return `${whole}.${afterComma}`;
  return afterComma === '000' ? whole + afterComma : undefined;
}

export type UnitResult =
  | { readonly ok: true; readonly value: number }
  | { readonly ok: false; readonly message: string; readonly code: string; readonly suggestion?: string };

/** Parses a duration to integer microseconds. An error message is meant to follow a prefix that ends in ": ". */
export function parseDuration(text: string): UnitResult {
  const thousands = /^([+-]?\d{1,3})((?:[.,]\d{3}){2,})([a-z]+)$/.exec(text.trim());
  if (thousands !== null)
    return failure(
      'wrong-type',
      'write a duration without separators between thousands',
      thousands[1]! + thousands[2]!.replace(/[.,]/g, '') + thousands[3]!,
    );
  const parts = /^([+-]?)(\d+)(?:[.,](\d+))?[ _]?([^\s\d.,]*)$/u.exec(text.trim());
  if (parts === null)
    return failure('wrong-type', 'a duration is a number with a unit, such as 10ms or 1.5s', suggestDuration(text));
  const [, sign, whole, fraction = '', unit] = parts as unknown as [string, string, string, string | undefined, string];
  const digits =
    fraction !== '' && text.includes(',')
      ? interpretCommaNumber(whole, fraction)
      : `${whole}${fraction === '' ? '' : `.${fraction}`}`;
  if (digits === undefined)
    return failure(
      'wrong-type',
      `this can mean ${whole}${fraction}${unit} or ${whole}.${fraction}${unit}; write the one you mean`,
    );
  const number = `${sign === '-' ? '-' : ''}${digits}`;
  if (unit === '')
    return failure(
      'unknown-unit',
      `the unit is missing (${unitList})`,
      `${number}${Number(number) === 0 ? 's' : 'ms'}`,
    );
  if (/^(ns|nsec|nanoseconds?)$/i.test(unit)) {
    return failure('unknown-unit', 'the smallest unit is us (microseconds)');
  }
  const size = Object.hasOwn(UNITS, unit) ? UNITS[unit] : undefined;
  if (size === undefined) {
    const spelling = [unit, unit.toLowerCase()].find((word) => Object.hasOwn(OTHER_SPELLINGS, word));
    const suggestedUnit = spelling === undefined ? nearest(unit, Object.keys(UNITS)) : OTHER_SPELLINGS[spelling];
    return failure(
      'unknown-unit',
      `unknown unit "${unit.slice(0, 20)}" (${unitList})`,
      suggestedUnit === undefined ? undefined : number + suggestedUnit,
    );
  }
  const canonical = `${number}${unit}`;
  if (text.replace(/^\+/, '') !== canonical)
    return failure('wrong-type', 'write a duration without spaces or commas', canonical);
  const us = exactMicroseconds(whole, fraction, size);
  if (us === undefined) return failure('not-whole', 'a duration is a whole number of microseconds');
  if (!Number.isSafeInteger(us)) return failure('out-of-range', 'the duration is too long');
  return { ok: true, value: sign === '-' && us !== 0 ? -us : us };
}

/** Suggests a valid duration for syntax from other languages, such as `1_000ms` and `1h30m`. */
function suggestDuration(text: string): string | undefined {
  const compact = text.replace(/(?<=\d)_(?=\d)/g, '').replace(/\s/g, '');
  const parts = compact.match(/\d+[a-z]+/g) ?? [];
  if (parts.length === 0 || parts.length > 5 || parts.join('') !== compact) return undefined;
  const parsed = parts.map(parseDuration);
  const us = parsed.reduce((sum, part) => sum + (part.ok ? part.value : NaN), 0);
  return Number.isSafeInteger(us) ? durationLiteral(us) : undefined;
}

/** Parses a drift such as `200ppm` or `-11.57394ppm` to parts per million. */
export function parseDrift(text: string): UnitResult {
  if (new RegExp(DRIFT_PATTERN).test(text)) {
    const ppm = Number(text.slice(0, -3));
    if (ppm <= Number.MAX_SAFE_INTEGER && ppm >= Number.MIN_SAFE_INTEGER) return { ok: true, value: ppm + 0 };
  }
  const number = /^\s*([+-]?)(\d+(?:\.\d{1,6})?)\s*(ppm)?\s*$/i.exec(text);
  const suggestion = number === null ? undefined : `${number[1] === '-' ? '-' : ''}${number[2]}ppm`;
  return failure(
    'unknown-unit',
    'a drift is a number of parts per million with at most six decimals, such as 200ppm',
    suggestion,
  );
}

/** Writes a duration as an exact YAML literal: 1500000 → `1.5s`, 90 → `90us`, 7200000000 → `2h`. */
export function durationLiteral(us: number): string {
  if (us < 0) return `-${durationLiteral(-us)}`;
  if (us >= 3_600_000_000 && us % 3_600_000_000 === 0) return `${us / 3_600_000_000}h`;
  if (us >= 120_000_000 && us % 60_000_000 === 0) return `${us / 60_000_000}m`;
  if (us >= 1_000_000 && us % 1_000 === 0) return `${thousandths(us / 1_000)}s`;
  if (us >= 1_000) return `${thousandths(us)}ms`;
  return `${us}us`;
}

const unitList = `units: ${Object.keys(UNITS).join(', ')}`;

function thousandths(n: number): string {
  const rest = String(n % 1_000)
    .padStart(3, '0')
    .replace(/0+$/, '');
  return rest === '' ? `${Math.floor(n / 1_000)}` : `${Math.floor(n / 1_000)}.${rest}`;
}

/** Computes whole.fraction × size in integer arithmetic. Returns undefined if the result is not an integer. */
function exactMicroseconds(whole: string, fraction: string, size: number): number | undefined {
  if (whole.length > 16 || fraction.length > 16) return whole.length > 16 ? Infinity : undefined;
  const scale = BigInt(`1${'0'.repeat(fraction.length)}`);
  const scaled = (BigInt(whole) * scale + BigInt(fraction === '' ? '0' : fraction)) * BigInt(size);
  return scaled % scale === 0n ? Number(scaled / scale) : undefined;
}

function failure(code: string, message: string, suggestion?: string): UnitResult {
  return suggestion === undefined ? { ok: false, code, message } : { ok: false, code, message, suggestion };
}
