/** The main use case: open a scenario, step to the lost reply, read the note, edit the source and see the new run. */
import type { Frame, Page } from 'playwright-core';
import { expect } from 'vitest';
import { statusBarItem } from '../controls';
import { LOSS, REPLY_LOST, currentRow, eventCount, expectEvent } from '../diagram';
import { scrollToRow } from '../rows';
import type { Workbench } from '../workbench';

const { invoke, delivery, charge, loss, events, withKey } = REPLY_LOST;

export async function stepAndEditSource(workbench: Workbench): Promise<void> {
  const view = await openFromExplorer(workbench);
  await stepWithKeys(workbench, view);
  await showSequenceDiagram(workbench, view);
  await editAndUndo(workbench, view);
  await fixError(workbench, view);
  await goToProblem(workbench, view);
}

async function openFromExplorer(workbench: Workbench): Promise<Frame> {
  const { page } = workbench;
  await workbench.copyScenario('ch8/reply-lost', 'source');
  await workbench.execute('workbench.view.explorer');
  const explorer = page.locator('.explorer-folders-view');
  await (await scrollToRow(page, explorer, /^source$/)).click();
  await (await scrollToRow(page, explorer, /^reply-lost\.scenario\.yaml$/)).dblclick();
  const view = await workbench.webview(LOSS);
  await expect.poll(() => view.locator(LOSS).count()).toBe(1);
  await expectEvent(view, invoke, events);
  await expect.poll(() => currentRow(view)).toBe('Step 1 of 8');
  await workbench.screenshot('scenario');
  return view;
}

async function stepWithKeys(workbench: Workbench, view: Frame): Promise<void> {
  const { page } = workbench;
  // F8 and Alt+F8 are keybindings of VS Code; the webview handles the arrow keys itself.
  for (const [key, event] of [
    ['ArrowDown', delivery],
    ['F8', loss],
    ['ArrowUp', charge],
    ['ArrowDown', loss],
  ] as const) {
    await page.keyboard.press(key);
    await expectEvent(view, event, events);
  }
  await expect.poll(() => view.locator('.step-text').innerText()).toContain('but its reply is lost');
  await expect.poll(() => view.locator('fl-chapter-page article').innerText()).toContain('Lost reply');
  await workbench.screenshot('lost-reply');
}

async function showSequenceDiagram(workbench: Workbench, view: Frame): Promise<void> {
  await workbench.command('Faultline: View Options…', 'Show Sequence Diagram');
  await view.locator('fl-sequence-view svg .seq-label', { hasText: 'Reply' }).first().waitFor();
  expect(await view.locator('fl-sequence-view svg .seq-cross').count()).toBe(1);
  await workbench.screenshot('sequence');
  await workbench.execute('faultline.showDiagram');
  await view.locator(LOSS).waitFor();
}

async function editAndUndo(workbench: Workbench, view: Frame): Promise<void> {
  const { page } = workbench;
  await workbench.command('Faultline: Open Source to the Side');
  const editor = page.locator('.monaco-editor[data-uri$="reply-lost.scenario.yaml"]');
  await editor.locator('.codelens-decoration').first().waitFor();
  await editor
    .locator('.view-line', { hasText: /\bloses\b/ })
    .first()
    .waitFor();
  await editor.locator('.view-line', { hasText: 'idempotencyKey' }).first().click();
  await replaceText(page, 'false', 'true');
  await expectEnding(view, withKey);
  await expect.poll(() => view.locator(LOSS).count()).toBe(1);
  await workbench.screenshot('edited');
  await page.keyboard.press('ControlOrMeta+Z');
  await expectEnding(view, events);
  // With VS Code's default settings, the notes of the scenario must not open the Comments view.
  expect(await page.locator('.comments-panel').count()).toBe(0);
}

/** An edit that changes the run goes to its result. */
async function expectEnding(view: Frame, count: number): Promise<void> {
  await expect.poll(() => eventCount(view)).toBe(count);
  await expect.poll(() => currentRow(view)).toMatch(/^Step (\d+) of \1$/);
}

/** An error keeps the last good diagram on screen and has a quick fix. */
async function fixError(workbench: Workbench, view: Frame): Promise<void> {
  const { page } = workbench;
  await replaceText(page, 'retries:', 'retires:');
  const banner = view.locator('.banner.stale');
  await expect.poll(() => banner.innerText()).toContain('last good run');
  expect(await banner.innerText()).toContain('Line 8');
  await expectEnding(view, events);
  await page.locator('.monaco-editor .squiggly-error').first().waitFor();
  // The editor requests code actions when the cursor moves while it has the focus; the light bulb shows their arrival.
  await page
    .locator('.monaco-editor .view-line span', { hasText: /^retires$/ })
    .last()
    .click();
  await page.locator('.monaco-editor [class*="lightbulb"]:visible').first().waitFor();
  await page.keyboard.press('ControlOrMeta+.');
  await page.locator('.action-widget .monaco-list-row.focused', { hasText: 'Did you mean “retries”?' }).waitFor();
  await page.keyboard.press('Enter');
  await banner.waitFor({ state: 'hidden' });
}

/** A click in the Problems view may reopen the text editor, which hides the light bulb, so this comes after the fix. */
async function goToProblem(workbench: Workbench, view: Frame): Promise<void> {
  const { page } = workbench;
  const cursorInLine = (line: number): Promise<void> => statusBarItem(page, new RegExp(`^Ln ${line},`)).waitFor();
  await page.keyboard.press('ControlOrMeta+Z');
  const location = view.locator('.banner.stale').getByRole('button', { name: 'Line 8' });
  const leaveProblem = async (): Promise<void> => {
    await page.locator('.monaco-editor .line-numbers', { hasText: /^4$/ }).click();
    await cursorInLine(5);
  };
  await leaveProblem();
  await location.click();
  await cursorInLine(8);
  expect(await page.locator('.editor-group-container').count()).toBe(2);
  expect(await page.locator('.markers-panel:visible').count()).toBe(0);
  await workbench.execute('workbench.actions.view.problems');
  const problem = page.locator('.markers-panel .monaco-list-row', { hasText: 'retires' }).first();
  await problem.waitFor();
  await workbench.screenshot('errors');
  // The last click is on a problem that is already selected.
  for (const link of [problem, problem]) {
    await leaveProblem();
    await link.click();
    await cursorInLine(8);
  }
}

/** Replaces the next occurrence of `text` in the focused editor with one edit. */
async function replaceText(page: Page, text: string, replacement: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+F');
  await page.locator('.find-widget.visible textarea[aria-label="Find"]').last().fill(text);
  await statusBarItem(page, `(${text.length} selected)`).waitFor();
  await page.keyboard.press('Escape');
  await page.keyboard.insertText(replacement);
}
