/** Keeps the diagram of an identifier up to date: each request that arrives with the identifier joins it. */
import { runToEnd } from '../base/job';
import { followIdentifier } from '../span-analysis/follow/first-requests';
import { identifierIndex } from '../span-analysis/follow/identifier-index';
import { followedTraces } from '../span-analysis/follow/identifier-search';
import { keyWritersOf } from '../span-analysis/follow/key-writers';
import type { ListedTrace } from '../span-analysis/trace-list';
import type { FollowedTraces, Identifier } from '../trace/identifier';
import type { ReceiverRequest } from './receiving';

interface IdentifierFollower {
  readonly identifier: Identifier | undefined;
  /** Shows the first requests of an identifier. `from` is the trace in which the user has chosen it. */
  start(identifier: Identifier, from: string | undefined): FollowedTraces;
  /** Adds the requests that have arrived since the last call to the diagram. */
  joinArrivals(): void;
  /** The user may add or remove requests of the identifier, and their key writers. Any other choice of traces ends the follow. */
  notice(request: ReceiverRequest): void;
}

interface LiveView {
  all(): readonly ListedTrace[];
  shown(): readonly string[];
  show(traces: readonly string[]): void;
}

/** A diagram that would have more requests starts again with the first requests of the identifier, and the newest. */
const MAX_DRAWN = 8;

export function createIdentifierFollower({ all, shown, show }: LiveView): IdentifierFollower {
  let identifier: Identifier | undefined;
  let known = new Set<string>();
  const areRelated = (traces: readonly string[]): boolean => {
    const unknown = traces.filter((trace) => !known.has(trace));
    if (identifier === undefined || unknown.length === 0) return unknown.length === 0;
    const index = runToEnd(identifierIndex(all()));
    const own = index.requestsOf(identifier).filter((request) => traces.includes(traceId(request)));
    const writers = keyWritersOf(own, index).map(traceId);
    return unknown.every((trace) => writers.includes(trace));
  };
  return {
    get identifier() {
      return identifier;
    },
    start(wanted, from) {
      const first = runToEnd(followIdentifier(wanted, all(), from));
      const result = runToEnd(followedTraces(first, all(), from));
      if (result.traces.length === 0) return result;
      [identifier, known] = [first.identifier, new Set(first.requests.map(traceId))];
      show(result.traces);
      return result;
    },
    joinArrivals() {
      if (identifier === undefined) return;
      const requests = runToEnd(identifierIndex(all())).requestsOf(identifier);
      const arrivals = requests.map(traceId).filter((trace) => !known.has(trace));
      if (arrivals.length === 0) return;
      known = new Set(requests.map(traceId));
      // A consumer that has arrived before its request is now a part of that request.
      const isConsumer = (trace: string): boolean =>
        !known.has(trace) && requests.some(({ spans }) => spans.some((span) => span.trace === trace));
      const traces = [...new Set([...shown().filter((trace) => !isConsumer(trace)), ...arrivals])];
      if (traces.length <= MAX_DRAWN) show(traces);
      else show(runToEnd(followIdentifier(identifier, all(), arrivals.at(-1))).drawn.map(traceId));
    },
    notice(request) {
      const { type } = request;
      const isOwn = type === 'show-together' && areRelated(request.traces);
      const choosesOthers = type === 'pin' ? request.trace !== shown()[0] : type === 'show-together' && !isOwn;
      if (choosesOthers || type === 'show' || type === 'follow' || type === 'clear') identifier = undefined;
    },
  };
}

function traceId({ summary }: ListedTrace): string {
  return summary.trace;
}
