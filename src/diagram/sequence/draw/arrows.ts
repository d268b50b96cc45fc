/** Draws a message, at rest or while it travels. */
import type { ArrowRow } from '../../content/sequence/rows';
import { CROSS, ENVELOPE, ENVELOPE_SIZE, arrowHead } from '../../frame/glyphs';
import { interpolate } from '../../past/instant';
import { ARC, centreX, moved } from '../layout/metrics';
import type { SequenceLayout } from '../layout/plan';
import { shapeOf, sideOf } from '../layout/row-shapes';
import type { Travel } from '../motion';
import { BAR_PX } from '../layout/block-boxes';
import { drawCallLabel } from './call-signs';
import { glyphAt, node, textIn } from './svg-node';
import type { SvgNode } from './svg-node';

export const HEAD_PX = 9;
/** The control points of a cubic curve lie this far out, so that the curve has the width of an arc. */
const ARC_CONTROL_PX = Math.floor(((ARC.widthPx - BAR_PX / 2) * 4) / 3);

/** `emphasis` is a class or ''. */
export function drawArrow(
  layout: SequenceLayout,
  row: ArrowRow,
  k: number,
  emphasis: string,
  travel?: Travel,
): SvgNode[] {
  const { point, remark, text } = layout.shapes[k]!;
  const y = layout.ys[k]!;
  const isArc = row.from === row.to;
  const direction = row.to <= row.from ? -1 : 1;
  const startX = edgeOf(layout, k, row.from, isArc ? 1 : direction);
  const targetX = row.end === 'head' ? edgeOf(layout, k, row.to, -direction) : point.x;
  // The arrow of a publish or a delivery points at its envelope.
  const letterPx = row.signs?.isQueued === true && row.end === 'head' ? direction * (ENVELOPE_SIZE.halfWidth + 1) : 0;
  const endX = targetX - 2 * letterPx;
  const lineTo = (x: number, look: string): SvgNode => {
    const className = `seq-line ${row.isResponse ? 'response' : ''} ${look}`;
    if (!isArc) return node('line', className, { x1: startX, x2: x, y1: y, y2: y });
    const [controlX, endY] = [startX + ARC_CONTROL_PX, y + point.y];
    return node('path', className, { d: `M${startX} ${y}C${controlX} ${y} ${controlX} ${endY} ${x} ${endY}` });
  };
  // A wider halo interrupts a slope that passes behind the label.
  const halo = layout.shapes[k]!.isCrossed === true ? 'seq-crossed' : '';
  const labelOf = (look: string, label = text): SvgNode[] =>
    label.lines.length === 0 ? [] : drawCallLabel(row, `${look} ${halo}`, moved(label, 0, y));

  const isCrossed = row.end === 'cross' || row.head === 'cross';
  const colour = isCrossed ? 'faulty' : row.colour;
  const look = emphasis === 'muted' ? emphasis : `${colour} ${emphasis}`;
  const hasTip = row.end === 'head' && row.head !== 'none' && row.head !== 'open';
  const still = [
    ...labelOf(look),
    lineTo(hasTip ? endX - direction * (HEAD_PX - 2) : endX, look),
    ...endSign(row, look, direction, endX, y + point.y),
    ...(letterPx === 0 ? [] : [glyphAt(`seq-envelope ${look}`, ENVELOPE, targetX - letterPx, y + point.y)]),
    ...(row.head === 'both' ? endSign(row, look, isArc ? -1 : -direction, startX, y) : []),
    ...(remark ? [textIn(`seq-remark ${look}`, moved(remark, 0, y))] : []),
  ];
  if (travel === undefined || isArc) return still;

  const rest = travel.origin && shapeOf(travel.origin, layout.lanes, layout.fonts);
  const fromX = rest?.point.x ?? startX;
  // A cross can lie before the envelope of the previous stop, which must not travel backwards.
  const x = (endX - fromX) * direction > 0 ? interpolate(fromX, endX, travel.fraction) : fromX;
  const envelope = glyphAt(`seq-envelope ${row.colour}`, ENVELOPE, x, y + 1);
  if (travel.kind === 'passes') return [...still, envelope];
  // A new label appears when the envelope passes its centre.
  const hasLabel = rest !== undefined || (x - centreX(text)) * direction >= 0;
  const label = hasLabel ? labelOf(`${row.colour} ${emphasis}`, rest?.text) : [];
  return [...label, lineTo(x, row.colour), envelope];
}

/** Returns the x at which the arrow of a row touches one side of a lane. A bar starts at the row before its first one. */
function edgeOf({ diagram, lanes }: SequenceLayout, row: number, lane: number, side: number): number {
  const own = diagram.rows[row]!;
  if (own.blockLanes.includes(lane))
    return lanes.blocks.length > 0 ? sideOf(own, lane, side, lanes) : lanes.xOf(lane) + (side * BAR_PX) / 2;
  const depth = diagram.bars.findLast((bar) => bar.lane === lane && bar.from - 1 <= row && row < bar.to)?.depth;
  if (depth === undefined) return lanes.xOf(lane);
  return lanes.xOf(lane) + ((side < 0 ? -1 : depth + 1) * BAR_PX) / 2;
}

function endSign({ end, head }: ArrowRow, look: string, direction: number, x: number, y: number): SvgNode[] {
  if (end === 'envelope') return [glyphAt(`seq-envelope ${look}`, ENVELOPE, x, y + 1)];
  if (end === 'cross') return [glyphAt(`seq-cross ${look}`, CROSS, x, y)];
  const backPx = -direction * (HEAD_PX - 1);
  if (head === 'cross') return [glyphAt(`seq-cross ${look}`, CROSS, x + backPx, y)];
  if (head === 'open') return [glyphAt(`seq-open-head ${look}`, `M${backPx} -4L0 0L${backPx} 4`, x, y)];
  return head === 'none' ? [] : [glyphAt(`seq-arrowhead ${look}`, arrowHead(direction, 0, HEAD_PX), x, y)];
}
