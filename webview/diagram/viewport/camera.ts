/**
 * Tracks the viewport: the visible part of the diagram.
 *
 * Sizes come from a ResizeObserver and scroll positions are cached, so no read forces a layout between writes. The
 * diagram does not scroll with its element; only the scrollbar has to follow. While the user steps, the scrollbar is
 * synced a few times a second, between frames, because each sync causes a scroll event, a paint and possibly a
 * synchronous layout.
 */
import { createGlide } from './glide';
import { createScrollModel } from './scroll';
import { innerSizeOf } from '../../ui/css-zoom';

export interface Camera {
  readonly widthPx: number;
  readonly heightPx: number;
  /** Viewport size along the time axis and across the lanes: height and width, swapped when time runs rightward. */
  readonly alongPx: number;
  readonly acrossPx: number;
  /** `alongPx` with the part that is covered. */
  readonly fullAlongPx: number;
  /** Viewport offset in pixels, along the time axis and across the lanes. */
  readonly along: number;
  readonly across: number;
  readonly totalPx: number;
  /** Target of the running glide, or the current offset along the time axis. */
  readonly target: number;
  /** True if time runs rightward. Changing the direction scrolls back to the first lane. */
  readonly rightward: boolean;
  setRightward(rightward: boolean): void;
  /** Excludes the end of the viewport, which a foot covers, from `alongPx`. It takes effect with `setContent`. */
  setCoveredPx(px: number): void;
  /** Reads the size before the observer reports it. This forces a layout, and does not call `onResize`. */
  measure(): void;
  /** Sets the size of the whole diagram, along the time axis and across the lanes. */
  setContent(totalPx: number, contentAcrossPx: number): void;
  moveTo(along: number): void;
  /** Like `moveTo`, but animated unless the user prefers reduced motion. */
  glideTo(along: number): void;
  moveAcross(across: number): void;
}

/** Maximum time by which the scrollbar lags behind the diagram. */
const SCROLLBAR_LAG_MS = 100;

/**
 * Calls `onMove` after the user or a glide moves the viewport, and `onResize` after the viewport is resized, with its
 * previous size along the time axis.
 */
export function createCamera(
  view: HTMLElement,
  canvas: HTMLElement,
  onMove: () => void,
  onResize: (oldAlongPx: number) => void,
): Camera {
  const scroll = createScrollModel();
  let widthPx = 0;
  let heightPx = 0;
  let coveredPx = 0;
  let across = 0;
  let rightward = false;
  let canvasHeight = -1;
  let canvasWidth = -1;
  /** Last scrollbar position set. The browser reports the actual position in a scroll event. */
  let scrollbarPx = 0;
  let resizeFrame = 0;
  /** The last visible size that `onResize` has handled. */
  let handled = { widthPx, heightPx };
  /** Timer of the pending scrollbar sync. */
  let syncTimer: ReturnType<typeof setTimeout> | undefined;
  const glide = createGlide(
    () => scroll.top,
    (along) => {
      scroll.moveTo(along);
      syncTimer ??= setTimeout(syncScrollbar, SCROLLBAR_LAG_MS);
      onMove();
    },
  );
  const fullAlongPx = (): number => (rightward ? widthPx : heightPx);
  const alongPx = (): number => Math.max(0, fullAlongPx() - coveredPx);
  const acrossPx = (): number => (rightward ? heightPx : widthPx);

  new ResizeObserver(() => {
    // An element loses its scroll position while it is not in the document.
    if (widthPx === 0 && view.clientWidth > 0) {
      [view.scrollLeft, view.scrollTop] = rightward ? [scrollbarPx, across] : [across, scrollbarPx];
    }
    ({ widthPx, heightPx } = innerSizeOf(view));
    // Drawing can add a scrollbar and change the size again, so draw outside the observer to avoid a loop.
    cancelAnimationFrame(resizeFrame);
    resizeFrame = requestAnimationFrame(() => {
      const oldAlongPx = rightward ? handled.widthPx : handled.heightPx;
      if (widthPx > 0) handled = { widthPx, heightPx };
      onResize(oldAlongPx);
    });
  }).observe(view);
  view.addEventListener('scroll', () => {
    const delta = (rightward ? view.scrollLeft : view.scrollTop) - scrollbarPx;
    scrollbarPx += delta;
    // Scroll relative to the visible position, even if the scrollbar lags behind.
    const moved = scroll.scrolled(syncTimer === undefined ? scrollbarPx : scroll.scrollTop + delta);
    if (moved) {
      glide.stop();
      // Postpone the sync: setting the scroll position would stop the browser's scroll animation.
      if (syncTimer !== undefined) scheduleScrollbarSync();
    }
    const next = rightward ? view.scrollTop : view.scrollLeft;
    const sideways = Math.abs(next - across) >= 1;
    across = next;
    if (moved || sideways) onMove();
  });

  return {
    get widthPx() {
      return widthPx;
    },
    get heightPx() {
      return heightPx;
    },
    get alongPx() {
      return alongPx();
    },
    get fullAlongPx() {
      return fullAlongPx();
    },
    get acrossPx() {
      return acrossPx();
    },
    get along() {
      return scroll.top;
    },
    get across() {
      return across;
    },
    get totalPx() {
      return scroll.totalPx;
    },
    get target() {
      return glide.target ?? scroll.top;
    },
    get rightward() {
      return rightward;
    },
    setRightward(next) {
      if (next === rightward) return;
      rightward = next;
      glide.stop();
      across = 0;
      scrollbarPx = 0;
      view.scrollTop = 0;
      view.scrollLeft = 0;
    },
    setCoveredPx: (px) => void (coveredPx = px),
    measure() {
      ({ widthPx, heightPx } = innerSizeOf(view));
      if (widthPx > 0) handled = { widthPx, heightPx };
    },
    setContent(totalPx, contentAcrossPx) {
      scroll.resize(totalPx, alongPx());
      const along = Math.max(fullAlongPx(), scroll.canvasPx + coveredPx);
      const totalAcrossPx = Math.max(acrossPx(), contentAcrossPx);
      const [width, height] = rightward ? [along, totalAcrossPx] : [totalAcrossPx, along];
      const resized = height !== canvasHeight || width !== canvasWidth;
      if (height !== canvasHeight) canvas.style.height = `${height}px`;
      if (width !== canvasWidth) canvas.style.width = `${width}px`;
      canvasHeight = height;
      canvasWidth = width;
      across = Math.min(across, totalAcrossPx - acrossPx());
      if (resized || syncTimer === undefined) syncScrollbar();
    },
    moveTo(along) {
      glide.stop();
      scroll.moveTo(along);
      syncScrollbar();
    },
    glideTo: glide.to,
    moveAcross(to) {
      const totalAcrossPx = rightward ? canvasHeight : canvasWidth;
      const next = Math.round(Math.min(Math.max(0, to), Math.max(0, totalAcrossPx - acrossPx())));
      if (next === across) return;
      across = next;
      if (rightward) view.scrollTop = next;
      else view.scrollLeft = next;
    },
  };

  function scheduleScrollbarSync(): void {
    clearTimeout(syncTimer);
    syncTimer = setTimeout(syncScrollbar, SCROLLBAR_LAG_MS);
  }

  function syncScrollbar(): void {
    clearTimeout(syncTimer);
    syncTimer = undefined;
    const target = scroll.scrollTop;
    if (Math.abs(target - scrollbarPx) < 1) return;
    scrollbarPx = target;
    if (rightward) view.scrollLeft = target;
    else view.scrollTop = target;
  }
}
