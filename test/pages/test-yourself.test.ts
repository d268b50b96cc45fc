// @module-tag slow
/** A round of *Test yourself* in the player, on the screen and on paper. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { LESSONS } from '../../src/notes/course/lessons';
import { sharedBrowser } from '../browser';
import { root } from '../bundled';
import { axeViolations } from './axe';

const folder = mkdtempSync(join(tmpdir(), 'faultline-test-'));
const file = join(folder, 'ch6.html');
beforeAll(() => {
  execFileSync(process.execPath, [join(root, 'dist', 'cli.js'), 'export', 'ch6', '--no-what-if', '--out', file], {
    cwd: folder,
  });
});
afterAll(() => rmSync(folder, { recursive: true }));

async function openTest(options: BrowserContextOptions, prepare = (): void => {}): Promise<Page> {
  const page = await (await sharedBrowser()).newPage(options);
  onTestFinished(() => page.close());
  await page.addInitScript(prepare);
  await page.goto(pathToFileURL(file).href);
  await page.getByRole('link', { name: 'Test yourself' }).click();
  return page;
}

/** Answers the current card by keyboard, and returns its question. */
async function answer(page: Page, isRight: boolean): Promise<string> {
  const ask = await page.locator('.ask').innerText();
  const { choices } = [...LESSONS.values()].find(({ question }) => question?.ask === ask)!.question!;
  await page.keyboard.press(String(1 + choices.findIndex(({ right = false }) => right === isRight)));
  return ask;
}

async function answerRound(page: Page, missed = -1): Promise<string[]> {
  const asked: string[] = [];
  for (let k = 0; k < 8; k++) {
    asked.push(await answer(page, k !== missed));
    await page.keyboard.press('Enter');
  }
  return asked;
}

test('an answer is announced and keeps the picture, and a second Enter skips no card', async () => {
  const page = await openTest({ colorScheme: 'dark' });
  const picture = await page.locator('.p-test-picture').innerHTML();
  expect(await axeViolations(page)).toEqual([]);
  await answer(page, false);
  expect(await page.getByRole('status').textContent()).toMatch(/^Not quite\..*The answer is: 50 reads/);
  expect(await page.locator('.p-test-picture').innerHTML()).toBe(picture);
  expect(await axeViolations(page)).toEqual([]);
  for (const key of ['Enter', 'Enter', 'ArrowRight']) await page.keyboard.press(key);
  expect(await page.getByRole('status').textContent()).toMatch(/^Question 2 of 8/);
});

test('the results survive a visit to a lesson, and a reload repeats the missed question', async () => {
  const page = await openTest({});
  const first = await answerRound(page, 7);
  const results = await page.getByRole('main').innerText();
  expect(results).toMatch(/^7 of 8 right/);
  expect(await page.locator('.p-test-results li p').count()).toBe(1);
  expect(await axeViolations(page)).toEqual([]);
  await page.getByRole('link', { name: 'Shared memory' }).click();
  await page.locator('.p-introduction').waitFor();
  await page.goBack();
  await expect.poll(() => page.getByRole('main').innerText()).toBe(results);

  await page.reload();
  const second = await answerRound(page);
  expect([second.includes(first[6]!), second.includes(first[7]!)]).toEqual([false, true]);
  await page.keyboard.press('Escape');
  expect(await page.getByRole('img', { name: 'Finished' }).count()).toBe(0);
  await page.getByRole('button', { name: 'Start over' }).click();
  expect(await page.evaluate(() => localStorage.length)).toBe(0);
});

test('a phone without storage repeats the skipped questions', async () => {
  const page = await openTest({ viewport: { width: 360, height: 640 }, hasTouch: true, isMobile: true }, () => {
    Object.defineProperty(window, 'localStorage', { value: undefined });
  });
  const skipped: string[] = [];
  for (let k = 0; k < 8; k++) {
    skipped.push(await page.locator('.ask').innerText());
    expect(await page.getByRole('main').evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(0);
    await page.getByRole('button', { name: 'Skip' }).click();
  }
  await page.getByRole('button', { name: 'Another round' }).click();
  expect(await answerRound(page)).toEqual(skipped);
});

test('the page prints its round, and the chapter all cards, with each picture and its notes on one sheet', async () => {
  // The printable area of A4.
  const viewport = { width: 718, height: 1047 };
  const page = await openTest({ viewport });
  const printed = async (): Promise<number[]> => {
    await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
    const parts = ['.p-sheet-frame', '.p-questions article', '.p-answers li'];
    return Promise.all(parts.map((part) => page.locator(`#handout ${part}:visible`).count()));
  };
  await page.emulateMedia({ media: 'print' });
  expect(await printed()).toEqual([0, 8, 8]);
  await page.keyboard.press('Escape');
  expect(await printed()).toEqual([12, 12, 12]);

  const heights = await page.locator('#handout .p-note').evaluateAll((notes) =>
    notes.map((note) => {
      const unit = note.closest(':has(.p-picture)')!.closest('.p-one-sheet, .p-sheet')!;
      const { top } = unit.closest('.p-sheet-frame')!.getBoundingClientRect();
      return getComputedStyle(unit).breakInside === 'avoid' ? unit.getBoundingClientRect().bottom - top : Infinity;
    }),
  );
  expect(heights.length).toBeGreaterThan(12);
  expect(Math.max(...heights)).toBeLessThan(viewport.height);
});
