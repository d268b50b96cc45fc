/** Gives a changed run the sentence and the ring of its outcome: a violation that is new, or a remedy. */
import { temporaryViolationText } from '../../scenario/run/fault-end-wording';
import { sentenceOf, withSentence } from '../../trace/lesson';
import { matches } from '../../trace/match';
import { KIND, labelOf, nodeOf, triggerOf } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import { violationEvents, violationsIn, writtenVerdict } from '../property';
import { stepsOf } from '../steps';
import type { ObservedOutcome, ObservedRun } from './outcome';
import type { DrawnViolation } from './safety';
import { stateOutcome } from './wording';

/** A longer run has no story to put a ring in. */
const MAX_STORY_EVENTS = 50_000;

/** Returns the trace itself if it has the right sentence already, or if the outcome is neither of these. */
export function withOutcomeSentence(
  { scenario, trace }: Pick<ObservedRun, 'scenario' | 'trace'>,
  original: ObservedRun | undefined,
  outcome: ObservedOutcome,
): Trace {
  const { safety, remedy } = outcome;
  if (writtenVerdict(scenario, trace) !== undefined) return trace;
  if (safety.kind === 'new') return withNewViolation(trace, safety);
  const isGeneratedRemedy = remedy !== undefined && remedy.written === undefined && safety.kind !== 'fewer';
  if (original === undefined || !isGeneratedRemedy) return trace;
  const event = trace.length > MAX_STORY_EVENTS ? -1 : remedyEvent(trace, original);
  const { text, assumptions } = stateOutcome(outcome);
  return event < 0 ? trace : withSentence(trace, { event, text: [text, ...assumptions].join(' '), kind: 'remedy' });
}

function withNewViolation(trace: Trace, violation: DrawnViolation): Trace {
  const { event, faultEnd } = violation;
  if (event === (sentenceOf(trace)?.event ?? violationEvents(trace)[0])) return trace;
  const text = faultEnd?.holdsAgain === true ? temporaryViolationText(violation.text, faultEnd) : violation.text;
  return withSentence(trace, { event, text, kind: 'failure' });
}

/** Returns the step at which the earlier run failed, or else the last response. The ring must not add a step. */
function remedyEvent(trace: Trace, original: ObservedRun): number {
  const failure = failureTrigger(original);
  const counterpart = failure === undefined ? undefined : counterpartOf(failure, original.trace, trace);
  const event = counterpart ?? matches(trace, { kind: 'return' }).at(-1) ?? trace.length - 1;
  const steps = stepsOf(trace);
  if (steps.count === 0) return -1;
  return steps.isShown(event) ? event : steps.eventOf(steps.stepOf(event));
}

/** Returns undefined for a violation at the end of a run, which no event triggers. */
function failureTrigger(original: ObservedRun): number | undefined {
  const { scenario, trace } = original;
  const [violation] = violationsIn(original);
  if (violation === undefined || violation.checker !== undefined) return violation?.event;
  const isFinal = scenario.world.model.invariants.some(({ id, when }) => id === violation.id && when === 'end');
  const trigger = isFinal ? -1 : triggerOf(trace, violation.event);
  return trigger < 0 || trace.kind[trigger] === KIND.violation ? undefined : trigger;
}

/** Returns the event with the same kind, node and label, and the same number among those. */
function counterpartOf(event: number, from: Trace, to: Trace): number | undefined {
  const [kind, node, label] = [from.kind[event], nodeOf(from, event), labelOf(from, event)];
  const alike = (trace: Trace): number[] =>
    [...trace.kind.subarray(0, trace.length).keys()].filter(
      (each) => trace.kind[each] === kind && nodeOf(trace, each) === node && labelOf(trace, each) === label,
    );
  return alike(to)[alike(from).indexOf(event)];
}
