/** The steps of two stories side by side, as the toolbar, the keys and the announcer use them. */
import type { Pair } from '../../../src/base/pair';
import type { ViewState } from '../view/view-state';
import type { Move } from './step';

/** All steps are zero-based. */
export interface PairedSteps<S = unknown> {
  readonly count: number;
  readonly current: number;
  /** True at the stop after the last step, where each story marks its result. */
  readonly isAtEnding: boolean;
  /** The steps at which a difference starts. */
  readonly differences: readonly number[];
  /** The store of each story. */
  readonly stores: Pair<S>;
  /** Returns the step that shows an event of the merged run. */
  stepOf(event: number): number;
  goTo(step: number): void;
  /** Returns false for a move that the merged run makes, such as the one to the next fault. */
  move(move: Move): boolean;
  /** Returns the captions of both stories, for screen readers. */
  caption(): string;
}

/** The view state in which no tool needs the merged picture. */
export const WITHOUT_MERGED_TOOLS = {
  findOpen: false,
  findFilter: false,
  cones: false,
  seeAs: '',
} as const satisfies Partial<ViewState>;
