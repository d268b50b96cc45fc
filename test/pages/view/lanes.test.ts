// @module-tag slow
/** Hiding and moving lanes, folding repeated exchanges, the three spacings, and labels at the edge of the window. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { KIND } from '../../../src/kernel/event';
import type { EventDetail, EventKind } from '../../../src/kernel/event';
import { MODELS } from '../../../src/models/registry';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { runScenario } from '../../../src/scenario/run/run';
import { createTraceBuilder } from '../../../src/trace/builder';
import type { Trace } from '../../../src/trace/trace';
import { sharedStage } from '../harness';
import type { Stage, View } from '../harness';

let stage: Stage;
beforeAll(async () => {
  stage = await sharedStage();
});
afterAll(() => stage?.close());

/** Heartbeats between three nodes, then a crash, and a violation after a long idle period. */
function heartbeats(): Trace {
  const names = ['n0', 'n1', 'n2'];
  const build = createTraceBuilder({ title: 'Heartbeats', nodes: names.map((id) => ({ id, role: 'node' })) });
  const add = (t: number, node: number, kind: EventKind, detail: object, cause = -1): number =>
    build.add(t, node, KIND[kind], cause, detail as EventDetail);
  let msg = 0;
  const round = (t: number): void => {
    const sent = [1, 2].map((to) => ({
      id: ++msg,
      to,
      i: add(t, 0, 'send', { msg, to: names[to]!, type: 'Beat', body: {} }),
    }));
    for (const { id, to, i } of sent) add(t + 5_000, to, 'deliver', { msg: id, from: 'n0', type: 'Beat' }, i);
  };
  for (let k = 0; k < 20; k++) round(k * 20_000);
  const crash = add(450_000, 1, 'crash', {});
  add(460_000, 1, 'restart', {}, crash);
  const slow = add(470_000, 0, 'send', { msg: ++msg, to: 'n2', type: 'Copy', body: {} });
  for (let k = 0; k < 60; k++) add(480_000 + k * 1000, 1, 'state', { set: { k } });
  add(560_000, 2, 'deliver', { msg, from: 'n0', type: 'Copy' }, slow);
  add(60_000_000, 1, 'violation', { invariant: 'beats', events: [] });
  return build.trace;
}

const heads = (view: View): Promise<string[]> => view.page.locator('.head:visible .name').allInnerTexts();
const expectAnnouncement = (view: View, text: RegExp): Promise<unknown> =>
  expect.poll(() => view.page.locator('[aria-live]').first().innerText()).toMatch(text);

test('hides, shows and moves lanes with keys and mouse, and keeps them after a reload', async () => {
  const view = await stage.open({ scene: 'everything', height: 800 });
  const { page } = view;
  const [first, second, third, fourth] = await heads(view);
  await page.locator('.head:visible').nth(2).focus();
  await page.keyboard.press('ControlOrMeta+Shift+ArrowLeft');
  await expect.poll(() => heads(view)).toEqual([first, third, second, fourth]);
  await expectAnnouncement(view, /is number 2 of 4/);
  await expect.poll(() => page.evaluate(() => (document.activeElement as HTMLElement).dataset['node'])).toBe('node-2');
  expect(JSON.parse((await page.locator('.head:focus').getAttribute('data-vscode-context'))!)).toMatchObject({
    webviewSection: 'lane',
    node: 'node-2',
    preventDefaultContextMenuItems: true,
  });
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('h');
  await expect.poll(() => heads(view)).toEqual([third, second, fourth]);
  await expectAnnouncement(view, /The lifeline of alice is hidden/);
  expect(await page.locator('.picture .label.away').first().textContent()).toContain('alice');
  expect(await view.axe()).toEqual([]);

  const box = (await page.locator('.head:visible').nth(2).boundingBox())!;
  await page.mouse.move(box.x + box.width / 2, box.y + 20);
  await page.mouse.down();
  await page.mouse.move(box.x - box.width, box.y + 20, { steps: 4 });
  await page.locator('.drop-mark:visible').waitFor();
  await view.screenshot('lanes-dragged');
  await page.mouse.up();
  await expect.poll(() => heads(view)).toEqual([third, fourth, second]);

  await view.show('Event list');
  await page.locator('.hidden-line').waitFor();
  expect(await page.locator('.hidden-line').innerText()).toMatch(/of 73 events are hidden/);
  await view.show('Diagram');
  // Saving the view state is throttled.
  await expect.poll(() => page.evaluate(() => sessionStorage.getItem('state'))).toContain('"hiddenLanes":["alice"]');
  await page.reload();
  await page.locator('.head:visible').first().waitFor();
  await expect.poll(() => heads(view)).toEqual([third, fourth, second]);
  await page.click('.hidden-lanes');
  await expect.poll(() => heads(view)).toEqual([first, third, fourth, second]);
  await page.evaluate(() => window.fakeHost.send({ type: 'command', command: 'hideLane', node: 'node-3' }));
  await expect.poll(async () => (await heads(view)).length).toBe(3);
  await page.evaluate(() => window.fakeHost.send({ type: 'command', command: 'orderLanes' }));
  await expectAnnouncement(view, /order/);
  await page.evaluate(() => window.fakeHost.send({ type: 'command', command: 'resetLanes' }));
  await page.evaluate(() => window.fakeHost.send({ type: 'command', command: 'showAllLanes' }));
  await expect.poll(() => heads(view)).toEqual([first, second, third, fourth]);
  expect(await view.errors()).toEqual([]);
  await view.close();
});

