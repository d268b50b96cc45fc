/** Positions of event marks: on their lane, and fanned out sideways where several coincide. */
import { momentsOf } from '../structure/row-axis';
import { yOf } from '../layout/axis';
import { markAt } from '../content/labels/calls';
import { isLastLane, laneEdgeX, laneHalfPx, laneX } from '../layout/lanes';
import { partitionGaps } from '../layout/partitions';
import type { PartitionFields } from '../structure/partition-groups';
import { isHidden } from '../structure/rows';
import { KIND } from '../../trace/trace';
import type { Frame } from './frame';
import { lineOf } from './message-path';
import { STATUS_KINDS } from '../scene/node-status';
import { isPartitionOrHeal, isSendOrDelivery } from '../../trace/kinds';

/** Marks closer than `FAN_NEAR_PX` are fanned out, `FAN_PX` apart. */
const FAN_NEAR_PX = 9;
const FAN_PX = 14;
const MAX_FAN = 4;
/** A lane narrower than this fans out one mark fewer, to leave space for labels. */
const NARROW_LANE_PX = 150;
/** Kinds that come first in a fan, and bookkeeping kinds that come last. */
const PROMINENT_KINDS: ReadonlySet<number> = new Set([
  KIND.violation,
  KIND.crash,
  KIND.restart,
  KIND.pause,
  KIND.decide,
]);
const BOOKKEEPING_KINDS: ReadonlySet<number> = new Set([
  KIND.state,
  KIND['timer-set'],
  KIND['timer-cancel'],
  KIND.disk,
  KIND.clock,
]);
const MAX_FAN_SCAN = 48;
/** Offset from the gutter of a network event that separates no visible lanes. */
const NETWORK_PX = 12;

interface FanPosition {
  readonly slot: number;
  readonly slots: number;
}

const ALONE: FanPosition = { slot: 0, slots: 1 };

/** Returns an event's position: its mark, or the point where its message was lost. In a crowded frame, its lane. */
export function pointOf(
  frame: Pick<Frame, 'axis' | 'lanes' | 'scene' | 'crowded'>,
  event: number,
): { readonly x: number; readonly y: number } {
  const { columns } = frame.scene;
  if (frame.crowded) return { x: laneX(frame.lanes, columns.node[event]!), y: yOf(frame.axis, event) };
  if (columns.kind[event] === KIND.lose && columns.partner[event]! >= 0) {
    const line = lineOf(frame, columns.partner[event]!, event);
    return { x: line.x2, y: line.y2 };
  }
  return { x: markX(frame, event), y: yOf(frame.axis, event) };
}

/** Returns the x of an event's mark. For a lost message, this is the lane that it did not reach. */
export function markX(frame: Pick<Frame, 'axis' | 'lanes' | 'scene'>, event: number): number {
  const kind = frame.scene.columns.kind[event]!;
  if (isPartitionOrHeal(kind)) return networkX(frame, event);
  const { node, partner } = frame.scene.columns;
  const lane = node[event]!;
  if (laneHalfPx(frame.lanes, lane, event) === 0) return laneX(frame.lanes, lane) + fanOffsetPx(frame, event);
  // On a widened lane, a mark is on the edge at which its arrows end.
  const hasArrow = (i: number): boolean => isSendOrDelivery(frame.scene.columns.kind[i]!) && partner[i]! >= 0;
  const message = hasArrow(event) ? event : markAt(frame, event).find(hasArrow);
  if (message !== undefined) return laneEdgeX(frame.lanes, lane, node[partner[message]!]!, event);
  // A change of status is the edge of a block. Any other mark leaves the middle to the lane's text.
  if (STATUS_KINDS.has(frame.scene.columns.kind[markAt(frame, event)[0]!]!)) return laneX(frame.lanes, lane);
  // A label of a story touches its dot, and the last lane has no space on its right.
  if (momentsOf(frame.axis) !== undefined && frame.lanes.count > 1 && isLastLane(frame.lanes, lane))
    return laneX(frame.lanes, lane) - laneHalfPx(frame.lanes, lane, event);
  return laneEdgeX(frame.lanes, lane, lane, event) + fanOffsetPx(frame, event);
}

/** Returns the middle of the first gap between the sides of a partition. */
function networkX({ lanes, scene: { columns, details } }: Pick<Frame, 'lanes' | 'scene'>, event: number): number {
  const start = columns.kind[event] === KIND.heal && columns.partner[event]! >= 0 ? columns.partner[event]! : event;
  const [gap] = partitionGaps(lanes, details.get(start) as PartitionFields | undefined, columns.nodeIndex);
  return gap === undefined ? lanes.gutterPx + NETWORK_PX : gap.x1 + lanes.lanePx / 2;
}

/** Returns the offset from the lane of the last mark in this event's fan. */
export function fanWidthPx(frame: Pick<Frame, 'axis' | 'lanes' | 'scene'>, event: number): number {
  return (Math.min(fanPosition(frame, event).slots, maxFanSlots(frame)) - 1) * FAN_PX;
}

/**
 * Returns a mark's offset in its fan. To scale, marks may coincide; a few are fanned out and an ellipsis replaces the
 * rest.
 */
function fanOffsetPx(frame: Pick<Frame, 'axis' | 'lanes' | 'scene'>, event: number): number {
  return Math.min(fanPosition(frame, event).slot, maxFanSlots(frame) - 1) * FAN_PX;
}

export function maxFanSlots({ lanes }: Pick<Frame, 'lanes'>): number {
  return lanes.lanePx < NARROW_LANE_PX ? MAX_FAN - 1 : MAX_FAN;
}

/**
 * Returns a mark's slot among its close neighbours, and their total number of slots. Sends and deliveries share the
 * first slot, on the lane, where their lines end. The other marks follow in order of importance.
 */
export function fanPosition({ axis, scene: { columns } }: Pick<Frame, 'axis' | 'scene'>, event: number): FanPosition {
  if (axis.spacing === 'even') return ALONE;
  const lane = columns.node[event];
  const rank = rankOf(columns.kind[event]!);
  let message = isSendOrDelivery(columns.kind[event]!) ? 1 : 0;
  let before = 0;
  let after = 0;
  for (const direction of [-1, 1]) {
    let y = yOf(axis, event);
    for (
      let i = event + direction;
      i >= 0 && i < columns.length && Math.abs(i - event) < MAX_FAN_SCAN;
      i += direction
    ) {
      const otherY = yOf(axis, i);
      if (Math.abs(otherY - y) >= FAN_NEAR_PX) break;
      const kind = columns.kind[i]!;
      if (
        columns.node[i] !== lane ||
        isHidden(axis.rows, i) ||
        kind === KIND.lose ||
        kind === KIND.partition ||
        kind === KIND.heal
      )
        continue;
      y = otherY;
      if (isSendOrDelivery(kind)) message = 1;
      else if (rankOf(kind) === rank ? direction < 0 : rankOf(kind) < rank) before += 1;
      else after += 1;
    }
  }
  const own = isSendOrDelivery(columns.kind[event]!) ? 0 : 1;
  return { slot: own === 0 ? 0 : before + message, slots: Math.max(1, before + own + after + message) };
}

function rankOf(kind: number): number {
  return PROMINENT_KINDS.has(kind) ? 0 : BOOKKEEPING_KINDS.has(kind) ? 2 : 1;
}
