// @module-tag slow
/** The buttons of a task and the runs of the answers, in the editor with the real host, and in the player. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { sharedBrowser } from '../browser';
import { root } from '../bundled';
import { lessonWindow } from '../host/lesson-window';
import { connectView } from './connected-view';
import { EDITOR, PLAYER } from './lesson-reader';
import { LAPTOP } from './lessons/editor-fit';
import { openSite } from './site';
import type { Site } from './site';

let site: Site;
let folder: string;
beforeAll(async () => {
  site = await openSite();
  folder = mkdtempSync(join(tmpdir(), 'faultline-experiments-'));
  const links = ['reply-lost', 'raft-election', 'retry-storm'].map(
    (id) => `## ${id}\n\n[Run](faultline:/scenarios/ch8/${id}.scenario.yaml)`,
  );
  writeFileSync(join(folder, 'club.md'), `# Club\n\n${links.join('\n\n')}`);
  for (const options of [['full.html'], ['small.html', '--no-what-if']])
    execFileSync(process.execPath, [join(root, 'dist', 'cli.js'), 'export', 'club.md', '--out', ...options], {
      cwd: folder,
    });
});
afterAll(() => rmSync(folder, { recursive: true }));

async function newPage(viewport: typeof LAPTOP): Promise<Page> {
  const page = await (await sharedBrowser()).newPage({ viewport, reducedMotion: 'reduce' });
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  onTestFinished(async () => {
    await page.close();
    expect(errors).toEqual([]);
  });
  return page;
}

async function openEditor(id: string, chapter?: string) {
  const lesson = await lessonWindow(id, chapter);
  const page = await newPage(LAPTOP);
  await connectView(page, site, lesson.window);
  return { page };
}

async function openPlayer(id: string, file = 'full.html') {
  const page = await newPage({ width: 1280, height: 720 });
  await page.goto(`${pathToFileURL(join(folder, file)).href}#${id}/1`);
  return { page };
}

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const overflowPx = (locator: Locator) => locator.evaluate((element) => element.scrollWidth - element.clientWidth);

/** Presses a button until a stop has `selector`. Consecutive stops have different texts. */
async function pressUntil(page: Page, name: 'Next' | 'Back', selector: string): Promise<void> {
  const text = () => page.locator('.column-sheet > .column-text').innerText();
  for (let before = await text(); (await page.locator(selector).count()) === 0; before = await text()) {
    await button(page, name).click();
    await expect.poll(text).not.toBe(before);
  }
}

async function answer(page: Page, choice: number): Promise<void> {
  await pressUntil(page, 'Next', '.choice:enabled');
  await page.locator('.choice').nth(choice).click();
  await page.getByRole('group', { name: 'Answer', exact: true }).waitFor();
}

async function expectAnswer(page: Page, marks: readonly string[]): Promise<void> {
  await expect.poll(() => page.locator('.choice kbd').allInnerTexts()).toEqual(marks);
}

describe.each([
  { view: 'editor', open: openEditor, selectors: EDITOR },
  { view: 'player', open: openPlayer, selectors: PLAYER },
])('in the $view', ({ open, selectors }) => {
  const expectVerdict = (page: Page, words: RegExp) =>
    expect.poll(() => page.locator(selectors.result).innerText()).toMatch(words);

  test('the feedback shows the runs of both answers, and one action returns to the question', async () => {
    const { page } = await open('reply-lost');
    await answer(page, 0);
    await button(page, 'Show this run').first().click();
    await page.locator('.choice-run [data-result=wrong]').waitFor();
    await expectVerdict(page, /twice/);
    await expect.poll(() => page.locator('.choice-run .setup').innerText()).toMatch(/original run:\s+Both requests/);
    await expect.poll(() => overflowPx(button(page, 'Back to the question'))).toBe(0);
    await button(page, 'Back to the question').click();
    await expectAnswer(page, ['✕', '✓', '3']);

    await button(page, 'Show this run').last().click();
    await expectVerdict(page, /once/);
    await button(page, 'Undo').first().click();
    await expectAnswer(page, ['✕', '✓', '3']);
    await pressUntil(page, 'Next', '.rule');
    await expectVerdict(page, /twice/);
  });

  test('the run of a prediction waits for the result, and the task stays in place while its buttons run', async () => {
    const { page } = await open('raft-election');
    await answer(page, 1);
    expect(await page.locator('.run-link').count()).toBe(0);
    await pressUntil(page, 'Next', '.rule');
    await button(page, 'Show the run of the right answer').click();
    await button(page, 'Back to the question').click();
    await expectAnswer(page, ['✓', '✕', '3']);
    await button(page, 'Show this run').waitFor();

    await pressUntil(page, 'Next', '.rule');
    const buttons = page.getByRole('group', { name: 'Task' }).getByRole('button');
    await buttons.first().hover();
    const place = await buttons.first().boundingBox();
    for (const [index, words] of [/three of five/, /two of five/].entries()) {
      await buttons.nth(index).click();
      await expectVerdict(page, words);
      await expect.poll(() => buttons.nth(index).getAttribute('aria-pressed')).toBe('true');
      await expect.poll(() => buttons.first().boundingBox()).toEqual(place);
      const spoken = () => page.locator('.unseen[aria-live], .p-announcement').first().textContent();
      await expect.poll(spoken).toMatch(new RegExp(`^(Result|What-if): .*${words.source}`));
      expect(await spoken()).not.toContain('In practice');
    }
    await button(page, 'Back').click();
    await expect.poll(() => page.locator('.task-dock').innerText()).toContain('Can s4 still win');
  });

  test('a figure that does not fit is the fold State, which stays open during a change and moves no control', async () => {
    const { page } = await openEnding('reply-lost', 520);
    const state = button(page, 'State');
    await state.waitFor();
    expect([await state.getAttribute('aria-expanded'), await wholeFigureTexts(page)]).toEqual(['false', []]);
    await state.click();
    const charges = async () => (await wholeFigureTexts(page)).filter((text) => text.startsWith('alice pays')).length;
    await expect.poll(charges).toBe(2);
    const key = page.getByRole('switch');
    const place = await key.boundingBox();
    await key.click();
    await expectVerdict(page, /once/);
    await expect.poll(charges).toBe(1);
    expect([await key.boundingBox(), await state.getAttribute('aria-expanded')]).toEqual([place, 'true']);
    expect(await largestText(page)).toMatch(/^A timeout doesn’t say/);
    await state.click();
    await expect.poll(() => wholeFigureTexts(page)).toEqual([]);
  });

  test('a task whose answer is only in the figure opens the fold, and another task does not', async () => {
    for (const [id, verdict, isExpanded] of [
      ['retry-storm', /queue drains/, 'true'],
      ['reply-lost', /once/, 'false'],
    ] as const) {
      const { page } = await openEnding(id, 520);
      await button(page, 'State').waitFor();
      await page.getByRole('switch').click();
      await expectVerdict(page, verdict);
      await expect.poll(() => button(page, 'State').getAttribute('aria-expanded')).toBe(isExpanded);
      await expect.poll(async () => (await wholeFigureTexts(page)).join().includes('Queue')).toBe(id === 'retry-storm');
    }
  });

  test('the rule is the largest text at each size, and a figure that fits has no fold', async () => {
    const { page } = await openEnding('reply-lost', 720);
    await page.setViewportSize({ width: 1920, height: 1080 });
    await expect.poll(() => wholeFigureTexts(page)).toContain('alice pays 10');
    expect(await button(page, 'State').isVisible()).toBe(false);
    for (const viewport of [
      { width: 924, height: 520 },
      { width: 624, height: 595 },
      { width: 360, height: 640 },
    ]) {
      await page.setViewportSize(viewport);
      await button(page, 'State').waitFor();
      expect(await largestText(page)).toMatch(/^A timeout doesn’t say/);
    }
  });

  async function openEnding(id: string, height: number) {
    const { page } = await open(id);
    await page.setViewportSize({ width: 924, height });
    await answer(page, 1);
    await pressUntil(page, 'Next', '.rule');
    await page.locator('.is-switch[aria-busy=false]').waitFor();
    return { page };
  }
});

