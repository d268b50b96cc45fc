/** The text of an ending without a written rule. The result bar has the verdict, so this text describes its event. */
import { isFinalCheck } from '../final-checks';
import type { Sentence } from '../sentence';
import { KIND } from '../trace';
import { stepCaption } from './caption';
import type { CaptionSource } from './caption';
import { asSentence } from './wording';

/**
 * Returns the sentence of the result's violation, unless the verdict has it, and otherwise the action of the result's
 * node. `events` are those of the result's step. Returns '' if there is no such action.
 */
export function resultCaption(source: CaptionSource, events: readonly number[], result: Sentence): string {
  const { columns, header } = source;
  const { kind, node } = columns;
  if (kind[result.event] === KIND.violation) {
    const violation = stepCaption({ ...source, sentence: () => undefined }, [result.event]);
    if (!asSentence(result.text).includes(violation)) return violation;
    // A check at the end of the run shares its step with unrelated events.
    if (isFinalCheck(columns, header, result.event)) return '';
  }
  const actions = events.filter((event) => kind[event] !== KIND.violation && node[event] === node[result.event]);
  return actions.length === 0 ? '' : stepCaption(source, actions);
}
