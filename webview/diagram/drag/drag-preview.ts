/** Computes the edit that a drag would make, with its outline and label in the space-time diagram. */
import type { Frame } from '../../../src/diagram/frame/frame';
import { truncatedLine } from '../../../src/base/wording/text';
import { yOf } from '../../../src/diagram/layout/axis';
import { laneIndexOf, nodesAt } from '../../../src/diagram/structure/lane-list';
import { laneX } from '../../../src/diagram/layout/lanes';
import { markX } from '../../../src/diagram/frame/mark-positions';
import type { Drag } from '../../../src/rpc/drag';
import { KIND } from '../../../src/trace/trace';
import { moveOutline } from '../../ui/drag/drag-overlay';
import type { DragPreview, DragState } from '../../ui/drag/drag-overlay';
import { laneUnder, nearestLane, nodesBetween, toViewport } from './drag-geometry';
import type { DragViewport } from './drag-geometry';
import { arrivalDragLabel, operationDragLabel, snappedTimeAt, spanDragLabel } from '../../ui/drag/drag-plan';

const MAX_NAME_CHARS = 40;

/** Returns undefined if a span does not start and end on a lane. */
export function previewDrag(viewport: DragViewport, frame: Frame, drag: DragState): DragPreview | undefined {
  return drag.event === undefined ? previewSpan(viewport, frame, drag) : previewMove(viewport, frame, drag, drag.event);
}

function previewMove(
  viewport: DragViewport,
  frame: Frame,
  { run: { columns }, current, earliestUs }: DragState,
  event: number,
): DragPreview {
  const { y } = viewport.toDiagram(current.x, current.y);
  const originalUs = columns.t[event]!;
  const isDelivery = columns.kind[event] === KIND.deliver;
  const source = isDelivery ? columns.cause[event]! : event;
  const minUs = earliestUs ?? (isDelivery ? columns.t[source]! : 0);
  const atUs = Math.max(minUs, snappedTimeAt(frame.axis, y));
  const sourceY = yOf(frame.axis, source);
  const start = toViewport(viewport, markX(frame, source), sourceY);
  const end = toViewport(viewport, laneX(frame.lanes, columns.node[event]!), Math.max(y, isDelivery ? sourceY : 0));
  // An arrow of a shared lane stands for several messages, and the drag moves only one of them.
  const ends = [source, event].map((each) => columns.node[each]!);
  const [from, to] = ends.map((node) => truncatedLine(columns.nodes[node]!.id, MAX_NAME_CHARS));
  const isShared = ends.some((node) => nodesAt(frame.lanes, laneIndexOf(frame.lanes, node)).length > 1);
  const subject = isShared ? `only ${from} → ${to} ` : '';
  return {
    edit:
      atUs === originalUs || earliestUs === undefined
        ? undefined
        : { what: isDelivery ? 'arrive' : 'operation', event, atUs },
    outline: moveOutline(start, end),
    label: isDelivery ? subject + arrivalDragLabel(atUs, originalUs, minUs) : operationDragLabel(atUs, originalUs),
    labelAt: { x: end.x + 12, y: end.y + 4 },
  };
}

function previewSpan(
  viewport: DragViewport,
  frame: Frame,
  { run, start, current }: DragState,
): DragPreview | undefined {
  const from = viewport.toDiagram(start.x, start.y);
  const to = viewport.toDiagram(current.x, current.y);
  const [a, b] = [laneUnder(viewport, start), nearestLane(frame, to.x)];
  if (a < 0 || b < 0) return undefined;
  const nodes = nodesBetween(frame, a, b).map((node) => run.columns.nodes[node]?.id ?? '');
  const [minY, maxY] = [Math.min(from.y, to.y), Math.max(from.y, to.y)];
  const [atUs, untilUs] = [snappedTimeAt(frame.axis, minY), snappedTimeAt(frame.axis, maxY)];
  const [xa, xb] = [laneX(frame.lanes, a), laneX(frame.lanes, b)];
  const topLeft = toViewport(viewport, Math.min(xa, xb) - 9, minY);
  const bottomRight = toViewport(viewport, Math.max(xa, xb) + 9, maxY);
  const edit: Drag =
    nodes.length === 1
      ? { what: 'pause', node: nodes[0]!, atUs, untilUs }
      : { what: 'partition', nodes, atUs, untilUs };
  const names = nodes.map((name) => truncatedLine(name, MAX_NAME_CHARS));
  return {
    edit: untilUs <= atUs ? undefined : edit,
    outline: `M${topLeft.x} ${topLeft.y}H${bottomRight.x}V${bottomRight.y}H${topLeft.x}z`,
    label: spanDragLabel(names, atUs, untilUs),
    labelAt: { x: Math.max(8, topLeft.x + 4), y: Math.max(24, topLeft.y - 6) },
  };
}
