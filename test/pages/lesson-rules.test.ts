// @module-tag slow
/** The same actions give the same lesson in the editor, with the real host, and in the player. */
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import type { SequenceView } from '../../webview/features/sequence/sequence-view';
import { sharedBrowser } from '../browser';
import { lessonWindow } from '../host/lesson-window';
import { connectView } from './connected-view';
import { LAPTOP } from './lessons/editor-fit';
import { exportedPlayer } from './lessons/exported';
import { openSite } from './site';
import type { Site } from './site';

type Action = (page: Page) => Promise<unknown>;
type Screen = Awaited<ReturnType<typeof screenOf>>;
type Expected = Partial<Record<keyof Screen, unknown>>;

const LESSONS = ['reply-lost', 'reply-lost-with-key', 'raft-election', 'lease-expires', 'two-generals'];
const exported = exportedPlayer(LESSONS.map((id) => `ch8/${id}`));
let site: Site;
beforeAll(async () => void (site = await openSite()));

async function newPage(viewport: typeof LAPTOP): Promise<Page> {
  const page = await (await sharedBrowser()).newPage({ viewport, reducedMotion: 'reduce' });
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  onTestFinished(async ({ task }) => {
    const folder = process.env['SCREENSHOTS'];
    const name = `rules-${task.name.replace(/\W+/g, '-').slice(0, 24)}-${viewport.width}.png`;
    if (folder !== undefined) await page.screenshot({ path: join(folder, name) });
    await page.close();
    expect(errors).toEqual([]);
  });
  return page;
}

async function openPlayer(id: string, viewport = { width: 1280, height: 720 }): Promise<Page> {
  const page = await newPage(viewport);
  await page.goto(`${exported.url()}#${id}/1`);
  await page.locator('.p-stage').waitFor();
  return page;
}

async function openBoth(id: string) {
  const [editor, player] = [await newPage(LAPTOP), await openPlayer(id)];
  await connectView(editor, site, (await lessonWindow(id)).window);
  await editor.locator('.introduction').waitFor();
  /** `inEditor` names the intended differences. */
  async function inBoth(action: Action, expected: Expected, inEditor: Expected = {}): Promise<Screen> {
    const screen = await act(player, action, expected);
    await act(editor, action, { ...screen, ...inEditor });
    return screen;
  }
  return { editor, player, inBoth };
}

async function act(page: Page, action: Action, expected: Expected): Promise<Screen> {
  await action(page);
  await expect.poll(() => screenOf(page)).toMatchObject({ ...expected, isBusy: false });
  return screenOf(page);
}

function screenOf(page: Page) {
  return page.evaluate(() => {
    const all = (selector: string) =>
      [...document.querySelectorAll<HTMLInputElement>(selector)].filter((each) => each.checkVisibility());
    const texts = (selector: string) => all(selector).map(({ textContent }) => textContent.replace(/\s+/g, ' ').trim());
    const banner = texts('.banner.change:not(.reset) .text, .p-what-if h1')
      .join()
      .replace(/^What-if: |\.$/g, '');
    const [step, steps] = document
      .querySelector('.where .index, .faultline-steps > span')!
      .textContent.match(/\d+/g)!
      .map(Number);
    return {
      banner,
      verdict: banner === '' ? '' : texts('.sentence-bar > b, .p-verdict > b').join(),
      step,
      steps,
      isAsking: all('.choice:enabled').length > 0,
      rule: texts('.rule').join(),
      task: texts('.try, .task-buttons > *'),
      hint: texts('.task-hint').join(),
      controls: all('.value-control input').map((input) => input.ariaValueText?.replace(/\s/g, ' ') ?? input.checked),
      tracks: all('.control-input[title]').map(({ title }) => title),
      removed: texts('.removed-control').join(),
      menu: texts('.change-menu button').filter((text) => text !== 'More…'),
      isBusy: all('.change-pending, .value-control[aria-busy=true]').length > 0,
    };
  });
}

const like = (pattern: RegExp): unknown => expect.stringMatching(pattern);
const SHOWN = like(/./);

