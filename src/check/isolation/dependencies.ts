/**
 * Infers the order between transactions from their reads and writes: the direct dependencies of Adya, Liskov and
 * O'Neil, "Generalized Isolation Level Definitions", ICDE 2000, recovered as in Kingsbury and Alvaro, "Elle", PVLDB
 * 14(3), 2020. Anomalies that need no cycle search are reported directly.
 */
import type { Plain } from '../../base/plain';
import { plainText } from '../../base/wording/text';
import { stateKey } from '../specification';
import type { Transaction } from './transactions';

export type TransactionModel = 'list-append' | 'rw-register';
export const TRANSACTION_MODELS: readonly TransactionModel[] = ['list-append', 'rw-register'];

/** `ww`: wrote the next version. `wr`: read the other's write. `rw`: overwrote the version that the other read. */
export type Dependency = 'ww' | 'wr' | 'rw';
export interface Edge {
  readonly from: number;
  readonly to: number;
  readonly kind: Dependency;
  /** Explanation of the edge, e.g. `x: read before 8 was there`. */
  readonly why: string;
}

/** An anomaly that is evident from one or two transactions, without a cycle search. */
export interface DirectAnomaly {
  readonly anomaly: 'G1a' | 'G1b' | 'internal' | 'incompatible-order' | 'lost-update';
  readonly transactions: readonly number[];
  readonly why: string;
}

export interface Dependencies {
  readonly edges: readonly Edge[];
  readonly directAnomalies: readonly DirectAnomaly[];
}

export function dependenciesIn(transactions: readonly Transaction[], model: TransactionModel): Dependencies {
  const edges: Edge[] = [];
  const directAnomalies: DirectAnomaly[] = [];
  const writers = writersIn(transactions);
  const link = (from: number | undefined, to: number | undefined, kind: Dependency, why: string): void => {
    if (
      from !== undefined &&
      to !== undefined &&
      from !== to &&
      mayHaveCommitted(transactions[from]!) &&
      mayHaveCommitted(transactions[to]!)
    )
      edges.push({ from, to, kind, why });
  };
  const reads =
    model === 'list-append' ? listReads(transactions, directAnomalies) : registerReads(transactions, directAnomalies);
  for (const { txn, key, value } of reads) {
    const writer = writers.get(`${key} ${stateKey(value)}`);
    if (writer === undefined || writer.txn === txn) continue;
    const description = `${shortKey(key)}: read ${plainText(value, 30)}`;
    if (transactions[writer.txn]!.status === 'fail')
      directAnomalies.push({
        anomaly: 'G1a',
        transactions: [writer.txn, txn],
        why: `${description}, which was written by a transaction that failed`,
      });
    else if (!writer.isLast)
      directAnomalies.push({
        anomaly: 'G1b',
        transactions: [writer.txn, txn],
        why: `${description}, which its writer then replaced`,
      });
    link(writer.txn, txn, 'wr', description);
  }
  if (model === 'list-append') linkLists(transactions, reads, writers, link, directAnomalies);
  else linkRegisters(transactions, reads, writers, link, directAnomalies);
  return { edges, directAnomalies };
}

interface Writer {
  readonly txn: number;
  /** Whether this is the transaction's last write to the key. */
  isLast: boolean;
}
type Writers = ReadonlyMap<string, Writer>;

interface Read {
  readonly txn: number;
  readonly key: string;
  /** The value read from other transactions. For a list, the last element that the reader did not append itself. */
  readonly value: Plain;
  /** The whole list, including the transaction's own appends. */
  readonly list: readonly Plain[];
}
type Link = (from: number | undefined, to: number | undefined, kind: Dependency, why: string) => void;

/** A failed transaction had no effect; one with an unknown outcome may have committed. */
function mayHaveCommitted({ status }: Transaction): boolean {
  return status !== 'fail';
}

function writersIn(transactions: readonly Transaction[]): Writers {
  const writers = new Map<string, Writer>();
  transactions.forEach(({ steps }, txn) => {
    const last = new Map<string, Writer>();
    for (const { f, key, value } of steps) {
      if (f === 'r') continue;
      const before = last.get(key);
      if (before !== undefined) before.isLast = false;
      const writer: Writer = { txn, isLast: true };
      last.set(key, writer);
      writers.set(`${key} ${stateKey(value)}`, writer);
    }
  });
  return writers;
}

function listReads(transactions: readonly Transaction[], directAnomalies: DirectAnomaly[]): Read[] {
  return transactions.flatMap(({ steps, status }, txn) => {
    const own = new Map<string, Plain[]>();
    return steps.flatMap(({ f, key, value }): readonly Read[] => {
      const ownAppends = own.get(key) ?? [];
      if (f !== 'r') {
        own.set(key, [...ownAppends, value]);
        return [];
      }
      if (status !== 'ok') return [];
      const list = Array.isArray(value) ? (value as readonly Plain[]) : [];
      const others = list.slice(0, list.length - ownAppends.length);
      if (stateKey(list.slice(others.length)) !== stateKey(ownAppends))
        directAnomalies.push({
          anomaly: 'internal',
          transactions: [txn],
          why: `${shortKey(key)}: read ${plainText(list, 60)} after it had appended ${plainText(ownAppends, 60)}`,
        });
      return [{ txn, key, value: others.at(-1) ?? null, list }];
    });
  });
}

