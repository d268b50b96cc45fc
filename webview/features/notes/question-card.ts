/**
 * The card of a quiz question: the question, its choices and a collapsible answer. A glyph and a text mark a choice as
 * right or wrong, and the answer explains why.
 */
import { css, html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { Answered, Inline, Question } from '../../../src/rpc/messages';
import { glyph } from '../../ui/glyphs';
import { renderBlocks, renderInline } from './note-blocks';
import type { BlockOptions } from './note-blocks';

export interface QuestionCardState {
  /** The recorded result, possibly from an earlier visit. */
  readonly answered: Answered | undefined;
  /** True if the answer is expanded. */
  readonly open: boolean;
  /** Index of the selected choice, or -1. */
  readonly chosen: number;
}

export interface QuestionCardActions {
  choose(choice: number): void;
  /** Expands or collapses the answer. */
  toggle(): void;
}

export function questionCard(
  question: Question,
  { answered, open, chosen }: QuestionCardState,
  actions: QuestionCardActions,
  options: BlockOptions,
): TemplateResult {
  const { choices } = question;
  // A card is a group rather than a landmark, because a page has several and landmarks need unique names.
  return html`<div role="group" class="question" aria-label="Question" data-question=${question.id}>
    <p class="of">${glyph('asked')}<strong>Question</strong>${answered ? html`<span class="quiet done">${glyph(answered === 'wrong' ? 'lost' : 'ok')}${ANSWERED_LABELS[answered]}</span>` : nothing}</p>
    ${renderBlocks(question.ask, options)}
    ${
      choices.length === 0
        ? nothing
        : html`<ol class="choices" role="list">
          ${choices.map(({ inline, right }, i) => {
            const result = open ? (right ? 'right' : i === chosen ? 'wrong' : '') : '';
            return html`<li>
              <button class="row ${result}" aria-disabled=${open ? 'true' : nothing} @click=${() => !open && actions.choose(i)}>
                ${glyph(result === 'right' ? 'ok' : result === 'wrong' ? 'lost' : 'none')}
                <span>${plainInline(inline, options)}${
                  result === ''
                    ? nothing
                    : html` <strong>${right ? (i === chosen ? 'Right, your choice.' : 'This is right.') : 'Your choice. This is wrong.'}</strong>`
                }</span>
              </button>
            </li>`;
          })}
        </ol>`
    }
    <p class="acts">
      <button class="action" aria-expanded=${String(open)} @click=${() => actions.toggle()}>${glyph(open ? 'down' : 'right')}${open ? 'Hide the Answer' : 'Show the Answer'}</button>
    </p>
    <div class="answer" role="status">${open ? renderBlocks(question.answer, options) : nothing}</div>
  </div>`;
}

/** Renders inline content without term buttons, because a button must not contain other buttons. */
function plainInline(inline: readonly Inline[], options: BlockOptions): ReturnType<typeof renderInline> {
  return renderInline(inline, { onLink: options.onLink });
}

const ANSWERED_LABELS: { readonly [A in Answered]: string } = {
  right: 'answered',
  wrong: 'missed',
  seen: 'answer seen',
};

export const questionStyles = css`
  .question {
    margin: 12px 0;
    padding: 6px 10px;
    border: 1px solid var(--line);
    border-inline-start: 3px solid var(--vscode-focusBorder);
    background: var(--vscode-textBlockQuote-background);
  }
  .written .question :is(p, ul, ol) {
    margin: 4px 0;
  }
  .question .of {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 5px;
  }
  .question .done {
    display: inline-flex;
    align-items: center;
    gap: 3px;
    margin-inline-start: auto;
  }
  .written .question .choices {
    list-style: none;
    padding: 0;
  }
  .question .acts button {
    vertical-align: middle;
  }
  .question button.row[aria-disabled] {
    cursor: default;
  }
  .question button.row[aria-disabled]:hover {
    background: none;
    color: inherit;
    outline: 0;
  }
`;
