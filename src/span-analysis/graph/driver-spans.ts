/**
 * Finds the database calls that a library and its driver both record, as siblings. The analysis treats the span of the
 * driver as a child, so that the call is one operation.
 */
import { SLICE } from '../../base/job';
import { factsOf } from '../../spans/facts/read-facts';
import type { DatabaseFacts } from '../../spans/facts/span-facts';
import { START_PRECISION_NS } from '../../spans/link-spans';
import { isSameProcess } from '../../spans/span';
import type { Span } from '../../spans/span';
import { treeOf } from '../../trace/span-report/tree';
import type { Tree } from '../../trace/span-report/tree';
import { SPAN_LIMITS } from '../../trace/span-report/limits';
import type { SpanLimit } from '../../trace/span-report/limits';

/** The commands that the methods of a library send, except for methods such as `insertOne` and `insertMany`. */
const COMMANDS_OF_METHOD: readonly (readonly [method: RegExp, commands: RegExp])[] = [
  [/^find\w+and/, /^findandmodify$/],
  [/^(?:\$?save|create|replaceone)$/, /^(?:insert|update)$/],
  [/^bulk/, /^(?:insert|update|delete)$/],
  [/^(?:remove|delete)/, /^(?:remove|delete)$/],
  [/^(?:countdocuments|estimateddocumentcount)$/, /^(?:count|aggregate)$/],
];
const TARGET_PARTS = ['namespace', 'collection', 'port'] as const;

export function* withNestedDriverSpans(
  spans: readonly Span[],
  tree: Tree,
  limits: Set<SpanLimit>,
): Generator<void, Tree> {
  const { firstChild, children } = tree;
  let nested: Int32Array | undefined;
  for (let parent = 0; parent < spans.length; parent++) {
    if (parent % SLICE === SLICE - 1) yield;
    if (hasSequentialCalls(spans, tree, parent)) continue;
    const calls: number[] = [];
    for (let at = firstChild[parent]!; at < firstChild[parent + 1]!; at++)
      if (isTimedDatabaseCall(spans[children[at]!]!)) calls.push(children[at]!);
    if (calls.length < 2) continue;
    for (const [wrapper, driver] of yield* pairsAmong(spans, tree, calls, limits))
      (nested ??= tree.parent.slice())[driver] = wrapper;
  }
  return nested === undefined ? tree : treeOf(nested, tree.sequence);
}

/** Most calls do not overlap. */
function hasSequentialCalls(spans: readonly Span[], { firstChild, children }: Tree, parent: number): boolean {
  let previousEnd = -Infinity;
  for (let at = firstChild[parent]!; at < firstChild[parent + 1]!; at++) {
    const { kind, start, end } = spans[children[at]!]!;
    if (kind !== 'client' || start === undefined || end === undefined) continue;
    if (start < previousEnd) return false;
    previousEnd = end;
  }
  return true;
}

function isTimedDatabaseCall(span: Span): boolean {
  const { kind, start, end } = span;
  if (kind !== 'client' || start === undefined || end === undefined) return false;
  return factsOf(span).db?.system !== undefined && factsOf(span).part !== 'fetch';
}

/** Returns the driver span of each wrapper. A wrapper has only one, so concurrent equal calls remain separate. */
function* pairsAmong(
  spans: readonly Span[],
  tree: Tree,
  calls: number[],
  limits: Set<SpanLimit>,
): Generator<void, Map<number, number>> {
  const pairs = new Map<number, number>();
  const drivers = new Set<number>();
  calls.sort((a, b) => spans[a]!.start! - spans[b]!.start!);
  let open: number[] = [];
  let next = 0;
  let isFull = false;
  for (const [n, call] of calls.entries()) {
    if (n % (SLICE / 4) === SLICE / 4 - 1) yield;
    const inner = spans[call]!;
    open = open.filter((each) => spans[each]!.end! > inner.start! && !pairs.has(each) && !drivers.has(each));
    for (; next < calls.length && spans[calls[next]!]!.start! <= inner.start!; next++) {
      const started = calls[next]!;
      const isLeaf = tree.firstChild[started] === tree.firstChild[started + 1];
      if (isLeaf && open.length < SPAN_LIMITS.openQueries) open.push(started);
      else isFull ||= isLeaf;
    }
    if (pairs.has(call)) continue;
    const wrappers = open.filter((each) => each !== call && wraps(spans[each]!, inner));
    if (wrappers.length === 0) continue;
    const [tightest] = wrappers.sort((a, b) => spans[a]!.end! - spans[b]!.end!);
    pairs.set(tightest!, call);
    drivers.add(call);
  }
  if (isFull && (pairs.size > 0 || mayHaveWrappers(calls.map((call) => spans[call]!)))) limits.add('openQueries');
  return pairs;
}

/** Most services record each query once, so that the limit changes nothing. The span of a wrapper has another name. */
function mayHaveWrappers(calls: readonly Span[]): boolean {
  const kinds = [...new Map(calls.map((call) => [call.name, call])).values()];
  const mayWrap = (outer: Span, inner: Span): boolean =>
    outer.name.startsWith(`${inner.name} `) || sendsCommand(factsOf(outer).db!, factsOf(inner).db!);
  return (
    kinds.length > SPAN_LIMITS.openQueries ||
    kinds.some((outer) => kinds.some((inner) => outer !== inner && mayWrap(outer, inner)))
  );
}

function wraps(outer: Span, inner: Span): boolean {
  if (!isSameProcess(outer.process, inner.process) || inner.end! > outer.end! + START_PRECISION_NS) return false;
  const [library, driver] = [factsOf(outer).db!, factsOf(inner).db!];
  const [outerQuery, innerQuery] = [library.query, driver.query];
  // One instrumentation gives equal calls the same name, and records the statement of either all or none.
  if (innerQuery === undefined || (outer.name === inner.name && outerQuery !== undefined)) return false;
  // SQLAlchemy records the same statement as its driver, and appends the database to the span's name.
  const isSameCall =
    outerQuery === innerQuery ? outer.name.startsWith(`${inner.name} `) : sendsCommand(library, driver);
  return isSameCall && !TARGET_PARTS.some((part) => differ(library[part], driver[part]));
}

function differ(first: string | undefined, second: string | undefined): boolean {
  return first !== undefined && second !== undefined && first !== second;
}

/** Returns whether a method of a model, such as Mongoose's `save`, sends the command of the inner span. */
function sendsCommand(outer: DatabaseFacts, inner: DatabaseFacts): boolean {
  if (outer.collection === undefined || inner.collection === undefined) return false;
  const [method, command] = [outer.operation?.toLowerCase(), inner.operation?.toLowerCase()];
  if (method === undefined || command === undefined) return false;
  if (method === command) return outer.query === undefined;
  const commands = COMMANDS_OF_METHOD.find(([pattern]) => pattern.test(method))?.[1];
  return commands?.test(command) ?? (method === `${command}one` || method === `${command}many`);
}
