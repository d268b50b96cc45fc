/**
 * Derives events and their causes from the vector clocks of log records.
 *
 * If the counter of another host has grown in a host's clock, the host has received a message. The sender is the event
 * with that counter, or an event that knew of it. Of the newly known events, only those that no other one already knew
 * are direct causes (the transitive reduction).
 */
import { firstWhere } from '../../base/structures/binary-search';
import { memoize } from '../../base/structures/memoize';
import { nodeName } from '../../trace/names';
import { parseClock } from './clock';
import type { LogRecord } from './records';

export interface LogEvent {
  readonly record: LogRecord;
  readonly host: number;
  /** The host's own counter. */
  readonly counter: number;
  /** The counters of the other hosts, as parallel arrays. */
  readonly clockHosts: readonly number[];
  readonly clockCounters: readonly number[];
  /** Sum of all counters. Every causally later event has a greater weight. */
  readonly weight: number;
  /** Index of the previous event on the same host, or -1. */
  previous: number;
  /** Indexes of the events whose messages this event received. */
  causes: number[];
  /** Senders of received messages whose send event is not in the log, with that event's counter. */
  missingSends: { readonly host: number; readonly counter: number }[];
  /** Indexes of other events known to be earlier. They constrain the order but are not messages. */
  earlier: number[];
}

export interface LogEvents {
  readonly events: readonly LogEvent[];
  /** Hosts in order of appearance. The first `logging` of them have events. */
  readonly hosts: readonly string[];
  readonly logging: number;
  /** Missing counters per host: their number and the first one. */
  readonly gaps: readonly { readonly host: number; readonly count: number; readonly first: number }[];
  /** Number of events with the same host and counter as another. */
  readonly repeated: number;
  /** Number of events whose clock has a lower counter than an earlier clock of the same host. */
  readonly backward: number;
}

export interface ClockError {
  readonly record: LogRecord;
  readonly message: string;
}

/** Number of events processed between two yields. */
const SLICE = 2000;
const MAX_HOSTS = 60_000;

/** Finds the hosts, the order on each host, and the causes. Records with an invalid clock are reported and skipped. */
export function* eventsOf(
  records: readonly LogRecord[],
  onError: (error: ClockError) => void,
): Generator<void, LogEvents> {
  const hostIndex = new Map<string, number>();
  const hosts: string[] = [];
  // The trace has one lane for all spellings of a name, so they must have one index too.
  const nameOf = memoize(nodeName);
  const indexOf = (name: string): number => {
    let index = hostIndex.get(name);
    if (index === undefined) {
      hostIndex.set(name, (index = hosts.length));
      hosts.push(name);
    }
    return index;
  };
  // Index the logging hosts first, so that list clocks refer to them in order of appearance.
  for (const [n, { host }] of records.entries()) {
    if (hosts.length < MAX_HOSTS) indexOf(nameOf(host));
    if (n % (10 * SLICE) === 0) yield;
  }
  const logging = hosts.length;

  const events: LogEvent[] = [];
  for (const [n, record] of records.entries()) {
    if (n % SLICE === SLICE - 1) yield;
    const event = eventOf(record);
    if (typeof event === 'string') onError({ record, message: event });
    else events.push(event);
  }
  const byHost: number[][] = Array.from({ length: logging }, () => []);
  events.forEach((event, index) => byHost[event.host]!.push(index));

  /** For each host, maps a counter to the index of the first event that has it. */
  const indexByCounter: Map<number, number>[] = [];
  const gaps: { host: number; count: number; first: number }[] = [];
  let repeated = 0;
  let backward = 0;
  for (const [host, indexes] of byHost.entries()) {
    yield;
    indexes.sort((a, b) => events[a]!.counter - events[b]!.counter || a - b);
    const byCounter = new Map<number, number>();
    let next = Math.min(1, indexes.length > 0 ? events[indexes[0]!]!.counter : 1);
    let count = 0;
    let first = -1;
    indexes.forEach((index, at) => {
      const event = events[index]!;
      event.previous = at > 0 ? indexes[at - 1]! : -1;
      if (byCounter.has(event.counter)) repeated++;
      else byCounter.set(event.counter, index);
      if (event.counter > next) {
        count += event.counter - next;
        if (first < 0) first = next;
      }
      next = event.counter + 1;
    });
    indexByCounter.push(byCounter);
    if (count > 0) gaps.push({ host, count, first });
  }
  const transitive = createMergedClock(hosts.length);
  for (const indexes of byHost) backward += yield* causesOf(indexes, events, indexByCounter, byHost, transitive);
  return { events, hosts, logging, gaps, repeated, backward };

  function eventOf(record: LogRecord): LogEvent | string {
    const host = hostIndex.get(nameOf(record.host));
    if (host === undefined) return `there are more than ${MAX_HOSTS} hosts`;
    const clock = parseClock(record.clock);
    if (typeof clock === 'string') return clock;
    const clockHosts: number[] = [];
    const clockCounters: number[] = [];
    let own: number | undefined;
    const entries: Iterable<readonly [string | number, number]> =
      clock instanceof Map ? clock : (clock as readonly number[]).entries();
    for (const [key, counter] of entries) {
      const name = typeof key === 'string' ? nameOf(key) : key;
      if (name === hosts[host] || name === host) own = counter;
      else if (counter > 0) {
        if (typeof name === 'string' && hosts.length >= MAX_HOSTS && !hostIndex.has(name)) continue;
        const other = typeof name === 'number' ? name : indexOf(name);
        if (other >= hosts.length) continue;
        clockHosts.push(other);
        clockCounters.push(counter);
      }
    }
    if (own === undefined) return `the clock has no counter of its own host ${record.host.slice(0, 40)}`;
    const weight = clockCounters.reduce((sum, counter) => sum + counter, own);
    return {
      record,
      host,
      counter: own,
      clockHosts,
      clockCounters,
      weight,
      previous: -1,
      causes: [],
      missingSends: [],
      earlier: [],
    };
  }
}

