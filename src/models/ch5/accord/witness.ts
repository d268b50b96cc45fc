/** The replica's side of consensus: its votes on PreAccept, Accept and Recover. */
import { withEntry } from '../../../base/structures/persistent';
import { conflicting, updateIndex } from './lookup';
import { isBefore, isCommitted, isSame, latest } from './state';
import type { RecoveryInfo, ReplicaContext, Timestamp, TxnRecord, TxnRequest, Vote } from './state';

/** Returns a timestamp later than `after` and than all that this replica has issued. */
export function nextTimestamp(ctx: ReplicaContext, after = -Infinity): Timestamp {
  const us = Math.max(ctx.clock('wall').readingUs, ctx.state.clockUs + 1, after + 1);
  ctx.set({ clockUs: us });
  return { us, by: ctx.self };
}

/** Votes for t0 if it is later than all known conflicting transactions; otherwise proposes a timestamp that is. */
export function preAccept(ctx: ReplicaContext, request: TxnRequest): Vote {
  const before = ctx.state.txns[request.txn];
  const conflicts = conflicting(ctx.state.txns, request);
  const timestamps = conflicts.map(({ t }) => t);
  const agrees = timestamps.every((t) => isBefore(t, request.t0));
  const t = before?.t ?? (agrees ? request.t0 : nextTimestamp(ctx, latest(timestamps).us));
  const deps = depsBefore(conflicts, request.t0);
  if (before === undefined) storeTxn(ctx, { ...request, phase: 'pre-accepted', t, deps });
  return { t, deps };
}

/**
 * Stores the coordinator's dependencies, not the ones that this replica adds in its vote: recovery must know the
 * dependencies as they were proposed.
 */
export function accept(ctx: ReplicaContext, request: TxnRequest, { t, deps }: Vote, ballot?: Timestamp): Vote {
  const before = ctx.state.txns[request.txn];
  if (before === undefined || !isCommitted(before))
    storeTxn(ctx, {
      ...request,
      phase: 'accepted',
      t,
      deps,
      ...(ballot === undefined ? {} : { promised: ballot, accepted: ballot }),
    });
  return { t, deps: depsBefore(conflicting(ctx.state.txns, request), t) };
}

/** Reports the state of a transaction, and promises to reject lower ballots. */
export function prepareRecovery(ctx: ReplicaContext, request: TxnRequest, ballot: Timestamp): Vote {
  if (ctx.state.txns[request.txn] === undefined) preAccept(ctx, request);
  const record = ctx.state.txns[request.txn]!;
  if (!isCommitted(record)) storeTxn(ctx, { ...record, promised: ballot });
  return {
    t: record.t,
    deps: record.phase === 'pre-accepted' ? depsBefore(conflicting(ctx.state.txns, request), request.t0) : record.deps,
    found: recoveryInfo(ctx, record),
  };
}

function recoveryInfo(ctx: ReplicaContext, { phase, accepted, values, ...request }: TxnRecord): RecoveryInfo {
  const { t0, txn } = request;
  const conflicts = conflicting(ctx.state.txns, request);
  const unaware = conflicts.filter(({ deps }) => !deps.includes(txn));
  return {
    phase,
    ...(accepted === undefined ? {} : { accepted }),
    ...(values === undefined ? {} : { values }),
    superseded: unaware.some((other) =>
      isCommitted(other) ? isBefore(t0, other.t) : other.phase === 'accepted' && isBefore(t0, other.t0),
    ),
    unaware: unaware
      .filter((other) => other.phase === 'accepted' && isBefore(other.t0, t0) && isBefore(t0, other.t))
      .map((other) => other.txn),
    aware: conflicts
      .filter((other) => isCommitted(other) && isBefore(other.t0, t0) && other.deps.includes(txn))
      .map((other) => other.txn),
  };
}

/** Whether this replica has promised a higher ballot. */
export function isPromised(ctx: ReplicaContext, txn: string, ballot?: Timestamp): boolean {
  const promised = ctx.state.txns[txn]?.promised;
  return promised !== undefined && (ballot === undefined || isBefore(ballot, promised));
}

/** Whether an Accept, also a local one, conflicts with a promised ballot or with the committed timestamp. */
export function rejectsAccept(ctx: ReplicaContext, txn: string, t: Timestamp, ballot?: Timestamp): boolean {
  const record = ctx.state.txns[txn];
  return isPromised(ctx, txn, ballot) || (record !== undefined && isCommitted(record) && !isSame(record.t, t));
}

/** Returns the transactions that may be executed before `t`. */
function depsBefore(conflicts: readonly TxnRecord[], t: Timestamp): readonly string[] {
  return conflicts.filter((other) => isBefore(other.t0, t)).map(({ txn }) => txn);
}

export function storeTxn(ctx: ReplicaContext, record: TxnRecord): void {
  const { txns } = ctx.state;
  if (txns[record.txn] === undefined) scheduleRecovery(ctx, record);
  ctx.set({ txns: withEntry(txns, record.txn, record) });
  updateIndex(txns, ctx.state.txns, record);
}

/**
 * Starts the recovery timer. Timeouts are staggered: the replica after the coordinator is first, and the coordinator
 * last.
 */
export function scheduleRecovery(ctx: ReplicaContext, { txn, t0 }: TxnRequest): void {
  if (ctx.params.recover === 0) return;
  const all = ctx.nodes('replica');
  const rank = (all.indexOf(ctx.self) - all.indexOf(t0.by) + all.length) % all.length;
  ctx.setTimer(`recovery of ${txn}`, ctx.params.recover * (rank === 0 ? all.length : rank), txn);
}
