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
import { goToFragment } from './fragment';

const RULE_QUESTION = 'What is the takeaway, and what does it cost in practice?';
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
  if (ask === RULE_QUESTION) {
    for (const key of ['Enter', isRight ? '1' : '2']) await page.keyboard.press(key);
    return ask;
  }
  const { choices } = [...LESSONS.values()].find(({ question }) => question?.ask === ask)!.question!;
  const { text } = choices.find(({ right = false }) => right === isRight)!;
  const shown = await page.locator('.choice > span').allTextContents();
  await page.keyboard.press(String(1 + shown.findIndex((each) => each.trim() === text)));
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
  const { choices } = [...LESSONS.values()].find(({ question }) => question?.ask === first[7])!.question!;
  const rightAnswer = choices.find(({ right }) => right)!.text;
  expect(await page.locator('.p-right-answer b').allInnerTexts()).toEqual([rightAnswer]);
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

test('after a right answer, a card asks for the rule until the reader knows it', async () => {
  const page = await openTest({});
  const { rule, cost } = LESSONS.get('machines-shared-memory')!;
  const [main, status] = [page.getByRole('main'), page.getByRole('status')];
  const anotherRound = () => page.getByRole('button', { name: 'Another quiz' }).press('Enter');
  await answerRound(page);
  await anotherRound();
  expect(await status.textContent()).toBe(`Question 1 of 8. Shared memory. ${RULE_QUESTION}`);
  // A grade needs the answer.
  await page.keyboard.press('1');
  expect(await page.locator('.rule, .choice, .p-test-picture .decisive').count()).toBe(0);
  expect(await axeViolations(page)).toEqual([]);
  for (const key of ['Enter', 'Enter']) await page.keyboard.press(key);
  expect(await main.innerText()).toContain(rule!.replaceAll('*', ''));
  expect(await page.locator('.choice:enabled span').allInnerTexts()).toEqual(['I knew it', 'Not yet']);
  expect(await axeViolations(page)).toEqual([]);
  for (const key of ['2', 'Enter']) await page.keyboard.press(key);
  for (let k = 1; k < 8; k++) {
    await answer(page, true);
    await page.keyboard.press('Enter');
  }
  expect(await main.innerText()).toMatch(/^7 of 8 right/);
  expect(await page.locator('.p-rule-answer').allInnerTexts()).toEqual([expect.stringContaining(cost!)]);
  await page.reload();
  await expect.poll(() => status.textContent()).toBe(`Question 1 of 8. Shared memory. ${RULE_QUESTION}`);
});

test('the last lesson leads to the test, which keeps the diagram, and one click leads on to the summary', async () => {
  const page = await openTest({});
  await goToFragment(page, 'stale-map-trusted/end/sequence');
  for (let press = 0; press < 2 && !page.url().endsWith('#test'); press++)
    await page.locator('.faultline-steps button').last().click();
  await page.locator('.p-test-picture .p-sequence .seq-label').first().waitFor();
  expect(await axeViolations(page)).toEqual([]);
  await page.getByRole('button', { name: 'Go to the summary' }).click();
  expect(new URL(page.url()).hash).toBe('#summary');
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
  await page.getByRole('button', { name: 'Another quiz' }).click();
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
