/**
 * Parses log timestamps to integer nanoseconds. Does not use `Date`, whose result depends on the local time zone. A
 * time without a zone is treated as UTC.
 */
import { SHORT_DATE, withFullYear } from './short-years';

export interface Timestamps {
  /** Returns nanoseconds since an origin common to the whole log, or undefined if the text is not a time. */
  read(text: string): bigint | undefined;
}

export interface DateCorrection {
  /** Returns the days to add to the result of `parseDateTime` for a partial date. */
  daysToAdd(partialDate: string): number;
}

/**
 * Creates a parser for one log. The first bare number determines the unit of all bare numbers. Without a `correction`,
 * the day of a partial date is provisional.
 */
export function createTimestamps(correction?: DateCorrection): Timestamps {
  let unitNs: bigint | undefined;
  let last: bigint | undefined;
  return {
    read(text) {
      const trimmed = text.trim();
      if (/^\d{1,30}$/.test(trimmed)) {
        unitNs ??= unitOf(trimmed.length);
        return BigInt(trimmed) * unitNs;
      }
      const seconds = /^(\d{1,15})\.(\d{1,9})\d*$/.exec(trimmed);
      if (seconds !== null) return BigInt(seconds[1]!) * SECOND + fractionNs(seconds[2]);
      const time = parseDateTime(withProvisionalYear(trimmed));
      if (time === undefined) return undefined;
      if (time.dated) {
        const date = correction && partialDateOf(trimmed);
        return date === undefined ? time.ns : time.ns + BigInt(correction!.daysToAdd(date)) * 2n * HALF_DAY;
      }
      // Without a date, a drop of more than half a day means that midnight has passed.
      const days =
        last === undefined ? 0n : (last - time.ns + (last < time.ns ? -HALF_DAY : HALF_DAY)) / (2n * HALF_DAY);
      return (last = time.ns + days * 2n * HALF_DAY);
    },
  };
}

/** Expands a year of two digits, in any position that its date allows. */
export function withProvisionalYear(time: string): string {
  return time.replace(LEADING_SHORT_DATE, (date) => withFullYear(date, 'last'));
}

/** Returns the date of a time if it lacks the year, the century or the order of day and month. log-calendar.ts decides its day. */
export function partialDateOf(time: string): string | undefined {
  return PARTIAL_DATE.exec(time)?.[1];
}

/** Creates a parser that returns microseconds. It parses the date only once for the lines of one second. */
export function createMicrosecondParser(correction?: DateCorrection): (text: string | undefined) => number | undefined {
  const timestamps = createTimestamps(correction);
  let last: { readonly before: string; readonly after: string; readonly us: number } | undefined;
  return (text) => {
    if (text === undefined) return undefined;
    const fraction = FRACTION.exec(text);
    const [before, after] = [
      text.slice(0, fraction?.index),
      text.slice((fraction?.index ?? 0) + (fraction?.[0].length ?? 0)),
    ];
    const us = fraction === null ? 0 : Number(fraction[1]!.padEnd(6, '0'));
    if (before === last?.before && after === last.after) return last.us + us;
    const ns = timestamps.read(text);
    if (ns === undefined) return undefined;
    last = { before, after, us: Number(ns / 1000n) - us };
    return Number(ns / 1000n);
  };
}

const FRACTION = /(?<=:\d\d)[.,](\d{1,6})\d*/;
const SECOND = 1_000_000_000n;
const HALF_DAY = 43_200n * SECOND;
export const DAY_US = 86_400_000_000;

/**
 * Infers the unit from the length of a current Unix time: 10 digits in seconds, 13 in milliseconds, 16 in microseconds.
 * Other lengths are taken as nanoseconds, the unit of monotonic clocks.
 */
function unitOf(digits: number): bigint {
  if (digits === 10) return SECOND;
  if (digits === 13) return 1_000_000n;
  return digits === 16 ? 1000n : 1n;
}

