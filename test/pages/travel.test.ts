// @module-tag slow
/** Messages travel in the editor and in the player. The tests set the time of each frame, so load has no effect. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { root } from '../bundled';
import { hostedRun, showBundled, showHosted } from './bundled-run';
import { sharedStage } from './harness';
import type { Stage, View } from './harness';

declare global {
  interface Window {
    frameTimeMs: number;
  }
}

const SIZE = { width: 924, height: 595 };
const LONGEST_MOTION_MS = 1000;
const folder = mkdtempSync(join(tmpdir(), 'faultline-travel-'));
const file = join(folder, 'lesson.html');

let stage: Stage;
beforeAll(async () => {
  stage = await sharedStage();
  execFileSync(process.execPath, [join(root, 'dist', 'cli.js'), 'export', 'reply-lost', '--out', file], {
    cwd: folder,
  });
});
afterAll(async () => {
  await stage?.close();
  rmSync(folder, { recursive: true });
});

async function openView(motion: boolean): Promise<View> {
  const view = await stage.open({ scene: 'none', first: true, query: '&story', motion, ...SIZE });
  onTestFinished(async () => {
    const errors = await view.errors();
    await view.close();
    expect(errors).toEqual([]);
  });
  return view;
}

async function openEditor(motion: boolean, asks: boolean): Promise<Page> {
  const view = await openView(motion);
  await showBundled(view, 'reply-lost', { asks });
  if (asks) await view.page.getByRole('button', { name: 'Show the whole run' }).waitFor();
  await view.page.locator('.diagram .view').focus();
  return withManualTime(view.page);
}

async function openPlayer(motion: boolean): Promise<Page> {
  const page = await stage.browser.newPage({ viewport: SIZE, reducedMotion: motion ? 'no-preference' : 'reduce' });
  onTestFinished(() => page.close());
  await page.goto(pathToFileURL(file).href);
  await page.locator('#player .time-pointer').waitFor();
  return withManualTime(page);
}

async function withManualTime(page: Page): Promise<Page> {
  await page.evaluate(() => {
    const request = requestAnimationFrame;
    window.frameTimeMs = 0;
    window.requestAnimationFrame = (run) => request(() => run(window.frameTimeMs));
  });
  await advance(page, 0);
  return page;
}

function advance(page: Page, byMs: number): Promise<void> {
  return page.evaluate(async (ms) => {
    window.frameTimeMs += ms;
    for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
  }, byMs);
}

async function press(page: Page, key: string): Promise<void> {
  await page.keyboard.press(key);
  await advance(page, 0);
}

const isMoving = async (page: Page): Promise<boolean> => (await page.locator('[data-moving]').count()) > 0;

/** The editor reuses its elements, so their order is ignored. */
function pictureOf(page: Page): Promise<string[]> {
  return page
    .locator('.diagram .picture, .p-stage > svg')
    .locator('path, text, rect, .veil')
    .evaluateAll((all) =>
      all
        .filter(({ style }) => style.display !== 'none')
        .map((element) => {
          const attributes = ['class', 'd', 'x', 'y', 'transform'].map((name) => element.getAttribute(name));
          return [...attributes, element.style.transform, element.textContent].join();
        })
        .sort(),
    );
}

