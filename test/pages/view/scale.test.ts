/** The size of the DOM is bounded regardless of the number of nodes and events, and collapsed panes do no work. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Page } from 'playwright-core';
import { sharedStage } from '../harness';
import type { Stage } from '../harness';

const MAX_ELEMENTS = 1000;

/** More frames than an incremental render takes. */
const SETTLED_FRAMES = 16;

let stage: Stage;
beforeAll(async () => {
  stage = await sharedStage();
});
afterAll(() => stage?.close());

test('has at most 1,000 elements with 15 nodes, and does not update a collapsed pane', async () => {
  const view = await stage.open({ scene: 'many:3000:15' });
  const { page } = view;
  await page.waitForFunction(() => Number(document.querySelector<HTMLInputElement>('.track input')!.max) === 2999);
  await page.focus('.view');
  for (let n = 0; n < 6; n++) await page.keyboard.press('-');
  for (let n = 0; n < 12; n++) await page.keyboard.press('ArrowDown');
  await expect.poll(() => page.locator('fl-state-panel .card').count()).toBe(15);
  // Off-screen trees are released once the intersection observer has reported them.
  await expect.poll(() => page.locator('.card[data-node="node-15"] fl-value-tree[away]').count()).toBe(1);
  await expect.poll(() => page.locator('.card[data-node="node-6"] fl-value-tree:not([away])').count()).toBe(1);
  expect(await elementsOf(page)).toBeLessThanOrEqual(MAX_ELEMENTS);

  const current = (): Promise<string> =>
    page.evaluate(() =>
      (document.querySelector('fl-event-panel') as unknown as { event: { index: number } }).event.index.toString(),
    );
  const panel = page.locator('.pane.details h2 button');
  await expect.poll(current).toBe('12');
  await panel.click();
  await page.focus('.view');
  await page.keyboard.press('ArrowDown');
  await expect.poll(() => view.step()).toBe(13);
  // The expanded panes have been updated, so the collapsed pane would have been too.
  await expect
    .poll(() =>
      page.evaluate(() => (document.querySelector('fl-state-panel') as unknown as { current: string }).current),
    )
    .not.toBe('');
  expect(await current()).toBe('12');
  await panel.click();
  await expect.poll(current).toBe('13');
  expect(await view.errors()).toEqual([]);
  await view.close();
});

test.each(['everything', 'many:100000:5', 'many:3000:15'])(
  'has at most 1,000 elements for %s with all panes open, at any zoom and scroll position',
  async (scene) => {
    const view = await stage.open({ scene });
    const { page } = view;
    // Some panes expand by themselves meanwhile.
    const collapsed = page.locator('.pane.shut h2 button');
    await expect
      .poll(async () => {
        if ((await collapsed.count()) > 0) await collapsed.first().click();
        return collapsed.count();
      })
      .toBe(0);
    await page.focus('.view');
    for (let n = 0; n < 12; n++) await page.keyboard.press('ArrowDown');
    for (const top of [0, 100_000]) {
      await page.locator('#more').evaluate((side, to) => side.scrollTo(0, to), top);
      // In the other scenes the side area is barely taller than the window.
      if (scene === 'everything')
        await expect.poll(() => page.locator(top === 0 ? '#pane-perspective > *' : '#pane-state > *').count()).toBe(0);
      for (let zoom = 0; zoom < 8; zoom++) {
        await page.keyboard.press(top === 0 ? '-' : '+');
        await page.evaluate(async (frames) => {
          for (let n = 0; n < frames; n++) await new Promise((resolve) => requestAnimationFrame(resolve));
        }, SETTLED_FRAMES);
        // Off-screen elements are released when an intersection observer reports them, which may take longer.
        await expect.poll(() => elementsOf(page)).toBeLessThanOrEqual(MAX_ELEMENTS);
      }
    }
    expect(await view.errors()).toEqual([]);
    await view.close();
  },
);

/** Counts all elements of the page, including those in shadow trees. */
function elementsOf(page: Page): Promise<number> {
  return page.evaluate(() => {
    const count = (root: ParentNode): number =>
      [...root.querySelectorAll('*')].reduce(
        (sum, each) => sum + 1 + (each.shadowRoot === null ? 0 : count(each.shadowRoot)),
        0,
      );
    return count(document);
  });
}
