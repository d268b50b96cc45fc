/** The lines of a report that lead from a slow write, a failed statement or a pool wait to its list. */
import { countText, groupedCountText } from '../../base/wording/count';
import { factsOf } from '../../spans/facts/read-facts';
import { MISS } from '../../spans/error-patterns';
import { START_PRECISION_NS } from '../../spans/link-spans';
import { isConnectionWait } from '../../spans/queues';
import { durationOf } from '../../spans/span';
import type { Span } from '../../spans/span';
import { errorText, hasFailed } from '../../spans/span-error';
import type { Explanation } from '../../trace/span-report/explanation';
import { unrecordedText } from '../../trace/span-report/overlap-text';
import type { OverlapLine, Subject } from '../../trace/span-report/overlaps';
import { spanNameForms } from '../operation-names';
import { shortenName } from '../shortened-names';
import type { ListedTrace } from '../trace-list';
import { OMITTED_KEY, accessesOf } from './access';
import { clockDoubt, onePerRequest, routeOf } from './candidates';
import type { Match, Selection } from './candidates';
import { gapTextOf } from './gaps';
import type { Gap } from './gaps';
import { createSelector, poolSubject, subjectOf } from './overlaps';
import { byRoute, poolUsersOf } from './pool-users';
import { hasAccess } from './sessions';
import { isStoreCall, storeOf } from './store';
import type { Target } from './targets';
import { openWritesOf, overlapping, targetsOf, windowOf } from './writers';
import { findingKind } from '../../trace/span-report/finding-kinds';

type Line = Omit<OverlapLine, 'span'>;

const MIN_SLOW_NS = 50e6;
const MIN_SLOW_SHARE = 1 / 5;
/** Each examined call needs one pass over the traces. */
const MAX_EXAMINED_CALLS = 5;
const NOT_EXAMINED = `Other requests were searched for only ${MAX_EXAMINED_CALLS} of the failed or slow statements.`;
const MAX_ROUTES = 3;
/** Two pipelines that begin with this many equal commands count as one operation. */
const MAX_COMPARED_LABELS = 100;
/** These commands wait for an element by design. */
const BLOCKING_COMMAND = /^\s*b[lr]pop\b/i;

/** `explanation` is that of `spans`, or of a part of them. `traces` are all requests of the recording. */
export function* overlapLinesOf(
  spans: readonly Span[],
  explanation: Explanation,
  traces: readonly ListedTrace[],
  gap?: Gap,
): Generator<void, OverlapLine[]> {
  const lines: OverlapLine[] = [];
  const select = createSelector(traces);
  const hasLine = (call: Span): boolean => lines.some(({ span }) => operationOf(spans[span]!) === operationOf(call));
  const calls = examinedCalls(spans, explanation);
  const [examined, next] = [calls.slice(0, MAX_EXAMINED_CALLS), calls[MAX_EXAMINED_CALLS]];
  for (const span of examined) {
    const selection = hasLine(spans[span]!) ? undefined : select(spans, spans[span]!);
    if (selection === undefined) continue;
    const found = yield* isConnectionWait(spans[span]!) ? poolLine(selection) : writersLine(selection);
    const line = withGap(found, gapTextOf(selection, gap));
    if (line !== undefined && lines.every(({ text }) => text !== line.text)) lines.push({ span, ...line });
  }
  // The calls with a statement of their own come first.
  const isRepeat = (span: number): boolean => operationOf(spans[span]!) === operationOf(spans[next!]!);
  if (next !== undefined && traces.length > 1 && !examined.some(isRepeat))
    lines.push({ span: next, count: 0, text: NOT_EXAMINED, sharedText: NOT_EXAMINED });
  return lines;
}

/** Without a line, the report would suggest that no request overlaps the call. */
function withGap(line: Line | undefined, gap: string | undefined): Line | undefined {
  if (gap === undefined) return line;
  const unknown = 'Other requests at the same time are unknown.';
  const { count = 0, text = unknown, sharedText = unknown } = line ?? {};
  return { count, text: `${text} ${gap}`, sharedText: `${sharedText} ${gap}` };
}

/** Returns the failed calls, slow writes and pool waits: the longest with each statement, and then their repeats. */
function examinedCalls(spans: readonly Span[], { findings, summary, focus, foreignSpans }: Explanation): number[] {
  const foreign = new Set(foreignSpans);
  const poolWaits = new Set(findings.flatMap((finding) => (findingKind(finding).waitsForPool ? finding.spans : [])));
  const minNs = Math.max(MIN_SLOW_NS, (focus?.whole.summary ?? summary).us * 1000 * MIN_SLOW_SHARE);
  const isExamined = (span: Span, n: number): boolean => {
    if (foreign.has(n)) return false;
    if (poolWaits.has(n)) return true;
    if (isFailedCall(span)) return isConnectionWait(span) || kindsOf(span).length > 0;
    return durationOf(span) >= minNs && isWaitingWrite(span);
  };
  const examined = spans.flatMap((span, n) => (focus?.inside[n] !== 0 && isExamined(span, n) ? [n] : []));
  const failedRank = (n: number): number => Number(hasFailed(spans[n]!));
  examined.sort((a, b) => failedRank(b) - failedRank(a) || durationOf(spans[b]!) - durationOf(spans[a]!));
  const seen = new Set<string>();
  const distinct = examined.filter((n) => seen.size < seen.add(operationOf(spans[n]!)).size);
  return [...new Set([...distinct, ...examined])];
}

