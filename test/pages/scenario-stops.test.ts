// @module-tag slow
/** Reads scenarios that are no lessons in the editor, in the player and with `explain --step`. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { matches } from '../../src/trace/match';
import { root } from '../bundled';
import { open } from '../formats/drawn';
import { bundledSide } from '../host/scenario-pair';
import { hostedRun, hostedScenario, showHosted } from './bundled-run';
import { sharedStage } from './harness';
import type { Stage, View } from './harness';
import { EDITOR, PLAYER, readToEnd } from './lesson-reader';
import type { HostedRun } from './scenes';

const NOTED = `faultline: 1
title: Notes of each kind
model: request-reply
params: { timeout: 100ms, retries: 1 }
workload:
  - { at: 0ms, client: alice, op: charge }
faults:
  - lose: { type: Reply, nth: 1 }
until: 2s
notes:
  - { text: On the run. }
  - { lane: shop, text: On the lane. }
  - { at: { kind: crash }, text: On no event. }
  - { at: { kind: deliver, type: Charge, nth: 1 }, until: { kind: timer, node: alice }, text: On the range. }
  - { at: { kind: return }, text: On the response. }
`;
const RANGE = ['On the range.'];
const NOTES_BY_STEP = [
  ['On the run.', 'On the lane.', 'On no event.'],
  RANGE,
  RANGE,
  RANGE,
  RANGE,
  [],
  [],
  ['On the response.'],
];
/** *Next* stops at the start, at each note and at the result. */
const STOPS = [1, 2, 7, 8];

const folder = mkdtempSync(join(tmpdir(), 'faultline-endings-'));
let stage: Stage;
let view: View;
let player: Page;
beforeAll(async () => {
  mkdirSync(join(folder, '.git'));
  stage = await sharedStage();
});
afterEach(() => Promise.all([view?.close(), player?.close()]));
afterAll(async () => {
  await stage?.close();
  rmSync(folder, { recursive: true });
});

function cli(...options: string[]): string {
  const args = [join(root, 'dist', 'cli.js'), ...options];
  return execFileSync(process.execPath, args, { cwd: folder, encoding: 'utf8', stdio: 'pipe' });
}

async function openEditor(text: string, info: Partial<HostedRun['info']> = {}, height = 595): Promise<HostedRun> {
  view = await stage.open({
    scene: 'none',
    first: true,
    query: '&story&track-work',
    theme: 'light',
    width: 924,
    height,
  });
  const run = await hostedScenario({ text });
  await showHosted(view, { ...run, info: { ...run.info, ...info } }, false);
  return run;
}

async function openPlayer(text: string): Promise<void> {
  writeFileSync(join(folder, 'own.scenario.yaml'), text);
  await openExport('own.scenario.yaml');
}

async function openExport(input: string): Promise<void> {
  rmSync(join(folder, 'own.html'), { force: true });
  cli('export', input, '--out', 'own.html');
  player = await stage.browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' });
  await player.goto(pathToFileURL(join(folder, 'own.html')).href);
  await player.locator(PLAYER.text).first().waitFor();
}

const read = (page: Page, selectors: typeof EDITOR) => page.evaluate(readToEnd, { selectors, choice: 0 });
const notesIn = (text: string): string[] => text.match(/On (?:the|no) \w+\./g) ?? [];

async function expectAfterKey(page: Page, selector: string, key: string, text: string): Promise<void> {
  await page.keyboard.press(key);
  await expect.poll(() => page.locator(selector).first().innerText()).toContain(text);
}

test('notes on a range, a lane and the whole run have the same steps in each view', async () => {
  await openEditor(NOTED);
  await openPlayer(NOTED);
  for (const screens of [await read(view.page, EDITOR), await read(player, PLAYER)]) {
    expect(screens.map(({ step }) => step)).toEqual([...STOPS, 8]);
    expect(screens.map(({ text }) => notesIn(text))).toEqual([...STOPS.map((step) => NOTES_BY_STEP[step - 1]), []]);
    expect(screens[0]!.text).toMatch(/Lifeline shop.*does not occur in this run/);
  }
  const explained = NOTES_BY_STEP.map(
    (_, k) => JSON.parse(cli('explain', 'own.scenario.yaml', '--step', String(k + 1), '--json')).notes,
  );
  expect(explained).toEqual(NOTES_BY_STEP);
});

