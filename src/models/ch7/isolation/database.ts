/**
 * A database engine with six isolation levels. A transaction executes one statement at a time, so a blocked statement
 * blocks all later ones.
 *
 * - `none`: reads and writes a single version without locks. An abort restores the before images.
 * - `read-committed`: each statement takes a new snapshot. A write waits for the previous writer of the row, then
 *   re-evaluates its predicate (as in PostgreSQL).
 * - `snapshot`: the first statement takes the snapshot. If two concurrent transactions write a row, the second one
 *   aborts (Berenson et al. 1995, §4.2).
 * - `ssi`: snapshot isolation that also aborts a transaction in a possible dependency cycle (dependencies.ts).
 * - `2pl`: predicate locks, held until the transaction ends. In a deadlock, the last transaction to wait aborts
 *   (Eswaran et al. 1976).
 * - `serial`: one transaction at a time.
 *
 * Row names are a primary key: an insert waits for other writers of its row, and fails if the row then exists.
 */
import { recordAntiDependencies, wouldCloseCycle } from './dependencies';
import { affects } from './records';
import type { Database, Level, Response, Scan, Table, Transaction, Version } from './records';
import { isRelative, matches, updatedValue } from './statements';
import type { Statement } from './statements';

export const ALREADY_OVER = 'the transaction is over';

type Blocked = { readonly waitsFor: readonly string[] };
type Conflict = Blocked | { readonly abort: string };
type Outcome = Conflict | { readonly rows?: readonly Version[] };

const isSingleVersion = ({ level }: Database): boolean => level === 'none' || level === '2pl' || level === 'serial';

export function openDatabase(level: Level, rows: ReadonlyMap<string, string>): Database {
  const table = new Map([...rows].map(([row, value], i) => [row, { row, value, by: '', position: i, origin: i }]));
  return {
    level,
    snapshots: [new Map(table)],
    table,
    transactions: new Map(),
    antiDependencies: [],
    versionOrder: new Map([...table].map(([row, version]) => [row, [version]])),
    sequence: table.size,
  };
}

/** Returns the newest rows. At a single-version level they include uncommitted writes. */
export function currentTable(db: Database): Table {
  return isSingleVersion(db) ? db.table : db.snapshots.at(-1)!;
}

/**
 * Queues a statement and executes all statements that can run. Returns their responses: none if the statement is
 * blocked, and several if it unblocks other transactions.
 */
export function issue(db: Database, name: string, statement: Statement): readonly Response[] {
  (db.transactions.get(name) ?? begin(db, name)).queue.push(statement);
  const responses: Response[] = [];
  let count: number;
  do {
    count = responses.length;
    for (const tx of db.transactions.values()) runQueue(db, tx, responses);
  } while (responses.length > count);
  return responses;
}

function begin(db: Database, name: string): Transaction {
  const tx: Transaction = {
    name,
    state: 'active',
    abortedByDatabase: false,
    snapshot: 0,
    writes: new Map(),
    locks: new Set(),
    undo: new Map(),
    reads: [],
    scans: [],
    predicates: [],
    queue: [],
    waitsFor: [],
    visibleBeforeWait: undefined,
    queuedFor: undefined,
    committedAt: Infinity,
  };
  db.transactions.set(name, tx);
  return tx;
}

function runQueue(db: Database, tx: Transaction, responses: Response[]): void {
  while (tx.queue.length > 0) {
    const response = respond(db, tx, tx.queue[0]!);
    if (response === undefined) return;
    responses.push(response);
    tx.queue.shift();
  }
}

/** Returns the response to a statement, or undefined if it is blocked. */
function respond(db: Database, tx: Transaction, statement: Statement): Response | undefined {
  if (tx.state !== 'active') return { to: tx.name, aborted: ALREADY_OVER };
  const outcome = execute(db, tx, statement);
  tx.waitsFor = 'waitsFor' in outcome ? outcome.waitsFor : [];
  if ('waitsFor' in outcome) return isDeadlocked(db, tx) ? forceAbort(db, tx, 'deadlock') : undefined;
  tx.queuedFor = undefined;
  return 'abort' in outcome ? forceAbort(db, tx, outcome.abort) : { to: tx.name, ...outcome };
}

