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

/** The cost of opening a comment, by the neighbours outside and inside it. Closing is the mirror image. */
const PAIRING_COST: Record<Neighbour, Record<Neighbour, number>> = {
  edge: { edge: 0, space: 0, text: 0 },
  space: { edge: 1, space: 1, text: 0 },
  text: { edge: 2, space: 2, text: 1 },
};
const MAX_PLAUSIBLE_COST = 1;
const CROSS_BLOCK_COST = 1;
/** A comment that starts with a line break usually ends with one. */
const MISMATCH_COST = 2;
const STRAY_AT_EDGE_COST = 2;
/** The high cost selects the fewest strays, as Obsidian does. The low one finds a comment between two strays. */
const [HIGH_STRAY_COST, LOW_STRAY_COST] = [1_000, 1];

/** The pairs can overlap. */
export function pairDelimiters(delimiters: readonly Delimiter[]): Pair[] {
  const cheapest = [HIGH_STRAY_COST, LOW_STRAY_COST].flatMap((strayCost) => cheapestPairs(delimiters, strayCost));
  return [...cheapest, ...pairsInOrder(delimiters)];
}

/** Obsidian pairs the delimiters in order. That reading counts if each pair has the shape of a comment. */
function pairsInOrder(delimiters: readonly Delimiter[]): Pair[] {
  const pairs = Array.from({ length: Math.floor(delimiters.length / 2) }, (_, k): Pair => [
    delimiters[2 * k]!,
    delimiters[2 * k + 1]!,
  ]);
  return pairs.every(isPlausible) ? pairs : [];
}

function isPlausible([opening, closing]: Pair): boolean {
  const costs = [PAIRING_COST[opening.before][opening.after], PAIRING_COST[closing.after][closing.before]];
  const hasPercentage = opening.isPercentage || (closing.isPercentage && opening.block !== closing.block);
  return Math.max(...costs) <= MAX_PLAUSIBLE_COST && isSymmetric([opening, closing]) && !hasPercentage;
}

function cheapestPairs(delimiters: readonly Delimiter[], strayCost: number): Pair[] {
  const steps = delimiters.map((_, k) => stepsAt(delimiters, k, strayCost));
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
function stepsAt(delimiters: readonly Delimiter[], k: number, strayCost: number): Step[] {
  const [first, second, third] = [delimiters[k]!, delimiters[k + 1], delimiters[k + 2]];
  const steps = [{ length: 1, cost: strayCost + (isAtEdge(first) ? STRAY_AT_EDGE_COST : 0) }];
  if (second) steps.push({ length: 2, cost: pairCost(first, second) });
  if (second && third && !isAtEdge(second))
    steps.push({ length: 3, cost: pairCost(first, third) + (second.isPercentage ? strayCost : HIGH_STRAY_COST) });
  return steps;
}

function pairCost(opening: Delimiter, closing: Delimiter): number {
  const cost =
    PAIRING_COST[opening.before][opening.after] +
    PAIRING_COST[closing.after][closing.before] +
    (isSymmetric([opening, closing]) ? 0 : MISMATCH_COST);
  if (opening.block === closing.block) return cost;
  return opening.isPercentage ? Infinity : cost + CROSS_BLOCK_COST;
}

function isSymmetric([opening, closing]: Pair): boolean {
  return (opening.after === 'edge') === (closing.before === 'edge');
}

function isAtEdge({ before, after, isPercentage }: Delimiter): boolean {
  return !isPercentage && (before === 'edge' || after === 'edge');
}
