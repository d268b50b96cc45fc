import { describe, expect, test } from 'vitest';
import { laneAt, laneX } from '../../../src/diagram/layout/lanes';
import { traceOf } from '../../../src/trace/trace';
import type { Show, Trace } from '../../../src/trace/trace';
import { drawMarks } from '../../../src/diagram/draw/marks';
import { drawMessages } from '../../../src/diagram/draw/messages';
import { describeTracksAt } from '../../../src/diagram/tracks/labels';
import { traceOfSteps } from '../../trace/traces';
import type { Step } from '../../trace/traces';
import { record, recordWindow } from '../../webview/diagram/recording';

const SHOW: Show = {
  bands: { node: { round: { field: 'term', word: 'term' }, looks: { auditor: 'works' } } },
  leases: { node: { until: 'until', clock: 'monotonic', held: 'token', label: { field: 'token', word: 'token' } } },
  tags: { token: 'token', term: 'term', at: { word: 'at', unit: 'us' } },
};

function traceWith(steps: readonly Step[]): Trace {
  const trace = traceOfSteps(steps);
  return traceOf(
    { ...trace.header, nodes: trace.header.nodes.map(({ id }) => ({ id, role: 'node' })), show: SHOW },
    trace,
  );
}

const ELECTION: readonly Step[] = [
  { t: 0, node: 'a', kind: 'state', set: { term: 1 }, role: 'follower' },
  { t: 0, node: 'b', kind: 'state', set: { term: 1 }, role: 'auditor' },
  { t: 5, node: 'a', kind: 'state', set: { term: 2 }, role: 'candidate' },
  { t: 6, node: 'b', kind: 'note', text: 'x' },
  { t: 9, node: 'a', kind: 'state', set: { token: 7, until: 21 }, role: 'leader' },
  { t: 20, node: 'b', kind: 'note', text: 'x' },
  { t: 30, node: 'b', kind: 'note', text: 'x' },
];

describe('roles', () => {
  test('are blocks with names, except for followers, and a line marks the expiry of a lease', () => {
    const { frame, find } = recordWindow(traceWith(ELECTION));
    expect(find('strip-block', 'role').map(({ x }) => laneAt(frame.lanes, x))).toEqual([0, 0, 1]);
    expect(
      find('strip-text')
        .map(({ content }) => content)
        .join(' '),
    ).toBe('candidate term 2 leader term 2 auditor term 1');
    expect(find('lease-end')).toHaveLength(1);
    expect(find('label', 'lease').map(({ content }) => content)).toEqual(['lease expires']);
  });

  test('are not drawn before the track data arrives', () => {
    const { drawn } = recordWindow(traceWith(ELECTION), { blind: true });
    expect(drawn.filter(({ className }) => /strip|lease|role/.test(className))).toEqual([]);
  });

  test('use a bounded number of elements and still report when a change occurred', () => {
    const steps = Array.from({ length: 3_000 }, (_, t): Step => ({
      t,
      node: `n${t % 12}`,
      kind: 'state',
      set: { term: t },
      role: t % 5 === 0 ? 'leader' : 'follower',
    }));
    const { frame, drawn } = recordWindow(traceWith(steps), { spacing: 'scale', usPerPx: 8, heightPx: 400 }, true);
    const blocks = drawn.filter(({ className }) => className.startsWith('strip-block'));
    // At most one block in 6 px of each lane.
    expect(blocks.length).toBeLessThanOrEqual(((frame.laneTo - frame.laneFrom) * 400) / 6);
    expect(blocks.length).toBeGreaterThan(0);
    expect(drawn.filter(({ layer }) => layer === 'labels')).toEqual([]);
    expect(frame.labelRequests).toEqual([]);
    expect(describeTracksAt(frame, laneX(frame.lanes, 3), 26 + 100 / 8)).toBe('n3: follower, term 99 since 99 µs');
  });

  test('describe themselves on hover, but only over the lane', () => {
    const { frame } = record(traceWith(ELECTION));
    const [x, y] = [laneX(frame.lanes, 0), 26 + 28 * 4.9];
    expect(describeTracksAt(frame, x, y)).toBe(
      'a: leader, term 2 since 9 µs; believes in its lease, token 7, until 21 µs',
    );
    expect(describeTracksAt(frame, x, 26 + 28 * 6.5)).toBe('a: leader, term 2 since 9 µs');
    expect(describeTracksAt(frame, x + 40, y)).toBe('');
  });
});

describe('votes', () => {
  test('labels a late vote', () => {
    const vote = (t: number, voter: string): Step => ({
      t,
      node: voter,
      kind: 'vote',
      round: 2,
      voter,
      for: 'a',
      granted: true,
    });
    const { frame, find } = record(
      traceWith([
        vote(1, 'a'),
        vote(2, 'b'),
        { t: 3, node: 'a', kind: 'quorum', round: 2, have: 2, need: 2, of: 3, reached: true },
        vote(4, 'c'),
      ]),
      { widthPx: 1400 },
    );
    drawMarks(frame, new Map());
    expect(find('mark', 'vote')).toHaveLength(3);
    expect(frame.labelRequests.map(({ label: of }) => of.text)).toEqual([
      'a → a · term 2',
      'b → a · term 2',
      '2 of 3, quorum',
      'c → a · term 2, late',
    ]);
  });
});

test('adds the tags of the model to message labels if they fit', () => {
  const send = (t: number, msg: number, body: object): Step => ({
    t,
    node: 'a',
    kind: 'send',
    msg,
    to: 'b',
    type: 'Write',
    body: body as never,
  });
  const steps = [
    send(1, 1, { token: 33, at: 2500, value: 'x' }),
    send(2, 2, { value: 'x' }),
    { t: 9, node: 'b', kind: 'deliver', msg: 1, from: 'a', type: 'Write' },
    { t: 9, node: 'b', kind: 'deliver', msg: 2, from: 'a', type: 'Write' },
  ] as Step[];
  const wide = record(traceWith(steps));
  drawMessages(wide.frame);
  expect(wide.frame.labelRequests.map(({ label: of }) => of.text)).toEqual(['Write · token 33 · at 2.5 ms', 'Write']);
  const narrow = record(traceWith(steps), { widthPx: 300 });
  drawMessages({ ...narrow.frame, lanes: { ...narrow.frame.lanes, lanePx: 80 } });
  expect(narrow.frame.labelRequests.map(({ label: of }) => of.text)).toEqual(['Write', 'Write']);
});
