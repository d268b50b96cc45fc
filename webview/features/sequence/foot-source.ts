/** What the sequence view needs to draw the clock ruler or the tallies of a run. */
import type { Scene } from '../../../src/diagram/scene/scene';
import type { Moments } from '../../../src/diagram/structure/moments';
import type { Run, Store } from '../../store/store';

export interface FootStory {
  readonly scene: Scene;
  readonly moments: Moments | undefined;
}

/**
 * Returns a function of the diagram that is loaded. It returns the same story while the run and its rows are the
 * same, because a new story needs a new layout.
 */
export function createFootSource(store: Store): (loaded?: { readonly run: Run }) => FootStory | undefined {
  let story: FootStory | undefined;
  return (loaded) => {
    const { run, visible } = store;
    if (run !== loaded?.run || run?.complete !== true) return story;
    if (story?.scene !== run || story.moments !== visible.moments) story = { scene: run, moments: visible.moments };
    return story;
  };
}

/** Returns the last event that has happened at the current step, or -1 while the view is hidden and must not update. */
export function lastShownEvent(store: Store): number {
  const { run, reachedEvent, step, view } = store;
  if (run === undefined || view.tab !== 'sequence') return -1;
  return Math.min(reachedEvent ?? store.endOf(step), run.seenBy?.event ?? Infinity, run.columns.length - 1);
}
