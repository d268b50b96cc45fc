// @module-tag slow
/** The order of changes, their undo steps and the banner, with the real extension in a fake window. */
import { expect, test } from 'vitest';
import type { HostMessage, Requests, ViewMessage } from '../../src/rpc/messages';
import type { Gesture } from '../../src/scenario/edit/gesture';
import { lessonWindow } from './lesson-window';

const UNDO: ViewMessage = { type: 'whatIf', what: 'undo' };
const offer = (gesture: Gesture): ViewMessage => ({ type: 'applyOffer', offer: { gesture } });
const crash = (node: string, ms: number): ViewMessage => offer({ do: 'crash', node, atUs: ms * 1_000 });

async function open(id: string) {
  const lesson = await lessonWindow(id);
  const page = lesson.page();
  const received: HostMessage[] = [];
  const receive = page.receive.bind(page);
  page.receive = (message) => {
    received.push(message);
    if (message.type !== 'response') receive(message);
  };
  return {
    window: lesson.window,
    received,
    words: () => received.findLast((message) => message.type === 'whatIf')?.state.words,
    /** Sends all messages before the host has handled the first. */
    send: (...messages: ViewMessage[]) =>
      lesson.settled(messages.forEach((message) => lesson.window.tabs.tabs[0]!.panel!.received.fire(message))),
    async request<K extends keyof Requests>(method: K, args: Requests[K]['args']): Promise<Requests[K]['result']> {
      await lesson.send({ type: 'request', id: -1, method, args } as ViewMessage);
      return received.filter((message) => message.type === 'response').findLast(({ id }) => id === -1)!
        .result as Requests[K]['result'];
    },
  };
}

test('fast clicks lose no change, and the run is outdated until the last one is shown', async () => {
  const { send, words, received } = await open('raft-election');
  await send(
    crash('s1', 10),
    crash('s2', 20),
    crash('s3', 30),
    UNDO,
    offer({ do: 'restart', node: 's1', atUs: 50_000 }),
  );
  expect(words()).toBe('s1 crashes at 10 ms, and restarts 40 ms later; s2 crashes at 20 ms');
  expect(received.filter(({ type }) => type === 'changePending')).toMatchObject([
    { isPending: true },
    { isPending: false, run: received.findLast((message) => message.type === 'open')!.run },
  ]);
});

test('a double click on a task’s button ends only its experiment', async () => {
  const { send, words } = await open('raft-election');
  const end: ViewMessage = { type: 'whatIf', what: 'endExperiment' };
  await send(crash('s5', 10), { type: 'showExperiment', experiment: { of: 'task', index: 0 } });
  expect(words()).toBe('Crash s1 and s2');
  await send(end, end);
  expect(words()).toBe('s5 crashes at 10 ms');
});

test('after a fault, turning a switch on and off are two undo steps', async () => {
  const { send, words, request } = await open('reply-lost');
  await send(crash('shop', 500));
  const fault = 'the shop crashes at 500 ms';
  for (const position of [1, 0]) {
    const { key, controls, positions } = (await request('controls', { run: 0 }))!;
    const control = controls.findIndex(({ isSwitch }) => isSwitch);
    await request('setControl', { key, control, positions: positions.with(control, position) });
  }
  for (const expected of [fault, `${fault}; Idempotency key on`, fault, '']) {
    expect(words()).toBe(expected);
    await send(UNDO);
  }
});

test('Undo passes a Reset like any other step, until its line is closed', async () => {
  const { send, words } = await open('raft-election');
  const reset: ViewMessage = { type: 'whatIf', what: 'reset' };
  await send(crash('s1', 10), crash('s2', 20), reset, crash('s3', 30));
  for (const expected of ['s3 crashes at 30 ms', '', 's1 crashes at 10 ms; s2 crashes at 20 ms']) {
    expect(words()).toBe(expected);
    await send(UNDO);
  }
  await send(reset);
  await send({ type: 'whatIf', what: 'dismissReset' }, UNDO);
  expect(words()).toBe('');
});

test('More… names the node and the time of its menu', async () => {
  const { send, received, window } = await open('raft-election');
  await send(crash('s5', 10));
  const { run } = received.findLast((message) => message.type === 'open')!;
  const titles: unknown[] = [];
  window.pickItem = (_, title) => void titles.push(title);
  await send({ type: 'moreChanges', run, target: { node: 's1', when: { atUs: 200_000 } } });
  expect(titles).toEqual(['Change s1 at 200 ms']);
});
