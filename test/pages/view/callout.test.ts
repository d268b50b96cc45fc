// @module-tag slow
/** A reader's note in the diagram. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { showBundled } from '../bundled-run';
import { sharedStage } from '../harness';
import type { Stage } from '../harness';

let stage: Stage;
beforeAll(async () => {
  stage = await sharedStage();
});
afterAll(() => stage?.close());

/** Returns the classes of the texts and shapes that the browser paints inside the callout. */
function covered(callout: Element): string[] {
  const box = callout.getBoundingClientRect();
  const found = new Set<string>();
  for (let x = box.left; x <= box.right; x += 4)
    for (let y = box.top; y <= box.bottom; y += 2)
      for (const element of document.elementsFromPoint(x, y)) {
        if (element.matches('.future-cover')) break;
        if (element.matches('.picture :is(text, path):not([class^=callout], .lane, .future-lane)'))
          found.add(element.classList.value);
      }
  return [...found];
}

test.each([
  ['reply-lost', true],
  ['reply-lost', false],
  ['lease-pause', false],
  ['quorum-overlaps', false],
])('a note in %s is shown at its step, and covers nothing (first visit: %s)', async (id, asks) => {
  const view = await stage.open({ scene: 'none', first: true, query: '&story', width: 924, height: 595 });
  const { page } = view;
  await showBundled(view, id, { asks });
  if (asks) await page.locator('.future-lane').waitFor({ state: 'attached' });
  for (const key of ['Home', 'ArrowRight', 'ArrowRight', 'ArrowRight', 'a']) await page.locator('.view').press(key);
  await page.getByRole('textbox', { name: 'Text of the note' }).fill('Which node **stores** the key?');
  await view.screenshot(`form-${id}-${asks}`);
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  const text = async (): Promise<string> => (await page.locator('.callout-text:visible').allTextContents()).join(' ');
  await expect.poll(text).toBe('Which node stores the key?');
  await view.screenshot(`callout-${id}-${asks}`);
  expect(await page.locator('.callout').evaluate(covered)).toEqual([]);
  const textInCard = page.locator('fl-note-card:visible .written:not(.unseen)');
  const reference = () =>
    page.locator('fl-note-card:visible .facts').evaluate((facts) => getComputedStyle(facts, '::before').content);
  if (asks) {
    await expect.poll(() => textInCard.count()).toBe(0);
    await expect.poll(reference).toContain('shown in the diagram');
    await view.show('Sequence diagram');
    await expect.poll(() => textInCard.count()).toBe(1);
    await expect.poll(reference).toBe('none');
    await view.show('Key events');
    await page.locator('.view').waitFor();
  }
  await page.locator('.view').press('ArrowLeft');
  await expect.poll(text).toBe('');
  await view.close();
});

test.each([480, 500, 520])('at %i px, a note on the last step is not drawn beside the first step', async (width) => {
  const view = await stage.open({ scene: 'none', first: true, query: '&story', width: 924, height: 595 });
  const { page } = view;
  await showBundled(view, 'reply-lost', { asks: false });
  for (const key of ['End', 'a']) await page.locator('.view').press(key);
  await page.getByRole('textbox', { name: 'Text of the note' }).fill('Our gateway did this in May.');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  const callouts = page.locator('.callout:visible');
  await expect.poll(() => callouts.count()).toBe(1);
  const cross = () => page.locator('.picture .mark.lose:visible').evaluate((mark) => mark.getBoundingClientRect().top);
  const wide = await cross();
  await page.setViewportSize({ width, height: 595 });
  await expect.poll(cross).toBeLessThan(wide - 40);
  const bottom = () =>
    callouts.evaluateAll((all) => Math.min(...all.map((each) => each.getBoundingClientRect().bottom)));
  await expect.poll(async () => (await bottom()) - (await cross())).toBeGreaterThan(0);
  await view.close();
});
