/** A first visit: the reader steps from step 1 with the future hidden, and answers a question on the way. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { showBundled, showCopy, stepToQuestion } from '../bundled-run';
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

const button = (name: string) => view.page.getByRole('button', { name, exact: true });

async function openVisit(): Promise<void> {
  view = await stage.open({ scene: 'reply-lost', first: true, query: '&predict&story' });
  await button('Show the whole run').waitFor();
}

test('starts at step 1, asks on the way, and shows the whole run at the last step', async () => {
  await openVisit();
  const { page } = view;
  await expect.poll(title).toBe('Lost reply: alice retries a payment');
  expect(await position()).toBe('Step 1 of 8');
  await expect.poll(() => page.locator('.side').innerText()).toContain('alice is a client of the shop');
  expect(await view.axe()).toEqual([]);
  await page.keyboard.press('2');
  await stepToQuestion(view);
  await page.getByRole('slider').fill('7');
  expect([await position(), await page.getByRole('slider').inputValue()]).toEqual(['Step 6 of 8', '5']);
  expect(await page.locator('#app').innerText()).not.toMatch(/twice|violat|as expected/i);
  expect(await page.locator('[role=tab], fl-chapter-page, #side-tab-why').count()).toBe(0);
  await view.screenshot('predict');
  expect(await view.axe()).toEqual([]);

  await page.getByRole('button', { name: 'alice waits longer' }).click();
  const feedback = page.getByRole('group', { name: 'Answer' });
  await expect
    .poll(() => feedback.innerText())
    .toMatch(/^Not quite\. A lost reply never arrives[^]*Right answer: Only the shop knows/);
  await expect
    .poll(() => page.locator('[aria-live]').innerText())
    .toMatch(/Not quite\..*The answer is: The shop looks up/);
  expect([await position(), await page.locator(':focus').innerText()]).toEqual(['Step 6 of 8', 'Next']);
  expect(await view.axe()).toEqual([]);
  for (const key of ['ArrowRight', 'ArrowRight']) await page.keyboard.press(key);
  await expect.poll(title).toBe('Lost reply: the retry charges twice');
  await feedback.waitFor({ state: 'detached' });
  expect(await predicted()).toEqual([{ type: 'predicted', how: 'wrong' }]);
  expect(await view.axe()).toEqual([]);
  await button('Why it happened').click();
  await page.getByRole('heading', { name: 'Why step 7 happened' }).waitFor();
});

test('continues at its step after a reload, and restarts when it is asked again', { tags: 'slow' }, async () => {
  await openVisit();
  const { page } = view;
  await page.locator('.view').press('ArrowRight');
  await expect.poll(position).toBe('Step 2 of 8');
  await page.reload();
  await button('Show the whole run').waitFor();
  await expect.poll(position).toBe('Step 2 of 8');
  await stepToQuestion(view);
  await page.keyboard.press('1');
  await page.getByText('Not quite.', { exact: true }).waitFor();
  // The host does not ask an answered question.
  await page.goto(page.url().replace('&predict', ''));
  await page.getByText('Not quite.', { exact: true }).waitFor();
  expect([await position(), await button('Next').count()]).toEqual(['Step 6 of 8', 1]);
  await page.evaluate(() => window.fakeHost.send({ type: 'predict' }));
  await expect.poll(position).toBe('Step 1 of 8');
});

test.each([
  ['an earlier release', {}],
  ['a different question', { visitRevision: 1000 }],
])('does not replay a choice from %s', { tags: 'slow' }, async (_, saved) => {
  view = await stage.open({ scene: 'reply-lost', first: true, query: '&story', state: { visitChoice: 0, ...saved } });
  await button('Next').waitFor();
  await stepToQuestion(view);
  expect(await view.page.getByText('Not quite.').count()).toBe(0);
  await view.page.keyboard.press('2');
  await expect.poll(predicted).toHaveLength(1);
});

test('has the figures of the steps before the question while the host is busy', { tags: 'slow' }, async () => {
  view = await stage.open({ scene: 'none', first: true, query: '&story' });
  await showBundled(view, 'reply-lost', { asks: true });
  const figures = view.page.locator('.lesson .figures');
  await figures.locator('svg').waitFor();
  await view.page.evaluate(() => window.fakeHost.slow(600_000));
  await button('Next').click();
  await expect.poll(() => figures.textContent()).toContain('alice pays 10');
});

test('draws the wait for a timer from its start, and names the timeout when it fires', { tags: 'slow' }, async () => {
  await openVisit();
  const texts = (): Promise<string[]> => view.page.locator('.diagram .strip-text:visible').allTextContents();
  await expect.poll(texts).toEqual(['waits']);
  await stepToQuestion(view);
  await expect.poll(texts).toEqual(expect.arrayContaining(['timeout', '100 ms']));
});

test('draws a message in flight up to its envelope above the dimmed future', { tags: 'slow' }, async () => {
  await openVisit();
  const { page } = view;
  await button('Show the whole run').click();
  const aboveVeil = page.locator('.veil ~ .surface .message');
  await page.getByRole('slider').fill('2');
  await expect.poll(position).toBe('Step 3 of 8');
  await expect.poll(() => aboveVeil.count()).toBe(1);
  const whole = (await page.locator('.world .message.lost').boundingBox())!;
  const flight = (await aboveVeil.boundingBox())!;
  const envelope = (await page.locator('.veil ~ .surface .envelope').boundingBox())!;
  // The response runs down and to the left.
  const gapAtSender = Math.hypot(flight.x + flight.width - whole.x - whole.width, flight.y - whole.y);
  const gapAtEnvelope = Math.hypot(
    envelope.x + envelope.width / 2 - flight.x,
    envelope.y + envelope.height / 2 - flight.y - flight.height,
  );
  expect(gapAtSender).toBeLessThan(1);
  expect(gapAtEnvelope).toBeLessThan(envelope.height / 2);
  expect(envelope.x).toBeGreaterThan(whole.x);
  await page.getByRole('slider').fill('3');
  await expect.poll(() => aboveVeil.count()).toBe(0);
});

test('a scenario that has left its path asks its question, and has no rule', { tags: 'slow' }, async () => {
  await answerBundled('lease-pause');
  await view.page.locator('.feedback').waitFor();
  await view.page.keyboard.press('End');
  await button('Why it happened').waitFor();
  expect(await view.page.locator('.lesson-ending').count()).toBe(0);
});

test('ends on request, on a key that needs the whole run, and on a link to a later step', async () => {
  await openVisit();
  const { page } = view;
  const exits = [
    () => button('Show the whole run').click(),
    ...['End', 'w', 'p', 'v'].map((key) => () => page.locator('.view').press(key)),
    () =>
      page.evaluate(() => window.fakeHost.send({ type: 'goTo', event: window.fakeHost.lengthOf('reply-lost') - 1 })),
  ];
  for (const exit of exits) {
    // A restart of the open visit would replace its buttons during the click.
    if (exit !== exits[0]) await page.evaluate(() => window.fakeHost.send({ type: 'predict' }));
    await button('Show the whole run').waitFor();
    await exit();
    await button('Why it happened').waitFor();
  }
  await expect.poll(position).toBe('Step 8 of 8');
  expect(await predicted()).toEqual(exits.map(() => ({ type: 'predicted', how: 'seen' })));
});

test('hides a passage only at the question, and keeps the chapter note in view', { tags: 'slow' }, async () => {
  // The editor's area in a window of 1280×720 with the side bar open.
  view = await stage.open({ scene: 'none', first: true, query: '&story', width: 922, height: 594 });
  const { page } = view;
  await showBundled(view, 'lease-expires', { asks: true });
  await button('Show the whole run').waitFor();
  const text = 'The <b>paused</b> leader overwrites a newer value. '.repeat(10);
  const blocks = [{ kind: 'paragraph', inline: [{ kind: 'text', text }] }] as const;
  const passages = [
    { file: 'notes.md', path: 'club/notes.md', document: 'file:///notes.md', line: 3, heading: 'Leases', blocks },
  ];
  await page.evaluate((quoted) => window.fakeHost.send({ type: 'passages', quoted }), {
    passages,
    total: 1,
    isGuess: true,
  });
  const passage = page.getByRole('region', { name: 'From your study notes' });
  await page.locator('.view').press('Home');
  await expect.poll(position).toMatch(/^Step 1 of/);
  await passage.waitFor();

  await stepToQuestion(view);
  expect(await passage.count()).toBe(0);
  for (const key of ['1', 'Enter']) await page.keyboard.press(key);
  await passage.waitFor();
  await page.keyboard.press('End');
  await page.locator('[data-screen=ending]', { has: passage }).waitFor();
  await showCopy(view, 'lease-pause');
  await page.locator('.view').press('Home');
  await page.locator('.side .summary > p').waitFor();
  await expect.poll(() => passage.innerText()).toContain('The <b>paused</b> leader');
  expect(await passage.innerText()).not.toContain('Wrong passage?');
  expect(await passage.getAttribute('title')).toMatch(/^Wrong passage\?.*Insert Diagram…/);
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
  const choices = page.locator('.prediction .choice span');
  await stepToQuestion(view);
  const choiceTexts = await choices.allInnerTexts();
  await expect.poll(() => view.announced()).toContain(`2: ${choiceTexts[1]}`);
  await view.screenshot('predict-keys');
  for (const name of ['Sequence diagram', 'Key events'] as const) {
    await view.show(name);
    const unseen = choiceTexts.reduce((text, each) => text.replaceAll(each, ''), await page.evaluate(unseenTexts));
    expect(unseen).not.toMatch(/truncat|Note:|Result[:,]|write is lost|loses an/);
  }

  await page.locator('.view').press('9');
  expect([await nextRequests(), await predicted()]).toEqual([0, []]);
  await button('Show the whole run').press('2');
  await page.locator('.feedback').waitFor();
  for (const key of ['1', 'j']) await page.keyboard.press(key);
  await expect.poll(nextRequests).toBe(1);
  expect(await predicted()).toHaveLength(1);
  expect(await view.errors()).toEqual([]);
});

async function answerBundled(id: string): Promise<void> {
  view = await stage.open({ scene: 'reply-lost', first: true, query: '&story' });
  await showBundled(view, id, { asks: true });
  await stepToQuestion(view);
  await view.page.keyboard.press('1');
  await button('Next').waitFor();
}

test('the keys still step after the answer if panels replace the diagram', { tags: 'slow' }, async () => {
  await answerBundled('list-in-place');
  const asked = await position();
  await view.page.keyboard.press('ArrowLeft');
  await expect.poll(position).not.toBe(asked);
});

test('Why leads from a violation at the last step to the first violation', { tags: 'slow' }, async () => {
  await answerBundled('replication-asynchronous');
  await view.page.keyboard.press('End');
  await expect.poll(position).toBe('Step 8 of 8');
  await button('Why it happened').click();
  await view.page.getByRole('heading', { name: 'Why step 5 happened' }).waitFor();

  for (const key of ['Escape', 'w']) await view.press(key);
  await button('Why the violation in step 5 happened').click();
  await expect.poll(position).toBe('Step 5 of 8');
});
