// @module-tag slow
/** Bundled stories in the editor of a laptop: they fit, they are drawn once, and the page comes to rest. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { chaptersOf } from '../../../src/notes/course/chapters';
import { LESSONS } from '../../../src/notes/course/lessons';
import { pathOf } from '../../../src/notes/course/paths';
import { readScenario } from '../../../src/host/scenario/run/scenario-run';
import { bundledFiles, bundledGallery, idOf } from '../../bundled';
import { quarterOf, sampleOf } from '../../sampling';
import { expectGoldenList, isSelected, listedIds } from '../../golden/golden-list';
import { showBundled } from '../bundled-run';
import { sharedStage } from '../harness';
import type { Stage, View } from '../harness';
import { CRASHES } from '../panels/samples';

/** The editor in a window of 1280 × 720 with the side bar open. test/diagram/fit.test.ts covers a wider font. */
const LAPTOP = { width: 924, height: 595 };
const MIN_HEIGHT_PX = 400;

let stage: Stage;
let view: View;
beforeAll(async () => {
  stage = await sharedStage();
});
afterEach(() => view?.close());
afterAll(() => stage?.close());

const open = async (size = LAPTOP): Promise<void> =>
  void (view = await stage.open({ scene: 'none', first: true, query: '&story', ...size }));

/** Waits until the diagram is unchanged for three frames. Returns the number of frames that changed it, at most 10. */
function changedFrames(): Promise<number> {
  return view.page.evaluate(async () => {
    let [changed, unchanged, isChanged] = [0, 0, false];
    const observer = new MutationObserver(() => (isChanged = true));
    observer.observe(document.querySelector('.diagram')!, { subtree: true, childList: true, attributes: true });
    while (unchanged < 3 && changed < 10) {
      await new Promise(requestAnimationFrame);
      [changed, unchanged, isChanged] = isChanged ? [changed + 1, 0, false] : [changed, unchanged + 1, false];
    }
    observer.disconnect();
    return changed;
  });
}

async function measure(id: string) {
  await changedFrames();
  const measured = await view.page
    .locator('.panels.main:visible, .view')
    .first()
    .evaluate((element) => ({
      sidewaysPx: element.scrollWidth - element.clientWidth,
      downPx: element.scrollHeight - element.clientHeight,
      heightPx: element.clientHeight,
      hasPanels: document.querySelector('.panels')?.checkVisibility() === true,
      truncatedNames: [...document.querySelectorAll('.head:not([hidden]) .name')]
        .filter((name) => name.textContent.includes('…') || name.scrollWidth > name.clientWidth)
        .map((name) => name.textContent),
    }));
  return { id, ...measured };
}

/** Any table stands for that of a path scenario, because it is collapsed. */
async function sendTable(id: string): Promise<void> {
  const { text, files } = bundledFiles('.scenario.yaml').find(({ path }) => idOf(path) === id)!;
  const table = readScenario(text, files).scenario!.vary && { ...CRASHES, isOnPath: true };
  await view.page.evaluate((state) => window.fakeHost.send({ type: 'table', state }), table);
}

test('the table of runs of a path scenario is collapsed until the reader opens it', async () => {
  await open();
  await showBundled(view, 'list-in-place');
  await sendTable('list-in-place');
  await view.page.locator('fl-runs-table').getByRole('button', { expanded: false }).click();
  await sendTable('list-in-place');
  expect(await view.page.locator('fl-runs-table .corner').innerText()).toBe('laptop’s crash point');
});

test('the stories on the paths fit a laptop with their question open and closed, or are in a golden list', async () => {
  const gallery = bundledGallery();
  const all = [...new Set(chaptersOf(gallery).flatMap((chapter) => pathOf(gallery, chapter.id).map(({ id }) => id)))];
  expect(all).toHaveLength([...LESSONS.values()].filter(({ introduction }) => introduction !== undefined).length);
  const ids = quarterOf(all).filter(isSelected);
  await open();
  const measured: Awaited<ReturnType<typeof measure>>[] = [];
  for (const id of ids) {
    await showBundled(view, id);
    // Sent before the run, the message would start a visit of the previous lesson.
    await view.page.evaluate(() => window.fakeHost.send({ type: 'predict' }));
    await sendTable(id);
    const skip = view.page.getByRole('button', { name: 'Show the whole run' });
    await skip.waitFor();
    measured.push(await measure(id));
    await skip.dispatchEvent('click');
    await view.page.locator('.sentence-bar').waitFor();
    measured.push(await measure(id));
    if (!(await view.page.locator('.panels.main').isVisible())) continue;
    await view.page.getByRole('button', { name: 'Show the messages' }).click();
    measured.push(await measure(id));
    await view.page.getByRole('button', { name: 'Show the panel' }).click();
  }
  expect(measured.filter(({ heightPx, hasPanels }) => heightPx < MIN_HEIGHT_PX && !hasPanels)).toEqual([]);
  expect(measured.filter(({ sidewaysPx, truncatedNames }) => sidewaysPx > 0 || truncatedNames.length > 0)).toEqual([]);
  const low = new Set(measured.filter(({ heightPx }) => heightPx < MIN_HEIGHT_PX).map(({ id }) => id));
  const scrolling = new Set(measured.filter(({ downPx }) => downPx > 0).map(({ id }) => id));
  const counts = ids.map((id) => ({ id, column: 'low-diagrams', count: Number(low.has(id)) }));
  // The overflow depends on the system font. The list is recorded on Linux, so other platforms check only the count.
  if (process.platform === 'linux') {
    counts.push(...ids.map((id) => ({ id, column: 'scrolling-diagrams', count: Number(scrolling.has(id)) })));
  } else {
    const listed = listedIds('laptop', 'scrolling-diagrams').filter((id) => ids.includes(id));
    expect(scrolling.size).toBeLessThanOrEqual(listed.length);
  }
  expectGoldenList('laptop', { ids: all, counts }, 'A story on a path should fit a laptop.');
  expect(await view.errors()).toEqual([]);
}, 300_000);

test.each(['pbft-normal-case', 'chain-middle-fails'])('%s comes to rest at each window size', async (id) => {
  await open({ width: 1430, height: 806 });
  await showBundled(view, id);
  const changes = [await changedFrames()];
  for (const k of sampleOf([...Array(24).keys()], 8)) {
    await view.page.setViewportSize({ width: 1430 - 33 * k, height: 900 - ((k * 53) % 400) });
    changes.push(await changedFrames());
  }
  expect(Math.max(...changes)).toBeLessThanOrEqual(4);
});

test('a short story that scrolls has no minimap and no edge chips, but all its events have', async () => {
  await open({ width: 924, height: 300 });
  await showBundled(view, 'lease-pause');
  expect((await measure('')).downPx).toBeGreaterThan(0);
  expect(await view.page.locator(':is(.minimap, .edge-chip):visible').count()).toBe(0);
  await view.show('Everything');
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
  await changedFrames();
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
