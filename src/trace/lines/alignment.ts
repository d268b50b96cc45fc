/**
 * Aligns a stored passage with a file, as a diff does, and scores each place that its middle line can have. Lines that
 * precede or follow the passage cost nothing, because files grow at both ends.
 */
import type { Passage } from './line-id';
import type { Lines } from './short-lines';

export interface Candidate {
  readonly line: number;
  readonly isTwin: boolean;
  readonly score: number;
  /** The score if inserted lines cost nothing, as in a diff. */
  readonly looseScore: number;
}

export interface Alignment {
  /** The twins, and the other lines of the same shape. */
  readonly candidates: readonly Candidate[];
  /** The best score of an alignment in which the line is deleted. */
  readonly ifDeleted: number;
  readonly looseIfDeleted: number;
}

/** The score of an equal line. Identities store scores, so these three must never change. */
export const MATCH = 2;
const REWORDING = 1;
/** The cost of an inserted line. A run of lines that are not in the outline counts as one. */
const INSERTION = 1;
/** Stands for such a run. */
const RUN = -1;
/** A longer outline takes too long for each note. */
const MAX_OUTLINE = 5_000;

/** Returns undefined if the outline is too long. */
export function align(lines: Lines, passage: Passage, outline: readonly number[]): Alignment | undefined {
  if (outline.length > MAX_OUTLINE) return undefined;
  const items = withGaps(outline, lines.count);
  const keys = Uint32Array.from(items, (line) => (line === RUN ? 0 : lines.shortKeys[line]!));
  const [tight, loose] = [scorerOf(passage, keys, INSERTION), scorerOf(passage, keys, 0)];
  const candidates: Candidate[] = [];
  items.forEach((line, k) => {
    if (line === RUN || lines.shapes[line] !== passage.shape) return;
    const isTwin = lines.keys[line] === passage.key;
    const own = isTwin ? MATCH : REWORDING;
    candidates.push({ line, isTwin, score: own + tight.around(k), looseScore: own + loose.around(k) });
  });
  return { candidates, ifDeleted: tight.ifDeleted, looseIfDeleted: loose.ifDeleted };
}

/** The score of an unchanged passage. */
export function fullScoreOf({ before, after }: Passage): number {
  return (before.length + 1 + after.length) * MATCH;
}

function scorerOf(
  { before, after }: Passage,
  keys: Uint32Array,
  insertion: number,
): { around(index: number): number; readonly ifDeleted: number } {
  const upTo = scoresOfPrefixes(before, keys, insertion);
  const from = scoresOfPrefixes(after.toReversed(), keys.toReversed(), insertion).reverse();
  return {
    around: (index) => upTo[index]! + from[index + 1]!,
    ifDeleted: upTo.reduce((best, score, k) => Math.max(best, score + from[k]!), 0),
  };
}

/** Adds one item for each gap of the outline. A gap of one line is that line, because it can be a rewording. */
function withGaps(outline: readonly number[], count: number): number[] {
  const items: number[] = [];
  let previous = -1;
  for (const line of [...outline, count]) {
    if (line > previous + 1) items.push(line === previous + 2 ? previous + 1 : RUN);
    if (line < count) items.push(line);
    previous = line;
  }
  return items;
}

/** At index `n`, the best score of the stored lines against any lines that end with the first `n` of `keys`. */
function scoresOfPrefixes(stored: readonly number[], keys: Uint32Array, insertion: number): Int32Array {
  const scores = new Int32Array(keys.length + 1);
  for (const wanted of stored) {
    let diagonal = 0;
    for (let n = 1; n <= keys.length; n++) {
      const ifSkipped = scores[n]!;
      scores[n] = Math.max(ifSkipped, scores[n - 1]! - insertion, keys[n - 1] === wanted ? diagonal + MATCH : 0);
      diagonal = ifSkipped;
    }
  }
  return scores;
}
