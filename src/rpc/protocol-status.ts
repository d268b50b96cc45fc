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
   * `solved`, or `modified` if that was edited. A search is `paused` at its time limit, and can continue.
   */
  readonly state: 'checking' | 'paused' | 'stopped' | 'failed' | 'passed' | 'warning' | 'solved' | 'modified';
  readonly text: string;
  /** The progress of a running search. It is separate from `text`, whose line breaks it would change. */
  readonly count?: string;
  /** After a failure: the other rules that are broken, and the warnings about those that hold. Never folded. */
  readonly alerts?: string;
  /** After a failure: the names of the other invariants that hold. */
  readonly holding?: readonly string[];
  /** What the search has tried and omitted, and after a failure the other rules that hold. */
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
  /** The same for the replay of the last counterexample, which replaces the failing run after a fix. */
  readonly replay?: 'shown' | 'hidden' | undefined;
  /** Whether the verdict covers the displayed run, which then needs no verdict of its own. */
  readonly coversRun?: boolean;
  readonly canSaveTest?: boolean;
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
  | 'continue'
  | 'restart'
  | 'nextHint'
  | 'closeHints'
  | 'showSolution'
  | 'copySolution';
