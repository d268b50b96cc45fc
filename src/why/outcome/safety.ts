/** Selects the most important fact about the violations of a run, compared with an earlier run if any. */
import { reachesLimit } from '../../trace/run-limit';
import type { FaultSpec } from '../../kernel/api/spec';
import type { FaultEnd } from '../../scenario/run/faults-ended';
import { milestonesOf } from '../../scenario/run/milestones';
import type { Milestones } from '../../scenario/run/milestones';
import type { Scenario } from '../../scenario/scenario';
import { recoveriesOf } from '../../trace/lesson';
import type { Sentence } from '../../trace/sentence';
import type { EventDetails, Trace } from '../../trace/trace';
import { LINEARIZABLE, checkersOf, isProven } from '../checkers';
import type { Checker } from '../checkers';
import type { CounterExperiment, Recurrence } from '../counter-experiment';
import { violationsIn } from '../property';
import type { Violation } from '../property';
import { hasSameProtocol, isCircumstantial } from './change';

export interface ObservedRun {
  readonly scenario: Scenario;
  readonly trace: Trace;
  /** The result of `continuedMilestones`. */
  readonly longer: Milestones | undefined;
  /** The kind of the verdict, for a scenario whose written texts were removed. */
  readonly writtenKind?: Sentence['kind'] | undefined;
}

/** A violation in the drawn run. */
export interface DrawnViolation {
  /** `fewer`: another violation is gone. `present`: there is no earlier run, or it ends before this violation. */
  readonly kind: 'new' | 'still' | 'fewer' | 'present';
  readonly text: string;
  readonly event: number;
  readonly faultEnd: FaultEnd | undefined;
  /** For `fewer`: the id of the violation that is gone. */
  readonly goneId?: string;
}

/** A violation that only the earlier run has. */
export interface GoneViolation {
  readonly kind: 'gone';
  readonly id: string;
  readonly text: string;
  /** Whether the change only removes faults or operations. */
  readonly isSameProtocol: boolean;
  /** Set if the protocol differs, but by no known remedy. */
  readonly recurrence: Recurrence | undefined;
}

export type Safety =
  | DrawnViolation
  /** Only a longer run has the violation. */
  | { readonly kind: 'later'; readonly text: string; readonly atUs: number }
  /** The earlier run has the violation, and the same protocol. */
  | { readonly kind: 'avoided'; readonly text: string }
  /** This run has the violation if `fault` is removed. */
  | { readonly kind: 'masked'; readonly text: string; readonly fault: FaultSpec }
  | GoneViolation
  | { readonly kind: 'recovers'; readonly text: string }
  /** `isLinearizable` is false if no scenario names that property. */
  | { readonly kind: 'none'; readonly isLinearizable: boolean }
  /** No invariant is violated, but a checker has reached its limit. */
  | { readonly kind: 'undecided' }
  | { readonly kind: 'error' | 'limit' };

export function isDrawn(safety: Safety): safety is DrawnViolation {
  return 'event' in safety;
}

/** Returns the milestones of the longer run if there is one, with the `until` of the drawn run. */
export function drawnMilestones({ scenario: { world }, trace, longer }: ObservedRun): Milestones {
  return { ...(longer ?? milestonesOf(world, trace)), untilUs: world.untilUs };
}

type LaterViolation = Milestones['violations'][number];

/** The violations of the drawn runs, and those that only their longer runs have. */
interface Violations {
  readonly current: readonly Violation[];
  readonly later: readonly LaterViolation[];
  readonly old: readonly Violation[];
  readonly oldLater: readonly LaterViolation[];
  /** The properties that a checker has proven in this run, and those that it could not decide in each run. */
  readonly proven: readonly Checker[];
  readonly undecided: readonly Checker[];
  readonly oldUndecided: readonly Checker[];
}

/** Also returns the violations of the drawn run, and the first one that only a longer run has. */
export function safetyOf(
  run: ObservedRun,
  original: ObservedRun | undefined,
  counter: CounterExperiment,
): { readonly safety: Safety; readonly current: readonly Violation[]; readonly later: Safety | undefined } {
  const violations = violationsOfBoth(run, original);
  const { current, later } = violations;
  const isCircumstance = original !== undefined && isCircumstantial(run.scenario.world, original.scenario.world);
  const isSameProtocol = original !== undefined && hasSameProtocol(run.scenario.world, original.scenario.world);
  const safety =
    addedViolation(violations, counter, original !== undefined) ??
    upcomingViolation(violations) ??
    remainingViolation(violations, counter, isCircumstance) ??
    withoutViolation(run.trace, violations, counter, { isCircumstance, isSameProtocol });
  return { safety, current, later: later[0] && asLater(later[0]) };
}

