/**
 * Execution: a transaction is applied when all its dependencies are committed, and those with earlier timestamps are
 * applied.
 */
import { appended, withEntries } from '../../../base/structures/persistent';
import { txnLookup, unapplied } from './lookup';
import { broadcast, isBefore, isCommitted, requestOf } from './state';
import type { ReplicaContext, Timestamp, TxnRecord, TxnRequest, Values } from './state';
import { storeTxn } from './witness';

export function commit(
  ctx: ReplicaContext,
  request: TxnRequest,
  t: Timestamp,
  deps: readonly string[],
  values?: Values,
): void {
  const before = ctx.state.txns[request.txn];
  if (before?.phase === 'applied' || (before?.phase === 'committed' && values === undefined)) return;
  storeTxn(ctx, { ...request, phase: 'committed', t, deps, ...(values === undefined ? {} : { values }) });
}

/** Applies transactions until none is ready. */
export function applyReady(ctx: ReplicaContext): void {
  for (let next = nextReady(ctx); next !== undefined; next = nextReady(ctx)) {
    const round = ctx.state.rounds[next.txn];
    const values = next.values ?? computeWrites(next, ctx.state.values);
    const result = next.name === 'get' ? (ctx.state.values[next.keys[0]!] ?? null) : undefined;
    ctx.atomically(() => {
      storeTxn(ctx, { ...next, phase: 'applied', values });
      ctx.set({ values: withEntries(ctx.state.values, values), applied: appended(ctx.state.applied, next.txn) });
    });
    ctx.cancelTimer(`recovery of ${next.txn}`);
    if (round === undefined) continue;
    const { [next.txn]: _, ...rounds } = ctx.state.rounds;
    ctx.set({ rounds });
    if (round.operation !== null) ctx.return(round.operation, 'ok', result);
    broadcast(ctx, 'Apply', { ...requestOf(next), t: next.t, deps: next.deps, values });
  }
  const waitsFor = [...new Set(executable(ctx).flatMap((txn) => blockingDeps(ctx, txn)))];
  if (waitsFor.join() !== ctx.state.waitsFor.join()) ctx.set({ waitsFor });
}

/** Returns the committed transactions whose writes are known, or are to be computed by this replica. */
const executable = (ctx: ReplicaContext): readonly TxnRecord[] =>
  unapplied(ctx.state.txns).filter(
    ({ txn, phase, values }) => phase === 'committed' && (values !== undefined || txn in ctx.state.rounds),
  );
const nextReady = (ctx: ReplicaContext): TxnRecord | undefined =>
  executable(ctx).find((txn) => blockingDeps(ctx, txn).length === 0);

/** Returns the dependencies that block the execution of a transaction on this replica. */
export function blockingDeps(ctx: ReplicaContext, { t, deps }: TxnRecord): readonly string[] {
  const lookUp = txnLookup(ctx.state.txns);
  return deps.filter((txn) => {
    const other = lookUp(txn);
    if (other === undefined || !isCommitted(other)) return true;
    // Dependencies can be cyclic, so a transaction waits only for those with earlier timestamps.
    return other.phase === 'committed' && isBefore(other.t, t);
  });
}

function computeWrites({ args }: TxnRecord, values: Values): Values {
  if ('key' in args) return 'value' in args ? { [args.key]: args.value } : {};
  const { from, to, amount } = args;
  const balance = (key: string): number => Number(values[key] ?? 0);
  if (balance(from) < amount || from === to) return {};
  return { [from]: balance(from) - amount, [to]: balance(to) + amount };
}
