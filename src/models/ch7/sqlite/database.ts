/** Locking, commits and checkpoints, with a rollback journal or a write-ahead log (WAL). */
import type { Context, Disk, Message, Process, Timer } from '../../../kernel/api/process';
import { DUPLICATE } from '../../parts/calls';
import { runNextStep, startProgram } from '../../parts/disk-steps';
import type { Continuation, Step } from '../../parts/disk-steps';
import {
  backfillSteps,
  journalSteps,
  overwriteSteps,
  readFrames,
  readPages,
  recoverySteps,
  truncateSteps,
  walCommitSteps,
} from './programs';
import { DB, INITIAL_VALUE, pagesOf, WAL } from './state';
import type { CheckpointMode, CheckpointResult, DatabaseState, Messages, Params, Reader, Request } from './state';

type DatabaseContext = Context<DatabaseState, Params, Messages>;
type DatabaseTimer =
  | (Timer & { readonly name: 'step' | 'write' })
  | (Timer<number> & { readonly name: 'read' })
  | (Timer<Request<CheckpointMode>> & { readonly name: 'checkpoint' });

/** The data of the continuation `checkpointed`. `client` is empty for an automatic checkpoint. */
type CheckpointEnd = {
  readonly client: string;
  readonly id: number;
  readonly copied: number;
  readonly result: CheckpointResult;
};

export const database: Process<DatabaseState, Params, Messages> = {
  init: () => ({
    lock: 'unlocked',
    readers: [],
    readBy: [],
    waits: [],
    waiting: [],
    writers: [],
    writer: null,
    todo: [],
    log: 0,
    copied: 0,
  }),
  files: (_, { journal }) => ({
    [DB]: journal === 'wal' ? ['header', INITIAL_VALUE] : pagesOf(INITIAL_VALUE),
    ...(journal === 'wal' ? { [WAL]: [] } : {}),
  }),

  onRestart(ctx) {
    ctx.set({ log: readFrames(ctx.disk).length });
    const steps = recoverySteps(ctx.disk);
    if (steps.length === 0) return;
    ctx.set({ lock: 'exclusive' });
    run(ctx, steps);
  },

  onMessage(ctx, { from: client, type, body, isDuplicate }: Message<Messages, 'Read' | 'Update' | 'Checkpoint'>) {
    // A request stands for a library call, which commits once.
    if (type === 'Update' && isDuplicate) return ctx.ignore(DUPLICATE);
    const { id } = body;
    switch (type) {
      case 'Read':
        return onRead(ctx, { client, id, value: '', lasts: body.lasts });
      case 'Update':
        return admitWriter(ctx, [...ctx.state.writers, { client, id, value: body.value, lasts: body.lasts }]);
      case 'Checkpoint':
        return onCheckpoint(ctx, { client, id, value: body.value, lasts: 0 });
    }
  },

  onTimer(ctx, { name, data }: DatabaseTimer) {
    if (name === 'step') return onStep(ctx);
    if (name === 'read') return endRead(ctx, data);
    if (isDiskBusy(ctx.state)) return void ctx.setTimer(name, ctx.params.step, data);
    if (name === 'checkpoint') onCheckpoint(ctx, data);
    else commit(ctx);
  },
};

function onStep(ctx: DatabaseContext): void {
  const { todo, readers, log } = ctx.state;
  const step = todo[0]!;
  const truncatesWal = 'do' in step && step.do === 'empty' && step.file === WAL;
  if (!truncatesWal || readers.every(({ mark }) => mark === 0))
    return runNextStep(ctx, (continuation) => onContinuation(ctx, continuation));
  // A reader that began during the checkpoint still uses the WAL, so the checkpoint ends as busy without truncating.
  const end = todo.at(-1) as Continuation;
  run(ctx, [{ ...end, about: { ...(end.about as CheckpointEnd), copied: log, result: [1, log, log] } }]);
}

