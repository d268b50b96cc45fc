/**
 * Decides whether each statement of one execution was committed, was undone, or has an unknown outcome. A statement or a
 * COMMIT without a response may have taken effect. An error from the database is a refusal.
 */
import type { Doubt } from '../../trace/span-report/explanation';
import type { Statement } from '../statements/statement';

export interface Query {
  readonly span: number;
  readonly statement: Statement;
  /** `refused` includes a request that was not sent. An `unknown-error` may come from the database or from the driver. */
  readonly response: 'ok' | 'refused' | 'none' | 'unknown-error';
  /** Set if the times allow several places for the statement. It is listed at each, with this same object. */
  readonly tie?: { readonly places: number } | undefined;
  /** True for a COMMIT and a ROLLBACK whose order the times do not show. */
  readonly isInterchangeable?: boolean;
}

export interface TimedQuery extends Query {
  readonly at: number;
}

/** A statement that may have written, and that no span shows to be undone. */
export interface KeptWrite extends Pick<Query, 'span' | 'statement' | 'tie'> {
  readonly doubt: Doubt | undefined;
  /** How its transaction ended. It is `none` outside a recorded one, and `aborted` if a rollback is only likely. */
  readonly transaction: 'none' | 'committed' | 'aborted';
  /** True if the commit is recorded, and not assumed. */
  readonly hasCommit?: boolean;
  /** True if a recorded ROLLBACK may have undone the write, and the times do not show whether it did. */
  readonly isUndecided?: boolean;
}

const DOUBTS = { none: 'no-response', 'unknown-error': 'unknown-error' } as const;

/** `queries` are in order of execution. `assumedCommit` returns the response to a COMMIT that no span records. */
export function keptWrites(queries: readonly Query[], assumedCommit: () => Query['response']): KeptWrite[] {
  const kept: KeptWrite[] = [];
  /** The writes, failed statements and new connections since the last end of a transaction. */
  let pending: Query[] = [];
  /** The number of pending statements before the BEGIN, if there was one. They were committed one by one. */
  let beforeBegin: number | undefined;
  const savepoints = new Map<string | undefined, number>();
  const keep = (
    part: readonly Query[],
    transaction: KeptWrite['transaction'],
    doubt?: Doubt,
    hasCommit = false,
  ): void => {
    for (const { span, statement, response, tie } of part)
      if (statement.repetition !== undefined && response !== 'refused')
        kept.push({
          span,
          statement,
          tie,
          transaction,
          hasCommit,
          doubt: response === 'ok' ? doubt : DOUBTS[response],
        });
  };
  const endTransaction = (response: Query['response'] | 'undecided', isRecorded = true): void => {
    const inside = pending.splice(beforeBegin ?? 0);
    keep(pending, 'none');
    // PostgreSQL turns a COMMIT after an error into a rollback, whereas MySQL commits the other statements.
    const hasFailure = inside.some((query) => query.response !== 'ok');
    if (response === 'undecided') keep(inside, 'none', 'unknown-transaction');
    else if (response === 'none') keep(inside, 'committed', 'no-commit-response');
    else if (response === 'unknown-error') keep(inside, 'committed', response);
    else if (response === 'ok') keep(inside, 'committed', hasFailure ? 'failed-statement' : undefined, isRecorded);
    else keep(isRecorded ? afterSecondConnection(inside) : inside, 'aborted');
    [pending, beforeBegin] = [[], undefined];
    savepoints.clear();
  };
  for (const query of queries) {
    const { statement, response } = query;
    if (query.isInterchangeable === true) endTransaction('undecided');
    else if (statement.kind === 'commit') endTransaction(response);
    else if (statement.kind === 'rollback') endTransaction('refused');
    else if (statement.kind === 'begin') beforeBegin ??= pending.length;
    else if (statement.kind === 'key-value') keep([query], 'none');
    else if (statement.repetition !== undefined || response !== 'ok') pending.push(query);
    else if (statement.kind === 'acquire' && beforeBegin !== undefined) pending.push(query);
    else if (statement.kind === 'savepoint') savepoints.set(statement.savepoint, pending.length);
    else if (statement.kind === 'rollback-to') pending.splice(savepoints.get(statement.savepoint) ?? beforeBegin ?? 0);
  }
  if (beforeBegin === undefined) keep(pending, 'none');
  else endTransaction(assumedCommit(), false);
  return kept;
}

/** A rollback does not undo the statements of another connection, and spans do not say which one a statement used. */
function afterSecondConnection(transaction: readonly Query[]): readonly Query[] {
  const acquired = transaction.findIndex(({ statement }) => statement.kind === 'acquire');
  return acquired < 0 ? [] : transaction.slice(acquired);
}
