/** The variants among the workspace's scenarios, by the rule of notes/user/variants.ts, and the notes of each run. */
import { addTo } from '../../base/structures/collections';
import type { ReaderNote } from '../../notes/user/notes-file';
import { notesEvidenceOf } from '../../notes/user/notes-owner';
import { BUNDLED_PREFIX } from '../../notes/user/notes-title';
import { findVariants, originalReferenceOf } from '../../notes/user/variants';
import type { OriginalReference, Variants } from '../../notes/user/variants';
import { currentText } from './extended-files';
import { allNotesFiles } from './notes-files';
import { notesIndex, uriAt } from './notes-index';
import type { IndexedFile } from './notes-index';

/** A snapshot, which is replaced when any scenario changes. */
export interface WorkspaceVariants extends Variants {
  /** Identifies the snapshot. */
  readonly version: number;
  readonly files: ReadonlyMap<string, IndexedFile>;
}

const references = new WeakMap<IndexedFile, OriginalReference>();
let latest: WorkspaceVariants | undefined;

export async function workspaceVariants(): Promise<WorkspaceVariants> {
  const [scenarios, { bundled }] = await Promise.all([notesIndex().scenarios(), notesIndex().workspaceFiles()]);
  if (isCurrent(latest, scenarios)) return latest!;
  const referring = scenarios.map((file) => ({ address: file.address, reference: referenceOf(file) }));
  // Only a broken path needs the notes files.
  let needsNotes = false;
  let variants = findVariants(referring, bundled, () => void (needsNotes = true));
  if (needsNotes) variants = findVariants(referring, bundled, notesEvidenceOf(await allNotesFiles()));
  const files = new Map(scenarios.map((file) => [file.address, file]));
  if (!isCurrent(latest, scenarios)) latest = { ...variants, files, version: (latest?.version ?? 0) + 1 };
  return latest!;
}

function isCurrent(snapshot: WorkspaceVariants | undefined, scenarios: readonly IndexedFile[]): boolean {
  return (
    snapshot?.files.size === scenarios.length && scenarios.every((file) => snapshot.files.get(file.address) === file)
  );
}

/** Resolves to a scenario of the snapshot, or to a bundled one. */
export async function scenarioFileAt(
  { files }: WorkspaceVariants,
  address: string,
): Promise<Pick<IndexedFile, 'uri' | 'text'> | undefined> {
  if (!address.startsWith(BUNDLED_PREFIX)) return files.get(address);
  const uri = uriAt(address);
  return { uri, text: await currentText(uri) };
}

function referenceOf(file: IndexedFile): OriginalReference {
  const reference = references.get(file) ?? originalReferenceOf(file.text ?? '');
  references.set(file, reference);
  return reference;
}

/** Resolves to the notes of the workspace's notes files, by the address of their first run, as in *My Notes*. */
export async function notesByRun(): Promise<Map<string, ReaderNote[]>> {
  const byRun = new Map<string, ReaderNote[]>();
  for (const { notes, runs } of await allNotesFiles())
    if (runs[0] !== undefined) for (const note of notes) addTo(byRun, runs[0], note);
  return byRun;
}
