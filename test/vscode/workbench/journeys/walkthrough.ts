/** Each button of the walkthrough does what its label says, and the walkthrough stays visible. */
import type { Frame, Page } from 'playwright-core';
import { expect } from 'vitest';
import { activeTab, quickPickItem } from '../controls';
import { LOSS, REPLY_LOST, changeBanner, currentEvent, currentRow, eventCount, expectEvent } from '../diagram';
import type { Workbench } from '../workbench';

export async function followWalkthrough(workbench: Workbench): Promise<void> {
  const { page } = workbench;
  await workbench.command('Welcome: Open Walkthrough...');
  await quickPickItem(page, 'Get Started with Faultline').click();

  // The second step also works without the first, because it opens the scenario itself.
  await pressButton(page, 'Step through it', 'Go to Next Fault');
  await workbench.webview(LOSS);
  await pressButton(page, 'Open a run', 'Open “Lost Reply”');
  const view = await workbench.webview(LOSS);
  await focusDiagram(page, view);
  await workbench.execute('faultline.first');
  await expect.poll(() => currentRow(view)).toMatch(/^Step 1 of /);
  await pressButton(page, 'Step through it', 'Go to Next Fault');
  await expectEvent(view, REPLY_LOST.loss);
  // The button passes the focus to the diagram, so the keys that the step names work.
  await expect.poll(() => view.evaluate(() => document.hasFocus())).toBe(true);

  await pressButton(page, 'Ask why', 'Go to the Violation');
  await view.getByRole('button', { name: 'Why it happened' }).click();
  await view.locator('.why-answer').getByText('An idempotency key.').waitFor();
  await workbench.screenshot('walkthrough');

  await pressButton(page, 'Change the run', 'Lose the First Request');
  await expect.poll(() => changeBanner(view)).toContain('This only hides');
  await view.getByRole('button', { name: 'Undo' }).click();
  // The view drops a request for a note on a run that has been replaced.
  await expect.poll(() => eventCount(view)).toBe(REPLY_LOST.events);

  await pressButton(page, 'Write your own notes', 'Add a Note');
  await view.getByRole('textbox', { name: 'Text of the note, in Markdown' }).press('Escape');

  await pressButton(page, 'Open your own traces', 'Open Trace or Log…');
  await page.getByPlaceholder('Select a trace or a log').fill('facebook');
  await quickPickItem(page, 'shiviz/facebook.log').click();
  const log = await workbench.webview('.diagram :text("loadBalancer")');
  await expect.poll(() => currentEvent(log)).toMatch(/^#0 of \d\d/);
  await expect.poll(() => log.locator('.diagram').innerText()).toMatch(/alice[^]*loadBalancer[^]*eastDC/);
  await page.locator('.getting-started-step').first().waitFor();
  await workbench.screenshot('walkthrough-log');
}

async function pressButton(page: Page, title: string, label: string): Promise<void> {
  const step = page.locator('.getting-started-step', { hasText: title });
  await step.getByText(title).first().click();
  await step.and(page.locator('.expanded')).getByText(label, { exact: true }).click();
}

/** Diagram commands need the diagram's editor group to be active, and a button press activates the walkthrough's. */
async function focusDiagram(page: Page, view: Frame): Promise<void> {
  await view.getByText('Lost reply: the retry charges twice').first().click();
  await activeTab(page, 'Lost reply').waitFor();
}
