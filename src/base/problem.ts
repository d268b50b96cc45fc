/**
 * A diagnostic with its location and an optional fix. Expected failures are values: parsers of scenarios and traces
 * return every problem that they find and do not throw.
 */
export interface Problem {
  /** A hint describes valid input that may not do what its author expects. */
  readonly severity: 'error' | 'warning' | 'hint';
  /** From 1, in UTF-16 code units; the end is exclusive. */
  readonly line: number;
  readonly column: number;
  readonly endLine: number;
  readonly endColumn: number;
  readonly message: string;
  /** The message without the position that it names, such as `span 3`. Equal problems share it. */
  readonly reason?: string;
  /** The nearest valid text for the range, offered as a quick fix. */
  readonly suggestion?: string;
  /** Stable id of the rule, such as `unknown-key`. */
  readonly code: string;
  /** The location in an extended file, if the problem is there. The range above is then that of the `extend` key. */
  readonly inFile?: {
    readonly file: string;
    readonly line: number;
    readonly column: number;
    readonly endLine: number;
    readonly endColumn: number;
    readonly suggestion?: string;
  };
}

export function errorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