/** Whether the transaction is on a cycle of the wait-for graph. */
function isDeadlocked(db: Database, tx: Transaction): boolean {
  const reached = new Set<string>();
  const stack = [...tx.waitsFor];
  for (let name = stack.pop(); name !== undefined; name = stack.pop()) {
    if (reached.has(name)) continue;
    reached.add(name);
    stack.push(...db.transactions.get(name)!.waitsFor);
  }
  return reached.has(tx.name);
}

const otherActive = (db: Database, tx: Transaction): readonly Transaction[] =>
  [...db.transactions.values()].filter((other) => other.state === 'active' && other !== tx);

/** Returns the other active transactions that have written or locked one of these rows. */
const lockHoldersOf = (db: Database, tx: Transaction, rows: readonly string[]): readonly Transaction[] =>
  otherActive(db, tx).filter(({ writes, locks }) => rows.some((row) => writes.has(row) || locks.has(row)));

const namesOf = (versions: readonly Version[]): readonly string[] => versions.map(({ row }) => row);

const blockedBy = (blockers: readonly Transaction[]): Blocked => ({ waitsFor: blockers.map(({ name }) => name) });

/** Blocks while another transaction has locked one of the rows. A released lock goes to the longest waiter. */
function waitForRowLocks(db: Database, tx: Transaction, rows: readonly string[]): Blocked | undefined {
  const holders = lockHoldersOf(db, tx, rows);
  if (holders.length > 0) {
    tx.queuedFor = { rows, ticket: tx.queuedFor?.ticket ?? ++db.sequence };
    return blockedBy(holders);
  }
  const ticket = tx.queuedFor?.ticket ?? Infinity;
  const ahead = otherActive(db, tx).filter(
    (other) =>
      other.queuedFor !== undefined &&
      other.queuedFor.ticket < ticket &&
      other.queuedFor.rows.some((row) => rows.includes(row)) &&
      lockHoldersOf(db, other, other.queuedFor.rows).length === 0,
  );
  return ahead.length > 0 ? blockedBy(ahead) : undefined;
}

function execute(db: Database, tx: Transaction, statement: Statement): Outcome {
  if (db.level === 'serial') {
    const all = [...db.transactions.values()];
    const earlier = all.slice(0, all.indexOf(tx)).filter(({ state }) => state === 'active');
    if (earlier.length > 0) return blockedBy(earlier);
  }
  if (tx.snapshot === 0 || db.level === 'read-committed') tx.snapshot = db.snapshots.length;
  switch (statement.do) {
    case 'read':
      return (statement.forUpdate && db.level !== 'none' ? readForUpdate : read)(db, tx, statement.where);
    case 'insert':
      return insert(db, tx, statement.row, statement.to);
    case 'update':
      return writeMatching(db, tx, statement.where, ({ value }) => ({
        value: updatedValue(value!, statement.to),
        ...(isRelative(statement.to) ? { relative: true } : {}),
      }));
    case 'delete':
      return writeMatching(db, tx, statement.where, () => ({ value: null }));
    case 'commit':
      if (db.level === 'ssi' && wouldCloseCycle(db, tx)) return { abort: 'not serializable' };
      commit(db, tx);
      return {};
    case 'abort':
      abort(db, tx);
      return {};
  }
}

function visibleTable(db: Database, tx: Transaction): Table {
  return isSingleVersion(db) ? db.table : new Map([...db.snapshots[tx.snapshot - 1]!, ...tx.writes]);
}

/** Returns the visible rows that match a predicate. Under 2PL it first waits for conflicting writers. */
function select(db: Database, tx: Transaction, where: string): Blocked | { readonly rows: readonly Version[] } {
  if (db.level === '2pl') {
    const writers = otherActive(db, tx).filter(
      ({ writes, undo, locks }) =>
        [...writes.values()].some((version) => affects(version, where, undo)) ||
        [...locks].some((row) => matches(where, row, db.table.get(row)?.value)),
    );
    if (writers.length > 0) return blockedBy(writers);
  }
  tx.predicates.push(where);
  if (db.level === 'ssi') recordAntiDependencies(db);
  return { rows: matching(visibleTable(db, tx), where) };
}

const matching = (table: Table, where: string): readonly Version[] =>
  [...table.values()].filter(({ row, value }) => matches(where, row, value));

/** Returns the newest rows that a transaction may overwrite: its own, and otherwise the last committed ones. */
const latestTable = (db: Database, tx: Transaction): Table =>
  new Map(isSingleVersion(db) ? db.table : [...db.snapshots.at(-1)!, ...tx.writes]);

