/** Compares the calls of two requests on the tables and keys of one thing. */
import { addTo } from '../../base/structures/collections';
import { factsOf } from '../../spans/facts/read-facts';
import { generalName } from '../../spans/general-name';
import { kindOfName } from '../../spans/identifiers/kinds';
import type { Span } from '../../spans/span';
import { rootOf } from '../../spans/trace-groups';
import type { Identifier } from '../../trace/identifier';
import { TOLERANCE_NS } from '../graph/span-graph';
import { isSameStore, mayBeEqual } from '../overlaps/store';
import type { ListedTrace } from '../trace-list';
import { gapMeter } from './host-clocks';
import type { Gap, GapMeter, Moment } from './host-clocks';
import type { IdentifierIndex } from './identifier-index';
import type { OrderFact, PairFact } from './order-fact';
import { isWrite, storeUses } from './store-uses';
import type { StoreUse } from './store-uses';

interface Side {
  readonly trace: string;
  readonly root: Span;
  readonly uses: readonly StoreUse[];
}

/** A rule marks a call of `own`. */
interface Pair {
  readonly own: Side;
  readonly other: Side;
  readonly gap: GapMeter;
  /** Returns the calls of the other request on the same table or key, and about the same thing, on any server. */
  counterparts(use: StoreUse): readonly StoreUse[];
  /** Like `counterparts`, but about any thing. */
  onTarget(use: StoreUse): readonly StoreUse[];
}

/** A replica usually lags by less. */
export const RECENT_WRITE_NS = 1e9;
const MIN_WAIT_NS = 100e6;
/** A write that gets its lock ends within this part of its duration. */
const MAX_REST_AFTER_COMMIT = 0.25;

/** Returns the facts that mark a call of `own`. With `followed`, only the calls about that identifier count. */
export function pairFacts(
  own: ListedTrace,
  other: ListedTrace,
  index: IdentifierIndex,
  followed?: Identifier,
): OrderFact[] {
  const [ownSide, otherSide] = [sideOf(own), sideOf(other)];
  const byTarget = new Map<string, StoreUse[]>();
  for (const use of otherSide.uses) addTo(byTarget, use.target.id, use);
  const onTarget = (use: StoreUse): StoreUse[] =>
    (byTarget.get(use.target.id) ?? []).filter((each) => each.span !== use.span && isSameData(use, each));
  const counterparts = (use: StoreUse): StoreUse[] =>
    onTarget(use).filter((each) => isSameThing(use, each, index, followed));
  const pair = { own: ownSide, other: otherSide, gap: gapMeter(index.requests), counterparts, onTarget };
  // A later call of a loop would overstate the gap.
  const statedLoops = new Set<readonly Span[] | undefined>();
  return ownSide.uses.flatMap((use) => {
    if (!byTarget.has(use.target.id) || statedLoops.has(use.loop)) return [];
    const fact =
      use.effect === 'read'
        ? readFromOtherServer(use, pair)
        : (writeAfterOlderRead(use, pair) ?? overtakenWrite(use, pair) ?? endAfterCommit(use, pair));
    if (fact !== undefined && use.loop !== undefined) statedLoops.add(use.loop);
    return fact ?? [];
  });
}

function sideOf(request: ListedTrace): Side {
  return { trace: request.summary.trace, root: rootOf(request.spans)!, uses: storeUses(request) };
}

function isSameData(a: StoreUse, b: StoreUse): boolean {
  const anyServer = { ...a.store, host: undefined, port: undefined };
  return isSameStore(anyServer, b.store) && mayBeEqual(a.target.schema, b.target.schema);
}

