/** Lists what a request has read and written, with the things that each call is about. */
import { addTo } from '../../base/structures/collections';
import { createHiddenField } from '../../base/structures/hidden-field';
import { factsOf } from '../../spans/facts/read-facts';
import { namesEntity } from '../../spans/identifiers/mention';
import { spanMentions } from '../../spans/identifiers/span-identifiers';
import { keyMentions, rowColumnKinds } from '../../spans/identifiers/statement-mentions';
import type { Span } from '../../spans/span';
import { hasFailed } from '../../spans/span-error';
import type { Identifier } from '../../trace/identifier';
import { accessesOf } from '../overlaps/access';
import type { TargetAccess } from '../overlaps/access';
import { sessionsOf } from '../overlaps/sessions';
import type { Call, Period } from '../overlaps/sessions';
import { isStoreCall, storeOf } from '../overlaps/store';
import type { Store } from '../overlaps/store';
import type { Target } from '../overlaps/targets';
import { isAtomicUpdate } from '../statements/atomic-updates';
import type { ListedTrace } from '../trace-list';
import { firstMentionTimes, itemsOfCalls, loopItems } from './loop-items';
import { requestIdentifiers, requestSubjects } from './request-identifiers';
import { soleRecords } from './sole-records';

/** One successful call on one table or key. */
export interface StoreUse extends Period {
  readonly span: Span;
  /** An `update` can overwrite a value. An `other` write cannot: it counts, appends, compares and sets, or sets an expiry. */
  readonly effect: 'read' | 'lock' | 'insert' | 'update' | 'delete' | 'other';
  readonly store: Store;
  readonly target: Target;
  /** What the call itself names, or else what its request is about. */
  readonly things: readonly Identifier[];
  /** The values that its request records for the columns by which the statement selects its rows, or that it inserts. */
  readonly columns: readonly Identifier[];
  /** The equal calls of its loop, if they are about several things and the recording does not pair them. */
  readonly loop: readonly Span[] | undefined;
  /** The COMMIT or ROLLBACK that ends its transaction. */
  readonly ending: (Period & { readonly span: Span; readonly isRollback: boolean }) | undefined;
}

type OpenUse = { -readonly [K in keyof StoreUse]: StoreUse[K] };

const OVERWRITING_VERB = /^(?:update|merge|replace|upsert|findandmodify|(?:h?m?|p|json\.)set(?:ex)?\b|getset)/i;
const DELETING_VERB = /^(?:delete|h?del|unlink|truncate)/i;
const UPSERT = /\b(?:do|duplicate\s+key)\s+update\b/i;

const known = createHiddenField<readonly Span[], readonly StoreUse[]>();

/** In the order of their start. Of the equal calls of a loop, only the first and the last are listed. */
export function storeUses(request: ListedTrace): readonly StoreUse[] {
  let uses = known.get(request.spans);
  if (uses === undefined) known.set(request.spans, (uses = firstAndLast(readUses(request))));
  return uses;
}

/** A fast test that precedes `storeUses`. */
export function mayWrite({ spans }: ListedTrace): boolean {
  const changes = (span: Span): boolean =>
    accessesOf(span, storeOf(span)).all.some(({ kind }) => kind === 'write' || kind === 'lock');
  return spans.some((span) => factsOf(span).db !== undefined && isStoreCall(span) && changes(span));
}

export function isWrite({ effect, ending }: StoreUse): boolean {
  return effect !== 'read' && effect !== 'lock' && ending?.isRollback !== true;
}