test('a lesson shows the readers’ notes on a lane and on the whole run only at its ending', async () => {
  const texts = ['On the run.', 'On the lane.'];
  const run = await hostedRun('reply-lost');
  const cards = texts.map((text) => ({ event: -1, text, isInNotesFile: true as const }));
  view = await stage.open({ scene: 'none', first: true, query: '&story&track-work', width: 924, height: 595 });
  await showHosted(view, { ...run, notes: [...run.notes, ...cards] }, true);
  await view.page.locator('.introduction:visible').first().waitFor();
  const shownCards = view.page.locator('.lesson fl-note-card');
  expect(await shownCards.count()).toBe(0);
  await read(view.page, EDITOR);
  await expect.poll(() => shownCards.count()).toBe(2);

  const title = '# Notes <!-- faultline:/scenarios/ch8/reply-lost.scenario.yaml -->';
  const file = [title, '## The whole run', texts[0], '## Lane shop', texts[1]].join('\n\n');
  writeFileSync(join(folder, 'reply-lost.notes.md'), file);
  await openExport('reply-lost');
  const played = (await read(player, { ...PLAYER, text: '.column' })).map(({ text }) => notesIn(text));
  expect([played.slice(0, -1).flat(), played.at(-1)]).toEqual([[], texts]);
});

/** Runs in the page. */
function largestTexts(): string[] {
  const texts = [...document.querySelectorAll<HTMLElement>('.column-sheet :is(p, h2), .sentence-bar, .p-sentence')];
  const sizes = texts.map((text) => parseFloat(getComputedStyle(text).fontSize));
  return texts.filter((_, k) => sizes[k] === Math.max(...sizes)).map(({ innerText }) => innerText);
}

test.each([
  ['quorum-too-small', 'The read returns after one response'],
  ['two-centres-count', 'Result, at step'],
  ['paxos-stable-storage', 'The promise from a2'],
  ['kafka-isr-shrinks-and-grows', 'Result, at step'],
  ['order-by-arrival', 'Result, at step'],
  ['failed-write-appears', 'bob’s read quorum includes replica-1'],
])('%s ends at its verdict in both views, with a whole or folded figure', async (id, words) => {
  const { text } = bundledSide(id);
  const { sentence, notes } = await openEditor(text);
  await openPlayer(text);
  const [last, ending] = (await read(view.page, EDITOR)).slice(-2);
  const played = (await read(player, PLAYER)).at(-1)!;
  await view.screenshot(`result-${id}`);
  expect([last!.step, ending!.step]).toEqual([last!.stepCount, last!.stepCount]);
  expect(last!.highlighted).not.toBe('');
  if ([sentence!, ...notes].every(({ highlight }) => highlight === undefined)) expect(ending!.highlighted).toBe('');
  expect(ending!.text).toContain(words);
  expect(ending!.result).toBe(sentence!.text);
  const { step, highlighted, phrases, result } = ending!;
  expect(played).toMatchObject({ step, highlighted, phrases, result, text: ending!.text });
  for (const page of [view.page, player]) expect(await page.evaluate(largestTexts)).toEqual([sentence!.text]);
  for (const page of [view.page, player])
    expect(await page.locator('.sentence-bar, .p-sentence, .run-ending > .rule').locator('visible=true').count()).toBe(
      1,
    );
  for (const { layout } of [ending!, played])
    expect([undefined, { cutShapes: [], coveredParts: [] }]).toContainEqual(layout.endingFigure);
  expect(await view.errors()).toEqual([]);
});

