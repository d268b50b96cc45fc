// @module-tag slow
/** The tabs of a user's scenario stand still at each step, and show the right chapter section. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { CHAPTERS } from '../../../src/notes/course/chapters';
import { pathOf } from '../../../src/notes/course/paths';
import { bundledGallery } from '../../bundled';
import { sampleOf } from '../../sampling';
import { showCopy } from '../bundled-run';
import { sharedStage } from '../harness';
import type { Stage, View } from '../harness';

const PATH = [...CHAPTERS.keys()].flatMap((chapter) => pathOf(bundledGallery(), chapter).map(({ id }) => id));

let stage: Stage;
let view: View;
beforeAll(async () => {
  stage = await sharedStage();
});
afterEach(() => view?.close());
afterAll(() => stage?.close());

/** Shows a scenario, and waits until the host has answered all that the side area needs. */
async function show(id: string): Promise<void> {
  await showCopy(view, id);
  await view.page.evaluate(async () => {
    for (let idle = 0; idle < 3; idle = window.fakeHost.pending > 0 ? 0 : idle + 1)
      await new Promise(requestAnimationFrame);
  });
}

/** Presses each key, and then measures the side area. Runs in the page. */
async function measureAfter(keys: readonly string[]) {
  const find = (selector: string) => document.querySelector<HTMLElement>(selector);
  const steps = [];
  for (const key of keys) {
    find('.view')!.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
    // A message about the view renders the side area in the next frame, also in a burst of steps.
    // It is dispatched synchronously, because a posted message can arrive after that frame.
    window.dispatchEvent(new MessageEvent('message', { data: { type: 'problems', problems: [] } }));
    for (let n = 0; n < 2 || window.fakeHost.pending > 0; n++) await new Promise(requestAnimationFrame);
    const [words, panel, figures] = [
      find('.step-text .words')!,
      find('#side-panel-chapter')!,
      find('.top-figures .figures'),
    ];
    const heading = find('fl-chapter-page')?.shadowRoot!.querySelector('h3');
    const [top, bottom] = [panel.getBoundingClientRect().top, panel.getBoundingClientRect().bottom];
    const headingBox = heading?.getBoundingClientRect();
    steps.push({
      layout: [words, find('.side-tabs')!, panel].map((each) => JSON.stringify(each.getBoundingClientRect())).join(),
      text: words.innerText,
      isCut: [words, figures].some((each) => each !== null && each.scrollHeight > each.clientHeight),
      // The heading and two lines of its text.
      section: headingBox && headingBox.top >= top && headingBox.bottom + 40 <= bottom ? heading!.textContent : '',
    });
  }
  return steps;
}

test.each([924, 462])(
  'at %i × 595, the text of a step never moves and is never cut',
  async (width) => {
    view = await stage.open({ scene: 'none', first: true, query: '&story', width, height: 595 });
    for (const id of sampleOf(PATH, 12)) {
      await show(id);
      const count = Number(await view.page.locator('.track input').getAttribute('max'));
      const steps = await view.page.evaluate(measureAfter, ['Home', ...Array<string>(count).fill('ArrowRight')]);
      expect.soft(new Set(steps.map(({ layout }) => layout)).size, id).toBe(1);
      expect
        .soft(
          steps.filter(({ isCut, text }) => isCut || text === ''),
          id,
        )
        .toEqual([]);
      // At the first step, the summary of the scenario precedes the section.
      if (width === 924)
        expect
          .soft(
            steps.slice(1).filter(({ section }) => section === ''),
            id,
          )
          .toEqual([]);
    }
    expect(await view.errors()).toEqual([]);
  },
  300_000,
);

test('the figures of a new run get their height without waiting for a timer', async () => {
  view = await stage.open({ scene: 'none', first: true, query: '&story', width: 924, height: 1200 });
  const figuresPx = async (): Promise<number> => (await view.page.locator('.top-figures').boundingBox())!.height;
  await show('cap-answer');
  const expectedPx = await figuresPx();
  await show('lease-pause');
  expect(await figuresPx()).not.toBe(expectedPx);
  // With a stopped clock, all renders belong to one burst. The timer that ends a burst never fires.
  await view.page.evaluate(() => {
    const [nowMs, { setTimeout }] = [performance.now(), window as Window];
    performance.now = () => nowMs;
    Object.assign(window, { setTimeout: (run: () => void, delayMs = 0) => (delayMs > 0 ? 0 : setTimeout(run)) });
  });
  await show('cap-answer');
  expect(await figuresPx()).toBe(expectedPx);
});

test('the section depends on the step, not on the way to it', async () => {
  view = await stage.open({ scene: 'none', first: true, query: '&story', width: 924, height: 595 });
  await show('reply-lost');
  const steps = await view.page.evaluate(measureAfter, ['Home', 'End', 'ArrowLeft', 'ArrowLeft', 'ArrowLeft', 'Home']);
  expect(steps.map(({ section }) => section)).toEqual([
    'Lost reply',
    'Lost reply',
    'Lost reply',
    'Lost reply',
    'Unknown outcome',
    'Lost reply',
  ]);
});

test('a text that is cut in a low window starts at its top at each step, and fits a higher window', async () => {
  view = await stage.open({ scene: 'none', first: true, query: '&story', width: 924, height: 595 });
  // The style emulates the max height in a very low window.
  const limit = await view.page.addStyleTag({ content: '.step-text .words { max-height: 20px }' });
  await show('reply-lost');
  const words = view.page.locator('.step-text .words');
  expect(await view.page.evaluate(measureAfter, ['End', 'ArrowLeft', 'ArrowLeft'])).toMatchObject([
    {},
    {},
    { isCut: true },
  ]);
  await words.evaluate(
    (each) =>
      new Promise((resolve) => {
        each.addEventListener('scroll', resolve);
        each.scrollTop = 5;
      }),
  );
  expect(await view.page.evaluate(measureAfter, ['Home'])).toMatchObject([{ isCut: true }]);
  expect(await words.evaluate((each) => each.scrollTop)).toBe(0);
  await limit.evaluate((each: Element) => each.remove());
  expect(await view.page.evaluate(measureAfter, ['End', 'ArrowLeft', 'ArrowLeft'])).toMatchObject([
    {},
    {},
    { isCut: false },
  ]);
});

test('in a narrow editor, an opened tab takes the lower half, and a second click closes it', async () => {
  view = await stage.open({ scene: 'none', first: true, query: '&story', width: 462, height: 595 });
  await show('reply-lost');
  const share = async (): Promise<number> => (await view.page.locator('.side').boundingBox())!.height / 595;
  expect(await share()).toBeLessThan(0.25);
  await view.tab('Chapter');
  await expect.poll(share).toBeCloseTo(0.5, 1);
  expect(await view.axe()).toEqual([]);
  await view.tab('Chapter');
  await expect.poll(share).toBeLessThan(0.25);
});
