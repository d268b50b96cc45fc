import { describe, expect, it } from 'vitest';
import { appended } from '../../../src/base/structures/persistent';
import { figuresOf } from '../../../src/trace/figures/figure-index';
import { storyEvents } from '../../../src/trace/story/story';
import type { BoxesFigure, Plain } from '../../../src/trace/trace';
import type { Step } from '../traces';
import { large, sets, small, traceWith } from './support';

const LOG: BoxesFigure = {
  is: 'boxes',
  title: 'Logs',
  list: 'log',
  colour: 'term',
  safe: 'commit',
  completeOn: 'leader',
};
const [TEA, MILK, JAM] = [
  { term: 1, value: 'tea' },
  { term: 1, value: 'milk' },
  { term: 2, value: 'jam' },
];

describe('a log', () => {
  const steps = [
    sets(0, 's1', { log: [], commit: 0 }),
    sets(0, 's2', { log: [], commit: 0 }),
    sets(1, 's1', { log: [TEA] }),
    sets(2, 's1', { commit: 1 }),
    sets(3, 's2', {}, 'leader'),
    sets(4, 's2', { log: [JAM] }),
    sets(5, 's1', { log: [TEA, MILK] }),
    sets(6, 's1', { log: [TEA, JAM] }),
  ];
  const trace = traceWith({ show: { figures: [LOG] } }, steps);

  it('is drawn on the lane where an entry is appended, committed or overwritten', () => {
    expect(small(trace)).toEqual({ 2: '(tea)', 3: '[tea]', 5: '(jam)', 6: '(milk)', 7: '(jam) <milk>' });
  });

  it('shows the entries that its node reports as deleted, from that message on', () => {
    const trace = traceWith({ show: { figures: [{ ...LOG, deleted: { sends: 'TooOld', keep: 1 } }] } }, [
      sets(1, 's1', { log: [TEA, JAM], commit: 2 }),
      { t: 2, node: 's1', kind: 'send', msg: 1, to: 's2', type: 'TooOld', body: {} },
    ]);
    expect(small(trace)[1]).toBe('<tea> deleted');
    expect([0, 1].map((step) => large(trace, step)?.[0]?.match(/deleted/g)?.length)).toEqual([undefined, 1]);
  });

  it('loses nothing if it is cleared and reloaded at one instant', () => {
    const restart = [
      sets(1, 's1', { log: [TEA], commit: 1 }),
      sets(2, 's1', { log: [] }),
      sets(2, 's1', { log: [TEA] }),
    ];
    expect(small(traceWith({ show: { figures: [LOG] } }, restart))[2]).toBeUndefined();
  });

  it('adds its new entries to the story, but not their commit', () => {
    expect([...storyEvents(trace, [])].filter((event) => event !== 4)).toEqual([2, 5, 6, 7]);
    const quiet = traceWith({ show: { figures: [{ ...LOG, story: false }] } }, steps.slice(0, 4));
    expect([...storyEvents(quiet, [])]).toEqual([]);
  });

  it('shows an observer that a leader lacks or contradicts a committed entry', () => {
    expect(large(trace, 3)).toEqual(['s1: tea (term 1, committed)', 's2: empty']);
    expect(large(trace, 4)![1]).toBe('s2 (leader): tea is missing (lost)');
    expect(large(trace, 5)![1]).toBe('s2 (leader): jam (term 2, lost)');
  });

  it('does not say that a crashed leader lacks an entry', () => {
    const crashed = traceWith({ show: { figures: [LOG] } }, [
      ...steps.slice(0, 5),
      { t: 4, node: 's2', kind: 'crash' },
    ]);
    expect(large(crashed, 4)![1]).toContain('is missing');
    expect(large(crashed, 5)![1]).not.toContain('is missing');
  });

  it('shows no such knowledge under a question, and only its own log to a node', () => {
    expect(large(trace, 4, { isObserver: false })![1]).toBe('s2 (leader): empty');
    expect(large(trace, 5, { isObserver: false, node: 1 })).toEqual(['s2 (leader): jam (term 2, not committed)']);
  });

  it('does not depend on later events', () => {
    for (let step = 1; step < steps.length; step++)
      expect(figuresOf(trace).at(step)).toEqual(figuresOf(traceWith(trace.header, steps.slice(0, step + 1))).at(step));
  });

  it('reads only the last entries of 50,000', () => {
    let reads = 0;
    let log: readonly Plain[] = [];
    for (let k = 1; k <= 50_000; k++) log = appended(log, { term: 1, value: k });
    const counted = new Proxy(log, {
      get(list, key) {
        if (/^\d+$/.test(String(key))) reads++;
        return Reflect.get(list, key);
      },
    });
    const long = traceWith({ show: { figures: [LOG] } }, [
      sets(1, 's1', { log: [], commit: 0 }),
      sets(2, 's1', { log: counted, commit: 49_999 }),
    ]);
    reads = 0;
    expect(small(long)[1]).toBe('[49999] (50000)');
    expect(large(long)![0]).toMatch(/^s1: from position 49989: 49989 .* 50000 in total$/);
    expect(reads).toBeLessThan(100);
  });
});