function keys(...names: string[]): Action {
  return async (page) => {
    // The keys of a focused control would move that control.
    await page.locator('.diagram .view, .p-stage').focus();
    for (const name of names) await page.keyboard.press(name);
  };
}

const arrows = (count: number): string[] => Array<string>(count).fill('ArrowRight');
const click =
  (name: string): Action =>
  (page) =>
    page.getByRole('button', { name, exact: true }).first().click();
const toggle: Action = (page) => page.locator('.is-switch input').click();

function change(target: RegExp, entry: string): Action {
  return async (page) => {
    await keys('Shift+C')(page);
    await page.getByRole('menuitem', { name: target }).first().click();
    // At an ending, the group Now is the last one.
    await page.getByRole('menuitem', { name: entry, exact: true }).last().click();
  };
}

test('a control applies on top of the task, and each is one undo step', async () => {
  const { inBoth } = await openBoth('reply-lost-with-key');
  await inBoth(keys('End'), { rule: SHOWN, hint: SHOWN });
  const task = await inBoth(click('Lose the second reply'), { banner: 'Lose the second reply' });
  const both = await inBoth(toggle, { banner: 'Lose the second reply; Idempotency key off', steps: 9, rule: SHOWN });
  await inBoth(toggle, task);
  await inBoth(click('Undo'), both);
  await inBoth(click('Undo'), task);
  // Intended: only the editor has Redo.
  await inBoth(keys('Control+Shift+z'), task, both);
});

test('a change by hand keeps the rule and the controls, and Undo restores a what-if that was left', async () => {
  const { editor, player, inBoth } = await openBoth('reply-lost');
  await inBoth(keys(...arrows(12)), { step: 7, isAsking: true });
  const { rule, task } = await inBoth(keys('End'), { rule: SHOWN });
  await inBoth(keys('Home'), { step: 1 });
  // Intended: the player goes to the ending, and the editor keeps its step.
  const atStart = { step: 1, rule: '', task: [], controls: [], tracks: [] };
  const crashed = await inBoth(change(/^shop( at|$)/, 'Crash'), { banner: like(/shop crashes/), rule, task }, atStart);
  await inBoth(keys('End'), { ...crashed, controls: [SHOWN, false] });
  // Intended: only the player leaves a what-if with Escape or Next.
  await act(editor, keys('Escape'), crashed);
  for (const [leave, restore] of [
    [keys('Escape'), keys('Control+z')],
    [click('Back to the lesson'), click('Undo')],
  ] as const) {
    await act(player, leave, { banner: '', step: 1 });
    await act(player, restore, crashed);
  }
  await inBoth(toggle, { banner: `${crashed.banner}; Idempotency key on`, rule });
  await inBoth(change(/^shop( at|$)/, 'Restart'), { banner: like(/key.*restarts/), controls: [SHOWN, true] });
  await inBoth(toggle, { banner: like(/^the shop crashes[^;]*later$/), controls: [SHOWN, false] });
});

test('an answer allows the menu, and the task keeps its hint', async () => {
  const { inBoth } = await openBoth('raft-election');
  await inBoth(keys(...arrows(12)), { isAsking: true });
  await inBoth(keys('1', 'Shift+C'), { isAsking: false, menu: expect.arrayContaining([like(/^s4 at/)]) });
  await inBoth((page) => page.keyboard.press('Escape'), { menu: [] });
  const { hint } = await inBoth(keys('End'), { hint: like(/^Or click the lifelines/) });
  const first = await inBoth(change(/^s1( at|$)/, 'Crash'), { banner: like(/^s1 crashes/), rule: SHOWN, hint });
  await inBoth(change(/^s2( at|$)/, 'Crash'), { banner: like(/s2 crashes/), hint });
  await inBoth(keys('Home'), { step: 1, rule: '', hint });
  // Intended: the player goes to the ending, and the editor keeps its step.
  await inBoth(click('Undo'), first, { step: 1, rule: '' });
});

