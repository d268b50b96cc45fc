/**
 * A session sends one statement at a time, and its first statement begins a transaction. After the database aborts a
 * transaction, all statements fail until the client ends it.
 */
import { deepEqual } from '../../../base/plain';
import type { Plain } from '../../../base/plain';
import type { Context, EmptyBody, Message, Operation, Process, Timer } from '../../../kernel/api/process';
import { DUPLICATE } from '../../parts/calls';
import { SCHEDULES } from './schedules';
import { initialRows, sumOf } from './state';
import type { Messages, MicroOperation, Params, Rows, SessionState, Task } from './state';
import { endsTransaction, isWrite, updatedValue } from './statements';
import type { Statement } from './statements';

type SessionContext = Context<SessionState, Params, Messages>;
type SessionOperation =
  | (Operation<{ readonly where: string }> & { readonly name: 'read' | 'read-for-update' | 'delete' })
  | (Operation<{ readonly where: string; readonly to: string }> & { readonly name: 'update' })
  | (Operation<{ readonly row: string; readonly to: string }> & { readonly name: 'insert' })
  | (Operation<{ readonly steps: string }> & { readonly name: 'txn' })
  | (Operation<EmptyBody> & { readonly name: 'commit' | 'abort' | 'report' });
type SessionTimer =
  | (Timer<Statement> & { readonly name: 'statement' })
  | (Timer & { readonly name: 'next row' | 'next statement' });

const MESSAGE_TYPES = {
  read: 'Read',
  update: 'Update',
  insert: 'Insert',
  delete: 'Delete',
  commit: 'Commit',
  abort: 'Abort',
} as const;
const COMMIT: Statement = { do: 'commit' };
export const NO_TRANSACTION = 'there is no transaction';
export const CONNECTION_LOST = 'the connection is lost';
export const ALREADY_ABORTED = 'the transaction is aborted';

export const session: Process<SessionState, Params, Messages> = {
  init: () => ({ todo: [], transaction: 0, is: 'over', holds: [], waitsFor: '' }),
  stable: ['transaction', 'is'],
  optional: ['read'],

  onStart: startSchedule,

  /** The abort represents the closed connection, which makes a database release the locks of a crashed client. */
  onRestart(ctx) {
    if (ctx.state.is === 'open') sendAbort(ctx);
    if (ctx.state.is !== 'over') ctx.set({ is: 'over' });
    startSchedule(ctx);
  },

  onInvoke(ctx, operation: SessionOperation) {
    enqueue(ctx, taskFor(operation, ctx.params));
  },

  onTimer(ctx, { name, data }: SessionTimer) {
    if (name === 'statement') enqueue(ctx, { operation: 0, statement: data });
    else sendStatement(ctx);
  },

  onMessage(ctx, { from, type, body, isDuplicate }: Message<Messages, 'Done' | 'Wait' | 'Aborted' | 'Sum' | 'Reset'>) {
    // A response does not name its statement, so a duplicate would complete the next one.
    if (isDuplicate) return ctx.ignore(DUPLICATE);
    if (type === 'Reset') return onReset(ctx, from);
    const [task] = ctx.state.todo;
    const isExpected =
      type === 'Sum' ? task?.report !== undefined : ctx.state.is === 'open' && body.by === transactionName(ctx);
    if (task === undefined || !isExpected) return ctx.ignore('no longer waiting');
    switch (type) {
      case 'Done':
        return onDone(ctx, task, body);
      case 'Wait':
        return ctx.set({ waitsFor: body.for });
      case 'Aborted':
        return onAborted(ctx, task, body);
      case 'Sum':
        return finishTask(ctx, 'ok', body.sum);
    }
  },
};

function startSchedule(ctx: SessionContext): void {
  const sessionNumber = ctx.nodes('session').indexOf(ctx.self) + 1;
  for (const [i, [issuer, statement]] of (SCHEDULES[ctx.params.schedule]?.steps ?? []).entries()) {
    if (issuer === sessionNumber) ctx.setTimer('statement', i * ctx.params.step, statement);
  }
}

/** Stores the result of a schedule's read, if it changes a write of this session. */
function rememberRead(ctx: SessionContext, rows: Rows): void {
  const schedule = SCHEDULES[ctx.params.schedule];
  if (!ctx.params.followReads || schedule?.decide === undefined) return;
  const { steps, decide } = schedule;
  const read = Object.values(rows);
  const writes = steps.map(([, statement]) => statement).filter(isWrite);
  if (writes.some((write) => !deepEqual(decide(write, read) ?? null, write))) ctx.set({ read });
}

