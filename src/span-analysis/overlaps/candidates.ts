/** Selects the traces that are worth parsing, and builds the entries of a list. There is no index. */
import { machineResolver } from '../../spans/lanes';
import { isSameProcess } from '../../spans/span';
import type { Process, Span } from '../../spans/span';
import { generalName } from '../../spans/general-name';
import { spanName } from '../../spans/span-name';
import { rootOf } from '../../spans/trace-groups';
import type { OrderDoubt, OverlappingRequest, Relation } from '../../trace/span-report/overlaps';
import { TOLERANCE_NS } from '../graph/span-graph';
import type { ListedTrace } from '../trace-list';
import { isWholeHandler } from './sessions';
import type { Call, Period, Session } from './sessions';
import type { Store } from './store';

/** The selected call. */
export interface Selection {
  readonly call: Call;
  readonly session: Session;
  readonly store: Store;
  /** All traces of the recording. They may include the call's own. */
  readonly traces: readonly ListedTrace[];
  /** The traces that `traces` omits, because their analysis has thrown. */
  readonly unanalyzed: readonly ListedTrace[];
  readonly isOwn: (trace: ListedTrace) => boolean;
  /** Returns the sessions of a trace with the store of the call. Each trace is read once. */
  readonly sessionsOf: (spans: readonly Span[]) => readonly Session[];
}

/** One reason to list a request. */
export interface Match extends Period {
  readonly trace: ListedTrace;
  readonly session: Session;
  readonly call: Call;
  readonly label: string;
  readonly relation: Relation;
  /** How far the times may be wrong before the relation no longer holds. */
  readonly marginNs: number;
  readonly followsRead?: boolean;
}

export const TRACES_PER_SLICE = 10_000;
export const PARSED_PER_SLICE = 200;
/** A request whose own span is missing counts as running for this long after its last recorded span. */
const MAX_UNFINISHED_NS = 60e9;

/** Returns the other traces that ran during a period. */
export function* tracesDuring({ traces, isOwn }: Selection, period: Period): Generator<void, ListedTrace[]> {
  const found: ListedTrace[] = [];
  for (let n = 0; n < traces.length; n++) {
    if (n % TRACES_PER_SLICE === TRACES_PER_SLICE - 1) yield;
    const trace = traces[n]!;
    if (mayRunDuring(trace, period) && !isOwn(trace)) found.push(trace);
  }
  return found;
}

export function mayRunDuring({ spans, summary }: ListedTrace, { from, to }: Period): boolean {
  let [first, last] = [Infinity, -Infinity];
  for (let n = 0; n < spans.length; n++) {
    const { start, end = Infinity } = spans[n]!;
    if (start === undefined) continue;
    if (start < first) first = start;
    if (end > last) last = end;
  }
  if (first > to) return false;
  if (last >= from) return true;
  return summary.rootMissing === true && last + MAX_UNFINISHED_NS >= from && !isWholeHandler(rootOf(spans)!);
}

/** Returns how far one of two periods would have to move to end their overlap. It is not positive without one. */
export function overlapMargin(a: Period, b: Period): number {
  return Math.min(a.to - b.from, b.to - a.from);
}

/** Returns the first match of each request. A batch counts for only one of its requests. */
export function onePerRequest(matches: readonly Match[]): Match[] {
  const seen = new Set<ListedTrace | Span>();
  return matches.filter(({ trace, session: { handler } }) => {
    if (seen.has(trace) || seen.has(handler)) return false;
    seen.add(trace).add(handler);
    return true;
  });
}

export function requestOf(match: Match, selected: Call): OverlappingRequest {
  const { trace, session, call, label, relation, from, to, marginNs, followsRead } = match;
  return {
    summary: trace.summary,
    span: call.span.id,
    call: label,
    route: routeOf(session.handler),
    relation,
    fromUs: (from - selected.from) / 1000,
    toUs: to === Infinity ? undefined : (to - selected.from) / 1000,
    followsRead,
    doubt: clockDoubt(call.span.process, selected.span.process) ?? (marginNs > TOLERANCE_NS ? undefined : 'precision'),
  };
}

export function routeOf(handler: Span): string {
  return isWholeHandler(handler) ? generalName(spanName(handler), handler) : 'unknown route';
}

export function clockDoubt(a: Process, b: Process): OrderDoubt | undefined {
  if (isSameProcess(a, b)) return undefined;
  const [first, second] = [a, b].map(machineResolver([a, b]));
  if (first === undefined || second === undefined) return 'unknown-hosts';
  return first === second ? undefined : 'different-hosts';
}
