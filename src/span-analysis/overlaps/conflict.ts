/** Decides which kind of conflict the calls of a few requests resemble. */
import { runToEnd } from '../../base/job';
import { LOCK_TIMEOUT, SERIALIZATION_FAILURE } from '../../spans/error-patterns';
import { isConnectionWait } from '../../spans/queues';
import { durationOf } from '../../spans/span';
import type { Span } from '../../spans/span';
import { errorText } from '../../spans/span-error';
import type { Conflict } from '../../trace/span-report/overlaps';
import { isAtomicUpdate } from '../statements/atomic-updates';
import { summarizeTrace } from '../trace-list';
import type { ListedTrace } from '../trace-list';
import { overlapMargin } from './candidates';
import type { Match, Selection } from './candidates';
import { createSelector } from './overlaps';
import { isWaitingWrite } from './report-lines';
import { isStoreCall } from './store';
import { isDeadlocked, targetsOf, writersOf } from './writers';

/** The number of calls of one request that are examined. */
const MAX_CALLS = 200;
/** The most specific evidence comes first. The list of a call takes the longest, so it is built only after this test. */
const CONFLICTS: readonly (readonly [Conflict, resembles: (selection: Selection) => boolean])[] = [
  ['deadlock', ({ call }) => isDeadlocked(call)],
  ['serialization', (each) => failedWith(each, SERIALIZATION_FAILURE)],
  ['wait', (each) => !each.store.isKeyValue && (failedWith(each, LOCK_TIMEOUT) || hasWaited(each))],
  ['cache', (each) => each.store.isKeyValue && followsRead(each)],
  ['read-then-write', (each) => followsRead(each) && !isAtomicUpdate(each.call.span)],
];

export interface ConflictingCall {
  readonly conflict: Conflict;
  /** The longest call with this conflict, in the first request that has one. */
  readonly span: Span;
}

/** Each request is given by its spans. Returns undefined if they have no table or key in common at the same time. */
export function conflictAmong(requests: readonly (readonly Span[])[]): ConflictingCall | undefined {
  const traces = requests.map((spans): ListedTrace => ({ spans, summary: runToEnd(summarizeTrace(spans)) }));
  const select = createSelector(traces);
  const selections = requests.flatMap((spans) => examinedCalls(spans).flatMap((span) => select(spans, span) ?? []));
  for (const [conflict, resembles] of CONFLICTS) {
    const found = selections.find((selection) => resembles(selection) && listOf(selection).length > 0);
    if (found !== undefined) return { conflict, span: found.call.span };
  }
  return undefined;
}

/** Returns the calls of a request that may conflict, longest first. */
function examinedCalls(spans: readonly Span[]): Span[] {
  const calls = spans.filter((span) => isStoreCall(span) && !isConnectionWait(span));
  const isNotable = (span: Span): boolean => span.failed || isWaitingWrite(span);
  const examined = [...new Set([...calls.filter(isNotable), ...calls])].slice(0, MAX_CALLS);
  return examined.sort((a, b) => durationOf(b) - durationOf(a));
}

function listOf(selection: Selection): Match[] {
  const targets = targetsOf(selection);
  return targets.all.length === 0 ? [] : runToEnd(writersOf(selection, targets));
}

function failedWith({ call }: Selection, pattern: RegExp): boolean {
  return pattern.test(errorText(call.span, []) ?? '');
}

function hasWaited(selection: Selection): boolean {
  const { call } = selection;
  return isWaitingWrite(call.span) && listOf(selection).some((writer) => overlapMargin(writer, call) > 0);
}

function followsRead({ call, session }: Selection): boolean {
  return session.writes.some((write) => write.call === call && write.readFrom <= call.from);
}
