/** Decides when the side area of a recording moves below its sequence diagram, because the diagram needs the width. */
import type { Run, Store } from '../../store/store';
import { hasFindings } from '../../store/view/side-tabs';
import { DEFAULT_VIEW } from '../../store/view/view-state';

/** Findings stay beside a diagram with fewer lanes, which scrolls only a little. */
const MIN_LANES_WITH_FINDINGS = 8;

/** Returns a function that says whether the diagram needs the whole width of the split. */
export function watchWideSequence(
  store: Store,
  split: HTMLElement,
  onChange: () => void,
): (widthPx: number) => boolean {
  /** The diagram fits after the move, so the overflow is remembered until the window grows or the lanes change. */
  let overflow: { readonly widthPx: number; readonly laneCount: number } | undefined;
  split.addEventListener('sequence-overflowed', () => {
    if (store.run === undefined) return;
    overflow = { widthPx: split.clientWidth, laneCount: store.run.columns.nodes.length };
    requestAnimationFrame(onChange);
  });
  return (widthPx) => {
    const { run, view } = store;
    if (overflow === undefined || run === undefined || view.tab !== 'sequence') return false;
    const hasUserWidth = view.sideShare !== DEFAULT_VIEW.sideShare;
    return (
      !hasUserWidth && mayMoveSide(run) && widthPx <= overflow.widthPx && run.columns.nodes.length >= overflow.laneCount
    );
  };
}

/** A scenario keeps its chapter note beside the diagram. Several requests need their numbers and times, which are at its left. */
function mayMoveSide(run: Run): boolean {
  if (run.explanation?.together !== undefined) return true;
  return run.info.kind === 'trace' && (!hasFindings(run) || run.columns.nodes.length >= MIN_LANES_WITH_FINDINGS);
}
