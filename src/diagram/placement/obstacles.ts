/** Collects what labels must avoid in a frame: arrows, marks, reserved areas and lanes, in screen coordinates. */
import { nodesIn } from '../content/text-frame';
import { extentOnScreen, onScreen } from '../frame/frame';
import type { Frame } from '../frame/frame';
import { laneX } from '../layout/lanes';
import type { Extent } from '../layout/occupied';
import { KIND } from '../../trace/trace';
import { createShapeIndex, shapeOfExtent, shapeOfLine } from '../layout/shapes';
import type { ShapeIndex } from '../layout/shapes';

/** The cost of covering each kind of obstacle, and of seeming to belong to another lane. Other costs are lower. */
export const COST = {
  orderLine: 100,
  break: 260,
  lane: 200,
  arrow: 2_000,
  misleading: 4_900,
  mark: 5_000,
  label: 20_000,
  outside: 50_000,
} as const;

/** Half the width of a lane with its role band or operation bar. */
const LANE_HALF_PX = 6.5;
const LINE_HALF_PX = 1.5;
const HEAD_PX = 13;
const HEAD_HALF_PX = 4;
const DOT_HALF_PX = 5;
const GLYPH_HALF_PX = 8;
const NOTE_GAP_PX = 3;

export interface Obstacles {
  /** Everything, weighted by `COST`. Placed labels are added to it. */
  readonly all: ShapeIndex;
  /** The arrow lines alone. */
  readonly arrows: ShapeIndex;
  /** The area that labels must stay in. */
  readonly bounds: Extent;
}

export function obstaclesOf(frame: Frame): Obstacles {
  const { base, lanes, rightward } = frame;
  const [all, arrows] = [createShapeIndex(rightward), createShapeIndex(rightward)];
  const transposed = (extent: Extent): Extent => extentOnScreen(frame, extent);
  const [top, bottom] = [frame.top - base, frame.bottom - base];

  for (const stroke of frame.strokes) {
    // A message to the sender itself is an arc, which reserves its own area.
    if (stroke.x1 === stroke.x2) continue;
    const from = onScreen(frame, stroke.x1, stroke.y1 - base);
    const to = onScreen(frame, stroke.x2, stroke.y2 - base);
    const line = shapeOfLine(from.x, from.y, to.x, to.y, LINE_HALF_PX);
    all.add(line, COST.arrow);
    arrows.add(line);
    all.add(shapeOfLine(to.x - line.cos * HEAD_PX, to.y - line.sin * HEAD_PX, to.x, to.y, HEAD_HALF_PX), COST.arrow);
  }
  for (const { x1, y1, x2, y2 } of frame.orderLines) {
    const [from, to] = [onScreen(frame, x1, y1 - base), onScreen(frame, x2, y2 - base)];
    all.add(shapeOfLine(from.x, from.y, to.x, to.y, LINE_HALF_PX), COST.orderLine);
  }
  for (const { event, x, y, note, halfPx } of frame.spots) {
    const kind = frame.scene.columns.kind[event];
    const half = note !== true && kind !== KIND.lose ? DOT_HALF_PX : GLYPH_HALF_PX;
    const centre = onScreen(frame, x, y - base);
    all.add(
      {
        x: centre.x,
        y: centre.y,
        halfWidth: (halfPx ?? half) + (note === true ? NOTE_GAP_PX : 0),
        halfHeight: half,
        cos: 1,
        sin: 0,
      },
      COST.mark,
    );
  }
  for (const area of frame.obstacles)
    all.add(shapeOfExtent(transposed(area)), area.isBreak ? COST.break : area.coverable ? COST.lane : COST.mark);
  for (const node of nodesIn(frame)) {
    const x = laneX(lanes, node);
    all.add(shapeOfExtent(transposed({ left: x - LANE_HALF_PX, right: x + LANE_HALF_PX, top, bottom })), COST.lane);
  }
  const beyondPx = frame.printed?.beyondPx ?? 0;
  const area = { left: frame.left + 1, right: frame.right - 2, top, bottom: bottom + (rightward ? beyondPx : 0) };
  return { all, arrows, bounds: transposed(area) };
}
