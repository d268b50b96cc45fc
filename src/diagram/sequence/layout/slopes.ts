/**
 * Joins the two rows of each sloped message after the rows are packed, and moves the labels: that of a slope to a free
 * place beside its line, and that of a horizontal arrow out of the way. A label with no better place stays in its row.
 */
import type { ArrowRow } from '../../content/sequence/rows';
import { overlap } from '../../layout/occupied';
import { centreX, centreY, moved, padded, unionOf } from './metrics';
import type { Box, Label } from './metrics';
import { drawnSideOf, sideOf } from './row-shapes';
import type { Shape } from './shape';
import { crosses, distanceToSegment, lowered, pointOn } from './segments';
import type { Segment } from './segments';
import type { Lanes } from './spread-lanes';

/** The distance between two tried places. */
const STEP_PX = 6;
/** The distance from a label to its slope, and the min distance to other signs. */
const LINE_GAP_PX = { x: 4, y: 2 };
const CLEARANCE_PX = { x: 8, y: 2 };
/** A label that is closer to another arrow would read as the label of that arrow. */
const FOREIGN_ARROW_PX = 9;
/** The box of a text has this much space above and below its glyphs. */
const LEADING_PX = 2;
const COST = { slope: 100, foreignArrow: 40, lifeline: 25, perPxFromLine: 1, perPxMoved: 0.05 };

interface Surroundings {
  readonly lanes: Lanes;
  readonly slopes: readonly Segment[];
  /** The parts of the other rows, and the horizontal arrows among them. */
  readonly taken: readonly Box[];
  readonly arrows: readonly Box[];
}

/** `whole` has the shapes of the whole story, whose labels the finished rows keep. */
export function withSlopes(
  packed: readonly Shape[],
  ys: readonly number[],
  lanes: Lanes,
  whole?: readonly Shape[],
): readonly Shape[] {
  if (!(whole ?? packed).some(({ row }) => row.is === 'arrow' && row.departure !== undefined)) return packed;
  const shapes = packed.map((_, k) => joined(packed, ys, k, lanes));
  const slopes = shapes.flatMap(({ slope }, k) => (slope ? lowered(slope, ys[k]!) : []));
  const isCrossed = (k: number): boolean => slopes.some((each) => crosses(each, moved(shapes[k]!.text, 0, ys[k]!)));
  const [crossed, sloped]: [number[], number[]] = [[], []];
  for (const [k, shape] of shapes.entries()) {
    const { row, slope, text } = shape;
    if (row.is === 'note' || row.from === row.to || text.lines.length === 0) continue;
    const final = whole?.[row.line]?.text;
    if (row.end !== 'envelope' && final?.lines.join() === text.lines.join()) shapes[k] = withLabel(shape, final);
    else if (slope !== undefined) sloped.push(k);
    else if (isCrossed(k)) crossed.push(k);
  }
  for (const k of [...crossed, ...sloped]) {
    const around = surroundingsOf(shapes, ys, k, slopes, lanes);
    shapes[k] = withLabel(shapes[k]!, bestLabel(shapes[k]!, around));
  }
  return shapes.map((shape, k) => (isCrossed(k) ? { ...shape, isCrossed: true } : shape));
}

/**
 * Returns the sends of the slopes that cross a text. A slope that explains the verdict may pass behind the result and the
 * label of one arrow. `shapes` are the result of `withSlopes`.
 */
export function crossingSends(shapes: readonly Shape[], ys: readonly number[]): number[] {
  if (!shapes.some(({ slope }) => slope !== undefined)) return [];
  const texts = shapes.flatMap(({ remark, row, text }, k) =>
    [text, remark].flatMap((label) =>
      label === undefined || label.bottom === label.top
        ? []
        : { box: moved(label, 0, ys[k]!), kind: label !== text ? 'remark' : row.is === 'arrow' ? 'label' : row.look },
    ),
  );
  return shapes.flatMap(({ row, slope }, k) => {
    if (slope === undefined || row.is === 'note') return [];
    const line = lowered(slope, ys[k]!);
    const crossed = texts.filter(({ box }) => crosses(line, padded(box, 0, -LEADING_PX)));
    const others = crossed.filter(({ kind }) => kind !== 'result');
    const isAllowed = row.isEvidence === true && others.length <= 1 && others.every(({ kind }) => kind === 'label');
    return crossed.length === 0 || isAllowed ? [] : row.send;
  });
}

/** Replaces the horizontal line that has reserved the row of the arrival. */
function joined(shapes: readonly Shape[], ys: readonly number[], k: number, lanes: Lanes): Shape {
  const shape = shapes[k]!;
  const { parts, point, row } = shape;
  if (row.is === 'note' || row.departure === undefined) return shape;
  const x1 = drawnSideOf(shapes[row.departure]!.row, row.from, Math.sign(row.to - row.from), lanes);
  const slope = { x1, y1: ys[row.departure]! - ys[k]!, x2: point.x, y2: 0 };
  const [text, , end, ...rest] = parts;
  return { ...shape, slope, body: end!, parts: [text!, end!, ...rest] };
}

