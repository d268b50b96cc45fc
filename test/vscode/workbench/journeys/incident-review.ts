/** From a trace with a note to a document that is no study notes. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { root } from '../../../bundled';
import { acceptInsertion, toast } from '../controls';
import type { Workbench } from '../workbench';

const TRACE = 'incident/failures.otlp.json';
const REVIEW = 'incident/outage.md';

export async function writeIncidentReview(workbench: Workbench): Promise<void> {
  const { page } = workbench;
  await workbench.writeFile(TRACE, readFileSync(join(root, 'test/fixtures/spans/failures.otlp.json'), 'utf8'));
  await workbench.writeFile(REVIEW, '# Outage\n');
  await workbench.openFile(TRACE);
  const view = await workbench.webview('.explanation-view');
  await workbench.execute('faultline.addNote', { event: 2, text: 'This call fails first.' });
  await view.getByRole('button', { name: 'Insert into document' }).click();
  await page.getByRole('button', { name: 'Change the File or Heading…' }).click();
  await page.getByPlaceholder('Select the document').fill('outage');
  await page.getByRole('option', { name: REVIEW }).click();
  await acceptInsertion(page, `Insert into ${REVIEW}, under “Outage”`);
  await page.locator('.view-line', { hasText: 'Source:' }).waitFor();
  await workbench.execute('workbench.action.files.save');
  await expect.poll(() => workbench.readFile(REVIEW)).toMatch(/\*\*A · .*This call fails first/);
  await workbench.screenshot('inserted-trace');

  const picture = `incident/${/diagrams\S+svg/.exec(workbench.readFile(REVIEW))![0]}`;
  const svg = workbench.readFile(picture);
  await workbench.execute('faultline.refreshDiagrams');
  await toast(page, 'Refreshed 1 diagram').waitFor();
  expect(workbench.readFile(picture)).toBe(svg);
}
