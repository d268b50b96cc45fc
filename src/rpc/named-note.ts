/**
 * Identifies a note by content instead of by index. Other notes may be added or removed between the time at which the
 * user selects a note and the time at which it is changed, which would shift its index.
 */

export interface NamedNote {
  readonly text: string;
  /** The note's location, as in `PinnedNote`. */
  readonly pin?: string;
  readonly part?: string;
  /** Set if the note is in a notes file. Stored drafts have this name. */
  readonly side?: true;
  /** Number of identical notes before this one. */
  readonly after: number;
}

type Note = Partial<Pick<NamedNote, 'text' | 'pin' | 'part'>> & {
  readonly writtenText?: string;
  readonly isInNotesFile?: true | undefined;
};

export function nameNote(notes: readonly Note[], index: number): NamedNote {
  const note = notes[index]!;
  const { pin, part, isInNotesFile } = note;
  return {
    text: storedText(note),
    ...(pin === undefined ? {} : { pin }),
    ...(part === undefined ? {} : { part }),
    ...(isInNotesFile === undefined ? {} : { side: isInNotesFile }),
    after: notes.slice(0, index).filter((each) => isSameNote(each, note)).length,
  };
}

/** Returns the index of the note, or -1 if it has been removed or changed. */
export function findNote(notes: readonly Note[], named: NamedNote): number {
  const wanted = { ...named, isInNotesFile: named.side };
  return notes.flatMap((note, index) => (isSameNote(note, wanted) ? [index] : []))[named.after] ?? -1;
}

function storedText({ text = '', writtenText = text }: Note): string {
  return writtenText;
}

function isSameNote(a: Note, b: Note): boolean {
  return storedText(a) === storedText(b) && a.pin === b.pin && a.part === b.part && a.isInNotesFile === b.isInNotesFile;
}
