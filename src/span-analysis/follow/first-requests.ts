/** Chooses the requests of an identifier that are drawn first. */
import { BARE_KIND } from '../../spans/identifiers/kinds';
import { rootOf } from '../../spans/trace-groups';
import type { Identifier } from '../../trace/identifier';
import type { ListedTrace } from '../trace-list';
import { identifierIndex, inStartOrder } from './identifier-index';
import type { IdentifierIndex } from './identifier-index';
import { keyWritersOf } from './key-writers';
import type { OrderFact } from './order-fact';
import { RECENT_WRITE_NS, pairFacts } from './pair-facts';
import { rankedFacts } from './recorded-order';
import { kindOfFirstTarget } from './request-identifiers';
import { mayWrite, storeUses } from './store-uses';
import { unconsumedFacts } from './unconsumed-messages';

export interface Followed {
  /** With its joined kind. */
  readonly identifier: Identifier;
  /** All its requests, in the order of their start. */
  readonly requests: readonly ListedTrace[];
  /** At most four requests, in the same order. One without the identifier has filled a key that one of the others deleted. */
  readonly drawn: readonly ListedTrace[];
}

interface Timed {
  readonly request: ListedTrace;
  readonly start: number;
  readonly end: number;
}

const MAX_FIRST_REQUESTS = 4;
const MAX_WRITERS = 3;
/** With more requests, each is compared only with the writers that are running, and with the last one. */
const MAX_FOR_ALL_PAIRS = 30;
const MAX_RUNNING_WRITERS = 8;
/** Only the best fact decides what is drawn, and the latest of a kind is the best. */
const ENOUGH_FACTS = 200;
const REQUESTS_PER_SLICE = 200;

/** `from` is the trace ID of the request in which the user has chosen the identifier. That request is drawn too. */
export function* followIdentifier(
  { kind, value }: Identifier,
  all: readonly ListedTrace[],
  from?: string,
): Generator<void, Followed> {
  const index = yield* identifierIndex(all);
  const origin = kind === BARE_KIND ? index.requests.find(({ summary }) => summary.trace === from) : undefined;
  const identifier = { kind: index.kindName(origin === undefined ? kind : kindOfFirstTarget(origin.spans)), value };
  const requests = index.requestsOf(identifier);
  const timed = requests.map(timedOf);
  const writers: Timed[] = [];
  for (const [n, each] of timed.entries()) {
    if (n % REQUESTS_PER_SLICE === REQUESTS_PER_SLICE - 1) yield;
    if (mayWrite(each.request)) writers.push(each);
  }
  const fills = fillsByOthers(writers.slice(-MAX_FOR_ALL_PAIRS), requests, index);
  const facts = rankedFacts([...(yield* factsAmong(timed, writers, index, identifier)), ...fills.facts], requests);
  const candidates = [...timed, ...fills.requests.map(timedOf)];
  const withTraces = (...traces: (string | undefined)[]): Timed[] =>
    candidates.filter(({ request }) => traces.includes(request.summary.trace));
  const ofFact = (fact: OrderFact): Timed[] =>
    withTraces(fact.request, 'otherRequest' in fact ? fact.otherRequest : undefined);
  const [lead] = facts;
  const core = lead === undefined ? closestWriters(writers) : ofFact(lead);
  const chosen = new Set([...core, ...withTraces(from), ...(lead === undefined ? [] : nextReader(lead, core, timed))]);
  for (const fact of facts.slice(1, MAX_FIRST_REQUESTS))
    if (new Set([...chosen, ...ofFact(fact)]).size <= MAX_FIRST_REQUESTS)
      for (const each of ofFact(fact)) chosen.add(each);
  // A fact is clearest without further requests.
  const wanted = lead === undefined ? MAX_FIRST_REQUESTS : 2;
  for (const each of nearestFirst(timed, [...chosen])) if (chosen.size < wanted) chosen.add(each);
  return { identifier, requests, drawn: inStartOrder([...chosen].map(({ request }) => request)) };
}

