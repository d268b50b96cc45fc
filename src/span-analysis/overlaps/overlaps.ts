/** Lists the other requests that used the table, key or pool of a call at the same time. */
import { memoize } from '../../base/structures/memoize';
import { START_PRECISION_NS } from '../../spans/link-spans';
import { isConnectionWait } from '../../spans/queues';
import type { Span } from '../../spans/span';
import { identifierText } from '../../trace/identifier';
import type { OverlappingRequest, Overlaps, Subject } from '../../trace/span-report/overlaps';
import { requestIdentifiers, requestSubjects } from '../follow/request-identifiers';
import type { ListedTrace } from '../trace-list';
import { OMITTED_KEY, accessesOf } from './access';
import { requestOf } from './candidates';
import type { Match, Selection } from './candidates';
import { gapTextOf } from './gaps';
import type { Gap } from './gaps';
import { poolUsersOf } from './pool-users';
import { sessionsOf } from './sessions';
import { isStoreCall, storeOf } from './store';
import type { Store } from './store';
import type { Target } from './targets';
import { targetsOf, writersOf } from './writers';

const MAX_NAMED_TARGETS = 3;

/**
 * `span` is an index in `spans`, which are the spans of one request. `traces` are all requests of the recording,
 * apart from its `gap`. Returns undefined if the span is no call to a store.
 */
export function* overlapsOf(
  spans: readonly Span[],
  span: number,
  traces: readonly ListedTrace[],
  gap?: Gap,
): Generator<void, Overlaps | undefined> {
  const selected = spans[span];
  if (selected === undefined || !isStoreCall(selected)) return undefined;
  const selection = createSelector(traces)(spans, selected);
  if (selection === undefined) return { reason: 'no-time', requests: [] };
  const { call, store } = selection;
  const listed = (matches: readonly Match[]): OverlappingRequest[] =>
    sameSubjectFirst(matches, traces.find(selection.isOwn)).map((match) => requestOf(match, call));
  if (isConnectionWait(selected)) {
    if (call.to - call.from < START_PRECISION_NS) return { reason: 'no-wait', requests: [] };
    const requests = listed(yield* poolUsersOf(selection));
    return { subject: poolSubject(store), requests, gap: gapTextOf(selection, gap) };
  }
  const targets = targetsOf(selection);
  if (targets.all.length === 0) return { reason: accessesOf(selected, store).reason, requests: [] };
  const requests = listed(yield* writersOf(selection, targets));
  return { subject: subjectOf(targets.all, store), requests, gap: gapTextOf(selection, gap) };
}

/**
 * A request that shares an identifier with the selected one is more likely to have used the same row, so it comes
 * first. Only the listed requests are read, so the kinds are not joined.
 */
function sameSubjectFirst(matches: readonly Match[], own: ListedTrace | undefined): readonly Match[] {
  if (own === undefined || matches.length < 2) return matches;
  const subjects = new Set(requestSubjects(own).map(identifierText));
  const shares = ({ trace }: Match): boolean =>
    requestIdentifiers(trace).some((each) => subjects.has(identifierText(each)));
  return [...matches.filter(shares), ...matches.filter((match) => !shares(match))];
}

/** Returns a function that selects a call among the spans of its request, unless it lacks a start or an end. */
export function createSelector(
  traces: readonly ListedTrace[],
): (spans: readonly Span[], call: Span) => Selection | undefined {
  const readers = new Map<string, Selection['sessionsOf']>();
  const ownIdsOf = memoize((spans: readonly Span[]) => new Set(spans.map(({ trace }) => trace)));
  return (spans, span) => {
    if (span.start === undefined || span.end === undefined) return undefined;
    const store = isConnectionWait(span) ? storeOfPool(spans, span) : storeOf(span);
    const key = JSON.stringify(store);
    if (!readers.has(key))
      readers.set(
        key,
        memoize((each) => sessionsOf(each, store)),
      );
    const read = readers.get(key)!;
    const session = read(spans).find(({ calls }) => calls.some((call) => call.span === span))!;
    const ownIds = ownIdsOf(spans);
    return {
      call: session.calls.find((call) => call.span === span)!,
      session,
      store,
      traces: traces.filter(({ summary }) => summary.analysisError === undefined),
      unanalyzed: traces.filter(({ summary }) => summary.analysisError !== undefined),
      isOwn: ({ summary }) => ownIds.has(summary.trace),
      // The other requests of a batch are shown with the same spans.
      sessionsOf: (other) => read(other).filter(({ handler }) => !ownIds.has(handler.trace)),
    };
  };
}

/** A generic pool does not record its database, so the next statement of the handler identifies it. */
function storeOfPool(spans: readonly Span[], wait: Span): Store {
  const store = storeOf(wait);
  if (store.system !== undefined) return store;
  const session = sessionsOf(spans, store).find(({ calls }) => calls.some(({ span }) => span === wait));
  const next = session?.calls.find(({ span, from }) => from >= wait.start! && !isConnectionWait(span));
  return next === undefined ? store : storeOf(next.span);
}

export function poolSubject({ database, isKeyValue }: Store): Subject {
  return { kind: 'pool', name: database === undefined || isKeyValue ? 'the database' : `the database ${database}` };
}

export function subjectOf(targets: readonly Target[], store: Store, nameOf = ({ name }: Target) => name): Subject {
  const distinct = new Set<string>();
  for (const target of targets) {
    const name = nameOf(target);
    if (distinct.add(name === OMITTED_KEY ? 'other keys of this command' : name).size > MAX_NAMED_TARGETS) break;
  }
  const names = [...distinct];
  const shown = names.length > MAX_NAMED_TARGETS ? [...names.slice(0, MAX_NAMED_TARGETS), 'others'] : names;
  return { kind: store.isKeyValue ? 'key' : 'table', name: shown.join(' or ') };
}
