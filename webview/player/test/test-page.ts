/** The page *Test yourself*, in the editor and the player: a card, or the results of the round. */
import { html, nothing, render } from 'lit';
import type { TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import type { DiagramView } from '../../../src/base/diagram-view';
import { withoutMarkup } from '../../../src/base/markdown/inline-markup';
import type { TestCard } from '../../../src/player/deck';
import { answerHtml } from '../../../src/player/html/question-sheets';
import { questionTemplate } from '../../ui/lesson/question';
import { withInlineMarkup } from '../../ui/text/inline-markup';
import { TEST_TITLE, SUMMARY_TITLE } from '../chapter/summary';
import { spokenQuestionOrFeedback } from '../side/announcement';
import { proseTemplate } from '../side/step-text';
import { questionTextOf } from '../what-if/experiments';
import { drawCardPicture } from './card-picture';
import type { Round } from './round';
import { ruleAnswerTemplate, ruleCardTemplate, spokenRuleCard } from './rule-card';

export interface TestPageOptions {
  readonly title: string;
  /** The end of the header. */
  readonly links?: TemplateResult;
  view(): DiagramView;
  openLesson(id: string): void;
  openSummary(): void;
  startRound(): void;
}

/** Returns the function that renders a round. */
export function createTestPage(root: HTMLElement, options: TestPageOptions): (round: Round) => void {
  let round: Round;
  const part = (selector: string): HTMLElement | null => root.querySelector(selector);
  addEventListener('keydown', onKey);
  return (shown) => {
    round = shown;
    update();
  };

  function update(): void {
    const { card } = round;
    const before = part('main');
    render(
      html`<header class="p-head p-test-head"><h1><b>${TEST_TITLE}</b> <span>${options.title}</span></h1>${options.links}</header>
        ${keyed(card, card === undefined ? resultsTemplate() : cardTemplate(card))}
        <footer><div class="faultline-steps p-exit p-test-bar">${card === undefined ? resultsBar() : cardBar()}</div>
          <p class="p-announcement" role="status" aria-label="Announcement">${announcement()}</p></footer>`,
      root,
    );
    if (card !== undefined) drawCardPicture(part('.p-test-picture')!, card, options.view());
    // The focus leaves the button, so that a second Enter does not skip the new card.
    if (part('main') !== before) part('.p-test-card, .p-test-results h2')!.focus({ preventScroll: true });
  }

  function choose(choice: number): void {
    round.choose(choice);
    if (!round.isAnswered) return;
    update();
    part('.feedback, .p-grades')!.scrollIntoView({ block: 'nearest' });
    // An answer disables the choices, which would drop the focus.
    part('.p-test-bar button:last-child')!.focus();
  }

  function reveal(): void {
    round.isRevealed = true;
    update();
    part('.p-grades')!.scrollIntoView({ block: 'nearest' });
    // The focus is on no grade, so that a second Enter selects none.
    part('.p-test-card')!.focus({ preventScroll: true });
  }

  function next(): void {
    round.next();
    update();
  }

  /** Presentation remotes send PageDown. */
  function onKey(event: KeyboardEvent): void {
    const { key, target } = event;
    if (part('.p-test-card') === null || event.ctrlKey || event.altKey || event.metaKey) return;
    const isOnControl = (target as Element).closest('button, a') !== null;
    const isNextKey = key === 'PageDown' || (!isOnControl && (key === 'Enter' || key === ' '));
    if (/^[1-9]$/.test(key)) choose(Number(key) - 1);
    else if (isNextKey && round.isAnswered) next();
    else if (isNextKey && round.hidesAnswer && !event.repeat) reveal();
    else return;
    event.preventDefault();
  }

  function cardTemplate({ kind, lesson, question }: TestCard): TemplateResult {
    const [heading, text] =
      kind === 'rule'
        ? [html`<b>${lesson.name}</b>`, ruleCardTemplate(round, { reveal, choose })]
        : [
            withInlineMarkup(lesson.introduction),
            questionTemplate(questionTextOf(question), round.choice, { content: proseTemplate, choose }),
          ];
    return html`<main class="p-test-card" tabindex="-1">
      <p class="p-test-introduction">${heading}</p>
      <div class="p-test-picture" tabindex="0" role="region" aria-label="Diagram"></div>
      <div class="p-test-question" tabindex=${round.isAnswered || round.isRevealed ? 0 : nothing} role="region" aria-label="Question">
        ${text}
      </div>
    </main>`;
  }

  function cardBar(): TemplateResult {
    const [name, text] = round.isAnswered ? ['Next', 'Next →'] : ['Skip', 'Skip'];
    return html`<p>${positionText()}</p><button class="p-link" @click=${onSingleClick(options.openSummary)}>Go to the summary</button>
      <button aria-label=${name} @click=${onSingleClick(next)}>${text}</button>`;
  }

  function resultsTemplate(): TemplateResult {
    return html`<main class="p-text p-test-results" tabindex="0"><div>
      <h2 tabindex="-1">${scoreText()}</h2>
      <ul role="list">${round.cards.map(resultItem)}</ul>
    </div></main>`;
  }

  function resultItem(card: TestCard): TemplateResult {
    const { id, lesson } = card;
    const isRight = round.isRight(card);
    const open = (click: MouseEvent): void => {
      click.preventDefault();
      // VS Code would scroll to the fragment.
      click.stopPropagation();
      options.openLesson(id);
    };
    return html`<li data-result=${isRight ? 'right' : 'missed'}>
      <i role="img" aria-label=${isRight ? 'Right:' : 'Missed:'}>${isRight ? '✓' : '✕'}</i>
      <div><a href="#${id}/1" @click=${open}>${lesson.name}</a>
        ${isRight ? nothing : rightAnswerTemplate(card)}</div>
    </li>`;
  }

  function resultsBar(): TemplateResult {
    return html`<p>${nextRoundText()}</p>
      <button @click=${options.startRound}>Another quiz</button>
      <button aria-label=${SUMMARY_TITLE} @click=${onSingleClick(options.openSummary)}>${SUMMARY_TITLE} →</button>`;
  }

  function nextRoundText(): string {
    if (round.cards.some((card) => !round.isRight(card))) return 'The next quiz repeats the questions that you missed.';
    return round.cards.some(({ kind }) => kind !== 'rule')
      ? 'Later quizzes ask for the takeaways of these lessons.'
      : '';
  }

  function announcement(): string {
    const { card, choice, isAnswered } = round;
    if (card === undefined) return scoreText();
    if (card.kind === 'rule') return `${round.hidesAnswer ? `${positionText()}. ` : ''}${spokenRuleCard(round)}`;
    const text = spokenQuestionOrFeedback(card.question, choice);
    return isAnswered ? text : `${positionText()}. ${withoutMarkup(card.lesson.introduction)} ${text}`;
  }

  function positionText(): string {
    return `Question ${round.position + 1} of ${round.cards.length}`;
  }

  function scoreText(): string {
    return `${round.cards.filter((card) => round.isRight(card)).length} of ${round.cards.length} right`;
  }
}

function rightAnswerTemplate({ kind, lesson, question }: TestCard): TemplateResult {
  if (kind === 'rule') return ruleAnswerTemplate(lesson.ending);
  return html`<div class="p-right-answer">${proseTemplate((question.setup ?? '') + question.ask + answerHtml(question))}</div>`;
}

/** The buttons of a card and of the results share their places, so a double click would press two of them. */
function onSingleClick(action: () => void): (click: MouseEvent) => void {
  return ({ detail }) => {
    if (detail !== 2) action();
  };
}