test('expands a shared lane and collapses it again, with the same steps', async () => {
  const text = `faultline: 1
title: Paxos
model: paxos
nodes: { proposer: [p1], acceptor: [a1, a2, a3], learner: [l1] }
params: { syncTime: 30ms }
network: { latency: 10ms }
workload: [{ at: 0ms, client: p1, op: propose, args: { value: red } }]
until: 55ms`;
  const trace = runScenario(parseScenario(text, MODELS).scenario!).trace;
  const view = await stage.open({ trace, query: '&story', first: true });
  const { page } = view;
  const [shared, expanded] = [
    ['p1', 'a1, a2, a3'],
    ['p1', 'a1', 'a2', 'a3'],
  ];
  await expect.poll(() => heads(view)).toEqual(shared);
  const position = await page.locator('.where').innerText();
  expect(await page.locator('.hidden-lanes:visible').count()).toBe(0);
  expect(await view.axe()).toEqual([]);

  await page.getByRole('button', { name: /a1, a2 and a3 do the same/ }).click();
  await expect.poll(() => heads(view)).toEqual(expanded);
  await expectAnnouncement(view, /a1, a2 and a3 have their own lifelines/);
  expect(await page.locator('.where').innerText()).toBe(position);
  await view.screenshot('lanes-expanded');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Enter');
  await expect.poll(() => heads(view)).toEqual(shared);
  await expect.poll(() => page.locator('.head:focus').getAttribute('data-node')).toBe('a1');

  await page.keyboard.press('h');
  await expect.poll(() => page.locator('.hidden-lanes').innerText()).toBe('+3 hidden');
  await page.click('.hidden-lanes');
  await expect.poll(() => heads(view)).toEqual(shared);
  await page.keyboard.press('y');
  await expect.poll(async () => (await heads(view)).length).toBe(5);
  expect(await view.errors()).toEqual([]);
  await view.close();
});

test('folds repeated exchanges, labels messages that leave the window, zooms and cycles through the spacings', async () => {
  const view = await stage.open({ trace: heartbeats(), width: 1300, height: 700 });
  const { page } = view;
  const fold = page.locator('.picture .label.folded:visible');
  expect(await fold.textContent()).toBe('▸ Beat: 20 rounds, 40 messages, 385 ms');
  await page.keyboard.press('ArrowDown');
  await expect.poll(() => view.step()).toBe(80);
  await page.keyboard.press('ArrowUp');
  await expectAnnouncement(view, /Folded, Beat: 20 rounds/);
  await page.keyboard.press('Enter');
  await expect.poll(() => fold.count()).toBe(0);
  await page.keyboard.press('f');
  await expect.poll(() => fold.count()).toBe(1);
  const box = (await fold.boundingBox())!;
  await page.mouse.click(box.x + 20, box.y + box.height / 2);
  await expect.poll(() => fold.count()).toBe(0);
  await page.keyboard.press('f');

  // The message Copy arrives below the window; its label links to the delivery.
  await page.locator('.edge-chip:visible').waitFor();
  await expect.poll(() => page.locator('.edge-chip:visible').innerText()).toBe('→ n2: Copy, 90 ms later');
  expect(await view.axe()).toEqual([]);
  await page.locator('.edge-chip:visible').focus();
  await page.keyboard.press('Enter');
  await expect.poll(() => view.step()).toBe(143);
  await expect.poll(() => page.locator('.edge-chip:visible').innerText()).toBe('from n0: Copy, 90 ms earlier');

  const rowPx = async (): Promise<number> =>
    page.evaluate(() => Number(JSON.parse(sessionStorage.getItem('state') ?? '{}')['rowPx']));
  await page.keyboard.press('-');
  await expect.poll(rowPx).toBe(20);
  for (const _ of [1, 2, 3, 4]) await page.keyboard.press('+');
  await expect.poll(rowPx).toBe(60);
  await page.keyboard.press('0');
  await expect.poll(rowPx).toBe(28);

  await page.keyboard.press('t');
  await expectAnnouncement(view, /^To scale/);
  await page.keyboard.press('t');
  await expectAnnouncement(view, /^Compressed/);
  await page.keyboard.press('End');
  await expect.poll(() => page.locator('.picture .time.cut:visible').allTextContents()).toContain('⋯ 59.4 s');
  expect(await page.locator('.picture .break:visible').count()).toBeGreaterThan(0);
  await view.screenshot('compressed');
  await page.keyboard.press('t');
  await expectAnnouncement(view, /^Even/);
  expect(await view.errors()).toEqual([]);
  await view.close();
});

