/** Two members annotate one step in a shared Git repository. The window plays each member in turn. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Frame } from 'playwright-core';
import { expect, onTestFinished } from 'vitest';
import { root } from '../../../../scripts/shell.mjs';
import { git as gitIn } from '../../../git-club';
import { LOSS, REPLY_LOST, expectEvent } from '../diagram';
import type { Workbench } from '../workbench';

export async function shareNotes(workbench: Workbench): Promise<void> {
  const [club, otherClone] = [join(workbench.folder, 'club'), join(workbench.folder, '..', 'other-clone')];
  const git = (...args: string[]): unknown => gitIn(club, ...args);
  onTestFinished(async () => {
    await workbench.configure('faultline.notes.author');
    rmSync(club, { recursive: true });
  });
  const text = workbench.readFile(await workbench.copyScenario('ch8/reply-lost', 'club'));
  await workbench.writeFile('club/shop.scenario.yaml', text);
  git('init');
  git('add', '.');
  git('commit', '-m', 'Start');
  await workbench.waitForFileWatcher();
  await workbench.openFile('club/shop.scenario.yaml');
  const view = await workbench.webview(LOSS);
  await view.locator('.diagram .view').press('F8');
  await expectEvent(view, REPLY_LOST.loss);
  const cards = view.locator('fl-note-card:visible [role=note]');
  const annotate = async (author: string, note: string): Promise<void> => {
    await writeNote(workbench, view, author, note);
    const name = author.toLowerCase();
    await expect.poll(() => workbench.readFile(`club/shop.${name}.notes.md`)).toContain(note.trim());
    mkdirSync(join(club, name));
    git('add', '.');
    git('mv', `shop.${name}.notes.md`, name);
    git('commit', '-m', 'Annotate');
  };

  await annotate('Борис', 'The shop has charged already.');
  git('clone', '.', otherClone);
  git('reset', '--hard', 'HEAD~');
  await expect.poll(() => cards.count()).toBe(0);
  await annotate('Anna', 'A timeout cannot tell a lost request from a lost response. '.repeat(3));
  git('pull', '--no-rebase', '--no-edit', otherClone);
  await expect
    .poll(async () => (await cards.allInnerTexts()).join())
    .toMatch(/^A timeout[^]*Anna[^]*charged already[^]*Борис/);
  expect(await view.locator('.fold-title[aria-expanded=true]').count()).toBe(0);

  await view.locator('.diagram .view').press('End');
  await expect.poll(() => cards.count()).toBe(0);
  await view.locator('.picture .badge').click({ force: true });
  await expect.poll(() => cards.count()).toBe(2);
  await workbench.screenshot('club-merged');
  execFileSync(process.execPath, [join(root, 'dist/cli.js'), 'export', 'shop.scenario.yaml', '--out', 'out.html'], {
    cwd: club,
  });
  expect(workbench.readFile('club/out.html')).toMatch(/Anna[^]*A timeout cannot[^]*Борис[^]*charged already/);
}

async function writeNote(workbench: Workbench, view: Frame, author: string, text: string): Promise<void> {
  await view.locator('.diagram .view').press('a');
  await view.getByRole('textbox', { name: 'Text of the note, in Markdown' }).fill(text);
  const name = view.getByRole('textbox', { name: 'Your name' });
  // The name arrives with the file. A known name is folded.
  await view.getByText('Enter saves in').waitFor();
  if (!(await name.isVisible())) await view.locator('fl-note-editor summary').click();
  await name.fill(author);
  await workbench.screenshot('club-form');
  await name.press('ControlOrMeta+Enter');
  await name.waitFor({ state: 'hidden' });
}
