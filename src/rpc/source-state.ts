/** What a view knows about the text editor that shows its file. */

export interface SourceState {
  /** Whether the text is on screen, and whether it has the focus. */
  readonly is: 'hidden' | 'visible' | 'focused';
  /** Set while the text has the focus, and the line of its cursor has events. */
  readonly cursor?: SourceCursor | undefined;
}

export interface SourceCursor {
  readonly run: number;
  /** Ascending. */
  readonly events: readonly number[];
  /** True if the user has moved the cursor to the line, and false after an edit, which reveals its result instead. */
  readonly isRevealed: boolean;
}
