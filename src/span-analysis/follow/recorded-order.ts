/** What a diagram of several requests says about them. Their trace IDs alone determine the facts. */
import { identifierText } from '../../trace/identifier';
import type { Identifier } from '../../trace/identifier';
import type { ListedTrace } from '../trace-list';
import { identifierIndex, inStartOrder } from './identifier-index';
import type { IdentifierIndex } from './identifier-index';
import { keyWritersOf } from './key-writers';
import { bestFactFirst } from './order-fact';
import type { OrderFact } from './order-fact';
import { pairFacts } from './pair-facts';
import { requestIdentifiers, requestSubjects } from './request-identifiers';
import { isWrite, storeUses } from './store-uses';
import { unconsumedFacts } from './unconsumed-messages';

export interface RecordedOrder {
  /** The identifier that all the requests have, apart from the key writers. */
  readonly identifier: Identifier | undefined;
  /** The other requests that have it, in the order of their start. */
  readonly others: readonly ListedTrace[];
  /** The requests without it that wrote a cache key of those with it. They may be among the given requests. */
  readonly keyWriters: readonly ListedTrace[];
  /** The best comes first. */
  readonly facts: readonly OrderFact[];
}

/** Counting the requests of an identifier visits all requests. */
const MAX_CANDIDATES = 5;

/** `all` are the requests of the recording. `followed` only chooses among the identifiers that `requests` share. */
export function* recordedOrder(
  requests: readonly ListedTrace[],
  all: readonly ListedTrace[],
  followed?: Identifier,
): Generator<void, RecordedOrder> {
  const index = yield* identifierIndex(all);
  const ordered = inStartOrder(requests);
  const facts: OrderFact[] = [];
  for (const own of ordered) {
    facts.push(...unconsumedFacts(own, index.requests));
    for (const other of ordered) if (other !== own) facts.push(...pairFacts(own, other, index));
    yield;
  }
  const identifier = sharedIdentifier(ordered, index, followed);
  const own = identifier === undefined ? [] : index.requestsOf(identifier);
  const [drawn, ownIds] = [traceIds(ordered), traceIds(own)];
  const others = own.filter(({ summary }) => !drawn.has(summary.trace));
  const writers = keyWritersOf(
    ordered.filter(({ summary }) => ownIds.has(summary.trace)),
    index,
  );
  const keyWriters = writers.filter(({ summary }) => !ownIds.has(summary.trace));
  return { identifier, others, keyWriters, facts: rankedFacts(facts, [...ordered, ...others]) };
}

function traceIds(requests: readonly ListedTrace[]): Set<string> {
  return new Set(requests.map(({ summary }) => summary.trace));
}

/** Keeps the best fact of each kind for each request. `requests` are all those of the identifier. */
export function rankedFacts(facts: readonly OrderFact[], requests: readonly ListedTrace[]): OrderFact[] {
  const seen = new Set<string>();
  return facts
    .toSorted(bestFactFirst)
    .filter((fact) => seen.size < seen.add(`${fact.kind} ${fact.request}`).size && !followsDeletion(fact, requests));
}

/** The status 404 is correct if a third request has deleted the thing. */
function followsDeletion(fact: OrderFact, requests: readonly ListedTrace[]): boolean {
  if (fact.kind !== 'other-server' || !fact.isNotFound) return false;
  const [from, to] = [fact.otherCall.start!, fact.at.start!];
  return requests.some(
    (request) =>
      request.spans.some(({ start }) => start! > from && start! < to) &&
      (request.summary.request?.method === 'DELETE' ||
        storeUses(request).some((use) => use.effect === 'delete' && !use.store.isKeyValue && isWrite(use))),
  );
}

/** Without `followed`, it is the identifier that most of the requests are about, and then the rarest one. */
function sharedIdentifier(
  requests: readonly ListedTrace[],
  index: IdentifierIndex,
  followed?: Identifier,
): Identifier | undefined {
  const joined = ({ kind, value }: Identifier): Identifier => ({ kind: index.kindName(kind), value });
  const textsOf = (identifiers: readonly Identifier[]): Set<string> =>
    new Set(identifiers.map(joined).map(identifierText));
  const ofEach = requests.map((request) => textsOf(requestIdentifiers(request)));
  const isShared = (identifier: Identifier): boolean => ofEach.every((texts) => texts.has(identifierText(identifier)));
  if (followed !== undefined) {
    const own = requests.filter((_, n) => ofEach[n]!.has(identifierText(joined(followed))));
    const related = traceIds(own.length === requests.length ? own : [...own, ...keyWritersOf(own, index)]);
    if (requests.every(({ summary }) => related.has(summary.trace))) return joined(followed);
  }
  const subjects = requests.map((request) => textsOf(requestSubjects(request)));
  return requestIdentifiers(requests[0]!)
    .filter(({ count }) => count > 0)
    .map(joined)
    .filter(isShared)
    .map((identifier) => ({ identifier, about: subjects.filter((texts) => texts.has(identifierText(identifier))) }))
    .sort((a, b) => b.about.length - a.about.length)
    .slice(0, MAX_CANDIDATES)
    .map((each) => ({
      ...each,
      count: index.kindsOfValue(each.identifier.value).get(each.identifier.kind)?.length ?? 0,
    }))
    .sort((a, b) => b.about.length - a.about.length || a.count - b.count)[0]?.identifier;
}
