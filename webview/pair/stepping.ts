/**
 * Steps two stories together. The merged run follows the current step, so that the side area, the host and the
 * view state need no second mechanism. If the merged run or one story moves by itself, the pair follows it.
 */
import { SIDES, mapPair } from '../../src/base/pair';
import type { Pair, SideIndex } from '../../src/base/pair';
import { shownSentence } from '../../src/diagram/content/result/sentence';
import { differencesOf, matchSteps } from '../../src/diagram/pair/match-steps';
import type { PairedStep } from '../../src/diagram/pair/match-steps';
import { storyStepsOf } from '../../src/diagram/pair/story-steps';
import type { Moments } from '../../src/diagram/structure/moments';
import type { StoryPair } from '../../src/rpc/story-pair';
import { END_KEY } from '../../src/trace/stops';
import { captionSource } from '../store/run/event-labels';
import { isAtResult } from '../store/steps/lesson';
import type { PairedSteps } from '../store/steps/paired-steps';
import type { Move } from '../store/steps/step';
import { currentCaption } from '../store/steps/step-caption';
import type { Store } from '../store/store';
import type { SideCaption } from './story-side';

export interface Stepping extends PairedSteps<Store> {
  readonly pair: StoryPair;
  /** The steps of each story that were matched. */
  readonly moments: Pair<Moments>;
  readonly paired: readonly PairedStep[];
  /** Says how the stories relate, if they have no difference to go to or differ only in time. */
  readonly remark: string;
  captionOf(side: SideIndex): SideCaption;
  /** Follows the current event of the merged run. */
  followMerged(): void;
  /** Follows the current event of a story, such as after a click on it. */
  followStory(side: SideIndex): void;
}

const WAITING_CAPTION = 'Only the other run has this step.';

/** Both stores must have their run, with its story and its details. `onStep` is called after each move. */
export function createStepping(merged: Store, stores: Pair<Store>, pair: StoryPair, onStep: () => void): Stepping {
  const moments = mapPair(stores, ({ visible }) => visible.steps!);
  const stories = mapPair(stores, ({ run }, side) => storyStepsOf(captionSource(run!), moments[side]));
  const paired = matchSteps(stories, pair.isRelated);
  const differences = pair.isRelated ? differencesOf(paired, stories) : [];
  /** For each step of a story, its position in `paired`. */
  const positions = mapPair(SIDES, (side) => [...paired.keys()].filter((k) => paired[k]!.steps[side] !== undefined));
  const last = paired.length - 1;
  let current = 0;
  let isAtEnding = false;
  /** True while this module moves the stores, whose notifications it must then not follow. */
  let isMoving = false;

  return {
    pair,
    moments,
    stores,
    differences,
    paired,
    count: paired.length,
    remark: remarkOf(
      pair.isRelated,
      paired.every(({ isMatch }) => isMatch),
      differences.length > 0,
    ),
    get current() {
      return current;
    },
    get isAtEnding() {
      return isAtEnding;
    },
    stepOf: (event) => (event === merged.step ? current : positionOfMerged(event)),
    goTo,
    move,
    captionOf,
    caption() {
      if (isAtEnding) return `Results. First run: ${verdictOf(0)} Second run: ${verdictOf(1)}`;
      const prefix = current === differences[0] ? 'First difference. ' : '';
      if (paired[current]!.isMatch) return `${prefix}In both runs: ${captionOf(0).text}`;
      return `${prefix}First run: ${captionOf(0).text} Second run: ${captionOf(1).text}`;
    },
    followMerged() {
      if (isMoving) return;
      // A comparison without a selected step opens at its ending.
      if (merged.view.step === undefined || merged.view.stop === END_KEY) goToEnding();
      else show(positionOfMerged(merged.step), false);
    },
    followStory(side) {
      if (!isMoving) goTo(positionOf(side, stores[side].step));
    },
  };

  function move(to: Move): boolean {
    if (to === 'last' || (to === 'forward' && current === last)) {
      goToEnding();
      return true;
    }
    // A comparison opens at its ending, from where the next difference is the first one.
    const [after, before] = isAtEnding ? [-1, last + 1] : [current, current];
    const targets: { readonly [M in Move]?: number } = {
      first: 0,
      back: before - 1,
      forward: current + 1,
      nextDifference: differences.find((position) => position > after) ?? current,
      previousDifference: differences.findLast((position) => position < before) ?? current,
    };
    const target = targets[to];
    if (target !== undefined) goTo(target);
    return target !== undefined;
  }

  function goTo(position: number): void {
    show(Math.max(0, Math.min(last, position)), false);
    isMoving = true;
    merged.goTo(mergedEventAt(current));
    isMoving = false;
  }

  function goToEnding(): void {
    show(last, true);
    isMoving = true;
    merged.goToStop(mergedEventAt(last), END_KEY);
    isMoving = false;
  }

  /** Moves both stories. A story without a step at this position stays at its previous step. */
  function show(position: number, isEnding: boolean): void {
    current = position;
    isAtEnding = isEnding;
    isMoving = true;
    for (const side of SIDES) {
      const store = stores[side];
      const row = Math.max(
        0,
        positions[side].findLastIndex((each) => each <= position),
      );
      if (isEnding) store.move('last');
      else if (moments[side].rowAt(store.step) !== row || isAtResult(store)) store.goToRow(row);
    }
    isMoving = false;
    onStep();
  }

  function positionOf(side: SideIndex, event: number): number {
    return positions[side][Math.max(0, moments[side].rowAt(event))]!;
  }

  /** An event that both runs have belongs to the story that shows it, or else to the first story. */
  function positionOfMerged(mergedEvent: number): number {
    const events = mapPair(pair.sides, ({ mergedEvents }) => mergedEvents.indexOf(mergedEvent));
    const isShown = (side: SideIndex): boolean =>
      moments[side].all[moments[side].rowAt(events[side])]?.events.includes(events[side]) === true;
    const side = SIDES.find(isShown) ?? (events[0] >= 0 ? 0 : 1);
    return positionOf(side, events[side]);
  }

  /** Prefers an event that leads back to this position, so that a reload restores it. */
  function mergedEventAt(position: number): number {
    const candidates = SIDES.flatMap((side) => {
      const step = paired[position]!.steps[side];
      const events = step === undefined ? [] : [stores[side].step, ...moments[side].all[step]!.events];
      return events.map((event) => pair.sides[side].mergedEvents[event]!);
    });
    return candidates.find((event) => positionOfMerged(event) === position) ?? candidates[0]!;
  }

  function verdictOf(side: SideIndex): string {
    return shownSentence(stores[side].run!)?.text ?? captionOf(side).text;
  }

  function captionOf(side: SideIndex): SideCaption {
    // The verdict is directly below the caption.
    if (isAtResult(stores[side])) return { text: '', look: 'same' };
    const { steps, isMatch } = paired[current]!;
    if (steps[side] === undefined) return { text: WAITING_CAPTION, look: 'waiting' };
    const isDifferent = pair.isRelated && (!isMatch || differences.includes(current));
    return { text: currentCaption(stores[side], stores[side].run!), look: isDifferent ? 'different' : 'same' };
  }
}

function remarkOf(isRelated: boolean, isAllMatched: boolean, hasDifferences: boolean): string {
  if (!isRelated) return 'Unrelated runs: no matched steps';
  if (!isAllMatched) return '';
  return hasDifferences ? 'Only the times differ' : 'The key events are the same';
}
