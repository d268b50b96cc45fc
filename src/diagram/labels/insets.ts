/** Insets: small figures that label placement positions, next to a lane or on an arrow. */
import { keyOf } from '../frame';
import type { Frame, Inset } from '../frame';
import { yOf } from '../layout/axis';
import { IMPORTANCE_OF } from '../layout/importance';
import type { LabelBox } from '../layout/labels';
import { laneX } from '../layout/lanes';

export type { Inset };

/** Gap between the text of an arrow and its inset. */
export const INSET_GAP_PX = 5;
const INSET_PART = 30;
const LANE_GAP_PX = 16;

/** Requests space for an inset next to the lane of `node`, at the position of an event. */
export function requestLaneInset(
  frame: Frame,
  event: number,
  inset: Inset,
  node = frame.scene.columns.node[event]!,
): void {
  const x = laneX(frame.lanes, node);
  const y = yOf(frame.axis, event) - frame.base;
  const box = { y: y + 4, widthPx: inset.widthPx, padPx: Math.max(0, inset.heightPx - 13) / 2 };
  const candidates: LabelBox[] = [
    { ...box, x: x + LANE_GAP_PX, anchor: 'start' },
    { ...box, x: x - LANE_GAP_PX, anchor: 'end' },
  ];
  frame.labelRequests.push({
    label: { key: keyOf(event, INSET_PART), className: 'inset', text: '', event, inset },
    priority: IMPORTANCE_OF.inset,
    candidates,
    subject: { x, y, node, text: '' },
  });
}

/** Puts an inset on the arrow of a send, after its text. Must be called before the messages are drawn. */
export function setArrowInset(frame: Frame, send: number, inset: Inset): void {
  frame.arrowInsets.set(send, inset);
}
