/**
 * Decides what the dates of a run's logs mean, once and from all their lines. A *partial date* does not name its day by
 * itself: `03/04/2026` lacks the order of day and month, `26/03/04` the position of the year too, and `Mar  2` lacks
 * the year. A day is a number of days since 1970.
 */
import { isDate } from '../../base/wording/clock-time';
import { DAY_OR_MONTH, shorterDateReading, validReadings } from './locale-values';
import type { Reading } from './locale-values';
import { inferYears, nearestDay } from './missing-years';
import { allowsYear, hasShortYear, withFullYear } from './short-years';
import type { YearPosition } from './short-years';
import { DAY_US, createMicrosecondParser, parseDateTime, partialDateOf, withProvisionalYear } from './timestamps';
import type { DateCorrection } from './timestamps';

export interface LogCalendar extends DateCorrection {
  /** Sentences on what was guessed. */
  readonly notes: readonly string[];
}

export interface LoggedDates {
  /** The partial dates of each log, from its oldest line to its newest one. */
  readonly logs: readonly ReadonlySet<string>[];
  /** The times of the other lines, in microseconds. They are read only if there is a partial date. */
  readonly otherTimes: Iterable<number>;
  /** False if the outputs have only durations. A guess that changes no duration then needs no note. */
  readonly areDatesShown: boolean;
}

/** The day of each partial date. */
type Days = ReadonlyMap<string, number>;

const [MONTH_FIRST, DAY_FIRST] = DAY_OR_MONTH.readings;
const MIDNIGHT = ' 00:00';
const MIXED_ORDER =
  'Some dates have the day first, and others the month. A date that allows both orders is read as the day that is ' +
  'nearer to the other dates.';
const SHORT_FEBRUARY = 'The dates have no year. February is assumed to have 28 days.';

interface DatesOfLog {
  readonly dates: Set<string>;
  /** The last time that has a partial date, and that date with a space. */
  last: string;
  prefix: string | undefined;
  /** The steps forward within a day, minus the steps back. It is negative if the newest line comes first. */
  direction: number;
}

/** Returns the calendar for the time texts of all lines, for a reader that shows only durations. */
export function calendarOfTimes<Line>(
  lines: readonly Line[],
  timeOf: (line: Line) => string | undefined,
  logOf?: (line: Line) => unknown,
): LogCalendar {
  const byLog = new Map<unknown, DatesOfLog>();
  let hasOtherTimes = false;
  for (const line of lines) {
    const time = timeOf(line);
    if (time === undefined) continue;
    let log = byLog.size === 0 ? undefined : byLog.get(logOf?.(line));
    // Most lines have the date of the line before them.
    if (log?.prefix !== undefined && time.startsWith(log.prefix)) {
      log.direction += Number(time > log.last) - Number(time < log.last);
      log.last = time;
      continue;
    }
    const date = partialDateOf(time);
    hasOtherTimes ||= date === undefined;
    if (date === undefined) continue;
    if (log === undefined)
      byLog.set(logOf?.(line), (log = { dates: new Set(), last: '', prefix: undefined, direction: 0 }));
    log.dates.add(date);
    [log.last, log.prefix] = [time, `${date} `];
  }
  const logs = Array.from(byLog.values(), ({ dates, direction }) =>
    direction < 0 ? new Set([...dates].reverse()) : dates,
  );
  function* otherTimes(): Generator<number> {
    const parse = createMicrosecondParser();
    for (const line of hasOtherTimes ? lines : []) {
      const time = timeOf(line);
      if (time !== undefined && partialDateOf(time) === undefined) yield parse(time) ?? NaN;
    }
  }
  return decideCalendar({ logs, otherTimes: otherTimes(), areDatesShown: false });
}

export function decideCalendar({ logs, otherTimes, areDatesShown }: LoggedDates): LogCalendar {
  const dates = distinctDates(logs);
  if (dates.length === 0) return { daysToAdd: () => 0, notes: [] };
  const decide = dates.some(hasShortYear) ? decideShortYears : decideDays;
  const { days, notes } = decide(logs, distinctDays(otherTimes), areDatesShown);
  const corrections = new Map(dates.map((date) => [date, days.get(date)! - provisionalDay(date)]));
  return { daysToAdd: (date) => corrections.get(date) ?? 0, notes };
}

