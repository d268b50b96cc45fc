/** The schema of `highlight`, with which a note or a verdict names its subject in the picture. */
import { MAX_NODES } from '../../kernel/api/spec';
import { withoutInlineMarkup } from '../../base/markdown/inline-markup';
import { valueAt } from '../parse/yaml-tree';
import { MAX_FRAMES, MAX_VERDICT_CHARS } from './limits';
import { eventRule } from './rules';
import { boolean, integer, list, name, optional, record, required, text } from './shape';
import type { CheckContext, ValueOf } from './shape';

const MAX_MARKS = 12;

const votes = record('an item of "votes"', {
  at: required(eventRule, 'The event that counts the votes.'),
  voters: required(list(name('node'), 'a node', 1, MAX_NODES), 'The nodes whose ticks are marked.'),
});

const value = record('an item of "values"', {
  at: required(eventRule, 'The event at which the lifeline shows the value.'),
  text: optional(text(100), 'Marks only a value that contains this text. Default: all values at the event.'),
});

const figurePart = record(
  'an item of "figure"',
  {
    text: optional(
      text(100),
      'Marks the entries, headings, bars and lines with this text, or else those that contain it.',
    ),
    row: optional(text(100), 'The name of a row. Without "text", the whole row is marked.'),
    panel: optional(
      integer(1, MAX_FRAMES),
      'The number of the frame or run. Default: the last frame with a match, or all runs.',
    ),
    result: optional(boolean, 'In a verdict: marks the result and draws its label here, instead of a highlight.'),
  },
  { atLeastOne: ['text', 'row'] },
);

export const highlight = record(
  '"highlight"',
  {
    phrase: optional(text(MAX_VERDICT_CHARS), 'The part of "text" that is highlighted too.'),
    events: optional(list(eventRule, 'an event', 1, MAX_MARKS), 'Events to mark, each with its message.'),
    votes: optional(list(votes, 'an item of "votes"', 1, MAX_MARKS), 'Ticks of a quorum to mark.'),
    values: optional(
      list(value, 'an item of "values"', 1, MAX_MARKS),
      'Stored values, log entries, roles and clock readings to mark on a lifeline.',
    ),
    figure: optional(list(figurePart, 'an item of "figure"', 1, MAX_MARKS), 'Parts of the main panels to mark.'),
  },
  { atLeastOne: ['phrase', 'events', 'votes', 'values', 'figure'] },
);
export type HighlightValue = ValueOf<typeof highlight>;

export function checkPhrase(
  owner: { readonly text?: string; readonly highlight?: HighlightValue },
  context: CheckContext,
): void {
  const phrase = owner.highlight?.phrase;
  const tree = valueAt(context.tree('highlight'), 'phrase');
  if (phrase === undefined || tree === undefined) return;
  if (!withoutInlineMarkup(owner.text ?? '').includes(withoutInlineMarkup(phrase)))
    context.warnAt(tree, 'never-matches', '"text" does not contain this phrase');
}
