// @module-tag slow
/** The keys, the later visit and the ending of a lesson in a laptop's editor. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { LESSONS } from '../../../src/notes/course/lessons';
import { find } from '../../../src/trace/match';
import { bundledRun } from '../../notes/runs';
import { hostedRun, showBundled, showHosted, stepToQuestion } from '../bundled-run';
import { sharedStage } from '../harness';
import type { Stage, View } from '../harness';
import { withExperiments } from '../hosted-experiments';
import { EDITOR, overflowPx, readToEnd } from '../lesson-reader';

let stage: Stage;
let view: View;
beforeAll(async () => {
  stage = await sharedStage();
});
afterEach(() => view?.close());
afterAll(() => stage?.close());

const button = (name: string) => view.page.getByRole('button', { name, exact: true });
const position = (): Promise<string> => view.page.locator('.where .index').innerText();
const sent = (type: string): Promise<unknown[]> =>
  view.page.evaluate((wanted) => window.fakeHost.received.filter((message) => message.type === wanted), type);

async function openEditor(height = 595): Promise<void> {
  view = await stage.open({
    scene: 'none',
    first: true,
    query: '&story&track-work',
    theme: 'light',
    width: 924,
    height,
  });
}

async function openEnding(id: string, height?: number): Promise<void> {
  await openEditor(height);
  await showHosted(view, await withExperiments(id), false);
  await view.press('End');
  await button('Compare side by side').waitFor();
  await view.page.evaluate(() => window.whenIdle());
}

test('a later visit has the same column and stops, and a reader’s note adds a stop', async () => {
  await openEditor();
  const run = await hostedRun('reply-lost');
  const note = { event: 7, text: 'Our shop is slower.', isInNotesFile: true } as const;
  await showHosted(view, { ...run, notes: [...run.notes, note] }, false);
  await expect
    .poll(() => view.announced())
    .toContain(LESSONS.get('reply-lost')!.introduction!.replaceAll('*', '').slice(0, -1));
  const screens = await view.page.evaluate(readToEnd, { selectors: EDITOR, choice: 0 });
  expect(screens.map(({ step }) => step)).toEqual([1, 2, 4, 5, 7, 7, 7, 8]);
  expect(screens.filter(({ hasFeedback }) => hasFeedback)).toMatchObject([{ step: 7 }]);
  expect(await view.page.getByRole('tab').count()).toBe(0);
  await expect
    .poll(() => view.announced())
    .toMatch(/Takeaway: .* In practice, .* Cost: .* Task: Vary the timeout.*charges\.$/);
});

test('Enter acts as Next, fast presses end at the question, and an arrow key moves one step', async () => {
  await openEditor();
  await showBundled(view, 'reply-lost', { asks: true });
  await button('Show the whole run').waitFor();
  await view.page.evaluate(() => window.whenIdle());
  await view.screenshot('lesson-introduction');
  expect(
    await view.page
      .locator('.overview .stops')
      .evaluate((marks) => marks.checkVisibility({ visibilityProperty: true })),
  ).toBe(true);
  await view.press('ArrowRight');
  expect(await position()).toBe('Step 2 of 8');
  await view.press('Enter');
  expect(await position()).toBe('Step 4 of 8');
  await view.screenshot('lesson-step');
  await button('Next').evaluate((next: HTMLElement) => {
    for (let press = 0; press < 9; press++) next.click();
  });
  await view.page.getByRole('group', { name: 'Prediction' }).waitFor();
  expect([await position(), await sent('openNext'), await sent('readToEnd')]).toEqual(['Step 7 of 8', [], []]);
  await view.page.keyboard.press('1');
  await view.page.getByRole('group', { name: 'Answer' }).waitFor();
  await view.screenshot('lesson-feedback');
  for (const key of ['Enter', 'Enter']) await view.page.keyboard.press(key);
  expect(await sent('openNext')).toHaveLength(1);
});

test('Skip passes the question after a pause, and Shift+Enter returns to its open choices', async () => {
  await openEditor();
  await showBundled(view, 'reply-lost', { asks: true });
  await stepToQuestion(view);
  await button('Skip').click();
  await view.page.locator('.rule').waitFor();
  await view.page.keyboard.press('Shift+Enter');
  await button('The shop looks up each order number.').click();
  await expect.poll(() => sent('predicted')).toMatchObject([{ how: 'seen' }, { how: 'right' }]);
});

test('the figure at a prediction lacks the later events', async () => {
  await openEditor(800);
  const run = await hostedRun('reply-lost');
  const { isAfterResult: _, ...question } = run.prediction!;
  const lastShown = find(bundledRun('reply-lost').trace, { kind: 'deliver', type: 'Charge', nth: 2 });
  await showHosted(view, { ...run, prediction: { ...question, lastShown } }, true);
  await stepToQuestion(view);
  const charges = view.page.locator('.figures text:visible', { hasText: 'alice pays 10' });
  await expect.poll(() => charges.count()).toBe(1);
  for (const key of ['1', 'Enter']) await view.page.keyboard.press(key);
  await expect.poll(() => charges.count()).toBe(2);
});

test.for([
  ['timeout-short', 'Try a longer timeout'],
  ['failover-overload', 'Try load shedding'],
] as const)('the ending of %s offers “%s” only in a fold', async ([id, action]) => {
  await openEnding(id);
  expect(await view.page.locator('.offers button').allInnerTexts()).toEqual(['Insert into study notes', 'Compare']);
  await button('Why it happened').click();
  await button(action).waitFor();
});

test('the figure of an ending has the state at the stale read, and its time', async () => {
  await openEnding('own-write-vanishes', 800);
  const figures = view.page.locator('.lesson .figures');
  await figures.getByText(/^At \d/).waitFor();
  await expect.poll(() => figures.locator('text', { hasText: 'hello' }).count()).toBe(1);
  await figures.scrollIntoViewIfNeeded();
  await view.screenshot('lesson-closing-figure');
});

test('the figure of a failing run without a written verdict also has the state at the read', async () => {
  await openEditor(800);
  await showHosted(view, { ...(await hostedRun('own-write-vanishes')), sentence: undefined }, false);
  await view.press('End');
  const figures = view.page.locator('.lesson .figures');
  await figures.getByText(/^At \d/).waitFor();
  await expect.poll(() => figures.locator('text', { hasText: 'hello' }).count()).toBe(1);
});

test('the ending offers one comparison, and its folds have the content of the tabs', async () => {
  await openEnding('reply-lost');
  const { page } = view;
  expect(await view.axe()).toEqual([]);
  await button('Compare side by side').click();
  expect(await sent('experiment')).toMatchObject([
    { experiment: { params: { idempotencyKey: true } }, isCompared: true },
  ]);
  await button('Why it happened').click();
  await page.locator('.remedies').getByText('An idempotency key.').waitFor();
  await page.locator('.picture .dim').first().waitFor({ state: 'attached' });
  await expect.poll(() => page.locator('.picture .ring-plate:not(.dim)').count()).toBe(1);
  await view.screenshot('lesson-why');
  expect(await position()).toBe('Step 8 of 8');
  expect(await page.getByRole('button', { name: /^Compare/ }).allInnerTexts()).toEqual(['Compare']);
  expect(await button('Notes').count()).toBe(0);
  await view.command('showNotes');
  await page.locator('fl-notes-panel').waitFor();
  await expect.poll(() => button('Notes').getAttribute('aria-expanded')).toBe('true');
  expect(await view.axe()).toEqual([]);
  await button('Details').press('Enter');
  await page.locator('.pane').waitFor();
  await view.screenshot('lesson-Details');
  expect(await page.locator('.fold-title[aria-expanded=true]:focus').allInnerTexts()).toEqual(['Details']);
  expect(await view.axe()).toEqual([]);
  await view.press('Home');
  await button('Next').click();
  await expect.poll(position).toBe('Step 4 of 8');
  expect(await page.locator('.pane').isVisible()).toBe(true);
});

test('a passage does not push the controls of an ending out of view', async () => {
  await openEnding('reply-lost');
  const blocks = [{ kind: 'paragraph', inline: [{ kind: 'text', text: 'The reply is lost. '.repeat(20) }] }] as const;
  const passages = [{ file: 'notes.md', path: 'notes.md', document: 'file:///notes.md', line: 3, heading: '', blocks }];
  await view.page.evaluate((quoted) => window.fakeHost.send({ type: 'passages', quoted }), { passages, total: 1 });
  await view.page.getByRole('region', { name: 'From your study notes' }).waitFor();
  await expect.poll(() => view.page.evaluate(overflowPx)).toBe(0);
});

test('below the diagram, a lesson takes more space only for its form', async () => {
  view = await stage.open({ scene: 'none', first: true, query: '&story', width: 462, height: 595 });
  await showHosted(view, await hostedRun('reply-lost'), false);
  const share = async (): Promise<number> => (await view.page.locator('.side').boundingBox())!.height / 595;
  await button('Next').click();
  await expect.poll(share).toBeLessThan(0.43);
  await button('Add a note').click();
  await expect.poll(share).toBeCloseTo(0.5, 1);
  await expect
    .poll(() => view.page.getByRole('group', { name: 'Text of the step' }).innerText())
    .toContain('its reply is lost');
});

test('the experiment on a real system is in Details', async () => {
  await openEnding('isolation-write-skew');
  await view.screenshot('lesson-write-skew');
  expect(await button('How it was checked').count()).toBe(0);
  await button('Details').click();
  await view.page.getByText('References').click();
  await button('How it was checked').waitFor();
});

test('a what-if with more steps stays at the ending, and moves no control', async () => {
  await openEnding('reply-lost');
  const remedy = view.page.getByRole('switch');
  await remedy.focus();
  const box = await remedy.boundingBox();
  const [original, longer] = [await withExperiments('reply-lost'), await hostedRun('raft-election')];
  const state = { words: 'Timeout 20 ms', canRedo: false, target: 'copy' } as const;
  await view.page.evaluate((each) => window.fakeHost.send({ type: 'whatIf', state: each }), state);
  const info = { ...original.info, header: longer.info.header, isWhatIf: true } as const;
  await showHosted(view, { ...original, ...longer, info, notes: [] }, false);
  await expect.poll(position).toMatch(/^Step (9|\d\d) of \1$/);
  await expect.poll(() => view.page.getByRole('button', { name: /^Compare/ }).count()).toBe(1);
  await view.page.evaluate(() => window.whenIdle());
  expect(await view.page.locator('[role=switch]:focus').boundingBox()).toEqual(box);
  expect(await view.page.locator('h1').innerText()).toBe('Lost reply');
  expect(await view.axe()).toEqual([]);
});

test.for([800, 520])('at a height of %i px, a what-if does not move the figure', async (height) => {
  await openEnding('reply-lost', height);
  const { page } = view;
  await expect.poll(() => page.locator('.value-control[aria-busy=false]').count()).toBe(2);
  await page.evaluate(() => window.whenIdle());
  if (height === 520) await button('State').click();
  const figureTop = async () => Math.round((await page.locator('.column-figure').boundingBox())!.y);
  const column = (await page.locator('.column').boundingBox())!;
  await expect.poll(figureTop).toBeLessThan(column.y + column.height);
  await page.locator('.column').evaluate((each) => each.scrollTo(0, each.scrollHeight));
  const top = await figureTop();
  const original = await withExperiments('reply-lost');
  const remedy = await hostedRun('reply-lost-with-key');
  const info = { ...original.info, header: remedy.info.header, isWhatIf: true } as const;
  await showHosted(view, { ...original, ...remedy, info, notes: [] }, false);
  await button('Compare side by side').waitFor({ state: 'detached' });
  await page.evaluate(() => window.whenIdle());
  await expect.poll(figureTop).toBe(top);
});

test('a user’s scenario names its unmet expectation, except in a what-if', async () => {
  await openEditor();
  const run = await hostedRun('request-lost');
  const info = { ...run.info, bundled: false };
  const verdicts = [
    { text: 'one Charge is lost', ok: true, event: -1 },
    { text: 'violated: charged-at-most-once', ok: false, event: -1 },
  ];
  const sentences = () => view.page.getByText('This run does not meet').allInnerTexts();
  await showHosted(view, { ...run, info, verdicts }, false);
  await expect.poll(sentences).toEqual(['This run does not meet the expectation “violated: charged-at-most-once”.']);
  await showHosted(view, { ...run, info: { ...info, isWhatIf: true }, verdicts }, false);
  await expect.poll(sentences).toEqual([]);
});

test('off the paths, Next stops at the notes, and leaves the scenario only from its ending', async () => {
  await openEditor();
  await showHosted(view, { ...(await hostedRun('request-lost')), next: { title: 'Sequel' } }, false);
  for (const step of [2, 3, 6]) {
    await button('Next').click();
    await expect.poll(position).toBe(`Step ${step} of 6`);
  }
  await view.screenshot('off-path');
  expect(await sent('openNext')).toEqual([]);
  await view.press('End');
  await button('Next scenario Sequel').click();
  expect(await sent('openNext')).toHaveLength(1);
});

test('a user’s scenario has the column, with its controls and its chapter note in place', async () => {
  await openEditor();
  const run = await withExperiments('reply-lost');
  const { lesson: _lesson, scenarioId: _id, ...info } = run.info;
  await showHosted(view, { ...run, info, next: {} }, false);
  const { page } = view;
  await expect.poll(() => page.locator('.introduction').textContent()).toBe(info.about);
  await expect.poll(() => page.locator('.value-control[aria-busy=false]').count()).toBe(2);
  const parts = [page.getByRole('switch'), page.locator('.chapter-note'), page.locator('.figures'), button('Back')];
  const tops = () => Promise.all(parts.map(async (part) => (await part.boundingBox())!.y));
  await button('Next').click();
  await page.locator('.introduction').waitFor({ state: 'detached' });
  await page.evaluate(() => window.whenIdle());
  const first = await tops();
  for (const step of [5, 7, 8]) {
    await button('Next').click();
    await expect.poll(position).toBe(`Step ${step} of 8`);
    await expect.poll(tops).toEqual(first);
  }
  expect(await view.axe()).toEqual([]);
  for (const [command, content] of [
    ['toggleSettings', '#pane-settings'],
    ['toggleOperations', '#pane-operations'],
    ['toggleWhy', '.why-answer'],
    ['showNotes', 'fl-notes-panel'],
    ['toggleNotes', '.lesson .figures'],
  ] as const) {
    await view.command(command);
    await page.locator(content).waitFor();
  }
  await button('Back').click();
  await expect.poll(position).toBe('Step 7 of 8');
});
