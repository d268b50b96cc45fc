/**
 * Folds the repetitions among the chosen rows, so that only their first round is drawn.
 *
 *     a a a b a a a     3 × a, b, 3 × a
 *     a b a b a b       3 × (a, b)
 *     a b b a b a b     3 × a and 4 × b, both interleaved
 */
import { addTo } from '../../base/structures/collections';
import { MIN_GROUP_SIZE } from '../span-report/tree-rows';
import type { Row } from './rows';

export interface Repeat {
  readonly rounds: readonly (readonly Row[])[];
  readonly isInterleaved: boolean;
}

export interface Outline {
  /** In depth-first order. */
  readonly drawn: readonly Row[];
  /** The repeats whose first round is drawn. */
  readonly repeats: readonly Repeat[];
}

export interface RepeatRules {
  /** Returns whether a row must be drawn by itself, with the rows above it. */
  isUnique(row: Row): boolean;
  /** Returns whether a row must be drawn, although it may stand for the equal rows after it. */
  startsRound(row: Row): boolean;
  isOpened(repeat: Repeat): boolean;
}

interface Sibling {
  readonly row: Row;
  /** Equal for rows that are drawn alike, with the rows below them. It is negative for a unique row. */
  readonly shape: number;
  readonly startsRound: boolean;
}

const MAX_ROUND_ROWS = 4;

/** `chosen` is in depth-first order. */
export function foldRepeats(chosen: readonly Row[], rules: RepeatRules): Outline {
  const found = siblingLists(chosen, rules).flatMap(repeatsAmong);
  const folded = found.filter((repeat) => !rules.isOpened(repeat));
  const laterRounds = new Set(folded.flatMap(({ rounds }) => rounds.slice(1).flat()));
  let hiddenUntil = 0;
  const drawn = chosen.filter((row) => {
    if (row.index >= hiddenUntil && laterRounds.has(row)) hiddenUntil = row.after;
    return row.index >= hiddenUntil;
  });
  const isDrawn = new Set(drawn);
  return { drawn, repeats: folded.filter(({ rounds }) => isDrawn.has(rounds[0]![0]!)) };
}

/** Returns the lists of rows that have the same nearest chosen ancestor, if they are long enough for a repeat. */
function siblingLists(chosen: readonly Row[], rules: RepeatRules): Sibling[][] {
  const lists: Sibling[][] = [];
  const shapes = new Map<string, number>();
  /** The finished rows that wait for their parent, latest first. */
  const waiting: Sibling[] = [];
  for (const row of chosen.toReversed()) {
    const inside: Sibling[] = [];
    while (waiting.length > 0 && waiting.at(-1)!.row.index < row.after) inside.push(waiting.pop()!);
    if (inside.length >= MIN_GROUP_SIZE) lists.push(inside);
    const isUnique = rules.isUnique(row) || inside.some(({ shape }) => shape < 0);
    const startsRound = rules.startsRound(row) || inside.some((each) => each.startsRound);
    waiting.push({ row, shape: isUnique ? -1 - row.index : shapeOf(row, inside), startsRound });
  }
  return [...lists, waiting.reverse()];

  /** A row without rows below it has an even shape, which needs no text. */
  function shapeOf({ key }: Row, inside: readonly Sibling[]): number {
    if (inside.length === 0) return 2 * key;
    const text = `${key} ${inside.map(({ shape }) => shape).join()}`;
    if (!shapes.has(text)) shapes.set(text, 2 * shapes.size + 1);
    return shapes.get(text)!;
  }
}

/** A run of a shape that rarely recurs separates the stretches, in which the recurring shapes alternate. */
function repeatsAmong(siblings: readonly Sibling[]): Repeat[] {
  const runs = split(siblings, (each, previous) => each.shape !== previous.shape || each.startsRound);
  const runCounts = new Map<number, number>();
  for (const [first] of runs) runCounts.set(first!.shape, (runCounts.get(first!.shape) ?? 0) + 1);
  const recurs = ([first]: readonly Sibling[]): boolean => runCounts.get(first!.shape)! >= MIN_GROUP_SIZE;
  const stretches = split(runs, (run, previous) => !recurs(run) || !recurs(previous) || run[0]!.startsRound);
  return stretches.flatMap((stretch) => {
    const sequence = stretch.length > 1 ? sequenceOf(stretch.flat()) : undefined;
    return sequence === undefined ? repeatsByShape(stretch) : [sequence];
  });
}

function sequenceOf(siblings: readonly Sibling[]): Repeat | undefined {
  for (let length = 2; length <= MAX_ROUND_ROWS && length * MIN_GROUP_SIZE <= siblings.length; length++) {
    if (siblings.length % length !== 0 || siblings.some(({ shape }, n) => shape !== siblings[n % length]!.shape))
      continue;
    const rounds = Array.from({ length: siblings.length / length }, (_, n) =>
      siblings.slice(n * length, (n + 1) * length).map(({ row }) => row),
    );
    return { rounds, isInterleaved: false };
  }
  return undefined;
}

function repeatsByShape(runs: readonly (readonly Sibling[])[]): Repeat[] {
  const byShape = new Map<number, (readonly Sibling[])[]>();
  for (const run of runs) addTo(byShape, run[0]!.shape, run);
  return [...byShape.values()]
    .map((equal) => ({ rounds: equal.flat().map(({ row }) => [row]), isInterleaved: equal.length > 1 }))
    .filter(({ rounds }) => rounds.length >= MIN_GROUP_SIZE);
}

function split<T>(items: readonly T[], startsPart: (item: T, previous: T) => boolean): T[][] {
  const parts: T[][] = [];
  for (const [n, item] of items.entries())
    if (n === 0 || startsPart(item, items[n - 1]!)) parts.push([item]);
    else parts.at(-1)!.push(item);
  return parts;
}
