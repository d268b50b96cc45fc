/** Finds what a sequence diagram has at a point. */
import { blockBox } from './layout/block-boxes';
import { isMarkerRow } from './layout/block-widths';
import { padded } from './layout/metrics';
import type { Box } from './layout/metrics';
import type { SequenceLayout } from './layout/plan';
import { nearestLine, slopeAt } from './layout/row-boxes';

/** The max distance from a lifeline, and from a part of a row. */
const REACH_PX = { lifeline: 10, row: 3 };

export interface SequenceHit {
  /** The nearest lane, its owner and its x. A lane that exists only in the drawing has no owner. */
  readonly lane: number;
  readonly node: number | undefined;
  readonly laneX: number;
  readonly part: 'head' | 'arrow' | 'note' | 'lifeline' | 'none';
  /** The nearest row, or -1 in the heads and below the last row. */
  readonly row: number;
}

/** The diagram must have a lane. */
export function sequenceHit(layout: SequenceLayout, x: number, y: number): SequenceHit {
  const { boxes, diagram, headsPx, lanes } = layout;
  const distances = diagram.heads.map((_, each) => Math.abs(lanes.xOf(each) - x));
  const lane = distances.indexOf(Math.min(...distances));
  const nearest = { lane, node: diagram.heads[lane]!.nodes[0], laneX: lanes.xOf(lane) };
  if (y < headsPx) return { ...nearest, part: 'head', row: -1 };

  const row = nearestLine(boxes, x, y);
  const contains = ({ left, right, top, bottom }: Box): boolean => left <= x && x <= right && top <= y && y <= bottom;
  if (row >= 0 && slopeAt(boxes, x, y) === row) return { ...nearest, part: 'arrow', row };
  if (boxes[row]?.parts.some((part) => contains(padded(part, 0, REACH_PX.row))) && !isMarkerRow(diagram.rows[row]!))
    return { ...nearest, part: diagram.rows[row]!.is, row };
  // A block covers its lifeline, and stands for it.
  const isInBlock = diagram.blocks.some((block) => block.lane === lane && contains(blockBox(layout, block)));
  return { ...nearest, part: isInBlock || distances[lane]! <= REACH_PX.lifeline ? 'lifeline' : 'none', row };
}
