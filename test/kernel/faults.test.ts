import { describe, expect, it } from 'vitest';
import type { FaultSpec } from '../../src/kernel/api/spec';
import { createWorld, runToEnd, worldView } from '../../src/kernel/world';
import { eventsOf, modelOf, pick, play, specOf } from './models';
import type { Act } from './models';

const send = (to: string, ...acts: Act[]): Act => ({ act: 'send', to, type: 'x', acts });
const timer = (name: string, us: number, ...acts: Act[]): Act => ({ act: 'timer', name, us, acts });
const note: Act = { act: 'note' };
const set = (kept: number, lost: number): Act => ({ act: 'set', set: { kept, lost } });
const outcomes = (world: ReturnType<typeof play>): unknown =>
  pick(world, ['deliver', 'lose'], ['t', 'kind', 'msg', 'reason', 'arrived']);

describe('crash', () => {
  const faults: FaultSpec[] = [{ kind: 'crash', node: 'b', atUs: 50_000, restartUs: 80_000 }];

  it('clears volatile state and timers, keeps stable fields and records the state on restart', () => {
    const world = play([[0, 'b', set(7, 8), timer('p', 60_000, note), timer('q', 40_000, note)]], { faults });
    expect(pick(world, ['timer', 'note', 'crash', 'restart'], ['t', 'kind', 'name', 'text'])).toEqual([
      { t: 40_000, kind: 'timer', name: 'q' },
      { t: 40_000, kind: 'note', text: 'noted' },
      { t: 50_000, kind: 'crash' },
      { t: 80_000, kind: 'restart' },
      { t: 80_000, kind: 'note', text: 'restarted' },
    ]);
    const events = eventsOf(world);
    const crash = events.findIndex(({ kind }) => kind === 'crash');
    const restart = events.findIndex(({ kind }) => kind === 'restart');
    expect(events[crash]).toMatchObject({ cause: -1, partner: restart });
    expect(events[restart]).toMatchObject({ cause: crash, partner: crash });
    expect(events[restart + 1]).toMatchObject({
      kind: 'state',
      cause: restart,
      role: 'node',
      label: 'node',
      set: { kept: 7, lost: 0, op: 0, timers: {}, seen: [] },
    });
    expect(events[restart + 2]).toMatchObject({ kind: 'note', cause: restart });
  });

  it('loses messages that arrive while the node is down, but not after the restart', () => {
    const world = play(
      [
        [30_000, 'a', send('b')],
        [40_000, 'a', send('b')],
        [70_000, 'a', send('b')],
      ],
      { faults },
    );
    expect(outcomes(world)).toEqual([
      { t: 40_000, kind: 'deliver', msg: 1 },
      // A crash takes effect before a delivery at the same time.
      { t: 50_000, kind: 'lose', msg: 2, reason: 'receiver-down' },
      // So does a restart.
      { t: 80_000, kind: 'deliver', msg: 3 },
    ]);
  });

  it('skips operations with a note while the node is down, and leaves pending ones pending', () => {
    const world = play(
      [
        [10_000, 'b'],
        [60_000, 'b', { act: 'return' }],
        [90_000, 'b', { act: 'return' }],
      ],
      { faults },
    );
    expect(pick(world, ['invoke', 'return', 'note'], ['t', 'kind', 'op', 'text', 'node'])).toEqual([
      { t: 10_000, kind: 'invoke', op: 1, node: 1 },
      { t: 60_000, kind: 'note', text: 'do is not invoked: b is down', node: 1 },
      { t: 80_000, kind: 'note', text: 'restarted', node: 1 },
      { t: 90_000, kind: 'invoke', op: 2, node: 1 },
      { t: 90_000, kind: 'return', op: 2, node: 1 },
    ]);
    expect(worldView(world).operations.map(({ status }) => status)).toEqual([undefined, 'ok']);
  });

  it('is permanent without a restart, and later crashes and pauses are ignored', () => {
    const world = play([[90_000, 'a', send('b')]], {
      faults: [
        { kind: 'crash', node: 'b', atUs: 1 },
        { kind: 'crash', node: 'b', atUs: 2, restartUs: 3 },
        { kind: 'pause', node: 'b', atUs: 4, forUs: 5 },
      ],
    });
    expect(pick(world, ['crash', 'restart', 'pause', 'resume', 'lose'], ['t', 'kind'])).toEqual([
      { t: 1, kind: 'crash' },
      { t: 100_000, kind: 'lose' },
    ]);
    expect(worldView(world).nodes.map(({ up }) => up)).toEqual([true, false, true]);
  });

  it('runs onStart on restart if the process has no onRestart', () => {
    const model = modelOf({ init: () => ({}), onStart: (ctx) => ctx.note('begins') });
    const world = createWorld(specOf(model, { faults }));
    runToEnd(world);
    expect(pick(world, ['note'], ['t', 'node'])).toEqual([
      { t: 0, node: 0 },
      { t: 0, node: 1 },
      { t: 0, node: 2 },
      { t: 80_000, node: 1 },
    ]);
  });

  it('at time 0 takes effect before any handler runs', () => {
    const model = modelOf({
      init: () => ({}),
      onStart: (ctx) => ctx.note('begins'),
      onRestart: (ctx) => ctx.note('restarts'),
    });
    const world = createWorld(specOf(model, { faults: [{ kind: 'crash', node: 'a', atUs: 0, restartUs: 9 }] }));
    runToEnd(world);
    expect(pick(world, ['note'], ['t', 'node', 'text'])).toEqual([
      { t: 0, node: 1, text: 'begins' },
      { t: 0, node: 2, text: 'begins' },
      { t: 9, node: 0, text: 'restarts' },
    ]);
  });

  it('at time 0 defers setUp, which runs only once', () => {
    const model = modelOf({
      init: () => ({}),
      setUp: (ctx) => ctx.note('is set up'),
      onStart: (ctx) => ctx.note('begins'),
      onRestart: (ctx) => ctx.note('restarts'),
    });
    const world = createWorld(
      specOf(model, {
        faults: [
          { kind: 'crash', node: 'a', atUs: 0, restartUs: 9 },
          { kind: 'crash', node: 'a', atUs: 20, restartUs: 29 },
        ],
      }),
    );
    runToEnd(world);
    const notesOf = (index: number): unknown[] =>
      pick(world, ['note'], ['node', 'text'])
        .filter(({ node }) => node === index)
        .map(({ text }) => text);
    expect([notesOf(0), notesOf(1)]).toEqual([
      ['is set up', 'restarts', 'restarts'],
      ['is set up', 'begins'],
    ]);
  });
});

