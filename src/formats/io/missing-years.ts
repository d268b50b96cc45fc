/** Finds the years of dates that have none, as in syslog's `Mar  2`. A day is a number of days since 1970. */
import { firstWhere } from '../../base/structures/binary-search';
import { dateText } from '../../base/wording/clock-time';
import { DAY_US, DEFAULT_YEAR, daysOf } from './timestamps';

export interface Years {
  /** Converts a day of `DEFAULT_YEAR` to the day with the same date in its year. */
  place(day: number): number;
  /** True if the dates pass the end of February, and nothing shows whether their year is a leap year. */
  readonly assumesShortFebruary: boolean;
}

const YEAR_DAYS = 366;
const LEAP_DAY = daysOf(DEFAULT_YEAR, 2, 29);
/** A longer step between two lines is a short step back, as in a log that has its newest line first. */
const MAX_STEP_DAYS = 274;
/** Joined files also have steps from the end of one file to the start of the next, so a step alone proves little. */
const MIN_GAP_DAYS = 28;

/**
 * `logs` has the days of each log in `DEFAULT_YEAR`, in the order of its lines. `knownDays` are the days of the lines
 * that have a year, in ascending order.
 */
export function inferYears(logs: readonly (readonly number[])[], knownDays: readonly number[]): Years {
  if (knownDays.length > 0) return { place: (day) => nearestYear(day, knownDays), assumesShortFebruary: false };
  const days = [...new Set(logs.flat())].sort((a, b) => a - b);
  const first = firstDayOf(days, logs);
  const last = days.findLast((day) => day < first) ?? days.at(-1)!;
  const startsBeforeMarch = first <= LEAP_DAY;
  const hasLeapDay = days.includes(LEAP_DAY);
  const passesFebruary = last < first ? startsBeforeMarch || last > LEAP_DAY : startsBeforeMarch && last > LEAP_DAY;
  // The next February must have 29 days if a line has that date, and 28 days otherwise.
  const year = startsBeforeMarch === hasLeapDay ? DEFAULT_YEAR : DEFAULT_YEAR - 1;
  return {
    place: (day) => inYear(day, day < first ? year + 1 : year),
    assumesShortFebruary: passesFebruary && !hasLeapDay,
  };
}

/** The logs begin after the longest part of the year without a line, unless one log continues through that part. */
function firstDayOf(days: readonly number[], logs: readonly (readonly number[])[]): number {
  const daysUntil = (from: number, to: number): number => (to - from + YEAR_DAYS) % YEAR_DAYS;
  const steps = logs
    .flatMap((log) => log.slice(1).map((to, n) => ({ to, length: daysUntil(log[n]!, to) })))
    .filter(({ length }) => length <= MAX_STEP_DAYS);
  const isPassed = (day: number): boolean => steps.some(({ to, length }) => daysUntil(day, to) < length);
  const gaps = days
    .map((end, n) => ({ end, length: daysUntil(days.at(n - 1)!, end) }))
    .sort((a, b) => b.length - a.length);
  return (gaps.find(({ end, length }) => length >= MIN_GAP_DAYS && !isPassed(end)) ?? gaps[0]!).end;
}

/** Returns the day with the same date that is nearest to a known day. Of two such days, the later one wins. */
function nearestYear(day: number, knownDays: readonly number[]): number {
  const [lastYear] = dateOfDay(knownDays.at(-1)!);
  const candidates = [1, 0, -1].map((offset) => inYear(day, lastYear + offset));
  return nearestDay(candidates, knownDays);
}

/** Returns the first candidate that is nearest to one of `days`, which are in ascending order. */
export function nearestDay(candidates: readonly number[], days: readonly number[]): number {
  const distanceOf = (day: number): number => {
    const next = firstWhere(0, days.length, (n) => days[n]! >= day);
    return Math.min((days[next] ?? Infinity) - day, day - (days[next - 1] ?? -Infinity));
  };
  return candidates.reduce((best, day) => (distanceOf(day) < distanceOf(best) ? day : best));
}

function inYear(day: number, year: number): number {
  const [, month, dayOfMonth] = dateOfDay(day);
  return daysOf(year, month, dayOfMonth);
}

function dateOfDay(day: number): [year: number, month: number, day: number] {
  const [year, month, dayOfMonth] = dateText(day * DAY_US).split(/[- ]/, 3);
  return [Number(year), Number(month), Number(dayOfMonth)];
}
