/** *Add My Study Notes…*, *Don’t Show Passages from This File* and *Repair Encoding*. */
import { Uri, window, workspace } from 'vscode';
import { isNotesFile } from '../../../notes/user/notes-name';
import { repairFile } from '../../documents/encoding-repair';
import { studyChoiceOf, updateStudyChoice } from '../../documents/study-choices';
import { nameOf } from '../../files';

export async function addStudyNotes(argument: unknown): Promise<void> {
  const files = argument instanceof Uri ? [argument] : await pickStudyFiles(true);
  // *My Notes* already lists the notes of a notes file.
  for (const uri of files) if (!isNotesFile(uri.path)) updateStudyChoice(uri, { status: 'added' });
  if (files[0] !== undefined) await window.showTextDocument(files[0]);
}

export function excludeStudyNotes(argument: unknown): void {
  const uri = fileOf(argument);
  if (uri === undefined) return;
  const { status } = studyChoiceOf(uri);
  updateStudyChoice(uri, { status: 'excluded' });
  const message = `Faultline no longer shows passages from ${nameOf(uri)}. To show them again later, add the file in My Notes.`;
  void window.showInformationMessage(message, 'Undo').then((choice) => choice && updateStudyChoice(uri, { status }));
}

export async function repairStudyNotes(argument: unknown): Promise<void> {
  const uri = fileOf(argument);
  if (uri !== undefined) await repairFile(uri);
}

export async function pickStudyFiles(canSelectMany: boolean): Promise<Uri[]> {
  const folder = workspace.workspaceFolders?.[0]?.uri;
  const files = await window.showOpenDialog({
    title: 'Add My Study Notes',
    openLabel: 'Add',
    canSelectMany,
    filters: { 'Markdown or text': ['md', 'markdown', 'txt'] },
    ...(folder && { defaultUri: folder }),
  });
  return files ?? [];
}

/** The argument is a file or a row of *My Notes*. The default is the file of the active editor. */
function fileOf(argument: unknown): Uri | undefined {
  if (argument instanceof Uri) return argument;
  const { uri } = (argument ?? {}) as { readonly uri?: unknown };
  return uri instanceof Uri ? uri : window.activeTextEditor?.document.uri;
}
