/** The side area and the banners: what is visible by default, and what the user has to open. */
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

test('initially shows event, note, page and states, with the other panes under “More”', async () => {
  view = await stage.open({ scene: 'reply-lost', first: true });
  const { page } = view;
  await page.keyboard.press('n');
  await expect
    .poll(() => page.locator('.reading .what').innerText())
    .toMatch(/35 ms\s+“Reply charged” from the shop to alice is lost/);
  await expect.poll(() => page.locator('.states').innerText()).toMatch(/ledger 1 entry/);
  expect(await page.locator('fl-notes-panel').getByText('Only its answer died').isVisible()).toBe(true);
  const more = page.locator('.more > h2 button');
  // The expectations of a bundled scenario are hidden.
  expect(await more.innerText()).toBe('More');
  expect(await page.locator('.pane').count()).toBe(0);
  // The key of a pane also expands “More”.
  await page.keyboard.press('p');
  await page.locator('fl-settings-panel').waitFor();
  expect(await more.getAttribute('aria-expanded')).toBe('true');
  await view.screenshot('more');
  expect(await view.axe()).toEqual([]);
});

test('shows one execution of a log and offers the others', async () => {
  view = await stage.open({ scene: 'untimed', query: '&executions', width: 420 });
  const banner = view.page.locator('.banner.executions');
  expect((await banner.innerText()).replace(/\s+/g, ' ')).toContain('of 3 in this log');
  expect(await banner.locator('option').allInnerTexts()).toEqual(['1: first try', '2', '3: third']);
  expect(await view.page.getByLabel('Execution', { exact: true }).inputValue()).toBe('2');
  await view.page.getByLabel('Execution', { exact: true }).selectOption('3');
  await view.page.getByRole('button', { name: 'Previous execution' }).click();
  const requests = await view.page.evaluate(() =>
    window.fakeHost.received.filter(({ type }) => type === 'showExecution'),
  );
  expect(requests).toEqual([
    { type: 'showExecution', execution: 3 },
    { type: 'showExecution', execution: 1 },
  ]);
  await view.screenshot('executions');
  expect(await view.axe()).toEqual([]);
});

test('expands the perspective pane only if the scenario names other runs', async () => {
  view = await stage.open({ scene: 'reply-lost', query: '&compare' });
  const panel = view.page.locator('fl-perspective-panel');
  await expect.poll(() => panel.locator('.verdict').innerText()).toContain('alice cannot tell these two runs apart.');
  // The pane is also scrolled into view.
  await expect
    .poll(() =>
      panel
        .getByText('sends Charge to shop')
        .first()
        .evaluate((cell) => cell.getBoundingClientRect().bottom),
    )
    .toBeLessThan(350);
  await view.screenshot('named-runs');
  expect(await view.axe()).toEqual([]);
  const button = '.pane.perspective h2 button';
  await view.page.click(button);
  await expect.poll(() => panel.isVisible()).toBe(false);
  await view.close();
  view = await stage.open({ scene: 'reply-lost' });
  await view.page.locator('.pane.state').waitFor();
  expect(await view.page.locator(button).count()).toBe(0);
});

test('hides the notes panel of a run without notes until it is requested', async () => {
  view = await stage.open({ scene: 'untimed' });
  const panel = view.page.locator('fl-notes-panel');
  await expect.poll(() => panel.count()).toBe(0);
  for (const shown of [1, 0]) {
    await view.page.evaluate(() => window.fakeHost.send({ type: 'command', command: 'toggleNotes' }));
    await expect.poll(() => panel.count()).toBe(shown);
  }
  await view.page.evaluate(() => window.fakeHost.send({ type: 'showPage', see: 'ch8/unreliable-networks' }));
  await expect.poll(() => panel.count()).toBe(1);
});

test('renders off-screen panes lazily, and keeps their size, scroll position and focus', async () => {
  view = await stage.open({ scene: 'everything' });
  const { page } = view;
  const scrollTo = (top: number): Promise<void> =>
    page.locator('#more').evaluate((side, to) => side.scrollTo(0, to), top);
  const childCount = (pane: string): Promise<number> => page.locator(`#pane-${pane} > *`).count();
  for (const pane of ['underWay', 'quorums', 'operations', 'settings'])
    await page.locator(`.pane.${pane} h2 button`).click();
  await page.evaluate(() => window.fakeHost.send({ type: 'command', command: 'toggleSeeds' }));
  await page
    .locator('.side')
    .evaluate((side) => side.dispatchEvent(new CustomEvent('show-perspective', { detail: { node: '' } })));
  await page.locator('.pane.perspective').waitFor();
  await expect.poll(() => page.locator('.pane.shut').count()).toBe(0);
  await scrollTo(0);
  await expect.poll(() => childCount('perspective')).toBe(0);
  await expect.poll(() => childCount('state')).toBe(1);
  await page.locator('.pane.state .card .title').first().click();
  await page.locator('#pane-state').evaluate((body) => body.scrollTo(0, 40));
  const height = await page.locator('#pane-state').evaluate((body) => body.clientHeight);

  await scrollTo(100_000);
  await expect.poll(() => childCount('perspective')).toBe(1);
  await page.locator('.pane.settings').scrollIntoViewIfNeeded();
  const field = page.locator('fl-settings-panel input[type=text]').first();
  await field.fill('half a wor');
  await page.focus('.view');
  await expect.poll(() => childCount('state')).toBe(0);
  expect(await page.locator('#pane-state').evaluate((body) => body.clientHeight)).toBe(height);

  await field.focus();
  await scrollTo(0);
  await expect.poll(() => childCount('perspective')).toBe(0);
  expect(await childCount('settings')).toBe(1);
  expect(await page.locator('#pane-state').evaluate((body) => body.scrollTop)).toBe(40);
  expect(await page.locator('.pane.state .card .title').first().getAttribute('aria-expanded')).toBe('false');

  // A pane that a command opens is scrolled into view and rendered.
  await page.focus('.view');
  await page.evaluate(() =>
    window.fakeHost.send({ type: 'seeds', open: true, state: { runs: 20, done: 0, going: false, stale: false } }),
  );
  await expect.poll(() => page.locator('#more').evaluate((side) => side.scrollTop)).toBeGreaterThan(0);
  await page.locator('fl-seeds-panel').waitFor();
  expect(await view.errors()).toEqual([]);
});

test('steps with keys after a click in the side area, except in scrollable text and inputs', async () => {
  view = await stage.open({ scene: 'reply-lost' });
  const { page } = view;
  const { keyboard } = page;
  await page.locator('.pane.settings h2 button').click();
  await keyboard.press('ArrowRight');
  await expect.poll(() => view.step()).toBe(1);
  await page.locator('fl-notes-panel .page').focus();
  await keyboard.press('ArrowDown');
  await keyboard.press('ArrowRight');
  await expect.poll(() => view.step()).toBe(2);
  await page.locator('fl-settings-panel input').first().focus();
  await keyboard.press('ArrowRight');
  await keyboard.press('n');
  await page.locator('.pane.settings h2 button').focus();
  await keyboard.press('ArrowRight');
  await expect.poll(() => view.step()).toBe(3);
});

test('does not wrap a short result next to a long operation', async () => {
  view = await stage.open({ scene: 'reply-lost', width: 920 });
  await view.page.locator('.diagram .view').focus();
  await view.page.keyboard.press('o');
  const result = view.page.locator('fl-operations-panel .result bdi').first();
  await expect.poll(() => result.innerText()).toBe('charged');
  expect((await result.boundingBox())!.height).toBeLessThan(25);
});
