/** Puts all logs of a run on one calendar. Their dates can lack the order of day and month or the year, or be missing. */
import { isDate } from '../../../base/wording/clock-time';
import { decideCalendar } from '../../io/log-calendar';
import type { ReadContext } from '../../io/reader';
import { DAY_US } from '../../io/timestamps';
import type { Stream } from './scan';

export function completeDates(all: readonly Stream[], { note }: ReadContext): void {
  const streams = all.filter(({ firstTime }) => firstTime?.isTimeOfDay);
  const logs = streams.map(partialDatesOf);
  const { daysToAdd, notes } = decideCalendar({ logs, otherTimes: otherTimesOf(streams), areDatesShown: true });
  for (const text of notes) note(text);
  for (const { lines } of streams.filter((_, n) => logs[n]!.size > 0))
    for (const line of lines) if (line.partialDate !== undefined) line.t += daysToAdd(line.partialDate) * DAY_US;
  addMissingDates(streams);
}

function partialDatesOf({ lines }: Stream): Set<string> {
  const dates = new Set<string>();
  for (const { partialDate } of lines) if (partialDate !== undefined) dates.add(partialDate);
  return dates;
}

function* otherTimesOf(streams: readonly Stream[]): Generator<number> {
  for (const { lines } of streams) for (const { t, partialDate } of lines) if (partialDate === undefined) yield t;
}

/** A log without dates starts within half a day of the first log that has them. */
function addMissingDates(streams: readonly Stream[]): void {
  const hasDate = (t: number): boolean => isDate(t / 1000);
  const startOf = ({ lines }: Stream): number => lines.find(({ resolution }) => resolution > 0)!.t;
  const dated = streams.map(startOf).find(hasDate);
  for (const stream of dated === undefined ? [] : streams) {
    const start = startOf(stream);
    if (hasDate(start)) continue;
    const us = Math.round((dated! - start) / DAY_US) * DAY_US;
    for (const line of stream.lines) if (!hasDate(line.t)) line.t += us;
  }
}
