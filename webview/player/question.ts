/** A question with its choices, and the feedback on the reader's choice. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { unsafeHTML } from 'lit/directives/unsafe-html.js';
import type { Question } from '../../src/player/deck';
import { feedbackOn } from '../../src/rpc/prediction';
import type { Feedback } from '../../src/rpc/prediction';
import type { Player } from './player';

export function questionTemplate(player: Player, { setup, ask, choices }: Question): TemplateResult {
  return html`<div class="p-question" role="group" aria-label="Question">
    ${setup === undefined ? nothing : html`<div class="p-setup">${unsafeHTML(setup)}</div>`}
    ${unsafeHTML(ask)}
    ${choices.map(
      (choice, k) =>
        html`<button @click=${() => player.choose(k)}><kbd>${k + 1}</kbd><span>${unsafeHTML(choice.html)}</span></button>`,
    )}
  </div>`;
}

export function answerTemplate(player: Player, question: Question): TemplateResult {
  const choices = question.choices.map((choice) => ({ ...choice, text: choice.html }));
  const feedback = feedbackOn({ choices }, player.choiceOf(question));
  return html`${askedTemplate(question)}
    <div class="p-answer" role="group" aria-label="Answer">${feedback.map(feedbackTemplate)}</div>`;
}

/** Renders the reader's choice at the steps between the question and its answer. */
export function pendingChoiceTemplate(player: Player, question: Question): TemplateResult | typeof nothing {
  const choice = question.choices[player.choiceOf(question)];
  if (choice === undefined) return nothing;
  return html`${askedTemplate(question)}
    <div class="p-note p-choice"><b>Your prediction:</b> ${unsafeHTML(choice.html)}</div>`;
}

/** Without its question, an answer reads as a statement about the run. */
function askedTemplate({ ask }: Question): TemplateResult {
  return html`<div class="p-asked">${unsafeHTML(ask)}</div>`;
}

function feedbackTemplate({ isRight, lead, guess, text }: Feedback): TemplateResult {
  const quotedGuess = guess === undefined ? nothing : html`<em>${unsafeHTML(guess)}</em> `;
  return html`<div class=${isRight ? nothing : 'p-wrong'}><b>${unsafeHTML(lead)}</b> ${quotedGuess}${unsafeHTML(text)}</div>`;
}
