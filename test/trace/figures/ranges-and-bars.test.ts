import { describe, expect, it } from 'vitest';
import type { Figure } from '../../../src/trace/trace';
import type { Step } from '../traces';
import { large, sets, small, traceWith } from './support';

const withFigure = (figure: Figure, steps: readonly Step[]) => traceWith({ show: { figures: [figure] } }, steps);

describe('ranges', () => {
  const resize = [sets(0, 'planner', { nodes: ['a', 'b'] }), sets(1, 'planner', { nodes: ['a', 'b', 'c'] })];

  it('of a ring belong to the next member clockwise, and omit future members', () => {
    const ring = [
      { at: 0.9, node: 'c' },
      { at: 0.25, node: 'a' },
      { at: 0.5, node: 'b' },
    ];
    const trace = withFigure({ is: 'ranges', title: 'Ring', members: 'nodes', ring }, resize);
    expect(large(trace, 0)).toEqual(['planner: a owns 75 %, b owns 25 %']);
    expect(large(trace, 1)).toEqual([
      'now: a owns 35 %, b owns 25 %, c owns 40 %',
      'before: a owns 75 %, b owns 25 %',
      '40 % moved, from a',
    ]);
  });

  it('of sample keys follow the hash mod N', () => {
    const keys = [0, 1, 2, 3].map((hash) => ({ name: `k${hash}`, hash }));
    const lines = large(withFigure({ is: 'ranges', title: 'Keys', members: 'nodes', keys }, resize))!;
    expect([lines[0], lines[2]]).toEqual(['now: k0 on a, k1 on b, k2 on c, k3 on a', '50 % moved, from a, b']);
  });

  it('are stale where their supposed owner disagrees, which only an observer sees', () => {
    const trace = withFigure({ is: 'ranges', title: 'Slots', owners: 'map' }, [
      sets(1, 'client', { map: { 5: 'n1', 6: 'n1' } }),
      sets(2, 'n1', { map: { 5: 'n2', 6: 'n1' } }),
    ]);
    expect(large(trace)![0]).toBe('client: 5 on n1 (stale), 6 on n1');
    expect(large(trace, 1, { isObserver: false })![0]).toBe('client: 5 on n1, 6 on n1');
  });

  it('are aligned at the bounds from before and after a split', () => {
    const trace = withFigure(
      { is: 'ranges', title: 'Ranges', bounds: { list: 'ranges', from: 'from', owner: 'shard' } },
      [
        sets(1, 'router', { ranges: [{ from: '', shard: 'a' }] }),
        sets(2, 'router', {
          ranges: [
            { from: '', shard: 'a' },
            { from: 'm', shard: 'b' },
          ],
        }),
      ],
    );
    expect(large(trace)!.slice(0, 2)).toEqual(['now: start on a, m on b', 'before: start on a, m on a']);
  });
});

describe('bars', () => {
  it('compare each node with the mean, which a single node cannot know', () => {
    const trace = withFigure({ is: 'bars', title: 'Keys', value: 'keys', unit: 'keys', limit: 'mean' }, [
      sets(1, 'n1', { keys: 3000 }),
      sets(1, 'n2', { keys: 1000 }),
    ]);
    expect(large(trace)).toEqual([
      'n1: 3,000 keys, above the line',
      'n2: 1,000 keys',
      'The line is the mean: 2,000 keys',
    ]);
    expect(large(trace, 1, { isObserver: false, node: 1 })).toEqual(['n2: 1,000 keys']);
  });

  it('have no mean while a part of their sum is in transit', () => {
    const figure = { is: 'bars', title: 'Keys', value: 'keys', unit: 'keys', limit: 'mean', sum: 4000 } as const;
    const sent = [sets(1, 'n1', { keys: 4000 }), sets(2, 'n1', { keys: 2000 })];
    expect(large(withFigure(figure, sent))).toEqual(['n1: 2,000 keys']);
    const arrived = withFigure(figure, [...sent, sets(3, 'n2', { keys: 2000 })]);
    expect(large(arrived)).toContain('The line is the mean: 2,000 keys');
  });

  it('appear when their message arrives or their operation returns', () => {
    const trace = withFigure(
      { is: 'bars', title: 'Times', sends: 'Part', value: 'tookUs', unit: 'us', operations: true },
      [
        { t: 0, node: 'alice', kind: 'invoke', op: 1, f: 'search' },
        { t: 1, node: 'maps', kind: 'send', msg: 1, to: 'alice', type: 'Part', body: { tookUs: 10_000 } },
        { t: 30_000, node: 'alice', kind: 'deliver', cause: 1, msg: 1, from: 'maps', type: 'Part' },
        { t: 30_000, node: 'alice', kind: 'return', cause: 2, op: 1, f: 'search', status: 'ok' },
      ],
    );
    expect([1, 2, 3].map((step) => large(trace, step))).toEqual([
      ['No values yet'],
      ['maps: 10 ms'],
      ['maps: 10 ms', 'alice: search: 30 ms'],
    ]);
  });

  it('show the positions that a stored trace declares as a track', () => {
    const node = [
      { field: 'log', word: 'written' },
      { field: 'disk.flushed', word: 'flushed' },
    ];
    const trace = traceWith({ show: { tracks: { positions: { node } } } }, [
      sets(0, 'node', { log: [], disk: { flushed: 0 } }),
      sets(1, 'node', { log: ['x', 'y'] }),
      sets(2, 'node', { other: 1 }),
      sets(3, 'node', { disk: { flushed: 1 } }),
    ]);
    expect(small(trace)).toEqual({ 1: '[written 2]', 3: '[flushed 1]' });
    expect(large(trace)).toEqual(['written: 2', 'flushed: 1']);
  });
});
