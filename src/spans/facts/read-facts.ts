/** Turns a span into its facts, once. */
import { createHiddenField } from '../../base/structures/hidden-field';
import { DRIVER_SKIP } from '../error-patterns';
import type { Attributes, Link, Span } from '../span';
import type { NameRule } from './dialect';
import { BATCH_OPERATION, DIALECTS } from './dialects';
import { readMessage } from './read-message';
import { readAddress, readAgent, readDatabase, readHttp, readPeer, readRpc } from './read-operation';
import { readError, readResult } from './read-result';
import type { DatabaseFacts, MessageFacts, Part, SpanFacts } from './span-facts';
import { FIELD, textAt, vocabularyOf } from './vocabulary';
import type { Fields, Vocabulary } from './vocabulary';

const CURRENT = vocabularyOf(DIALECTS);
const known = createHiddenField<Span, SpanFacts>();
const knownOfLink = createHiddenField<Link, MessageFacts | undefined>();

/** Returns the facts of a span that no longer changes. A copy of the span is read again, unless `withFacts` made it. */
export function factsOf(span: Span): SpanFacts {
  let facts = known.get(span);
  if (facts === undefined) known.set(span, (facts = readFacts(span)));
  return facts;
}

/** Sets the facts of a span, and returns the span. */
export function withFacts(span: Span, facts: SpanFacts): Span {
  known.set(span, facts);
  return span;
}

/** Reads a span without keeping the result, for a reader that may still modify it. */
export function readFacts(span: Span, vocabulary = CURRENT): SpanFacts {
  const fields = vocabulary.fieldsOf(span);
  const { traits } = fields.dialects;
  const name = vocabulary.meaningOf(span.name);
  const result = readResult(span, fields);
  const error = result.hasFailed ? readError(span, result) : undefined;
  const db = readDatabase(span, fields);
  const address = span.kind === 'server' ? undefined : readAddress(fields);
  const isSkipped = span.failed && db !== undefined && DRIVER_SKIP.test(error?.message ?? '');
  const batchSize = textAt(fields, FIELD.batchSize);
  const isBatch = db === undefined ? name.isBatch : BATCH_OPERATION.test(db.operation ?? span.name);
  const part = isSkipped ? 'prepare' : partOf(span, fields, db, vocabulary);
  return {
    part,
    alias: part === 'pool-wait' && traits.events?.['acquired'] !== undefined ? 'getConnection' : undefined,
    result,
    error,
    http: readHttp(span, fields),
    rpc: readRpc(fields),
    db,
    message: readMessage(span, fields),
    agent: readAgent(fields),
    address,
    peerService: textAt(fields, FIELD.peerService),
    peer: readPeer(span, fields, address),
    scope: textAt(fields, FIELD.scope) ?? '',
    isCleanup: name.isCleanup,
    isBatch: batchSize === undefined ? isBatch : batchSize !== '1',
    batchSize: /^[1-9]\d{0,8}$/.test(batchSize ?? '') ? Number(batchSize) : undefined,
    isNodeFramework: traits.isNodeFramework === true,
    endsWithConnection: traits.endsWithConnection === true && span.kind === 'internal',
  };
}

/** Reads only whether a span sends a message, without keeping the result. */
export function readIsEnqueue(span: Span): boolean {
  if (span.kind !== 'client') return span.kind === 'producer';
  return readMessage(span, CURRENT.fieldsOf(span))?.isEnqueue === true;
}

/** Returns what a link of a consumer records about its message. The consumer's span has what all its messages share. */
export function linkedMessageFacts(link: Link, consumer: Span): MessageFacts | undefined {
  if (link.attributes === undefined) return sharedMessageFacts(consumer);
  // Each request of a batch asks for all its links.
  let facts = knownOfLink.get(link);
  if (facts === undefined) knownOfLink.set(link, (facts = readLinkedMessage(link.attributes, consumer)));
  return facts;
}

function sharedMessageFacts(consumer: Span): MessageFacts | undefined {
  const own = factsOf(consumer).message;
  const isOfOneMessage = own?.id !== undefined || own?.deliveryCount !== undefined;
  return isOfOneMessage ? { ...own, id: undefined, isOffset: false, deliveryCount: undefined } : own;
}

function readLinkedMessage(attributes: Attributes, consumer: Span): MessageFacts | undefined {
  const { values } = CURRENT.fieldsOf({ ...consumer, attributes });
  const hasId = (values[FIELD.messageId] ?? values[FIELD.offset]) !== undefined;
  const joined = { ...consumer, attributes: { ...consumer.attributes, ...attributes } };
  const facts = readMessage(joined, CURRENT.fieldsOf(joined));
  return hasId ? facts : facts && { ...facts, id: undefined, isOffset: false };
}

function partOf(span: Span, fields: Fields, db: DatabaseFacts | undefined, vocabulary: Vocabulary): Part | undefined {
  const { traits } = fields.dialects;
  const part = traits.operations?.get(db?.operation ?? '') ?? namedPartOf(span, fields, db, vocabulary);
  if (part === 'connection' && traits.events?.['acquired'] !== undefined)
    return db?.acquiredAt !== undefined || span.failed ? 'pool-wait' : part;
  if (part !== undefined || span.kind !== 'internal') return part;
  return traits.states?.[textAt(fields, FIELD.state) ?? ''] === 'listener' ? 'listener' : traits.internalPart;
}

function namedPartOf(span: Span, fields: Fields, db: DatabaseFacts | undefined, words: Vocabulary): Part | undefined {
  if (span.kind === 'server') return undefined;
  // A document, such as a command of MongoDB, does not show that it ends a transaction.
  const lacksStatement = db !== undefined && (db.query === undefined || db.query.startsWith('{'));
  for (const rule of words.meaningOf(span.name).rules) {
    if (db?.query !== undefined && isWithoutStatement(rule)) continue;
    if (rule.among === 'dialect' ? fields.dialects.members.includes(rule.dialect) : holdsFor(rule)) return rule.part;
  }
  if (!lacksStatement || db.operation === undefined) return undefined;
  return words.meaningOf(db.operation).rules.find(({ among }) => among === 'no-statement')?.part;

  function holdsFor({ among }: NameRule): boolean {
    if (among === 'internal') return span.kind === 'internal';
    return among === undefined || db !== undefined;
  }
}

/** A span with a statement runs it, whatever its name says about a transaction or a connection. */
function isWithoutStatement({ part }: NameRule): boolean {
  return part !== 'prepare' && part !== 'fetch';
}
