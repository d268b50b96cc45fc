/** Gives a scenario that is derived from another one the user's notes on the original. */
import { Uri } from 'vscode';
import { linkPath, markdownText } from '../../notes/markdown-text';
import { pinSideNote } from '../../notes/own/pins';
import { parseSideFile } from '../../notes/own/side-file';
import { sideTitle, withOwner } from '../../notes/own/side-owner';
import type { Trace } from '../../trace/trace';
import { nameOf } from '../files';
import { writeVerified } from '../write-file';
import { findSide, freeSide, latestTextOf } from './side-notes';

/** Does nothing if the copy already has a notes file. */
export async function copySideNotes(source: Uri, copy: Uri): Promise<void> {
  const notes = await findSide(source, latestTextOf);
  if (notes !== undefined) await createSide(copy, withOwner(notes.text, linkPath(nameOf(copy))));
}

/** Returns the text of a variant's notes file: a title, and the notes on `source` whose location is in `trace`. */
export async function notesForVariant(source: Uri, variant: Uri, title: string, trace: Trace): Promise<VariantNotes> {
  const { notes, source: text } = parseSideFile((await findSide(source, latestTextOf))?.text ?? '');
  const sections = notes
    .filter((note) => note.place === undefined || pinSideNote(note, trace).was === undefined)
    .map(({ span }) => text.slice(span.start, span.end).trimEnd().replaceAll('\r\n', '\n'));
  const heading = sideTitle(markdownText(title), linkPath(nameOf(variant)));
  return { text: `${[heading, ...sections].join('\n\n')}\n`, isEmpty: sections.length === 0 };
}

interface VariantNotes {
  readonly text: string;
  readonly isEmpty: boolean;
}

/** Writes the notes file of a scenario, unless it has one. */
export async function createSide(scenario: Uri, text: string): Promise<void> {
  const target = await freeSide(scenario, Uri.joinPath(scenario, '..'));
  if ((await findSide(scenario)) !== undefined || (await latestTextOf(target)) !== undefined) return;
  await writeVerified(target, text);
}
