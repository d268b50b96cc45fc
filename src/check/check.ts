/**
 * Linearizability checker. Objects with different keys are checked independently, which keeps the search small: a
 * history is linearizable if and only if the history of each object is (locality: Herlihy and Wing 1990, §3.3 theorem
 * 1; for the keys of one store, Horn and Kroening, "Faster Linearizability Checking via P-Compositionality", FORTE
 * 2015).
 */
import type { Plain } from '../base/plain';
import { countText } from '../base/wording/count';
import { plainText } from '../base/wording/text';
import { operationText } from './history';
import type { History, HistoryOperation } from './history';
import { startFirstViolationSearch } from './object';
import type { FirstViolationJob, FailedSearch } from './object';
import { startSearch } from './search';
import type { Budget, Search } from './search';
import { SPECIFICATIONS, stateKey } from './specification';
import type { SpecificationId } from './specification';
import { createTransitions } from './transitions';

export interface CheckOptions {
  readonly specification: SpecificationId;
  /** Maximum number of states to cache (a few hundred bytes each). Beyond that, the verdict is undecided. */
  readonly maxStates: number;
  /** Initial value of every object. Overrides the default of the specification. */
  readonly initial?: Plain;
  /** On failure, report any operation that cannot be linearized instead of the first. This saves most of the work. */
  readonly verdictOnly?: true;
}

export type CheckResult = Counts &
  (
    | {
        readonly verdict: 'linearizable';
        /** All operations that took effect, in an order that is consistent with every result. */
        readonly order: History;
      }
    | {
        readonly verdict: 'not-linearizable';
        /**
         * The first operation whose return cannot be linearized; the history before that return is linearizable. For
         * very hard histories, this may be a nearby operation instead.
         */
        readonly unplaced: HistoryOperation;
        /** A linearization of the earlier operations on the same object. */
        readonly order: History;
        /** Description of the object's state after `order`. */
        readonly state: string;
      }
    | { readonly verdict: 'undecided' }
  );

interface Counts {
  /** Number of operations that the specification defines. */
  readonly operations: number;
  /** Distinct names of the remaining operations, which were ignored. */
  readonly others: readonly string[];
  /** Number of visited pairs of an operation set and a state. */
  readonly states: number;
}

export interface CheckJob {
  /** Runs up to `maxSteps` steps of about a microsecond each. Returns true once there is a result. */
  advance(maxSteps: number): boolean;
  readonly result: CheckResult | undefined;
}

/** Number of steps that each object gets in the first round. It doubles with every round. */
const INITIAL_QUANTUM = 2_000;

/**
 * Starts a check that the caller can run in slices or abandon. Objects are scheduled round-robin, shortest history
 * first, so a violation in one object is found even if other objects are hard to check.
 */
export function startCheck(
  history: History,
  { specification, maxStates, initial, verdictOnly }: CheckOptions,
): CheckJob {
  const spec = SPECIFICATIONS[specification];
  const supported = history.filter(({ f }) => Object.hasOwn(spec.operations, f));
  const others = [...new Set(history.flatMap(({ f }) => (Object.hasOwn(spec.operations, f) ? [] : [f])))];
  const transitions = createTransitions(initial === undefined ? spec : { ...spec, initial });
  const budget: Budget = { max: maxStates, used: 0 };
  const objects = groupByKey(supported);
  const orders: History[] = [];
  let round: { readonly object: History; readonly search?: Search }[] = objects
    .map((object) => ({ object }))
    .sort((a, b) => a.object.length - b.object.length);
  let next: typeof round = [];
  let quantum = INITIAL_QUANTUM;
  let stepsLeft = quantum;
  let violationJob: FirstViolationJob | undefined;
  let result: CheckResult | undefined;

  return {
    advance(maxSteps) {
      if (result === undefined) {
        const outcome =
          violationJob === undefined
            ? advanceSearches(maxSteps)
            : violationJob.advance(maxSteps)
              ? violationResult(violationJob.violation)
              : undefined;
        if (outcome !== undefined) result = { ...outcome, operations: supported.length, others, states: budget.used };
      }
      return result !== undefined;
    },
    get result() {
      return result;
    },
  };

  function advanceSearches(maxSteps: number) {
    if (round.length === 0) {
      if (next.length === 0) return { verdict: 'linearizable', order: mergeOrders(orders) } as const;
      [round, next, quantum] = [next, [], quantum * 2];
      stepsLeft = quantum;
    }
    const { object, search = startSearch(object, transitions, budget) } = round[0]!;
    const steps = Math.min(stepsLeft, maxSteps);
    stepsLeft -= steps;
    if (!search.advance(steps)) {
      round[0] = { object, search };
      if (stepsLeft > 0) return undefined;
      next.push(round.shift()!);
      stepsLeft = quantum;
      return undefined;
    }
    round.shift();
    stepsLeft = quantum;
    const outcome = search.result!;
    if (outcome.verdict === 'undecided') return outcome;
    if (outcome.verdict === 'yes') orders.push(outcome.order);
    else if (verdictOnly) return violationResult(outcome);
    else
      violationJob = startFirstViolationSearch(
        object,
        outcome,
        [...round, ...next].map((each) => each.object),
        transitions,
        budget,
      );
    return undefined;
  }

  function violationResult({ unplaced, order, state }: FailedSearch) {
    return { verdict: 'not-linearizable', unplaced, order, state: spec.describeState(state) } as const;
  }
}

/** Runs a check to completion. */
export function check(history: History, options: CheckOptions): CheckResult {
  const job = startCheck(history, options);
  while (!job.advance(100_000));
  return job.result!;
}

/** Describes the result, e.g. `bob: read → 1 has no place: after alice: write(2) it holds 2`. */
export function resultText(result: CheckResult): string {
  const { verdict, operations, states } = result;
  if (verdict === 'linearizable') return `${countText(operations, 'operation')} explained by one order`;
  if (verdict === 'undecided') return `undecided after ${states} states`;
  const { unplaced, order, state } = result;
  const last = order.at(-1);
  const object = unplaced.key === undefined ? 'it' : plainText(unplaced.key, 40);
  const after = last === undefined ? `at the start ${object}` : `after ${operationText(last)}, ${object}`;
  return `${operationText(unplaced)} has no place: ${after} ${state}`;
}

/** Splits a history by object, in order of first occurrence. */
function groupByKey(history: History): History[] {
  const parts = new Map<string, HistoryOperation[]>();
  for (const operation of history) {
    const key = operation.key === undefined ? '' : stateKey(operation.key);
    const part = parts.get(key);
    if (part === undefined) parts.set(key, [operation]);
    else part.push(operation);
  }
  return [...parts.values()];
}

/**
 * Merges the linearizations of all objects into one order. Each operation takes effect as early as possible: once it
 * and all its predecessors in its object's order have been invoked. That is before its return, so real-time order is
 * preserved.
 */
function mergeOrders(orders: readonly History[]): History {
  const placed = orders.flatMap((order) => {
    let earliest = -1;
    return order.map((operation) => ({ operation, soonest: (earliest = Math.max(earliest, operation.invoke)) }));
  });
  return placed.sort((a, b) => a.soonest - b.soonest).map(({ operation }) => operation);
}
