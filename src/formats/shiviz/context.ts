/** State shared by the stages of the ShiViz reader. */
import type { ReadOptions } from '../format';

export interface ShivizContext {
  readonly options: ReadOptions;
  /** Notes for the user on what the log lacks. */
  readonly missing: string[];
  /** Adds a note to `missing` that is no hole, because the clocks order the events without their times. */
  noteOnTimes(text: string): void;
  /** Reports an error at a 1-based line and column. */
  error(code: string, line: number, column: number, message: string, endColumn?: number): void;
}
