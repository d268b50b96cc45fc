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
}