/** Returns the statement that a task sends, or undefined if the session's read rules out this write of a schedule. */
function statementOf({ state: { read }, params }: SessionContext, task: Task): Statement | undefined {
  const { operation, statement } = task;
  if (operation > 0 || read === undefined || !isWrite(statement)) return statement;
  return SCHEDULES[params.schedule]!.decide!(statement, read);
}

function taskFor({ id: operation, name, args }: SessionOperation, params: Params): Task {
  switch (name) {
    case 'read':
    case 'delete':
      return { operation, statement: { do: name, ...args } };
    case 'read-for-update':
      return { operation, statement: { do: 'read', ...args, forUpdate: true } };
    case 'update':
      return { operation, statement: { do: 'update', ...args } };
    case 'insert':
      return { operation, statement: { do: 'insert', ...args } };
    case 'commit':
    case 'abort':
      return { operation, statement: { do: name } };
    case 'txn': {
      const [statement = COMMIT, ...left] = parseSteps(args.steps);
      return { operation, statement, whole: { left, done: [] } };
    }
    case 'report': {
      const rows = [...initialRows(params).keys()];
      return { operation, statement: { do: 'read', where: rows[0] ?? 'all' }, report: { left: rows, sum: 0 } };
    }
  }
}

/** Parses steps such as `anna, ben=at home`, which reads the first row and updates the second. */
function parseSteps(text: string): Statement[] {
  return text
    .split(',')
    .map((step) => step.trim())
    .filter((step) => step !== '')
    .map((step) => {
      const [row, ...value] = step.split('=').map((part) => part.trim());
      return value.length === 0 ? { do: 'read', where: row! } : { do: 'update', where: row!, to: value.join('=') };
    });
}

function onDone(ctx: SessionContext, task: Task, { rows, holds }: Messages['Done']): void {
  const { statement } = task;
  ctx.set({ is: endsTransaction(statement) ? 'over' : 'open', holds, waitsFor: '' });
  if (task.operation === 0 && statement.do === 'read') rememberRead(ctx, rows ?? {});
  if (task.report !== undefined) return continueReport(ctx, task, rows ?? {});
  if (task.whole !== undefined) return continueTransaction(ctx, task, rows, holds);
  if (statement.do === 'read' && rows !== undefined) finishTask(ctx, 'ok', formatRows(statement.where, rows), rows);
  else finishTask(ctx, 'ok');
}

function onAborted(ctx: SessionContext, { statement }: Task, { why }: Messages['Aborted']): void {
  ctx.set({ is: endsTransaction(statement) ? 'over' : 'aborted', holds: [], waitsFor: '' });
  finishTask(ctx, 'fail', why);
}

/** Fails the running task of a lost connection. The outcome of a commit is unknown. */
function onReset(ctx: SessionContext, server: string): void {
  const [task] = ctx.state.todo;
  const [warehouse] = ctx.nodes('warehouse');
  const isOnWarehouse = task?.report !== undefined && warehouse !== undefined;
  if (server === warehouse) return isOnWarehouse ? finishTask(ctx, 'fail', CONNECTION_LOST) : undefined;
  if (ctx.state.is !== 'open') return;
  // The current statement may have arrived after the restart, and begun the transaction there.
  sendAbort(ctx);
  const statement = isOnWarehouse ? undefined : task?.statement;
  ctx.set({ is: statement !== undefined && endsTransaction(statement) ? 'over' : 'aborted', holds: [], waitsFor: '' });
  if (statement === undefined) return;
  ctx.cancelTimer('next row');
  ctx.cancelTimer('next statement');
  finishTask(ctx, statement.do === 'commit' ? 'unknown' : 'fail', CONNECTION_LOST);
}

function sendAbort(ctx: SessionContext): void {
  ctx.send(ctx.nodes('database')[0]!, 'Abort', { by: transactionName(ctx) });
}

function transactionName({ self, state: { transaction } }: SessionContext): string {
  return transaction <= 1 ? self : `${self} ${transaction}`;
}

function enqueue(ctx: SessionContext, task: Task): void {
  ctx.set({ todo: [...ctx.state.todo, task] });
  if (ctx.state.todo.length === 1) sendStatement(ctx);
}

