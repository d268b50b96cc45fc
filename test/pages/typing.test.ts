// @module-tag slow
/** The diagram beside its text, while the author types. */
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { sharedBrowser } from '../browser';
import { bundledFiles, idOf } from '../bundled';
import { lessonWindow } from '../host/lesson-window';
import { showSource } from '../host/source-window';
import { Uri } from '../host/walk/fake/values';
import { FOLDER } from '../host/walk/fake/window';
import { axeViolations } from './axe';
import { connectView } from './connected-view';
import { openSite } from './site';

const { text: SCENARIO } = bundledFiles('.scenario.yaml').find(({ path }) => idOf(path) === 'lease-pause')!;
const PAUSE = '  - pause: { node: node-1, at: 1.1s, for: 16s }\n';

async function openBesideText() {
  const page = await (await sharedBrowser()).newPage({ viewport: { width: 470, height: 600 } });
  onTestFinished(() => page.close());
  const { window, settled } = await lessonWindow('reply-lost');
  const uri = Uri.file(`${FOLDER}/mine.scenario.yaml`);
  await settled(window.disk.write(uri, SCENARIO));
  await settled(window.execute('vscode.open', uri));
  const inHost = await connectView(page, await openSite(), window);
  const setFocus = (hasFocus: boolean) => page.evaluate((value) => void (document.hasFocus = () => value), hasFocus);
  await setFocus(false);
  const setFaults = (faults: string) =>
    inHost(() => window.documents.edit(window.documents.find(uri)!, SCENARIO.replace(PAUSE, faults)));
  return {
    page,
    window,
    uri,
    inHost,
    setFocus,
    setFaults,
    stage: async () => (await page.locator('.stage').boundingBox())!,
  };
}

test('the line about an edit has one height, and stays after an edit that changes nothing', async () => {
  const { page, setFaults, stage } = await openBesideText();
  const tops = new Set<number>();
  for (const [faults, outcome] of [
    [PAUSE.replace('16s', '13s'), 'now takes'],
    [PAUSE.replace('16s', '9s'), 'now fails'],
    [`${PAUSE}  # A comment\n`, /./],
    [`${PAUSE}  # A longer comment\n`, 'the same as before'],
  ] as const) {
    await setFaults(faults);
    await page.locator('.banner.change .outcome', { hasText: outcome }).waitFor();
    tops.add((await stage()).y);
  }
  expect(tops.size).toBe(1);
});

test('after an edit, the diagram has the room until the reader steps', async () => {
  const { page, setFocus, setFaults, stage } = await openBesideText();
  const before = await stage();
  await setFaults(PAUSE.replace('16s', '13s'));
  const unfold = page.getByRole('button', { name: 'Show the side area' });
  await unfold.waitFor();
  expect((await stage()).height).toBeGreaterThan(before.height * 1.3);
  expect(await axeViolations(page)).toEqual([]);
  const folder = process.env['SCREENSHOTS'];
  if (folder !== undefined) await page.screenshot({ path: join(folder, 'typing.png') });
  await unfold.click();
  await page.locator('.lesson').waitFor();

  await setFaults(PAUSE.replace('16s', '9s'));
  await unfold.waitFor();
  await setFocus(true);
  await page.locator('.diagram .view').press('ArrowRight');
  await page.locator('.lesson').waitFor();
  expect(await unfold.count()).toBe(0);
});

test('beside its text, the diagram keeps its room, highlights the cursor’s line and shows the result of an edit', async () => {
  const { page, window, uri, inHost, setFaults, stage } = await openBesideText();
  const before = await stage();
  const source = await showSource(window, uri);
  await inHost(() => {});
  await page.locator('.split.beside-source').waitFor();
  expect((await stage()).height).toBeGreaterThan(Math.max(380, before.height));
  const picture = page.locator('.diagram [data-highlighted]');
  const ofStep = (await picture.getAttribute('data-highlighted'))!;
  const step = await page.getByRole('slider').first().getAttribute('aria-valuetext');

  await inHost(() => source.moveCursorTo('- pause'));
  await expect.poll(() => picture.getAttribute('data-highlighted')).not.toBe(ofStep);
  expect(await page.getByRole('slider').first().getAttribute('aria-valuetext')).toBe(step);
  await inHost(() => source.moveCursorTo('model:'));
  await expect.poll(() => picture.getAttribute('data-highlighted')).toBe(ofStep);

  await inHost(() => source.replace(/^title: .*/m.exec(SCENARIO)![0], 'title: Renamed'));
  await page.getByRole('heading', { name: 'Renamed' }).waitFor();
  expect(await page.getByRole('slider').first().getAttribute('aria-valuetext')).toBe(step);
  // The run of the shorter pause has no violation, and so no sentence.
  await setFaults(PAUSE.replace('16s', '13s'));
  await expect.poll(() => page.locator('.where .index').innerText()).toMatch(/^Step (\d+) of \1$/);
  await setFaults(PAUSE.replace('16s', '15.5s'));
  await page.locator('.sentence-bar[data-is-in-column]').waitFor();
  expect(source.editor.revealed).toEqual([]);
});

test('the texts of the lesson are folded over another setup that meets its expectations', async () => {
  const { page, setFaults } = await openBesideText();
  await page.setViewportSize({ width: 1200, height: 700 });
  await setFaults(PAUSE.replace('16s', '15.5s'));
  const fold = page.locator('.outdated-narration:visible');
  await expect.poll(() => fold.innerText()).toBe('Outdated: texts that were written for another setup');
  expect(await page.locator('.unmet-expectation').count()).toBe(0);
  await setFaults(PAUSE);
  await fold.waitFor({ state: 'detached' });
});
