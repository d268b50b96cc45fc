/**
 * Virtual scrolling for content that exceeds the browser's size limit. Elements are limited to about ten million
 * pixels, and a million events need three times that. Beyond a threshold the scrollbar is scaled: dragging it moves
 * proportionally, while the wheel and other small movements apply unscaled. The real offset is stored separately.
 */

/** Taller diagrams get a scaled scrollbar. */
const MAX_CANVAS_PX = 8_000_000;

export interface ScrollModel {
  /** Offset of the viewport in the diagram, in pixels. */
  readonly top: number;
  readonly totalPx: number;
  /** Height for the scrolled element. */
  readonly canvasPx: number;
  /** Scrollbar position that corresponds to `top`. */
  readonly scrollTop: number;
  resize(totalPx: number, viewportPx: number): void;
  moveTo(top: number): void;
  /** Handles a scroll event. Returns true if the viewport moved. */
  scrolled(scrollTop: number): boolean;
}

export function createScrollModel(): ScrollModel {
  let top = 0;
  let totalPx = 0;
  let viewportPx = 0;
  /** Last scrollbar position observed or set. */
  let lastScrollTop = 0;

  const canvasPx = (): number => Math.min(totalPx, MAX_CANVAS_PX);
  const maxTop = (): number => Math.max(0, totalPx - viewportPx);
  const maxScrollTop = (): number => Math.max(0, canvasPx() - viewportPx);
  const targetScrollTop = (): number => (maxTop() === 0 ? 0 : (top / maxTop()) * maxScrollTop());

  return {
    get top() {
      return top;
    },
    get totalPx() {
      return totalPx;
    },
    get canvasPx() {
      return canvasPx();
    },
    get scrollTop() {
      return targetScrollTop();
    },
    resize(total, viewport) {
      totalPx = total;
      viewportPx = viewport;
      top = Math.min(top, maxTop());
      lastScrollTop = targetScrollTop();
    },
    moveTo(to) {
      top = Math.min(maxTop(), Math.max(0, to));
      lastScrollTop = targetScrollTop();
    },
    scrolled(scrollTop) {
      const delta = scrollTop - lastScrollTop;
      // Ignore the scroll event caused by setting scrollTop, which the browser rounds.
      if (Math.abs(delta) < 1) return false;
      lastScrollTop = scrollTop;
      const scaled = totalPx > MAX_CANVAS_PX;
      const atEdge = scrollTop <= 0 || scrollTop >= maxScrollTop() - 1;
      if (!scaled) top = scrollTop;
      else if (!atEdge && Math.abs(delta) < viewportPx) top += delta;
      else top = maxScrollTop() === 0 ? 0 : (scrollTop / maxScrollTop()) * maxTop();
      top = Math.min(maxTop(), Math.max(0, top));
      return true;
    },
  };
}
