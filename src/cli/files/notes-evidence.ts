/** Follows the notes of a moved scenario. The scenario parser is synchronous, so it cannot use the search for notes. */
import { findMoved } from '../../base/files/moved-file';
import { baseName, resolvePath } from '../../base/files/relative-path';
import { isNotesFile } from '../../notes/user/notes-name';
import { comparableTitle } from '../../notes/user/notes-owner';
import { storedRunTitle, titleLink } from '../../notes/user/notes-title';
import { scenarioTitle } from '../../notes/user/scenario-title';
import type { Files } from '../../scenario/parse/extend';
import { pathsMatching, pathsNamed } from './list-folder';

/** Implements `NotesEvidence` for paths from `root`. */
export function runsOfNotesOn(target: string, root: string, read: Files['read']): string[] | undefined {
  const links = pathsMatching(root, isNotesFile).flatMap((notesFile) => {
    const text = read(notesFile) ?? '';
    const isLinked = resolvePath(notesFile, titleLink(text) ?? '')?.normalize() === target.normalize();
    return isLinked ? { target, notesFile, title: comparableTitle(storedRunTitle(text)) } : [];
  });
  if (links.length === 0) return undefined;
  const namesakes = pathsNamed(root, baseName(target)).map((path) => ({
    path,
    title: comparableTitle(scenarioTitle(read(path) ?? '')),
  }));
  return links.flatMap((link) => findMoved(link, namesakes).found ?? []);
}
