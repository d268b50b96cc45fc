/** The note that Faultline writes into a variant, which links to its original, and how it differs from a user's note. */

interface Note {
  readonly text?: string | undefined;
  readonly writtenText?: string | undefined;
  readonly see?: string | undefined;
  readonly isInNotesFile?: true | undefined;
}

/** These words identify the note in a file, and are hashed into the name of the variant. */
const LINK_NOTE_START = 'The original run has its own notes: ';
const SHOWN_START = 'This run is a variant of ';

/** `link` is a Markdown link to the original. */
export function linkNoteText(link: string): string {
  return `${LINK_NOTE_START}${link}.`;
}

/** Returns the text to show for a stored note. The original may have no notes, so only the link is stated. */
export function withShownLink(text: string): string {
  return text.startsWith(`${LINK_NOTE_START}[`) ? SHOWN_START + text.slice(LINK_NOTE_START.length) : text;
}

/** False if a reader has added text to the note. */
export function isLinkNote(note: Note): boolean {
  const text = note.writtenText ?? note.text ?? '';
  return text.startsWith(LINK_NOTE_START) && /^\[.*\]\(\S*\)\.$/.test(text.slice(LINK_NOTE_START.length));
}

/**
 * Whether the user wrote a note. A bundled note links to its chapter with `see`, which the note form never writes, so
 * that tells them apart in a copy of a bundled scenario too.
 */
export function isOwnNote(note: Note): boolean {
  return note.isInNotesFile === true || (note.see === undefined && !isLinkNote(note));
}