describe('pause', () => {
  const faults: FaultSpec[] = [{ kind: 'pause', node: 'b', atUs: 20_000, forUs: 30_000 }];

  it('queues messages, timers and operations in order while clocks keep running', () => {
    const world = play(
      [
        [0, 'b', timer('p', 25_000, { act: 'clock', clock: 'monotonic' })],
        [12_000, 'a', send('b')],
        [14_000, 'c', send('b')],
        [30_000, 'b'],
        [40_000, 'a', send('b')],
      ],
      { faults },
    );
    expect(
      pick(
        world,
        ['pause', 'resume', 'deliver', 'timer', 'invoke', 'clock'],
        ['t', 'kind', 'msg', 'arrived', 'reading'],
      ).slice(1),
    ).toEqual([
      { t: 12_000, kind: 'invoke' },
      { t: 14_000, kind: 'invoke' },
      { t: 20_000, kind: 'pause' },
      { t: 40_000, kind: 'invoke' },
      { t: 50_000, kind: 'resume' },
      { t: 50_000, kind: 'deliver', msg: 1, arrived: 22_000 },
      { t: 50_000, kind: 'deliver', msg: 2, arrived: 24_000 },
      { t: 50_000, kind: 'timer' },
      { t: 50_000, kind: 'clock', reading: 50_000 },
      { t: 50_000, kind: 'invoke' },
      // This message arrives exactly at the resume, so it follows the queued ones and has no `arrived`.
      { t: 50_000, kind: 'deliver', msg: 3 },
    ]);
  });

  it.each<[string, FaultSpec[]]>([
    ['one pause', faults],
    ['two adjacent pauses', [...faults, { kind: 'pause', node: 'b', atUs: 50_000, forUs: 5_000 }]],
  ])('keeps the order of held operations and those that are due at the resume: %s', (_, pauses) => {
    const world = play(
      [30_000, 40_000, 50_000, 50_000].map((atUs, k) => [atUs, 'b', timer(`t${k}`, 1)]),
      { faults: pauses },
    );
    expect(pick(world, ['timer'], ['name'])).toEqual(['t0', 't1', 't2', 't3'].map((name) => ({ name })));
  });

  it('does not postpone an operation for a held message or for another client, so stored hashes stay', () => {
    const world = play(
      [
        [12_000, 'a', send('b')],
        [30_000, 'c'],
        [50_000, 'b'],
      ],
      { faults: [...faults, { kind: 'pause', node: 'c', atUs: 20_000, forUs: 30_000 }] },
    );
    expect(pick(world, ['invoke', 'deliver'], ['kind', 'node']).slice(1)).toEqual([
      { kind: 'invoke', node: 1 },
      { kind: 'deliver', node: 1 },
      { kind: 'invoke', node: 2 },
    ]);
  });

  it('is extended by an overlapping pause', () => {
    const world = play([], {
      faults: [
        ...faults,
        { kind: 'pause', node: 'b', atUs: 30_000, forUs: 40_000 },
        { kind: 'pause', node: 'b', atUs: 31_000, forUs: 1_000 },
      ],
    });
    const events = eventsOf(world);
    expect(events.slice(3)).toMatchObject([
      { kind: 'pause', t: 20_000, partner: 4 },
      { kind: 'resume', t: 70_000, cause: 3, partner: 3 },
    ]);
    expect(events.length).toBe(5);
  });

  it('loses the queued input if the node crashes', () => {
    const world = play(
      [
        [15_000, 'a', send('b')],
        [30_000, 'b'],
        [0, 'b', timer('p', 25_000, note)],
      ],
      {
        faults: [...faults, { kind: 'crash', node: 'b', atUs: 40_000, restartUs: 45_000 }],
      },
    );
    expect(
      pick(world, ['crash', 'resume', 'restart', 'lose', 'timer', 'deliver', 'note'], ['t', 'kind', 'reason', 'text']),
    ).toEqual([
      { t: 40_000, kind: 'crash' },
      { t: 40_000, kind: 'lose', reason: 'receiver-down' },
      { t: 40_000, kind: 'note', text: 'do is not invoked: b is down' },
      { t: 45_000, kind: 'restart' },
      { t: 45_000, kind: 'note', text: 'restarted' },
    ]);
  });

  it('leaves queued messages in flight if it outlasts the run', () => {
    expect(outcomes(play([[15_000, 'a', send('b')]], { faults, untilUs: 40_000 }))).toEqual([
      { t: 40_000, kind: 'lose', msg: 1, reason: 'in-flight' },
    ]);
  });

  it('at time 0 defers onStart until the resume', () => {
    const model = modelOf({ init: () => ({}), onStart: (ctx) => ctx.note('begins') });
    const world = createWorld(specOf(model, { faults: [{ kind: 'pause', node: 'a', atUs: 0, forUs: 9 }] }));
    runToEnd(world);
    expect(pick(world, ['note'], ['t', 'node', 'cause'])).toEqual([
      { t: 0, node: 1, cause: 1 },
      { t: 0, node: 2, cause: 2 },
      { t: 9, node: 0, cause: 0 },
    ]);
  });
});