test('shortens common prefixes of lane names, and keeps the current event visible when lanes move', async () => {
  const names = Array.from({ length: 20 }, (_, k) => `42795@storeThread[worker-${k + 10},5,main]`);
  const build = createTraceBuilder({ title: 'Threads', nodes: names.map((id) => ({ id })) });
  // The first node sends only to the last, so reordering moves it there.
  for (let k = 0; k < 40; k++) {
    const sent = build.add(k * 2000, 0, KIND.send, -1, {
      msg: k,
      to: names[19]!,
      type: 'Job',
      body: {},
    } as EventDetail);
    build.add(k * 2000 + 1000, 19, KIND.deliver, sent, { msg: k, from: names[0]!, type: 'Job' } as EventDetail);
  }
  for (let k = 1; k < 19; k++) build.add(90_000 + k, k, KIND.note, -1, { text: 'idle' } as EventDetail);
  const view = await stage.open({ trace: build.trace, width: 1000, height: 600 });
  const { page } = view;
  expect((await heads(view)).slice(0, 2)).toEqual(['…worker-10,5,main]', '…worker-11,5,main]']);
  const isCurrentVisible = (): Promise<boolean> =>
    page.evaluate(() => {
      const spot = document.querySelector('.highlight.spot')!.getBoundingClientRect();
      const window = document.querySelector('.view')!.getBoundingClientRect();
      return (
        spot.left > window.left && spot.right < window.right && spot.top > window.top && spot.bottom < window.bottom
      );
    });
  await page.focus('.view');
  for (const command of ['orderLanes', 'toggleTimeDirection', 'resetLanes', 'toggleTimeDirection'] as const) {
    await page.evaluate((each) => window.fakeHost.send({ type: 'command', command: each }), command);
    await view.nextFrames();
    expect([command, await isCurrentVisible()]).toEqual([command, true]);
    await view.screenshot(`threads-${command}`);
  }
  // A label that names an off-screen receiver is shortened in the same way.
  await page.keyboard.press('f');
  await expect
    .poll(() => page.locator('.picture .label.type').allTextContents())
    .toContainEqual(expect.stringContaining('Job → …worker-29'));
  await view.screenshot('threads-unfolded');
  expect(await view.errors()).toEqual([]);
  await view.close();
});

test('an icon truncates no name in a wide font', async () => {
  const nodes = ['alice', 'bob', 'warehouse', 'payments', 'sweeper'].map((id) => ({ id, role: 'service' }));
  const build = createTraceBuilder({ title: 'Seats', nodes });
  for (const [k, { id }] of nodes.slice(1).entries()) {
    const sent = build.add(k * 2000, 0, KIND.send, -1, { msg: k, to: id, type: 'Job', body: {} } as EventDetail);
    build.add(k * 2000 + 1000, k + 1, KIND.deliver, sent, { msg: k, from: 'alice', type: 'Job' } as EventDetail);
  }
  const view = await stage.open({ trace: build.trace, width: 500, height: 600 });
  await view.page.evaluate(() => document.body.style.setProperty('--vscode-font-family', 'DejaVu Sans, Verdana'));
  const truncated = (): Promise<unknown> =>
    view.page
      .locator('.head .name')
      .evaluateAll((names) =>
        names.filter((name) => name.scrollWidth > name.clientWidth).map((name) => name.textContent),
      );
  await view.nextFrames();
  await view.screenshot('wide-names');
  await expect.poll(truncated, { timeout: 10_000 }).toEqual([]);
  await view.close();
});
