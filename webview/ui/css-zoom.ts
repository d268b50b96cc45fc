/**
 * Converts viewport pixels into the pixels of an element under CSS `zoom`. Pointer events and client rectangles use the
 * former; styles, scroll positions and `clientWidth` use the latter.
 */

/** A browser without `currentCSSZoom` has other rules for the coordinates, so nothing is zoomed there. */
export function supportsZoom(): boolean {
  return 'currentCSSZoom' in Element.prototype;
}

export function zoomOf(element: Element): number {
  return supportsZoom() ? element.currentCSSZoom : 1;
}

/** Returns the client rectangle of an element in its own pixels. */
export function unzoomedRect(element: Element): DOMRect {
  const { x, y, width, height } = element.getBoundingClientRect();
  const zoom = zoomOf(element);
  return new DOMRect(x / zoom, y / zoom, width / zoom, height / zoom);
}

/** Returns the position of the pointer relative to the top left corner of an element. */
export function pointIn(
  element: Element,
  { clientX, clientY }: Pick<MouseEvent, 'clientX' | 'clientY'>,
): { readonly x: number; readonly y: number } {
  const { left, top } = element.getBoundingClientRect();
  const zoom = zoomOf(element);
  return { x: (clientX - left) / zoom, y: (clientY - top) / zoom };
}

/** Returns a size that content can have without a scroll bar. Under a zoom, the client size may be rounded up. */
export function innerSizeOf(element: Element): { readonly widthPx: number; readonly heightPx: number } {
  const roundingPx = zoomOf(element) === 1 ? 0 : 1;
  return {
    widthPx: Math.max(0, element.clientWidth - roundingPx),
    heightPx: Math.max(0, element.clientHeight - roundingPx),
  };
}
