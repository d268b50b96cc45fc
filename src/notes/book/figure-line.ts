/** The line of a summary that names the book's figure for a run. */
import { byEdition } from '../../base/edition';
import type { ByEdition, Edition } from '../../base/edition';
import { setupHash } from '../../scenario/same-outcome';
import type { Scenario } from '../../scenario/scenario';
import { currentIdOf } from '../course/successors';
import figureRuns from './figure-runs.json';
import { BOOK_FIGURES } from './figures';
import type { BookFigure } from './figures';

/** The id of each scenario with a figure, by its `runKey`. */
const FIGURE_RUNS: { readonly [key: string]: string } = figureRuns;

/** The lookup is by the input of the run, so a copy has the line, and a changed run does not. */
export function bookFigureLine(scenario: Scenario): ByEdition<string> | undefined {
  if (scenario.world.model.sources !== undefined) return undefined;
  const id = FIGURE_RUNS[runKey(scenario)];
  if (id === undefined) return undefined;
  const figures = BOOK_FIGURES.filter(({ scenarios }) => scenarios.includes(currentIdOf(id)));
  return byEdition((edition) => figures.map((figure) => comparison(figure, edition)).join(' '));
}

/** A comparison of several runs is another picture than its first run alone. */
export function runKey({ world, compare }: Scenario): string {
  return setupHash(world) + (compare === undefined ? '' : ' compared');
}

function comparison(figure: BookFigure, edition: Edition): string {
  return `Compare with figure ${referenceTo(figure, edition)}. ${figure.difference ?? ''}`.trimEnd();
}

function referenceTo({ first, second }: BookFigure, edition: Edition): string {
  if (first === undefined) return `${second} in the book’s second edition`;
  if (edition === 'first') return `${first} in the book (second edition: ${second})`;
  return `${second} in the book (first edition: ${first})`;
}
