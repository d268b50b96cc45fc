/** Scrolls as little as possible to show the events of the line to which the cursor has moved in the text. */
import { yOf } from '../../../src/diagram/layout/axis';
import { isHidden } from '../../../src/diagram/structure/rows';
import { revealedEvents } from '../../store/steps/source-cursor';
import type { Store } from '../../store/store';
import type { Camera } from './camera';
import { CAUSE_MARGIN_PX } from './cause';
import type { ViewAxis } from './scale';
import { startShowing } from './start-showing';

/** Returns a function to call after each layout. It scrolls once for each move of the cursor. */
export function createCursorFollower(
  store: Store,
  camera: Camera,
  showLane: (node: number) => void,
): (axis: ViewAxis) => void {
  let shownCursor: Store['source']['cursor'];
  return (axis) => {
    if (shownCursor === store.source.cursor) return;
    shownCursor = store.source.cursor;
    const events = revealedEvents(store);
    if (events === undefined) return;
    const [first, last] = [events[0]!, events.at(-1)!];
    const send = axis.columns.partner[first]!;
    const start = send >= 0 && send < first && !isHidden(axis.rows, send) ? send : first;
    const [top, bottom] = [yOf(axis, start) - CAUSE_MARGIN_PX, yOf(axis, last) + CAUSE_MARGIN_PX];
    const target = startShowing(top, bottom, camera.target, camera.alongPx);
    if (target !== camera.target) camera.glideTo(Math.max(0, Math.min(target, camera.totalPx - camera.alongPx)));
    showLane(axis.columns.node[first]!);
  };
}
