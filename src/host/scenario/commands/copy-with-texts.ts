/** Copies a bundled scenario into the workspace with its narration and its expectations, so that a teacher can edit those. */
import type { Uri } from 'vscode';
import { MODELS } from '../../../models/registry';
import { copyText } from '../../../scenario/edit/copy-text';
import { openDraft } from '../../../scenario/edit/draft';
import { isBundled } from '../../bundled-files';
import { loadScenarioFiles } from '../../code/protocol-files';
import { nameOf, readText } from '../../files';
import type { Host } from '../../host';
import { closeSource } from '../../open';
import { copyReaderNotes } from '../../documents/copy-reader-notes';
import { areSiblings, createScenario } from '../../documents/create-scenario';
import { currentText } from '../../documents/extended-files';

/** Writes one file, copies the user's notes, and opens the copy's text beside its diagram. */
export async function copyWithTexts(host: Host, source: Uri): Promise<Uri | undefined> {
  // Prefer the editor's text, which may be unsaved.
  const text = (await currentText(source)) ?? (await readText(source));
  const copy = await createScenario(host, {
    name: nameOf(source),
    origin: source,
    text: (target) => (areSiblings(source, target) ? text : withBases(source, text)),
    onWritten: (target) => copyReaderNotes(host, source, target),
    showsText: true,
  });
  // The read-only text has the same tab name as the copy. The original's diagram stays, because it may have a what-if.
  if (copy !== undefined && isBundled(source)) await closeSource(source);
  return copy;
}

/** Merges the extended files into the text. An invalid text stays as it is, and its copy reports the errors. */
async function withBases(source: Uri, text: string): Promise<string> {
  const opened = openDraft(text, MODELS, (await loadScenarioFiles(source, text, currentText))?.files);
  return opened.ok ? copyText(opened.draft) : text;
}