function onRead(ctx: DatabaseContext, request: Request): void {
  const { lock, readers, waiting, copied, log } = ctx.state;
  if (lock === 'pending' || lock === 'exclusive') return setQueues(ctx, { waiting: [...waiting, request] });
  // If all frames have been copied to the database, the reader ignores the WAL. `log` excludes a running commit.
  // A running checkpoint may already have truncated the WAL.
  const mark = copied === log || readFrames(ctx.disk).length === 0 ? 0 : log;
  const { client, id, lasts } = request;
  setReaders(ctx, [...readers, { client, id, lasts, mark, first: valueAt(ctx.disk, mark) }]);
  ctx.setTimer('read', lasts, id);
}

/** Reads the value a second time, to expose a non-repeatable read, and ends the transaction. */
function endRead(ctx: DatabaseContext, id: number): void {
  // A duplicated request opens two readers with the same id, so only the first one is removed.
  const reader = ctx.state.readers.find((each) => each.id === id)!;
  const { client, first, mark } = reader;
  const second = valueAt(ctx.disk, mark);
  const remaining = ctx.state.readers.filter((each) => each !== reader);
  setReaders(ctx, remaining);
  ctx.send(client, 'Page', { id, value: first === second ? first : `${first}, then ${second}` });
  if (ctx.state.lock === 'pending' && remaining.length === 0) {
    ctx.set({ lock: 'exclusive' });
    run(ctx, overwriteSteps(ctx.state.writer!.value, ctx.params));
  }
}

/** Returns the value that a reader with this end mark sees. */
function valueAt(disk: Disk, mark: number): string {
  return readFrames(disk)[mark - 1] ?? readPages(disk)[1]!;
}

/** Gives the reserved lock to the first writer in the queue, unless a writer or a program is active. */
function admitWriter(ctx: DatabaseContext, queue: readonly Request[] = ctx.state.writers): void {
  const [writer, ...writers] = queue;
  if (writer === undefined) return;
  if (ctx.state.writer !== null || isDiskBusy(ctx.state)) return setQueues(ctx, { writers: queue });
  setQueues(ctx, { writer, writers, lock: 'reserved' });
  ctx.setTimer('write', writer.lasts);
}

function commit(ctx: DatabaseContext): void {
  const { disk, params, state } = ctx;
  if (params.journal === 'delete') run(ctx, journalSteps(disk, params));
  else run(ctx, walCommitSteps(disk, state.writer!.value, canResetWal(state), params));
}

/** The WAL can be reset if all its frames are in the database and no reader uses it. */
function canResetWal({ log, copied, readers }: DatabaseState): boolean {
  return log > 0 && copied === log && readers.every(({ mark }) => mark === 0);
}

function onCheckpoint(ctx: DatabaseContext, request: Request<CheckpointMode>): void {
  const { client, id, value: mode } = request;
  if (ctx.params.journal === 'delete') return ctx.send(client, 'Checkpointed', { id, result: [0, -1, -1] });
  if (isCheckpointing(ctx.state)) return ctx.send(client, 'Checkpointed', { id, result: [1, -1, -1] });
  if (isDiskBusy(ctx.state)) return void ctx.setTimer('checkpoint', ctx.params.step, request);
  run(ctx, checkpointSteps(ctx, mode, client, id));
}

/** A checkpoint copies frames only up to the lowest end mark of the open readers. */
function checkpointSteps(ctx: DatabaseContext, mode: CheckpointMode, client: string, id: number): readonly Step[] {
  const { readers, writer } = ctx.state;
  const marks = readers.map(({ mark }) => mark);
  const frames = readFrames(ctx.disk).length;
  const copied = Math.max(ctx.state.copied, Math.min(frames, ...marks));
  const isWalInUse = marks.some((mark) => mark > 0);
  // A passive checkpoint never reports busy. Only `restart` and `truncate` require that no reader uses the WAL.
  const isBusy = mode !== 'passive' && (copied < frames || writer !== null || (mode !== 'full' && isWalInUse));
  const backfill = backfillSteps(ctx.disk, ctx.state.copied, copied, ctx.params);
  const finish = (copied: number, result: CheckpointResult): Continuation => ({
    then: 'checkpointed',
    about: { client, id, copied, result } satisfies CheckpointEnd,
  });
  if (isBusy) return [...backfill, finish(copied, [1, frames, copied])];
  if (mode === 'truncate') return [...backfill, ...truncateSteps(ctx.disk, ctx.params), finish(0, [0, 0, 0])];
  return [...backfill, finish(copied, [0, frames, mode === 'passive' ? copied : frames])];
}

