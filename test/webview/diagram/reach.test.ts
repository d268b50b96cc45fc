import { expect, test } from 'vitest';
import { KIND } from '../../../src/kernel/event';
import { createTraceBuilder } from '../../../src/trace/builder';
import { MAX_EVENTS, drawRangeOf } from '../../../webview/diagram/viewport/reach';

/** Builds an axis at 1 px per µs with an event at each of the given times. */
function axisOf(times: readonly number[]): Parameters<typeof drawRangeOf>[0] {
  const build = createTraceBuilder({ title: 't', nodes: [{ id: 'a', role: '' }] });
  for (const t of times) build.add(t, 0, KIND.timer, -1, { timer: 1, name: 't' });
  return { columns: build.trace, rows: undefined, spacing: 'scale', rowPx: 28, usPerPx: 1, marginPx: 0 } as never;
}

const every = (stepPx: number, from: number, to: number): number[] =>
  Array.from({ length: Math.floor((to - from) / stepPx) }, (_, k) => from + k * stepPx);
const window = { along: 1000, alongPx: 1000 };

test('extends the draw range by the requested margins', () => {
  expect(drawRangeOf(axisOf(every(10, 0, 5000)), window, 0.1, 0.4)).toEqual({
    top: 900,
    bottom: 2401,
    total: 101,
    crowded: false,
    truncated: false,
  });
});

test('shrinks the margins to exclude a dense region outside the viewport', () => {
  const burst = axisOf([...every(10, 0, 2100), ...every(0.1, 2100, 2400)]);
  const { top, bottom, crowded, truncated: truncated, total } = drawRangeOf(burst, window, 0.1, 0.4);
  expect({ crowded, truncated, total }).toEqual({ crowded: false, truncated: true, total: 101 });
  expect(top).toBeGreaterThanOrEqual(900);
  expect(bottom).toBeGreaterThan(2001);
  expect(bottom).toBeLessThanOrEqual(2101);
  const wall = axisOf([...every(10, 0, 2000), ...every(0.01, 2002, 2400)]);
  expect(drawRangeOf(wall, window, 0.1, 0.4)).toMatchObject({
    top: 1000,
    bottom: 2001,
    crowded: false,
    truncated: true,
  });
});

test('decides whether it is crowded from the viewport alone', () => {
  const step = 1000 / (MAX_EVENTS + 5);
  expect(drawRangeOf(axisOf(every(step, 0, 5000)), window, 0.1, 0.4)).toMatchObject({
    top: 900,
    bottom: 2401,
    crowded: true,
    truncated: false,
  });
});