/** Returns the requests without the identifier that filled a key after one of `writers` had deleted it, and their facts. */
function fillsByOthers(
  writers: readonly Timed[],
  own: readonly ListedTrace[],
  index: IdentifierIndex,
): { readonly requests: readonly ListedTrace[]; readonly facts: readonly OrderFact[] } {
  const deleters = writers
    .map(({ request }) => request)
    .filter((request) => storeUses(request).some(({ store, effect }) => store.isKeyValue && effect === 'delete'));
  const requests = keyWritersOf(deleters, index).filter((request) => !own.includes(request));
  const facts = requests.flatMap((filler) => deleters.flatMap((deleter) => pairFacts(filler, deleter, index)));
  return { requests, facts: facts.filter(({ kind }) => kind === 'read-then-fill') };
}

function timedOf(request: ListedTrace): Timed {
  const start = rootOf(request.spans)!.start ?? 0;
  return { request, start, end: request.spans.reduce((last, { end = last }) => Math.max(last, end), start) };
}

function* factsAmong(
  timed: readonly Timed[],
  writers: readonly Timed[],
  index: IdentifierIndex,
  identifier: Identifier,
): Generator<void, OrderFact[]> {
  const facts: OrderFact[] = [];
  const isWriter = new Set(writers);
  let earlierCount = writers.length;
  for (let n = timed.length - 1; n >= 0 && (facts.length < ENOUGH_FACTS || timed.length <= MAX_FOR_ALL_PAIRS); n--) {
    if (n % REQUESTS_PER_SLICE === 0) yield;
    const own = timed[n]!;
    if (isWriter.has(own)) earlierCount--;
    facts.push(...unconsumedFacts(own.request, index.requests));
    const recent = writers.slice(Math.max(0, earlierCount - MAX_RUNNING_WRITERS), earlierCount);
    const concurrent =
      timed.length <= MAX_FOR_ALL_PAIRS
        ? timed.slice(0, n).filter((other) => isWriter.has(other) || isWriter.has(own))
        : recent.filter(({ end }) => end > own.start);
    for (const { request } of concurrent)
      facts.push(
        ...pairFacts(own.request, request, index, identifier),
        ...pairFacts(request, own.request, index, identifier),
      );
    // Only a read from another server can be a fact about two requests that do not overlap.
    const last = recent.at(-1);
    if (last === undefined || concurrent.includes(last)) continue;
    if (own.request.summary.lacksSuccess === true || last.end + RECENT_WRITE_NS > own.start)
      facts.push(...pairFacts(own.request, last.request, index, identifier));
  }
  return facts;
}

/** Returns the consecutive writers that are closest in time, and among equals the latest. */
function closestWriters(writers: readonly Timed[]): Timed[] {
  const spread = (first: number): number => writers[first + MAX_WRITERS - 1]!.start - writers[first]!.start;
  let best = 0;
  for (let first = 1; first + MAX_WRITERS <= writers.length; first++) if (spread(first) <= spread(best)) best = first;
  return writers.slice(best, best + MAX_WRITERS);
}

/** Returns the first request that reads what the marked call has written. It shows the effect to the user. */
function nextReader({ at, kind }: OrderFact, core: readonly Timed[], timed: readonly Timed[]): Timed[] {
  const written = core.flatMap(({ request }) => storeUses(request)).find(({ span }) => span === at)?.target.id;
  if (kind === 'other-server' || written === undefined) return [];
  const later = timed.filter((each) => each.start > at.end! && !core.includes(each)).slice(0, MAX_FOR_ALL_PAIRS);
  const reads = ({ request }: Timed): boolean =>
    storeUses(request).some(({ effect, target }) => effect === 'read' && target.id === written);
  return later.filter(reads).slice(0, 1);
}

/** Those with a problem come first. Without a chosen request, the latest is the nearest. */
function nearestFirst(timed: readonly Timed[], chosen: readonly Timed[]): Timed[] {
  const distance = ({ start }: Timed): number =>
    chosen.length === 0 ? -start : Math.min(...chosen.map((each) => Math.abs(each.start - start)));
  return timed
    .map((each) => ({ each, isHealthy: each.request.summary.problem === undefined, distance: distance(each) }))
    .sort((a, b) => Number(a.isHealthy) - Number(b.isHealthy) || a.distance - b.distance)
    .map(({ each }) => each);
}
