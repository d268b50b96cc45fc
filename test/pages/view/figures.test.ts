/** Figures on the lanes and in the side area. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import type { HostMessage } from '../../../src/rpc/messages';
import { sets, traceWith } from '../../trace/figures/support';
import { sharedStage } from '../harness';
import type { Stage, View } from '../harness';

let stage: Stage;
let view: View;
beforeAll(async () => {
  stage = await sharedStage();
});
afterEach(() => view?.close());
afterAll(() => stage?.close());

const REPLICAS = traceWith(
  { show: { figures: [{ is: 'cells', title: 'Replicas', role: 'r', map: 'values', order: 'version' }] } },
  [
    sets(1, 'r1', { values: { x: { value: 'red', version: 1 } } }),
    sets(2, 'r2', { values: { x: { value: 'blue', version: 2 } } }),
    sets(3, 'r2', { values: { x: { value: 'blue', version: 2 }, y: { value: 'green', version: 1 } } }),
  ],
);

const send = (message: HostMessage): Promise<void> =>
  view.page.evaluate((each) => window.fakeHost.send(each as HostMessage), message as object);
const lines = (): Promise<string[]> => view.page.locator('.figure li').allTextContents();

test.each(['dark', 'light', 'high-contrast-light'] as const)(
  'follows the step in place of the state table (%s)',
  async (theme) => {
    view = await stage.open({ trace: REPLICAS, first: true, theme });
    await send({ type: 'goTo', event: 0 });
    await expect.poll(lines).toEqual(['r1: x = red (stored)', 'r2: x = no value']);
    await send({ type: 'goTo', event: 1 });
    await expect.poll(lines).toEqual(['r1: x = red (stale)', 'r2: x = blue (stored)']);
    expect(await view.page.locator('.figure text.lost').allTextContents()).toEqual(['red']);
    await expect.poll(() => view.page.locator('.diagram .figure-text').allTextContents()).toContain('x: blue');
    expect(await view.page.locator('.states').count()).toBe(0);
    expect(await view.axe()).toEqual([]);
    expect(await view.errors()).toEqual([]);
  },
);

test('shows a node only its own data, and not that it is stale', async () => {
  view = await stage.open({ trace: REPLICAS });
  await send({ type: 'goTo', event: 2 });
  await expect.poll(lines).toHaveLength(2);
  await send({ type: 'command', command: 'seeAsNode', node: 'r1' });
  await expect.poll(lines).toEqual(['r1: x = red (stored)']);
  await expect.poll(() => view.page.locator('.diagram .figure-text:visible').allTextContents()).toEqual(['x: red']);
});

test('runs the seeds of a spread, and opens a run from a column', async () => {
  view = await stage.open({ scene: 'spread' });
  await expect.poll(lines).toEqual([expect.stringMatching(/^This scenario, 40 runs: \d+ % at 50 ms.* % at 1\.04 s/)]);
  expect(await view.axe()).toEqual([]);
  await view.page.getByRole('button', { name: /at 1\.04 s/ }).click();
  const requests = await view.page.evaluate(() => window.fakeHost.received.filter(({ type }) => type === 'seeds'));
  expect(requests).toEqual([
    { type: 'seeds', wish: { what: 'openSpread', figure: 0, line: 0, seed: expect.any(Number) } },
  ]);
});

test('runs no seeds until the side area is visible', async () => {
  view = await stage.open({ scene: 'reply-lost' });
  await view.chooseInMenu('[aria-label="Hide the side area"]');
  await view.page.evaluate(() => window.fakeHost.show('spread'));
  await view.page.locator('.head', { hasText: 'photos' }).waitFor();
  await view.nextFrames();
  const requested = (): Promise<boolean> => view.page.evaluate(() => window.fakeHost.requested.has('spread'));
  expect(await requested()).toBe(false);
  await view.chooseInMenu('[aria-label="Show the side area"]');
  await expect.poll(requested).toBe(true);
});
