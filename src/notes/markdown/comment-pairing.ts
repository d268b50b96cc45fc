/**
 * Pairs the `%%` delimiters of Obsidian's comments. A text can also have stray delimiters, as in `100%%`, so it has
 * several readings. Each reading has a cost, and the comments of all cheapest readings are hidden: an ambiguity omits
 * too much text, with a warning, instead of publishing a comment.
 */

/** The neighbour on one side of a delimiter. `edge` is the start or the end of its line. */
export type Neighbour = 'edge' | 'space' | 'text';

export interface Delimiter {
  readonly offset: number;
  /** Identifies its Markdown block. */
  readonly block: number;
  readonly before: Neighbour;
  readonly after: Neighbour;
  /** Set for a doubled percent sign, as in `100%% of`. It starts no comment that spans blocks. */
  readonly isPercentage: boolean;
}

export type Pair = readonly [opening: Delimiter, closing: Delimiter];

/** A step of a reading consumes `length` delimiters. Unless it has only one, its first and its last form a pair. */
interface Step {
  readonly length: number;
  readonly cost: number;
}

/** The costs of a stray delimiter, and of a comment that spans blocks. */
interface Weights {
  readonly stray: number;
  readonly crossBlock: number;
}

/** The cost of opening a comment, by the neighbours outside and inside it. Closing is the mirror image. */
const PAIRING_COST: Record<Neighbour, Record<Neighbour, number>> = {
  edge: { edge: 0, space: 0, text: 0 },
  space: { edge: 1, space: 1, text: 0 },
  text: { edge: 2, space: 2, text: 1 },
};
/** A comment that starts with a line break usually ends with one. */
const MISMATCH_COST = 2;
const STRAY_AT_EDGE_COST = 2;
/** Selects the fewest strays, as Obsidian does. Block boundaries do not decide which delimiter is the stray. */
const FEWEST_STRAYS: Weights = { stray: 1_000, crossBlock: 0 };
/** Finds a comment between two strays, but does not prefer it to two comments in adjacent blocks. */
const CHEAP_STRAYS: Weights = { stray: 1, crossBlock: 1 };

/** The pairs can overlap. */
export function pairDelimiters(delimiters: readonly Delimiter[]): Pair[] {
  const cheapest = [FEWEST_STRAYS, CHEAP_STRAYS].flatMap((weights) => cheapestPairs(delimiters, weights));
  return [...cheapest, ...pairsBeforeUnclosed(delimiters)];
}

/** A last delimiter at the start of a line can open a comment that is not closed. The others then pair in order. */
function pairsBeforeUnclosed(delimiters: readonly Delimiter[]): Pair[] {
  if (delimiters.length % 2 === 0 || delimiters.at(-1)!.before !== 'edge') return [];
  const pairs = Array.from({ length: (delimiters.length - 1) / 2 }, (_, k): Pair => [
    delimiters[2 * k]!,
    delimiters[2 * k + 1]!,
  ]);
  return pairs.every(isSymmetric) ? pairs : [];
}

function cheapestPairs(delimiters: readonly Delimiter[], weights: Weights): Pair[] {
  const steps = delimiters.map((_, k) => stepsAt(delimiters, k, weights));
  const costFrom = new Array<number>(delimiters.length + 1).fill(0);
  for (let k = delimiters.length - 1; k >= 0; k--)
    costFrom[k] = Math.min(...steps[k]!.map(({ length, cost }) => cost + costFrom[k + length]!));

  const pairs: Pair[] = [];
  const reached = new Set([0]);
  for (const [k, opening] of delimiters.entries()) {
    if (!reached.has(k)) continue;
    const cheapest = steps[k]!.filter(({ length, cost }) => cost + costFrom[k + length]! === costFrom[k]);
    for (const { length } of cheapest) {
      reached.add(k + length);
      if (length > 1) pairs.push([opening, delimiters[k + length - 1]!]);
    }
  }
  return pairs;
}

/** A delimiter is a stray, or opens a comment. That comment can contain one stray. */
function stepsAt(delimiters: readonly Delimiter[], k: number, weights: Weights): Step[] {
  const [first, second, third] = [delimiters[k]!, delimiters[k + 1], delimiters[k + 2]];
  const steps = [{ length: 1, cost: weights.stray + (isAtEdge(first) ? STRAY_AT_EDGE_COST : 0) }];
  if (second) steps.push({ length: 2, cost: pairCost(first, second, weights) });
  if (second && third && !isAtEdge(second)) {
    const innerStray = second.isPercentage ? weights.stray : FEWEST_STRAYS.stray;
    steps.push({ length: 3, cost: pairCost(first, third, weights) + innerStray });
  }
  return steps;
}

function pairCost(opening: Delimiter, closing: Delimiter, weights: Weights): number {
  const cost =
    PAIRING_COST[opening.before][opening.after] +
    PAIRING_COST[closing.after][closing.before] +
    (isSymmetric([opening, closing]) ? 0 : MISMATCH_COST);
  if (opening.block === closing.block) return cost;
  return opening.isPercentage ? Infinity : cost + weights.crossBlock;
}

function isSymmetric([opening, closing]: Pair): boolean {
  return (opening.after === 'edge') === (closing.before === 'edge');
}

function isAtEdge({ before, after, isPercentage }: Delimiter): boolean {
  return !isPercentage && (before === 'edge' || after === 'edge');
}
