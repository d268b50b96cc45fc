/** Selects the chapter section that accompanies an event. */
import type { PinnedNote } from './messages';

/**
 * Returns the section of the last note at or before an event, and otherwise that of the first note. A note on the whole
 * run comes before every event.
 */
export function sectionAt(notes: readonly PinnedNote[], event: number): string | undefined {
  const linking = notes.filter(({ see, was }) => see !== undefined && was === undefined);
  linking.sort((a, b) => a.event - b.event);
  return (linking.findLast((note) => note.event <= event) ?? linking[0])?.see;
}
