/** A question with its choices and its feedback, in the editor and the player. An answer moves none of its parts. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { feedbackOn } from '../../../src/rpc/prediction';
import type { Feedback, QuestionText } from '../../../src/rpc/prediction';
import { NO_CHOICE } from '../../../src/trace/stops';

/** The choices whose run the reader can watch now. */
export interface ChoiceRuns {
  readonly indices: readonly number[];
  show(choice: number): void;
}

export const BACK_TO_QUESTION = 'Back to the question';

interface QuestionView {
  /** Renders a text of the question, which is plain in the editor, and HTML in the player. */
  content(text: string): unknown;
  choose(choice: number): void;
  readonly runs?: ChoiceRuns | undefined;
}

const MARKS = {
  right: { sign: '✓', label: 'Right answer:' },
  wrong: { sign: '✕', label: 'Your answer, wrong:' },
};

export function questionTemplate(question: QuestionText, chosen: number, view: QuestionView): TemplateResult {
  const feedback = feedbackOn(question, chosen).map((each) => feedbackParagraph(each, view));
  return html`<div class="prediction" role="group" aria-label="Prediction">
    ${question.setup === '' ? nothing : html`<div class="setup">${view.content(question.setup)}</div>`}
    <div class="ask">${view.content(question.ask)}</div>
    <ol role="list">${question.choices.map((_, index) => html`<li>${choiceButton(question, index, chosen, view)}</li>`)}</ol>
    ${feedback.length === 0 ? nothing : html`<div class="feedback" role="group" aria-label="Answer">${feedback}</div>`}
  </div>`;
}

function choiceButton({ choices }: QuestionText, index: number, chosen: number, view: QuestionView): TemplateResult {
  const { text, right } = choices[index]!;
  const isAnswered = chosen !== NO_CHOICE;
  const isMarked = isAnswered && (right === true || index === chosen);
  const result = right === true ? 'right' : 'wrong';
  const sign = isMarked
    ? html`<kbd role="img" aria-label=${MARKS[result].label}>${MARKS[result].sign}</kbd>`
    : html`<kbd aria-hidden="true">${index + 1}</kbd>`;
  return html`<button class="choice" data-result=${isMarked ? result : nothing} ?disabled=${isAnswered}
    aria-keyshortcuts=${isAnswered ? nothing : index + 1} @click=${() => view.choose(index)}>
    ${sign}<span>${view.content(text)}</span>
  </button>`;
}

function feedbackParagraph({ choice, lead, text }: Feedback, view: QuestionView): TemplateResult {
  const { runs } = view;
  const link = runs?.indices.includes(choice) ? runLink('Show this run', () => runs.show(choice)) : nothing;
  return html`<div><strong>${lead}</strong> ${view.content(text)} ${link}</div>`;
}

/** The feedback of a prediction precedes the result, so the ending offers its runs. */
export function choiceRunLinks(
  question: Pick<QuestionText, 'choices'>,
  chosen: number,
  runs: ChoiceRuns,
): TemplateResult[] {
  const offered = feedbackOn(question, chosen).filter(({ choice }) => runs.indices.includes(choice));
  return offered.map(({ choice }) =>
    runLink(`Show the run of ${choice === chosen ? 'your' : 'the right'} answer`, () => runs.show(choice)),
  );
}

/** Replaces the ending while the run of a choice is shown. It omits the reason, which can describe the original run. */
export function choiceRunTemplate(
  question: QuestionText,
  index: number,
  content: QuestionView['content'],
): TemplateResult {
  return html`<div class="prediction choice-run" role="group" aria-label="The answer that this run shows">
    <div class="setup"><strong>Question about the original run:</strong> ${content(question.setup)}</div>
    <div class="ask">${content(question.ask)}</div>
    <ol role="list"><li>${choiceButton(question, index, index, { content, choose() {} })}</li></ol>
    <div class="feedback"><div>The diagram now shows a changed run that tests this answer.</div></div>
  </div>`;
}

export function runLink(label: string, onClick: () => void): TemplateResult {
  return html`<button class="run-link" @click=${onClick}>${label}</button>`;
}
