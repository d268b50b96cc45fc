/** Draws a sloped message. Its line is in a layer behind all rows, so that it covers no text. */
import type { ArrowRow } from '../../content/sequence/rows';
import { ENVELOPE, arrowHead } from '../../frame/glyphs';
import { round } from '../../layout/round';
import { interpolate } from '../../past/instant';
import { moved, padded } from '../layout/metrics';
import type { SequenceLayout } from '../layout/plan';
import { shapeOf } from '../layout/row-shapes';
import { lengthOf, pointOn } from '../layout/segments';
import type { Travel } from '../motion';
import { HEAD_PX } from './arrows';
import { drawCallLabel } from './call-signs';
import { glyphAt, node, rect, textIn } from './svg-node';
import type { SvgNode } from './svg-node';

const DOT = 'M-2.5 0a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0-5 0';
const HIGHLIGHT_HALF_PX = 5;

export function drawSlopeLine(layout: SequenceLayout, k: number, emphasis: string, travel?: Travel): SvgNode[] {
  const [row, slope] = [layout.diagram.rows[k] as ArrowRow, layout.boxes[k]!.slope!];
  const tip = 1 - (HEAD_PX - 2) / lengthOf(slope);
  const { x, y } = pointOn(
    slope,
    travel === undefined || travel.kind === 'passes' ? tip : travelled(layout, k, travel),
  );
  const look = lookOf(row, emphasis);
  return [
    node('line', `seq-line seq-slope ${row.isResponse ? 'response' : ''} ${look}`, {
      ...slope,
      x2: round(x),
      y2: round(y),
    }),
    glyphAt(`seq-departure ${look}`, DOT, slope.x1, slope.y1),
  ];
}

/** Draws the label and the end, which belong to the row of the arrival. */
export function drawSlopeEnd(
  layout: SequenceLayout,
  row: ArrowRow,
  k: number,
  emphasis: string,
  travel?: Travel,
): SvgNode[] {
  const { remark, text } = layout.shapes[k]!;
  const slope = layout.boxes[k]!.slope!;
  const { x1, y1, x2, y2 } = slope;
  const look = lookOf(row, emphasis);
  const still = [
    ...drawCallLabel(row, look, moved(text, 0, y2)),
    row.end === 'envelope'
      ? glyphAt(`seq-envelope ${look}`, ENVELOPE, x2, y2 + 1)
      : glyphAt(`seq-arrowhead ${look}`, arrowHead(x2 - x1, y2 - y1, HEAD_PX), x2, y2),
    ...(remark ? [textIn(`seq-remark ${look}`, moved(remark, 0, y2))] : []),
  ];
  if (travel === undefined) return still;
  const { x, y } = pointOn(slope, travelled(layout, k, travel));
  const envelope = glyphAt(`seq-envelope ${row.colour}`, ENVELOPE, x, y + 1);
  if (travel.kind === 'passes') return [...still, envelope];
  const hasLabel = travel.kind === 'arrives' || y >= y2 + text.top;
  return hasLabel ? [still[0]!, envelope] : [envelope];
}

export function drawSlopeHighlight({ boxes, shapes, ys }: SequenceLayout, k: number): SvgNode[] {
  const slope = boxes[k]!.slope!;
  const [dx, dy] = [slope.x2 - slope.x1, slope.y2 - slope.y1];
  const [nx, ny] = [-dy, dx].map((px) => round((px * HIGHLIGHT_HALF_PX) / lengthOf(slope))) as [number, number];
  const band = `M${nx} ${ny}l${round(dx)} ${dy}l${-2 * nx} ${-2 * ny}L${-nx} ${-ny}z`;
  return [
    glyphAt('seq-highlight', band, slope.x1, slope.y1),
    rect('seq-highlight', padded(moved(shapes[k]!.text, 0, ys[k]!), 4, 1), 6),
  ];
}

/** Returns the fraction of the line behind the envelope. A message that was in flight continues from its last x. */
function travelled({ boxes, fonts, lanes }: SequenceLayout, k: number, { fraction, origin }: Travel): number {
  const { x1, x2 } = boxes[k]!.slope!;
  const start = origin === undefined ? 0 : (shapeOf(origin, lanes, fonts).point.x - x1) / (x2 - x1);
  return interpolate(Math.min(1, start), 1, fraction);
}

function lookOf({ colour }: ArrowRow, emphasis: string): string {
  return emphasis === 'muted' ? emphasis : `${colour} ${emphasis}`;
}
