/** Operates the switch between the pictures of a run, in the editor or the player. */
import type { Page } from 'playwright-core';

export async function switchView(page: Page, label: 'Panel' | 'Space-time' | 'Timeline' | 'Sequence'): Promise<void> {
  await page.locator('.view-segment', { hasText: label }).waitFor({ state: 'attached' });
  if ((await page.locator('.view-segment[aria-pressed=true]', { hasText: label }).count()) > 0) return;
  // The single button of a narrow window cycles through the positions.
  const other = page.locator('.view-toggle:visible', { hasNotText: label });
  if ((await other.count()) > 0) await other.click();
  await page.locator('.view-switch button:visible', { hasText: label }).click();
}
