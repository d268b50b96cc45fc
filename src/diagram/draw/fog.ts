/**
 * Fog over what the selected node cannot know: each lane from the last event known to the node, or the whole lane if it
 * knows none. A message with an unknown outcome points into the fog and ends in a question mark.
 */
import { PART, keyOf } from '../frame/keys';
import { yOf } from '../layout/axis';
import { IMPORTANCE } from '../structure/importance';
import { laneX } from '../layout/lanes';
import { nodeAt } from '../structure/lane-list';
import { candidatesAround } from '../layout/rightward';
import { KIND } from '../../trace/trace';
import { fogFrom } from '../frame/emphasis';
import { detailIn, labelAt } from '../content/text-frame';
import { maxLabelPx } from '../frame/frame';
import type { Frame } from '../frame/frame';
import { round } from '../layout/round';

const HATCH_PX = 16;
/** Fixed extent of a message with an unknown outcome, independent of its real destination and latency. */
const REACH_PX = 46;
const FALL_PX = 13;
/** The same extent in the rightward layout. */
const RIGHTWARD_REACH_PX = 20;
const RIGHTWARD_FALL_PX = 40;

/** Drawn over lanes, bands and bars, and under messages. */
export function drawFog(frame: Frame): void {
  if (frame.knowledge === undefined) return;
  const { base, bottom, lanes, layers, top } = frame;
  for (let index = frame.laneFrom; index < frame.laneTo; index++) {
    const lane = nodeAt(lanes, index);
    const from = Math.max(top, fogFrom(frame, lane));
    if (from >= bottom) continue;
    const x = laneX(lanes, lane) - lanes.lanePx / 2;
    // Align the hatching to diagram coordinates, so that it continues across lanes and stays fixed on scrolling.
    const height = round(bottom - from);
    layers.regions.path(lane * 8 + 4, 'fog', `M0 0H${lanes.lanePx}V${height}H0z`, x, from - base);
    layers.regions.path(
      lane * 8 + 5,
      'fog hatch',
      strokes(lanes.lanePx, height, (x + from) % HATCH_PX),
      x,
      from - base,
    );
    if (from > top) layers.regions.path(lane * 8 + 6, 'fog-edge', `M0 0H${lanes.lanePx}`, x, from - base);
  }
}

/** Returns diagonal hatching for a box at (0, 0). `phase` is the box's offset in the diagram's hatch grid. */
function strokes(width: number, height: number, phase: number): string {
  let d = '';
  for (let offset = HATCH_PX - phase; offset < width + height; offset += HATCH_PX) {
    const [x1, y2] = [Math.min(offset, width), Math.min(offset, height)];
    if (offset - x1 < height) d += `M${round(x1)} ${round(offset - x1)}L${round(offset - y2)} ${round(y2)}`;
  }
  return d;
}

/** Draws the sends that the node knows of but whose outcome it does not know. */
export function drawUnknownFates(frame: Frame): void {
  const {
    knowledge,
    axis,
    base,
    lanes,
    layers,
    scene: { columns },
  } = frame;
  if (knowledge === undefined) return;
  for (const i of frame.events) {
    if (columns.kind[i] !== KIND.send || !knowledge.knows(i)) continue;
    const ends = [columns.partner[i]!, ...columns.crossings.further(i)];
    if (ends.some((end) => end >= 0 && knowledge.knows(end))) continue;
    const to = columns.nodeIndex(String(detailIn(frame, i)?.['to'] ?? ''));
    const x = laneX(lanes, columns.node[i]!);
    const side = to < 0 || laneX(lanes, to) >= x ? 1 : -1;
    const [across, fall] = frame.rightward
      ? [side * RIGHTWARD_REACH_PX, RIGHTWARD_FALL_PX]
      : [side * REACH_PX, FALL_PX];
    const y = yOf(axis, i);
    layers.lines.path(keyOf(i, PART.unknownFate), 'message open', `M0 0L${across} ${fall}`, x, y - base);
    const questionMark = frame.rightward
      ? { x: y + fall * 1.14 - base, y: x + across * 1.14 + 5 }
      : { x: x + across * 1.14, y: y + fall + 5 - base };
    layers.labels.text(keyOf(i, PART.unknownFate), 'label unknown', '?', questionMark.x, questionMark.y, 'middle');
    const name = frame.ruler.fit(labelAt(frame, i), maxLabelPx(frame, REACH_PX + 36));
    const candidate = {
      x: x + across * 1.32,
      y: y + fall + 4 - base,
      anchor: across > 0 ? 'start' : 'end',
      widthPx: frame.ruler.widthPx(name),
    } as const;
    if (name !== '')
      frame.labelRequests.push({
        label: { key: keyOf(i, PART.unknownType), className: 'label type', text: name, event: i },
        priority: IMPORTANCE.send,
        candidates: [candidate],
        rightward: candidatesAround(questionMark.x, questionMark.y - 5, 8, candidate.widthPx),
      });
    frame.strokes.push({ from: i, to: i, x1: x, y1: y, x2: x + across, y2: y + fall });
  }
}