describe('partition', () => {
  const cut = { groups: [['a'], ['b']] };

  it('drops messages sent across it at half latency and in-flight ones on arrival, and delivers the rest', () => {
    const world = play(
      [
        [5_000, 'a', send('b'), send('c')],
        [15_000, 'b', send('a')],
        [30_000, 'b', send('a')],
      ],
      {
        faults: [{ kind: 'partition', atUs: 10_000, untilUs: 20_000, cut }],
      },
    );
    expect(outcomes(world)).toEqual([
      { t: 15_000, kind: 'lose', msg: 1, reason: 'partition' },
      { t: 15_000, kind: 'deliver', msg: 2 },
      { t: 20_000, kind: 'lose', msg: 3, reason: 'partition' },
      { t: 40_000, kind: 'deliver', msg: 4 },
    ]);
    const [partition, heal] = pick(world, ['partition', 'heal'], ['i', 'node', 'cause', 'partner', 'groups']);
    expect(partition).toEqual({ i: partition!['i'], node: 0, cause: -1, partner: heal!['i'], groups: cut.groups });
    expect(heal).toEqual({
      i: heal!['i'],
      node: 0,
      cause: partition!['i'],
      partner: partition!['i'],
      groups: cut.groups,
    });
  });

  it('can be one-way', () => {
    const world = play(
      [
        [1, 'a', send('b')],
        [1, 'b', send('a')],
      ],
      { faults: [{ kind: 'partition', atUs: 0, cut: { from: ['a'], to: ['b'] } }] },
    );
    expect(pick(world, ['deliver', 'lose'], ['kind', 'msg'])).toEqual([
      { kind: 'lose', msg: 1 },
      { kind: 'deliver', msg: 2 },
    ]);
  });

  it('blocks a link until all overlapping partitions heal', () => {
    const world = play(
      [
        [15_000, 'a', send('b')],
        [25_000, 'a', send('b')],
      ],
      {
        faults: [
          { kind: 'partition', atUs: 0, untilUs: 10_000, cut },
          { kind: 'partition', atUs: 5_000, untilUs: 20_000, cut },
        ],
      },
    );
    expect(outcomes(world)).toEqual([
      { t: 20_000, kind: 'lose', msg: 1, reason: 'partition' },
      { t: 35_000, kind: 'deliver', msg: 2 },
    ]);
  });
});

