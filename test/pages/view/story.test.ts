/** The story of a run: its rows, stepping through it, and expanding its gaps. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { sharedStage } from '../harness';
import type { Stage, View } from '../harness';

let stage: Stage;
let view: View;
beforeAll(async () => {
  stage = await sharedStage();
});
afterEach(() => view?.close());
afterAll(() => stage?.close());

const currentRow = (): Promise<string> => view.page.locator('.where .index').innerText();
const lastSent = (type: string): Promise<unknown> =>
  view.page.evaluate((wanted) => window.fakeHost.received.filter((each) => each.type === wanted).at(-1), type);
const press = async (...keys: string[]): Promise<void> => {
  for (const key of keys) await view.page.keyboard.press(key);
};

test('opens a scenario as its story, and steps by row, or by event with Shift', async () => {
  view = await stage.open({ scene: 'reply-lost', first: true, query: '&story' });
  await expect.poll(currentRow).toBe('Step 1 of 8');
  expect(await view.step()).toBe(2);
  await press('ArrowRight');
  await expect.poll(view.step).toBe(7);
  // The duration of a block is dimmed until the step reaches its end.
  const dimmed = view.page.locator('.picture .strip-text.duration.ahead:visible');
  await expect.poll(() => dimmed.count()).toBeGreaterThan(0);
  await press('Shift+ArrowRight');
  await expect.poll(view.step).toBe(8);
  // An expanded gap does not count as a row of the story, and collapses when the user leaves it.
  expect(await currentRow()).toBe('Step 2 of 8');
  await press('ArrowRight');
  await expect.poll(view.step).toBe(9);
  await press('End');
  await press('ArrowLeft');
  await expect.poll(view.step).toBe(30);
  await expect.poll(currentRow).toBe('Step 8 of 8');
  await expect.poll(() => dimmed.count()).toBe(0);
  await expect
    .poll(() => view.announced())
    .toMatch(/: alice gets “charged” for charge\(10\)\. alice receives the reply from the shop/);
  expect(await view.axe()).toEqual([]);
  expect(await view.errors()).toEqual([]);
});

test('counts the same steps on the slider, and reports them to the host', async () => {
  view = await stage.open({ scene: 'reply-lost', first: true, query: '&story' });
  await expect.poll(currentRow).toBe('Step 1 of 8');
  await view.page.locator('.track input').fill('3');
  await expect.poll(currentRow).toBe('Step 4 of 8');
  expect(await lastSent('stepped')).toMatchObject({ step: 14, story: { row: 4, rows: 8 } });
});

test('selects the events of a mark in turn, and loses its message', async () => {
  view = await stage.open({ scene: 'reply-lost', first: true, query: '&story' });
  const { page } = view;
  await expect.poll(currentRow).toBe('Step 1 of 8');
  await press('l');
  expect(await lastSent('change')).toMatchObject({ what: 'loseMessage', event: 4 });
  const mark = (await page.locator('.picture .highlight.spot').boundingBox())!;
  for (const event of [4, 2]) {
    await page.mouse.click(mark.x + mark.width / 2, mark.y + mark.height / 2);
    await expect.poll(view.step).toBe(event);
  }
  expect(await currentRow()).toBe('Step 1 of 8');
});

test('has twelve controls, Enlarge and a usable menu in half a window', { tags: 'slow' }, async () => {
  view = await stage.open({ scene: 'reply-lost', first: true, query: '&story', width: 640 });
  const { page } = view;
  await page.getByRole('button', { name: 'Add a note' }).waitFor();
  // The links of the chapter page and the heads of the lanes are content.
  const controls = page.locator(':is(.toolbar, .step-text, .side-tabs) :is(button, input):visible');
  await page.getByRole('button', { name: 'Enlarge the editor' }).waitFor();
  expect(await controls.filter({ hasNotText: 'Enlarge' }).count()).toBe(12);
  await page.getByRole('button', { name: 'More controls' }).click();
  await view.screenshot('view-menu');
  expect(await view.axe()).toEqual([]);
  await page.getByRole('button', { name: 'Single-node view' }).click();
  await page.locator('.banner.seen-as').waitFor();
  expect(await page.locator('.view-menu').isVisible()).toBe(false);
});

test('toggles between story and all events with Y', async () => {
  view = await stage.open({ scene: 'reply-lost', first: true, query: '&story' });
  const { page } = view;
  await expect.poll(currentRow).toBe('Step 1 of 8');
  await press('ArrowRight', 'y');
  await expect.poll(currentRow).toBe('Step 8 of 31');
  await press('y');
  await expect.poll(currentRow).toBe('Step 2 of 8');
  await view.show('All events');
  await expect.poll(currentRow).toBe('Step 8 of 31');
  await page.getByRole('button', { name: 'View: All events' }).click();
  expect(await view.axe()).toEqual([]);
});

test('goes to a hidden event on request, and lists all events', async () => {
  view = await stage.open({ scene: 'reply-lost', first: true, query: '&story' });
  const { page } = view;
  await page.evaluate(() => window.fakeHost.send({ type: 'goTo', event: 9 }));
  await expect.poll(() => view.step()).toBe(9);
  await view.show('Event list');
  await expect.poll(() => page.locator('fl-events-list [role=grid]').getAttribute('aria-rowcount')).toBe('32');
  expect(await page.locator('.hidden-line').count()).toBe(0);
});

test('does not reveal the number of later events in the single-node view', async () => {
  view = await stage.open({ scene: 'reply-lost', first: true, query: '&story' });
  const { page } = view;
  await press('s');
  await expect.poll(currentRow).toBe('Step 1');
  expect(await page.locator('.heading').innerText()).not.toContain('lost');
});
