import { describe, expect, it } from 'vitest';
import { heightOf, timeAt, yOf, yOfTime } from '../../src/diagram/layout/axis';
import type { Axis } from '../../src/diagram/layout/axis';
import { groupMoments, mainEventOf, markOf } from '../../src/diagram/structure/moments';
import { rowsOfEvents } from '../../src/diagram/structure/part';
import { roundedTime } from '../../src/diagram/content/clocks/row-times';
import type { Trace } from '../../src/trace/trace';
import { traceOfSteps } from '../trace/traces';

const send = (t: number, msg: number, node: string, to: string, cause = -1): object => ({
  ...{ t, node, kind: 'send', cause },
  ...{ msg, to, type: 'M', body: {} },
});
const deliver = (t: number, msg: number, from: string, node: string, cause: number): object => ({
  ...{ t, node, kind: 'deliver', cause },
  ...{ msg, from, type: 'M' },
});
const note = (t: number, node = 'a', cause = -1): object => ({ t, node, kind: 'note', text: 'x', cause });
const traceOf = (steps: readonly object[]): Trace => traceOfSteps(steps as never);

function rowsOf(steps: readonly object[]): (readonly number[])[] {
  return groupMoments(traceOf(steps), [...steps.keys()]).all.map(({ events }) => events);
}

const VIOLATION = { t: 0, node: 'b', kind: 'violation', invariant: 'x', detail: '', events: [] };
const ROUND = [
  send(0, 1, 'a', 'b'),
  send(0, 2, 'a', 'c'),
  deliver(10, 1, 'a', 'b', 0),
  send(10, 3, 'b', 'a', 2),
  deliver(10, 2, 'a', 'c', 1),
  send(10, 4, 'c', 'a', 4),
  deliver(20, 3, 'b', 'a', 3),
  deliver(20, 4, 'c', 'a', 5),
  note(20, 'a', 7),
];

describe('moments', () => {
  it('puts the responses to simultaneous requests of one type in one mark', () => {
    const steps = [
      ...[send(0, 1, 'b', 'a'), send(0, 2, 'c', 'a')],
      ...[deliver(10, 1, 'b', 'a', 0), send(10, 3, 'a', 'b', 2), deliver(10, 2, 'c', 'a', 1), send(10, 4, 'a', 'c', 4)],
      ...[deliver(20, 3, 'a', 'b', 3), deliver(20, 4, 'a', 'c', 5)],
    ];
    expect(rowsOf(steps)[1]).toEqual([2, 3, 4, 5]);
  });

  it('puts a handler in one mark, and simultaneous nodes in one row', () => {
    expect(rowsOf([note(0, 'd'), note(0, 'e')])).toEqual([[0, 1]]);
    const trace = traceOf(ROUND);
    const moments = groupMoments(trace, [...ROUND.keys()]);
    expect(moments.all.slice(-2).map(({ events }) => events)).toEqual([
      [2, 3, 4, 5],
      [6, 7, 8],
    ]);
    expect(markOf(moments, trace, 3)).toEqual([2, 3]);
    expect(mainEventOf(trace, markOf(moments, trace, 6))).toBe(8);
  });

  it('starts a row for a message without latency and for a second action of a node', () => {
    expect(rowsOf([send(0, 1, 'a', 'b'), deliver(0, 1, 'a', 'b', 0)])).toEqual([[0], [1]]);
    expect(rowsOf([note(0), note(0)])).toEqual([[0], [1]]);
  });

  it('keeps a violation in the row of its cause', () => {
    expect(rowsOf([note(0), VIOLATION, note(0, 'c'), note(0, 'c'), note(5)])).toEqual([[0, 1, 2], [3], [4]]);
  });

  it('never gives two messages the same line', () => {
    const twice = [note(0), send(0, 1, 'a', 'b', 0), send(0, 2, 'a', 'b', 0)];
    expect(rowsOf([...twice, deliver(5, 1, 'a', 'b', 1), deliver(5, 2, 'a', 'b', 2)])).toEqual([[0, 1, 2], [3], [4]]);
  });
});

describe('the axis of a story', () => {
  const trace = traceOf([note(0), note(10), note(10, 'a', 1), note(15), note(20), note(30), note(5000)]);
  const events = [0, 1, 4, 5, 6];
  const moments = groupMoments(trace, events);
  const rows = rowsOfEvents(events, trace.length);
  const axis: Axis = { columns: trace, spacing: 'even', rows, moments, rowPx: 10, usPerPx: 1, marginPx: 0 };
  const ys = (of: Axis): number[] => Array.from({ length: trace.length }, (_, event) => yOf(of, event));

  it('gives a hidden event the row of its instant, and leaves space for the break of a long wait', () => {
    expect(ys(axis)).toEqual([5, 15, 15, 20, 25, 35, 51]);
    expect(heightOf(axis)).toBe(56);
  });

  it('grows the space above one row, and still maps between time and position', () => {
    const grown = { ...axis, offsets: moments.offsets.map((offset, row) => (row < 2 ? offset : offset + 1)) };
    expect(ys(grown)).toEqual([5, 15, 15, 25, 35, 45, 61]);
    expect([yOfTime(grown, 15), timeAt(grown, 25)]).toEqual([25, 15]);
  });

  it('keeps only the digits that tell neighbouring rows apart', () => {
    const timesUs = [130_000, 244_247, 254_247, 254_300, 1_035_000];
    const timed = traceOf(timesUs.map((us) => note(us)));
    const story = groupMoments(timed, [...timesUs.keys()]);
    expect(timesUs.map((_, event) => roundedTime(story, timed, event))).toEqual([
      130_000, 244_000, 254_250, 254_300, 1_040_000,
    ]);
  });
});
