/** Gives a new copy of a scenario the user's notes on the original. */
import { Uri } from 'vscode';
import { linkPath } from '../../notes/markdown-text';
import { withOwner } from '../../notes/own/side-owner';
import { writeVerified } from '../write-file';
import { findSide, freeSide, latestTextOf } from './side-notes';

/** Does nothing if the copy already has a notes file. A copy of a bundled scenario shares the file of the same name. */
export async function copySideNotes(source: Uri, copy: Uri): Promise<void> {
  const notes = await findSide(source, latestTextOf);
  if (notes === undefined || (await findSide(copy)) !== undefined) return;
  const target = await freeSide(copy, Uri.joinPath(copy, '..'));
  if ((await latestTextOf(target)) !== undefined) return;
  await writeVerified(target, withOwner(notes.text, linkPath(copy.path.slice(copy.path.lastIndexOf('/') + 1))));
}
