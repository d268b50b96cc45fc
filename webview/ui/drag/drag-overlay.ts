/** Shows the outline and the label of a drag above a diagram. */
import type { Drag } from '../../../src/rpc/drag';
import type { Run } from '../../store/store';

export interface Point {
  readonly x: number;
  readonly y: number;
}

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

/** Returns a line that ends in a circle. */
export function moveOutline(start: Point, end: Point): string {
  return `M${start.x} ${start.y}L${end.x} ${end.y}M${end.x - 5} ${end.y}a5 5 0 1 0 10 0a5 5 0 1 0 -10 0z`;
}

/** Creates an SVG overlay that covers `view` while it is shown. */
export function createDragOverlay(view: HTMLElement): DragOverlay {
  const svg = document.createElementNS(SVG, 'svg');
  svg.setAttribute('class', 'drag-sheet');
  svg.setAttribute('aria-hidden', 'true');
  const path = svg.appendChild(document.createElementNS(SVG, 'path'));
  const text = svg.appendChild(document.createElementNS(SVG, 'text'));
  return {
    show() {
      view.parentElement!.append(svg);
    },
    hide() {
      svg.remove();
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
