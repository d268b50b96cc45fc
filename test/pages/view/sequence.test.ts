// @module-tag slow
/** The sequence diagram as a view of the story: its steps, its sentence, the mouse, the keys and a question. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { stepToQuestion } from '../bundled-run';
import { sharedStage } from '../harness';
import type { Stage, View } from '../harness';

let stage: Stage;
let view: View;
beforeAll(async () => {
  stage = await sharedStage();
});
afterEach(() => view?.close());
afterAll(() => stage?.close());

const pictureText = (): Promise<string | null> => view.page.locator('fl-sequence-view svg.sequence').textContent();

test('selects a line by a click, and steps without rendering again', async () => {
  view = await stage.open({ scene: 'reply-lost', first: true, query: '&story' });
  const { page } = view;
  await view.show('Sequence diagram');
  const lost = page.locator('fl-sequence-view .seq-message:has(.seq-cross) .seq-label');
  await lost.click();
  await expect.poll(() => view.announced()).toMatch(/lost/);
  const event = await view.step();
  await lost.evaluate((text) => text.setAttribute('data-kept', ''));
  await page.keyboard.press('PageDown');
  await expect.poll(view.step).toBeGreaterThan(event);
  await lost.click({ button: 'right' });
  const context = await page.locator('fl-sequence-view').getAttribute('data-vscode-context');
  expect(JSON.parse(context!)).toMatchObject({ event, faultlineMessage: true });
  expect(await page.locator('[data-kept]').count()).toBe(1);
  expect(await page.locator('#view-sequence .sentence-bar').isVisible()).toBe(true);
  await view.show('Key events');
  await page.locator('#view-diagram .sentence-bar').waitFor();
  expect(await view.errors()).toEqual([]);
});

test('ends at an open question, and has the rest after the answer', async () => {
  view = await stage.open({ scene: 'reply-lost', first: true, query: '&predict&story' });
  const { page } = view;
  const card = page.getByRole('group', { name: 'Prediction' });
  await stepToQuestion(view);
  await view.show('Sequence diagram');
  const question = (await pictureText())!;
  expect(question).toContain('lost');
  expect(await page.locator('fl-sequence-view .seq-ring, .sentence-bar:visible').count()).toBe(0);
  await card.getByRole('button').first().click();
  await page.getByRole('group', { name: 'Answer' }).waitFor();
  expect(await pictureText()).toBe(question);
  await page.keyboard.press('ArrowRight');
  await expect.poll(async () => (await pictureText())!.length).toBeGreaterThan(question.length);
  await page.getByRole('button', { name: 'Next', exact: true }).click();
  await expect.poll(() => page.locator('fl-sequence-view .seq-ring, .sentence-bar:visible').count()).toBe(2);
});

test('draws a long trace in windows around the step', async () => {
  view = await stage.open({ scene: 'messages:1000', state: { folds: 'off' } });
  await view.show('Sequence diagram');
  await view.page.getByText(/^Events 0–/).waitFor();
  await view.page.getByRole('region', { name: 'Sequence diagram' }).press('End');
  await expect.poll(() => view.page.locator('fl-sequence-view .window').innerText()).toMatch(/^Events [1-9]/);
});

test('marks the line of a reader’s note, and opens the note on a click', async () => {
  view = await stage.open({ scene: 'reply-lost', first: true, query: '&story' });
  const { page } = view;
  await view.show('Sequence diagram');
  await page.locator('fl-sequence-view .seq-message:has(.seq-cross) .seq-label').click();
  await expect.poll(() => view.announced()).toMatch(/lost/);
  const event = await view.step();
  await page.keyboard.press('End');
  const notes = [
    { event: 2, text: 'Of the scenario' },
    { event, text: 'Of a reader', isInNotesFile: true as const },
  ];
  await page.evaluate((all) => window.fakeHost.send({ type: 'annotations', run: 1, notes: all, verdicts: [] }), notes);
  await page.locator('fl-sequence-view .seq-badge').click();
  await expect.poll(view.step).toBe(event);
  await page.getByText('Of a reader').filter({ visible: true }).first().waitFor();
  expect(await view.errors()).toEqual([]);
});

test('exports the whole story as the window if all its lines are on screen', async () => {
  view = await stage.open({ scene: 'reply-lost', first: true, query: '&story' });
  const { page } = view;
  await view.show('Sequence diagram');
  await page.locator('.seq-label').last().waitFor();
  await page.evaluate(() => window.fakeHost.send({ type: 'command', command: 'exportPicture' }));
  const sent = await page.waitForFunction(() => window.fakeHost.received.find((each) => each.type === 'picture'));
  const { whole, window: onScreen } = (await sent.jsonValue())!.scene.parts;
  expect(onScreen!.total).toBe(whole!.total);
});
