/** Names the author of a note, in the same words in every view and export. */
import { countText } from './count';

export interface Attributed {
  readonly author?: string | undefined;
  readonly isInNotesFile?: true | undefined;
  readonly isPrivate?: true | undefined;
}

/** Returns undefined for the scenario's own text. A note in a notes file is never that, even if it is unsigned. */
export function bylineOf({ author, isInNotesFile, isPrivate }: Attributed): string | undefined {
  const name = author || (isInNotesFile ? 'Reader’s note' : undefined);
  return name !== undefined && isPrivate ? `${name} (private)` : name;
}

/** Example: “3 notes by Anna, Boris”. Returns '' for no notes. */
export function notesByAuthors(notes: readonly Attributed[]): string {
  if (notes.length === 0) return '';
  const names = new Set(notes.map(({ author = '' }) => author.normalize()));
  const authors = [...names].filter((name) => name !== '').sort();
  const count = countText(notes.length, 'note');
  if (authors.length === 0) return count;
  return `${count} by ${authors.join(', ')}${names.has('') ? ' and without an author' : ''}`;
}

/** For plain text. The author comes first, because a narrow view or a size limit truncates the end. */
export function withByline(text: string, note: Attributed): string {
  const byline = bylineOf(note);
  return byline === undefined || text === '' ? text : `${byline}: ${text}`;
}