test('the fold State opens the figure of an ending that has no room for it', async () => {
  await openEditor(bundledSide('order-by-arrival').text, {}, 420);
  await expectAfterKey(view.page, EDITOR.text, 'End', 'Result');
  const figure = view.page.locator('.column-figure svg').first();
  await figure.waitFor({ state: 'hidden' });
  await view.page.getByRole('button', { name: 'State' }).click();
  await expect.poll(() => figure.isVisible()).toBe(true);
});

test.each([
  ['a bundled model', {}],
  ['a user’s protocol', { hasCode: true }],
] as const)('with %s, the keys reach the ending and the last step', async (_, info) => {
  await openEditor(NOTED, info);
  const words = '.side .words';
  await expectAfterKey(view.page, words, 'End', 'Result, at step 7');
  await expect.poll(() => view.announced()).toMatch(/Result, at step 7\. .*twice/);
  await expectAfterKey(view.page, words, 'ArrowLeft', 'On the response.');
  await expectAfterKey(view.page, words, 'ArrowRight', 'Result, at step 7');
  await view.press('ArrowRight');
  await expectAfterKey(view.page, words, 'ArrowLeft', 'On the response.');
  await expectAfterKey(view.page, words, 'Home', 'On the lane.');
  await view.screenshot(`notes-${'hasCode' in info ? 'tabs' : 'column'}`);
});

const violationOf = ({ jsonl }: HostedRun): number => matches(open(jsonl).trace, { kind: 'violation' })[0]!;

/** Presses A, and resolves to the event of the form and to the event that the host has for its own command. */
async function eventsOfNewNote(): Promise<unknown[]> {
  await view.page.keyboard.press('a');
  await view.page.locator('fl-note-editor textarea').waitFor();
  const events = await view.page.evaluate(() => {
    const { received } = window.fakeHost;
    const stepped = received.findLast((message) => message.type === 'stepped')!;
    return [received.findLast((message) => message.type === 'note')!.event, stepped.noteEvent ?? stepped.step];
  });
  await view.page.keyboard.press('Escape');
  return events;
}

test('a note at the ending belongs to the verdict, and one at the last step to that step', async () => {
  const run = await openEditor(NOTED);
  await expectAfterKey(view.page, EDITOR.text, 'End', 'Result, at step 7');
  expect(await eventsOfNewNote()).toEqual([violationOf(run), violationOf(run)]);
  await expectAfterKey(view.page, EDITOR.text, 'ArrowLeft', 'On the response.');
  const last = Math.max(...run.notes.map(({ event }) => event));
  expect(await eventsOfNewNote()).toEqual([last, last]);
});

test('a note at the ending of a lesson belongs to the verdict, and the ending shows it', async () => {
  const run = await hostedRun('leader-fails');
  const { event } = run.sentence!;
  view = await stage.open({ scene: 'none', first: true, query: '&story&track-work', width: 924, height: 595 });
  await showHosted(view, { ...run, notes: [...run.notes, { event, text: 'Mine', isInNotesFile: true }] }, true);
  await view.page.locator('.introduction:visible').first().waitFor();
  await read(view.page, EDITOR);
  await view.page.locator('.lesson fl-note-card').getByText('Mine').waitFor();
  await view.screenshot('note-at-ending');
  expect(await eventsOfNewNote()).toEqual([event, event]);
});

test('in a presentation, a note at the ending belongs to the verdict', async () => {
  await openPlayer(NOTED);
  await player.addInitScript(() => {
    const postMessage = (request: object): void => void (document.body.dataset['request'] = JSON.stringify(request));
    Object.assign(window, { acquireVsCodeApi: () => ({ postMessage }) });
  });
  await player.reload();
  await player.locator(PLAYER.text).first().waitFor();
  await expectAfterKey(player, PLAYER.text, 'End', 'Result, at step 7');
  await player.keyboard.press('a');
  const request = JSON.parse((await player.locator('body').getAttribute('data-request'))!) as object;
  expect(request).toMatchObject({ event: violationOf(await hostedScenario({ text: NOTED })) });
});

