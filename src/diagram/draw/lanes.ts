/** Lane lines. A line remains only where its lane has no strip or block. */
import { heightOf, yOf } from '../layout/axis';
import { laneX } from '../layout/lanes';
import { fogFrom } from '../frame/emphasis';
import { nodesIn } from '../content/text-frame';
import type { Frame } from '../frame/frame';
import { positionToY } from '../placement/row-positions';
import { round } from '../layout/round';
import { followsModel } from '../../trace/origin';

/** Segments of one lane in one window have consecutive keys. */
const SEGMENTS = 4096;
const CAP_PX = 12;

export function drawLanes(frame: Frame): void {
  for (const lane of nodesIn(frame)) drawLane(frame, lane);
}

function drawLane(frame: Frame, lane: number): void {
  const { axis, lanes } = frame;
  const joinsY = frame.knowledge === undefined ? joinedAt(frame, lane) : -Infinity;
  let y = Math.max(frame.top, axis.marginPx - 14, joinsY);
  const end = Math.min(frame.bottom, heightOf(axis) - axis.marginPx + 14);
  // Cap the start of a lane whose node joins during the run.
  if (joinsY >= frame.top)
    frame.layers.lanes.path(
      lane * SEGMENTS + SEGMENTS - 1,
      'lane',
      `M${-CAP_PX / 2} 0H${CAP_PX / 2}`,
      laneX(frame.lanes, lane),
      joinsY - frame.base,
    );
  const yOfPosition = positionToY(frame);
  const segments = lanes.strips?.lanes.find(({ node }) => node === lane)?.segments ?? [];
  // In a node's perspective, the strips end at the fog.
  const knownY = frame.knowledge === undefined ? Infinity : fogFrom(frame, lane);
  let count = 0;
  for (const { from, to } of segments.toSorted((a, b) => a.from - b.from)) {
    if (yOfPosition(from) >= knownY) break;
    drawSegment(frame, lane, count++, y, Math.min(end, yOfPosition(from)));
    y = Math.max(y, Math.min(knownY, yOfPosition(to)));
  }
  drawSegment(frame, lane, count, y, end);
}

/** Returns the y at which a simulated node joins, or -Infinity if it exists from the start. */
function joinedAt({ axis, scene: { columns, info } }: Frame, lane: number): number {
  const birth = columns.birthOf(lane);
  return !followsModel(info.header) || birth < 0 || columns.t[birth]! <= columns.t[0]! ? -Infinity : yOf(axis, birth);
}

function drawSegment({ base, lanes, layers, scene }: Frame, lane: number, k: number, from: number, to: number): void {
  if (to <= from) return;
  // An inferred node recorded no events itself and is known only from other nodes' events.
  const className = scene.columns.nodes[lane]?.role === 'inferred' ? 'lane inferred' : 'lane';
  layers.lanes.path(lane * SEGMENTS + k, className, `M0 0V${round(to - from)}`, laneX(lanes, lane), from - base);
}
