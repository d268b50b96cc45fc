/** The consistency properties that a scenario names. A checker decides them from the history, so they have no events. */
import { FAILURE_WORDS } from '../scenario/run/failure-words';
import type { FailureWords } from '../scenario/run/failure-words';
import { judge } from '../scenario/run/expect';
import { findNotLinearizable, linearizabilityCheckOf } from '../scenario/run/not-linearizable';
import type { Expectation, Scenario } from '../scenario/scenario';
import { MAX_CHECK_STATES } from '../scenario/schema/limits';
import type { Trace } from '../trace/trace';

export interface Checker extends FailureWords {
  readonly id: string;
  /** The violation, in general terms. */
  readonly text: string;
  /** The expectations that the property holds, and that it does not. A check can leave both unmet. */
  readonly holds: Expectation;
  readonly fails: Expectation;
}

interface Finding {
  readonly event: number;
  readonly text: string;
  readonly evidence?: readonly number[];
}

export const LINEARIZABLE = 'linearizable';
/** The checkers would take too long on a run with more events. */
export const MAX_CHECKED_EVENTS = 50_000;

/** Returns one checker per property, in the order of `expect`. */
export function checkersOf(scenario: Scenario): Checker[] {
  const named = [...scenario.expect, linearizabilityCheckOf(scenario)].flatMap(
    (each) => (each && checkerOf(each)) ?? [],
  );
  return named.filter(({ id }, k) => named.findIndex((other) => other.id === id) === k);
}

/** Returns undefined if the property holds, or if the check reaches its limit. */
export function findingOf({ text, fails }: Checker, trace: Trace): Finding | undefined {
  if (fails.kind === 'notLinearizable') return findNotLinearizable(fails, trace, MAX_CHECK_STATES);
  const [verdict] = judge([fails], trace);
  return verdict!.ok ? { event: verdict!.event < 0 ? trace.length - 1 : verdict!.event, text } : undefined;
}

/** Returns false also if the check reaches its limit. */
export function isProven({ holds }: Checker, trace: Trace): boolean {
  return trace.length <= MAX_CHECKED_EVENTS && judge([holds], trace)[0]!.ok;
}

export function checkerOf(each: Expectation): Checker | undefined {
  switch (each.kind) {
    case 'linearizable':
    case 'notLinearizable':
      return {
        id: LINEARIZABLE,
        ...FAILURE_WORDS.linearizable,
        text: 'the history is not linearizable',
        holds: { ...each, kind: 'linearizable' },
        fails: { ...each, kind: 'notLinearizable' },
      };
    case 'session':
    case 'notSession':
      return {
        id: each.guarantee,
        ...FAILURE_WORDS[each.guarantee],
        text: `the history violates ${each.guarantee}`,
        holds: { ...each, kind: 'session' },
        fails: { ...each, kind: 'notSession' },
      };
    case 'isolation':
    case 'notIsolation':
      return {
        id: each.level,
        ...FAILURE_WORDS[each.level],
        text: `the transactions violate the isolation level ${each.level}`,
        holds: { ...each, kind: 'isolation' },
        fails: { ...each, kind: 'notIsolation' },
      };
    default:
      return undefined;
  }
}
