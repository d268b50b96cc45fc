/** The drag of the sequence diagram, which moves a client's operation in time. */
import { draggedTimeUs, operationAt, operationOfRow, rowY } from '../../../src/diagram/sequence/operation-drag';
import { pointIn, zoomOf } from '../../ui/css-zoom';
import type { DragSurface } from '../../ui/drag/drag-change';
import { moveOutline } from '../../ui/drag/drag-overlay';
import type { DragPreview, DragState, Point } from '../../ui/drag/drag-overlay';
import { operationDragLabel, snappedTime } from '../../ui/drag/drag-plan';
import type { SequenceView } from './sequence-view';

/** `isCurrent` is false while the view still draws the previous run. */
export function sequenceSurface(view: SequenceView, isCurrent: () => boolean): DragSurface {
  return {
    isDrawn: () => isCurrent() && view.layout !== undefined,
    eventAt({ columns }, point) {
      const hit = isCurrent() ? view.hitAt(...toClient(point)) : undefined;
      return hit && operationAt(columns, view.layout!, hit);
    },
    startsSpan: () => false,
    preview,
  };

  function preview({ run: { columns }, event, current }: DragState): DragPreview | undefined {
    const layout = view.layout!;
    const { rows, heads } = layout.diagram;
    const isOwn = rows.map((each) => operationOfRow(columns, each) === event);
    const row = isOwn.indexOf(true);
    if (event === undefined || row < 0) return undefined;
    const { y } = view.toPicture(...toClient(current));
    const originalUs = columns.t[event]!;
    const isInPlace = layout.boxes.some(({ top, bottom }, k) => isOwn[k] && top <= y && y <= bottom);
    const atUs = isInPlace ? originalUs : snappedTime((each) => draggedTimeUs(columns, layout, row, each), y);
    const x = layout.lanes.xOf(heads.findIndex(({ nodes }) => nodes.includes(columns.node[event]!)));
    const end = fromPicture(x, y);
    return {
      edit: atUs === originalUs ? undefined : { what: 'operation', event, atUs },
      outline: moveOutline(fromPicture(x, rowY(layout, row)), end),
      label: operationDragLabel(atUs, originalUs),
      labelAt: { x: end.x + 12, y: end.y - 10 },
    };
  }

  function toClient({ x, y }: Point): [number, number] {
    const { left, top } = view.getBoundingClientRect();
    return [left + x * zoomOf(view), top + y * zoomOf(view)];
  }

  function fromPicture(x: number, y: number): Point {
    const client = view.toClient(x, y);
    return pointIn(view, { clientX: client.x, clientY: client.y });
  }
}