test('a control whose fault is removed says so, and the change stays', async () => {
  const { editor, player, inBoth } = await openBoth('two-generals');
  await inBoth(keys('End'), { rule: SHOWN });
  await inBoth((page) => page.getByRole('slider', { name: 'Lost message' }).fill('0'), { banner: 'Lost message 1' });
  const banner = 'the messenger “message 6: ack” is no longer lost';
  for (const page of [editor, player]) {
    await act(page, keys('Home'), { step: 1 });
    await act(page, change(/ from .* to /, 'Deliver'), { banner });
  }
  const { removed } = await inBoth(keys('End'), { banner, rule: SHOWN });
  expect(removed).toBe('“Lost message” is unavailable, because this what-if has removed its fault.');
});

test('Back opens an unread lesson at its start, and a finished one at its ending', async () => {
  const page = await openPlayer('reply-lost-with-key');
  await act(page, keys('Shift+Enter'), { step: 1, steps: 8, rule: '' });
  expect(await page.evaluate(() => [location.hash, localStorage.length])).toEqual(['#reply-lost/1', 0]);
  await act(page, keys('End', 'Enter', 'Shift+Enter'), { step: 1, steps: 8, rule: '' });
  await act(page, keys('End', 'Shift+Enter', '2', 'Enter', 'Enter', 'Shift+Enter'), {
    step: 8,
    rule: like(/^A timeout/),
  });
});

test('a slider follows its fault when an earlier fault is added', async () => {
  const page = await openPlayer('lease-expires');
  await keys('End', 'Home')(page);
  const { banner } = await act(page, change(/^node-2( at|$)/, 'Disconnect'), { banner: SHOWN });
  const slide: Action = () => page.getByRole('slider', { name: 'node-1 is paused for' }).fill('1');
  const { controls } = await act(page, slide, { banner: `${banner}; node-1 is paused for 2 s` });
  expect(controls[0]).toMatch(/^2 s\. (?!Cannot run)/);
});

test('the shop restarts before the retry, the key applies too, and Reset is one undo step', async () => {
  const { editor, player, inBoth } = await openBoth('reply-lost');
  const original = await inBoth(keys('End'), { rule: SHOWN, controls: [SHOWN, false] });
  await inBoth(keys('Home', ...arrows(3)), { step: 4 });
  // The reply is lost at 35 ms, and the retry arrives at 110 ms.
  const restart = 'the shop crashes at 36 ms, and restarts 5 ms later';
  for (const page of [editor, player]) {
    await act(page, change(/^shop( at|$)/, 'Crash and restart'), { banner: restart });
    expect(await page.getByRole('button', { name: 'Reset' }).count()).toBe(0);
  }
  await inBoth(keys('End'), { verdict: like(/^The shop crashes and restarts/), rule: original.rule });
  expect(await player.locator('.p-verdict').innerText()).toContain('twice');
  const both = await inBoth(toggle, { banner: `${restart}; Idempotency key on`, rule: original.rule });
  expect(await player.locator('.p-stage').textContent()).toMatch(/crashed\s*5.ms/);
  expect(await player.locator('.column-figure text', { hasText: 'alice pays 10' }).count()).toBe(1);
  for (const undo of [click('Undo'), keys('Control+z')]) {
    await inBoth(click('Reset'), original);
    await inBoth(undo, both);
  }
});

test('Disconnect moves no lane, and the node can then crash', async () => {
  const { editor, player, inBoth } = await openBoth('raft-election');
  await inBoth(keys('End'), { rule: SHOWN });
  await inBoth(change(/^s4( at|$)/, 'Disconnect'), { banner: SHOWN });
  for (const page of [editor, player]) {
    const heads = page.locator('.heads, .p-heads').getByText(/^s\d$/).filter({ visible: true });
    const order = await heads.evaluateAll((all) =>
      all.sort((a, b) => a.getBoundingClientRect().x - b.getBoundingClientRect().x).map((head) => head.textContent),
    );
    expect(order).toEqual(['s1', 's2', 's3', 's4', 's5']);
  }
  await inBoth(change(/^s4( at|$)/, 'Crash'), { banner: like(/^s4 crashes .*; a network partition separates s4/) });
});

