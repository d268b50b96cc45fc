/** In a story beside another story, a dashed line above the first step that differs. It ends in the sign ≠. */
import type { Frame } from '../frame/frame';
import { PART, keyOf } from '../frame/keys';
import { yOf } from '../layout/axis';
import { round } from '../layout/round';

const SIGN_PX = 14;
/** Distance from the row. It clears a ring, and fits the margin of a story. */
const OFFSET_PX = 10;

export function drawFirstDifference({ scene, axis, base, left, right, rightward, layers }: Frame): void {
  if (scene.firstDifference === undefined) return;
  const { event, isAfter } = scene.firstDifference;
  const y = yOf(axis, event) - base + (isAfter ? OFFSET_PX : -OFFSET_PX);
  const key = keyOf(event, PART.firstDifference);
  layers.bands.path(key, 'first-difference', `M0 0H${round(right - left - SIGN_PX)}`, left, y);
  const x = right - SIGN_PX / 2;
  const at = rightward ? { x: y, y: x } : { x, y };
  layers.bands.text(keyOf(event, PART.origin), 'difference-sign', '≠', at.x, at.y + 5, 'middle');
}
