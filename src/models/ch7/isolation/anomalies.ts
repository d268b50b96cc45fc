/**
 * Detects isolation anomalies from the reads and writes of the transactions, at any isolation level. The names are from
 * Berenson et al. (1995). The codes in the summaries are from Adya, Liskov and O’Neil (ICDE 2000) and from Hermitage.
 */
import type { Finding } from '../../../kernel/api/model';
import { affects } from './records';
import type { Database, Read, Transaction, Version } from './records';

export const ANOMALIES = {
  'dirty-write': {
    summary: 'Two transactions that write the same rows write them in the same order. The anomaly’s code is G0.',
    see: 'ch7/isolation#dirty-writes',
    find: dirtyWrite,
  },
  'dirty-read': {
    summary: 'No read returns an uncommitted write, or misses a row because of one. The anomaly’s code is G1.',
    see: 'ch7/isolation#dirty-reads',
    find: dirtyRead,
  },
  'read-skew': {
    summary:
      'No transaction reads one row from before another transaction and a second row from after it. The anomaly’s code is G-single.',
    see: 'ch7/isolation#read-skew',
    find: readSkew,
  },
  'lost-update': {
    summary: 'No transaction overwrites a change that was committed after it read the row. The anomaly’s code is P4.',
    see: 'ch7/isolation#lost-updates',
    find: lostUpdate,
  },
  phantom: {
    summary: 'A repeated search in one transaction returns no new rows. The anomaly’s code is PMP.',
    see: 'ch7/isolation#phantoms',
    find: phantom,
  },
  'write-skew': {
    summary:
      'Two transactions do not both commit if each reads the old version of data that the other changes. The anomaly’s code is G2.',
    see: 'ch7/isolation#write-skew',
    find: writeSkew,
  },
} as const;
export type Anomaly = keyof typeof ANOMALIES;

/** A description of the first occurrence of an anomaly, or undefined if there is none. */
type Occurrence = Omit<Finding, 'events'> | undefined;

const committed = (db: Database): readonly Transaction[] =>
  [...db.transactions.values()].filter(({ state }) => state === 'committed');
const notAborted = (db: Database): readonly Transaction[] =>
  [...db.transactions.values()].filter(({ state }) => state !== 'aborted');

/** Tests each candidate against every other committed transaction. */
function findInPairs(
  db: Database,
  candidates: readonly Transaction[],
  find: (tx: Transaction, other: Transaction) => Occurrence,
): Occurrence {
  const others = committed(db);
  for (const tx of candidates) {
    for (const other of others) {
      const occurrence = tx === other ? undefined : find(tx, other);
      if (occurrence !== undefined) return occurrence;
    }
  }
  return undefined;
}

/** Whether `one` is before `other` in the version order of a row. A missing or rolled-back version is before all. */
function precedes(db: Database, row: string, one: Version | undefined, other: Version | undefined): boolean {
  const order: readonly (Version | undefined)[] = db.versionOrder.get(row) ?? [];
  return order.indexOf(one) < order.indexOf(other);
}

/** Whether a read saw an older version of a row than the one that `writer` wrote. */
function missedWrite(db: Database, read: Read, row: string, writer: Transaction): boolean {
  return precedes(db, row, read.visible.get(row), writer.writes.get(row));
}

function dirtyWrite(db: Database): Occurrence {
  return findInPairs(db, committed(db), (tx, other) => {
    const commonRows = [...tx.writes.keys()].filter((row) => other.writes.has(row));
    const otherWins = (row: string): boolean => precedes(db, row, tx.writes.get(row), other.writes.get(row));
    const [lost, won] = [commonRows.find(otherWins), commonRows.find((row) => !otherWins(row))];
    if (lost === undefined || won === undefined) return undefined;
    return {
      detail: `${lost} is as ${other.name} left it, and ${won} as ${tx.name} did`,
      text: `${lost} is stored as ${other.name} wrote it, but ${won} as ${tx.name} did`,
    };
  });
}

function dirtyRead(db: Database): Occurrence {
  for (const tx of db.transactions.values()) {
    const read = tx.reads.find(({ dirty, omitted }) => dirty || omitted.length > 0);
    if (read === undefined) continue;
    if (!read.dirty) {
      const { row, value, by } = read.omitted[0]!;
      return {
        detail: `${tx.name} misses ${row} because of an uncommitted ${value === null ? 'delete' : 'update'} by ${by}`,
      };
    }
    const rows = read.rows.map(({ row, value }) => `${row} = ${String(value)}`);
    const detail = `${tx.name} reads ${rows.join(', ')}, which was not committed`;
    // The client may never receive the response.
    return {
      detail,
      text: `the database sends uncommitted data to ${tx.name}: ${rows.join(', ')}`,
      transcript: detail,
    };
  }
  return undefined;
}

function readSkew(db: Database): Occurrence {
  return findInPairs(db, notAborted(db), (reader, writer) => {
    const rowsRead = reader.reads.flatMap((read) =>
      read.rows
        .filter(({ row }) => writer.writes.has(row) && !reader.writes.has(row))
        .map(({ row }) => ({ row, isStale: missedWrite(db, read, row, writer) })),
    );
    const [stale, fresh] = [rowsRead.find(({ isStale }) => isStale), rowsRead.find(({ isStale }) => !isStale)];
    if (stale === undefined || fresh === undefined) return undefined;
    const detail = `${reader.name} reads ${stale.row} from before ${writer.name}, and ${fresh.row} from after it`;
    return {
      detail,
      text: `${reader.name} reads ${stale.row} from before the commit of ${writer.name}, and ${fresh.row} from after it`,
      transcript: detail,
    };
  });
}

function lostUpdate(db: Database): Occurrence {
  return findInPairs(db, committed(db), (tx, other) => {
    for (const [row, version] of tx.writes) {
      if (version.relative || !other.writes.has(row)) continue;
      const lastRead = tx.reads
        .filter(({ rows }) => rows.some((each) => each.row === row && each.by !== tx.name))
        .at(-1);
      if (lastRead === undefined) continue;
      if (missedWrite(db, lastRead, row, other) && precedes(db, row, other.writes.get(row), version))
        return {
          detail: `${tx.name} overwrites ${row} and has not seen what ${other.name} made of it`,
          text: `${tx.name} overwrites ${row} without reading the update that ${other.name} committed`,
        };
    }
    return undefined;
  });
}

function phantom(db: Database): Occurrence {
  for (const tx of notAborted(db)) {
    for (const [i, read] of tx.reads.entries()) {
      const reread = tx.reads.slice(i + 1).find(({ where }) => where === read.where);
      const newRow = reread?.rows.find(({ row, by }) => by !== tx.name && !read.rows.some((each) => each.row === row));
      if (newRow !== undefined)
        return {
          detail: `${tx.name} looks again, and there is ${newRow.row}`,
          text: `${tx.name} repeats the search and finds the new row ${newRow.row}`,
        };
    }
  }
  return undefined;
}

function writeSkew(db: Database): Occurrence {
  const hasAntiDependency = (reader: Transaction, writer: Transaction): boolean =>
    reader.reads.some((read) =>
      [...writer.writes.values()].some(
        (version) => missedWrite(db, read, version.row, writer) && affects(version, read.where, read.visible),
      ),
    );
  return findInPairs(db, committed(db), (tx, other) => {
    const haveDisjointWrites = ![...tx.writes.keys()].some((row) => other.writes.has(row));
    return haveDisjointWrites && hasAntiDependency(tx, other) && hasAntiDependency(other, tx)
      ? { detail: `neither ${tx.name} nor ${other.name} has seen what the other wrote` }
      : undefined;
  });
}