test('a control that moves while a change is computed drops neither', async () => {
  const page = await openPlayer('reply-lost');
  await act(page, keys('End', 'Shift+C', 'End', 'Enter'), { menu: expect.arrayContaining(['Crash']) });
  const clickBoth: Action = () =>
    page.evaluate(() => {
      for (const selector of ['.change-menu button', '.is-switch input'])
        document.querySelector<HTMLElement>(selector)!.click();
    });
  const { controls } = await act(page, clickBoth, { banner: like(/^the shop crashes .*; Idempotency key on$/) });
  expect(controls[1]).toBe(true);
});

test('a control that cannot run says why, returns to its position, and keeps the change', async () => {
  const page = await openPlayer('reply-lost');
  await keys('End')(page);
  const crashed = await act(page, change(/^shop( at|$)/, 'Crash'), { banner: SHOWN });
  await page.evaluate(() => {
    Worker.prototype.postMessage = function refuse(this: Worker) {
      this.dispatchEvent(new MessageEvent('message', { data: { refusal: 'the run is too long' } }));
    };
  });
  await act(page, toggle, crashed);
  expect(await page.getByRole('alert').innerText()).toBe('This what-if cannot run: the run is too long.');
});

test('on a phone, a changed run gets the height that its rule and its task leave', async () => {
  const page = await openPlayer('raft-election', { width: 390, height: 750 });
  const boxOf = async (selector: string) => (await page.locator(selector).boundingBox())!;
  await act(page, keys('End'), { rule: SHOWN });
  const before = await boxOf('.p-side');
  await act(page, change(/^s4( at|$)/, 'Crash'), { banner: SHOWN, rule: SHOWN });
  const [side, task] = [await boxOf('.p-side'), await boxOf('.experiments')];
  expect(side.height).toBeLessThan(before.height - 50);
  expect(task.y + task.height).toBeLessThanOrEqual(side.y + side.height);
  const [stage, crash] = [await boxOf('.p-stage'), await boxOf('.p-stage > svg >> text="crashed"')];
  expect([crash.y > stage.y, crash.y + crash.height <= stage.y + stage.height]).toEqual([true, true]);
  await act(page, click('Undo'), { banner: '' });
  expect(await boxOf('.p-side')).toEqual(before);
});

test('a drag in the sequence diagram moves an operation, and opens no menu', async () => {
  const page = await newPage(LAPTOP);
  await connectView(page, site, (await lessonWindow('isolation-write-skew', 'ch7')).window);
  await page.locator('.introduction').waitFor();
  await act(page, keys('End', 'i'), { rule: SHOWN });
  await page.locator('.seq-head').first().waitFor();
  const { x, first, last } = await page.locator('fl-sequence-view').evaluate((view: SequenceView) => {
    view.shadowRoot!.querySelector('.scroller')!.scrollTop = 0;
    const { diagram, boxes, lanes } = view.layout!;
    const ben = diagram.heads.findIndex(({ name }) => name[0] === 'ben');
    const request = boxes[diagram.rows.findIndex((row) => row.is === 'arrow' && row.from === ben)]!;
    const tail = view.toClient(lanes.xOf(ben), (request.top + request.bottom) / 2);
    return { x: tail.x, first: tail.y, last: view.toClient(0, boxes.at(-1)!.bottom).y };
  });
  const drag = async (): Promise<void> => {
    await page.mouse.move(x, first);
    await page.mouse.down();
    await page.mouse.move(x, last, { steps: 4 });
  };
  await drag();
  await page.keyboard.press('Escape');
  await act(page, () => page.mouse.up(), { banner: '', menu: [] });
  await drag();
  const [, ms] = /^begins at (\d+).ms, .* later$/.exec((await page.locator('.drag-sheet').textContent())!)!;
  const banner = like(new RegExp(`^ben’s read at ${ms} ms`));
  await act(page, () => page.mouse.up(), { banner, verdict: SHOWN, menu: [] });
  // ben now reads after anna's commit.
  await expect.poll(() => page.locator('fl-sequence-view').getByText('update ben').count()).toBe(0);
});
