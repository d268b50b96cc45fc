/**
 * Finds the database of the spans of a library that names it only when it connects, as Doctrine does. A transaction
 * covers the statements of one system, so these spans must agree with those of the driver inside them.
 */
import { inRanges } from '../../base/job';
import type { Span, SpanIds } from '../span';
import { factsOf, withFacts } from './read-facts';
import type { SpanFacts } from './span-facts';

/** A span has the database of the driver's span inside it, or else the only one to which its request has connected. */
export function* joinStores(spans: readonly Span[], ids: SpanIds): Generator<void, void> {
  const joined = new Set<Span>();
  /** The value is undefined for a request that has connected to several databases. */
  const connected = new Map<string, SpanFacts | undefined>();
  const parentOf = ({ trace, parent }: Span): Span | undefined =>
    parent === undefined ? undefined : spans[ids.first(trace, parent)];
  const lacksStore = (span: Span): boolean => {
    const { db, part } = factsOf(span);
    return db?.sharesStore === true && part !== 'session' && !joined.has(span);
  };
  yield* inRanges(spans.length, (from, to) => {
    for (const span of spans.slice(from, to)) {
      const facts = factsOf(span);
      if (facts.db?.system === undefined) continue;
      if (!facts.db.sharesStore) {
        // Each middleware of Doctrine adds a span around the call.
        for (let up = parentOf(span); up !== undefined && lacksStore(up); up = parentOf(up)) {
          joinStore(up, facts);
          joined.add(up);
        }
      } else if (facts.part === 'session') {
        const key = requestKey(span);
        const earlier = connected.has(key) ? connected.get(key) : facts;
        connected.set(key, earlier?.peer === facts.peer && earlier?.address === facts.address ? facts : undefined);
      }
    }
  });
  yield* inRanges(spans.length, (from, to) => {
    for (const span of spans.slice(from, to)) {
      const store = lacksStore(span) ? connected.get(requestKey(span)) : undefined;
      if (store !== undefined) joinStore(span, store);
    }
  });
}

function joinStore(span: Span, { db, peer, address }: SpanFacts): void {
  const facts = factsOf(span);
  const { system, namespace, port } = db!;
  withFacts(span, { ...facts, peer, address, db: { ...facts.db!, system, namespace, port } });
}

function requestKey({ trace, process }: Span): string {
  return `${trace} ${process.service}`;
}
