/** Extracts the times of log events and corrects them for clock skew. */
import { minimalSkew } from '../events/clock-skew';
import type { ShivizContext } from './context';
import type { LogEvents } from './events';
import type { LogEventTimes } from './rows';
import { calendarOfTimes } from '../io/log-calendar';
import { createTimestamps } from '../io/timestamps';

export type LogTimes = LogEventTimes & { readonly ns: readonly bigint[] };

/** 1 January 2000. */
const DATES_FROM_NS = 946_684_800_000_000_000n;

/** Names of the groups that hold an event's time, in order of priority. */
const TIME_FIELDS = ['timestamp', 'time', 'date', 'ts'];

/**
 * Returns the event times, if the log has any: nanoseconds for ordering, and microseconds since the first for display.
 */
export function readEventTimes({ events }: LogEvents, { noteOnTimes }: ShivizContext): LogTimes | undefined {
  const name = TIME_FIELDS.find((field) => events.length > 0 && events[0]!.record.fields[field] !== undefined);
  if (name === undefined) return undefined;
  // Date and time may be separate fields.
  const date = name === 'date' ? undefined : events[0]!.record.fields['date'];
  const texts = events.map(({ record: { fields } }) =>
    date === undefined ? (fields[name] ?? '') : `${fields['date'] ?? ''} ${fields[name] ?? ''}`,
  );
  const calendar = calendarOfTimes(texts, (text) => text);
  const parsed = texts.map(createTimestamps(calendar).read);
  // If most times are dates, one near 1970 comes from a clock that was not set yet.
  const dated = parsed.filter((time) => time !== undefined && time > DATES_FROM_NS).length * 2 > parsed.length;
  const times = parsed.map((time) => (dated && time !== undefined && time < DATES_FROM_NS ? undefined : time));
  const missingCount = times.filter((time) => time === undefined).length;
  if (missingCount * 2 > events.length) {
    noteOnTimes('The times of this log can’t be read. Events are shown in order only.');
    return undefined;
  }
  for (const note of calendar.notes) noteOnTimes(note);
  if (missingCount > 0) {
    const { line } = events[times.indexOf(undefined)]!.record;
    noteOnTimes(
      missingCount === 1
        ? `The event in line ${line} has no usable time.`
        : `${missingCount} events have no usable time. The first is in line ${line}.`,
    );
  }
  let first: bigint | undefined;
  for (const time of times) if (time !== undefined && (first === undefined || time < first)) first = time;
  let previous = first ?? 0n;
  const ns = times.map((time) => (previous = time ?? previous));
  return { ns, field: name, us: ns.map((time) => Number((time - first!) / 1000n)) };
}

/** Returns the minimum lag of each host's clock, in microseconds. */
export function hostClockShifts({ events, hosts }: LogEvents, { us }: LogTimes): ReadonlyMap<number, number> {
  return minimalSkew(
    events.flatMap(({ host, causes }, to) =>
      causes.map((from) => ({ from: events[from]!.host, to: host, sent: us[from]!, arrived: us[to]! })),
    ),
    hosts.length,
  );
}

export function applyClockShifts(
  { us, ns, field }: LogTimes,
  { events }: LogEvents,
  shifts: ReadonlyMap<number, number>,
): LogTimes {
  const shiftOf = (n: number): number => shifts.get(events[n]!.host) ?? 0;
  const shifted = us.map((time, n) => time + shiftOf(n));
  const first = shifted.reduce((min, time) => Math.min(min, time), Infinity);
  return { field, us: shifted.map((time) => time - first), ns: ns.map((time, n) => time + BigInt(shiftOf(n)) * 1000n) };
}