/** Returns the texts of the figure that are visible without scrolling. */
function wholeFigureTexts(page: Page): Promise<string[]> {
  return page.locator('.column').evaluate((column) =>
    [...column.querySelectorAll('.column-figure text')]
      .filter((text) => text.checkVisibility({ visibilityProperty: true }))
      .filter((text) => text.getBoundingClientRect().bottom <= column.getBoundingClientRect().bottom)
      .map((text) => text.textContent),
  );
}

/** Returns the rule if its font is larger than each other font of the column, and otherwise a text that is as large. */
function largestText(page: Page): Promise<string> {
  return page.locator('.column').evaluate((column) => {
    const sizeOf = (element: Element) => parseFloat(getComputedStyle(element).fontSize);
    const rule = column.querySelector('.rule')!;
    const others = column.querySelectorAll('.column-sheet > :not(.column-text) :is(p, b, label, button, summary)');
    return ([...others].find((other) => sizeOf(other) >= sizeOf(rule)) ?? rule).textContent;
  });
}

test('the editor names the gesture at its step', async () => {
  const { page } = await openEditor('reply-lost-with-key');
  await answer(page, 0);
  await pressUntil(page, 'Next', '.rule');
  await page.locator('.diagram .view').press('ArrowLeft');
  await page.locator('.task-dock .task-hint').waitFor();
  await page.keyboard.press('l');
  await expect.poll(() => page.locator('.heading').getByText('Idempotency key', { exact: true }).count()).toBe(1);
});

test('the editor returns to the answer after a reload', async () => {
  const { page } = await openEditor('reply-lost');
  await answer(page, 0);
  await button(page, 'Show this run').last().click();
  await page.locator('.choice-run').waitFor();
  await page.reload();
  await button(page, 'Back to the question').click();
  await expectAnswer(page, ['✕', '✓', '3']);
});

test('a player without what-ifs has no task and no link to a run', async () => {
  const { page } = await openPlayer('raft-election', 'small.html');
  await answer(page, 0);
  await pressUntil(page, 'Next', '.rule');
  expect(await page.locator('.try, .task-buttons, .run-link').count()).toBe(0);
  await pressUntil(page, 'Back', '.feedback');
  expect(await page.locator('.run-link').count()).toBe(0);
});

test('State replaces another open fold, and shows all three participants of In doubt on a laptop', async () => {
  const { page } = await openEditor('commit-in-doubt', 'ch7');
  await answer(page, 0);
  await pressUntil(page, 'Next', '.rule');
  await button(page, 'State').waitFor();
  const place = await button(page, 'Details').boundingBox();
  await button(page, 'Details').click();
  await page.locator('.pane').first().waitFor();
  expect(await button(page, 'Details').boundingBox()).toEqual(place);
  await page.locator('.state-fold').click();
  await expect.poll(() => wholeFigureTexts(page)).toEqual(expect.arrayContaining(['a', 'b', 'c']));
  expect(await page.locator('.fold-title[aria-expanded=true]').allInnerTexts()).toEqual(['State']);
});
