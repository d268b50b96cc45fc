/** Decides whether the dates of a portal's export start with the day or with the month. That depends on its locale. */
import { addTo } from '../../base/structures/collections';
import { DAY_OR_MONTH, meaningsOf, shorterDateReading, validReadings } from '../io/locale-values';
import type { Reading } from '../io/locale-values';
import { parseDateTime } from '../io/timestamps';

export interface DateOrder {
  /** Returns a date with the year first, and any other value unchanged. */
  standardized(value: unknown): unknown;
  /** False if the file allows both orders. The times within each trace are then still right. */
  readonly isProven: boolean;
}

interface Start {
  readonly trace: string;
  readonly value: unknown;
}

/** Evidence is a day above 12, or a trace that passes midnight and would otherwise take a month. */
export function dateOrderOf(starts: readonly Start[]): DateOrder {
  const dates = new Map<string, RegExpExecArray[]>();
  for (const { trace, value } of starts) {
    const match = matchOf(value);
    if (match !== null) addTo(dates, trace, match);
  }
  const traces = [...dates.values()];
  const all = traces.flat();
  const values = starts.map(({ value }) => value);
  const valid = validReadings(DAY_OR_MONTH, values);
  const proven = valid.length < 2 ? valid[0] : shorterReading(traces);
  const read = proven ?? shorterReading([all]) ?? DAY_OR_MONTH.readings[0];
  return {
    isProven: proven !== undefined || all.every((match) => meaningsOf(DAY_OR_MONTH, match).length < 2),
    standardized(value) {
      const match = matchOf(value);
      return match === null ? value : (read(match) ?? meaningsOf(DAY_OR_MONTH, match)[0]);
    },
  };
}

function matchOf(value: unknown): RegExpExecArray | null {
  return typeof value === 'string' ? DAY_OR_MONTH.pattern.exec(value.trim()) : null;
}

/** Returns the reading with which the groups of dates take less time, if they differ. */
function shorterReading(groups: readonly (readonly RegExpExecArray[])[]): Reading | undefined {
  return shorterDateReading((read) => groups.reduce((sum, dates) => sum + rangeNs(dates, read), 0n));
}

function rangeNs(dates: readonly RegExpExecArray[], read: Reading): bigint {
  const times = dates.flatMap((match) => parseDateTime(read(match) ?? '')?.ns ?? []);
  return times.length === 0 ? 0n : times.reduce((a, b) => (a > b ? a : b)) - times.reduce((a, b) => (a < b ? a : b));
}
