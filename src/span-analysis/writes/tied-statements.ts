/**
 * Orders the statements that have one start. The JavaScript SDK truncates start times to milliseconds, so this is usual
 * for a fast database. The order of a file is no evidence, because a collector or a store can change it.
 *
 * The *bounds* of a transaction, such as BEGIN and ROLLBACK, have a known order. A write can have any *place* before,
 * between or after them that the times allow. It is listed at each such place, and `withPlacesMerged` compares the
 * outcomes.
 */
import { addTo } from '../../base/structures/collections';
import { durationOf } from '../../spans/span';
import { TOLERANCE_NS } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';
import type { KeptWrite, Query, TimedQuery } from './transactions';

/** The queries of one span at one time. */
type Unit = TimedQuery[];
type Step = 'acquire' | 'begin' | 'savepoint' | 'rollback-to' | 'end' | 'work';

/** What the statements before a tie show about its connection. */
interface Connection {
  /** An `aborted` transaction accepts no further statement. */
  state: 'idle' | 'open' | 'aborted';
  hasSavepoint: boolean;
  /** The latest recorded end. The true end is no earlier. */
  busyUntil: number;
}

/** In these systems, an error aborts the whole transaction. */
const ABORTING_SYSTEM = /postgres|cockroach/i;
/** Further places only repeat the outcomes of the first and the last ones. */
const OUTER_PLACES = 4;

/** `queries` are sorted by their time, and those of a span are adjacent. */
export function withTiesResolved(graph: SpanGraph, queries: TimedQuery[]): TimedQuery[] {
  if (queries.every((query, n) => query.at !== queries[n + 1]?.at)) return queries;
  const ordered: TimedQuery[] = [];
  const connection: Connection = { state: 'idle', hasSavepoint: false, busyUntil: -Infinity };
  const add = (unit: Unit, isCertain = true): void => {
    for (const query of unit) {
      advance(connection, query);
      const system = graph.facts[query.span]!.db?.system ?? '';
      if (isCertain && connection.state === 'open' && query.response === 'refused' && ABORTING_SYSTEM.test(system))
        connection.state = 'aborted';
      ordered.push(query);
    }
  };
  for (const tie of tiedUnits(queries)) {
    const isConnection = ([query]: Unit): boolean => graph.facts[query!.span]!.db?.acquiredAt !== undefined;
    for (const unit of tie.filter(isConnection)) add(unit);
    const units = tie.filter((unit) => !isConnection(unit));
    const bounds = boundsInOrder(graph, units, connection);
    const byPlace = new Map<number, [unit: Unit, isCertain: boolean][]>();
    const placesOf = createPlaceFinder(graph, bounds, connection);
    const firstStep = bounds[0] && stepOf(bounds[0]);
    const usualPlace = Number(firstStep === 'begin' || firstStep === 'savepoint');
    // A new connection is usually for the next transaction. A slow statement is the last one of its millisecond.
    const afterEnd = connection.state === 'idle' ? 0 : bounds.findIndex((unit) => stepOf(unit) === 'end') + 1;
    const acquisitions = units.filter((unit) => stepOf(unit) === 'acquire');
    for (const unit of acquisitions) if (!isSlow(graph, unit)) addTo(byPlace, afterEnd, [unit, false]);
    for (const unit of units.filter((each) => stepOf(each) === 'work')) {
      const all = placesOf(unit);
      const places = all.length > 1 && !isPlainWrite(unit) ? [all.includes(usualPlace) ? usualPlace : all[0]!] : all;
      const listed = places.length === 1 ? unit : unit.map((query) => ({ ...query, tie: { places: places.length } }));
      for (const place of places) addTo(byPlace, place, [listed, all.length === 1]);
    }
    for (let place = 0; place <= bounds.length; place++) {
      for (const [unit, isCertain] of byPlace.get(place) ?? []) add(unit, isCertain);
      add(bounds[place] ?? []);
    }
    for (const unit of acquisitions) if (isSlow(graph, unit)) add(unit, false);
    for (const unit of units) connection.busyUntil = Math.max(connection.busyUntil, unit[0]!.at + timeOf(graph, unit));
  }
  return ordered;
}

/** Returns one write for all places of a tied write. If only some places undo that write, its outcome is undecided. */
export function withPlacesMerged(writes: readonly KeptWrite[]): KeptWrite[] {
  const byTie = new Map<KeptWrite['tie'], KeptWrite[]>();
  for (const write of writes) addTo(byTie, write.tie, write);
  return writes.flatMap((write) => {
    if (write.tie === undefined) return write;
    const kept = byTie.get(write.tie)!;
    if (write !== kept[0]) return [];
    const remaining = kept.filter(({ transaction }) => transaction !== 'aborted');
    if (remaining.length === 0) return write;
    if (remaining.length < write.tie.places)
      return { ...write, transaction: 'none', doubt: 'unknown-transaction', hasCommit: false, isUndecided: true };
    return kept.find(({ doubt }) => doubt !== undefined) ?? kept.find(({ hasCommit }) => hasCommit) ?? write;
  });
}

function advance(connection: Connection, query: Query): void {
  const step = stepOfQuery(query);
  if (step === 'begin' || step === 'rollback-to') connection.state = 'open';
  if (step === 'savepoint') connection.hasSavepoint = true;
  if (step === 'end') [connection.state, connection.hasSavepoint] = ['idle', false];
}

