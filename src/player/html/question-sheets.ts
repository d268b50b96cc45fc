/** Questions on paper: the cards on their own sheets, and the answers on another. */
import { htmlText } from '../../notes/markdown/html-text';
import type { Html, Question } from '../deck';

export interface PrintedAnswer {
  readonly answer: Html;
  /** The attribute by which the player's switches hide it. */
  readonly attribute?: string;
}

export interface PrintedCard extends PrintedAnswer {
  readonly introduction: Html;
  readonly question: Question;
  readonly pictureOf: (question: Question) => Html;
}

/** A CSS counter supplies the number, because it depends on the switches for added diagrams. */
export const QUESTION_NUMBER = '<span class="p-answer-number"></span>';

export function* questionSheets(title: string, cards: readonly PrintedCard[]): Generator<void, Html> {
  if (cards.length === 0) return '';
  let html = `<h2>Test yourself: <span class="p-deck-title">${htmlText(title)}</span></h2>`;
  for (const card of cards) {
    html += cardHtml(card);
    yield;
  }
  return `<section class="p-questions p-print-only">${html}</section>`;
}

export function answerSheet(answers: readonly PrintedAnswer[]): Html {
  const items = answers.map(({ answer, attribute = '' }) => `<li${attribute}>${answer}</li>`).join('');
  return items === '' ? '' : `<section class="p-answers p-print-only"><h2>Answers</h2><ol>${items}</ol></section>`;
}

export function questionHtml({ ask, choices }: Question): Html {
  return `<div class="p-ask">${ask}</div><ol>${choices.map(({ html }) => `<li>${html}</li>`).join('')}</ol>`;
}

export function answerHtml({ choices }: Question): Html {
  return choices.map(({ html, right, reason }) => (right ? `<p><b>${html}</b></p>${reason}` : '')).join('');
}

function cardHtml({ introduction, question, pictureOf, attribute = '' }: PrintedCard): Html {
  const text = (question.setup ?? '') + questionHtml(question);
  const columns = `<div class="p-sheet"><div>${pictureOf(question)}</div><div>${text}</div></div>`;
  return `<article${attribute}><p><b>Question ${QUESTION_NUMBER}.</b> ${introduction}</p>${columns}</article>`;
}