/** Sends the current statement of the first task, if there is one. */
function sendStatement(ctx: SessionContext): void {
  const { todo, transaction } = ctx.state;
  const [task] = todo;
  if (task === undefined) return;
  const [warehouse] = ctx.nodes('warehouse');
  if (task.report !== undefined && warehouse !== undefined) return ctx.send(warehouse, 'Report');
  const statement = statementOf(ctx, task);
  if (statement === undefined) return finishTask(ctx, 'ok');
  // A report or a complete transaction begins a new transaction, even if the previous one was aborted.
  const status = ctx.state.is === 'aborted' && (task.report ?? task.whole) !== undefined ? 'over' : ctx.state.is;
  if (status === 'aborted') return finishLocally(ctx, statement, ALREADY_ABORTED);
  if (status === 'over' && endsTransaction(statement)) return finishLocally(ctx, statement, NO_TRANSACTION);
  if (status === 'over') ctx.set({ is: 'open', transaction: transaction + 1 });
  const { do: kind, ...args } = statement;
  ctx.send(ctx.nodes('database')[0]!, MESSAGE_TYPES[kind], { by: transactionName(ctx), ...args });
}

/** Without an open transaction, an abort succeeds and any other statement fails. */
function finishLocally(ctx: SessionContext, statement: Statement, error: string): void {
  if (endsTransaction(statement)) ctx.set({ is: 'over' });
  if (statement.do === 'abort') finishTask(ctx, 'ok');
  else finishTask(ctx, 'fail', error);
}

/** A report reads one row per `step`, and commits after the last row. */
function continueReport(ctx: SessionContext, task: Task, rows: Rows): void {
  const { left, sum } = task.report!;
  if (task.statement.do === 'commit') return finishTask(ctx, 'ok', sum);
  const report = { left: left.slice(1), sum: sumOf(rows, sum) };
  const statement: Statement = report.left.length === 0 ? COMMIT : { do: 'read', where: report.left[0]! };
  updateTask(ctx, { ...task, statement, report });
  ctx.setTimer('next row', ctx.params.step);
}

/** A complete transaction issues one statement per `step`, and commits after the last statement. */
function continueTransaction(ctx: SessionContext, task: Task, rows: Rows | undefined, holds: readonly string[]): void {
  const { statement } = task;
  const { left, done } = task.whole!;
  if (statement.do === 'commit') return finishTask(ctx, 'ok', done);
  if (statement.do === 'update' && isMissingRow(statement.where, rows, holds, ctx.params)) {
    updateTask(ctx, {
      ...task,
      statement: { do: 'insert', row: statement.where, to: updatedValue('0', statement.to) },
    });
    return sendStatement(ctx);
  }
  const whole = { left: left.slice(1), done: [...done, ...microOperationsOf(statement, rows ?? {})] };
  updateTask(ctx, { ...task, statement: left[0] ?? COMMIT, whole });
  ctx.setTimer('next statement', ctx.params.step);
}

/** Whether an update of one named row found none: it took no lock or, at a level without row locks, has a result. */
function isMissingRow(where: string, rows: Rows | undefined, holds: readonly string[], { level }: Params): boolean {
  if (where === 'all' || where === '') return false;
  return level === 'none' || level === 'serial' ? rows !== undefined : !holds.includes(where);
}

function microOperationsOf(statement: Statement, rows: Rows): readonly MicroOperation[] {
  if (statement.do === 'insert') return [['w', statement.row, statement.to]];
  if (statement.do === 'update') return [['w', statement.where, statement.to]];
  return statement.do === 'read' ? [['r', statement.where, rows[statement.where] ?? null]] : [];
}

function updateTask(ctx: SessionContext, task: Task): void {
  ctx.set({ todo: [task, ...ctx.state.todo.slice(1)] });
}

function finishTask(ctx: SessionContext, status: 'ok' | 'fail' | 'unknown', result?: Plain, rows?: Rows): void {
  const [task, ...todo] = ctx.state.todo;
  if (task!.operation > 0) ctx.return(task!.operation, status, result, rows && { rows: Object.values(rows) });
  ctx.set({ todo });
  sendStatement(ctx);
}

/** Formats the result of a read: the row names for a search by value, the value for one named row, otherwise both. */
function formatRows(where: string, rows: Rows): string {
  const entries = Object.entries(rows);
  if (entries.length === 0) return 'nothing';
  if (where.trim().startsWith('=')) return entries.map(([row]) => row).join(' and ');
  if (entries.length === 1 && entries[0]![0] === where.trim()) return entries[0]![1];
  return entries.map(([row, value]) => `${row} ${value}`).join(', ');
}
