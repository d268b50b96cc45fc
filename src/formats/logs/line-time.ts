/** Finds the time of a log line in any layout: in a prefix, or in a field of JSON or logfmt. */
import { memoize } from '../../base/structures/memoize';
import { splitLoggerPrefix } from '../io/line-prefix';
import { calendarOfTimes } from '../io/log-calendar';
import { SHORT_DATE } from '../io/short-years';
import { DAY_US, GLOG_DATE, createMicrosecondParser, partialDateOf } from '../io/timestamps';

export interface LineTime {
  /** Microseconds since 1970, or since an arbitrary origin if the time has no date. */
  readonly us: number;
  /** The date, if it lacks the year or the order of day and month. The day of `us` is then provisional. */
  readonly partialDate: string | undefined;
  /** The unit of the last digit, in microseconds. */
  readonly resolution: number;
  /** The zone as the line has it. Undefined for a local time, which is read as UTC. */
  readonly zone: string | undefined;
  /** Offset in the line after the time. */
  readonly end: number;
  /** False for a time since the start of the program. */
  readonly isTimeOfDay: boolean;
}

/** Offsets from UTC in hours. PostgreSQL logs these abbreviations, and a number for other zones. */
// prettier-ignore
const ZONES: { readonly [abbreviation: string]: number } = {
  Z: 0, UTC: 0, GMT: 0, WET: 0, WEST: 1, BST: 1, CET: 1, WAT: 1, CEST: 2, EET: 2, SAST: 2, CAT: 2, EEST: 3, MSK: 3,
  EAT: 3, IDT: 3, PKT: 5, IST: 5.5, WIB: 7, HKT: 8, AWST: 8, JST: 9, KST: 9, ACST: 9.5, AEST: 10, ACDT: 10.5, AEDT: 11,
  NZST: 12, NZDT: 13, ADT: -3, AST: -4, EDT: -4, EST: -5, CDT: -5, CST: -6, MDT: -6, MST: -7, PDT: -7, PST: -8,
  AKDT: -8, AKST: -9, HST: -10,
};
/** Abbreviations that several zones use, with the zone that `ZONES` assumes. */
export const AMBIGUOUS_ZONES: ReadonlyMap<string, string> = new Map([
  ['CST', 'US Central Time'],
  ['IST', 'India Standard Time'],
]);

const MONTH = '(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)';
const DATE =
  String.raw`\d{4}[-/]\d\d?[-/]\d\d?|\d\d?[-/.]\d\d?[-/.]\d{4}|${SHORT_DATE}|(?<=\b[IWEF])${GLOG_DATE}` +
  String.raw`|\d\d?[/ -]${MONTH}[/ -]\d{4}|${MONTH} {1,2}\d\d?|\d\d? ${MONTH}`;
const DATE_TIME = new RegExp(
  String.raw`(?<![\d:])((?:(?:${DATE})[T ,:]{1,2})?\d\d?:\d\d:\d\d(?:[.,](\d+))?(?: ?[AP]M\b)?)` +
    String.raw`(?: ?(${Object.keys(ZONES).join('|')}|[+-]\d\d(?::?\d\d)?)\b)?`,
);
const TIME_FIELD = /(?:^|[\s{,])"?(?:ts|time|timestamp|@timestamp|t)"? ?[:=] ?"?(\d+(?:\.\d+)?)(?![\d:/-])/i;
/** The time field of a JSON line. It comes last if the keys are sorted. */
const JSON_TIME = /"(?:ts|time|timestamp|@timestamp)" ?: ?"[^"]*\d:\d\d:\d\d[^"]*"/;
/** The time field of Python's JSON logger, which Patroni uses. It can follow a long message. */
const PYTHON_TIME = /"asctime" ?: ?"([^"]+)"/;
/** A leading number: a Unix time, seconds with decimals, or milliseconds since the start. */
const LEADING_NUMBER = /^\[? *(\d{5,19}(?:\.\d+)?|\d+\.\d{3,})\]?\s/;
/** A time later in the line is part of its text. */
const PREFIX_CHARS = 120;
const HOUR_US = 3_600_000_000;
const MAX_CACHED_PAIRS = 1000;

export type ReadTime = (line: string) => LineTime | undefined;

/** Creates a reader for the lines of one log, in order. */
export function createTimeReader(): ReadTime {
  const parse = createMicrosecondParser();
  /** True if the log's first leading number has no time of day after it. Otherwise the numbers are process ids. */
  let areNumbersTimes: boolean | undefined;
  let readInSameMinute: ReadTime | undefined;
  return (line) => readInSameMinute?.(line) ?? search(line);

  function search(line: string): LineTime | undefined {
    const jsonTime = jsonTimeOf(line);
    const prefix = jsonTime?.[0] ?? line.slice(0, PREFIX_CHARS);
    const number = LEADING_NUMBER.exec(prefix);
    const match = DATE_TIME.exec(prefix);
    if (number !== null && (areNumbersTimes ??= match === null)) {
      if (match === null || match.index > number[0].length + 1) return numericTime(number[1]!, number[0].length);
    }
    const us = parse(match?.[1]);
    if (match === null || us === undefined) {
      const field = TIME_FIELD.exec(line);
      if (field !== null) return numericTime(field[1]!);
      const asctime = line[0] === '{' ? PYTHON_TIME.exec(line)?.[1] : undefined;
      const time = asctime === undefined ? undefined : search(asctime);
      return time && { ...time, end: 0 };
    }
    const [whole, , fraction = '', zone] = match;
    const start = (jsonTime?.index ?? 0) + match.index;
    const resolution = powerOfTen(Math.max(0, 6 - fraction.length));
    const [partialDate, end] = [partialDateOf(whole), start + whole.length];
    const time = { us: us - offsetOf(zone), partialDate, resolution, zone, end, isTimeOfDay: true };
    readInSameMinute = sameMinuteReader(line, start, time);
    return time;
  }
}

