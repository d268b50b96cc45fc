/** The text of an ending without a written rule. The result bar has the verdict, so this text describes its event. */
import type { Sentence } from '../sentence';
import { KIND } from '../trace';
import { stepCaption } from './caption';
import type { CaptionSource } from './caption';
import { asSentence } from './wording';

/** `step` is the zero-based step of the result. */
export function resultHeading(step: number): string {
  return `Result, at step ${step + 1}`;
}

/** `events` are those of the result's step. Returns '' if the caption would only repeat the verdict. */
export function resultCaption(source: CaptionSource, events: readonly number[], result: Sentence): string {
  const { kind, node } = source.columns;
  const actions = events.filter((event) => kind[event] !== KIND.violation);
  const atRing = actions.filter((event) => node[event] === node[result.event]);
  const described = [atRing, actions].find(({ length }) => length > 0) ?? events;
  const caption = stepCaption({ ...source, sentence: () => undefined }, described);
  return caption === asSentence(result.text) ? '' : caption;
}
