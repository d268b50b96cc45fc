/** The progress and results of the `vary` table of an open scenario. */

export interface TableState {
  readonly going: boolean;
  /** True for a bundled scenario on the path of its chapter. */
  readonly isOnPath?: boolean;
  readonly title: { readonly rows: string; readonly columns: string };
  readonly rows: readonly string[];
  /** True if the rows are crash points, which the table shows by their index. */
  readonly hasCrashRows?: boolean;
  /** Empty if there is one axis, or if each row has its own columns. */
  readonly columns: readonly string[];
  /** The completed runs. */
  readonly runs: readonly TableRun[];
  readonly total: number;
  readonly leftOut: number;
  /** Index of the run that matches the current text, or -1. */
  readonly current: number;
  /** `index` is the position of the expectation in the scenario's `expect`. */
  readonly verdicts: readonly {
    readonly index: number;
    readonly words: string;
    readonly ok: boolean;
    readonly detail: string;
  }[];
}

export interface TableRun {
  readonly row: number;
  readonly column: number;
  /** The label of the run's column. */
  readonly label: string;
  readonly word: string;
  readonly bad: boolean;
}

/** A user action on the table. `open` writes the choices of a run into the scenario text. */
export type TableRequest =
  | { readonly what: 'open'; readonly run: number }
  | { readonly what: 'stop' }
  | { readonly what: 'run' };