function read(db: Database, tx: Transaction, where: string): Outcome {
  const selected = select(db, tx, where);
  if ('waitsFor' in selected) return selected;
  const { rows } = selected;
  const visible = new Map(visibleTable(db, tx));
  const isDirty = ({ by }: Version): boolean => by !== tx.name && by !== '' && !isCommitted(db, by);
  const omitted = [...visible.values()].filter((version) => {
    if (!isDirty(version) || rows.includes(version)) return false;
    const clean = db.versionOrder.get(version.row)!.findLast((each) => !isDirty(each));
    return matches(where, version.row, clean?.value);
  });
  tx.reads.push({ where, rows, visible, dirty: rows.some(isDirty), omitted });
  return selected;
}

/** `SELECT … FOR UPDATE`: waits and aborts like an update, but only locks the rows that it returns. */
function readForUpdate(db: Database, tx: Transaction, where: string): Outcome {
  const selected = selectForWrite(db, tx, where);
  if (!('visible' in selected)) return selected;
  const { rows, visible } = selected;
  const blocked = waitForExclusiveLocks(db, tx, rows);
  if (blocked !== undefined) return blocked;
  for (const { row } of rows) tx.locks.add(row);
  tx.reads.push({ where, rows, visible, dirty: false, omitted: [] });
  return { rows };
}

const isCommitted = (db: Database, name: string): boolean => db.transactions.get(name)!.state === 'committed';

/** Returns the rows that a statement may write or lock, unless a concurrent writer blocks or aborts it. */
function selectForWrite(
  db: Database,
  tx: Transaction,
  where: string,
): Conflict | { readonly rows: readonly Version[]; readonly visible: Table } {
  const selected = select(db, tx, where);
  if ('waitsFor' in selected) return selected;
  const visible = new Map(tx.visibleBeforeWait ?? visibleTable(db, tx));
  let rows = matching(visible, where);
  if (db.level === 'read-committed') {
    // Only the rows that matched before the wait are re-evaluated. Rows that match only now are missed.
    const latest = latestTable(db, tx);
    const successors = rows.map(({ row }) => latest.get(row)!);
    rows = successors.filter(({ row, value, origin }) => value !== null && origin === visible.get(row)!.origin);
    const blocked = waitForRowLocks(db, tx, namesOf(rows));
    tx.visibleBeforeWait = blocked && visible;
    if (blocked !== undefined) return blocked;
    rows = rows.filter(({ row, value }) => matches(where, row, value));
    for (const version of successors) {
      const { row } = version;
      const last = lastVersionOf(db, visible.get(row)!, version);
      visible.set(row, last);
      if (last === version || last.value === null) continue;
      // One transaction deleted the row and inserted it again, which leaves no tombstone. The statement saw its delete.
      const order = db.versionOrder.get(row)!;
      tx.scans.push({ where: row, visible: new Map([[row, order[order.indexOf(last) + 1] ?? version]]) });
    }
  } else if (db.level === 'snapshot' || db.level === 'ssi') {
    const conflict = findWriteConflict(db, tx, rows, where);
    if (conflict !== undefined) return conflict;
  }
  return { rows, visible };
}

/** Executes an update or a delete: replaces each matching row with a version that has this change. */
function writeMatching(
  db: Database,
  tx: Transaction,
  where: string,
  change: (old: Version) => Pick<Version, 'value' | 'relative'>,
): Outcome {
  const selected = selectForWrite(db, tx, where);
  if (!('visible' in selected)) return selected;
  const { rows, visible } = selected;
  const versions = rows.map((old) => ({
    row: old.row,
    by: tx.name,
    position: ++db.sequence,
    origin: old.origin,
    ...change(old),
  }));
  const outcome = write(db, tx, versions, { where, visible });
  // Without row locks, only an empty result can tell the session that the statement found no row.
  return rows.length === 0 && (db.level === 'none' || db.level === 'serial') ? { rows } : outcome;
}

/** Returns the newest version of the row that `old` belongs to: `latest`, unless the row was inserted again. */
function lastVersionOf({ versionOrder }: Database, old: Version, latest: Version): Version {
  if (latest.origin === old.origin) return latest;
  return (
    versionOrder
      .get(old.row)!
      .filter(({ origin }) => origin === old.origin)
      .at(-1) ?? old
  );
}

