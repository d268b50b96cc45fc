/** The Chapters view in the activity bar: opens bundled notes and scenarios, and copies them into the workspace. */
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Frame, Locator } from 'playwright-core';
import { expect, onTestFinished } from 'vitest';
import { CONTENTS } from '../../../../src/notes/course/contents';
import { clickShape } from '../../../shapes';
import { activeTab, chooseMenuItem, quickPickItem } from '../controls';
import {
  FIRST_VISIT,
  LOSS,
  REPLY_LOST,
  changeBanner,
  clickToQuestion,
  currentRow,
  eventCount,
  inFile,
} from '../diagram';
import { scrollToRow } from '../rows';
import type { Workbench } from '../workbench';

const VARIANT = 'reply-lost-idempotency-key-';
const LESSON_COUNT = CONTENTS.get('ch8')!.flatMap(({ names }) => Object.keys(names)).length;
const COPY = 'my-reply-lost.scenario.yaml';

const variantsIn = ({ folder }: Workbench): string[] => readdirSync(folder).filter((name) => name.startsWith(VARIANT));

export async function browseGallery(workbench: Workbench): Promise<void> {
  onTestFinished(() =>
    [...variantsIn(workbench), COPY].forEach((name) => rmSync(join(workbench.folder, name), { force: true })),
  );
  await openGalleryWithKeyboard(workbench);
  await followLinkInChapterNote(workbench);
  await leaveFirstVisit(workbench);
  await editBundledScenario(workbench);
  await trackReadingProgress(workbench);
  await searchNotes(workbench);
  await copyToWorkspace(workbench);
  await comparePerspectives(workbench);
}

const galleryRow = ({ page }: Workbench, label: string | RegExp): Promise<Locator> =>
  scrollToRow(page, page.locator('.part.sidebar .pane-body .monaco-list').first(), label);

async function openGalleryWithKeyboard(workbench: Workbench): Promise<void> {
  const { page } = workbench;
  await page.locator('.activitybar .action-item:has([aria-label^="Faultline"])').press('Enter');
  await expect.poll(() => page.locator('.part.sidebar .composite.title h2').innerText()).toMatch(/faultline/i);
  // A new profile starts with the first lesson, whose chapter is then expanded.
  await activeTab(page, 'Lost reply').waitFor();
  await page.getByRole('treeitem', { name: 'Lost reply, unread', selected: true }).waitFor();
  await workbench.screenshot('installed');
  await workbench.execute('workbench.action.closeAllEditors');
}

async function followLinkInChapterNote(workbench: Workbench): Promise<void> {
  await (await galleryRow(workbench, 'Unreliable networks')).click();
  // The page opens with its diagram, so it needs no refresh.
  const note = await workbench.webview('h1#unreliable-networks');
  expect(await note.locator('.faultline-block img').count()).toBeGreaterThan(0);
  await expect.poll(() => note.locator('h1').innerText()).toBe('Unreliable networks');
  expect(await note.getByText('Answer.').first().isVisible()).toBe(false);
  await workbench.screenshot('note');
  await note.getByRole('link', { name: 'lost request', exact: true }).first().click();
  const view = await workbench.webview(FIRST_VISIT);
  expect(await view.locator(LOSS).count()).toBe(0);
  await expect.poll(() => currentRow(view)).toMatch(/^Step 1 of /);
  await activeTab(workbench.page, 'Lost request: the retry succeeds').waitFor();
  await workbench.page.locator('.editor-group-container.active .breadcrumbs-control').waitFor({ state: 'hidden' });
}

async function leaveFirstVisit(workbench: Workbench): Promise<void> {
  await workbench.execute('workbench.action.closeAllEditors');
  await (await galleryRow(workbench, /^Lost reply/)).click();
  const view = await workbench.webview(FIRST_VISIT);
  await activeTab(workbench.page, 'Lost reply').waitFor();
  await clickToQuestion(view);
  await workbench.screenshot('predict');
  await view.getByRole('button', { name: 'Show the whole run' }).click();
  await view.getByRole('button', { name: 'Why it happened' }).waitFor();
}

