import { describe, expect, test } from 'vitest';
import { KIND } from '../../../src/kernel/event';
import type { EventDetails } from '../../../src/kernel/event';
import { MODELS } from '../../../src/models/registry';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { runScenario } from '../../../src/scenario/run/run';
import { createPendingIndex } from '../../../src/trace/labels/pending';
import type { Trace } from '../../../src/trace/trace';
import { bundledFiles } from '../../bundled';
import { LOST_REPLY, traceOfSteps } from '../traces';
import type { Step } from '../traces';

function bundled(id: string): Trace {
  return runScenario(parseScenario(bundledFiles(`/${id}.scenario.yaml`)[0]!.text, MODELS).scenario!).trace;
}
function pendingIndexOf(trace: Trace) {
  const pending = createPendingIndex(trace);
  while (!pending.update(100));
  return pending;
}

test('lists in-flight messages and pending timers', () => {
  const pending = pendingIndexOf(traceOfSteps(LOST_REPLY));
  expect(pending.at(2, 9)).toEqual({ messages: [], timers: [], cuts: [], disks: [], messageCount: 0, timerCount: 0 });
  expect(pending.at(4, 9)).toMatchObject({
    messages: [{ send: 3, from: 'alice', to: 'shop', type: 'Charge', end: 5, arrives: true }],
    timers: [{ set: 4, node: 'alice', name: 'timeout', dueUs: 101_000 }],
  });
  expect(pending.at(7, 9).messages).toMatchObject([{ type: 'Reply', arrives: false }]);
  expect(pending.at(8, 9)).toMatchObject({ messageCount: 0, timerCount: 1 });
});

test('lists partitions until they heal', () => {
  const cut = { node: 'a', groups: [['a'], ['b', 'c']] } as const;
  const pending = pendingIndexOf(
    traceOfSteps([
      { t: 0, ...cut, kind: 'partition' },
      { t: 1, node: 'a', kind: 'partition', from: ['c'], to: ['a'] },
      { t: 2, ...cut, kind: 'heal', cause: 0 },
    ]),
  );
  const [first, second] = [
    { start: 0, sides: 'a | b, c', end: 2 },
    { start: 1, sides: 'c → a', end: -1 },
  ];
  expect([0, 1, 2].map((step) => pending.at(step, 9).cuts)).toEqual([[first], [first, second], [second]]);
});

/** Reference implementation: returns the sends and timers that started by `step` and have not ended. */
function openAt(trace: Trace, step: number): number[] {
  const open = new Set<number>();
  for (let i = 0; i <= step; i++) {
    const kind = trace.kind[i];
    if ((kind === KIND.send && trace.partner[i]! >= 0) || kind === KIND['timer-set']) open.add(i);
    for (const start of [...open]) {
      const ends = trace.partner[start] === i;
      const lostInCrash =
        kind === KIND.crash && trace.node[i] === trace.node[start] && trace.kind[start] === KIND['timer-set'];
      if (ends || lostInCrash) open.delete(start);
    }
  }
  return [...open].sort((a, b) => a - b);
}

test.each(['raft-failover', 'reply-lost', 'paxos-stable-storage', 'raft-disruptive-server'])(
  '%s: matches the reference implementation at every step',
  (id) => {
    const trace = bundled(id);
    const pending = pendingIndexOf(trace);
    for (let step = -1; step < trace.length; step += Math.max(1, Math.floor(trace.length / 150))) {
      const { messages, timers, messageCount, timerCount } = pending.at(step, Infinity);
      expect([...messages.map(({ send }) => send), ...timers.map(({ set }) => set)].sort((a, b) => a - b)).toEqual(
        openAt(trace, step),
      );
      expect([messageCount, timerCount]).toEqual([messages.length, timers.length]);
    }
  },
);

test('gives the same result from checkpoints in a long trace', () => {
  const steps: Step[] = [];
  for (let n = 0; n < 3000; n++) {
    steps.push({ t: n, node: 'a', kind: 'send', msg: n, to: 'b', type: 'm', body: {} });
    if (n >= 40)
      steps.push({
        t: n,
        node: 'b',
        kind: 'deliver',
        cause: n < 80 ? n - 40 : 40 + 2 * (n - 80),
        msg: n - 40,
        from: 'a',
        type: 'm',
      });
  }
  const trace = traceOfSteps(steps);
  const pending = pendingIndexOf(trace);
  for (const step of [0, 39, 1023, 1024, 2047, 4096, 5001])
    expect(pending.at(step, Infinity).messages.map(({ send }) => send)).toEqual(openAt(trace, step));
  expect(pending.at(5000, 10).messages).toHaveLength(10);
  expect(pending.at(5000, 10).messageCount).toBeGreaterThan(30);
});

describe('disks', () => {
  const disk = (
    op: EventDetails['disk']['op'],
    file: string,
    extra: { to?: string; durable?: boolean } = {},
  ): Step => ({
    t: 0,
    node: 'a',
    kind: 'disk',
    op,
    file,
    durable: op === 'sync',
    ...extra,
  });
  const files = (steps: Step[], step = steps.length - 1) =>
    pendingIndexOf(traceOfSteps(steps))
      .at(step, 9)
      .disks.flatMap((each) =>
        each.files.map(
          ({ file, synced, deleted }) => `${file}${deleted ? ' deleted' : ''}${synced ? '' : ' unsynced'}`,
        ),
      );

  test('list written files and whether they are synced', () => {
    const steps = [disk('write', 'log'), disk('sync', 'log'), disk('write', 'log'), disk('write', 'tmp')];
    expect([0, 1, 2, 3].map((step) => files(steps, step))).toEqual([
      ['log unsynced'],
      ['log'],
      ['log unsynced'],
      ['log unsynced', 'tmp unsynced'],
    ]);
    expect(files([...steps, disk('sync', '*')])).toEqual(['log', 'tmp']);
  });
  test('drop unsynced files on power loss', () => {
    expect(
      files([
        disk('write', 'log'),
        disk('sync', 'log'),
        disk('write', 'log'),
        disk('write', 'tmp'),
        disk('lose', 'log'),
        disk('lose', 'tmp'),
      ]),
    ).toEqual(['log']);
  });
  test('treat renames and deletions as unsynced until a sync', () => {
    expect(files([disk('write', 'tmp'), disk('sync', 'tmp'), disk('rename', 'tmp', { to: 'log' })])).toEqual([
      'log unsynced',
      'tmp deleted unsynced',
    ]);
    expect(files([disk('write', 'tmp'), disk('rename', 'tmp', { to: 'log' }), disk('sync', 'log')])).toEqual(['log']);
    expect(files([disk('write', 'log', { durable: true }), disk('delete', 'log')])).toEqual(['log deleted unsynced']);
  });
  test('list the synced files of a bundled scenario', () => {
    const trace = bundled('paxos-stable-storage');
    const { disks } = pendingIndexOf(trace).at(trace.length, 9);
    expect(disks.map(({ node }) => node)).toEqual(['a1', 'a2', 'a3']);
    expect(disks.every(({ files: all }) => all.every(({ synced }) => synced))).toBe(true);
  });
});
