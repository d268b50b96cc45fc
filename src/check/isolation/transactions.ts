/**
 * Extracts transactions in the format of Jepsen and Maelstrom: `txn` operations whose value is a list of `[append, x,
 * 1]`, `[w, x, 1]` and `[r, x, null]`, and whose result is the same list with the reads filled in.
 */
import type { Plain } from '../../base/plain';
import type { OperationStatus } from '../../kernel/event';
import { operationText } from '../history';
import type { History } from '../history';
import { stateKey } from '../specification';

export interface Transaction {
  readonly invoke: number;
  readonly status: OperationStatus;
  readonly steps: readonly Step[];
  /** Display text, e.g. `process 3: txn([[append, 8, 1], [r, 9, null]])`. */
  readonly label: string;
}
interface Step {
  readonly f: 'append' | 'w' | 'r';
  readonly key: string;
  readonly value: Plain;
}

export const TRANSACTION = 'txn';

/** Whether the model's clients run transactions, so that an isolation level can be checked. */
export function hasTransactions({ operations }: { readonly operations: object }): boolean {
  return Object.hasOwn(operations, TRANSACTION);
}

/** Includes failed transactions, because another transaction may have read their writes. */
export function transactionsIn(history: History): readonly Transaction[] {
  return history.flatMap((operation): Transaction[] => {
    const { f, value, result, status, invoke } = operation;
    const steps =
      f === TRANSACTION
        ? stepsIn(status === 'ok' && Array.isArray(result) ? (result as readonly Plain[]) : value)
        : undefined;
    return steps === undefined
      ? []
      : [
          {
            invoke,
            status,
            steps,
            label: operationText({
              ...operation,
              ...(status === 'ok' && result !== undefined ? { value: result, result: undefined as never } : {}),
            }),
          },
        ];
  });
}

function stepsIn(value: Plain | undefined): readonly Step[] | undefined {
  if (!Array.isArray(value)) return undefined;
  return (value as readonly Plain[]).flatMap((item): readonly Step[] => {
    if (!Array.isArray(item)) return [];
    const [f, key = null, argument = null] = item as readonly Plain[];
    return f === 'append' || f === 'w' || f === 'r' ? [{ f, key: stateKey(key), value: argument }] : [];
  });
}
