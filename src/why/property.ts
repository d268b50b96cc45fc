/** The property that a run violates, and how an experiment checks it. */
import { withoutMarkup } from '../base/markdown/inline-markup';
import { expectationGoal, goalForInvariant } from '../explore/goal';
import type { Goal } from '../explore/goal';
import { notesOfRun, verdictOfSetup } from '../scenario/narration';
import { recoveryText } from '../scenario/run/recovery';
import type { Scenario } from '../scenario/scenario';
import { eventCaption } from '../trace/labels/caption';
import { sentenceOf, recoveryAt } from '../trace/lesson';
import type { Sentence } from '../trace/lesson';
import { find } from '../trace/match';
import { statedSeed } from '../trace/origin';
import { KIND, labelOf } from '../trace/trace';
import type { Trace } from '../trace/trace';
import { MAX_CHECKED_EVENTS, checkerOf, checkersOf, findingOf } from './checkers';
import type { Checker } from './checkers';
import { readDependencies } from './read-dependencies';

export interface Violation {
  /** The id of the invariant, or the name of a checker's property. */
  readonly id: string;
  readonly event: number;
  readonly text: string;
  /** The scenario's notes that lead up to it, in order. Empty unless the scenario was written to show it. */
  readonly notes: readonly { readonly event: number; readonly text: string }[];
  /** Set if a longer run resolves it: when and how, in full sentences. */
  readonly recovery?: string;
  /** Set if it is the cost of the remedy that the scenario shows: the scenario's verdict. */
  readonly costOf?: string;
  /** Undefined if the model does not declare the invariant. */
  readonly goal: Goal | undefined;
  /** Set for a consistency property. Its `event` is the return of an operation. */
  readonly checker?: Checker;
  /**
   * For a consistency property: the returns of the operations that conflict with that one. For an invariant: the
   * operations that depend on a read, and those reads.
   */
  readonly evidence?: readonly number[];
}

/** Returns the first violation of each invariant, in order, except those that a longer run resolves. */
export function violationEvents(trace: Trace): number[] {
  const first = new Map<number, number>();
  for (let i = 0; i < trace.length; i++)
    if (trace.kind[i] === KIND.violation && !first.has(trace.label[i]!)) first.set(trace.label[i]!, i);
  return [...first.values()].filter((event) => recoveryAt(trace, event) === undefined);
}

/** Returns the verdict of a scenario, if this is the run that it describes. */
export function writtenVerdict(scenario: Scenario, trace: Trace): Sentence | undefined {
  const sentence = sentenceOf(trace);
  return sentence?.text === verdictOfSetup(scenario)?.text ? sentence : undefined;
}

/** Like `writtenVerdict`, but only if it describes a failure, or the cost of one option of a trade-off. */
export function writtenFailure(scenario: Scenario, trace: Trace): Sentence | undefined {
  return scenario.verdict?.isFailure === true ? writtenVerdict(scenario, trace) : undefined;
}

export function violationAt(scenario: Scenario, trace: Trace, event: number): Violation {
  const id = labelOf(trace, event);
  const isExpected = scenario.expect.some((each) =>
    each.kind === 'violated' ? each.invariant === id : checkerOf(each)?.fails.kind === each.kind,
  );
  const evidence = evidenceFor(scenario, trace, event);
  const violation = { id, event, text: eventCaption(trace, event), goal: goalForInvariant(scenario, id), evidence };
  const recovery = recoveryAt(trace, event);
  if (recovery !== undefined) return { ...violation, notes: [], recovery: recoveryText(recovery) };
  const verdict = writtenVerdict(scenario, trace);
  if (verdict !== undefined && writtenFailure(scenario, trace) === undefined)
    return { ...violation, notes: notesUntil(scenario, trace, trace.length - 1), costOf: verdict.text };
  return { ...violation, notes: isExpected ? notesUntil(scenario, trace, event) : [] };
}

/** A verdict describes the whole run, so it has the final count of a violation that grows. */
export function finalTextOf({ id, text }: Pick<Violation, 'id' | 'text'>, trace: Trace): string {
  return trace.lesson?.finalViolation?.(id) ?? text;
}

/** The dependencies that the workload declares have priority over those that the model infers. */
function evidenceFor({ world }: Scenario, trace: Trace, violation: number): readonly number[] {
  const declared = readDependencies(world, trace, violation);
  if (declared.length > 0) return declared;
  const invariant = world.model.invariants.find(({ id }) => id === labelOf(trace, violation));
  return invariant?.evidence?.(trace, violation) ?? [];
}

/** Returns the violation that a scenario is about. */
export function firstViolation(scenario: Scenario, trace: Trace): Violation | undefined {
  const [first] = violationsOf(scenario, trace);
  return first;
}

/**
 * Yields one violation per property: those that `expect` lists, then those of other invariants, then those of the
 * consistency properties that the scenario names.
 */
function* violationsOf(
  scenario: Scenario,
  trace: Trace,
  checkers: readonly Checker[] = checkersOf(scenario),
): Generator<Violation, void> {
  const events = violationEvents(trace);
  const expected = scenario.expect.flatMap((each) =>
    each.kind === 'violated' ? events.filter((event) => labelOf(trace, event) === each.invariant) : [],
  );
  for (const event of new Set([...expected, ...events])) yield violationAt(scenario, trace, event);
  for (const checker of checkers) {
    const finding = findingOf(checker, trace);
    if (finding === undefined) continue;
    const { id, holds } = checker;
    const goal = { ...expectationGoal(holds, id, undefined), needsEnd: false };
    yield { ...finding, id, notes: notesUntil(scenario, trace, finding.event), goal, checker };
  }
}

/** Returns the result of `violationsOf`, without the consistency properties if the run is too long to check. */
export function violationsIn(
  { scenario, trace }: { readonly scenario: Scenario; readonly trace: Trace },
  checkers: readonly Checker[] = checkersOf(scenario),
): Violation[] {
  return [...violationsOf(scenario, trace, trace.length > MAX_CHECKED_EVENTS ? [] : checkers)];
}

/** Only a note that cites the chapter notes explains the run. Any other note may be a reader's remark. */
function notesUntil(scenario: Scenario, trace: Trace, violation: number): Violation['notes'] {
  const { world } = scenario;
  if (world.model.sources !== undefined || (statedSeed(trace.header) ?? world.seed) !== world.seed) return [];
  return notesOfRun(scenario, trace)
    .flatMap(({ at, see, text }) => (at && see && text ? [{ event: find(trace, at), text: withoutMarkup(text) }] : []))
    .filter(({ event }) => event >= 0 && trace.t[event]! <= trace.t[violation]!)
    .sort((a, b) => a.event - b.event);
}
