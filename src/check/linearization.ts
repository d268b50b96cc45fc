/**
 * A linearizability verdict with the data needed to display it. On success: the linearization point of each operation.
 * On failure: the operation that cannot be linearized, the order up to it, and the results that would have been valid.
 *
 * Any points that are consistent with the order are valid. We pick the earliest: an operation takes effect once it and
 * all its predecessors have been invoked, which is never after its return.
 */
import type { Plain } from '../base/plain';
import { startCheck } from './check';
import { plainText } from '../base/wording/text';
import type { CheckOptions } from './check';
import type { History, HistoryOperation } from './history';
import { operationText } from './history';
import { historyPrefix } from './object';
import { startSearch } from './search';
import type { Budget, Search } from './search';
import { SPECIFICATIONS, keyOf, stateKey } from './specification';
import { createTransitions } from './transitions';

/** The linearization point of an operation, which is identified by its invoke event. */
export interface LinearizedOperation {
  readonly invoke: number;
  /** The operation takes effect between this event and the next. Non-decreasing; ties keep their list order. */
  readonly after: number;
}

export type Linearization = {
  /** Number of operations that the specification defines, and the names of the others, which were ignored. */
  readonly operations: number;
  readonly others: readonly string[];
} & (
  | { readonly verdict: 'linearizable'; readonly order: readonly LinearizedOperation[] }
  | {
      readonly verdict: 'not-linearizable';
      /** A linearization of the earlier operations on the same object. */
      readonly order: readonly LinearizedOperation[];
      /** Invoke event of the operation that cannot be linearized. */
      readonly unplaced: number;
      /** Display texts: that operation, the last operation in `order`, and the object with its state after `order`. */
      readonly operation: string;
      readonly last?: string;
      readonly object: string;
      readonly state: string;
      /** Results with which the operation could be linearized. Empty if there are none, undefined if unknown. */
      readonly could: readonly Plain[] | undefined;
    }
  /** `stopped`: the user cancelled the check. */
  | { readonly verdict: 'undecided'; readonly states: number; readonly stopped: boolean }
);

export interface LinearizeJob {
  /** Runs up to `maxSteps` steps of about a microsecond each. Returns true once there is a result. */
  advance(maxSteps: number): boolean;
  readonly result: Linearization | undefined;
  /** Returns the result to report if the job is cancelled now. */
  stopped(): Linearization;
}

/** Maximum number of alternative results to try. */
const MAX_CANDIDATES = 24;

export function startLinearizing(history: History, options: CheckOptions): LinearizeJob {
  const check = startCheck(history, options);
  const spec = SPECIFICATIONS[options.specification];
  let alternatives: AlternativesJob | undefined;
  let result: Linearization | undefined;

  return {
    advance(maxSteps) {
      if (result !== undefined) return true;
      if (!check.advance(maxSteps)) return false;
      const found = check.result!;
      const { operations, others, states } = found;
      if (found.verdict === 'linearizable')
        result = { verdict: 'linearizable', operations, others, order: linearizationPoints(found.order) };
      else if (found.verdict === 'undecided')
        result = { verdict: 'undecided', operations, others, states, stopped: false };
      else {
        alternatives ??= startAlternatives(history, found.unplaced, options);
        if (!alternatives.advance(maxSteps)) return false;
        const last = found.order[found.order.length - 1];
        result = {
          verdict: 'not-linearizable',
          operations,
          others,
          order: linearizationPoints(found.order),
          unplaced: found.unplaced.invoke,
          operation: operationText(found.unplaced),
          ...(last === undefined ? {} : { last: operationText(last) }),
          object:
            found.unplaced.key === undefined ? spec.title.replace(/^a /, 'the ') : plainText(found.unplaced.key, 40),
          state: found.state,
          could: alternatives.validResults,
        };
      }
      return true;
    },
    get result() {
      return result;
    },
    stopped: () => ({
      verdict: 'undecided',
      operations: history.length,
      others: [],
      states: check.result?.states ?? 0,
      stopped: true,
    }),
  };
}

/** Returns the earliest linearization points that are consistent with the order. */
function linearizationPoints(order: History): LinearizedOperation[] {
  let after = -1;
  return order.map(({ invoke }) => ({ invoke, after: (after = Math.max(after, invoke)) }));
}

interface AlternativesJob {
  advance(maxSteps: number): boolean;
  readonly validResults: readonly Plain[] | undefined;
}

/** Finds the results with which the operation could be linearized, by trying each on the history up to its return. */
function startAlternatives(
  history: History,
  unplaced: HistoryOperation,
  { specification, maxStates, initial }: CheckOptions,
): AlternativesJob {
  const spec = SPECIFICATIONS[specification];
  const transitions = createTransitions(initial === undefined ? spec : { ...spec, initial });
  const budget: Budget = { max: maxStates, used: 0 };
  const key = keyOf(unplaced);
  const object = historyPrefix(
    history.filter((each) => keyOf(each) === key && Object.hasOwn(spec.operations, each.f)),
    unplaced,
  );
  const pending = [...candidateResults(object, unplaced, transitions.specification.initial)];
  const validResults: Plain[] = [];
  let current: { readonly result: Plain; readonly search: Search } | undefined;
  // Appends can produce lists or strings that no client wrote or read, so the candidates would be incomplete.
  let isExhaustive =
    pending.length <= MAX_CANDIDATES && !object.some(({ f }) => f === 'append') && specification !== 'list';
  if (!isExhaustive) pending.length = 0;
  pending.length = Math.min(pending.length, MAX_CANDIDATES);
  return {
    advance(maxSteps) {
      if (current === undefined) {
        const next = pending.shift();
        if (next === undefined) return true;
        const modified = object.map((each) => (each.invoke === unplaced.invoke ? { ...each, result: next } : each));
        current = { result: next, search: startSearch(modified, transitions, budget) };
      }
      if (!current.search.advance(maxSteps)) return false;
      const { verdict } = current.search.result!;
      if (verdict === 'yes') validResults.push(current.result);
      if (verdict === 'undecided') {
        isExhaustive = false;
        pending.length = 0;
      }
      current = undefined;
      return pending.length === 0;
    },
    get validResults() {
      return isExhaustive ? validResults : undefined;
    },
  };
}

/**
 * Returns the other results that the operation could have: for a read, every written value; none if it has no result.
 */
function candidateResults(object: History, { f, result }: HistoryOperation, initial: Plain): Iterable<Plain> {
  const found = new Map<string, Plain>();
  const add = (value: Plain | undefined): void => {
    if (value !== undefined) found.set(stateKey(value), value);
  };
  if (f === 'cas') {
    if (typeof result === 'boolean') for (const value of [true, false]) add(value);
  } else if (f === 'read' || f === 'get' || f === 'dequeue') {
    add(f === 'dequeue' ? null : initial);
    for (const each of object) {
      if (each.f === 'delete') add(null);
      else if (each.f === 'create') add(each.value ?? each.client);
      else if (each.f === 'cas') add(casTarget(each.value));
      else if (each.f !== f) add(each.value);
      else add(each.result);
    }
  }
  found.delete(stateKey(result ?? null));
  return found.values();
}

function casTarget(value: Plain | undefined): Plain | undefined {
  if (Array.isArray(value)) return value[1] as Plain;
  return value !== null && typeof value === 'object' ? (value as { readonly to?: Plain }).to : undefined;
}
