/** Each button of the walkthrough does what its label says, without splitting the editor. */
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { quickPickItem } from '../controls';
import { LOSS, currentEvent } from '../diagram';
import type { Workbench } from '../workbench';

export async function followWalkthrough(workbench: Workbench): Promise<void> {
  const { page } = workbench;
  // The first press opens the scenario, and the second returns to its hidden tab.
  for (let press = 0; press < 2; press++) {
    await openWalkthrough(workbench);
    await pressButton(page, 'Write your own notes', 'Add a Note');
    const field = (await workbench.webview(LOSS)).getByRole('textbox', { name: 'Text of the note, in Markdown' });
    await field.press('Escape');
    await field.waitFor({ state: 'hidden' });
  }

  await openWalkthrough(workbench);
  await pressButton(page, 'Open your own traces', 'Open Trace or Log…');
  await page.getByPlaceholder('Select a trace or a log').fill('replication.log');
  await quickPickItem(page, 'shiviz/replication.log').click();
  const log = await workbench.webview('.diagram :text("leader")');
  await expect.poll(() => currentEvent(log)).toMatch(/^#0 of \d\d/);
  await expect.poll(() => log.locator('.diagram').innerText()).toMatch(/alice[^]*leader[^]*follower-/);
  expect(await page.locator('.editor-group-container').count()).toBe(1);
  await workbench.screenshot('walkthrough-log');
}

async function openWalkthrough(workbench: Workbench): Promise<void> {
  await workbench.command('Welcome: Open Walkthrough...', 'Get Started with Faultline');
}

export async function pressButton(page: Page, title: string, label: string): Promise<void> {
  const step = page.locator('.getting-started-step', { hasText: title });
  await step.getByText(title).first().click();
  await step.and(page.locator('.expanded')).getByText(label, { exact: true }).click();
}
