/**
 * Follows files that are renamed or moved in VS Code: notes files follow their run, and the references to and from the
 * moved files are updated. All of it happens after the rename, so undoing a rename is handled like any other.
 */
import { RelativePattern, WorkspaceEdit, workspace } from 'vscode';
import type { Disposable } from 'vscode';
import { isScenarioFile } from '../../../base/files/scenario-file';
import { isRunLink } from '../../../notes/user/run-link';
import { isCodeFile } from '../../documents/code-problems';
import { EXCLUDED_FILES } from '../../documents/notes-index';
import { isFolder } from '../../files';
import type { Renamed } from '../../files';
import type { Host } from '../../host';

const OWN_FILES = '**/*.{scenario.yaml,scenario.yml,trace.jsonl,notes.md,faultline.svg}';
const OWN_NAME = /\.(?:scenario\.ya?ml|trace\.jsonl|notes\.md|faultline\.svg)$/;
/** *Rename* preselects all of a name but its last extension, so typing a new one leaves `charge.yaml`. */
const SHORTENED_SCENARIO_NAME = /\.(?:ya?ml|scenario)$|\/[^./]+$/;

export function followRenames(host: Host): Disposable {
  const { onError } = host;
  /** The targets of the renames that this module has requested. */
  const requested = new Set<string>();
  let queue = Promise.resolve();
  return workspace.onDidRenameFiles(({ files }) => {
    const moves = files.filter(({ newUri }) => !requested.delete(newUri.toString()));
    queue = queue.then(() => follow(moves)).catch(onError);
  });

  async function follow(moves: readonly Renamed[]): Promise<void> {
    if (!(await mayAffectReferences(moves))) return;
    const { updateMarkdown, updatePictures, updateScenarios } = await import('./moved-references');
    await updateScenarios(moves, onError);
    if (moves.every(({ oldUri }) => isCodeFile(oldUri.path))) return;
    await updatePictures(moves, onError);
    const notesFiles = await (await import('./moved-notes')).moveNotesFiles(host, moves, rename);
    await updateMarkdown(moves, notesFiles, onError);
    // The question must not delay the next rename.
    (await import('./remaining-copies')).withdrawMovedNotes(notesFiles).catch(onError);
    for (const { oldUri, newUri } of moves)
      if (isScenarioFile(oldUri.path) && !isScenarioFile(newUri.path) && SHORTENED_SCENARIO_NAME.test(newUri.path))
        (await import('../../recording/misnamed-scenario')).offerRename(newUri).catch(onError);
  }

  /** An edit, unlike `workspace.fs.rename`, keeps the unsaved text of the file. */
  async function rename({ oldUri, newUri }: Renamed): Promise<boolean> {
    const edit = new WorkspaceEdit();
    edit.renameFile(oldUri, newUri);
    requested.add(newUri.toString());
    const isDone = await workspace.applyEdit(edit);
    if (!isDone) requested.delete(newUri.toString());
    return isDone;
  }
}

/** It reads no file, so that renames in other projects stay cheap. */
async function mayAffectReferences(moves: readonly Renamed[]): Promise<boolean> {
  for (const {
    oldUri: { path },
    newUri,
  } of moves) {
    if (OWN_NAME.test(path) || OWN_NAME.test(newUri.path)) return true;
    const mayBeNamed =
      isRunLink(path, 'step=') ||
      isCodeFile(path) ||
      /\.(?:md|markdown|txt|svg)$/.test(path) ||
      SHORTENED_SCENARIO_NAME.test(path) ||
      (await isFolder(newUri));
    if (!mayBeNamed) continue;
    const root = workspace.getWorkspaceFolder(newUri);
    return (
      root === undefined ||
      (await workspace.findFiles(new RelativePattern(root.uri, OWN_FILES), EXCLUDED_FILES, 1)).length > 0
    );
  }
  return false;
}
