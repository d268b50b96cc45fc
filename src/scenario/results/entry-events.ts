/**
 * Decides which entry of a scenario caused which events. An entry is a workload item or a fault. The inlay hints and
 * the highlights of the text and the diagram all read this result.
 *
 * The kernel records the event with which each entry acts. This module adds the messages that a crash, a partition, a
 * pause or a slow node then hits, and follows the causes from there.
 */
import type { FaultSpec, WorldSpec } from '../../kernel/api/spec';
import { separates } from '../../kernel/event';
import type { AppliedEntry } from '../../kernel/state';
import { KIND, nodeOf } from '../../trace/trace';
import type { EventDetails, Trace } from '../../trace/trace';

export interface EntryEvents {
  /** The invocations of a workload item, or the starts of a fault. A message rule has no start. */
  readonly starts: number[];
  /** The sends of the messages that a request has caused, or that a fault has hit. */
  readonly sends: number[];
  /** True if the entry was due and did nothing: its condition was false, or its node was down. */
  isSkipped: boolean;
  /** The notes that say why a workload item was not invoked. */
  readonly refusals: number[];
}

export interface RunEntries {
  /** The workload items, followed by the faults. */
  readonly entries: readonly EntryEvents[];
  /** By event: the index in `entries` of its nearest cause, or -1. */
  readonly entryOfEvent: Int32Array;
}

type Setup = Pick<WorldSpec, 'workload' | 'faults'>;

/** A fault between its start and its end. The end of a permanent fault is the length of the trace. */
interface Period {
  readonly entry: number;
  readonly fault: FaultSpec;
  readonly start: number;
  readonly end: number;
}

const LOSING_KINDS: ReadonlySet<FaultSpec['kind']> = new Set(['lose', 'partition', 'crash']);
const results = new WeakMap<Trace, RunEntries>();

/** `trace` must be a finished run of this setup. */
export function runEntriesOf(setup: Setup, trace: Trace): RunEntries {
  if (!results.has(trace)) results.set(trace, findRunEntries(setup, trace));
  return results.get(trace)!;
}

function findRunEntries(setup: Setup, trace: Trace): RunEntries {
  const entries = recordedEntries(setup, trace);
  const requests = entries.slice(0, setup.workload.length);
  const entryOfEvent = followCauses(entries, requests.length, trace);
  for (let event = 0; event < trace.length; event++) {
    if (trace.kind[event] === KIND.send) requests[entryOfEvent[event]!]?.sends.push(event);
    if (trace.kind[event] !== KIND.note) continue;
    const item = (trace.detail(event) as EventDetails['note']).facts?.notInvoked;
    if (item === undefined) continue;
    entries[item]!.refusals.push(event);
    entryOfEvent[event] = item;
  }
  addHitMessages(entries, periodsOf(setup, entries, trace), trace);
  // A message still belongs to its request. Only its loss or its late arrival belongs to the fault.
  for (const [index, { kind }] of setup.faults.entries()) {
    const entry = requests.length + index;
    for (const end of endsOfHits(kind, entries[entry]!.sends, trace))
      if (trace.kind[end] === KIND.deliver || LOSING_KINDS.has(kind)) entryOfEvent[end] = entry;
  }
  return { entries, entryOfEvent };
}

/** Returns the arrivals or losses of the messages that a fault has hit. For `duplicate`, they are the further copies. */
export function endsOfHits(kind: FaultSpec['kind'], sends: readonly number[], trace: Trace): number[] {
  if (kind !== 'duplicate') return sends.map((send) => trace.partner[send]!).filter((end) => end >= 0);
  const [originals, copies] = [new Set(sends), [] as number[]];
  for (let event = sends[0] ?? trace.length; event < trace.length; event++) {
    if (trace.kind[event] !== KIND.deliver || !originals.has(trace.partner[event]!)) continue;
    if ((trace.detail(event) as EventDetails['deliver']).duplicate === true) copies.push(event);
  }
  return copies;
}

function recordedEntries({ workload, faults }: Setup, trace: Trace): EntryEvents[] {
  const entries = [...workload, ...faults].map((): EntryEvents => ({
    starts: [],
    sends: [],
    isSkipped: false,
    refusals: [],
  }));
  const uses: AppliedEntry[] = [];
  const latest = trace.origin.kind === 'simulation' ? trace.origin.appliedEntries?.() : undefined;
  for (let use = latest; use !== undefined; use = use.previous) uses.push(use);
  for (const { list, index, event } of uses.reverse()) {
    const entry = entries[list === 'workload' ? index : workload.length + index]!;
    if (event < 0) entry.isSkipped = true;
    // A limit can end the run just before the event.
    else if (event < trace.length) entry[trace.kind[event] === KIND.send ? 'sends' : 'starts'].push(event);
  }
  return entries;
}