function readUses(request: ListedTrace): StoreUse[] {
  const calls = soleRecords(request).spans.filter(isStoreCall);
  const storeKeys = new Map(calls.map((span) => [span, JSON.stringify(storeOf(span))]));
  const subjects = requestSubjects(request);
  const values = soleValues(requestIdentifiers(request));
  const uses: OpenUse[] = [];
  for (const key of new Set(storeKeys.values())) {
    const store = JSON.parse(key) as Store;
    for (const session of sessionsOf(request.spans, store)) {
      let open: OpenUse[] = [];
      for (const call of session.calls)
        for (const access of call.accesses) {
          if (!('target' in access)) {
            if (access.kind === 'end') for (const use of open) use.ending = endingOf(call);
            open = [];
          } else if (call.to < Infinity && !hasFailed(call.span) && storeKeys.get(call.span) === key) {
            const { span, from, to } = call;
            const [effect, things] = [effectOf(access, span), thingsOf(span, access, store, subjects)];
            const { db } = factsOf(span);
            const kinds = store.isKeyValue || db === undefined ? [] : rowColumnKinds(db);
            const [{ target }, columns] = [access, kinds.flatMap((kind) => values.get(kind) ?? [])];
            open.push({ span, from, to, effect, store, target, things, columns, loop: undefined, ending: undefined });
            uses.push(open.at(-1)!);
          }
        }
    }
  }
  uses.sort((a, b) => a.from - b.from);
  narrowLoops(
    uses.filter(({ things, store }) => things === subjects && !store.isKeyValue),
    request,
  );
  return uses.filter(({ things, columns, store }) => store.isKeyValue || things.length + columns.length > 0);
}

/** Returns the identifiers that are the only one of their kind, by that kind. */
function soleValues(identifiers: readonly Identifier[]): ReadonlyMap<string, Identifier | undefined> {
  const values = new Map<string, Identifier | undefined>();
  for (const each of identifiers) values.set(each.kind, values.has(each.kind) ? undefined : each);
  return values;
}

/** `uses` name no thing themselves. In a request about several things, each call of a loop gets its own one. */
function narrowLoops(uses: readonly OpenUse[], request: ListedTrace): void {
  const kinds = loopItems(requestSubjects(request));
  if (kinds.length === 0) return;
  const loops = new Map<string, OpenUse[]>();
  for (const use of uses) addTo(loops, statementKey(use), use);
  const times = firstMentionTimes(soleRecords(request));
  for (const loop of [...loops.values()].filter(({ length }) => length > 1)) {
    const [starts, spans] = [loop.map(({ from }) => from), loop.map(({ span }) => span)];
    const paired = kinds.map((items) => itemsOfCalls(starts, items, times)).filter((items) => items !== undefined);
    const others = loop[0]!.things.filter(({ kind }) => !paired.some((items) => items[0]!.kind === kind));
    for (const [n, use] of loop.entries())
      if (paired.length === 0) use.loop = spans;
      else use.things = [...paired.map((items) => items[n]!), ...others];
  }
}

function statementKey({ effect, store, target, span }: StoreUse): string {
  const statement = store.isKeyValue ? '' : factsOf(span).db?.query;
  return `${effect} ${store.host} ${store.port} ${store.database} ${target.id} ${statement}`;
}

function endingOf({ span, from, to }: Call): StoreUse['ending'] {
  const { part, db } = factsOf(span);
  const kind = db?.transactionEnds.find(({ at }) => at === from)?.kind ?? part ?? db?.query ?? span.name;
  return { span, from, to, isRollback: hasFailed(span) || /rollback|abort/i.test(kind) };
}

function effectOf({ kind, label }: TargetAccess, span: Span): StoreUse['effect'] {
  if (kind !== 'write') return kind;
  if (isAtomicUpdate(span)) return 'other';
  if (/^insert/i.test(label)) return UPSERT.test(factsOf(span).db?.query ?? '') ? 'update' : 'insert';
  return OVERWRITING_VERB.test(label) ? 'update' : DELETING_VERB.test(label) ? 'delete' : 'other';
}

function thingsOf(
  span: Span,
  { target }: TargetAccess,
  store: Store,
  subjects: readonly Identifier[],
): readonly Identifier[] {
  // The last word of a key such as `cart:alice` is an identifier only if the request is about it.
  const own = (store.isKeyValue ? keyMentions(target.id) : spanMentions(span)).filter(
    (mention) => namesEntity(mention) || subjects.some(({ value }) => value === mention.value),
  );
  return own.length > 0 ? own : subjects;
}

function firstAndLast(uses: readonly StoreUse[]): StoreUse[] {
  const [first, last] = [new Map<string, StoreUse>(), new Map<string, StoreUse>()];
  for (const use of uses) {
    const key = `${statementKey(use)} ${use.things.map(({ value }) => value).join(' ')}`;
    (first.has(key) ? last : first).set(key, use);
  }
  const kept = new Set([...first.values(), ...last.values()]);
  return uses.filter((use) => kept.has(use));
}
