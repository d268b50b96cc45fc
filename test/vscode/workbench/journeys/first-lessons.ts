/** A new reader takes the first two lessons in a small editor, and then chooses the book's edition. */
import type { Frame, Locator } from 'playwright-core';
import { expect } from 'vitest';
import { quickPickItem } from '../controls';
import { FIRST_VISIT, REPLY_LOST, clickToQuestion, eventCount, inFile, waitForOutcome } from '../diagram';
import { scrollToRow } from '../rows';
import type { Workbench } from '../workbench';
import { pressButton } from './walkthrough';

/** The borders of an editor. */
const MAX_MARGIN_PX = 20;

const widthOf = async (element: Locator): Promise<number> => (await element.boundingBox())?.width ?? 0;

export async function takeFirstLessons(workbench: Workbench): Promise<void> {
  const { page } = workbench;
  const chat = page.locator('.part.auxiliarybar');
  await chat.waitFor();
  await page.locator('.getting-started-category', { hasText: 'Get Started with Faultline' }).click();
  await pressButton(page, 'Take a lesson', 'Open “Lost Reply”');

  const failure = await workbench.webview(inFile('/reply-lost.', FIRST_VISIT));
  const editorPx = await widthOf(page.locator('.part.editor'));
  await expect.poll(() => failure.evaluate(() => innerWidth)).toBeGreaterThan(editorPx - MAX_MARGIN_PX);
  await workbench.screenshot('default-layout-start');
  await page.locator('.activitybar .action-label[aria-label^="Faultline"]').click();
  await page
    .getByRole('treeitem', { name: /^Chapter 8/ })
    .first()
    .waitFor();
  await failure.locator('.split.narrow').waitFor();
  await readToEnding(failure);
  await toggleKey(failure, REPLY_LOST.withKey);
  await failure.getByRole('button', { name: 'Enlarge the editor' }).click();
  // The button changes after the last of the layout commands, which move the editor and the focus.
  await failure.getByRole('button', { name: 'Restore the layout' }).waitFor();
  await chat.waitFor({ state: 'hidden' });
  await failure.locator('.split:not(.narrow)').waitFor();
  await failure.getByRole('button', { name: 'Next lesson' }).click();

  const remedy = await workbench.webview(inFile('/reply-lost-with-key.', FIRST_VISIT));
  await remedy.getByRole('button', { name: 'Restore the layout' }).click();
  await remedy.getByRole('button', { name: 'Enlarge the editor' }).waitFor();
  await remedy.locator('.split.narrow').waitFor();
  await readToEnding(remedy);
  await toggleKey(remedy, REPLY_LOST.events);
  await page
    .getByRole('treeitem', { name: /^Idempotency key, (finished|worth another try)/, selected: true })
    .waitFor();
  await workbench.screenshot('default-layout-task');

  // The layout is the default again, and the walkthrough still has its tab.
  await chat.waitFor();
  await page.locator('.tabs-container .tab', { hasText: /Walkthrough|Welcome/ }).waitFor();
  await chooseSecondEdition(workbench);
}

async function readToEnding(view: Frame): Promise<void> {
  const column = view.locator('.lesson');
  const text = (): Promise<string> => column.locator('.column-text').innerText();
  await clickToQuestion(view);
  await view.locator('.choice:visible').first().click();
  await view.locator('.feedback:visible').waitFor();
  while ((await column.getAttribute('data-screen')) !== 'ending') {
    const shown = await text();
    await view.getByRole('button', { name: 'Next', exact: true }).click();
    await expect.poll(text).not.toEqual(shown);
  }
}

/** The task of each lesson turns its run into that of the other lesson. */
async function toggleKey(view: Frame, expectedEvents: number): Promise<void> {
  await view.getByRole('switch', { name: 'Idempotency key' }).click();
  await waitForOutcome(view);
  await expect.poll(() => eventCount(view)).toBe(expectedEvents);
}

async function chooseSecondEdition(workbench: Workbench): Promise<void> {
  const { page } = workbench;
  const chapters = page.locator('.part.sidebar .pane-body .monaco-list').first();
  await (await scrollToRow(page, chapters, 'Book: first edition')).click();
  await quickPickItem(page, 'Second edition').click();
  await chapters.getByText('9. Distributed Systems').first().waitFor();

  await workbench.execute('faultline.openItem', 'own-write-vanishes');
  const view = await workbench.webview(inFile('/own-write-vanishes.', '.diagram path.mark'));
  await view.locator('.view').press('End');
  await expect.poll(() => view.locator('.lesson').textContent()).toContain('Book: figure 6-3');
  // An open lesson follows the setting.
  await workbench.configure('faultline.edition');
  await expect.poll(() => view.locator('.lesson').textContent()).toContain('Book: figure 5-3');
}