test('a note that has lost its line offers the current step', async () => {
  const run = await hostedScenario({ text: NOTED });
  const note = { event: -1, text: 'Mine', was: 'at “A step”', isDetached: true, isInNotesFile: true } as const;
  view = await stage.open({ scene: 'none', first: true, query: '&story&track-work', width: 924, height: 595 });
  await showHosted(view, { ...run, notes: [...run.notes, note] }, false);
  await expectAfterKey(view.page, EDITOR.text, 'End', 'Result, at step 7');
  await view.tab('Notes');
  await view.screenshot('note-detached');
  await view.page.getByRole('button', { name: 'Attach Again' }).click();
  await view.page.getByText(/^Attach to Step 7/).waitFor();
  await view.screenshot('note-attach');
  await view.page.getByRole('button', { name: 'Save' }).click();
  const card = view.page.locator('fl-notes-panel fl-note-card', { hasText: 'Mine' });
  await card.getByRole('button', { name: 'step 7' }).waitFor();
});

test('a note without a line identity offers its likely step', async () => {
  const run = await hostedScenario({ text: NOTED });
  const likely = { event: violationOf(run), count: 2, rank: 2 };
  const note = { event: -1, text: 'Mine', was: 'at “A step”', likely, isInNotesFile: true } as const;
  view = await stage.open({ scene: 'none', first: true, query: '&story&track-work', width: 924, height: 595 });
  await showHosted(view, { ...run, notes: [...run.notes, note] }, false);
  await view.tab('Notes');
  const card = view.page.locator('fl-notes-panel fl-note-card', { hasText: 'Mine' });
  await card.getByText('It probably belongs to').waitFor();
  await view.screenshot('note-likely');
  await card.getByRole('button', { name: 'Confirm' }).click();
  await card.getByText('It probably belongs to').waitFor({ state: 'detached' });
  expect(await card.getByRole('button', { name: 'step 7' }).count()).toBe(1);
});

test('the player has one address for the last step, and one for the ending', async () => {
  await openPlayer(NOTED);
  await expectAfterKey(player, PLAYER.text, 'End', 'Result, at step 7');
  expect(player.url()).toMatch(/#own\/end$/);
  await player.reload();
  await player.locator('.run-ending').first().waitFor();
  await expectAfterKey(player, PLAYER.text, 'ArrowLeft', 'On the response.');
  expect(player.url()).toMatch(/#own\/8$/);
  await expectAfterKey(player, PLAYER.text, 'ArrowRight', 'Result, at step 7');
});

test('the ending stays while the run changes, also after a run without a result', async () => {
  await openEditor(NOTED);
  await expectAfterKey(view.page, EDITOR.text, 'End', 'Result');
  const endings = (): Promise<number> => view.page.locator('.run-ending:visible').count();
  await showHosted(view, await hostedScenario({ text: NOTED.replace('retries: 1', 'retries: 0') }), false);
  await expect.poll(endings).toBe(0);
  const longer = NOTED.replace('faults:', '  - { at: 500ms, client: alice, op: charge }\nfaults:');
  await showHosted(view, await hostedScenario({ text: longer }), false);
  await expect.poll(endings).toBe(1);
});

test('the ending of a long story scrolls to its result', async () => {
  const later = [3, 4, 5, 6, 7, 8, 9].map(
    (k) => `  - { at: ${k}00ms, client: alice, op: charge, args: { amount: ${k} } }\n`,
  );
  await openEditor(NOTED.replace('faults:', `${later.join('')}faults:`), {}, 400);
  const isRingInView = (): Promise<boolean> =>
    view.page
      .locator('.picture .decisive:visible')
      .evaluateAll((rings) => rings.some((ring) => ring.getBoundingClientRect().top > 60));
  await expectAfterKey(view.page, EDITOR.text, 'End', 'Result');
  await view.press('ArrowLeft');
  await expect.poll(isRingInView).toBe(false);
  await view.press('ArrowRight');
  await expect.poll(isRingInView).toBe(true);
});
