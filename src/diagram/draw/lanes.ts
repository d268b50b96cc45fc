/** Lane lines: solid while the node is up, hatched while it is paused, and interrupted while it is down. */
import { heightOf, yOf } from '../layout/axis';
import { laneX } from '../layout/lanes';
import { KIND } from '../../trace/trace';
import type { SceneColumns } from '../scene';
import { nodesIn } from '../frame';
import type { Frame } from '../frame';
import { rowYs } from '../placement/row-space';
import { yOfPosition } from '../strips/positions';
import { round } from '../round';

export type LaneStatus = 'up' | 'paused' | 'crashed';

/** Segments of one lane in one window have consecutive keys. */
const SEGMENTS = 4096;
const BAR_PX = 12;
const HATCH_PX = 6;

export function drawLanes(frame: Frame): void {
  for (const lane of nodesIn(frame)) drawLane(frame, lane);
}

/** Returns a node's status after event `step`, based on its crashes and pauses. */
export function statusAt(columns: SceneColumns, node: number, step: number): LaneStatus {
  const list = columns.statusOf(node);
  const last = list.at(list.before(step + 1) - 1);
  return last < 0 ? 'up' : statusAfter(columns.kind[last]!);
}

function statusAfter(kind: number): LaneStatus {
  if (kind === KIND.crash) return 'crashed';
  return kind === KIND.pause ? 'paused' : 'up';
}

function drawLane(frame: Frame, lane: number): void {
  const { axis, scene } = frame;
  const { columns } = scene;
  const list = columns.statusOf(lane);
  let position = list.before(frame.from);
  let status = statusAt(columns, lane, frame.from - 1);
  const joinsY = frame.knowledge === undefined ? joinedAt(frame, lane) : -Infinity;
  let y = Math.max(frame.top, axis.marginPx - 14, joinsY);
  const end = Math.min(frame.bottom, heightOf(axis) - axis.marginPx + 14);
  // In a node's perspective, crashes and pauses are not observable.
  if (frame.knowledge !== undefined) return drawSegment(frame, lane, 0, 'up', y, end);
  // Cap the start of a lane whose node joins during the run.
  if (joinsY >= frame.top)
    frame.layers.lanes.path(
      (lane * SEGMENTS + SEGMENTS - 1) * 2 + 1,
      'lane',
      `M${-BAR_PX / 2} 0H${BAR_PX / 2}`,
      laneX(frame.lanes, lane),
      joinsY - frame.base,
    );
  if (frame.lanes.strips !== undefined) return drawBetweenStrips(frame, lane, y, end);
  let segment = 0;
  for (; position < list.length && segment < SEGMENTS - 1; position++) {
    const event = list.at(position);
    if (event >= frame.to) break;
    const until = yOf(axis, event);
    drawSegment(frame, lane, segment++, status, y, until);
    y = Math.max(y, until);
    status = statusAfter(columns.kind[event]!);
  }
  drawSegment(frame, lane, segment, status, y, end);
}

/** In a short story, blocks show the status, and the line remains only where the lane has no block or strip. */
function drawBetweenStrips(frame: Frame, lane: number, top: number, bottom: number): void {
  const { axis, lanes } = frame;
  const ys = rowYs(axis);
  const segments = lanes.strips!.lanes.find(({ node }) => node === lane)?.segments ?? [];
  let y = top;
  segments
    .toSorted((a, b) => a.from - b.from)
    .forEach(({ from, to }, k) => {
      drawSegment(frame, lane, k, 'up', y, yOfPosition(axis, ys, from));
      y = Math.max(y, yOfPosition(axis, ys, to));
    });
  drawSegment(frame, lane, segments.length, 'up', y, bottom);
}

/** Returns the y at which a simulated node joins, or -Infinity if it exists from the start. */
function joinedAt({ axis, scene: { columns, info } }: Frame, lane: number): number {
  const birth = columns.birthOf(lane);
  return info.header.model === undefined || birth < 0 || columns.t[birth]! <= columns.t[0]!
    ? -Infinity
    : yOf(axis, birth);
}

function drawSegment(frame: Frame, lane: number, segment: number, status: LaneStatus, from: number, to: number): void {
  if (to <= from) return;
  const x = laneX(frame.lanes, lane);
  const y = from - frame.base;
  const height = round(to - from);
  const layer = frame.layers.lanes;
  const key = (lane * SEGMENTS + segment) * 2;
  if (status === 'up') {
    // An inferred node recorded no events itself and is known only from other nodes' events.
    layer.path(
      key,
      frame.scene.columns.nodes[lane]?.role === 'inferred' ? 'lane inferred' : 'lane',
      `M0 0V${height}`,
      x,
      y,
    );
    return;
  }
  const half = BAR_PX / 2;
  if (status === 'crashed') {
    layer.path(key, 'lane crashed', `M0 0V${height}`, x, y);
    return;
  }
  layer.path(key, 'lane paused', `M${-half} 0H${half}V${height}H${-half}z`, x, y);
  layer.path(key + 1, 'hatch paused', hatching(BAR_PX, height, HATCH_PX), x - half, y);
}

/** Returns diagonal hatching for a box at (0, 0). The pattern stays visible in forced-colours mode. */
export function hatching(width: number, height: number, gap: number): string {
  let d = '';
  for (let offset = gap; offset < width + height; offset += gap) {
    const x1 = Math.min(offset, width);
    const y1 = offset - x1;
    const y2 = Math.min(offset, height);
    const x2 = offset - y2;
    if (y1 < height) d += `M${round(x1)} ${round(y1)}L${round(x2)} ${round(y2)}`;
  }
  return d;
}
