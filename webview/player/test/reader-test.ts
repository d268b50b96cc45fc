/** *Test yourself* as its own tab in VS Code, which chooses the round and stores the results. */
import type { TestCard } from '../../../src/player/deck';
import { acquireHost } from '../host';
import { Round } from './round';
import { createTestPage } from './test-page';

export function showReaderTest(root: HTMLElement, title: string, cards: readonly TestCard[]): void {
  const host = acquireHost();
  const round = new Round(cards, ({ id }, isRight) => host?.postMessage({ type: 'tested', id, isRight }));
  const show = createTestPage(root, {
    title,
    openLesson: (id) => host?.postMessage({ type: 'lesson', id }),
    openSummary: () => host?.postMessage({ type: 'summary' }),
    startRound: () => host?.postMessage({ type: 'round' }),
  });
  document.documentElement.classList.add('p-reading');
  addEventListener('resize', () => show(round));
  show(round);
}
