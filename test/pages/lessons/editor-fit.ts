/** Measures whether a story fits the editor of a laptop. */
import { expect } from 'vitest';
import { readScenario } from '../../../src/host/scenario/run/scenario-run';
import { isOnPath } from '../../../src/notes/course/paths';
import { bundledFiles, bundledGallery, idOf } from '../../bundled';
import { expectGoldenList, listedIds } from '../../golden/golden-list';
import type { View } from '../harness';
import { CRASHES } from '../panels/samples';
import { switchView } from '../view-switch';

/** The editor in a window of 1280 × 720 with the side bar open. test/diagram/fit.test.ts covers a wider font. */
export const LAPTOP = { width: 924, height: 595 };
const MIN_HEIGHT_PX = 400;

export type Fit = Awaited<ReturnType<typeof measure>>;

/** Waits until the diagram is unchanged for three frames. Returns the number of frames that changed it, at most 10. */
export function changedFrames(view: View): Promise<number> {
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

export async function measure(view: View) {
  await changedFrames(view);
  return view.page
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
}

/** Any table stands for that of a path scenario, because it is collapsed. */
export async function sendTable(view: View, id: string): Promise<void> {
  const { text, files } = bundledFiles('.scenario.yaml').find(({ path }) => idOf(path) === id)!;
  const table = readScenario(text, files).scenario!.vary && { ...CRASHES, isOnPath: true };
  await view.page.evaluate((state) => window.fakeHost.send({ type: 'table', state }), table);
}

/** Skips to the ending. If a panel replaces the diagram there, both are measured. */
export async function measureEnding(view: View): Promise<Fit[]> {
  await view.command('last');
  await view.page.locator('.sentence-bar').waitFor();
  const ending = await measure(view);
  if (!(await view.page.locator('.panels.main').isVisible())) return [ending];
  await switchView(view.page, 'Space-time');
  return [ending, await measure(view)];
}

export function expectFit(id: string, measured: readonly Fit[]): void {
  expect(measured.filter(({ heightPx, hasPanels }) => heightPx < MIN_HEIGHT_PX && !hasPanels)).toEqual([]);
  expect(measured.filter(({ sidewaysPx, truncatedNames }) => sidewaysPx > 0 || truncatedNames.length > 0)).toEqual([]);
  const isLow = measured.some(({ heightPx }) => heightPx < MIN_HEIGHT_PX);
  const counts = [{ id, column: 'low-diagrams', count: Number(isLow) }];
  if (process.platform === 'linux') counts.push({ id, column: 'scrolling-diagrams', count: Number(scrolls(measured)) });
  const ids = bundledGallery()
    .scenarios.map((each) => each.id)
    .filter(isOnPath);
  expectGoldenList('laptop', { ids, counts }, 'A story on a path should fit a laptop.');
}

/** The overflow depends on the system font. The list is recorded on Linux, so other platforms check only this count. */
export function expectScrollingCount(byLesson: ReadonlyMap<string, readonly Fit[]>): void {
  const listed = listedIds('laptop', 'scrolling-diagrams').filter((id) => byLesson.has(id));
  expect([...byLesson.values()].filter(scrolls).length).toBeLessThanOrEqual(listed.length);
}

function scrolls(measured: readonly Fit[]): boolean {
  return measured.some(({ downPx }) => downPx > 0);
}
