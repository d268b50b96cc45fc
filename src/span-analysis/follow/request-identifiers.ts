/** The identifiers of one request. They are read on first use, and kept as long as its spans. */
import { createHiddenField } from '../../base/structures/hidden-field';
import { factsOf } from '../../spans/facts/read-facts';
import { BARE_KIND, kindOfName } from '../../spans/identifiers/kinds';
import { isAddress, namesEntity } from '../../spans/identifiers/mention';
import type { Mention } from '../../spans/identifiers/mention';
import { logMentions, spanMentions } from '../../spans/identifiers/span-identifiers';
import { keyMentions } from '../../spans/identifiers/statement-mentions';
import type { Span } from '../../spans/span';
import { rootOf } from '../../spans/trace-groups';
import type { Identifier } from '../../trace/identifier';
import { accessesOf } from '../overlaps/access';
import { isStoreCall, storeOf } from '../overlaps/store';
import type { ListedTrace } from '../trace-list';
import { soleRecords } from './sole-records';

/** Its kind is as recorded, and not yet joined with others. */
export interface RequestIdentifier extends Identifier {
  /** The number of mentions that name a thing, as opposed to a property. */
  readonly count: number;
  /** True if a path, a key or a condition has it. */
  readonly isAddress: boolean;
  /** True if the path of the request itself has it. */
  readonly isInPath: boolean;
  /** True if only a word of a key suggests it. It counts if another request is certain of it. */
  readonly isGuess: boolean;
}

type Counted = { -readonly [K in keyof RequestIdentifier]: RequestIdentifier[K] };

/** These name one run of something, so they differ between the requests about one thing. */
const KIND_OF_RUN = /^(?:req|request|correlation|idempotency|message|msg|event|job|task|connection|id)$/;

/** The receiver makes a new list of spans whenever a request gets a span or a log record. */
const known = createHiddenField<readonly Span[], readonly RequestIdentifier[]>();

export function requestIdentifiers(request: ListedTrace): readonly RequestIdentifier[] {
  let identifiers = known.get(request.spans);
  if (identifiers === undefined) known.set(request.spans, (identifiers = readIdentifiers(request)));
  return identifiers;
}

/** A request is about the identifiers in its own path, or else about those that it mentions most. */
export function requestSubjects(request: ListedTrace): readonly RequestIdentifier[] {
  const all = requestIdentifiers(request);
  const inPath = all.filter(({ isInPath }) => isInPath);
  if (inPath.length > 0) return inPath;
  const things = all.filter(({ kind }) => !KIND_OF_RUN.test(kind));
  const most = things.reduce((max, { count }) => Math.max(max, count), 1);
  return things.filter(({ count }) => count === most);
}

function readIdentifiers(request: ListedTrace): RequestIdentifier[] {
  const { spans, logs } = soleRecords(request);
  const found = new Map<string, Counted>();
  let bareKind: string | undefined;
  const add = (mention: Mention, isRoot: boolean): void => {
    const { value, place } = mention;
    const kind = mention.kind === BARE_KIND ? (bareKind ??= kindOfFirstTarget(spans)) : mention.kind;
    const key = `${kind} ${value}`;
    let counted = found.get(key);
    if (counted === undefined)
      found.set(key, (counted = { kind, value, count: 0, isAddress: false, isInPath: false, isGuess: true }));
    if (namesEntity(mention)) counted.count++;
    counted.isAddress ||= isAddress(mention);
    counted.isGuess &&= place === 'guess';
    counted.isInPath ||= isRoot && place === 'path';
  };
  const root = rootOf(request.spans);
  for (const span of spans) for (const mention of spanMentions(span)) add(mention, span === root);
  for (const log of logs) for (const mention of logMentions(log)) add(mention, false);
  return [...found.values()];
}

/** A field that is only called `id` gets the kind of the first table or key of its request. */
export function kindOfFirstTarget(spans: readonly Span[]): string {
  const calls = spans.filter((span) => isStoreCall(span) && factsOf(span).db !== undefined);
  for (const call of calls.sort((a, b) => (a.start ?? 0) - (b.start ?? 0))) {
    const store = storeOf(call);
    const name = accessesOf(call, store).all.find((access) => 'target' in access)?.target.name;
    const kind = name && (store.isKeyValue ? keyMentions(name)[0]?.kind : kindOfName(name).kind);
    if (kind) return kind;
  }
  return BARE_KIND;
}
