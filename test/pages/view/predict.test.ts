/** A prediction question on the diagram: later events stay hidden until the user answers. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { showBundled } from '../bundled-run';
import { sharedStage } from '../harness';
import type { Stage, View } from '../harness';

let stage: Stage;
let view: View;
beforeAll(async () => {
  stage = await sharedStage();
});
afterEach(() => view?.close());
afterAll(() => stage?.close());

const predicted = (): Promise<unknown[]> =>
  view.page.evaluate(() => window.fakeHost.received.filter(({ type }) => type === 'predicted'));
const position = (): Promise<string> => view.page.locator('.where .index').innerText();
const title = (): Promise<string> => view.page.locator('h1').innerText();

test('stops at the question, hides the result, and leads to the deciding step', async () => {
  view = await stage.open({ scene: 'reply-lost', first: true, query: '&predict&story' });
  const { page } = view;
  const card = page.getByRole('group', { name: 'Prediction' });
  await card.waitFor();
  await expect.poll(title).toBe('Lost reply: alice retries a payment');
  await expect.poll(position).toMatch(/^Step \d+$/);
  const atQuestion = await position();
  await page.locator('.view').press('Home');
  await expect.poll(position).toBe('Step 1');
  await page.locator('.view').press('End');
  await expect.poll(position).toBe(atQuestion);
  expect(await page.locator('#app').innerText()).not.toMatch(/twice|violat|as expected/i);
  expect(await page.locator('[role=tab], fl-chapter-page, .figures').count()).toBe(0);
  expect(await card.innerText()).not.toContain('doesn’t check the ledger');
  await view.screenshot('predict');
  expect(await view.axe()).toEqual([]);

  await card.getByRole('button', { name: 'only repeats its reply' }).click();
  const feedback = page.getByRole('group', { name: 'Answer' });
  await expect.poll(() => feedback.innerText()).toMatch(/^Not quite\. The shop doesn’t check the ledger\.[^]*2 times/);
  await expect.poll(() => view.announced()).toMatch(/^Not quite\.[^]*Step \d+ of/);
  await expect.poll(() => page.locator('.step-text').innerText()).toMatch(/charged 2 times|twice/);
  await expect.poll(title).toBe('Lost reply: the retry charges twice');
  expect(await predicted()).toEqual([{ type: 'predicted', how: 'wrong' }]);
  expect(await view.axe()).toEqual([]);
  // The diagram has the focus, and the next step ends the feedback.
  await page.keyboard.press('Home');
  await feedback.waitFor({ state: 'detached' });
});

test('replays the run after an answer, and asks the question again on request', { tags: 'slow' }, async () => {
  view = await stage.open({ scene: 'reply-lost', first: true, query: '&predict&story' });
  const { page } = view;
  const choice = page.getByRole('button', { name: 'only repeats its reply' });
  await choice.click();
  await page.evaluate(() => window.fakeHost.send({ type: 'predict' }));
  await choice.click();
  await page.getByRole('button', { name: 'Replay from the start' }).click();
  await expect.poll(position).toMatch(/^Step [123] of/);
  await expect.poll(position).toMatch(/^Step 4 of/);
  expect(await predicted()).toEqual(['wrong', 'wrong'].map((how) => ({ type: 'predicted', how })));
});

test('reveals the run after Skip, or after a link to a hidden event', async () => {
  view = await stage.open({ scene: 'reply-lost', first: true, query: '&predict&story' });
  const { page } = view;
  const skip = page.getByRole('button', { name: 'Skip' });
  await skip.click();
  await expect.poll(position).toMatch(/^Step \d+ of \d+$/);
  await page.evaluate(() => window.fakeHost.send({ type: 'predict' }));
  await skip.waitFor();
  await page.evaluate(() => window.fakeHost.send({ type: 'goTo', event: window.fakeHost.lengthOf('reply-lost') - 1 }));
  await expect.poll(position).toMatch(/^Step (\d+) of \1$/);
  expect(await predicted()).toEqual(Array(2).fill({ type: 'predicted', how: 'seen' }));
});

test('hides a passage until the answer, and keeps the chapter note in view below it', { tags: 'slow' }, async () => {
  // The editor's area in a window of 1280×720 with the side bar open.
  view = await stage.open({ scene: 'none', first: true, query: '&story', width: 922, height: 594 });
  const { page } = view;
  await showBundled(view, 'lease-pause', { asks: true });
  await page.getByRole('button', { name: 'Skip' }).waitFor();
  const text = 'The <b>paused</b> leader overwrites a newer value. '.repeat(10);
  const blocks = [{ kind: 'paragraph', inline: [{ kind: 'text', text }] }] as const;
  const passages = [
    { file: 'notes.md', path: 'club/notes.md', document: 'file:///notes.md', line: 3, heading: 'Leases', blocks },
  ];
  await page.evaluate((quoted) => window.fakeHost.send({ type: 'passages', quoted }), { passages, total: 1 });
  const passage = page.getByRole('region', { name: 'From your study notes' });
  await page.locator('.view').press('Home');
  await expect.poll(position).toBe('Step 1');
  expect(await passage.count()).toBe(0);

  await page.getByRole('button', { name: 'Skip' }).click();
  await page.locator('.view').press('Home');
  await expect.poll(() => passage.innerText()).toContain('The <b>paused</b> leader');
  expect(await passage.locator('.source').getAttribute('title')).toContain('club/notes.md');
  await page.getByText('References', { exact: true }).waitFor();
  const firstParagraph = await page.locator('fl-chapter-page p').first().boundingBox();
  await view.screenshot('passage');
  expect(firstParagraph!.y).toBeLessThan(594 - 36);
  expect(await view.axe()).toEqual([]);
  await page.getByText('References', { exact: true }).click();
  await page.getByText('Compare with figure 8-4').waitFor();
});

/** Returns each text that only a screen reader or a tooltip has: the live regions, labels and titles. */
function unseenTexts(): string {
  const texts: string[] = [];
  const visit = (root: ParentNode): void => {
    for (const element of root.querySelectorAll('*')) {
      for (const { name, value } of element.attributes) if (/^(?:aria-|title$)/.test(name)) texts.push(value);
      if (element.matches('[aria-live], .unseen, svg title, svg desc')) texts.push(element.textContent);
      if (element.shadowRoot !== null) visit(element.shadowRoot);
    }
  };
  visit(document.body);
  return texts.join('\n');
}

