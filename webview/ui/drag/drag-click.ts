/** Detects the click that a browser fires at the end of a drag, which must not open a menu. */

export const DRAG_THRESHOLD_PX = 5;

export function createDragDetector(element: HTMLElement): (click: MouseEvent) => boolean {
  let pressed: PointerEvent | undefined;
  element.addEventListener('pointerdown', (event) => (pressed = event));
  return ({ clientX, clientY }) => {
    // A finger that moves scrolls, and fires no click.
    if (pressed === undefined || pressed.pointerType === 'touch') return false;
    return Math.hypot(clientX - pressed.clientX, clientY - pressed.clientY) > DRAG_THRESHOLD_PX;
  };
}