/** The disk runs one program at a time. */
function isDiskBusy({ todo }: DatabaseState): boolean {
  return todo.length > 0;
}

function isCheckpointing({ todo }: DatabaseState): boolean {
  return todo.some((step) => 'then' in step && step.then === 'checkpointed');
}

function run(ctx: DatabaseContext, steps: readonly Step[]): void {
  startProgram(ctx, steps, (continuation) => onContinuation(ctx, continuation));
}

/** Handles the end of a program. A handler chains another program by setting `todo`, which the caller continues. */
function onContinuation(ctx: DatabaseContext, { then, about }: Continuation): void {
  if (then === 'journalled') onJournalled(ctx);
  else if (then === 'checkpointed') onCheckpointed(ctx, about as CheckpointEnd);
  else releaseWriteLock(ctx, then === 'committed');
}

/** The writer needs the exclusive lock. Until the last reader ends, the pending lock keeps new readers out. */
function onJournalled(ctx: DatabaseContext): void {
  if (ctx.state.readers.length > 0) return ctx.set({ lock: 'pending' });
  ctx.set({ lock: 'exclusive' });
  ctx.set({ todo: overwriteSteps(ctx.state.writer!.value, ctx.params) });
}

function onCheckpointed(ctx: DatabaseContext, { client, id, copied, result }: CheckpointEnd): void {
  ctx.set({ copied, log: readFrames(ctx.disk).length });
  if (client !== '') ctx.send(client, 'Checkpointed', { id, result });
  admitWriter(ctx);
}

/** Ends a commit or a recovery. Admits the blocked readers, then starts an automatic checkpoint or the next writer. */
function releaseWriteLock(ctx: DatabaseContext, hasCommitted: boolean): void {
  const { readers, waiting, writer, copied } = ctx.state;
  const log = readFrames(ctx.disk).length;
  // A WAL with a single frame is new or has just been reset, so none of it has been copied.
  ctx.set({ writer: null, lock: readLockOf(readers), log, copied: log === 1 ? 0 : Math.min(copied, log) });
  if (hasCommitted) ctx.send(writer!.client, 'Committed', { id: writer!.id });
  if (waiting.length > 0) setQueues(ctx, { waiting: [] });
  for (const request of waiting) onRead(ctx, request);
  const isCheckpointDue = ctx.params.journal === 'wal' && log >= ctx.params.checkpointEvery;
  if (isCheckpointDue) ctx.set({ todo: checkpointSteps(ctx, 'passive', '', 0) });
  else admitWriter(ctx);
}

function readLockOf(readers: readonly Reader[]): 'shared' | 'unlocked' {
  return readers.length > 0 ? 'shared' : 'unlocked';
}

/** Sets the readers, their labels and, unless a writer holds it, the lock. */
function setReaders(ctx: DatabaseContext, readers: readonly Reader[]): void {
  const { lock } = ctx.state;
  const readBy = readers.map(({ client, mark }) =>
    ctx.params.journal === 'wal' ? `${client}, end mark ${mark}` : client,
  );
  ctx.set({ readers, readBy, lock: lock === 'shared' || lock === 'unlocked' ? readLockOf(readers) : lock });
}

/** Applies a state change and keeps `waits` consistent with the two queues. */
function setQueues(
  ctx: DatabaseContext,
  { waiting = ctx.state.waiting, writers = ctx.state.writers, ...change }: Partial<DatabaseState>,
): void {
  ctx.set({ ...change, waiting, writers, waits: [...waiting, ...writers].map(({ client }) => client) });
}
