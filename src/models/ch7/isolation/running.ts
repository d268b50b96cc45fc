/**
 * Derives the database engine from the list of issued statements, so that the node's state remains plain data. The
 * engine is cached, so each statement normally executes only once.
 */
import type { WorldView } from '../../../kernel/api/model';
import { issue, openDatabase } from './database';
import type { Database, Response } from './records';
import { initialRows } from './state';
import type { DatabaseState, Params } from './state';

type StatementLog = DatabaseState['issued'];

const databases = new WeakMap<StatementLog, Database>();

const statementLogOf = (view: WorldView): StatementLog => (view.byRole('database')[0]!.state as DatabaseState).issued;

export function databaseAfter(issued: StatementLog, params: Params): Database {
  let db = databases.get(issued);
  if (db === undefined) {
    db = openDatabase(params.level, initialRows(params));
    for (const { by, statement } of issued) issue(db, by, statement);
    databases.set(issued, db);
  }
  return db;
}

/** Issues one more statement. Returns the extended list, the responses and the updated engine. */
export function withStatement(
  issued: StatementLog,
  next: StatementLog[number],
  params: Params,
): { readonly issued: StatementLog; readonly responses: readonly Response[]; readonly db: Database } {
  const db = databaseAfter(issued, params);
  // The engine is updated in place, so its cache entry moves to the extended list.
  databases.delete(issued);
  const responses = issue(db, next.by, next.statement);
  const extended = [...issued, next];
  databases.set(extended, db);
  return { issued: extended, responses, db };
}

export function databaseIn(view: WorldView): Database {
  return databaseAfter(statementLogOf(view), view.params as Params);
}

/** Memoizes an anomaly search, so that it runs once after each statement. */
export function oncePerStatement<T>(find: (db: Database) => T | undefined): (view: WorldView) => T | undefined {
  const results = new WeakMap<StatementLog, T | undefined>();
  return (view) => {
    const issued = statementLogOf(view);
    if (!results.has(issued)) results.set(issued, find(databaseIn(view)));
    return results.get(issued);
  };
}