test('tells a screen reader no answer, and takes the answer and Next from keys', { tags: 'slow' }, async () => {
  view = await stage.open({ scene: 'none', query: '&story' });
  const { page } = view;
  const nextRequests = (): Promise<number> =>
    page.evaluate(() => window.fakeHost.received.filter(({ type }) => type === 'openNext').length);
  await showBundled(view, 'leader-fails', { asks: true });
  const choices = page.locator('fl-prediction-card .choice span');
  await choices.first().waitFor();
  const choiceTexts = await choices.allInnerTexts();
  await expect.poll(() => view.announced()).toContain(`2: ${choiceTexts[1]}`);
  await view.screenshot('predict-keys');
  for (const name of ['Sequence diagram', 'Story'] as const) {
    await view.show(name);
    const unseen = choiceTexts.reduce((text, each) => text.replaceAll(each, ''), await page.evaluate(unseenTexts));
    expect(unseen).not.toMatch(/truncat|Note:|Verdict|write is lost|loses an/);
  }

  for (const key of ['j', '9']) await page.locator('.view').press(key);
  expect([await nextRequests(), await predicted()]).toEqual([0, []]);
  await page.getByRole('button', { name: 'Skip' }).press('2');
  await page.getByRole('group', { name: 'Answer' }).waitFor();
  for (const key of ['1', 'j']) await page.keyboard.press(key);
  await expect.poll(nextRequests).toBe(1);
  expect(await predicted()).toHaveLength(1);
  expect(await view.errors()).toEqual([]);
});
