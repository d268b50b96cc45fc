// @module-tag slow
/** The figure in a summary. This test reads the table that book-figures.test.ts writes, so it has its own file. */
import { expect, test } from 'vitest';
import { MODELS } from '../../src/models/registry';
import { bookFigureLine } from '../../src/notes/book/figure-line';
import { override } from '../../src/scenario/parse/overrides';
import { parseScenario } from '../../src/scenario/parse/parse';
import type { Scenario } from '../../src/scenario/scenario';
import { bundledFiles, idOf } from '../bundled';

function scenarioOf(id: string): Scenario {
  const { text, files } = bundledFiles('.scenario.yaml').find(({ path }) => idOf(path) === id)!;
  return parseScenario(text, MODELS, files).scenario!;
}

test('a summary names the figure and the difference, unless the run is changed', () => {
  expect(bookFigureLine(scenarioOf('lease-pause'))).toEqual({
    first: 'Compare with figure 8-4 in the book (second edition: 9-4).',
    second: 'Compare with figure 9-4 in the book (first edition: 8-4).',
  });
  expect(bookFigureLine(scenarioOf('answer-before-question'))?.first).toMatch(/5-5.*instead of partitions/);
  expect(bookFigureLine(override(scenarioOf('lease-pause'), { seed: '99' }).scenario!)).toBeUndefined();
  expect(bookFigureLine(scenarioOf('request-lost'))).toBeUndefined();
});
