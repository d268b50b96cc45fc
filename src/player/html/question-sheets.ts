/** Questions on paper: the cards on their own sheets, and the answers on another. */
import { px } from '../../formats/svg/xml';
import { htmlText } from '../../notes/markdown/html-text';
import type { Html, Question, Run } from '../deck';
import { questionPicture } from './question-picture';

export interface PrintedAnswer {
  readonly answer: Html;
  /** The attribute by which the player's switches hide it. */
  readonly attribute?: string;
}

export interface PrintedCard extends PrintedAnswer {
  readonly introduction: Html;
  readonly run: Run;
  readonly question: Question;
}

/** A CSS counter supplies the number, because it depends on the switches for added diagrams. */
export const QUESTION_NUMBER = '<span class="p-answer-number"></span>';

/** Two cards of this size fit one sheet. */
const PICTURE = { widthPx: 540, heightPx: 460 };
/** A card shows only the end of a longer run, which would be illegible on one sheet. */
const MAX_PICTURE_PX = 1200;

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

function cardHtml({ introduction, run, question, attribute = '' }: PrintedCard): Html {
  const text = (question.setup ?? '') + questionHtml(question);
  const columns = `<div class="p-sheet"><div>${pictureHtml(run, question)}</div><div>${text}</div></div>`;
  return `<article${attribute}><p><b>Question ${QUESTION_NUMBER}.</b> ${introduction}</p>${columns}</article>`;
}

function pictureHtml(run: Run, question: Question): Html {
  // A card has no remarks, so it has no letters either.
  const unlettered = { ...run, notes: run.notes.map((note) => ({ ...note, letter: undefined })) };
  const { widthPx, heightPx, headsPx, heads, body } = questionPicture(unlettered, question, PICTURE, 1);
  const shownPx = Math.min(heightPx, MAX_PICTURE_PX);
  const [width, height] = [px(widthPx), px(shownPx)];
  const rows = `<svg y="${headsPx}" width="${width}" height="${height}" viewBox="0 ${px(heightPx - shownPx)} ${width} ${height}">${body}</svg>`;
  const viewBox = `0 0 ${px(Math.max(widthPx, PICTURE.widthPx))} ${px(headsPx + shownPx)}`;
  const omission = shownPx < heightPx ? '<p><small>The start of the run is not shown.</small></p>' : '';
  return `<svg class="p-picture" role="img" aria-label="Diagram of the question" viewBox="${viewBox}">${heads}${rows}</svg>${omission}`;
}
