// @module-tag slow
/** Figures on the lanes, in the side area and in panels, and the verdict. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import type { HostMessage } from '../../../src/rpc/messages';
import { MODELS } from '../../../src/models/registry';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { runScenario } from '../../../src/scenario/run/run';
import { sentenceOf, panelsOf } from '../../../src/trace/lesson';
import type { FramesData } from '../../../src/trace/panels';
import type { Trace } from '../../../src/trace/trace';
import { bundledFiles } from '../../bundled';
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

test.each(['dark', 'light', 'high-contrast-light'] as const)('follows the step (%s)', async (theme) => {
  view = await stage.open({ trace: REPLICAS, first: true, theme });
  await send({ type: 'goTo', event: 0 });
  await expect.poll(lines).toEqual(['r1: x = red (stored)', 'r2: x = no value']);
  await send({ type: 'goTo', event: 1 });
  await expect.poll(lines).toEqual(['r1: x = red (stale)', 'r2: x = blue (stored)']);
  expect(await view.page.locator('.figure text.lost').allTextContents()).toEqual(['red']);
  await expect.poll(() => view.page.locator('.diagram .strip-text').allTextContents()).toContain('x: blue');
  expect(await view.axe()).toEqual([]);
  expect(await view.errors()).toEqual([]);
});

test('moves the figure between Details and the top as the tab and the height of the window change', async () => {
  view = await stage.open({ trace: REPLICAS, height: 400 });
  for (const [height, place] of [
    [400, '#pane-figures'],
    [800, '.top-figures'],
    [400, '#pane-figures'],
  ] as const) {
    await view.page.setViewportSize({ width: 1200, height });
    await view.tab(place === '.top-figures' ? 'Notes' : 'Details');
    await expect.poll(() => view.page.locator(`${place} .figure`).isVisible(), { message: place }).toBe(true);
  }
});

test('shows a node only its own data, and not that it is stale', async () => {
  view = await stage.open({ trace: REPLICAS });
  await send({ type: 'goTo', event: 2 });
  await expect.poll(lines).toHaveLength(2);
  await send({ type: 'command', command: 'seeAsNode', node: 'r1' });
  await expect.poll(lines).toEqual(['r1: x = red (stored)']);
  await expect.poll(() => view.page.locator('.diagram .strip-text.main:visible').allTextContents()).toEqual(['x: red']);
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
  await view.command('toggleSideArea');
  await view.page.evaluate(() => window.fakeHost.show('spread'));
  await view.page.locator('.head', { hasText: 'photos' }).waitFor();
  await view.nextFrames();
  const requested = (): Promise<boolean> => view.page.evaluate(() => window.fakeHost.requested.has('spread'));
  expect(await requested()).toBe(false);
  await view.command('toggleSideArea');
  await expect.poll(requested).toBe(true);
});

/** Opens the story of a bundled scenario with its verdict and its panels. */
async function openLesson(id: string, options: Parameters<Stage['open']>[0] = {}): Promise<Trace> {
  const { text, files } = bundledFiles(`/${id}.scenario.yaml`)[0]!;
  const { trace } = runScenario(parseScenario(text, MODELS, files).scenario!);
  view = await stage.open({ trace, first: true, query: '&story', ...options });
  const run = Number(await view.page.locator('[data-run]').first().getAttribute('data-run'));
  const lesson = { sentence: sentenceOf(trace), panels: panelsOf(trace) };
  await send({ type: 'complete', run, total: trace.length, missing: [], ...lesson } as HostMessage);
  await view.show('Key events');
  return trace;
}

test('a click on a key frame goes to its step, and later frames are dimmed', async () => {
  const { frames } = panelsOf(await openLesson('raft-figure-8')) as FramesData;
  await view.page.getByRole('button', { name: /^\(c\) .*s1 leads term 3/ }).click();
  await expect.poll(() => view.step()).toBe(frames[2]!.event);
  await expect.poll(() => view.page.locator('.panels .future').count()).toBe(2);
  expect(await view.axe()).toEqual([]);
  await view.screenshot('panels');
  await view.page.getByRole('button', { name: 'Panels', exact: true }).click();
  await expect.poll(() => view.page.locator('.panels').isVisible()).toBe(false);
  expect(await view.errors()).toEqual([]);
});

test('a verdict is below the diagram, leads to its event, and is announced with the votes', async () => {
  const { event, text } = sentenceOf(await openLesson('quorum-overlaps'))!;
  await view.page.getByRole('button', { name: `Remedy: ${text}` }).click();
  await expect.poll(() => view.step()).toBe(event);
  await expect.poll(() => view.announced()).toContain(`Also in the previous quorum: replica-2. Result: ${text}`);
  expect(await view.page.locator('.picture .decisive.remedy').count()).toBe(1);
  // A node's perspective, like a question, does not reveal the outcome.
  await view.page.locator('.diagram .view').press('s');
  await expect.poll(() => view.page.locator('.sentence-bar').count()).toBe(0);
  expect(await view.page.locator('.stage').textContent()).not.toContain(text);
  expect(await view.errors()).toEqual([]);
});