/** Finds the causes of one host's events, in order. Returns the number of events whose clock went backward. */
function* causesOf(
  indexes: readonly number[],
  events: readonly LogEvent[],
  indexByCounter: readonly Map<number, number>[],
  byHost: readonly (readonly number[])[],
  transitive: MergedClock,
): Generator<void, number> {
  /** Highest counter seen so far for each other host. */
  const latest = new Map<number, number>();
  let backward = 0;
  let work = 0;
  for (const index of indexes) {
    const event = events[index]!;
    const advanced: {
      readonly host: number;
      readonly counter: number;
      readonly position: number;
      readonly weight: number;
    }[] = [];
    let wentBackward = false;
    for (const [k, host] of event.clockHosts.entries()) {
      const counter = event.clockCounters[k]!;
      const previous = latest.get(host) ?? 0;
      if (counter < previous) wentBackward = true;
      if (counter <= previous) continue;
      latest.set(host, counter);
      const from = indexByCounter[host]?.get(counter) ?? -1;
      advanced.push({ host, counter, position: from, weight: from < 0 ? -1 : events[from]!.weight });
    }
    if (wentBackward) backward++;
    // An event that knows of another has the greater weight. In descending order, each candidate therefore follows all
    // events that could imply it, and only the clocks of direct causes are scanned. A message that advances a thousand
    // counters costs a thousand steps, not a million.
    if (advanced.length > 1) advanced.sort((a, b) => b.weight - a.weight);
    transitive.clear();
    for (const candidate of advanced) {
      if (transitive.has(candidate.host, candidate.counter)) continue;
      if (candidate.position >= 0) {
        event.causes.push(candidate.position);
        if (advanced.length > 1) transitive.add(events[candidate.position]!);
        work += events[candidate.position]!.clockHosts.length;
        continue;
      }
      event.missingSends.push({ host: candidate.host, counter: candidate.counter });
      const last = lastUpTo(byHost[candidate.host] ?? [], events, candidate.counter);
      if (last >= 0) event.earlier.push(last);
    }
    if (advanced.length > 1) event.causes.sort((a, b) => a - b);
    work += 1 + advanced.length;
    if (work > 20 * SLICE) {
      work = 0;
      yield;
    }
  }
  return backward;
}

/** The merged clocks of an event's direct causes: the highest counter of each host that they imply. */
interface MergedClock {
  clear(): void;
  add(event: LogEvent): void;
  has(host: number, counter: number): boolean;
}

function createMergedClock(hosts: number): MergedClock {
  const counters = new Float64Array(hosts);
  /** Generation in which each counter was set, so that `clear` takes constant time. */
  const generationOf = new Uint32Array(hosts);
  let generation = 0;
  return {
    clear: () => void generation++,
    add({ clockHosts, clockCounters }) {
      for (const [k, host] of clockHosts.entries()) {
        if (generationOf[host] === generation && counters[host]! >= clockCounters[k]!) continue;
        generationOf[host] = generation;
        counters[host] = clockCounters[k]!;
      }
    },
    has: (host, counter) => generationOf[host] === generation && counters[host]! >= counter,
  };
}

/** Returns the index of the host's last event with a counter up to `counter`, or -1. */
function lastUpTo(indexes: readonly number[], events: readonly LogEvent[], counter: number): number {
  const count = firstWhere(0, indexes.length, (i) => events[indexes[i]!]!.counter > counter);
  return count === 0 ? -1 : indexes[count - 1]!;
}