/** First updater wins. The first row in scan order that has changed or is locked decides between abort and wait. */
function findWriteConflict(
  db: Database,
  tx: Transaction,
  rows: readonly Version[],
  where: string,
): Conflict | undefined {
  const hasChanged = ({ row, by }: Version): boolean => by !== tx.name && hasChangedSinceSnapshot(db, tx, row);
  // The snapshot still has a row that another transaction has deleted, even if this one has inserted the key again.
  const replaced = matching(db.snapshots[tx.snapshot - 1]!, where).filter(hasChanged);
  const first = [...rows, ...replaced]
    .sort((a, b) => a.position - b.position)
    .find((version) => hasChanged(version) || lockHoldersOf(db, tx, [version.row]).length > 0);
  if (first !== undefined && hasChanged(first)) return { abort: 'changed meanwhile' };
  return waitForRowLocks(db, tx, namesOf(rows));
}

/** The uniqueness check uses the newest version of the row, even if the snapshot does not include it. */
function insert(db: Database, tx: Transaction, row: string, value: string): Outcome {
  // A row that is locked but unchanged exists, so the check does not wait for its lock.
  const isOnlyLocked = lockHoldersOf(db, tx, [row]).some(({ writes }) => !writes.has(row));
  const blocked = db.level === 'none' || isOnlyLocked ? undefined : waitForRowLocks(db, tx, [row]);
  if (blocked !== undefined) return blocked;
  const visible = latestTable(db, tx);
  if ((visible.get(row)?.value ?? null) !== null) return { abort: 'duplicate key' };
  if (db.level === 'ssi') tx.predicates.push(row);
  const position = ++db.sequence;
  return write(db, tx, [{ row, value, by: tx.name, position, origin: position }], { where: row, visible });
}

/** Under 2PL, blocks while these versions conflict with the locks of other readers or writers. */
function waitForExclusiveLocks(db: Database, tx: Transaction, versions: readonly Version[]): Blocked | undefined {
  if (db.level !== '2pl') return undefined;
  const readers = otherActive(db, tx).filter(({ predicates }) =>
    versions.some((version) => predicates.some((where) => affects(version, where, db.table))),
  );
  const lockHolders = [...new Set([...lockHoldersOf(db, tx, namesOf(versions)), ...readers])];
  tx.queuedFor = undefined;
  return lockHolders.length > 0 ? blockedBy(lockHolders) : undefined;
}

/** Stores new versions, unless a lock blocks them. */
function write(db: Database, tx: Transaction, versions: readonly Version[], scan: Scan): Outcome {
  const blocked = waitForExclusiveLocks(db, tx, versions);
  if (blocked !== undefined) return blocked;
  tx.scans.push(scan);
  for (const version of versions) {
    const { row } = version;
    if (!tx.undo.has(row)) tx.undo.set(row, db.table.get(row));
    tx.writes.set(row, version);
    db.table.set(row, version);
    if (isSingleVersion(db)) appendToVersionOrder(db, version);
  }
  if (db.level === 'ssi') recordAntiDependencies(db);
  return {};
}

function hasChangedSinceSnapshot({ snapshots }: Database, tx: Transaction, row: string): boolean {
  return snapshots.at(-1)!.get(row) !== snapshots[tx.snapshot - 1]!.get(row);
}

function appendToVersionOrder({ versionOrder }: Database, version: Version): void {
  versionOrder.set(version.row, [...(versionOrder.get(version.row) ?? []), version]);
}

function commit(db: Database, tx: Transaction): void {
  tx.state = 'committed';
  tx.committedAt = db.snapshots.length;
  db.snapshots.push(new Map([...db.snapshots.at(-1)!, ...tx.writes]));
  if (!isSingleVersion(db)) for (const version of tx.writes.values()) appendToVersionOrder(db, version);
}

function abort(db: Database, tx: Transaction): void {
  tx.state = 'aborted';
  tx.waitsFor = [];
  if (!isSingleVersion(db)) return;
  for (const [row, before] of tx.undo) {
    if (before === undefined) db.table.delete(row);
    else db.table.set(row, before);
    const remaining = db.versionOrder.get(row)!.filter(({ by }) => by !== tx.name);
    db.versionOrder.set(row, remaining);
  }
}

function forceAbort(db: Database, tx: Transaction, reason: string): Response {
  abort(db, tx);
  tx.abortedByDatabase = true;
  return { to: tx.name, aborted: reason };
}