/** Both runs get the checks of both scenarios, so that a removed expectation does not read as a removed violation. */
function violationsOfBoth(run: ObservedRun, original: ObservedRun | undefined): Violations {
  const own = checkersOf(run.scenario);
  const isSameModel = original?.scenario.world.model.id === run.scenario.world.model.id;
  const checkers = [...own, ...(isSameModel ? except(checkersOf(original.scenario), own) : [])];
  const current = violationsIn(run, checkers);
  const old = original === undefined ? [] : violationsIn(original, checkers);
  const proven = except(checkers, current).filter((each) => isProven(each, run.trace));
  return {
    current,
    later: laterViolations(run, current),
    old,
    oldLater: except(original?.longer?.violations ?? [], old),
    proven,
    undecided: except(checkers, [...current, ...proven]),
    oldUndecided: original === undefined ? [] : except(checkers, old).filter((each) => !isProven(each, original.trace)),
  };
}

/** A violation that ends with its fault matters less than one that stays. */
function addedViolation(
  { current, old, oldLater, oldUndecided }: Violations,
  counter: CounterExperiment,
  isCompared: boolean,
): Safety | undefined {
  const kind = isCompared ? 'new' : 'present';
  const added = except(current, [...old, ...oldLater, ...oldUndecided]).map((each) => asDrawn(kind, each, counter));
  return added.find(({ faultEnd }) => faultEnd?.holdsAgain !== true) ?? added[0];
}

function upcomingViolation({ current, later, old, oldLater }: Violations): Safety | undefined {
  // An old violation that now follows the end of the run is not gone, but it matters less than one in the run.
  const known = current.length === 0 ? oldLater : [...old, ...oldLater];
  const [upcoming] = except(later, known);
  return upcoming && asLater(upcoming);
}

function remainingViolation(
  violations: Violations,
  counter: CounterExperiment,
  isCircumstance: boolean,
): Safety | undefined {
  const [remaining] = violations.current;
  if (remaining === undefined) return undefined;
  const old = violations.old.find(({ id }) => id === remaining.id);
  if (old === undefined) return asDrawn('present', remaining, counter);
  // A violation with another result, such as an empty file instead of a wrong line, may be worse than the old two.
  const isUnchanged = old.text === remaining.text;
  const gone = !isCircumstance && isUnchanged ? goneViolation(violations) : undefined;
  if (gone === undefined) return asDrawn('still', remaining, counter);
  return { ...asDrawn('fewer', remaining, counter), goneId: gone.id };
}

function withoutViolation(
  trace: Trace,
  violations: Violations,
  { avoided, recurrence }: CounterExperiment,
  { isCircumstance, isSameProtocol }: { readonly isCircumstance: boolean; readonly isSameProtocol: boolean },
): Safety {
  if (endsWithError(trace)) return { kind: 'error' };
  if (reachesLimit(trace)) return { kind: 'limit' };
  if (violations.undecided.length > 0) return { kind: 'undecided' };
  const gone = goneViolation(violations);
  if (gone !== undefined && isCircumstance) return { kind: 'avoided', text: gone.text };
  const [recovery] = recoveriesOf(trace);
  if (recovery !== undefined) return { kind: 'recovers', text: recovery.text };
  if (avoided !== undefined) return { kind: 'masked', ...avoided };
  if (gone !== undefined) return { kind: 'gone', id: gone.id, text: gone.text, isSameProtocol, recurrence };
  return { kind: 'none', isLinearizable: violations.proven.some(({ id }) => id === LINEARIZABLE) };
}

function goneViolation({ current, later, old, undecided }: Violations): Violation | undefined {
  return except(old, [...current, ...later, ...undecided])[0];
}

function asDrawn(kind: DrawnViolation['kind'], violation: Violation, { faultEnds }: CounterExperiment): DrawnViolation {
  const { id, text, event } = violation;
  return { kind, text, event, faultEnd: faultEnds.find((each) => each.id === id) };
}

function asLater({ text, atUs }: LaterViolation): Safety {
  return { kind: 'later', text, atUs };
}

function laterViolations({ scenario, longer }: ObservedRun, current: readonly Violation[]): LaterViolation[] {
  return except(longer?.violations ?? [], current).filter(({ atUs }) => atUs > scenario.world.untilUs);
}

function except<T extends { readonly id: string }>(all: readonly T[], others: readonly { readonly id: string }[]): T[] {
  return all.filter(({ id }) => others.every((other) => other.id !== id));
}

function endsWithError(trace: Trace): boolean {
  return trace.length > 0 && (trace.detail(trace.length - 1) as EventDetails['note']).facts?.error !== undefined;
}
