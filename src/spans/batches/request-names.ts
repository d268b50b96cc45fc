/** Decides by its message and its identifiers whether a record in a batch belongs to one request, or to another one. */
import { createHiddenField } from '../../base/structures/hidden-field';
import { factsOf } from '../facts/read-facts';
import type { MessageFacts } from '../facts/span-facts';
import { BARE_KIND, kindOfName } from '../identifiers/kinds';
import { namesEntity } from '../identifiers/mention';
import type { Mention } from '../identifiers/mention';
import { logMentions, spanMentions } from '../identifiers/span-identifiers';
import type { Log, Span } from '../span';
import { hasFailed, spanError } from '../span-error';

/** An identifier, or the ID of a message. */
export type Name = Pick<Mention, 'kind' | 'value'>;

/** Returns whether names are those of the request. Undefined if the request has no name of their kinds. */
export type NameTest = (names: readonly Name[]) => boolean | undefined;

/** No kind of an identifier has a space. A producer may record only an ID, and its consumer only an offset. */
const MESSAGE_KINDS = ['message id', 'message offset'];

/** A word and a value with a digit, as in `order 102`, `orderId=102` or `order ID: 'A-7'`. */
const NAMED_VALUE = /\b([a-z_]{2,40}(?: id)?)[ :=#'"]{1,3}(?=([\w-]{0,64}\d[\w-]{0,64}))/gi;
const MAX_ERROR_CHARS = 500;

const cached = createHiddenField<Span | Log, readonly Name[]>();

/** The message that a span sends is new, so its ID says nothing about the message that caused the span. */
export function spanNames(span: Span): readonly Name[] {
  if (cached.get(span) === undefined) {
    const isEnqueue = factsOf(span).message?.isEnqueue === true;
    cached.set(span, [...(isEnqueue ? [] : messageNames(factsOf(span).message)), ...entities(spanMentions(span))]);
  }
  return cached.get(span)!;
}

export function logNames(log: Log): readonly Name[] {
  if (cached.get(log) === undefined) cached.set(log, entities(logMentions(log)));
  return cached.get(log)!;
}

/** Returns the words of an error that may be identifiers. Free text proves nothing, so they assign no span to a request. */
export function errorNames(span: Span): Name[] {
  const text = hasFailed(span) ? spanError(span).message?.slice(0, MAX_ERROR_CHARS) : undefined;
  if (text === undefined) return [];
  return Array.from(text.matchAll(NAMED_VALUE), ([, word, value]) => ({ kind: kindOfName(word!).kind, value: value! }));
}

export function messageNames(message: MessageFacts | undefined): Name[] {
  return message?.id === undefined ? [] : [{ kind: MESSAGE_KINDS[Number(message.isOffset)]!, value: message.id }];
}

/**
 * The message decides if it is known. Otherwise one differing kind outweighs the equal ones, because two orders often
 * have one customer.
 */
export function createNameTest(own: Iterable<Name>): NameTest {
  const values = new Map<string, Set<string>>();
  for (const { kind, value } of own) values.set(kind, (values.get(kind) ?? new Set<string>()).add(value));
  const isOwn = ({ kind, value }: Name): boolean => values.get(kind)!.has(value);
  return (names) => {
    const known = names.filter(({ kind }) => values.has(kind));
    if (known.length === 0) return undefined;
    if (known.length === 1) return isOwn(known[0]!);
    const messages = known.filter(({ kind }) => MESSAGE_KINDS.includes(kind));
    const deciding = messages.length > 0 ? messages : known;
    const equalKinds = new Set(deciding.filter(isOwn).map(({ kind }) => kind));
    return deciding.every(({ kind }) => equalKinds.has(kind));
  };
}

/** A field that is only called `id` may identify anything. */
function entities(mentions: readonly Mention[]): Name[] {
  return mentions.filter((mention) => namesEntity(mention) && mention.kind !== BARE_KIND);
}
