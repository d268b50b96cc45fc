/** *Test yourself* as the page `#test` of a chapter. A round lasts while the reader visits other pages. */
import { html, nothing } from 'lit';
import { runToEnd } from '../../../src/base/job';
import { chooseRound, nextCardKind } from '../../../src/base/test-round';
import type { TestCard } from '../../../src/player/deck';
import { markupHtml } from '../../../src/player/html/html';
import { printedQuestionPictures } from '../../../src/player/html/printed-question';
import { NO_CACHE } from '../../../src/player/results/result-cache';
import { answerHtml, answerSheet, questionSheets } from '../../../src/player/html/question-sheets';
import { followFragment } from '../address';
import type { PlayerProgress } from '../chapter/progress';
import { IS_WEBVIEW } from '../host';
import type { Player } from '../player';
import { Round } from './round';
import { createTestPage } from './test-page';

/** Call the result after each change of the player. It renders the page if that is the current one. */
export function connectTest(root: HTMLElement, player: Player, progress: PlayerProgress): () => void {
  const { title, pages } = player.deck;
  const lessons = pages.filter(({ section, run }) => section !== undefined && run?.questions[0] !== undefined);
  let round: Round | undefined;
  // A webview cannot print.
  const printButton = IS_WEBVIEW
    ? nothing
    : html`<button class="p-link p-insert" @click=${() => print()}>Print</button>`;
  const show = createTestPage(root, {
    title,
    links: html`${printButton}<a href="#contents" aria-label="Contents">☰</a>`,
    view: () => player.view,
    openLesson: (id) => followFragment(player, `#${id}/1`),
    openSummary: () => followFragment(player, '#summary'),
    startRound: () => show((round = newRound())),
  });
  addEventListener('beforeprint', () => player.ownPage === 'test' && printRound(title, round!.cards));

  return () => {
    if (player.ownPage === 'test') show((round ??= newRound()));
    else if (round?.hasResults === false || progress.isEmpty) round = undefined;
  };

  function newRound(): Round {
    const ids = chooseRound(lessons.map(progress.recordOf));
    const cards = lessons
      .filter(({ id }) => ids.includes(id))
      .map((page): TestCard => {
        const { id, lesson, run } = page;
        return {
          id,
          kind: nextCardKind(progress.recordOf(page).tested),
          lesson: lesson!,
          run: run!,
          question: run!.questions[0]!,
        };
      });
    return new Round(cards, ({ question, kind }, isRight) => progress.saveTest(question, isRight, kind));
  }
}

/** The style sheet prints this part of the handout alone. Paper has the question of a rule card too. */
function printRound(title: string, round: readonly TestCard[]): void {
  const cards = round.map(({ lesson, run, question }) => ({
    introduction: markupHtml(lesson.introduction),
    question,
    pictureOf: printedQuestionPictures({ ...run, notes: [] }, NO_CACHE),
    answer: answerHtml(question),
  }));
  const sheets = runToEnd(questionSheets(title, cards)) + answerSheet(cards);
  document.querySelector('.p-printed-round')?.remove();
  document.getElementById('handout')!.insertAdjacentHTML('beforeend', `<div class="p-printed-round">${sheets}</div>`);
}