it('shows the newest entries of a queue, and does not treat a served entry as lost', () => {
  const figure: BoxesFigure = { is: 'boxes', title: 'Queue', list: 'works', pending: 'waits', queue: true };
  const trace = traceWith({ show: { figures: [figure] } }, [
    sets(1, 'cpu', { works: ['a'], waits: ['b', 'c', 'd'] }),
    sets(2, 'cpu', { works: ['b'], waits: [] }),
    sets(3, 'cpu', { works: ['b', 'c'] }),
    sets(4, 'cpu', { works: ['c'] }),
    sets(5, 'cpu', { works: [] }),
  ]);
  expect(small(trace)).toEqual({ 0: '(c) (d)', 1: '[b]', 2: '[c]', 3: 'length 1' });
});

it('shows the messages on a link to an observer, but not to a node', () => {
  const send = (msg: number): Step => ({ t: msg, node: 'a', kind: 'send', msg, to: 'b', type: 'Ping', body: { msg } });
  const trace = traceWith(
    { show: { figures: [{ is: 'boxes', title: 'Link', role: 'a', link: true, say: 'ping {msg}' }] } },
    [
      send(1),
      send(2),
      { t: 3, node: 'b', kind: 'deliver', cause: 0, msg: 1, from: 'a', type: 'Ping' },
      { t: 3, node: 'b', kind: 'lose', cause: 1, msg: 2, to: 'b', type: 'Ping', reason: 'queue-full' },
    ],
  );
  expect([1, 2, 3].map((step) => large(trace, step))).toEqual([
    ['a: ping 1 (queued or in flight), ping 2 (queued or in flight)'],
    ['a: ping 2 (queued or in flight)'],
    ['a: ping 2 (dropped)'],
  ]);
  expect(large(trace, 1, { isObserver: false, node: 0 })).toBeUndefined();
});

describe('a disk, in a trace that declares no figure,', () => {
  const disk = (t: number, op: 'write' | 'sync' | 'rename' | 'lose', file: string, more = {}): Step => ({
    t,
    node: 'a',
    kind: 'disk',
    op,
    file,
    durable: op === 'sync',
    ...more,
  });

  it('has a box for each file, which is hollow until it is synced or lost', () => {
    const trace = traceWith({}, [
      disk(0, 'write', 'wal'),
      disk(1, 'write', 'x'),
      disk(2, 'rename', 'x', { to: 'y' }),
      disk(3, 'sync', 'y'),
      disk(4, 'lose', 'wal'),
      disk(5, 'write', 'wal'),
      disk(6, 'sync', '*'),
    ]);
    expect(small(trace)).toEqual({ 0: '(wal)', 1: '(x)', 2: '(y)', 3: '[y]', 4: '<wal>', 5: '(wal)', 6: '[wal]' });
    expect(large(trace, 3)).toEqual(['a: wal (not synced), y (on disk)']);
  });

  it('has only the changed sector in its small form', () => {
    const trace = traceWith({ files: { a: { list: ['apples 100', 'pumpkin 200', 'broccoli 400'] } } }, [
      disk(1, 'write', 'list', { sector: 1, content: 'courgette 160' }),
      disk(2, 'sync', 'list'),
    ]);
    expect(small(trace)).toEqual({
      0: '(courgette 160)',
      1: '[courgette 160]',
    });
  });

  it('shows a synced file without a synced name as lost, until the next operation', () => {
    const trace = traceWith({ files: { a: {} } }, [
      disk(1, 'write', 'copy'),
      disk(2, 'write', 'copy', { sector: 0, content: 'plums' }),
      disk(3, 'sync', 'copy'),
      disk(4, 'lose', '*'),
      disk(5, 'write', 'other'),
    ]);
    expect(large(trace, 2)).toEqual(['copy (on a): plums (on disk), file name (not synced)']);
    expect(large(trace, 3)).toEqual(['copy (name lost): plums (lost)']);
    expect(large(trace, 4)).toEqual(['other (on a): file name (not synced)']);
  });

  it('has a box for each sector if the trace has the contents', () => {
    const trace = traceWith({ files: { a: { list: ['apples', 'pears'] } } }, [
      disk(1, 'write', 'list', { sector: 1, content: 'plums' }),
      disk(2, 'write', 'copy'),
      disk(3, 'lose', '*'),
    ]);
    expect(large(trace, 1)).toEqual([
      'copy (on a): file name (not synced)',
      'list (on a): apples (on disk), plums (not synced)',
    ]);
    expect(small(trace)).toEqual({
      0: '(plums)',
      1: 'copy empty',
      2: 'list <plums> <copy>',
    });
  });
});
