/** The one sentence below a diagram: the verdict of the scenario, or else the first violation. */
import type { Sentence } from '../../../trace/lesson';
import type { EventDetails } from '../../../trace/trace';
import { truncatedLine } from '../../../base/wording/text';
import type { Scene } from '../../scene/scene';
import { isFutureHidden, isNodeView } from '../../scene/viewpoint';

const MAX_CHARS = 240;

/**
 * Returns undefined for a node's perspective, which must not reveal the outcome, and for a comparison, which has two
 * outcomes. A hidden future is laid out with its verdict, and `describeStop` decides when that is visible. The text of a
 * violation is '' until its details are loaded.
 */
export function shownSentence(
  { columns, sentence, details, info, seenBy }: Scene,
  maxChars = MAX_CHARS,
): Sentence | undefined {
  if (isNodeView(seenBy) || info.comparison !== undefined) return undefined;
  if (sentence !== undefined || isFutureHidden(seenBy) || columns.violations.length === 0) return sentence;
  const event = columns.violations.at(0);
  const violation = details.get(event) as EventDetails['violation'] | undefined;
  const text = details.description(event) || violation?.detail || violation?.invariant || '';
  return { event, text: truncatedLine(text, maxChars), kind: 'failure' };
}

/** A motion shows the result of its target only from the result's event. */
export function hasReachedResult(scene: Scene, last: number): boolean {
  return last >= (shownSentence(scene)?.event ?? Infinity);
}

/** Returns the class of the sentence and of its ring. */
export function lookOfSentence({ kind }: Pick<Sentence, 'kind'>): 'failure' | 'remedy' | 'outcome' {
  return kind === 'neutral' ? 'outcome' : kind;
}

/** Whether a longer run resolves a violation, which is then no failure. */
export function recovers({ details }: Pick<Scene, 'details'>, violation: number): boolean {
  return (
    (details.get(violation) as { readonly facts?: { readonly recovers?: boolean } } | undefined)?.facts?.recovers ===
    true
  );
}
