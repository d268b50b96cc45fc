/**
 * Compares two recorded times of different requests. A call with a client span and a server span bounds the offset
 * between the clocks of two hosts from both sides. A message bounds it from one side only: a clock that is ahead looks
 * like a slow queue. An order is therefore stated only if it also holds when each host's fastest message took no time.
 */
import { createHiddenField } from '../../base/structures/hidden-field';
import { memoize } from '../../base/structures/memoize';
import { machineResolver } from '../../spans/lanes';
import { processKeyOf } from '../../spans/request-identity';
import { durationOf } from '../../spans/span';
import type { Process, Span } from '../../spans/span';
import { hasFailed } from '../../spans/span-error';
import { TOLERANCE_NS } from '../graph/span-graph';
import type { ListedTrace } from '../trace-list';

/** A time on the clock of the process of a span, in nanoseconds. */
export interface Moment {
  readonly span: Span;
  readonly at: number;
}

export interface Gap {
  /** After the smallest correction that the calls require. It is negative if the second moment is the earlier one. */
  readonly ns: number;
  /** `uncertain` means that the gap is within the possible error of two clocks. */
  readonly order: 'certain' | 'uncertain' | 'none';
}

export type GapMeter = (first: Moment, second: Moment) => Gap;

/** The clock of `to` is at most `maxNs` ahead of the clock of `from`. */
interface Bound {
  readonly from: Process;
  readonly to: Process;
  readonly maxNs: number;
}

/** For each pair of hosts, how far the second clock can be ahead of the first. */
type Limits = Map<string, Map<string, number>>;

/** The error of a clock that no call bounds. NTP over the internet stays within it. */
const UNBOUNDED_ERROR_NS = 500e6;
/** Clocks drift, so bounds can contradict each other. A short path cannot repeat such a cycle often. */
const MAX_HOPS = 4;

const known = createHiddenField<readonly Span[], readonly Bound[]>();
const meters = new WeakMap<readonly ListedTrace[], GapMeter>();

/** The bounds are read only once two hosts are compared. */
export function gapMeter(all: readonly ListedTrace[]): GapMeter {
  if (!meters.has(all)) meters.set(all, createMeter(all));
  return meters.get(all)!;
}

function createMeter(all: readonly ListedTrace[]): GapMeter {
  const clocks = memoize<void, ReturnType<typeof readClocks>>(() => readClocks(all));
  return (first, second) => {
    const recorded = second.at - first.at;
    const [a, b] = [first.span.process, second.span.process];
    if (hostName(a) === hostName(b) || clocks().hostOf(a) === clocks().hostOf(b))
      return { ns: recorded, order: recorded > TOLERANCE_NS ? 'certain' : 'none' };
    const { hostOf, proved, assumed } = clocks();
    const [from, to] = [hostOf(a), hostOf(b)];
    const smallestShift = (limit: typeof proved): number => Math.max(-limit(to, from), Math.min(0, limit(from, to)));
    const ns = recorded - smallestShift(proved);
    const least = Math.min(ns, recorded - smallestShift(assumed));
    if (least <= TOLERANCE_NS) return { ns, order: 'none' };
    const isCertain = proved(from, to) < Infinity ? recorded > proved(from, to) : least > UNBOUNDED_ERROR_NS;
    return { ns, order: isCertain ? 'certain' : 'uncertain' };
  };
}

/** A process that records no machine may have its own clock. */
function hostName(process: Process): string {
  return process.machine ?? processKeyOf(process);
}

function readClocks(all: readonly ListedTrace[]): {
  hostOf(process: Process): string;
  proved(from: string, to: string): number;
  assumed(from: string, to: string): number;
} {
  const bounds = all.flatMap(boundsOf);
  const machineOf = machineResolver(new Set(bounds.flatMap(({ from, to }) => [from, to])));
  const hostOf = memoize((process: Process) => machineOf(process) ?? processKeyOf(process));
  const [proved, assumed]: [Limits, Limits] = [new Map(), new Map()];
  for (const { from, to, maxNs } of bounds) tighten(proved, hostOf(from), hostOf(to), maxNs + TOLERANCE_NS);
  for (const [from, limits] of proved)
    for (const [to, maxNs] of limits) {
      tighten(assumed, from, to, maxNs);
      if (proved.get(to)?.has(from) !== true) tighten(assumed, to, from, 2 * TOLERANCE_NS - maxNs);
    }
  return { hostOf, proved: shortestPaths(proved), assumed: shortestPaths(assumed) };
}

function tighten(limits: Limits, from: string, to: string, maxNs: number): void {
  if (from === to) return;
  const own = limits.get(from) ?? limits.set(from, new Map()).get(from)!;
  own.set(to, Math.min(maxNs, own.get(to) ?? Infinity));
}

function shortestPaths(limits: Limits): (from: string, to: string) => number {
  const reachedFrom = memoize((start: string) => {
    let reached = new Map([[start, 0]]);
    for (let hop = 0; hop < MAX_HOPS; hop++) {
      const next = new Map(reached);
      for (const [host, sum] of reached)
        for (const [to, maxNs] of limits.get(host) ?? [])
          if (to !== start && sum + maxNs < (next.get(to) ?? Infinity)) next.set(to, sum + maxNs);
      reached = next;
    }
    return reached;
  });
  return (from, to) => reachedFrom(from).get(to) ?? Infinity;
}

function boundsOf({ spans }: ListedTrace): readonly Bound[] {
  let bounds = known.get(spans);
  if (bounds === undefined) known.set(spans, (bounds = readBounds(spans)));
  return bounds;
}

/** No span starts before its cause, and no client gets a response before its server has ended. */
function readBounds(spans: readonly Span[]): Bound[] {
  const byId = new Map<string, Span>();
  for (const span of spans) if (!byId.has(span.id) || span.kind === 'client') byId.set(span.id, span);
  const bounds: Bound[] = [];
  for (const span of spans) {
    if (span.kind === 'client' || span.start === undefined) continue;
    // A client span and its server span may share an ID.
    const parent = byId.get(span.id) === span ? byId.get(span.parent!) : byId.get(span.id);
    const cause = parent ?? span.links.map(({ id }) => byId.get(id)).find((each) => each !== undefined);
    if (cause?.start === undefined || cause.process === span.process) continue;
    bounds.push({ from: cause.process, to: span.process, maxNs: span.start - cause.start });
    const isCall = cause.kind === 'client' && span.kind === 'server' && !hasFailed(cause);
    if (isCall && cause.end !== undefined && span.end !== undefined && durationOf(span) <= durationOf(cause))
      bounds.push({ from: span.process, to: cause.process, maxNs: cause.end - span.end });
  }
  return bounds;
}