/**
 * An event inherits the entry of its cause. A timer inherits it only while its request is open, which includes a retry.
 * Otherwise one request would be the cause of all later heartbeats.
 */
function followCauses(entries: readonly EntryEvents[], requestCount: number, trace: Trace): Int32Array {
  const { kind, cause, partner, length } = trace;
  const entryOfStart = new Map(
    entries.flatMap(({ starts }, entry) => starts.map((start) => [start, entry] as const)).reverse(),
  );
  const roots = new Int32Array(length).fill(-1);
  const entryOfEvent = new Int32Array(length).fill(-1);
  for (let event = 0; event < length; event++) {
    const from = kind[event] === KIND.return ? partner[event]! : cause[event]!;
    const root = entryOfStart.has(event) ? event : (roots[from] ?? -1);
    if (root < 0) continue;
    const entry = root === event ? entryOfStart.get(root)! : entryOfEvent[from]!;
    const isOpenRequest = entry < requestCount && (partner[root]! < 0 || partner[root]! > event);
    if (kind[event] === KIND.timer && !isOpenRequest) continue;
    [roots[event], entryOfEvent[event]] = [root, entry];
  }
  return entryOfEvent;
}

function periodsOf({ workload, faults }: Setup, entries: readonly EntryEvents[], trace: Trace): Period[] {
  return faults
    .flatMap((fault, index) => {
      const entry = workload.length + index;
      return entries[entry]!.starts.map((start) => ({
        entry,
        fault,
        start,
        end: faultEndOf(trace, start) ?? trace.length,
      }));
    })
    .sort((a, b) => a.start - b.start);
}

/** Returns the event that ends a fault, if it has one. A crash also ends a pause. */
export function faultEndOf({ kind, cause, partner, node, length }: Trace, start: number): number | undefined {
  if (partner[start]! >= 0) return partner[start];
  if (kind[start] !== KIND.note && kind[start] !== KIND.pause) return undefined;
  for (let event = start + 1; event < length; event++) {
    if (node[event] !== node[start]) continue;
    if (kind[start] === KIND.pause ? kind[event] === KIND.crash : cause[event] === start) return event;
  }
  return undefined;
}

function addHitMessages(entries: readonly EntryEvents[], periods: readonly Period[], trace: Trace): void {
  const { kind, partner, length } = trace;
  let [active, next]: [Period[], number] = [[], 0];
  for (let send = 0; send < length && (next < periods.length || active.length > 0); send++) {
    if (kind[send] !== KIND.send) continue;
    const end = partner[send]! < 0 ? length : partner[send]!;
    while (next < periods.length && periods[next]!.start <= end) active.push(periods[next++]!);
    if (active.some((period) => period.end < send)) active = active.filter((period) => period.end >= send);
    for (const period of active) {
      const { sends } = entries[period.entry]!;
      if (sends.at(-1) !== send && period.start < end && period.end > send && hits(period, send, trace))
        sends.push(send);
    }
  }
}

/** Whether a fault has hit a message that was on its way during some part of the fault. */
function hits({ fault, start, end: faultEnd }: Period, send: number, trace: Trace): boolean {
  const end = trace.partner[send]!;
  const [from, { to }] = [nodeOf(trace, send), trace.detail(send) as EventDetails['send']];
  const reason = trace.kind[end] === KIND.lose ? (trace.detail(end) as EventDetails['lose']).reason : undefined;
  const coversEnd = end < faultEnd;
  switch (fault.kind) {
    case 'partition':
      return reason === 'partition' && (start < send || coversEnd) && separates(fault.cut, from, to);
    case 'crash':
      return (
        coversEnd && fault.node === (reason === 'receiver-down' ? to : reason === 'sender-down' ? from : undefined)
      );
    case 'pause': {
      const arrivedUs =
        trace.kind[end] === KIND.deliver ? (trace.detail(end) as EventDetails['deliver']).arrived : undefined;
      return fault.node === to && arrivedUs !== undefined && trace.t[end] === trace.t[faultEnd];
    }
    case 'slow':
      return start < send && from !== to && (fault.node === from || fault.node === to);
    default:
      return false;
  }
}
