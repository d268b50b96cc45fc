/** The entry point of the exported player. If it cannot start, the file shows its handout. */
import { render } from 'lit';
import type { Deck } from '../../src/player/deck';
import { followFragment, updateFragment } from './address';
import { loadDeck } from './embedded';
import { frameTemplate } from './frame';
import { connectToHost } from './host';
import { listenToKeys, listenToPointer } from './input';
import { attachNoteMarks } from './note-marks';
import { Player } from './player';
import { revealRun, revealTimeline } from './stage';
import { createStepBar } from './step-bar';
import './player.css';

function start(deck: Deck): void {
  const root = document.getElementById('player')!;
  const player = new Player(deck, update);
  const stepBar = createStepBar({ move: (by) => player.move(by), goTo: (step) => player.goTo(step) });
  const showNoteMarks = attachNoteMarks(stepBar.slider);
  let shownPosition = '';
  followFragment(player, location.hash);
  listenToKeys(player);
  listenToPointer(player, root);
  connectToHost(player);
  addEventListener('hashchange', () => followFragment(player, location.hash));
  addEventListener('resize', () => player.resize());

  function update(): void {
    const { page, pageIndex, open, step, count, screen, whatIf } = player;
    updateFragment(player);
    render(frameTemplate(player, stepBar.element), root);
    stepBar.show({ step, count, hasBack: player.canMove(-1), hasNext: player.canMove(1) });
    showNoteMarks(player);
    const stage = root.querySelector('.p-stage');
    if (open !== undefined) revealRun(stage!, open, player.marked, screen);
    else if (page?.timeline !== undefined) revealTimeline(stage!, page.timeline, step, screen);
    const position = `${pageIndex} ${step} ${whatIf?.changes.length}`;
    if (position !== shownPosition) root.querySelector('.p-side, .p-text')?.scrollTo(0, 0);
    shownPosition = position;
    root.querySelector<HTMLDialogElement>('dialog:not([open])')?.showModal();
  }
}

document.documentElement.classList.add('p-live');
loadDeck()
  .then(start)
  .catch((error: unknown) => {
    document.documentElement.classList.remove('p-live');
    throw error;
  });