type Logs = LoggedDates['logs'];

interface Decision {
  readonly days: Days;
  readonly notes: readonly string[];
}

/** Decides whether a year of two digits comes first or last, by the same evidence as the order of day and month. */
function decideShortYears(logs: Logs, knownDays: readonly number[], areDatesShown: boolean): Decision {
  const dates = distinctDates(logs);
  const short = dates.filter(hasShortYear);
  const decideWith = (position: YearPosition): Decision => {
    const expand = (date: string): string => (hasShortYear(date) ? withFullYear(date, position) : date);
    const isPartial = (date: string): boolean => partialDateOf(date + MIDNIGHT) !== undefined;
    const complete = dates.map(expand).filter((date) => !isPartial(date));
    const partial = logs.map((log) => new Set([...log].map(expand).filter(isPartial)));
    const { days, notes } = decideDays(partial, [...knownDays, ...complete.map(provisionalDay)], areDatesShown);
    return {
      days: new Map(dates.map((date) => [date, days.get(expand(date)) ?? provisionalDay(expand(date))])),
      notes,
    };
  };
  const allowed = (['last', 'first'] as const).filter((position) => short.every((date) => allowsYear(date, position)));
  if (allowed.length < 2) return decideWith(allowed[0] ?? 'last');

  const [last, first] = [decideWith('last'), decideWith('first')];
  const durationOf = ({ days }: Decision): number =>
    rangeOf([...knownDays, ...days.values()]) + rangeOf(short.map((date) => days.get(date)!));
  const advantage =
    Number(runsBackwards(logs, last.days)) - Number(runsBackwards(logs, first.days)) ||
    durationOf(last) - durationOf(first);
  const { days, notes } = advantage > 0 ? first : last;
  const note = `The dates have a year of two digits. They are read with the year ${advantage > 0 ? 'first' : 'last'}.`;
  return { days, notes: areDatesShown || advantage !== 0 ? [note, ...notes] : notes };
}

function decideDays(logs: Logs, knownDays: readonly number[], areDatesShown: boolean): Decision {
  const dates = distinctDates(logs);
  const parsed: Days = new Map(dates.map((date) => [date, provisionalDay(date)]));
  const yearless = logs.map((log) => [...log].filter(lacksYear).map((date) => parsed.get(date)!));
  const numeric = dates.filter((date) => !lacksYear(date));
  const withYears = (ordered: Days): Decision => {
    if (numeric.length === dates.length) return { days: ordered, notes: [] };
    const { place, assumesShortFebruary } = inferYears(yearless, ascending([...knownDays, ...ordered.values()]));
    const days = new Map(dates.map((date) => [date, ordered.get(date) ?? place(parsed.get(date)!)]));
    return { days, notes: assumesShortFebruary ? [SHORT_FEBRUARY] : [] };
  };
  const order = decideOrder(numeric, logs, knownDays, (ordered) => [...knownDays, ...withYears(ordered).days.values()]);
  const { days, notes } = withYears(order.days);
  const isNoted = order.note !== undefined && (areDatesShown || order.changesDurations === true);
  return { days, notes: isNoted ? [order.note, ...notes] : notes };
}

interface Order {
  readonly days: Days;
  /** Undefined if the dates prove their order. */
  readonly note?: string;
  /** True if the other order would give other durations, and not only other dates. */
  readonly changesDurations?: boolean;
}

