// @module-tag slow
/** The note editor in the view: writing, previewing, saving and restoring a draft. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { sharedStage } from '../harness';
import type { Stage, View } from '../harness';

let stage: Stage;
let view: View;
beforeAll(async () => {
  stage = await sharedStage();
  view = await stage.open({ width: 420, height: 900 });
});
afterAll(() => stage?.close());

const editor = () => view.page.locator('fl-note-editor');
const field = () => view.page.getByRole('textbox', { name: 'Text of the note, in Markdown' });
const notes = (): Promise<string> => view.page.getByRole('note').first().innerText();

async function openEditor(): Promise<void> {
  await view.page.locator('.diagram .view').focus();
  await view.page.keyboard.press('a');
  await expect
    .poll(() => view.page.evaluate(() => document.activeElement?.shadowRoot?.activeElement?.localName))
    .toBe('textarea');
  // The name field follows the host's response, and its insertion ends the browser's undo step.
  await view.page.getByLabel('Your name').waitFor();
}

test('writes, previews and pins a note with the keyboard', async () => {
  await openEditor();
  await view.page.keyboard.type('A **bold** <img src=x onerror=alert(1)> word');
  expect(await editor().locator('textarea:visible, input:visible, select:visible').count()).toBe(3);
  await editor().getByText('More options').press('Enter');
  await expect.poll(() => view.page.locator('#preview strong').innerText()).toBe('bold');
  expect(await view.page.locator('#preview img').count()).toBe(0);
  expect(await view.axe()).toEqual([]);
  await view.page.getByLabel('Pinned to').selectOption('lane');
  await editor().locator('.pin select').nth(1).selectOption('shop');
  await view.page.getByLabel('Your name').fill('Anna');
  await expect
    .poll(() => editor().locator('#help').innerText())
    .toMatch(/^(Ctrl\+|⌘)Enter saves in private\/reply-lost\.anna\.notes\.md \(private: exports omit this file\)$/);
  await view.screenshot('note-editor-dark');
  await field().press('ControlOrMeta+Enter');
  await expect.poll(() => editor().count()).toBe(0);
  await view.page.getByRole('tab', { name: /^Notes/, selected: false }).click();
  await expect.poll(notes).toContain('lifeline shop');
});

test('shows the Save button in a short, narrow editor', async () => {
  await view.page.setViewportSize({ width: 460, height: 590 });
  await openEditor();
  const save = view.page.getByRole('button', { name: 'Save', exact: true });
  await expect.poll(() => save.evaluate((button) => button.getBoundingClientRect().bottom)).toBeLessThanOrEqual(590);
  await view.page.keyboard.press('Escape');
  await view.page.setViewportSize({ width: 420, height: 900 });
});

test('undoes a run of typing in one step', async () => {
  await openEditor();
  for (const key of 'retry') {
    await view.page.keyboard.press(key);
    await view.page.evaluate(
      () => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))),
    );
  }
  await view.page.keyboard.press('ControlOrMeta+Z');
  expect(await field().inputValue()).toBe('');
  await view.page.keyboard.press('Escape');
});

test('keeps a draft after a reload, a new run, a cancel and a rejected save', async () => {
  await openEditor();
  await view.page.keyboard.type('half a thought');
  await view.page.waitForFunction(() => sessionStorage.getItem('state')?.includes('half a thought'));
  await view.page.reload();
  await expect.poll(() => field().inputValue()).toBe('half a thought');
  await view.page.evaluate(() => window.fakeHost.show('request-lost'));
  await expect.poll(() => view.page.evaluate(() => window.fakeHost.received.at(-1)?.type)).toBeDefined();
  expect(await field().inputValue()).toBe('half a thought');
  await field().press('Escape');
  await expect.poll(() => editor().count()).toBe(0);
  await openEditor();
  await expect.poll(() => field().inputValue()).toBe('half a thought');
  await field().fill('refuse me');
  await view.page.getByRole('button', { name: 'Save', exact: true }).click();
  await expect
    .poll(() => editor().getByRole('alert').innerText())
    .toContain('Not saved: the editor did not take the note.');
  expect(await field().inputValue()).toBe('refuse me');
  await view.setTheme('high-contrast');
  expect(await view.axe()).toEqual([]);
  await view.screenshot('note-editor-hc');
  await view.setTheme('light');
  await view.screenshot('note-editor-light');
  expect(await view.errors()).toEqual([]);
});
