/**
 * Conflict detection and resolution for notes.
 *
 * A change lists the versions that its author had seen, its `base`. Any other version is concurrent and causes a
 * conflict. Clocks matter only with last write wins.
 */
import { withEntry } from '../../../base/structures/persistent';

export type Merge = 'last-write' | 'keep-both' | 'three-way';

/** The text of one field or, if the whole note is one part, the texts of all fields. */
type Content = string | { readonly [field: string]: string };
type Version = { readonly id: string; readonly value: Content; readonly atUs: number };
export type Note = {
  /**
   * The units of conflict: each field, or the note as a whole. A part with several versions has an unresolved conflict.
   */
  readonly parts: { readonly [part: string]: readonly Version[] };
  /** Id of the change that deleted the note, or empty. The last versions are kept in case of a concurrent edit. */
  readonly deletedBy: string;
  readonly deletedUs: number;
};
export type Notes = { readonly [name: string]: Note };

export type Change = {
  readonly id: string;
  readonly note: string;
  readonly part: string;
  /** The new content; null deletes the note. */
  readonly value: Content | null;
  /** The text that the user typed. */
  readonly text: string;
  readonly base: readonly string[];
  /** Time of the change on the device's clock. */
  readonly atUs: number;
};

const WHOLE_NOTE = 'note';
const EMPTY: Note = { parts: {}, deletedBy: '', deletedUs: 0 };
export const partOf = (merge: Merge, field: string): string => (merge === 'three-way' ? field : WHOLE_NOTE);

export function applyChange(notes: Notes, change: Change, merge: Merge): Notes {
  const note = notes[change.note] ?? EMPTY;
  const updated =
    change.value === null ? applyDelete(note, change, merge) : applyEdit(note, change, change.value, merge);
  return updated === note ? notes : withEntry(notes, change.note, updated);
}

function applyDelete(note: Note, { id, atUs, base }: Change, merge: Merge): Note {
  // A concurrent edit wins over the deletion.
  const hasConcurrentEdit = Object.values(note.parts)
    .flat()
    .some((version) => (merge === 'last-write' ? version.atUs > atUs : !base.includes(version.id)));
  return hasConcurrentEdit ? note : { ...note, deletedBy: id, deletedUs: atUs };
}

function applyEdit(note: Note, { id, part, base, atUs }: Change, value: Content, merge: Merge): Note {
  // An edit that has seen the deletion starts a new note.
  const { parts } = note.deletedBy !== '' && base.includes(note.deletedBy) ? EMPTY : note;
  const before = parts[part] ?? [];
  if (before.some((version) => version.id === id)) return note;
  const concurrent = before.filter((version) => !base.includes(version.id));
  const isSuperseded =
    (parts === note.parts && note.deletedUs > atUs) || concurrent.some((version) => version.atUs > atUs);
  if (merge === 'last-write' && isSuperseded) return note;
  const siblings = merge === 'last-write' ? [] : concurrent;
  return { ...EMPTY, parts: { ...parts, [part]: [...siblings, { id, value, atUs }] } };
}

/** Returns the visible fields of a note. Until a conflict is resolved, the version that arrived first is visible. */
export function visibleFields(note: Note | undefined): { readonly [field: string]: string } | null {
  if (note === undefined || note.deletedBy !== '') return null;
  const texts: { [field: string]: string } = {};
  for (const [part, [first]] of Object.entries(note.parts)) {
    if (typeof first!.value === 'string') texts[part] = first!.value;
    else Object.assign(texts, first!.value);
  }
  return texts;
}

export function conflictsIn(notes: Notes): readonly string[] {
  return Object.entries(notes).flatMap(([name, note]) => conflictsOf(name, note));
}

export function conflictsOf(name: string, { parts, deletedBy }: Note = EMPTY): readonly string[] {
  return deletedBy !== ''
    ? []
    : Object.keys(parts)
        .filter((part) => parts[part]!.length > 1)
        .map((part) => (part === WHOLE_NOTE ? name : `${name}: ${part}`));
}
