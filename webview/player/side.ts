/** The area beside or below the diagram: in the editor's order, the step's text, the figures, and then the rest. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { unsafeHTML } from 'lit/directives/unsafe-html.js';
import { unsafeSVG } from 'lit/directives/unsafe-svg.js';
import type { Note, Page, Question, TimelineSteps } from '../../src/player/deck';
import type { OpenRun } from '../../src/player/open-run';
import { attemptTemplate, isViolation, messageOffers, remedyOffers } from './offers';
import { SKIPPED } from './player';
import type { Dialog, Player } from './player';

type View = TemplateResult | typeof nothing;

/** The margin that a block of figures has for a printed page. */
const FIGURE_MARGIN_PX = 7;

export function runSide(player: Player, page: Page, open: OpenRun): TemplateResult {
  const { step, marked, question, answered, whatIf } = player;
  const { run, steps, stepOfNote } = open;
  const pending = whatIf ? undefined : player.openQuestionOf(page);
  const isLast = step === player.count - 1;
  const isClosing = step === steps.length;
  const notes = run.notes.filter((note) => stepOfNote(note) === step);
  const passed = run.notes.filter((note) => stepOfNote(note) < step).sort((a, b) => stepOfNote(a) - stepOfNote(b));
  // A choice jumps to its answer, so the notes of the steps between them are shown there.
  const hasJumped = answered !== undefined && player.answers.get(answered) !== SKIPPED;
  const jumped = hasJumped ? passed.filter((note) => stepOfNote(note) > open.stepOfQuestion(answered)) : [];
  const link = (text: string, dialog: Dialog, className = 'p-link'): View =>
    pending ? nothing : html`<button class=${className} @click=${() => player.showDialog(dialog)}>${text}</button>`;
  const { sections } = player.deck;
  const sees = (list: readonly Note[]): string[] =>
    list.flatMap(({ see = '' }) => (Object.hasOwn(sections, see) ? [see] : []));
  const see = sees([...passed, ...notes]).at(-1) ?? sees(run.notes)[0];
  // The summary states the outcome, so the setup replaces it until the question is answered.
  const introduction = pending ? (pending.setup ?? '') : page.html;
  const summary = step === 0 && !whatIf ? introduction : '';
  const texts = notes.filter(({ byline, html }) => byline === undefined && html !== '');
  const cards = notes.filter(({ byline }) => byline !== undefined);
  // As in the editor, the scenario's text replaces the caption, and the cards follow either.
  const text = [
    texts.length > 0
      ? texts.map(noteTemplate)
      : html`<p class="p-caption ${isViolation(open, marked) ? 'p-bad' : ''}">${open.captionOf(marked)}</p>`,
    cards.map(noteTemplate),
  ];
  const hasText = question === undefined || texts.length + cards.length > 0;
  const offersWhy = run.why !== undefined && (isLast || isViolation(open, marked));
  return html`<aside class="p-side ${question ? 'p-asking' : ''} ${isClosing ? 'p-closing' : ''}" tabindex="0" aria-label="Step details">
    <div class="p-words p-step">
      <div role="status" aria-label="Caption" ?hidden=${!hasText}>${hasText ? text : nothing}</div>
      <div class="p-offers">
        ${offersWhy ? link('Why, and what prevents it', { is: 'why' }, 'p-primary') : nothing}
        ${pending || question ? nothing : keyed(step, remedyOffers(player, open))}
      </div>
      ${question && keyed(question, questionTemplate(player, question))}
    </div>
    ${figuresTemplate(player, open, pending !== undefined)}
    <div class="p-words">
      ${answered && answerTemplate(player, answered)}
      ${summary === '' ? nothing : html`<div class="p-summary">${unsafeHTML(summary)}</div>`}
      ${jumped.map((note) => html`<div class="p-note p-earlier">${unsafeHTML(note.html)}</div>`)}
      ${step === 0 || isLast ? omissionsTemplate([open.lanesRemark, ...(whatIf ? [] : page.omissions)]) : nothing}
    </div>
    <div class="p-offers">
      ${see === undefined ? nothing : link(`Chapter: ${sections[see]!.title}`, { is: 'section', see })}
      ${run.panels !== undefined && isLast ? link('Overview', { is: 'overview' }) : nothing}
      ${page.puzzle !== undefined && isLast ? link('Puzzle', { is: 'puzzle' }) : nothing}
      ${pending || question ? nothing : keyed(step, messageOffers(player, open))}
    </div>
    ${attemptTemplate(player)}
  </aside>`;
}

function noteTemplate(note: Note): TemplateResult {
  return html`<div class="p-note" role="note">${unsafeHTML(note.html)}</div>`;
}

export function timelineSide(page: Page, { steps }: TimelineSteps, step: number): TemplateResult {
  const { heading, caption } = steps[step]!;
  return html`<aside class="p-side" tabindex="0" aria-label="Step details"><div class="p-words">
    <p class="p-caption"><span class="p-time">${heading}</span> <span role="status" aria-label="Caption">${caption}</span></p>
    ${step === 0 ? html`<div class="p-report">${unsafeHTML(page.html)}</div>${omissionsTemplate(page.omissions)}` : nothing}
  </div></aside>`;
}

export function omissionsTemplate(omissions: readonly string[]): View {
  const text = omissions.join(' ').trim();
  return text === '' ? nothing : html`<p class="p-omissions">${text}</p>`;
}

function questionTemplate(player: Player, { ask, choices }: Question): View {
  return html`<div class="p-question" role="group" aria-label="Question">
    ${unsafeHTML(ask)}
    ${choices.map(
      (choice, k) =>
        html`<button @click=${() => player.choose(k)}><kbd>${k + 1}</kbd><span>${unsafeHTML(choice.html)}</span></button>`,
    )}
  </div>`;
}

function answerTemplate(player: Player, question: Question): View {
  const { right, wrong, isRight } = player.resultOf(question);
  return html`<div class="p-answer" role="group" aria-label="Answer">
    ${wrong && html`<div class="p-wrong"><b>Not quite.</b> ${unsafeHTML(wrong.reason)}</div>`}
    <div><b>${isRight ? 'Right. ' : ''}${unsafeHTML(right?.html)}</b> ${unsafeHTML(right?.reason)}</div>
  </div>`;
}

function figuresTemplate({ marked, screen: { scale, sidePx } }: Player, open: OpenRun, isAsking: boolean): View {
  const widthPx = Math.floor(sidePx / scale);
  const block = open.figures(marked, widthPx, isAsking);
  const heightPx = block.heightPx - 2 * FIGURE_MARGIN_PX;
  if (heightPx <= 0) return nothing;
  return html`<div class="p-figures"><svg class="p-picture" role="img" aria-label="Figures" width=${widthPx * scale}
    height=${heightPx * scale} viewBox="0 ${FIGURE_MARGIN_PX} ${widthPx} ${heightPx}">${unsafeSVG(block.draw(0))}</svg></div>`;
}
