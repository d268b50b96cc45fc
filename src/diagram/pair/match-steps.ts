/** Matches the steps of two stories, so that they share their rows and one slider can step both. */
import type { Pair } from '../../base/pair';
import { alignSequences } from '../../base/structures/sequences';

export interface StoryStep {
  /** All that the step says. Two steps match if they say the same, at any time. */
  readonly content: string;
  /** For each event, its nodes and its type. Steps that differ advance together if they have one in common. */
  readonly outlines: readonly string[];
  readonly timeUs: number;
}

/** One position of the slider. */
export interface PairedStep {
  /** The step of each story. Undefined if that story waits for the other one. */
  readonly steps: Pair<number | undefined>;
  readonly isMatch: boolean;
}

/** Returns positions that have each step of each story once, in order. Unrelated stories have no matches. */
export function matchSteps([left, right]: Pair<readonly StoryStep[]>, isRelated: boolean): PairedStep[] {
  const isEqual = (l: number, r: number): boolean => left[l]!.content === right[r]!.content;
  const isAlike = (l: number, r: number): boolean =>
    left[l]!.outlines.some((each) => right[r]!.outlines.includes(each));
  const isSimultaneous = (l: number, r: number): boolean => left[l]!.timeUs === right[r]!.timeUs && isAlike(l, r);
  const partners = new Map<number, number>();
  alignSequences(left.length, right.length, isRelated ? [isEqual, isSimultaneous, isAlike] : [], (l, r) =>
    partners.set(l, r),
  );

  const paired: PairedStep[] = [];
  let nextRight = 0;
  const addRightStepsBefore = (end: number): void => {
    for (; nextRight < end; nextRight++) paired.push({ steps: [undefined, nextRight], isMatch: false });
  };
  for (let l = 0; l < left.length; l++) {
    const r = partners.get(l);
    if (r !== undefined) {
      addRightStepsBefore(r);
      nextRight = r + 1;
    }
    paired.push({ steps: [l, r], isMatch: isRelated && r !== undefined && isEqual(l, r) });
  }
  addRightStepsBefore(right.length);
  return paired;
}

/** Merges the steps of two stories in the order of their times. Simultaneous steps share a position. */
export function matchTimes([left, right]: Pair<readonly number[]>): PairedStep['steps'][] {
  const merged: PairedStep['steps'][] = [];
  for (let l = 0, r = 0; l < left.length || r < right.length;) {
    const timeUs = Math.min(left[l] ?? Infinity, right[r] ?? Infinity);
    merged.push([left[l] === timeUs ? l++ : undefined, right[r] === timeUs ? r++ : undefined]);
  }
  return merged;
}

/**
 * Returns the positions at which a difference starts. Consecutive steps of only one story are one difference. If all
 * steps match, a difference is a step whose delay after the previous step differs.
 */
export function differencesOf(paired: readonly PairedStep[], [left, right]: Pair<readonly StoryStep[]>): number[] {
  const positions = [...paired.keys()];
  if (paired.every(({ isMatch }) => isMatch)) return positions.filter((k) => delayUs(left, k) !== delayUs(right, k));
  const waitingSide = (k: number): number => paired[k]?.steps.indexOf(undefined) ?? -1;
  const continuesDifference = (k: number): boolean => waitingSide(k) >= 0 && waitingSide(k) === waitingSide(k - 1);
  return positions.filter((k) => !paired[k]!.isMatch && !continuesDifference(k));
}

function delayUs(steps: readonly StoryStep[], k: number): number {
  return steps[k]!.timeUs - (steps[k - 1]?.timeUs ?? 0);
}
