/** The step counter of a view. */
import { grouped } from './count';

export interface StepPosition {
  /** 1-based. */
  readonly row: number;
  /** Absent if the number of steps is hidden from the user. */
  readonly rows?: number;
}

/** Returns the two parts of the counter: `Step 12` and ` of 13`. A plus sign means that the run is still growing. */
export function stepCounter({ row, rows }: StepPosition, isComplete: boolean): readonly [string, string] {
  return [`Step ${grouped(row)}`, rows === undefined ? '' : ` of ${grouped(rows)}${isComplete ? '' : '+'}`];
}