/** Two orders of one user have the same row of `users`, but their rows of any other table may differ. */
function isSameThing(a: StoreUse, b: StoreUse, { kindName }: IdentifierIndex, followed?: Identifier): boolean {
  const hasKind = (x: Identifier, y: Identifier): boolean => kindName(x.kind) === kindName(y.kind);
  const isEqual = (x: Identifier, y: Identifier): boolean => x.value === y.value && hasKind(x, y);
  const commonOf = (xs: readonly Identifier[], ys: readonly Identifier[]): Identifier[] =>
    xs.filter((x) => ys.some((y) => isEqual(x, y)));
  const hasFollowed = (common: readonly Identifier[]): boolean =>
    common.some((each) => followed === undefined || isEqual(each, followed));
  const agree = (xs: readonly Identifier[], ys: readonly Identifier[], common: readonly Identifier[]): boolean =>
    xs.every((x) => common.some((y) => hasKind(x, y)) || !ys.some((y) => hasKind(x, y)));
  const common = commonOf(a.things, b.things);
  if (!hasFollowed(common)) {
    // A plate is no subject of a request that inserts a session, but it is how another request finds that row.
    const columns = commonOf(a.columns, b.columns);
    return hasFollowed(columns) && agree(a.columns, b.columns, columns) && agree(a.things, b.things, common);
  }
  const ownKind = kindName(kindOfName(a.target.name).kind);
  if (a.store.isKeyValue || common.some(({ kind }) => kindName(kind) === ownKind)) return true;
  return agree(a.things, b.things, common);
}

function writeAfterOlderRead(late: StoreUse, pair: Pair): OrderFact | undefined {
  const { own, other, gap } = pair;
  const { isKeyValue } = late.store;
  const mayOverwrite = isKeyValue ? late.effect === 'update' : late.effect !== 'other';
  if (!isWrite(late) || !mayOverwrite || onlyFillsCaches(other)) return undefined;
  // A request that deletes a key declares that its writes change the value, whatever things the two requests name.
  const beside = writesBeside(late, pair);
  const isInvalidation = (use: StoreUse): boolean =>
    isKeyValue && use.effect === 'delete' && isSameStore(use.store, late.store);
  const previous = pair
    .onTarget(late)
    .findLast(
      (write) =>
        (isInvalidation(write) || (beside.includes(write) && (!isKeyValue || write.effect !== 'other'))) &&
        gap(endOf(write), endOf(late)).order !== 'none',
    );
  if (previous === undefined) return undefined;
  const earlier = own.uses.filter(
    (use) => !isWrite(use) && use !== late && gap(endOf(use), startOf(late)).ns >= -TOLERANCE_NS,
  );
  const ofTarget = earlier.findLast(({ target }) => target.id === late.target.id);
  // After a miss, the value for the cache comes from the database. Only the latest read of a table can be its source.
  const missedAt = ofTarget?.from ?? -Infinity;
  const sources = earlier.filter(({ store, from }) => isKeyValue && !store.isKeyValue && from >= missedAt);
  const latest = sources.filter((read) => sources.findLast(({ target }) => target.id === read.target.id) === read);
  for (const read of latest.length > 0 ? latest.reverse() : ofTarget === undefined ? [] : [ofTarget]) {
    const related = isInvalidation(previous) ? pair.onTarget : pair.counterparts;
    const changes = read === ofTarget ? [previous] : related(read).filter(isWrite);
    const write = changes.find((each) => gap(startOf(read), effectOf(each)).order !== 'none');
    if (read.effect === 'lock' || write === undefined) continue;
    const [readGap, writeGap] = [gap(startOf(read), effectOf(write)), gap(endOf(previous), endOf(late))];
    return {
      kind: isKeyValue && (read !== ofTarget || previous.effect === 'delete') ? 'read-then-fill' : 'read-then-write',
      ...pairFields(pair, late, previous.span, writeGap, readGap),
      spans: [...new Set([read, write, previous, late].map(({ span }) => span))],
      read: read.span,
      otherWrite: write.span,
    };
  }
  return undefined;
}

function overtakenWrite(late: StoreUse, pair: Pair): OrderFact | undefined {
  const { own, other, gap } = pair;
  if (!isWrite(late) || late.effect !== 'update' || onlyFillsCaches(own) || onlyFillsCaches(other)) return undefined;
  // Work that continues an unrecorded request starts later than that request did.
  if (own.root.name !== other.root.name && (isContinuation(own.root) || isContinuation(other.root))) return undefined;
  const headStart = gap({ span: own.root, at: own.root.start! }, { span: other.root, at: other.root.start! });
  const statementOf = ({ span }: StoreUse): string => generalName(span.name, span);
  const previous = writesBeside(late, pair).findLast((write) => statementOf(write) === statementOf(late));
  const writeGap = previous && gap(endOf(previous), startOf(late));
  if (writeGap === undefined || writeGap.order === 'none' || headStart.order === 'none') return undefined;
  const fields = pairFields(pair, late, previous!.span, writeGap, headStart);
  return { kind: 'overtaken', ...fields, headStartUs: headStart.ns / 1000 };
}

