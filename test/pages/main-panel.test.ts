// @module-tag slow
/** A lesson opens on its main panel, whichever diagram the previous lesson had. The editor has the real host. */
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { sharedBrowser } from '../browser';
import { lessonWindow } from '../host/lesson-window';
import { connectView } from './connected-view';
import { LAPTOP } from './lessons/editor-fit';
import { exportedPlayer } from './lessons/exported';
import { openSite } from './site';
import { switchView } from './view-switch';

const player = exportedPlayer('cannot-tell-apart');

test('Next lesson opens on the main panel after a sequence diagram', async () => {
  const { window } = await lessonWindow('reply-lost-with-key');
  const page = await newPage();
  await connectView(page, await openSite(), window);
  await switchView(page, 'Sequence');
  await page.locator('.seq-head').first().waitFor();
  await page.keyboard.press('End');
  await page
    .getByRole('button', { name: /^Next lesson/ })
    .first()
    .click();
  await page.waitForFunction(() => /"tab":"sequence".*cannot-tell-apart/.test(String(sessionStorage['state'])));
  await expectThreePositions(page, '.panels.main');
});

test('the switch of the player has the panel as a position', async () => {
  await expectThreePositions(await player.open('cannot-tell-apart'), '.p-main');
});

async function newPage(): Promise<Page> {
  const page = await (await sharedBrowser()).newPage({ viewport: LAPTOP, reducedMotion: 'reduce' });
  onTestFinished(() => page.close());
  return page;
}

async function expectThreePositions(page: Page, panel: string): Promise<void> {
  const state = async (): Promise<unknown[]> => [
    await page.locator(panel).isVisible(),
    await page.locator('.seq-head').first().isVisible(),
    ...(await page.locator('.view-segment[aria-pressed=true]').allTextContents()),
  ];
  await expect.poll(state).toEqual([true, false, 'Panel']);
  for (const width of [1000, 500]) {
    await page.setViewportSize({ width, height: 700 });
    for (const label of ['Sequence', 'Space-time', 'Panel'] as const) {
      await switchView(page, label);
      await expect.poll(state).toEqual([label === 'Panel', label === 'Sequence', label]);
    }
  }
}
