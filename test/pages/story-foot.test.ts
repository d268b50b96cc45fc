// @module-tag slow
/** The clock ruler and the tallies in the editor: where they stand, and when they have no space. */
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { showBundled } from './bundled-run';
import { sharedStage } from './harness';
import type { Stage, View } from './harness';
import type { ThemeName } from './themes';
import { switchView } from './view-switch';

let stage: Stage;
beforeAll(async () => void (stage = await sharedStage()));
afterAll(() => stage?.close());

async function openLesson(id: string, theme: ThemeName, width: number, height: number): Promise<View> {
  const view = await stage.open({ scene: 'none', first: true, query: '&story&track-work', theme, width, height });
  onTestFinished(() => view.close());
  await showBundled(view, id);
  return view;
}

/** Presses the right arrow key, and returns the foot and the overflow of the diagram at each step. */
async function readSteps({ page }: View, count: number) {
  const steps = [];
  for (let step = 0; step < count; step++) {
    await page.keyboard.press('ArrowRight');
    await page.evaluate(() => window.whenIdle());
    const foot = page.locator('.story-foot:visible');
    const scroller = page.locator('.diagram .view:visible, .scroller:visible');
    steps.push({
      boxes: await foot.evaluateAll((all) => all.map((each) => JSON.stringify(each.getBoundingClientRect()))),
      texts: await foot.locator('text').allTextContents(),
      overflowPx: await scroller.evaluate((element) => element.scrollHeight - element.clientHeight),
    });
  }
  return steps;
}

test.each([
  ['clock-interval', 'Space-time', 'dark', 924, 595, 5, 'overlap: 5 ms'],
  ['clock-step', 'Space-time', 'high-contrast', 924, 595, 8, 'jumps back 150 ms'],
  ['last-write-loses', 'Sequence', 'light', 924, 595, 5, '20 ms ahead'],
  ['primary-steps-down', 'Space-time', 'high-contrast-light', 924, 595, 7, 'deciding'],
  ['quorum-majority', 'Space-time', 'light', 924, 595, 10, 'in both'],
] as const)('the foot of %s in %s keeps its place', async (id, diagram, theme, width, height, count, text) => {
  const view = await openLesson(id, theme, width, height);
  await switchView(view.page, diagram);
  const steps = await readSteps(view, count);
  await view.screenshot(`foot-${id}`);
  expect(steps.at(-1)!.texts).toContain(text);
  expect(steps[0]!.texts).not.toContain(id === 'last-write-loses' ? 'correct' : text);
  expect(new Set(steps.map(({ boxes }) => boxes.join())).size).toBe(1);
  expect(Math.max(...steps.map(({ overflowPx }) => overflowPx))).toBeLessThanOrEqual(1);
});

test('a story that fits only without its foot has none', async () => {
  const steps = await readSteps(await openLesson('clock-step', 'light', 924, 480), 8);
  expect(steps.at(-1)).toMatchObject({ boxes: [], overflowPx: 0 });
});

test('a low view keeps the ruler of intervals, and scrolls the result above it', async () => {
  const view = await openLesson('clock-interval-wait', 'light', 620, 595);
  const steps = await readSteps(view, 8);
  await view.screenshot('foot-held');
  expect(steps.at(-1)!.texts).toContain('own intervals do not overlap');
  expect(steps.at(-1)!.overflowPx).toBeGreaterThan(0);
  const ring = (await view.page.locator('.diagram .decisive').first().boundingBox())!;
  const foot = (await view.page.locator('.story-foot:visible').boundingBox())!;
  expect(ring.y + ring.height).toBeLessThanOrEqual(foot.y);
});
