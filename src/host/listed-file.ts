/** A file in a tree or a list. */
import type { Uri } from 'vscode';

/** The argument of commands invoked on a tree item. */
export interface ListedFile {
  readonly uri: Uri;
  readonly kind: 'scenario' | 'note' | 'trace';
  /** Set for a row of a chapter's path, which opens with its prediction. */
  readonly isOnPath?: true;
  /** The chapter that lists a scenario. A path may list a scenario of another chapter. */
  readonly listedIn?: string;
  /** The section of the chapter notes to show with it. */
  readonly see?: string;
}

export interface WorkspaceRow extends ListedFile {
  /** The label of the main scenario of a puzzle answer. */
  readonly answer?: string;
}

/** Reads the title without parsing the scenario. Returns '' if it has none. */
export function writtenTitle(text: string): string {
  const [, title = ''] = /^title:[ \t]*(.*?)[ \t]*$/m.exec(text) ?? [];
  return title.replace(/^(["'])(.*)\1$/, '$2');
}
