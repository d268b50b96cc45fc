/** The size of a story follows the size of its viewport. */
import { expect, test } from 'vitest';
import { fitStory } from '../../src/diagram/fit';
import { heightOf } from '../../src/diagram/layout/axis';
import { MODELS } from '../../src/models/registry';
import { parseScenario } from '../../src/scenario/parse/parse';
import { runScenario } from '../../src/scenario/run/run';
import { bundledFiles, idOf } from '../bundled';
import { storyWindow } from './defects/drawing';

const { text, files } = bundledFiles('.scenario.yaml').find(({ path }) => idOf(path) === 'paxos-duel')!;
const { trace } = runScenario(parseScenario(text, MODELS, files).scenario!);
const windowOf = (acrossPx: number, alongPx: number) =>
  storyWindow(trace, [], { timeDirection: 'down', size: { acrossPx, alongPx } });

test('lanes shrink with the viewport, down to a min width', () => {
  const widths = [900, 600, 400, 200, 100].map((acrossPx) => windowOf(acrossPx, 600).lanes.lanePx);
  expect(widths).toEqual(widths.toSorted((a, b) => b - a));
  expect(widths.slice(-2)).toEqual([68, 68]);
});

test('rows shrink with the viewport, down to the height of their content', () => {
  const heights = [800, 600, 450, 200, 100].map((alongPx) => heightOf(fitStory(windowOf(700, alongPx), alongPx)));
  expect(heights).toEqual(heights.toSorted((a, b) => b - a));
  expect(heights[2]).toBeLessThanOrEqual(450);
  expect(heights[3]).toBeGreaterThan(300);
  expect(heights[4]).toBe(heights[3]);
});