/** The box of a slope is at its arrival. */
function withLabel(shape: Shape, text: Label): Shape {
  const parts = shape.parts.with(0, text);
  if (shape.slope === undefined) return { ...shape, text, parts };
  return { ...shape, text, parts, box: shape.row.isRinged ? unionOf(parts) : shape.body };
}

/** The result is relative to the y of row `k`. */
function surroundingsOf(
  shapes: readonly Shape[],
  ys: readonly number[],
  k: number,
  slopes: readonly Segment[],
  lanes: Lanes,
): Surroundings {
  const { slope, text } = shapes[k]!;
  const marginPx = text.bottom - text.top + FOREIGN_ARROW_PX;
  const isNear = (top: number, bottom: number): boolean => bottom > (slope?.y1 ?? 0) - marginPx && top < marginPx;
  const [taken, arrows]: [Box[], Box[]] = [[], []];
  for (const [index, other] of shapes.entries()) {
    const dy = ys[index]! - ys[k]!;
    if (index === k || !other.parts.some(({ top, bottom }) => isNear(top + dy, bottom + dy))) continue;
    const parts = other.row.isRinged ? [padded(other.box, LINE_GAP_PX.x), ...other.parts] : other.parts;
    taken.push(...parts.map((part) => moved(part, 0, dy)));
    if (other.row.is === 'arrow' && other.slope === undefined) arrows.push(moved(other.body, 0, dy));
  }
  const near = slopes.map((each) => lowered(each, -ys[k]!)).filter(({ y1, y2 }) => isNear(y1, y2));
  return { lanes, taken, arrows, slopes: near };
}

function bestLabel(shape: Shape, around: Surroundings): Label {
  const { box, parts, row, slope, text } = shape;
  const candidates = [
    ...placesInRow(text, box),
    ...(slope === undefined || row.isRinged ? [] : placesAlong(text, slope)),
  ];
  const isFree = (label: Label): boolean => {
    const space = padded(label, CLEARANCE_PX.x, label.top === text.top ? 0 : CLEARANCE_PX.y);
    const isInside = space.left >= 0 && space.right <= around.lanes.widthPx;
    return (
      isInside &&
      !around.taken.some((part) => overlap(part, space)) &&
      !parts.slice(1).some((part) => overlap(part, label))
    );
  };
  let best = { label: text, cost: costOf(text, shape, around) };
  for (const label of candidates.filter(isFree)) {
    const cost = costOf(label, shape, around);
    if (cost < best.cost) best = { label, cost };
  }
  return best.label;
}

function placesInRow(text: Label, { left, right }: Box): Label[] {
  const places: Label[] = [];
  for (let dx = left + CLEARANCE_PX.x - text.left; text.right + dx <= right - CLEARANCE_PX.x; dx += STEP_PX)
    places.push(moved(text, dx, 0));
  return places;
}

/** A corner of each place touches the line, from above or from below. */
function placesAlong(text: Label, slope: Segment): Label[] {
  const direction = Math.sign(slope.x2 - slope.x1);
  const dx = direction * ((text.right - text.left) / 2 + LINE_GAP_PX.x);
  const dy = (text.bottom - text.top) / 2 + LINE_GAP_PX.y;
  const count = Math.ceil(Math.max(Math.abs(slope.x2 - slope.x1), slope.y2 - slope.y1) / STEP_PX);
  return Array.from({ length: count }, (_, k) => pointOn(slope, k / count))
    .flatMap(({ x, y }) =>
      [1, -1].map((side) =>
        moved(text, Math.round(x + side * dx - centreX(text)), Math.round(y - side * dy - centreY(text))),
      ),
    )
    .filter(({ top, bottom }) => top >= slope.y1 - STEP_PX && bottom <= STEP_PX);
}

function costOf(label: Label, { row, slope, text }: Shape, { arrows, lanes, slopes }: Surroundings): number {
  const crossings =
    COST.slope * slopes.filter((each) => crosses(each, padded(label, 2, 0))).length +
    COST.lifeline * coveredLaneCount(label, row as ArrowRow, lanes);
  if (slope === undefined) return crossings + COST.perPxMoved * Math.abs(label.left - text.left);
  const isOwn = ({ x2, y2 }: Segment): boolean => x2 === slope.x2 && y2 === slope.y2;
  const below = moved(label, 0, FOREIGN_ARROW_PX);
  const corners = [label.left, label.right].flatMap((x) =>
    [label.top, label.bottom].map((y) => distanceToSegment(slope, x, y)),
  );
  return (
    crossings +
    COST.foreignArrow * slopes.filter((each) => !isOwn(each) && crosses(each, padded(label, FOREIGN_ARROW_PX))).length +
    COST.foreignArrow * arrows.filter((arrow) => overlap(arrow, below)).length +
    COST.perPxFromLine * Math.min(...corners) +
    COST.perPxMoved * Math.abs(label.bottom)
  );
}

function coveredLaneCount({ left, right }: Box, row: ArrowRow, lanes: Lanes): number {
  let count = 0;
  for (let lane = 0; lane < lanes.count; lane++)
    if (left <= sideOf(row, lane, 1, lanes) && sideOf(row, lane, -1, lanes) <= right) count++;
  return count;
}
