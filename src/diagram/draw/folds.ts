/** Folds, each drawn as a stacked box across the participating lanes and labelled with its count. */
import { PART, keyOf } from '../frame/keys';
import { yOf } from '../layout/axis';
import type { Fold } from '../structure/folds';
import { IMPORTANCE_OF } from '../structure/importance';
import type { LabelBox } from '../layout/labels';
import { laneStartX, laneX } from '../layout/lanes';
import { laneIndexOf } from '../structure/lane-list';
import { foldLabel } from '../content/labels/fold-labels';
import type { Frame } from '../frame/frame';
import { round } from '../layout/round';

/** Number of leading events scanned to find the lanes that take part in a fold. */
const MAX_SCANNED = 200;
/** Distance that a box extends beyond its outer lanes. */
const OVERHANG_PX = 16;
const MAX_HEIGHT_PX = 20;
/** In the rightward layout, a box may be as wide as its row, and its label may be wider. */
const MAX_RIGHTWARD_PX = 40;
const RIGHTWARD_LABEL_PX = 230;

/** A fold and the visible event that represents it. */
export interface ShownFold {
  readonly fold: Fold;
  readonly event: number;
}

/** Splits the visible events into ordinary events and those that represent folds. */
export function separateFolds(
  axis: Frame['axis'],
  visible: readonly number[],
): { readonly events: readonly number[]; readonly folds: readonly ShownFold[] } {
  const { foldOf } = axis;
  if (axis.rows === undefined || foldOf === undefined) return { events: visible, folds: [] };
  const folds: ShownFold[] = [];
  const events = visible.filter((event) => {
    const fold = foldOf(event);
    if (fold !== undefined) folds.push({ fold, event });
    return fold === undefined;
  });
  return { events, folds };
}

export function drawFolds(frame: Frame, folds: readonly ShownFold[]): void {
  for (const { fold, event } of folds) drawFold(frame, fold, event);
}

function drawFold(frame: Frame, fold: Fold, event: number): void {
  const { axis, lanes, scene, layers, base } = frame;
  let [first, last] = [Infinity, -1];
  for (let i = fold.from; i < Math.min(fold.to, fold.from + MAX_SCANNED); i++) {
    const index = laneIndexOf(lanes, scene.columns.node[i]!);
    if (index < 0) continue;
    first = Math.min(first, index);
    last = Math.max(last, index);
  }
  if (last < 0) return;
  const left = laneStartX(lanes, first + 0.5) - OVERHANG_PX;
  const right = laneStartX(lanes, last + 0.5) + OVERHANG_PX;
  const y = yOf(axis, event);
  const even = axis.spacing === 'even';
  const half = even
    ? Math.min(frame.rightward ? MAX_RIGHTWARD_PX : MAX_HEIGHT_PX, axis.rowPx - 4) / 2
    : MAX_HEIGHT_PX / 2;
  // With time to scale, the box spans the duration of the folded events.
  const top = Math.max(frame.top - 40, even ? y - half : y);
  const bottom = Math.min(frame.bottom + 40, even ? y + half : Math.max(y + 2 * half, yOf(axis, fold.to - 1)));
  const [width, height] = [round(right - left), round(bottom - top)];
  layers.bars.path(keyOf(event, PART.foldPile), 'fold pile', `M4 ${height + 3}H${width - 4}`, left, top - base);
  layers.bars.path(
    keyOf(event, PART.fold),
    even ? 'fold' : 'fold lasting',
    `M5 0H${width - 5}q5 0 5 5V${height - 5}q0 5 -5 5H5q-5 0 -5 -5V5q0 -5 5 -5z`,
    left,
    top - base,
  );
  const at = (Math.max(top, frame.top) + Math.min(bottom, frame.bottom)) / 2;
  // Centre the label in the visible part of the box, or put it next to a single-lane box.
  const [from, to] = [Math.max(left, frame.left), Math.min(right, frame.right)];
  const narrow = last === first;
  const text = frame.ruler.fit(
    `▸ ${foldLabel(scene, fold)}`,
    frame.rightward
      ? Math.max(RIGHTWARD_LABEL_PX, height - 12)
      : Math.max(60, narrow ? Math.max(frame.right - right, lanes.lanePx) - 20 : to - from - 16),
  );
  const widthPx = frame.ruler.widthPx(text);
  const candidate = narrow
    ? ({
        x: laneX(lanes, scene.columns.node[event]!) + OVERHANG_PX + 6,
        y: at + 4 - base,
        anchor: 'start',
        widthPx,
      } as const)
    : ({ x: (from + to) / 2, y: at + 4 - base, anchor: 'middle', widthPx } as const);
  frame.labelRequests.push({
    label: { key: keyOf(event, PART.foldLabel), className: 'label folded', text, event },
    priority: IMPORTANCE_OF.fold,
    candidates: [candidate],
    rightward: frame.rightward ? betweenLanes(frame, first, last, at - base, widthPx) : undefined,
  });
  frame.strokes.push({ from: event, to: event, x1: left, y1: at, x2: right, y2: at });
}

/** Label candidates for the rightward layout: between two lanes of the box, or on either side of its only lane. */
function betweenLanes({ lanes }: Frame, first: number, last: number, at: number, widthPx: number): LabelBox[] {
  const candidates: LabelBox[] = [];
  for (let index = first; index < Math.max(last, first + 1); index++)
    candidates.push({ x: at, y: lanes.gutterPx + (index + 1) * lanes.lanePx + 4, anchor: 'middle', widthPx });
  if (first === last)
    candidates.push({ x: at, y: lanes.gutterPx + first * lanes.lanePx + 4, anchor: 'middle', widthPx });
  return [...candidates, ...candidates.map((box) => ({ ...box, x: box.x - 20, anchor: 'start' as const }))];
}
