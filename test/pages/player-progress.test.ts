// @module-tag slow
/** The player keeps the reader's progress in the browser. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { BrowserContext, Page } from 'playwright-core';
import { afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import type { Deck, Question } from '../../src/player/deck';
import { sharedBrowser } from '../browser';
import { root } from '../bundled';
import { axeViolations } from './axe';

/** The context serves this address itself. */
const ADDRESS = 'http://127.0.0.1/club.html';
const [FIRST, SECOND] = ['reply-lost', 'reply-lost-with-key'] as const;

let exported: string;
let served: string;
let context: BrowserContext;
beforeAll(() => {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-progress-'));
  const links = [FIRST, SECOND].map((id) => `## ${id}\n\n[Run](faultline:/scenarios/ch8/${id}.scenario.yaml)`);
  writeFileSync(join(folder, 'club.md'), `# Club\n\n${links.join('\n\n')}`);
  const args = ['export', 'club.md', '--out', 'club.html', '--no-what-if'];
  execFileSync(process.execPath, [join(root, 'dist', 'cli.js'), ...args], { cwd: folder });
  exported = readFileSync(join(folder, 'club.html'), 'utf8');
  rmSync(folder, { recursive: true });
});
beforeEach(async () => {
  served = exported;
  context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce' });
  await context.route('**', (route) => route.fulfill({ contentType: 'text/html', body: served }));
});
afterEach(() => context.close());

async function open(fragment: string): Promise<Page> {
  const page = await context.newPage();
  await page.goto(`${ADDRESS}#${fragment}`);
  await page.locator('#player main').waitFor();
  return page;
}

/** The player renders synchronously in its key handler. */
async function goToQuestion(page: Page): Promise<void> {
  const question = page.getByRole('group', { name: /^(?:Prediction|Question)/ });
  for (let stop = 0; stop < 12 && (await question.count()) === 0; stop++) await page.keyboard.press('Space');
  await question.waitFor();
}

async function finish(page: Page): Promise<void> {
  await goToQuestion(page);
  await page.keyboard.press('1');
  const rule = page.locator('.lesson-ending');
  for (let stop = 0; stop < 12 && (await rule.count()) === 0; stop++) await page.keyboard.press('PageDown');
  await page.keyboard.press('Escape');
}

test('a jump to the ending does not finish a lesson, even if Next leads there again', async () => {
  const page = await open(FIRST);
  for (const key of ['End', 'Shift+Enter', 'Enter']) await page.keyboard.press(key);
  await page.locator('.lesson-ending').waitFor();
  expect(await finishedCount(await open('contents'))).toBe(0);
});

/** Opens a lesson in a new tab, and looks for the feedback on a choice at its question. */
async function hasAnswer(id: string): Promise<boolean> {
  const page = await open(`${id}/1`);
  await goToQuestion(page);
  const feedback = page.locator('#player main').getByText(/^\s*(?:Right|Not quite)\./);
  return (await feedback.count()) > 0;
}

function publish(change: Partial<Record<keyof Question, unknown>>): void {
  publishDeck((deck) => Object.assign(deck.pages.find(({ id }) => id === FIRST)!.run!.questions[0]!, change));
}

function publishDeck(edit: (deck: Deck) => unknown): void {
  served = exported.replace(/(?<=id="deck"[^>]*>)[^<]+/, (packed) => {
    const deck = JSON.parse(gunzipSync(Buffer.from(packed, 'base64')).toString()) as Deck;
    edit(deck);
    return gzipSync(JSON.stringify(deck)).toString('base64');
  });
}

const finishedCount = (page: Page): Promise<number> => page.getByRole('img', { name: 'Finished' }).count();

test('keeps the progress of two tabs, until the reader starts over', async () => {
  const [first, second, skipping] = [await open(FIRST), await open(SECOND), await open(FIRST)];
  for (const page of [first, second]) await finish(page);
  // Storage reaches another tab asynchronously. Each lesson has an answer and a mark.
  await expect.poll(() => skipping.evaluate(() => localStorage.length)).toBe(4);
  await skipping.keyboard.press('End');
  expect([await hasAnswer(FIRST), await hasAnswer(SECOND)]).toEqual([true, true]);
  const contents = await open('contents');
  await expect.poll(() => finishedCount(contents)).toBe(2);
  expect(await axeViolations(contents)).toEqual([]);
  await contents.getByRole('button', { name: 'Start over' }).press('Enter');
  await expect.poll(() => finishedCount(contents)).toBe(0);
  await first.keyboard.press('Space');
  expect(await finishedCount(await open('contents'))).toBe(0);
  expect(await hasAnswer(FIRST)).toBe(false);
});

test.each([
  ['a reworded question', {}, { ask: 'In other words?' }, true],
  ['a different question', {}, { id: 'another' }, false],
  ['a teacher’s unchanged question', { id: undefined }, {}, true],
  ['a teacher’s edited question', { id: undefined }, { ask: 'Why?' }, false],
])('a new export with %s', async (_, before, change, keepsAnswer) => {
  publish(before);
  await finish(await open(FIRST));
  publish({ ...before, ...change });
  expect(await finishedCount(await open('contents'))).toBe(1);
  expect(await hasAnswer(FIRST)).toBe(keepsAnswer);
});

test.each([
  ['a link to its ending', 'end', [], 0],
  ['a link to its last step', '8', [], 0],
  ['End', '1', ['End'], 0],
  ['End, and one step back and forth', '1', ['End', 'ArrowLeft', 'End'], 0],
  ['the arrow key and an answer', 'question', ['1', 'ArrowRight'], 1],
  ['Skip', 'question', ['PageDown'], 1],
])('the mark of a lesson after %s', async (_, position, keys, count) => {
  const page = await open(`${FIRST}/${position}`);
  for (const key of keys) await page.keyboard.press(key);
  await page.locator('.lesson-ending').waitFor();
  await page.keyboard.press('Escape');
  expect(await finishedCount(page)).toBe(count);
});

test('the mark of a replaced lesson passes to its successor', async () => {
  await finish(await open(FIRST));
  publishDeck((deck) => {
    const lesson = deck.pages.find(({ id }) => id === FIRST)!;
    Object.assign(deck, { formerPages: [{ page: { ...lesson, lesson: undefined }, successor: 'successor' }] });
    Object.assign(lesson, { id: 'successor' });
  });
  expect(await finishedCount(await open('contents'))).toBe(1);
});

test('works without storage', async () => {
  await context.addInitScript(
    `Object.defineProperty(window, 'localStorage', { get() { throw new Error('denied'); } })`,
  );
  const page = await open(FIRST);
  await finish(page);
  await expect.poll(() => finishedCount(page)).toBe(1);
  await page.getByRole('button', { name: 'Start over' }).click();
  await expect.poll(() => finishedCount(page)).toBe(0);
});