function registerReads(transactions: readonly Transaction[], directAnomalies: DirectAnomaly[]): Read[] {
  return transactions.flatMap(({ steps, status }, txn) => {
    const own = new Map<string, Plain>();
    return steps.flatMap(({ f, key, value }): readonly Read[] => {
      const ownWrite = own.get(key);
      if (f !== 'r') own.set(key, value);
      if (f !== 'r' || status !== 'ok') return [];
      if (ownWrite === undefined) return [{ txn, key, value, list: [] }];
      if (stateKey(ownWrite) !== stateKey(value))
        directAnomalies.push({
          anomaly: 'internal',
          transactions: [txn],
          why: `${shortKey(key)}: read ${plainText(value, 30)} after it had written ${plainText(ownWrite, 30)}`,
        });
      return [];
    });
  });
}

/**
 * Adds the edges for list-append. The longest read gives the version order, every other read must be a prefix of it,
 * and elements that were never read come last.
 */
function linkLists(
  transactions: readonly Transaction[],
  reads: readonly Read[],
  writers: Writers,
  link: Link,
  directAnomalies: DirectAnomaly[],
): void {
  const longest = new Map<string, Read>();
  for (const read of reads)
    if (read.list.length > (longest.get(read.key)?.list.length ?? -1)) longest.set(read.key, read);
  const unread = new Map<string, Plain[]>();
  const observed = new Map([...longest].map(([key, { list }]) => [key, new Set(list.map(stateKey))]));
  for (const { steps, status } of transactions) {
    for (const { f, key, value } of steps)
      if (f === 'append' && status === 'ok' && observed.get(key)?.has(stateKey(value)) !== true)
        unread.set(key, [...(unread.get(key) ?? []), value]);
  }
  const writerOf = (key: string, value: Plain | undefined): number | undefined =>
    value === undefined ? undefined : writers.get(`${key} ${stateKey(value)}`)?.txn;
  for (const [key, { list }] of longest) {
    list.forEach((value, i) =>
      link(
        writerOf(key, list[i - 1]),
        writerOf(key, value),
        'ww',
        `${shortKey(key)}: appended ${plainText(value, 30)} behind ${plainText(list[i - 1] ?? null, 30)}`,
      ),
    );
    for (const value of unread.get(key) ?? [])
      link(
        writerOf(key, list.at(-1)),
        writerOf(key, value),
        'ww',
        `${shortKey(key)}: appended ${plainText(value, 30)} later`,
      );
  }
  for (const { txn, key, list } of reads) {
    const whole = longest.get(key)!;
    if (list.some((value, i) => stateKey(value) !== stateKey(whole.list[i]!))) {
      directAnomalies.push({
        anomaly: 'incompatible-order',
        transactions: [whole.txn, txn],
        why: `${shortKey(key)}: one read ${plainText(whole.list, 60)}, another ${plainText(list, 60)}`,
      });
      continue;
    }
    const next = list.length < whole.list.length ? [whole.list[list.length]!] : (unread.get(key) ?? []);
    for (const value of next)
      link(txn, writerOf(key, value), 'rw', `${shortKey(key)}: read before ${plainText(value, 30)} was there`);
  }
}

/**
 * Adds the edges for registers. Their version order is only partly known: the initial value comes first, and a value
 * that a transaction read precedes the value that it then wrote.
 */
function linkRegisters(
  transactions: readonly Transaction[],
  reads: readonly Read[],
  writers: Writers,
  link: Link,
  directAnomalies: DirectAnomaly[],
): void {
  /** For each version, the transaction that read and then overwrote it. */
  const updaters = new Map<string, number>();
  const readers = new Map<string, number[]>();
  for (const { txn, key, value } of reads) {
    const id = `${key} ${stateKey(value)}`;
    readers.set(id, [...(readers.get(id) ?? []), txn]);
  }
  const replace = (key: string, old: Plain, txn: number, value: Plain): void => {
    const id = `${key} ${stateKey(old)}`;
    link(writers.get(id)?.txn, txn, 'ww', `${shortKey(key)}: wrote ${plainText(value, 30)} over ${plainText(old, 30)}`);
    for (const reader of readers.get(id) ?? [])
      link(reader, txn, 'rw', `${shortKey(key)}: read ${plainText(old, 30)} before ${plainText(value, 30)} was there`);
  };
  transactions.forEach(({ steps, status }, txn) => {
    const seen = new Map<string, Plain>([]);
    for (const { f, key, value } of steps) {
      if (f === 'r') {
        if (status === 'ok') seen.set(key, value);
        continue;
      }
      const before = seen.get(key);
      if (before !== undefined) {
        const id = `${key} ${stateKey(before)}`;
        const other = updaters.get(id);
        if (status === 'ok' && other !== undefined && other !== txn)
          directAnomalies.push({
            anomaly: 'lost-update',
            transactions: [other, txn],
            why: `${shortKey(key)}: both read ${plainText(before, 30)} and wrote over it`,
          });
        if (status === 'ok') updaters.set(id, txn);
        replace(key, before, txn, value);
      }
      if (before !== null) replace(key, null, txn, value);
      seen.set(key, value);
    }
  });
}

function shortKey(key: string): string {
  return key.replace(/^"(.*)"$/, '$1').slice(0, 40);
}
