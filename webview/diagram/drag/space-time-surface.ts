/** The drags of the space-time diagram. */
import type { DragSurface } from '../../ui/drag/drag-change';
import { draggableEventAt, laneUnder } from './drag-geometry';
import type { DragViewport } from './drag-geometry';
import { previewDrag } from './drag-preview';

export function spaceTimeSurface(viewport: DragViewport): DragSurface {
  return {
    isDrawn: (run) => viewport.frame()?.scene === run,
    eventAt: (run, point, selected) => draggableEventAt(viewport, run, point, selected),
    startsSpan: (point) => laneUnder(viewport, point) >= 0,
    preview: (drag) => previewDrag(viewport, viewport.frame()!, drag),
  };
}
