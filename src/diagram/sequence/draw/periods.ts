/** Draws what extends over several rows: lifelines, bars, partitions and frames. */
import { BAR_PX, isOutage } from '../layout/block-boxes';
import { boxAt, centreY, moved, padded } from '../layout/metrics';
import type { Box } from '../layout/metrics';
import type { SequenceLayout } from '../layout/plan';
import { node, rect, textIn } from './svg-node';
import type { SvgNode } from './svg-node';

/** The background of a partition extends this far beyond the outer lanes. */
const BAND_PAD_PX = 14;
/** The bar of a handler extends beyond its first and last row, so that it shows even with a single row. */
const HANDLER_PAD_PX = 5;

export function drawTints(layout: SequenceLayout): SvgNode[] {
  const { boxes, diagram, lanes } = layout;
  const [left, right] = [lanes.xOf(0) - BAND_PAD_PX, lanes.xOf(lanes.count - 1) + BAND_PAD_PX];
  return [
    ...diagram.bands.map(({ from, to }) =>
      rect('seq-partition', { left, right, top: bodyOf(layout, from).top, bottom: bodyOf(layout, to - 1).bottom }),
    ),
    ...diagram.rows.flatMap(({ hasFailed }, k) => (hasFailed ? rect('seq-failed', padded(boxes[k]!, 4, 1), 3) : [])),
  ];
}

/** A lifeline ends with an outage that continues, because a line below that block would look like a recovery. */
export function drawLifelines({ diagram, headsPx, heightPx, lanes, openEndY }: SequenceLayout): SvgNode[] {
  const outages = diagram.blocks.filter((block) => block.end === undefined && isOutage(block));
  return diagram.heads.map((_, lane) => {
    const y2 = outages.some((block) => block.lane === lane) ? openEndY : heightPx;
    return node('line', 'seq-lifeline', { x1: lanes.xOf(lane), x2: lanes.xOf(lane), y1: headsPx, y2 });
  });
}

export function drawBars(layout: SequenceLayout): SvgNode[] {
  return layout.diagram.bars.map(({ colour, depth, lane, look, from, to }) => {
    const [x, top] = [layout.lanes.xOf(lane) + (depth * BAR_PX) / 2, yAfter(layout, from - 1)];
    const box = boxAt(x, top, BAR_PX, yAfter(layout, to - 1) - top);
    if (look !== undefined) return rect(`seq-bar seq-handler seq-${look} ${colour}`, padded(box, 0, HANDLER_PAD_PX), 2);
    return colour === undefined ? rect('seq-bar', box) : rect(`seq-bar seq-operation ${colour}`, box, BAR_PX / 2);
  });
}

export function drawWalls(layout: SequenceLayout): SvgNode[] {
  const { rows, walls } = layout.diagram;
  return walls.map(({ from, position, to }) => {
    const isTitle = (index: number): boolean => {
      const row = rows[index]!;
      return row.is === 'note' && row.look === 'wall' && row.position === position;
    };
    const x = layout.lanes.xOf(position);
    const y1 = isTitle(from) ? bodyOf(layout, from).bottom : yAfter(layout, from - 1);
    const lastY = to === rows.length ? layout.openEndY : bodyOf(layout, to - 1).bottom;
    const y2 = to - 1 > from && isTitle(to - 1) ? bodyOf(layout, to - 1).top : lastY;
    return node('line', 'seq-wall', { x1: x, x2: x, y1, y2 });
  });
}

export function drawFrames({ frames }: SequenceLayout): SvgNode[] {
  return frames.flatMap((frame) => [
    rect('seq-frame', frame),
    rect('seq-tab', frame.tab),
    textIn('seq-keyword', frame.tab),
    textIn('seq-condition', frame.title),
  ]);
}

function bodyOf({ shapes, ys }: SequenceLayout, row: number): Box {
  return moved(shapes[row]!.body, 0, ys[row]!);
}

/** An edge of a bar follows a row. */
function yAfter({ headsPx, shapes, ys }: SequenceLayout, index: number): number {
  if (index < 0) return headsPx;
  const { box, point, row } = shapes[index]!;
  return ys[index]! + (row.is === 'note' ? centreY(box) : point.y);
}
