/** A reader starts without a folder, opens one to save a note, and reads in two windows. */
import { mkdtempSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Frame, Locator } from 'playwright-core';
import { expect, onTestFinished } from 'vitest';
import { quickInput, quickPickItem } from '../controls';
import { FIRST_VISIT, currentRow } from '../diagram';
import type { Workbench } from '../workbench';

const DRAFT = 'Written without a folder.';

const noteField = (view: Frame): Locator => view.getByRole('textbox', { name: 'Text of the note, in Markdown' });

export async function keepProgress(first: Workbench): Promise<void> {
  const second = await first.secondWindow('');
  onTestFinished(() => second.close());
  // A new profile starts with the first lesson.
  await second.execute('faultline.gallery.focus');
  const view = await second.webview(FIRST_VISIT);
  await view.locator('.diagram .view').press('a');
  await noteField(view).fill(DRAFT);
  await second.screenshot('no-folder');

  const folder = mkdtempSync(join(first.folder, '..', 'notes-'));
  await view.getByRole('button', { name: 'Open Folder…' }).click();
  await second.loadWith(() => selectFolder(second, folder));
  await second.execute('faultline.openItem', 'reply-lost');
  const field = noteField(await second.webview('fl-note-editor'));
  await expect.poll(() => field.inputValue()).toBe(DRAFT);
  await second.screenshot('draft-in-folder');
  await field.press('ControlOrMeta+Enter');
  await expect.poll(() => readdirSync(folder)).toEqual(['reply-lost.notes.md']);

  // The first visit continues in this folder.
  await second.webview(FIRST_VISIT);
  await second.reset();

  await Promise.all([stepThrough(first, 'reply-lost-with-key'), stepThrough(second, 'clock-step')]);
  for (const window of [first, second]) await window.execute('faultline.gallery.focus');
  // Only the window whose write was overwritten can restore it, so both windows take a step in each round.
  await expect
    .poll(async () => [await chapterAfterStep(first), await chapterAfterStep(second)])
    .toEqual([expect.stringContaining('2/'), expect.stringContaining('2/')]);
}

/** A window shows the progress of another one after a step or a change of the focus, which a headless page never loses. */
async function chapterAfterStep(window: Workbench): Promise<string> {
  for (const command of ['faultline.back', 'faultline.forward']) await window.execute(command);
  return window.page.getByRole('treeitem', { name: /^Chapter 8/ }).innerText();
}

async function stepThrough(window: Workbench, id: string): Promise<void> {
  await window.execute('faultline.openItem', id);
  const view = await window.webview('.diagram path.mark');
  await expect.poll(() => currentRow(view)).toMatch(/^Step 1 of /);
  const count = Number((await currentRow(view)).split(' of ')[1]);
  for (let step = 2; step <= count; step++) {
    await window.execute('faultline.forward');
    await expect.poll(() => currentRow(view)).toBe(`Step ${step} of ${count}`);
  }
}

async function selectFolder({ page }: Workbench, folder: string): Promise<void> {
  // The dialog overwrites its input until it has listed the first folder.
  await quickPickItem(page, '..').waitFor();
  await quickInput(page).fill(`${folder}/`);
  await expect.poll(() => page.locator('.quick-input-list .monaco-list-row').count()).toBe(1);
  await page.getByRole('button', { name: 'OK', exact: true }).click();
}
