/** Determines the strongest isolation level that a history satisfies, and the anomalies that violate the others. */
import { countText } from '../../base/wording/count';
import type { History } from '../history';
import { findDependencyCycles } from './cycles';
import type { CycleClass } from './cycles';
import { dependenciesIn } from './dependencies';
import type { DirectAnomaly, TransactionModel } from './dependencies';
import { transactionsIn } from './transactions';

/** Isolation levels from weakest to strongest, each with the anomalies that it is the first to forbid. */
const LEVELS = {
  'read-uncommitted': ['G0', 'incompatible-order'],
  'read-committed': ['G1a', 'G1b', 'G1c', 'internal'],
  snapshot: ['lost-update', 'G-single'],
  serializable: ['G2'],
} as const satisfies { readonly [level: string]: readonly (CycleClass | DirectAnomaly['anomaly'])[] };
export type IsolationLevel = keyof typeof LEVELS;
export const LEVEL_IDS = Object.keys(LEVELS) as readonly IsolationLevel[];

export const LEVEL_TITLES: { readonly [level in IsolationLevel]: string } = {
  'read-uncommitted': 'read uncommitted',
  'read-committed': 'read committed',
  snapshot: 'snapshot isolation',
  serializable: 'serializability',
};

export interface Anomaly {
  readonly id: CycleClass | DirectAnomaly['anomaly'];
  /** The weakest level that forbids it. */
  readonly level: IsolationLevel;
  /** The transactions involved, in cycle order if there is a cycle, each with the reason that it precedes the next. */
  readonly steps: readonly { readonly invoke: number; readonly words: string; readonly why: string }[];
}

export interface IsolationResult {
  readonly transactions: number;
  /** The strongest level that the history satisfies, or undefined if there is none. */
  readonly keeps: IsolationLevel | undefined;
  /** At most one anomaly of each kind, ordered from the weakest level to the strongest. */
  readonly anomalies: readonly Anomaly[];
}

/** Checks a history of transactions. If no model is given, it is inferred from the writes. */
export function checkIsolation(history: History, requestedModel?: TransactionModel): IsolationResult {
  const transactions = transactionsIn(history);
  const model =
    requestedModel ??
    (transactions.some(({ steps }) => steps.some(({ f }) => f === 'append')) ? 'list-append' : 'rw-register');
  const { edges, directAnomalies } = dependenciesIn(transactions, model);
  const toStep = (txn: number, why: string) => ({
    invoke: transactions[txn]!.invoke,
    words: transactions[txn]!.label,
    why,
  });
  const firstOfEachKind = directAnomalies.filter(
    ({ anomaly }, i) => directAnomalies.findIndex((other) => other.anomaly === anomaly) === i,
  );
  const anomalies: Anomaly[] = [
    ...firstOfEachKind.map((direct) => ({
      id: direct.anomaly,
      level: levelOf(direct.anomaly),
      steps: direct.transactions.map((txn, i) => toStep(txn, i === direct.transactions.length - 1 ? direct.why : '')),
    })),
    ...findDependencyCycles(transactions.length, edges).map((cycle) => ({
      id: cycle.anomaly,
      level: levelOf(cycle.anomaly),
      steps: cycle.edges.map(({ from, kind, why }) => toStep(from, `${kind} ${why}`)),
    })),
  ].sort((a, b) => LEVEL_IDS.indexOf(a.level) - LEVEL_IDS.indexOf(b.level));
  const weakest = anomalies[0] === undefined ? LEVEL_IDS.length : LEVEL_IDS.indexOf(anomalies[0].level);
  return { transactions: transactions.length, keeps: LEVEL_IDS[weakest - 1], anomalies };
}

/** Returns the most severe anomaly that violates the level, or undefined if the level is satisfied. */
export function anomalyAt({ anomalies }: IsolationResult, level: IsolationLevel): Anomaly | undefined {
  return anomalies.find((each) => LEVEL_IDS.indexOf(each.level) <= LEVEL_IDS.indexOf(level));
}

/** `G2: anna: txn(…) rw ben: read …` */
export function isolationText({ transactions }: IsolationResult, anomaly: Anomaly | undefined): string {
  if (anomaly === undefined) return countText(transactions, 'transaction');
  const { id, steps } = anomaly;
  return `${id}: ${steps.map(({ words, why }) => (why === '' ? words : `${words}, ${why}`)).join('; ')}`;
}

function levelOf(anomaly: Anomaly['id']): IsolationLevel {
  return LEVEL_IDS.find((level) => (LEVELS[level] as readonly string[]).includes(anomaly))!;
}
