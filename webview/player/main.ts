/** The entry point of the exported player. If it cannot start, the file shows its handout. */
import { render } from 'lit';
import type { Deck } from '../../src/player/deck';
import { NEXT_HINT, NEXT_LABELS } from '../ui/lesson/next-label';
import { followFragment, updateFragment } from './address';
import { exitOf } from './chapter/chapter-pages';
import { loadDeck } from './embedded';
import { frameTemplate } from './frame';
import { holdFrameInPlace } from './what-if/hold-frame';
import { connectToHost } from './host';
import { listenToKeys, listenToPointer, scrollOrMove } from './input';
import { drawMainPicture } from './stage/main-picture';
import { createOpening } from './stage/opening';
import { applySiteEdition } from './chapter/site-edition';
import { attachSliderMarks } from './slider-marks';
import { drawPair } from './stage/pair';
import { Player } from './player';
import { restoreProgress } from './chapter/progress';
import { showReaderSummary } from './chapter/reader-summary';
import { TEST_TITLE } from './chapter/summary';
import { layOutSide } from './side/side';
import { drawRun, revealTimeline } from './stage/stage';
import { createStepBar } from './step-bar';
import { trackSummaryPosition } from './chapter/summary-position';
import { printChosenViews } from './print';
import { connectTest } from './test/player-test';
import { showReaderTest } from './test/reader-test';
import '../ui/change-menu/change-menu.css';
import '../ui/lesson/column.css';
import '../ui/styles/highlight-outline.css';
import '../ui/styles/system-cover.css';
import './player.css';
import './side/ending.css';
import './chapter/summary.css';
import './stage/sequence.css';
import './test/test.css';

function start(deck: Deck): void {
  const root = document.getElementById('player')!;
  if (deck.readerSummary !== undefined) return showReaderSummary(root, deck.title, deck.readerSummary);
  if (deck.isReaderTest) return showReaderTest(root, deck.title);
  const player = new Player(deck, update);
  const progress = restoreProgress(player);
  const stepBar = createStepBar({ move, goTo: (step) => player.goTo(step) });
  const showSliderMarks = attachSliderMarks(stepBar.slider);
  const restoreSummaryPosition = trackSummaryPosition(root);
  const updateTest = connectTest(root, player, progress);
  const drawOpening = createOpening(root, player);
  let shownPosition = '';
  followFragment(player, deck.start === undefined ? location.hash : `#${deck.start}`);
  listenToKeys(player);
  listenToPointer(player, root);
  connectToHost(player);
  printChosenViews(player);
  addEventListener('hashchange', () => followFragment(player, location.hash));
  addEventListener('resize', () => player.resize());

  /** Only the button leaves a chapter, so that a key press too many does not skip its summary. */
  function move(by: 1 | -1): void {
    if (by > 0 && player.ownPage === 'summary') exitOf(player).follow();
    else scrollOrMove(player, by);
  }

  function update(): void {
    const { page, pageIndex, open, step, count, screen } = player;
    progress.save();
    holdFrameInPlace(root, player);
    updateFragment(player);
    updateTest();
    if (player.ownPage === 'test') return;
    // The style sheet applies the switches to the handout.
    document.body.dataset['addedFilter'] = player.addedFilter;
    const openChoice = root.querySelector<HTMLButtonElement>('.choice:enabled');
    render(frameTemplate(player, progress, stepBar.element), root);
    // An answer disables the choices, which would drop the focus.
    if (openChoice?.disabled === true) stepBar.next.focus();
    const nextName = nextNameOf(player);
    const hasNext = player.ownPage === 'summary' || player.canMove(1);
    stepBar.show({ step, count, hasBack: player.canMove(-1), hasNext, nextName, time: player.time });
    stepBar.next.title = player.allowed?.next === 'stop' && player.stops !== undefined ? NEXT_HINT : '';
    showSliderMarks(player);
    layOutSide(root, player);
    const stages = [...root.querySelectorAll<HTMLElement>('.p-stage')];
    if (player.comparedSide !== undefined) drawPair(stages, player);
    else if (player.showsMainPicture) drawMainPicture(stages[0]!, player, open!);
    else if (open !== undefined) drawRun(stages[0]!, player, open);
    else if (page?.timeline !== undefined) revealTimeline(stages[0]!, page.timeline, step, screen);
    drawOpening();
    const position = `${pageIndex} ${step}`;
    if (position !== shownPosition) root.querySelector('.p-spans .p-side, .p-text')?.scrollTo(0, 0);
    shownPosition = position;
    restoreSummaryPosition(player);
    if (player.refusal !== undefined) root.querySelector('.p-attempt')?.scrollIntoView({ block: 'nearest' });
    root.querySelector<HTMLDialogElement>('dialog:not([open])')?.showModal();
  }
}

function nextNameOf(player: Player): string {
  if (player.ownPage === 'summary') return exitOf(player).name;
  const next = player.allowed?.next ?? 'stop';
  if (next === 'next-lesson' && player.leadsToTest) return TEST_TITLE;
  if (next !== 'next-lesson' || !player.returnsToOriginal) return NEXT_LABELS[next];
  if (player.exit !== 'next-lesson') return NEXT_LABELS[player.exit];
  return player.page!.lesson === undefined ? 'Back to the original' : 'Back to the lesson';
}

document.documentElement.classList.add('p-live');
loadDeck()
  .then(applySiteEdition)
  .then(start)
  .catch((error: unknown) => {
    document.documentElement.classList.remove('p-live');
    throw error;
  });