/**
 * Returns a reader for the lines whose time has the position and the text of this one, except for the seconds. Most
 * lines are such lines, and comparing them is ten times faster than searching.
 */
function sameMinuteReader(line: string, start: number, time: LineTime): ReadTime {
  const match = /^(.*\d:\d\d:)(\d\d(?:[.,]\d+)?)/.exec(line.slice(start, time.end))!;
  const [minute, from, to] = [match[1]!, start + match[1]!.length, start + match[0].length];
  const suffix = line.slice(to, time.end + 1);
  const secondsIn = (text: string): number => {
    let us = 0;
    for (let at = from, unit = 10_000_000; at < to; at++) {
      if (at === from + 2) continue;
      const digit = text.charCodeAt(at) - 48;
      if (!(digit >= 0 && digit <= 9)) return NaN;
      if (unit >= 1) us += digit * unit;
      unit /= 10;
    }
    return us;
  };
  const minuteUs = time.us - secondsIn(line);
  const { partialDate, resolution, zone, end } = time;
  return (text) => {
    const us =
      text.slice(start, from) === minute && text.slice(to, end + 1) === suffix ? minuteUs + secondsIn(text) : NaN;
    return Number.isNaN(us) ? undefined : { us, partialDate, resolution, zone, end, isTimeOfDay: true };
  };
}

/** Finds the time field of a JSON line, unless the line starts with a time under another name. */
function jsonTimeOf(line: string): RegExpExecArray | null {
  const field = line[0] === '{' ? JSON_TIME.exec(line) : null;
  return field === null || DATE_TIME.test(line.slice(0, Math.min(field.index, PREFIX_CHARS))) ? null : field;
}

/** Reads a Unix time by its length. A smaller number is seconds if it has a decimal point, and else milliseconds. */
export function numericTime(text: string, end = 0): LineTime {
  const [whole = '', fraction] = text.split('.');
  const isUnix = whole.length >= 10;
  const unit = isUnix ? powerOfTen(16 - whole.length) : fraction === undefined ? 1000 : 1e6;
  const resolution = Math.max(1, unit / powerOfTen(fraction?.length ?? 0));
  return {
    us: Math.round(Number(text) * unit),
    partialDate: undefined,
    resolution,
    zone: isUnix ? 'UTC' : undefined,
    end,
    isTimeOfDay: isUnix,
  };
}

/** Returns the time between two lines before the calendar of their log is decided, as if it had no other line. */
export function provisionalGapUs(from: LineTime, to: LineTime): number {
  const [a, b] = [from.partialDate, to.partialDate];
  return to.us - from.us + (a === undefined || b === undefined ? 0 : daysToAddToGap(`${a}\n${b}`) * DAY_US);
}

const daysToAddToGap = memoize((pair: string): number => {
  const dates = pair.split('\n');
  const { daysToAdd } = calendarOfTimes(dates, (date) => date);
  return daysToAdd(dates[1]!) - daysToAdd(dates[0]!);
}, MAX_CACHED_PAIRS);

function powerOfTen(exponent: number): number {
  return Number(`1e${exponent}`);
}

/** Returns how far a zone is ahead of UTC, in microseconds. */
export function offsetOf(zone: string | undefined): number {
  if (zone === undefined) return 0;
  const hours = ZONES[zone];
  if (hours !== undefined) return hours * HOUR_US;
  const minutes = zone.length > 3 ? Number(zone.slice(-2)) : 0;
  return (zone[0] === '-' ? -1 : 1) * (Number(zone.slice(1, 3)) * HOUR_US + minutes * 60_000_000);
}

const MESSAGE_FIELD = /"(?:msg|message)" ?: ?"((?:[^"\\]|\\.){1,300})/;
/** The punctuation after a time. A hyphen between a space and a word is a sign, as in Sentinel's `-sdown`. */
const SEPARATORS = /^(?:[\s\]|*#:,]|(?<!\s)-|-(?!\w))+/;

/** Returns the text of a line for a label: its message field, or what follows its time and logger prefix. */
export function lineLabel(line: string, timeEnd: number): string {
  if (line[0] === '{') return MESSAGE_FIELD.exec(line)?.[1] ?? line;
  return splitLoggerPrefix(line.slice(timeEnd).replace(SEPARATORS, '')).rest.trim() || line.trim();
}
