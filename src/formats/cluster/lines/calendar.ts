/** Completes the times that lack a year or a date, so that all logs of a run share one calendar. */
import { dateText } from '../../../base/wording/clock-time';
import { memoize } from '../../../base/structures/memoize';
import { DEFAULT_YEAR, daysOf } from '../../io/timestamps';
import type { Stream } from './scan';

const DAY_US = 86_400_000_000;
/** A time without a year is parsed into these days, and a time without a date into earlier ones. */
const [FIRST_DAY, END_DAY] = [daysOf(DEFAULT_YEAR, 1, 1), daysOf(DEFAULT_YEAR + 1, 1, 1)];
const HALF_YEAR_DAYS = 183;

export function completeDates(all: readonly Stream[]): void {
  const streams = all.filter(({ firstTime }) => firstTime?.isTimeOfDay);
  const days = new Set<number>();
  for (const { lines } of streams) for (const { t, resolution } of lines) if (resolution > 0) days.add(dayOf(t));
  const sorted = [...days].sort((a, b) => a - b);
  const hasYear = (day: number): boolean => day >= END_DAY;
  const lacksYear = (day: number): boolean => day >= FIRST_DAY && !hasYear(day);
  const yearless = sorted.filter(lacksYear);
  // Logs without any year have passed New Year if half a year separates two of their days.
  const reference = sorted.find(hasYear) ?? yearless.find((day, n) => day - (yearless[n - 1] ?? day) > HALF_YEAR_DAYS);
  if (reference !== undefined && yearless.length > 0) {
    const shiftOf = memoize((day: number) => (lacksYear(day) ? nearestYear(day, reference) - day : 0));
    for (const { lines } of streams) for (const line of lines) line.t += shiftOf(dayOf(line.t)) * DAY_US;
  }
  const startOf = ({ lines }: Stream): number => lines.find(({ resolution }) => resolution > 0)!.t;
  const dated = streams.map(startOf).find((t) => dayOf(t) >= FIRST_DAY);
  for (const stream of dated === undefined ? [] : streams) {
    const start = startOf(stream);
    if (dayOf(start) >= FIRST_DAY) continue;
    const us = Math.round((dated! - start) / DAY_US) * DAY_US;
    for (const line of stream.lines) if (dayOf(line.t) < FIRST_DAY) line.t += us;
  }
}

function dayOf(t: number): number {
  return Math.floor(t / DAY_US);
}

/** Returns the day with the same month and day of the month that is closest to `reference`. */
function nearestYear(day: number, reference: number): number {
  const dateOf = (each: number): number[] =>
    dateText(each * DAY_US)
      .split(/[- ]/, 3)
      .map(Number);
  const [[, month, dayOfMonth], [year]] = [dateOf(day), dateOf(reference)];
  const candidates = [-1, 0, 1].map((offset) => daysOf(year! + offset, month!, dayOfMonth!));
  return candidates.sort((a, b) => Math.abs(a - reference) - Math.abs(b - reference))[0]!;
}