describe('slow', () => {
  it("scales work and messages by the slower end's factor, but not timers", () => {
    const world = play(
      [
        [1, 'b', { act: 'work', name: 'w', us: 1_000 }, timer('p', 1_000), send('a')],
        [1, 'a', send('c')],
      ],
      {
        faults: [
          { kind: 'slow', node: 'b', atUs: 0, untilUs: 500_000, factor: 10 },
          { kind: 'slow', node: 'a', atUs: 0, untilUs: 500_000, factor: 3 },
        ],
      },
    );
    expect(pick(world, ['timer', 'deliver', 'note'], ['t', 'kind', 'name', 'msg', 'text'])).toEqual([
      { t: 0, kind: 'note', text: 'slow: work and messages take 10 times as long' },
      { t: 0, kind: 'note', text: 'slow: work and messages take 3 times as long' },
      { t: 1_001, kind: 'timer', name: 'p' },
      { t: 10_001, kind: 'timer', name: 'w' },
      { t: 30_001, kind: 'deliver', msg: 2 },
      { t: 100_001, kind: 'deliver', msg: 1 },
      { t: 500_000, kind: 'note', text: 'slow: over' },
      { t: 500_000, kind: 'note', text: 'slow: over' },
    ]);
  });

  it('affects only work that starts while it is active', () => {
    const work: Act = { act: 'work', name: 'w', us: 10_000 };
    const world = play(
      [
        [0, 'a', work],
        [20_000, 'a', work],
      ],
      { faults: [{ kind: 'slow', node: 'a', atUs: 5_000, untilUs: 15_000, factor: 10 }] },
    );
    expect(pick(world, ['timer'], ['t'])).toEqual([{ t: 10_000 }, { t: 30_000 }]);
  });
});

describe('lie', () => {
  it('passes its arguments to the behaviour while it is active', () => {
    const world = play(
      [
        [0, 'a', { act: 'lie' }],
        [10, 'a', { act: 'lie' }],
        [20, 'a', { act: 'lie' }],
        [10, 'b', { act: 'lie' }],
      ],
      {
        faults: [{ kind: 'lie', node: 'a', behaviour: 'lies', atUs: 5, untilUs: 15, args: { to: 'b' } }],
      },
    );
    const last = worldView(world).nodes.map(({ state }) => (state as { seen: unknown }).seen);
    expect(last.slice(0, 2)).toEqual([[null, { to: 'b' }, null], [null]]);
  });
});

describe('disk', () => {
  const write = (file: string, content: string): Act => ({ act: 'write', file, content });
  const sync = (file?: string): Act => ({ act: 'sync', file });
  const crash: FaultSpec = { kind: 'crash', node: 'a', atUs: 50_000, restartUs: 60_000 };

  it('keeps unsynced writes across a process crash', () => {
    const world = play([[0, 'a', write('f', 'one')]], { faults: [crash] });
    expect(pick(world, ['disk'], ['op', 'file', 'durable', 'label'])).toEqual([
      { op: 'write', file: 'f', durable: false, label: 'write f' },
    ]);
  });

  it('loses unsynced writes on power loss and records the loss', () => {
    const world = play(
      [
        [
          0,
          'a',
          write('f', 'one'),
          sync('f'),
          write('f', 'two'),
          write('g', 'new'),
          { act: 'delete', file: 'f' },
          write('f', 'one'),
        ],
      ],
      {
        faults: [crash, { kind: 'disk', node: 'a', atUs: 10_000, loseUnsynced: true, torn: false }],
      },
    );
    const crashed = eventsOf(world).findIndex(({ kind }) => kind === 'crash');
    // f ends with its synced content, so only g is reported as lost.
    expect(pick(world, ['disk'], ['t', 'op', 'file', 'durable', 'cause']).slice(-1)).toEqual([
      { t: 50_000, op: 'lose', file: 'g', durable: false, cause: crashed },
    ]);
    expect(pick(world, ['disk'], ['op', 'durable']).slice(0, 2)).toEqual([
      { op: 'write', durable: false },
      { op: 'sync', durable: true },
    ]);
  });

  it('loses nothing if the crash precedes the fault', () => {
    const world = play([[0, 'a', write('f', 'one')]], {
      faults: [crash, { kind: 'disk', node: 'a', atUs: 51_000, loseUnsynced: true, torn: false }],
    });
    expect(pick(world, ['disk'], ['op'])).toEqual([{ op: 'write' }]);
  });
});
