/** The status line of a scenario whose protocol is user code: errors, the verdict, and the hints of a puzzle. */

/** An error in user code. `file` is the file name without its folder. */
interface CodeErrorStatus {
  readonly file: string;
  readonly line: number;
  readonly message: string;
  /** `load`: the code did not run, so the displayed run is stale. `run`: the displayed run ends at the error. */
  readonly phase: 'load' | 'run';
}

/** The reason why the code may not run. `message` names the file. */
export interface BlockedStatus {
  readonly reason: 'restricted-mode' | 'outside-workspace';
  readonly message: string;
}

export interface VerdictStatus {
  /**
   * A complete search without a failure is `passed`, or `warning` if its limits omit activity. For a puzzle it is
   * `solved`, or `modified` if that was edited.
   */
  readonly state: 'checking' | 'stopped' | 'failed' | 'passed' | 'warning' | 'solved' | 'modified';
  readonly text: string;
  /** What the search has tried and omitted, and after a failure the verdicts of the other rules. */
  readonly details?: string;
  /** The label of the button that widens the search. */
  readonly offer?: string | undefined;
}

export interface PuzzleStatus {
  /** The hints that the user has opened, in order. */
  readonly hints: readonly string[];
  readonly hintCount: number;
}

export interface ProtocolStatus {
  readonly blocked?: BlockedStatus | undefined;
  readonly error?: CodeErrorStatus | undefined;
  readonly verdict?: VerdictStatus | undefined;
  /** Set if the search has found a failing run: whether the view shows it instead of the scenario's own run. */
  readonly failingRun?: 'shown' | 'hidden' | undefined;
  readonly puzzle?: PuzzleStatus | undefined;
  /** The event to select once the view shows this run: the violation or the error. */
  readonly focus?: { readonly run: number; readonly event: number } | undefined;
}

export type ProtocolAction =
  | 'unblock'
  | 'showError'
  | 'showFailingRun'
  | 'showOwnRun'
  | 'openTableRun'
  | 'saveFailingRun'
  | 'widenSearch'
  | 'stop'
  | 'restart'
  | 'nextHint'
  | 'closeHints'
  | 'showSolution'
  | 'copySolution';
