/**
 * Faultline's purpose: a reader steps through a diagram of messages, lost replies, clock readings and quorum votes, and
 * sees the chapter note beside it. This test reads each lesson with only *Next* and the answers, and counts only what is
 * on screen. If it fails, change the product.
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { isOnPath } from '../../src/notes/course/paths';
import { bundledFiles, bundledGallery } from '../bundled';
import { IS_FULL } from '../sampling';
import { hostedRun, showHosted } from './bundled-run';
import { sharedStage } from './harness';
import type { Stage, View } from './harness';

/** The editor in a window of 1280×720 with the side bar open. */
const EDITOR_SIZE = { width: 924, height: 595 };

/** Lessons whose picture is a structure: the files on one disk, the placement of keys, or a plot. */
const STRUCTURES = [
  ['list-in-place', 'list-journal', 'photos-output-not-synced', 'photos-fresh-names', 'photos-same-names'],
  ['shard-range-sequential', 'shard-hash-sequential', 'shard-hash-hot-key'],
  ['rebalance-mod', 'rebalance-partitions', 'adaptive-timeouts'],
].flat();

const CLOCK_READING = /^(clock|monotonic) \d/;
const VOTE_COUNT = /\d of \d/;

/** The lessons of `npm test`, each with a text of its picture. */
const MAIN_LESSONS = new Map([
  ['reply-lost', /^lost$/],
  ['last-write-loses', CLOCK_READING],
  ['raft-election', /3 of 5/],
  ['quorum-small', /1 of 3/],
]);

let stage: Stage;
let view: View;
beforeAll(async () => {
  stage = await sharedStage();
  view = await stage.open({ scene: 'none', first: true, query: '&story', ...EDITOR_SIZE });
});
afterAll(async () => {
  await view?.close();
  await stage?.close();
});

/** Runs in the page. Returns what is visible, and then presses the first choice or *Next*. */
async function readAndContinue() {
  while (window.fakeHost.pending > 0) await new Promise(requestAnimationFrame);
  // A change of the view renders the side area without the throttle for a burst of steps.
  await window.fakeHost.deliver({ type: 'command', command: 'showDiagram' });
  await new Promise(requestAnimationFrame);
  const parentOf = (element: Element) => element.parentElement ?? (element.getRootNode() as ShadowRoot).host;
  const isOnScreen = (element: Element) => {
    const { left, top, width, height } = element.getBoundingClientRect();
    const [x, y] = [left + width / 2, top + height / 2];
    for (let outer = parentOf(element); outer; outer = parentOf(outer)) {
      const box = outer.getBoundingClientRect();
      const isInside = x >= box.left && x <= box.right && y >= box.top && y <= box.bottom;
      if (!isInside && getComputedStyle(outer).overflow !== 'visible') return false;
    }
    // The figure of the column can cover the end of the chapter note.
    const isCovered = document.elementFromPoint(x, y)?.closest('.column-figure')?.contains(element) === false;
    return (
      !isCovered && y < innerHeight && element.checkVisibility({ opacityProperty: true, visibilityProperty: true })
    );
  };
  const visible = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)].filter(isOnScreen);
  const visibleIn = (host: string, selector: string) =>
    [...document.querySelectorAll(host)]
      .flatMap(({ shadowRoot }) => [...shadowRoot!.querySelectorAll<HTMLElement>(selector)])
      .filter(isOnScreen);
  const texts = (elements: HTMLElement[]) => elements.map(({ textContent }) => textContent.replace(/\s+/g, ' ').trim());

  const next = visible('button').find(({ textContent }) => textContent.trim() === 'Next');
  const button = visible('.prediction button:enabled')[0] ?? next;
  const screen = {
    arrows: visible('svg .message, .panel-arrow').length,
    arrowLabels: texts(visible('svg .label.type, .panel-label.delivered')),
    crosses: visible('svg .mark.lose, .panel-cross').length,
    pictureTexts: texts(visible('.diagram svg text, .panels svg text')),
    chapterNote: texts(visibleIn('fl-chapter-page', 'article p')),
    buttons: texts(visible('button')),
    isLast: button === undefined,
  };
  button?.click();
  return screen;
}

const lettersOf = (text: string) => text.replace(/\]\([^)]*\)/g, '').replace(/[^\p{L}]/gu, '');
const chapterNotes = lettersOf(
  bundledFiles('.md')
    .map(({ text }) => text)
    .join(''),
);
const lessons = bundledGallery()
  .scenarios.map(({ id }) => id)
  .filter(isOnPath);

test.each(IS_FULL ? lessons : [...MAIN_LESSONS.keys()])('%s shows its messages and its chapter note', async (id) => {
  const run = await hostedRun(id);
  await showHosted(view, { ...run, next: { title: 'Sequel' } }, false);
  await view.page.evaluate(() => window.fakeHost.send({ type: 'predict' }));
  await view.page.getByRole('button', { name: 'Show the whole run' }).waitFor();
  const screens = [await view.page.evaluate(readAndContinue)];
  while (!screens.at(-1)!.isLast && screens.length < 100) screens.push(await view.page.evaluate(readAndContinue));
  expect(screens.at(-1)!.buttons).toContain('Next lesson Sequel');

  const paragraphs = screens.flatMap(({ chapterNote }) => chapterNote.map(lettersOf));
  const hasChapterNote = paragraphs.some((text) => text.length > 30 && chapterNotes.includes(text));
  expect(hasChapterNote, 'a paragraph of a chapter note').toBe(true);

  const pictureTexts = screens.flatMap((screen) => screen.pictureTexts);
  expect(pictureTexts).toContainEqual(expect.stringMatching(MAIN_LESSONS.get(id) ?? /\w/));
  if (STRUCTURES.includes(id)) return;

  const hasEvent = (kind: string) => run.jsonl.includes(`"kind":"${kind}"`);
  const isLostInNetwork = /"reason":"(dropped|partition)"/.test(run.jsonl);
  const missing = {
    labelledArrow: !screens.some(({ arrows, arrowLabels }) => arrows > 0 && arrowLabels.length > 0),
    cross: isLostInNetwork && !screens.some(({ crosses }) => crosses > 0),
    clockReading: hasEvent('clock-set') && !pictureTexts.some((text) => CLOCK_READING.test(text)),
    voteCount: hasEvent('quorum') && !pictureTexts.some((text) => VOTE_COUNT.test(text)),
  };
  expect(missing).toEqual({ labelledArrow: false, cross: false, clockReading: false, voteCount: false });
});