/** Some drivers record a cache miss or an empty result as an error. */
function isFailedCall(span: Span): boolean {
  return hasFailed(span) && isStoreCall(span) && !MISS.test(errorText(span) ?? '');
}

function kindsOf(span: Span): string[] {
  return accessesOf(span, storeOf(span)).all.map(({ kind }) => kind);
}

function operationOf(span: Span): string {
  const labels = accessesOf(span, storeOf(span))
    .all.slice(0, MAX_COMPARED_LABELS)
    .map((access) => ('label' in access ? access.label : access.kind));
  return [span.process.service, ...labels].join('\n');
}

/** Returns whether a span is a write or a locking read that is slow enough to have waited for a lock. */
export function isWaitingWrite(span: Span): boolean {
  if (durationOf(span) < MIN_SLOW_NS || !isStoreCall(span)) return false;
  const isWrite = kindsOf(span).some((kind) => kind === 'write' || kind === 'lock');
  return isWrite && !BLOCKING_COMMAND.test(factsOf(span).db?.query ?? '');
}

/** A smaller overlap may come from truncated starts of consecutive requests. */
function isProven({ marginNs }: Match): boolean {
  return marginNs > START_PRECISION_NS;
}

function* writersLine(selection: Selection): Generator<void, Line | undefined> {
  const { call, store } = selection;
  const targets = targetsOf(selection);
  if (targets.all.length === 0) return undefined;
  const window = windowOf(selection, targets);
  const writes = yield* openWritesOf(selection, targets, window);
  const during = onePerRequest(overlapping(writes, call, call).filter(isProven));
  // A write that was committed before the statement began can still cause a serialization error.
  const counted = hasFailed(call.span) ? onePerRequest(overlapping(writes, window, call).filter(isProven)) : during;
  if (counted.length === 0) return undefined;
  const subject = subjectOf(targets.all, store);
  const had = counted.every(({ relation }) => relation === 'open-write') ? 'had' : 'may have had';
  const hasLock = counted.some((match) => !hasAccess(match.call, 'write', targets));
  const [one, many] = hasLock ? ['an open write or lock', 'open writes or locks'] : ['an open write', 'open writes'];
  const what = counted.length === 1 ? one : many;
  const when = counted.length === during.length ? 'during' : 'before or during';
  const textWith = ({ name }: Subject): string =>
    [
      `${groupedCountText(counted.length, 'other request')} ${had} ${what} on ${name} ${when} this ${verbOf(selection)}.`,
      ...clockCaveat(counted, selection),
      unrecordedText(subject.kind),
    ].join(' ');
  const shared = store.isKeyValue ? subjectOf(targets.all, store, shortKeyOf) : subject;
  return { count: counted.length, text: textWith(subject), sharedText: textWith(shared) };
}

function shortKeyOf(target: Target): string {
  return target.name === OMITTED_KEY ? OMITTED_KEY : shortenName(target.name, 'key') || 'a key';
}

function verbOf({ call }: Selection): string {
  const verb = call.accesses.find((access) => 'label' in access)?.label.split(' ')[0];
  if (verb !== undefined) return verb.toUpperCase();
  const { part, db } = factsOf(call.span);
  return hasAccess(call, 'end') && (part === 'commit' || /commit/i.test(db?.query ?? '')) ? 'COMMIT' : 'call';
}

function clockCaveat(matches: readonly Match[], { call }: Selection): string[] {
  const doubts = new Set(matches.map((match) => clockDoubt(match.call.span.process, call.span.process)));
  if (doubts.has('different-hosts')) return ['The hosts differ, so the order is uncertain.'];
  return doubts.has('unknown-hosts') ? ['The hosts may differ, so the order is uncertain.'] : [];
}

function* poolLine(selection: Selection): Generator<void, Line | undefined> {
  const users = (yield* poolUsersOf(selection)).filter(isProven);
  if (users.length === 0) return undefined;
  const { store } = selection;
  const database = shortenName(store.database ?? '', 'database') || undefined;
  return {
    count: users.length,
    text: poolText(users, poolSubject(store).name, routeOf),
    sharedText: poolText(users, poolSubject({ ...store, database }).name, shortRouteOf),
  };
}

function poolText(users: readonly Match[], name: string, nameOf: (handler: Span) => string): string {
  const running = users.filter(({ relation }) => relation === 'running');
  const connected = users.filter(({ relation }) => relation === 'connected');
  const others = ({ length }: readonly Match[]): string =>
    `${groupedCountText(length, 'other request')} of this process`;
  const sentences: string[] = [];
  if (running.length > 0)
    sentences.push(`${others(running)} ran statements on ${name} during this wait: ${routesText(running, nameOf)}.`);
  if (connected.length > 0) {
    const kept =
      running.length > 0
        ? `${connected.length} more may have kept a connection`
        : `${others(connected)} may have kept a connection to ${name} during this wait`;
    sentences.push(`${kept}: ${routesText(connected, nameOf)}.`);
  }
  return [...sentences, unrecordedText('pool')].join(' ');
}

function shortRouteOf(handler: Span): string {
  const facts = factsOf(handler);
  return spanNameForms(routeOf(handler), facts, (path) => path === facts.http?.route).short;
}

function routesText(users: readonly Match[], nameOf: (handler: Span) => string): string {
  const routes = byRoute(users, nameOf).map(([route, { length }]) =>
    length === users.length ? route : `${route} (${length})`,
  );
  const omitted = routes.length > MAX_ROUTES ? [countText(routes.length - MAX_ROUTES, 'other route')] : [];
  return [...routes.slice(0, MAX_ROUTES), ...omitted].join(', ');
}
