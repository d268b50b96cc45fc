/** The moderator of a club reviews a week's notes, and renames a scenario in the Explorer. */
import { expect } from 'vitest';
import { acceptInsertion, acceptSaveDialog, toast } from '../controls';
import type { Workbench } from '../workbench';

const DOCUMENT = 'review/week.md';
const SCENARIO = 'review/retry.scenario.yaml';
const NOTES = 'review/retry.boris.notes.md';
const CHANGED = 'Our gateway retried the same way in May, and the customer was charged';

function notesFile(...texts: string[]): string {
  const notes = texts.map((text) => `## The whole run\n\n*— Boris, 2027-01-05*\n\n${text}\n`);
  return ['# Notes on [Own retry](retry.scenario.yaml)\n', ...notes].join('\n');
}

export async function reviewWeek(workbench: Workbench): Promise<void> {
  const { page } = workbench;
  const rows = page.locator('.quick-input-list .monaco-list-row');
  const picture =
    '<svg xmlns="http://www.w3.org/2000/svg">\n<metadata id="faultline-scenario">/review/retry.scenario.yaml</metadata></svg>';
  await workbench.writeFile(SCENARIO, 'faultline: 1\nextend: reply-lost\ntitle: Own retry\n');
  await workbench.writeFile('review/retry.faultline.svg', picture);
  await workbench.writeFile(DOCUMENT, '# Week\n\n![Space-time diagram: Own retry](retry.faultline.svg)\n');
  await workbench.writeFile(NOTES, notesFile(`${CHANGED} twice.`, 'Withdrawn later.'));
  await workbench.openFile(DOCUMENT);
  let refreshed = workbench.execute('faultline.refreshDiagrams');
  for (const k of [0, 1]) await rows.nth(k).click();
  await acceptInsertion(page, `Review the notes of ${DOCUMENT}`);
  await refreshed;
  await workbench.execute('workbench.action.files.save');

  await workbench.writeFile(NOTES, notesFile(`${CHANGED} three times.`));
  const exported = workbench.execute('faultline.exportPlayer');
  await acceptSaveDialog(page, /week\.html$/);
  await exported;
  await toast(page, 'That text is included').waitFor();
  await workbench.screenshot('export-report');
  await page.locator('.notifications-toasts').getByRole('button', { name: 'Details' }).click();
  await page.locator('.view-line', { hasText: 'Included:' }).waitFor();
  await page.locator('.view-line', { hasText: 'week.md lacks 1 public note' }).waitFor();
  await workbench.execute('workbench.action.closePanel');

  await workbench.openFile(DOCUMENT);
  refreshed = workbench.execute('faultline.refreshDiagrams');
  await rows.filter({ hasText: 'three times' }).click();
  const gone = rows.filter({ hasText: 'Withdrawn later' });
  await gone.hover();
  await workbench.screenshot('review-list');
  await gone.getByRole('button', { name: 'Don’t Offer Again' }).click();
  await gone.getByText('Not offered again').waitFor();
  await acceptInsertion(page, `Review the notes of ${DOCUMENT}`);
  await refreshed;
  await workbench.execute('workbench.action.files.save');
  await expect
    .poll(() => workbench.readFile(DOCUMENT))
    .toMatch(/three times[^]*Withdrawn later[^]*<!-- faultline keep /);

  await renameAndUndo(workbench);
}

async function renameAndUndo(workbench: Workbench): Promise<void> {
  const { page } = workbench;
  const pictureSource = (): string => workbench.readFile('review/retry.faultline.svg').split('\n')[1]!;
  await workbench.execute('workbench.files.action.showActiveFileInExplorer');
  await page.locator('.explorer-item', { hasText: 'retry.scenario.yaml' }).click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Rename' }).hover();
  await page.keyboard.press('Enter');
  await page.locator('.explorer-item input').waitFor();
  await page.keyboard.type('charge');
  await page.keyboard.press('Enter');
  await toast(page, 'charge.yaml is a scenario').waitFor();
  expect(pictureSource()).toContain('/review/charge.yaml');
  await workbench.execute('workbench.files.action.focusFilesExplorer');
  await page.keyboard.press('ControlOrMeta+z');
  await expect.poll(pictureSource).toContain(`/${SCENARIO}`);
  await expect.poll(() => workbench.readFile(NOTES)).toContain('(retry.scenario.yaml)');
}