function isContinuation({ kind, parent, links }: Span): boolean {
  return kind !== 'server' && (kind === 'consumer' || parent !== undefined || links.length > 0);
}

function endAfterCommit(slow: StoreUse, pair: Pair): OrderFact | undefined {
  const { gap } = pair;
  if (slow.store.isKeyValue || slow.to - slow.from < MIN_WAIT_NS) return undefined;
  for (const held of pair.counterparts(slow)) {
    const { ending } = held;
    if (ending === undefined || held.effect === 'read' || !isSameStore(held.store, slow.store)) continue;
    const wait = gap(startOf(slow), startOf(ending));
    const rest = gap(startOf(ending), endOf(slow));
    const afterEnd = gap(endOf(ending), endOf(slow));
    const isJustAfter = rest.ns >= -TOLERANCE_NS && afterEnd.ns <= MAX_REST_AFTER_COMMIT * (slow.to - slow.from);
    if (wait.ns < MIN_WAIT_NS || wait.order === 'none' || !isJustAfter) continue;
    if (gap(endOf(held), startOf(ending)).ns < MIN_WAIT_NS) continue;
    const fields = pairFields(pair, slow, ending.span, rest, wait);
    return { kind: 'after-commit', ...fields, spans: [held.span, ...fields.spans], otherWrite: held.span };
  }
  return undefined;
}

function readFromOtherServer(read: StoreUse, pair: Pair): OrderFact | undefined {
  const { own, other, gap } = pair;
  const write = pair.counterparts(read).findLast((use) => isWrite(use) && gap(effectOf(use), startOf(read)).ns > 0);
  if (write === undefined || isSameStore(write.store, read.store)) return undefined;
  // A server that gets writes is no replica, but another database with a table of the same name.
  if ([...own.uses, ...other.uses].some((use) => isWrite(use) && isSameStore(use.store, read.store))) return undefined;
  const readGap = gap(effectOf(write), startOf(read));
  const isNotFound = factsOf(own.root).result.httpStatus === '404' && write.effect !== 'delete';
  if (readGap.ns >= RECENT_WRITE_NS && !isNotFound) return undefined;
  return { kind: 'other-server', ...pairFields(pair, read, write.span, readGap), isNotFound };
}

/** The fields that all facts about two requests have. The first gap leads from `otherCall` to the marked call. */
function pairFields(
  { own, other }: Pair,
  { span, loop }: StoreUse,
  otherCall: Span,
  ...gaps: [Gap, ...Gap[]]
): PairFact {
  return {
    spans: [otherCall, span],
    at: span,
    request: own.trace,
    otherRequest: other.trace,
    otherCall,
    gapUs: Math.max(0, gaps[0].ns) / 1000,
    loopCount: loop?.length,
    isUncertain: gaps.some(({ order }) => order === 'uncertain'),
  };
}

function writesBeside(use: StoreUse, { counterparts }: Pair): StoreUse[] {
  return counterparts(use).filter((each) => isWrite(each) && isSameStore(each.store, use.store));
}

/** Two requests that both miss a cache write the same value, so their order does not matter. */
function onlyFillsCaches({ root, uses }: Side): boolean {
  const writes = uses.filter(isWrite);
  const followsDatabaseRead = uses.some(
    ({ store, from }) => !store.isKeyValue && from <= (writes[0]?.from ?? Infinity),
  );
  const isReader = /^(?:GET|HEAD)$/.test(factsOf(root).http?.method ?? '') || followsDatabaseRead;
  return isReader && writes.every(({ store, effect }) => store.isKeyValue && effect !== 'delete');
}

function startOf({ span, from }: Pick<StoreUse, 'span' | 'from'>): Moment {
  return { span, at: from };
}

function endOf({ span, to }: Pick<StoreUse, 'span' | 'to'>): Moment {
  return { span, at: to };
}

/** Other requests see a write once its transaction has committed. */
function effectOf(write: StoreUse): Moment {
  return endOf(write.ending ?? write);
}
