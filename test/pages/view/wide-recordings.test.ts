// @module-tag slow
/** Recordings with many lanes or long names, in the editor of a laptop with the side bar open. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { root } from '../../bundled';
import { fixture } from '../../formats/drawn';
import { otlpOf } from '../../span-analysis/otlp-file';
import { sharedStage } from '../harness';
import type { Stage, View } from '../harness';

const LAPTOP = { first: true, width: 924, height: 596, theme: 'light' } as const;

let stage: Stage;
let view: View;
beforeAll(async () => {
  stage = await sharedStage();
});
afterEach(() => view?.close());
afterAll(() => stage?.close());

const read = (name: string): string => Buffer.from(fixture(`steps/${name}`)).toString();
const scroller = () => view.page.locator('fl-sequence-view .scroller:has(svg)');
const overflowPx = (): Promise<number> => scroller().evaluate((element) => element.scrollWidth - element.clientWidth);
const isSideBelow = (): Promise<boolean> => view.page.locator('.split.narrow').isVisible();
const caption = (): Promise<string> => view.page.locator('.step-text .words').innerText();

test('ten participants fit, and the side area returns in a wide window', async () => {
  view = await stage.open({ ...LAPTOP, mermaid: read('ten-lanes.puml') });
  await scroller().waitFor();
  await expect.poll(isSideBelow).toBe(true);
  await expect.poll(overflowPx).toBe(0);
  await view.screenshot('ten-lanes');
  await view.page.setViewportSize({ width: 1600, height: 900 });
  await expect.poll(isSideBelow).toBe(false);
  await expect.poll(overflowPx).toBe(0);
  expect(await view.errors()).toEqual([]);
});

test('a step on a divider keeps the horizontal position', async () => {
  view = await stage.open({ ...LAPTOP, width: 500, mermaid: read('ten-lanes.puml') });
  const scrollLeft = (): Promise<number> => scroller().evaluate((element) => element.scrollLeft);
  await scroller().waitFor();
  await view.press('End');
  await expect.poll(scrollLeft).toBeGreaterThan(100);
  await view.press('ArrowLeft');
  await expect.poll(caption).toContain('No attempt is left');
  expect(await scrollLeft()).toBeGreaterThan(100);
});

test('ten services fit', async () => {
  const spans = otlpOf(10, (n) => ({
    parent: n - 1,
    service: `settlement-service-${n}`,
    name: 'POST /charge',
    startUs: 1000 * n,
    endUs: 1000 * (30 - n),
  }));
  view = await stage.open({ ...LAPTOP, spans });
  await view.show('Sequence diagram');
  await expect.poll(overflowPx).toBe(0);
  await view.screenshot('ten-services');
});

test('a pod has its service in both diagrams, which fit beside the findings', async () => {
  view = await stage.open({ ...LAPTOP, spans: read('pods.json') });
  await expect.poll(() => view.page.locator('.head:visible').nth(1).innerText()).toMatch(/^branch-lookup\st4wzn$/);
  await view.screenshot('pods');
  await view.show('Sequence diagram');
  await expect.poll(() => scroller().textContent()).toMatch(/branch-lookup\s?t4wzn/);
  expect(await scroller().textContent()).not.toContain('BranchLookup');
  await view.screenshot('pods-sequence');
  expect([await overflowPx(), await isSideBelow()]).toEqual([0, false]);
});

test('an incident with a broker fits beside the findings, with its result in view', async () => {
  view = await stage.open({ ...LAPTOP, spans: readFileSync(join(root, 'media/traces/spans/shop.otlp.jsonl'), 'utf8') });
  const label = view.page.locator('fl-sequence-view rect.seq-result');
  await label.waitFor();
  for (const theme of ['light', 'dark', 'high-contrast'] as const) {
    await view.setTheme(theme);
    await view.screenshot(`incident-${theme}`);
    expect(await view.axe()).toEqual([]);
  }
  const [box, visible] = [(await label.boundingBox())!, (await scroller().boundingBox())!];
  expect([await overflowPx(), box.y + box.height <= visible.y + visible.height]).toEqual([0, true]);
});

test('a tool that calls a server has no lane of its own, also at its step', async () => {
  view = await stage.open({ ...LAPTOP, spans: read('mcp-tool.json') });
  for (const key of ['Home', 'ArrowRight', 'ArrowRight', 'ArrowRight']) await view.press(key);
  await expect.poll(caption).toContain('calls metrics-mcp: “execute_tool query_metrics”');
  await view.screenshot('mcp');
  await view.show('Sequence diagram');
  await expect.poll(() => view.page.locator('.seq-head').count()).toBe(5);
  await view.screenshot('mcp-sequence');
});

test('a repeated sequence unfolds in order, and folds again', async () => {
  const job = { parent: -1, service: 'web', name: 'job', startUs: 0, endUs: 30_000 };
  const spans = otlpOf(13, (n) =>
    n === 0
      ? job
      : { parent: 0, service: n % 2 === 1 ? 'cache' : 'db', name: 'get', startUs: 2000 * n, endUs: 2000 * n + 1500 },
  );
  view = await stage.open({ ...LAPTOP, spans });
  for (const key of ['Home', 'ArrowRight']) await view.press(key);
  await expect.poll(caption).toContain('web repeats a sequence 6 times');
  for (const key of ['f', 'ArrowRight']) await view.press(key);
  await expect.poll(caption).toContain('web calls db: “get” (1 of 6)');
  await view.press('f');
  await expect.poll(caption).toContain('web repeats a sequence 6 times');
});

test('an agent opens at its first model call, although the time table selects all of them', async () => {
  view = await stage.open({ ...LAPTOP, spans: read('agent-loop.json') });
  await expect.poll(caption).toContain('“chat m-large” (1 of 9)');
  await expect.poll(() => view.page.locator('.where .time').innerText()).toBe('2 ms');
  await view.press('ArrowRight');
  await expect.poll(caption).toContain('calls search_docs');
});

test('the event list has the names of the lanes', async () => {
  view = await stage.open({ ...LAPTOP, spans: read('agent-loop.json') });
  await view.show('Event list');
  await expect.poll(() => view.page.locator('fl-events-list .item .node').allTextContents()).toContain('coder (fixer)');
});

test('the date of a log covers no button of a narrow toolbar', async () => {
  view = await stage.open({ ...LAPTOP, scene: 'none', query: '&story', width: 462 });
  await view.page.evaluate(
    (text) => {
      window.recorded = text;
      window.fakeHost.show('logs');
    },
    readFileSync(join(root, 'media/traces/clusters/redis-split-brain.log'), 'utf8'),
  );
  await expect.poll(() => view.page.locator('.where .time').textContent()).toMatch(/^\d{4}-/);
  const boxOf = async (selector: string) => (await view.page.locator(selector).boundingBox())!;
  const [where, buttons] = [await boxOf('.where'), await boxOf('.toolbar-end')];
  expect(where.x + where.width).toBeLessThanOrEqual(buttons.x);
});
