/** Turns the outcome of a run into the sentence below its diagram. Independent of VS Code. */
import { sentenceOf } from '../../../trace/lesson';
import type { Sentence } from '../../../trace/lesson';
import { matches } from '../../../trace/match';
import { violationEvents } from '../../../why/property';
import type { OutcomeWithTrace } from './outcomes';

/** The sentence is red at a violation, green for a remedy, and otherwise gray. */
export function outcomeSentence({ outcome: { text, newViolation }, trace }: OutcomeWithTrace): Sentence {
  const own = sentenceOf(trace);
  // A violation of linearizability has no event of its own, so only the run's sentence locates it.
  const violation = newViolation ?? violationEvents(trace)[0] ?? (own?.kind === 'failure' ? own.event : undefined);
  if (violation !== undefined) return { event: violation, text, kind: 'failure' };
  if (own !== undefined && own.kind !== 'neutral') return own;
  const event = matches(trace, { kind: 'return' }).at(-1) ?? trace.length - 1;
  return { event, text, kind: 'neutral' };
}
