/** The two steps of a follow in the editor, for a file and for the receiver. */
import { oneLine } from '../../base/wording/text';
import { identifierText } from '../../trace/identifier';
import type { FollowedTraces, IdentifierSearch } from '../../trace/identifier';
import type { ListedTrace } from '../trace-list';
import { followIdentifier } from './first-requests';
import type { Followed } from './first-requests';
import { lookUpIdentifier } from './look-up';
import { orderFactWords, recordedNames } from './order-text';
import { recordedOrder } from './recorded-order';

export function createIdentifierSearch(all: readonly ListedTrace[]): IdentifierSearch {
  return {
    lookUp: (typed) => lookUpIdentifier(typed, all),
    *follow(identifier, from) {
      return yield* followedTraces(yield* followIdentifier(identifier, all, from), all, from);
    },
  };
}

export function* followedTraces(
  { identifier, drawn }: Followed,
  all: readonly ListedTrace[],
  from?: string,
): Generator<void, FollowedTraces> {
  const traces = drawn.map(({ summary }) => summary.trace).sort((a, b) => Number(b === from) - Number(a === from));
  if (drawn.length > 1) return { traces };
  const name = oneLine(identifierText(identifier));
  if (drawn.length === 0) return { traces, message: `No request records ${name} outside a batch.` };
  const names = { ...recordedNames(drawn), request: () => 'this request' };
  const texts = (yield* recordedOrder(drawn, all)).facts.map((fact) => oneLine(orderFactWords(fact, names).text));
  return { traces, message: [`Only one request records ${name}.`, ...texts].join(' ') };
}
