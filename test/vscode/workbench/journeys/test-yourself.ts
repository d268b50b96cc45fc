/** A reader answers a round of *Test yourself* by keyboard, visits a lesson, and starts another round. */
import { expect } from 'vitest';
import type { Workbench } from '../workbench';

export async function testYourself(workbench: Workbench): Promise<void> {
  const { keyboard } = workbench.page;
  await workbench.execute('faultline.askMissedQuestions', 'ch7');
  const round = await workbench.webview('.p-test-card:focus svg');
  for (let number = 1; number <= 8; number++) {
    await round.getByText(`Question ${number} of 8`, { exact: true }).waitFor();
    await keyboard.press('1');
    await round.locator('.feedback').waitFor();
    if (number === 7) await workbench.screenshot('test-yourself');
    await keyboard.press('Enter');
  }
  const results = await round.locator('.p-test-results').innerText();
  expect(results).toMatch(/^\d of 8 right/);
  await round.getByRole('link', { name: 'Dirty read' }).press('Enter');
  await workbench.webview('.diagram path.mark');
  await workbench.page.getByRole('tab', { name: 'Chapter 7: Test yourself' }).click();
  expect(await (await workbench.webview('.p-test-results')).getByRole('main').innerText()).toBe(results);

  await round.getByRole('button', { name: 'Another quiz' }).press('Enter');
  const next = await workbench.webview('.p-test-card:focus svg');
  // Enter reveals the answer if the card asks for a rule.
  for (const key of ['Enter', '2']) await keyboard.press(key);
  await next.locator('.choice:disabled').first().waitFor();
}