async function openReplyLost(workbench: Workbench): Promise<Frame> {
  await workbench.execute('workbench.action.closeAllEditors');
  await (await galleryRow(workbench, /^Lost reply/)).click();
  await activeTab(workbench.page, 'Lost reply').waitFor();
  return workbench.webview(LOSS);
}

/** A what-if stays in memory, also across a reload. Only keeping it writes a file. */
async function editBundledScenario(workbench: Workbench): Promise<void> {
  const view = await openReplyLost(workbench);
  const section = (): Promise<string> => view.locator('fl-chapter-page article').innerText();
  // The view reopens at the step of the question.
  await expect.poll(() => currentRow(view)).toMatch(/^Step 7 of /);
  await view.locator('.view').press('Home');
  await expect.poll(section).toMatch(/^Lost reply/);
  await workbench.screenshot('gallery');
  await view.locator('.view').press('ArrowRight');
  await expect.poll(() => currentRow(view)).toMatch(/^Step 2 of /);
  await clickShape(view, '.mark.deliver', { button: 'right' });
  await chooseMenuItem(workbench.page, 'Lose This Message');
  await expect
    .poll(() => changeBanner(view))
    .toMatch(/^What-if: the request “Charge 10, order 1” is lost.\s.*is lost.*times out/);
  // The view stays at the first delivery of a Charge, which is now the retry.
  await expect.poll(() => currentRow(view)).toMatch(/^Step 4 of /);
  expect(await workbench.page.locator('.tabs-container .tab').count()).toBe(1);
  await workbench.screenshot('what-if');
  await view.getByRole('button', { name: 'Undo' }).click();
  await view.locator('.banner.change').waitFor({ state: 'detached' });
  // The original run arrives after the bar has closed.
  await expect.poll(() => eventCount(view)).toBe(REPLY_LOST.events);

  await view.locator('.view').press('v');
  await view.getByRole('button', { name: 'Why it happened' }).click();
  await view.locator('.why-answer').getByText('Without this fault: no violation').waitFor();
  await view.getByRole('button', { name: 'Try an idempotency key' }).waitFor();
  await workbench.screenshot('why');
  await view.getByRole('button', { name: 'Try an idempotency key' }).click();
  await expect.poll(() => changeBanner(view)).toContain('The shop recognizes the idempotency key');
  await expect.poll(() => view.locator('.heading').innerText()).toBe('Lost reply');
  await workbench.reload();
  const reloaded = await workbench.webview('.banner.change');
  await expect
    .poll(() => changeBanner(reloaded))
    .toMatch(/an idempotency key.\sThe shop recognizes the idempotency key/);
  expect(variantsIn(workbench)).toEqual([]);
  await reloaded.getByRole('button', { name: 'More controls' }).click();
  await reloaded.getByRole('button', { name: 'Keep as a Variant' }).click();
  await activeTab(workbench.page, VARIANT).waitFor();
  expect(workbench.readFile(variantsIn(workbench)[0]!)).toMatch(
    /^title: "Idempotency key: the retry charges only once"$[^]*idempotencyKey: true/m,
  );
  await expect.poll(() => workbench.page.locator('.tab.dirty').count()).toBe(0);
}

