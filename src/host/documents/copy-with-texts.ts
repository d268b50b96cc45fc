/** Copies a bundled scenario into the workspace with its narration and its expectations, so that a teacher can edit those. */
import { Uri } from 'vscode';
import { isBundled } from '../bundled-files';
import { exists, nameOf, readText } from '../files';
import { freeName } from '../free-name';
import type { Host } from '../host';
import { closeSource } from '../open';
import { writeVerified } from '../write-file';
import { copyReaderNotes } from './copy-reader-notes';
import { areSiblings, createScenario } from './create-scenario';
import { currentText, loadExtendedFiles, mayExtend } from './extended-files';
import { isNamedByNotes } from './notes-files';

/** Copies the file, the files it extends and the user's notes, and opens the copy's text beside its diagram. */
export async function copyWithTexts(host: Host, source: Uri): Promise<Uri | undefined> {
  // Prefer the editor's text, which may be unsaved.
  const text = (await currentText(source)) ?? (await readText(source));
  const copy = await createScenario(host, {
    name: nameOf(source),
    origin: source,
    text: (target) => (areSiblings(source, target) ? text : withBase(source, text, Uri.joinPath(target, '..'))),
    onWritten: (target) => copyReaderNotes(host, source, target),
    showsText: true,
  });
  // The read-only text has the same tab name as the copy. The original's diagram stays, because it may have a what-if.
  if (copy !== undefined && isBundled(source)) await closeSource(source);
  return copy;
}

/**
 * Copies the extended files into the folder, renaming them on a conflict, and returns the text with `extend` updated.
 */
async function withBase(source: Uri, text: string, folder: Uri): Promise<string> {
  const [base] = (mayExtend(text) ? await loadExtendedFiles(source, text) : undefined)?.uris ?? [];
  const content = base && (await currentText(base));
  if (base === undefined || content === undefined) return text;
  const baseText = await withBase(base, content, folder);
  const isTaken = async (name: string): Promise<boolean> => {
    const uri = Uri.joinPath(folder, name);
    return (await exists(uri)) ? (await currentText(uri)) !== baseText : isNamedByNotes(uri);
  };
  const name = await freeName(nameOf(base), isTaken);
  if (!(await exists(Uri.joinPath(folder, name)))) await writeVerified(Uri.joinPath(folder, name), baseText);
  const { withExtendPath: extending } = await import('../../scenario/parse/extend');
  return extending(text, name);
}
