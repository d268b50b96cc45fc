// @module-tag slow
/** Bundled stories in the editor of a laptop: they are drawn once, and the page comes to rest. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { sampleOf } from '../../sampling';
import { showBundled } from '../bundled-run';
import { sharedStage } from '../harness';
import type { Stage, View } from '../harness';
import { LAPTOP, changedFrames, measure, sendTable } from '../lessons/editor-fit';

let stage: Stage;
let view: View;
beforeAll(async () => {
  stage = await sharedStage();
});
afterEach(() => view?.close());
afterAll(() => stage?.close());

const open = async (size = LAPTOP): Promise<void> =>
  void (view = await stage.open({ scene: 'none', first: true, query: '&story', ...size }));

test('the table of runs of a path scenario is collapsed until the reader opens it', async () => {
  await open();
  await showBundled(view, 'list-in-place');
  await sendTable(view, 'list-in-place');
  await view.page.locator('fl-runs-table').getByRole('button', { expanded: false }).click();
  await sendTable(view, 'list-in-place');
  expect(await view.page.locator('fl-runs-table .corner').innerText()).toBe('laptop’s crash point');
});

test.each(['pbft-normal-case', 'chain-middle-fails'])('%s comes to rest at each window size', async (id) => {
  await open({ width: 1430, height: 806 });
  await showBundled(view, id);
  const changes = [await changedFrames(view)];
  for (const k of sampleOf([...Array(24).keys()], 8)) {
    await view.page.setViewportSize({ width: 1430 - 33 * k, height: 900 - ((k * 53) % 400) });
    changes.push(await changedFrames(view));
  }
  expect(Math.max(...changes)).toBeLessThanOrEqual(4);
});

test('a short story that scrolls has no minimap and no edge chips, but all its events have', async () => {
  await open({ width: 924, height: 300 });
  await showBundled(view, 'lease-pause');
  expect((await measure(view)).downPx).toBeGreaterThan(0);
  expect(await view.page.locator(':is(.minimap, .edge-chip):visible').count()).toBe(0);
  await view.show('All events');
  await view.page.locator('.minimap').waitFor();
});

test.each([false, true])('a scenario is drawn once by a slow host (question: %s)', async (asks) => {
  await open();
  const pictures = await view.page.evaluateHandle(() => {
    window.fakeHost.slow(150);
    const seen = new Set<string>();
    const record = (): void => {
      const labels = [...document.querySelectorAll('.diagram text.label')].map((label) => label.outerHTML);
      if (labels.length > 0) seen.add(document.querySelector('h1')!.textContent + labels.join());
      requestAnimationFrame(record);
    };
    record();
    return seen;
  });
  await showBundled(view, 'last-write-loses', { asks });
  // The chapter page or the question is requested no earlier than the labels.
  await view.page.locator(asks ? '.lesson' : 'fl-chapter-page').waitFor();
  await changedFrames(view);
  expect(await pictures.evaluate((seen) => seen.size)).toBe(1);
});

test('a low window opens a long story on its panels, and a high one shows both', async () => {
  await open();
  await showBundled(view, 'raft-figure-8');
  const { page } = view;
  await view.tab('Details');
  const shown = (): Promise<boolean[]> =>
    Promise.all(['.panels', '.view', '.figures'].map((selector) => page.locator(selector).isVisible()));
  const toggle = page.getByRole('button', { name: 'Panels' });
  await expect.poll(shown).toEqual([true, false, true]);
  await toggle.click();
  await expect.poll(shown).toEqual([false, true, true]);
  await toggle.click();
  await expect.poll(shown).toEqual([true, false, true]);
  expect(await page.locator('.panels').evaluate((each) => each.scrollWidth - each.clientWidth)).toBe(0);
  await page.setViewportSize({ width: 1400, height: 900 });
  // The State pane always has the figure.
  await view.tab('Details');
  await expect.poll(shown).toEqual([true, true, false]);
});

test('the toolbar rounds a time as the gutter does', async () => {
  await open();
  await showBundled(view, 'raft-election');
  const times = (): Promise<(string | null)[]> =>
    Promise.all(['.where .time', '.time.current'].map((each) => view.page.textContent(each)));
  await expect.poll(times).toEqual(['195 ms', '195 ms']);
});