/** Decides the order of day and month. `allDaysWith` adds the days of all other lines to those of these dates. */
function decideOrder(
  dates: readonly string[],
  logs: Logs,
  knownDays: readonly number[],
  allDaysWith: (days: Days) => readonly number[],
): Order {
  // Dates with dots have the day first in all common locales, so only a date such as `04.13.2026` puts that in doubt.
  const hasDots = (date: string): boolean => date.includes('.');
  const areDotsDayFirst = dates.every((date) => !hasDots(date) || !Number.isNaN(dayIn(date, DAY_FIRST)));
  const undecided = new Set(dates.filter((date) => !(areDotsDayFirst && hasDots(date))));
  const daysIn = (read: Reading): Days =>
    new Map(dates.map((date) => [date, dayIn(date, undecided.has(date) ? read : DAY_FIRST)]));
  const valid = validReadings(DAY_OR_MONTH, [...undecided].map(withSlashes));
  const ambiguous = [...undecided].find((date) => Math.abs(dayIn(date, MONTH_FIRST) - dayIn(date, DAY_FIRST)) > 0);
  if (valid.length === 0) {
    const days = nearestReadings(daysIn(MONTH_FIRST), daysIn(DAY_FIRST), knownDays);
    return ambiguous === undefined ? { days } : { days, note: MIXED_ORDER, changesDurations: true };
  }
  if (valid.length === 1 || ambiguous === undefined) return { days: daysIn(valid[0]!) };

  // The range of these dates counts too, because a much longer log beside them would hide the difference.
  const shorter = shorterDateReading((read) => {
    const days = daysIn(read);
    return rangeOf(allDaysWith(days)) + rangeOf([...days.values()]);
  });
  const likely = shorter ?? (ambiguous.includes('/') ? MONTH_FIRST : DAY_FIRST);
  const forward = valid.filter((each) => !runsBackwards(logs, daysIn(each)));
  const read = forward.length === 1 ? forward[0]! : likely;
  const shorterReason = shorter === undefined ? '' : ', because that gives the shorter total duration';
  const reason = read === likely ? shorterReason : ', because a log would otherwise run backwards';
  const [monthFirst, dayFirst] = [allDaysWith(daysIn(MONTH_FIRST)), allDaysWith(daysIn(DAY_FIRST))];
  return {
    days: daysIn(read),
    note:
      'No date shows whether the day or the month comes first. ' +
      `The dates are read with the ${read === DAY_FIRST ? 'day' : 'month'} first${reason}.`,
    changesDurations: new Set(monthFirst.map((day, n) => day - dayFirst[n]!)).size > 1,
  };
}

/** Threads and zones can take a log back by one day. A date that `days` lacks is no evidence. */
function runsBackwards(logs: Logs, days: Days): boolean {
  return logs.some((log) =>
    [...log].flatMap((date) => days.get(date) ?? []).some((day, n, all) => n > 0 && day < all[n - 1]! - 1),
  );
}

/** For logs from machines with different locales. A day is NaN in an order that its date does not allow. */
function nearestReadings(monthFirst: Days, dayFirst: Days, knownDays: readonly number[]): Days {
  const meanings = [...monthFirst].map(([date, day]) => ({
    date,
    days: [...new Set([day, dayFirst.get(date)!])].filter((each) => !Number.isNaN(each)),
  }));
  const certain = ascending([...knownDays, ...meanings.flatMap(({ days }) => (days.length === 1 ? days : []))]);
  return new Map(meanings.map(({ date, days }) => [date, nearestDay(days, certain)]));
}

/** Returns NaN if the date does not allow this order. */
function dayIn(date: string, read: Reading): number {
  return dayOfDate(read(DAY_OR_MONTH.pattern.exec(withSlashes(date))!) ?? '');
}

function withSlashes(date: string): string {
  return date.replaceAll('.', '/') + MIDNIGHT;
}

function dayOfDate(dateTime: string): number {
  const time = parseDateTime(dateTime);
  return time === undefined ? NaN : Number(time.ns / 1000n) / DAY_US;
}

function provisionalDay(date: string): number {
  return dayOfDate(withProvisionalYear(date + MIDNIGHT));
}

function distinctDates(logs: Logs): string[] {
  return [...new Set(logs.flatMap((log) => [...log]))];
}

function lacksYear(date: string): boolean {
  return /[a-z]|^\d{4}$/.test(date);
}

/** Omits the times without a date, and those of a clock that was not set. */
function distinctDays(times: Iterable<number>): number[] {
  const days = new Set<number>();
  for (const us of times) if (isDate(us / 1000)) days.add(Math.floor(us / DAY_US));
  return [...days];
}

function ascending(days: readonly number[]): number[] {
  return days.toSorted((a, b) => a - b);
}

function rangeOf(days: readonly number[]): number {
  return days.reduce((a, b) => Math.max(a, b)) - days.reduce((a, b) => Math.min(a, b));
}