const YEAR_FIRST = /^(\d{4})[-/](\d{1,2})[-/](\d{1,2})/;
const MONTH_FIRST = /^(0?\d|1[0-2])\/(\d{1,2})\/(\d{4}):?/;
/** `02.03.2026` as in much of Europe, `02/Mar/2026` as web servers write it. */
const DAY_FIRST = /^(\d{1,2})[./ -](\d{1,2}|[A-Z][a-z]{2})[./ -](\d{4}):?/;
/** `Mar  2` as syslog writes it, or `02 Mar` as Redis 4 does: without a year. */
const NO_YEAR = /^(?:([A-Z][a-z]{2}) {1,2}(\d{1,2})|(\d{1,2}) ([A-Z][a-z]{2}))/;
/** `0302` as glog and klog write it, after the letter of the level. */
export const GLOG_DATE = String.raw`(?:0[1-9]|1[0-2])[0-3]\d(?= \d\d:)`;
const MONTH_AND_DAY = new RegExp(`^${GLOG_DATE}`);
const LEADING_SHORT_DATE = new RegExp(`^${SHORT_DATE}`);
const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
const MONTH = `(?:${MONTHS.join('|')})`;
/** One of the first two numbers must be a month. */
const NUMERIC_DATE = String.raw`(?:(?:0?\d|1[0-2])[-./]\d\d?|\d\d[-./](?:0?\d|1[0-2]))[-./]\d{4}`;
const PARTIAL_DATE = new RegExp(
  String.raw`^\s*(${NUMERIC_DATE}|${SHORT_DATE}|${GLOG_DATE}|(?:${MONTH} {1,2}\d\d?|\d\d? ${MONTH})(?![-./ ]?\d{4}))(?!\d)`,
);
/** The provisional year of a date without one. It must be a leap year. */
export const DEFAULT_YEAR = 2004;
const TIME =
  /^[T\s,]*(\d{1,2}):(\d{2})(?::(\d{2})(?:[.,:](\d{1,9})\d*)?)?\s*([AaPp][Mm])?\s*(?:Z|UTC|([+-])(\d{2}):?(\d{2}))?$/;

/** Parses a time of day with an optional date. */
export function parseDateTime(text: string): { readonly ns: bigint; readonly dated: boolean } | undefined {
  let days = 0;
  let rest = text;
  const year = YEAR_FIRST.exec(text);
  const month = MONTH_FIRST.exec(text);
  if (year !== null) {
    days = daysOf(Number(year[1]), Number(year[2]), Number(year[3]));
    rest = text.slice(year[0].length);
  } else if (month !== null) {
    days = daysOf(Number(month[3]), Number(month[1]), Number(month[2]));
    rest = text.slice(month[0].length);
  } else if (MONTH_AND_DAY.test(text)) {
    days = daysOf(DEFAULT_YEAR, Number(text.slice(0, 2)), Number(text.slice(2, 4)));
    rest = text.slice(4);
  } else {
    const day = DAY_FIRST.exec(text);
    const short = day === null ? NO_YEAR.exec(text) : null;
    if (day !== null) days = daysOf(Number(day[3]), monthOf(day[2]!), Number(day[1]));
    else if (short !== null) days = daysOf(DEFAULT_YEAR, monthOf(short[1] ?? short[4]!), Number(short[2] ?? short[3]));
    rest = text.slice((day ?? short ?? [''])[0].length);
  }
  const time = TIME.exec(rest);
  if (time === null || Number.isNaN(days)) return undefined;
  const meridiem = time[5]?.toLowerCase();
  const hour = meridiem === undefined ? Number(time[1]) : (Number(time[1]) % 12) + (meridiem === 'pm' ? 12 : 0);
  const zone = time[6] === undefined ? 0 : (Number(time[7]) * 60 + Number(time[8])) * (time[6] === '-' ? -1 : 1);
  const minutes = (days * 24 + hour) * 60 + Number(time[2]) - zone;
  return { ns: BigInt(minutes * 60 + Number(time[3] ?? 0)) * SECOND + fractionNs(time[4]), dated: rest !== text };
}

function monthOf(text: string): number {
  return MONTHS.indexOf(text) + 1 || Number(text);
}

function fractionNs(digits: string | undefined): bigint {
  return digits === undefined ? 0n : BigInt(digits.padEnd(9, '0'));
}

/** Returns the days since 1970-01-01 in the Gregorian calendar. Years start in March, so that leap days come last. */
export function daysOf(year: number, month: number, day: number): number {
  const y = month <= 2 ? year - 1 : year;
  const monthFromMarch = (month + 9) % 12;
  const leapDays = Math.floor(y / 4) - Math.floor(y / 100) + Math.floor(y / 400);
  return 365 * y + leapDays + Math.floor((153 * monthFromMarch + 2) / 5) + day - 1 - 719_468;
}