function boundsInOrder(graph: SpanGraph, units: readonly Unit[], before: Connection): Unit[] {
  const bounds = units.filter((unit) => stepOf(unit) !== 'work' && stepOf(unit) !== 'acquire');
  if (bounds.length < 2) return bounds;
  const fast = bounds.filter((unit) => !isSlow(graph, unit));
  const pending = new Map<Step, Unit[]>();
  for (const unit of fast.toReversed()) addTo(pending, stepOf(unit), unit);
  const connection = { ...before };
  // Nothing shows which of two transactions has the COMMIT, and which the ROLLBACK.
  const outcomes = pending.get('end')?.map(([end]) => end!.statement.kind === 'commit' && end!.response);
  const isInterchangeable = new Set(outcomes).size > 1;
  const ordered = fast.map((): Unit => {
    const step = nextSteps(connection).find((each) => pending.get(each)?.length)!;
    const [query] = pending.get(step)!.pop()!;
    advance(connection, query!);
    return [step === 'end' && isInterchangeable ? { ...query!, isInterchangeable } : query!];
  });
  return [...ordered, ...bounds.filter((unit) => isSlow(graph, unit))];
}

/** Returns the bounds in the order in which a connection accepts them. */
function nextSteps({ state, hasSavepoint }: Connection): Step[] {
  if (state === 'idle') return ['begin', 'savepoint', 'rollback-to', 'end'];
  return hasSavepoint ? ['rollback-to', 'savepoint', 'end', 'begin'] : ['savepoint', 'rollback-to', 'end', 'begin'];
}

/**
 * Returns a function that gives the possible places of a statement, each as the number of bounds before it. All these
 * statements start within one millisecond, and a bound overlaps no other statement of its connection. Other statements
 * may overlap each other, because a driver queues them.
 */
function createPlaceFinder(
  graph: SpanGraph,
  bounds: readonly Unit[],
  { state, busyUntil }: Connection,
): (unit: Unit) => number[] {
  if (bounds.length === 0) return () => [0];
  const [first] = bounds[0]! as [TimedQuery];
  const all = Array.from({ length: bounds.length + 1 }, (_, place) => place).filter(
    (place) => place < OUTER_PLACES || place > bounds.length - OUTER_PLACES,
  );
  // A statement that is still running after this millisecond has another connection.
  const busy = busyUntil - first.at < TOLERANCE_NS ? Math.max(0, busyUntil - first.at) : 0;
  const total = bounds.reduce((sum, unit) => sum + timeOf(graph, unit), 0);
  const beforeLast = total - timeOf(graph, bounds.at(-1)!);
  const isEnding = state !== 'idle' && stepOfQuery(first) === 'end';
  return (unit) => {
    const mayPrecedeLast = Math.max(busy, timeOf(graph, unit)) + beforeLast < TOLERANCE_NS;
    const mayFollowLast = busy + total < TOLERANCE_NS;
    if (isEnding && mayPrecedeLast && state === 'open' && endsEarlierOperation(graph, unit[0]!, first)) return [0];
    const firstPlace = Number(state === 'aborted' && unit[0]!.response === 'ok');
    const places = all.filter(
      (place) => place >= firstPlace && (place < bounds.length ? mayPrecedeLast : mayFollowLast),
    );
    return places.length > 0 ? places : all;
  };
}

/**
 * Returns whether the parent of a statement, such as the span of an ORM, began before the millisecond of a bound and
 * ends in it. If the bound is outside that parent, it has waited for the parent.
 */
function endsEarlierOperation({ parent, start, end }: SpanGraph, { span, at }: TimedQuery, bound: Query): boolean {
  const operation = parent[span]!;
  if (operation < 0 || start[operation]! >= at || end[operation]! >= at + TOLERANCE_NS) return false;
  let above = bound.span;
  while (above >= 0 && above !== operation) above = parent[above]!;
  return above < 0;
}

function isPlainWrite(unit: Unit): boolean {
  return (
    unit.every((query) => stepOfQuery(query) === 'work' && query.response !== 'refused') &&
    unit.some(({ statement }) => statement.repetition !== undefined)
  );
}

/** Returns the duration after the time of a unit. The time of an enclosing commit is its end. */
function timeOf({ spans, start }: SpanGraph, [query]: Unit): number {
  return query!.at === start[query!.span] ? Math.max(0, durationOf(spans[query!.span]!)) : 0;
}

function isSlow(graph: SpanGraph, unit: Unit): boolean {
  return timeOf(graph, unit) >= TOLERANCE_NS;
}

function tiedUnits(queries: readonly TimedQuery[]): Unit[][] {
  const ties: Unit[][] = [];
  for (const [n, query] of queries.entries()) {
    const previous = queries[n - 1];
    if (previous?.at !== query.at) ties.push([[query]]);
    else if (previous.span !== query.span) ties.at(-1)!.push([query]);
    else ties.at(-1)!.at(-1)!.push(query);
  }
  return ties;
}

function stepOf(unit: Unit): Step {
  return unit.length === 1 ? stepOfQuery(unit[0]!) : 'work';
}

function stepOfQuery({ statement: { kind } }: Query): Step {
  if (kind === 'commit' || kind === 'rollback') return 'end';
  return kind === 'acquire' || kind === 'begin' || kind === 'savepoint' || kind === 'rollback-to' ? kind : 'work';
}
