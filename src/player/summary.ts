/** The closing page of a chapter, as plain data. The player derives it from its deck, and VS Code from the workspace. */
import type { SummaryTables } from '../notes/course/summary-tables';

export type { CellRun } from '../notes/course/summary-tables';

export interface ChapterSummary {
  readonly tables: SummaryTables;
  readonly notes: readonly ScenarioNotes[];
  /** In the order of the path. */
  readonly rules: readonly LessonRule[];
}

export interface ScenarioNotes {
  readonly id: string;
  readonly name: string;
  /** The cards of the readers' notes, with all text escaped. */
  readonly html: string;
}

export interface LessonRule {
  readonly id: string;
  readonly name: string;
  /** The title of its section of the path. */
  readonly section: string | undefined;
  /** It can have inline markup. */
  readonly rule: string;
}

/** The summary that the side bar opens. */
export interface ReaderSummary extends ChapterSummary {
  /** The name of the next chapter. */
  readonly next: string | undefined;
}

/** A click in the summary. `id` is that of an entry in the list that `type` names, or of a cell's run. */
export type SummaryRequest =
  | { readonly type: 'notes' | 'rules' | 'cell'; readonly id: string }
  | { readonly type: 'next' | 'insert' | 'test' };
