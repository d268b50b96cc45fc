/** A workspace in Restricted Mode that contains hostile notes. */
import type { Frame } from 'playwright-core';
import { expect } from 'vitest';
import { bodyText } from '../../../../src/notes/user/edit-notes-file';
import { HOSTILE } from '../../../notes/hostile';
import { quickInput, quickPickItem, statusBarItem } from '../controls';
import { LOSS, addNote, currentRow, openFold } from '../diagram';
import type { Workbench } from '../workbench';

const SCENARIO = 'ch8/reply-lost.scenario.yaml';
const NOTES_FILE = 'ch8/reply-lost.notes.md';
// `bodyText` closes an open code fence, which would absorb the notes after it.
const NOTES = Object.entries(HOSTILE)
  .map(([name, text]) => `## The whole\n\n*— ${name.replace(/[*,]/g, '')}*\n\n${bodyText(text)}\n\n`)
  .join('');

export async function useUntrustedWorkspace(workbench: Workbench): Promise<void> {
  const { page } = workbench;
  // Dialogs and requests that a hostile note would cause if it were rendered as HTML.
  const sideEffects: string[] = [];
  page.on('dialog', (dialog) => {
    sideEffects.push(`dialog ${dialog.message()}`);
    void dialog.dismiss();
  });
  page.on('request', (request) => {
    if (request.url().includes('evil.example')) sideEffects.push(request.url());
  });
  await statusBarItem(page, 'Restricted Mode').waitFor();
  await annotateWithKeyboard(workbench);
  await previewDiagram(workbench);
  await showNotesAsComments(workbench);
  expect(sideEffects).toEqual([]);
  expect(await page.evaluate(() => 'ran' in window)).toBe(false);
}

/** Gets from a closed file to the violation without the mouse, and saves a note there. */
async function annotateWithKeyboard(workbench: Workbench): Promise<void> {
  const { page } = workbench;
  await page.keyboard.press('ControlOrMeta+P');
  await quickInput(page).fill(SCENARIO);
  await quickPickItem(page, 'reply-lost.scenario.yaml').and(page.locator('.focused')).waitFor();
  await page.keyboard.press('Enter');
  const view = await workbench.webview(LOSS);
  const announced = (): Promise<string | null> => view.locator('[aria-live]').first().textContent();
  await expect.poll(() => currentRow(view)).toMatch(/^Step 1 of /);
  await page.keyboard.press('ControlOrMeta+1');
  await page.keyboard.press('Alt+F8');
  await expect.poll(announced).toMatch(/^Step 7 of 8, 130 ms: alice is charged twice/);
  await page.keyboard.press('w');
  await expect.poll(announced).toMatch(/^Why: The request has arrived\. The shop has charged alice/);
  // VS Code binds this key too, but the diagram must get it.
  await page.keyboard.press('ControlOrMeta+ArrowUp');
  await expect.poll(announced).toMatch(/^Step \d of 8, 130 ms: The shop /);
  await page.keyboard.press('Escape');

  await addNote(view, 'Written where nothing is trusted.');
  await expect.poll(() => view.locator('fl-note-editor').count()).toBe(0);
  await view.locator('[role=note]', { hasText: 'Written where nothing is trusted.' }).first().waitFor();
  await undoInSecondNote(workbench, view);
  await expect.poll(() => workbench.readFile(NOTES_FILE)).toContain('Written where nothing is trusted.');
  await openFold(view, /^Notes/);
  await view.locator('fl-notes-panel').getByText('Written where nothing is trusted.').first().waitFor();
  await workbench.writeFile(NOTES_FILE, `# Notes on [The reply is lost](reply-lost.scenario.yaml)\n\n${NOTES}`);
  await expect.poll(() => view.locator('fl-notes-panel fl-note-card .own').count()).toBe(Object.keys(HOSTILE).length);
  await workbench.screenshot('untrusted');
}

/** Undo and redo act on the text field, so the note that was saved before stays in the scenario. */
async function undoInSecondNote(workbench: Workbench, view: Frame): Promise<void> {
  await view.locator('.diagram .view').press('a');
  const field = view.getByRole('textbox', { name: 'Text of the note, in Markdown' });
  await field.pressSequentially('tpyo');
  await field.press('ControlOrMeta+z');
  await expect.poll(() => field.inputValue()).not.toContain('tpyo');
  await field.press('ControlOrMeta+Shift+z');
  await expect.poll(() => field.inputValue()).toBe('tpyo');
  // The Edit menu runs the commands, not the keys.
  await workbench.execute('undo');
  await expect.poll(() => field.inputValue()).not.toContain('tpyo');
  await workbench.execute('redo');
  await expect.poll(() => field.inputValue()).toBe('tpyo');
  await field.press('Escape');
}

async function previewDiagram(workbench: Workbench): Promise<void> {
  await workbench.writeFile('club.md', `# Club\n\n\`\`\`faultline\nscenario: ${SCENARIO}\nstep: lose:1\n\`\`\`\n`);
  await workbench.openFile('club.md');
  await workbench.command('Markdown: Open Preview');
  const preview = await workbench.webview('.faultline-steps');
  const description = (): Promise<string> => preview.locator('.faultline-words').first().innerText();
  await expect.poll(description).toMatch(/^35 ms: \S/);
  await preview.locator('.faultline-steps button[aria-label="Next"]').first().click();
  await expect.poll(description).toContain('100 ms: alice times out');
  await preview
    .locator('.faultline-picture')
    .first()
    .hover({ position: { x: 200, y: 140 } });
  await expect.poll(() => preview.locator('.faultline-tip').first().innerText()).toMatch(/^\d+ m?s: (alice|the shop)/);
  await workbench.screenshot('untrusted-preview');
}

async function showNotesAsComments(workbench: Workbench): Promise<void> {
  const { page } = workbench;
  await workbench.openFile(NOTES_FILE);
  const threads = page.locator('.comment-range-glyph.comment-thread');
  await threads.first().waitFor();
  await workbench.command('Comments: Focus on Comments View');
  await expect.poll(() => page.locator('.comments-panel').innerText()).toContain('alert(1)');
  await threads.nth(1).click();
  const comment = page.locator('.review-widget .review-comment-contents').first();
  await expect.poll(() => comment.innerText()).toContain('<svg/onload=');
  await workbench.screenshot('untrusted-comments');
  expect(await comment.locator('img, script, svg, input, details').count()).toBe(0);
}