async function trackReadingProgress(workbench: Workbench): Promise<void> {
  const view = await openReplyLost(workbench);
  const chapter = await galleryRow(workbench, '8. Distributed Systems');
  await view.locator('.view').press('Home');
  for (let step = 2; step <= 8; step++) {
    await view.locator('.view').press('ArrowRight');
    await expect.poll(() => currentRow(view)).toMatch(`Step ${step} of `);
  }
  await expect.poll(() => chapter.innerText()).toContain(`1/${LESSON_COUNT}`);
  const next = view.getByRole('button', { name: 'Next lesson' });
  await next.waitFor();
  await workbench.screenshot('next-scenario');
  await next.click();
  const remedy = await workbench.webview(inFile('reply-lost-with-key', FIRST_VISIT));
  await clickToQuestion(remedy);
  await remedy.getByRole('button', { name: 'Never.' }).click();
  await remedy.locator('.feedback').getByText('Right.').waitFor();
  await activeTab(workbench.page, 'Idempotency key').waitFor();
  await expect.poll(() => workbench.page.locator('.tabs-container .tab').count()).toBe(1);
  await workbench.page.locator('.part.sidebar .monaco-list-row.selected', { hasText: 'Idempoten' }).waitFor();
  await readSummary(workbench);
  await workbench.command('Faultline: Reset Reading Progress');
  await workbench.page.locator('.monaco-dialog-box .monaco-button', { hasText: 'Reset' }).click();
  await expect.poll(() => chapter.innerText()).not.toContain(`/${LESSON_COUNT}`);
}

async function readSummary(workbench: Workbench): Promise<void> {
  await workbench.page.getByRole('treeitem', { name: 'Lost reply, finished' }).waitFor();
  await (await galleryRow(workbench, /^Summary/)).click();
  const summary = await workbench.webview('.p-closing-page');
  expect(await summary.getByRole('main').innerText()).toContain('A retry is safe only if');
  await workbench.screenshot('summary');
  await summary.getByRole('link', { name: 'Lost reply' }).last().click();
  await workbench.webview(inFile('/reply-lost.scenario.yaml', LOSS));
  await galleryRow(workbench, '8. Distributed Systems');
}

async function searchNotes(workbench: Workbench): Promise<void> {
  const { page } = workbench;
  await workbench.command('Faultline: Search Notes');
  await page.locator('.quick-input-widget input[placeholder*="notes" i]').fill('fencing sequencer storage refuses');
  await quickPickItem(page, 'Fencing token').click();
  const view = await workbench.webview('fl-chapter-page');
  await expect.poll(() => view.locator('fl-chapter-page article').innerText()).toContain('Fencing token');
}

async function copyToWorkspace(workbench: Workbench): Promise<void> {
  await workbench.execute('workbench.action.closeAllEditors');
  // The progress was reset, so the row would ask its prediction again.
  await workbench.execute('faultline.openItem', 'reply-lost');
  await workbench.webview(LOSS);
  await workbench.execute('faultline.openSource');
  await workbench.page.locator('.editor-group-container.active .view-line').first().click();
  await workbench.page.keyboard.type('x');
  await workbench.page.locator('.monaco-editor-overlaymessage').getByText('edit a copy').click();
  await expect.poll(() => workbench.page.locator('.tab.active', { hasText: COPY }).count()).toBe(2);
  await expect.poll(() => workbench.page.locator('.tab', { hasText: COPY }).count()).toBe(2);
  expect(await workbench.page.locator('.editor-group-container').count()).toBe(2);
  await expect.poll(() => existsSync(join(workbench.folder, COPY))).toBe(true);
  // The path of a bundled file contains the folder `scenarios`.
  const breadcrumbs = workbench.page.locator('.editor-group-container.active .breadcrumbs-control');
  await expect.poll(() => breadcrumbs.innerText()).not.toContain('scenarios');
  await workbench.webview(LOSS);
}

/** The host runs the other scenarios that a scenario names, to compare what one node sees in each. */
async function comparePerspectives(workbench: Workbench): Promise<void> {
  await workbench.reset();
  await workbench.openFile('ch8/cannot-tell-apart.scenario.yaml');
  const view = await workbench.webview('.side .summary');
  await view.getByRole('button', { name: 'Compare what alice sees in each run' }).click();
  await view.getByText('alice cannot tell these 3 runs apart.').waitFor();
  await expect.poll(() => view.locator('fl-perspective-panel thead th').count()).toBe(4);
  await workbench.screenshot('perspective');
}
