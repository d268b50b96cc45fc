/** Follows the text beside the diagram. Its cursor highlights events, and an edit goes to the result. */
import { shownSentence } from '../../../src/diagram/content/result/sentence';
import { isHidden } from '../../../src/diagram/structure/rows';
import type { Run, Store } from '../store';
import { hasColumn, isAtEnding } from './lesson';

/** Returns the drawn events of the cursor's line, or undefined if it has none. They replace the highlight of the step. */
export function eventsAtCursor({ source: { cursor }, run, visible }: Store): readonly number[] | undefined {
  if (cursor === undefined || cursor.run !== run?.number) return undefined;
  const isDrawn = (event: number): boolean =>
    event < run.columns.length && !isHidden(visible.rows, event) && run.seenBy?.knows(event) !== false;
  const events = cursor.events.filter(isDrawn);
  return events.length === 0 ? undefined : events;
}

/** Like `eventsAtCursor`, but only if the diagram must scroll to them. */
export function revealedEvents(store: Store): readonly number[] | undefined {
  return store.source.cursor?.isRevealed === true ? eventsAtCursor(store) : undefined;
}

/**
 * Goes to the ending after each edit of the text that changes the events. An edit of a note keeps its step in view, and
 * a user's protocol goes to its own failure.
 */
export function showResultAfterEdit(store: Store): void {
  let shown: Run | undefined;
  /** The run of an edit, until it has a sentence. That can arrive later, with the ghost, or not at all. */
  let edited: Run | undefined;
  const showResult = (): void => {
    if (store.source.is !== 'focused') edited = undefined;
    if (edited?.complete !== true) return;
    if (shownSentence(edited) !== undefined) edited = undefined;
    if (!isAtEnding(store)) store.move('last');
  };
  store.on('run', () => {
    const { run } = store;
    const isEdit = run?.info.kind === 'scenario' && !run.info.bundled && hasColumn(run);
    [shown, edited] = [run, isEdit && shown !== undefined && !hasSameEvents(shown, run) ? run : undefined];
  });
  for (const topic of ['grew', 'annotations'] as const) store.on(topic, showResult);
}

/** A long run is shown while it grows, and then counts as changed. */
function hasSameEvents({ columns: one }: Run, { columns: other }: Run): boolean {
  if (one.length !== other.length) return false;
  for (let i = 0; i < one.length; i++)
    if (one.t[i] !== other.t[i] || one.node[i] !== other.node[i] || one.kind[i] !== other.kind[i]) return false;
  return true;
}
