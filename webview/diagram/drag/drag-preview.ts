/** Computes the edit that a drag would make, and shows its outline and label in an overlay on the diagram. */
import type { Frame } from '../../../src/diagram/frame/frame';
import { truncatedLine } from '../../../src/base/wording/text';
import { yOf } from '../../../src/diagram/layout/axis';
import { laneIndexOf, nodesAt } from '../../../src/diagram/structure/lane-list';
import { laneX } from '../../../src/diagram/layout/lanes';
import { markX } from '../../../src/diagram/frame/mark-positions';
import type { Drag } from '../../../src/rpc/drag';
import { KIND } from '../../../src/trace/trace';
import type { Run } from '../../store/store';
import { laneUnder, nearestLane, nodesBetween, toViewport } from './drag-geometry';
import type { DragViewport, Point } from './drag-geometry';
import { arrivalDragLabel, operationDragLabel, snappedTimeAt, spanDragLabel } from './drag-plan';

/** The state of a drag. Points are in viewport coordinates. */
export interface DragState {
  readonly run: Run;
  /** The dragged event; undefined when the drag spans a pause or a partition. */
  readonly event: number | undefined;
  readonly start: Point;
  current: Point;
  /** Earliest time to which the event can move; undefined until the host responds. */
  earliestUs: number | undefined;
}

export interface DragPreview {
  /** The edit to make if the drag ends now; undefined if nothing would change. */
  readonly edit: Drag | undefined;
  /** SVG path data in viewport coordinates. */
  readonly outline: string;
  readonly label: string;
  readonly labelAt: Point;
}

export interface DragOverlay {
  show(): void;
  hide(): void;
  draw(preview: DragPreview): void;
}

const SVG = 'http://www.w3.org/2000/svg';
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
    outline: `M${start.x} ${start.y}L${end.x} ${end.y}M${end.x - 5} ${end.y}a5 5 0 1 0 10 0a5 5 0 1 0 -10 0z`,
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

/** Appends a hidden SVG overlay that covers `view`. */
export function createDragOverlay(view: HTMLElement): DragOverlay {
  const svg = document.createElementNS(SVG, 'svg');
  svg.setAttribute('class', 'drag-sheet');
  svg.setAttribute('aria-hidden', 'true');
  svg.style.display = 'none';
  const path = svg.appendChild(document.createElementNS(SVG, 'path'));
  const text = svg.appendChild(document.createElementNS(SVG, 'text'));
  view.parentElement!.append(svg);
  return {
    show() {
      svg.style.display = '';
    },
    hide() {
      svg.style.display = 'none';
    },
    draw({ outline, label, labelAt }) {
      path.setAttribute('d', outline);
      if (text.textContent !== label) text.textContent = label;
      // Keep the label inside the viewport.
      const labelPx = text.getComputedTextLength();
      text.setAttribute('x', String(Math.max(4, Math.min(labelAt.x, view.clientWidth - labelPx - 8))));
      text.setAttribute('y', String(labelAt.y));
      const { offsetLeft, offsetTop, clientWidth, clientHeight } = view;
      svg.setAttribute(
        'style',
        `left:${offsetLeft}px;top:${offsetTop}px;width:${clientWidth}px;height:${clientHeight}px`,
      );
    },
  };
}
