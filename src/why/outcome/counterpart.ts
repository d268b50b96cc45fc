/** Finds what a changed run does at the step where the earlier run failed. */
import { eventCaption } from '../../trace/labels/caption';
import { captionPhraseOf, hasEmptyCaption } from '../../trace/labels/phrases';
import { KIND, labelOf, nodeOf, triggerOf } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import { violationsIn } from '../property';
import type { ObservedRun } from './safety';

/** Returns the event that corresponds to the trigger of the earlier run's violation. */
function failureCounterpart(trace: Trace, original: ObservedRun): number | undefined {
  const failure = failureTrigger(original);
  return failure === undefined ? undefined : counterpartOf(failure, original.trace, trace);
}

/** Returns the caption of the first result or change of state in that step, if the model has words for one. */
export function counterpartCaption(trace: Trace, original: ObservedRun): string | undefined {
  const start = failureCounterpart(trace, original);
  if (start === undefined) return undefined;
  const trigger = triggerOf(trace, start);
  for (let event = start; event < trace.length && triggerOf(trace, event) === trigger; event++) {
    const isEffect = trace.kind[event] === KIND.state || trace.kind[event] === KIND.return;
    if (isEffect && captionPhraseOf(trace, event) && !hasEmptyCaption(trace, event)) return eventCaption(trace, event);
  }
  return undefined;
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
