import { describe, expect, test } from 'vitest';
import { KIND } from '../../../src/kernel/event';
import type { EventDetail, EventKind } from '../../../src/kernel/event';
import { createTraceBuilder } from '../../../src/trace/builder';
import { yOfTime } from '../../../src/diagram/layout/axis';
import { laneX } from '../../../src/diagram/layout/lanes';
import type { Trace } from '../../../src/trace/trace';
import { intervals, lastWriteLoses } from '../../pages/clock-scenes';
import { sceneOf } from '../../pages/scenes';
import { recordWindow } from './recording';
import type { RecordOptions, Recording } from './recording';

function render(trace: Trace, options: RecordOptions): Recording & { readonly cards: readonly string[] } {
  const recording = recordWindow(trace, options);
  const texts = recording.find('strip-text', 'chip').toSorted((a, b) => a.key - b.key);
  return { ...recording, cards: texts.map(({ content }) => content) };
}

function traceOf(events: readonly [t: number, node: number, kind: EventKind, detail: object][]): Trace {
  const build = createTraceBuilder({ title: 'Test', nodes: [{ id: 'a' }, { id: 'b' }] });
  for (const [t, node, kind, detail] of events) build.add(t, node, KIND[kind], -1, detail as EventDetail);
  return build.trace;
}

describe('cards', () => {
  test('replace the label of a clock read', () => {
    const { cards, frame } = render(lastWriteLoses(), { clocks: 'recorded', heightPx: 2000, widthPx: 1600 });
    expect(cards).toEqual(['22 ms', '12 ms']);
    expect(frame.labelRequests.filter(({ label: of }) => of.className === 'label clock')).toEqual([]);
    const withoutCards = render(lastWriteLoses(), { clocks: 'none', heightPx: 2000, widthPx: 1600 });
    expect(withoutCards.cards).toEqual([]);
    expect(withoutCards.frame.labelRequests.filter(({ label: of }) => of.className === 'label clock').length).toBe(2);
  });

  test('show computed clocks at every event that a process observes', () => {
    const trace = lastWriteLoses();
    for (const clocks of ['lamport', 'vector', 'hybrid'] as const) {
      const { cards } = render(trace, { clocks, heightPx: 2000, widthPx: 1600 });
      const observed = Array.from({ length: trace.length }, (_, i) => i).filter(
        (i) => ![KIND.lose, KIND.violation].includes(trace.kind[i]!),
      );
      expect(cards.length).toBe(observed.length);
    }
    expect(render(trace, { clocks: 'lamport', heightPx: 2000 }).cards).toContain('21');
    expect(render(trace, { clocks: 'vector', heightPx: 2000, widthPx: 1600 }).cards).toContain('[4, 0, 7, 2, 0]');
    expect(render(trace, { clocks: 'hybrid', heightPx: 2000, widthPx: 1600 }).cards).toContain('22 ms, 0');
  });

  test("abbreviate a long vector to the node's own entry and a count of the others", () => {
    const { cards } = render(sceneOf('many:200:12').trace, { clocks: 'vector', heightPx: 2000, widthPx: 2400 });
    expect(cards.length).toBeGreaterThan(20);
    for (const text of cards) expect(text).toMatch(/^\d+( \+\d+)?$/);
  });
});

describe('uncertainty interval', () => {
  test('is a bar on the axis of true time', () => {
    const trace = intervals();
    const { frame, find } = render(trace, { clocks: 'recorded', spacing: 'scale', usPerPx: 100, heightPx: 2000 });
    // berlin reads 6 ms ± 7 ms at 2 ms. The bar runs from −1 ms, clipped to the axis, to 13 ms.
    const [first] = find('interval').filter(({ x }) => x < laneX(frame.lanes, 2) && x > laneX(frame.lanes, 1));
    const length = Number(/^M0 0V([\d.]+)/.exec(first!.content)![1]);
    expect(first!.y).toBeCloseTo(Math.max(yOfTime(frame.axis, -1_000), 12), 0);
    expect(first!.y + length).toBeCloseTo(yOfTime(frame.axis, 13_000), 0);
    expect(first!.className).toBe('interval');
  });

  test('is highlighted and linked to its event if it excludes the true time', () => {
    const { find } = render(intervals(), {
      clocks: 'recorded',
      spacing: 'scale',
      usPerPx: 100,
      heightPx: 2000,
      widthPx: 1600,
    });
    expect(find('interval', 'wrong').length).toBeGreaterThan(0);
    expect(find('pointer', 'wrong').length).toBeGreaterThan(0);
    expect(find('chip', 'recorded', 'wrong').length).toBeGreaterThan(0);
  });

  test('is a pointer for a reading without bounds, and is omitted if it is far out of range', () => {
    const near = traceOf([
      [0, 0, 'note', { text: '' }],
      [10_000, 0, 'clock', { clock: 'wall', reading: 30_000 }],
      [50_000, 1, 'note', { text: '' }],
    ]);
    const { find, frame } = render(near, { clocks: 'recorded', spacing: 'scale', usPerPx: 100, heightPx: 2000 });
    const [pointer] = find('pointer');
    expect(pointer!.className).toBe('interval pointer');
    expect(pointer!.content).toBe('M0 0V200');
    expect(pointer!.y).toBe(yOfTime(frame.axis, 10_000));
    const epoch = traceOf([
      [0, 0, 'note', { text: '' }],
      [10_000, 0, 'clock', { clock: 'wall', reading: 1.7e15 }],
      [50_000, 1, 'note', { text: '' }],
    ]);
    const far = render(epoch, { clocks: 'recorded', spacing: 'scale', usPerPx: 100, heightPx: 2000 });
    expect(far.find('interval')).toEqual([]);
    expect(far.find('chip', 'recorded').length).toBe(1);
    const monotonic = traceOf([
      [10_000, 0, 'clock', { clock: 'monotonic', reading: 7_000 }],
      [50_000, 1, 'clock', { clock: 'vector', reading: { a: 1 } }],
    ]);
    const others = render(monotonic, { clocks: 'recorded', spacing: 'scale', usPerPx: 100, heightPx: 2000 });
    expect(others.find('interval')).toEqual([]);
    expect(others.cards).toEqual(['monotonic 7 ms', 'vector {a: 1}']);
  });

  test('does not overlap other intervals on the same lane', () => {
    const { find } = render(intervals(), { clocks: 'recorded', spacing: 'scale', usPerPx: 100, heightPx: 2000 });
    const bars = find('interval').filter(({ className }) => !className.includes('pointer'));
    for (const a of bars) {
      for (const b of bars) {
        if (a === b || a.x !== b.x) continue;
        const end = (bar: typeof a): number => bar.y + Number(/^M0 0V([\d.]+)/.exec(bar.content)![1]);
        expect(end(a) <= b.y || end(b) <= a.y).toBe(true);
      }
    }
  });
});

test('falls back to plain labels while event details are still loading', () => {
  const { cards, frame } = render(lastWriteLoses(), { clocks: 'recorded', heightPx: 2000, blind: true });
  expect(cards).toEqual([]);
  expect(frame.labelRequests.some(({ label: of }) => of.className === 'label clock')).toBe(true);
});