describe.each([
  { name: 'a first visit', open: (motion: boolean) => openEditor(motion, true) },
  { name: 'a later visit', open: (motion: boolean) => openEditor(motion, false) },
  { name: 'the player', open: openPlayer },
])('$name', ({ open }) => {
  test('Next shows its text immediately, and plays to the picture and the figure of reduced motion', async () => {
    const [moving, still] = [await open(true), await open(false)];
    for (const page of [moving, still]) {
      await page.getByRole('button', { name: 'Next', exact: true }).click();
      await advance(page, 0);
    }
    const figureOf = (page: Page): Promise<string> => page.locator('.figures, .p-figures').innerText();
    const textOf = async (page: Page): Promise<string> =>
      (await page.locator('.side, .p-side').innerText()).replace(await figureOf(page), '');
    await expect.poll(() => figureOf(still)).toMatch(/alice pays\s10/);
    await expect.poll(async () => (await textOf(moving)) === (await textOf(still))).toBe(true);
    expect([await isMoving(moving), await isMoving(still)]).toEqual([true, false]);
    expect(await figureOf(moving)).not.toMatch(/alice pays\s10/);
    const first = await pictureOf(moving);
    await advance(moving, 100);
    expect([first, await pictureOf(still)]).not.toContainEqual(await pictureOf(moving));
    await advance(moving, LONGEST_MOTION_MS);
    expect(await isMoving(moving)).toBe(false);
    await expect.poll(() => figureOf(moving)).toBe(await figureOf(still));
    expect(await pictureOf(moving)).toEqual(await pictureOf(still));
  });

  test('fast presses and a resize end on the still picture', async () => {
    const [moving, still] = [await open(true), await open(false)];
    for (const page of [moving, still]) {
      await press(page, 'ArrowRight');
      await advance(page, 50);
      await press(page, 'ArrowRight');
      await page.setViewportSize({ width: 1100, height: 700 });
      await advance(page, 50);
      expect(await isMoving(page)).toBe(page === moving);
      await advance(page, LONGEST_MOTION_MS);
    }
    expect(await pictureOf(moving)).toEqual(await pictureOf(still));
  });

  test('a step back ends the motion, and a drag has none', async () => {
    const page = await open(true);
    const first = await pictureOf(page);
    await press(page, 'ArrowRight');
    await advance(page, 100);
    await press(page, 'ArrowLeft');
    expect(await isMoving(page)).toBe(false);
    expect(await pictureOf(page)).toEqual(first);

    const { x, y, width, height } = (await page.getByRole('slider').first().boundingBox())!;
    await page.mouse.move(x + 4, y + height / 2);
    await page.mouse.down();
    for (const fraction of [0.1, 0.2, 0.3]) {
      await page.mouse.move(x + width * fraction, y + height / 2);
      await advance(page, 0);
      expect(await isMoving(page)).toBe(false);
    }
    expect(await pictureOf(page)).not.toEqual(first);
  });
});

test('a first visit plays its last move, and then shows the whole run', async () => {
  const [moving, still] = [await openEditor(true, true), await openEditor(false, true)];
  for (const page of [moving, still]) {
    const choices = page.locator('.choice:enabled');
    const next = page.getByRole('button', { name: 'Next', exact: true });
    while (await page.getByRole('button', { name: 'Show the whole run' }).isVisible()) {
      const before = await page.locator('.side').innerText();
      await choices.or(next).first().click();
      await expect.poll(() => page.locator('.side').innerText()).not.toBe(before);
      await advance(page, 0);
    }
  }
  expect(await moving.locator('[data-moving] .future-cover').count()).toBe(1);
  await advance(moving, LONGEST_MOTION_MS);
  expect(await pictureOf(moving)).toEqual(await pictureOf(still));
  expect(await still.locator('.time-pointer').count()).toBe(0);
});

test('a reload of the player during a motion shows the still picture', async () => {
  const [moving, still] = [await openPlayer(true), await openPlayer(false)];
  for (const page of [moving, still]) await press(page, 'ArrowRight');
  await moving.reload();
  await moving.locator('#player .time-pointer').waitFor();
  expect(await pictureOf(moving)).toEqual(await pictureOf(still));
});

test('a recording has no motion', async () => {
  const [view, run] = [await openView(true), await hostedRun('reply-lost')];
  await showHosted(view, { ...run, info: { ...run.info, kind: 'trace' } }, false);
  const page = await withManualTime(view.page);
  const first = await pictureOf(page);
  await view.press('ArrowRight');
  expect(await pictureOf(page)).not.toEqual(first);
  expect(await isMoving(page)).toBe(false);
});

test.each([
  { name: 'the editor', open: () => openEditor(true, true) },
  { name: 'the player', open: () => openPlayer(true) },
])('in $name, the highlight travels with the message of the next stop', async ({ open }) => {
  const page = await open();
  await page.getByRole('button', { name: 'Next', exact: true }).click();
  await expect.poll(() => isMoving(page)).toBe(true);
  const highlight = page.locator('path.highlight.along:visible, .highlight.along path');
  const paths = new Set<string | null>();
  for (let ms = 0; ms < LONGEST_MOTION_MS && (await isMoving(page)); ms += 40) {
    for (const d of await highlight.evaluateAll((all) => all.map((each) => each.getAttribute('d')))) paths.add(d);
    await advance(page, 40);
  }
  expect(paths.size).toBeGreaterThan(1);
});

test('an ending shows the time of its last row, and a step back colours the gray arrow that it highlights', async () => {
  const view = await openView(false);
  await showBundled(view, 'raft-election');
  await view.press('End');
  await view.page.locator('.lesson-ending').waitFor();
  await expect.poll(() => view.page.locator('.now-time').isVisible()).toBe(false);
  await view.press('ArrowLeft');
  await expect.poll(() => view.page.locator('.message.unmuted:visible').count()).toBe(1);
});
