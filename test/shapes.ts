/**
 * Locates shapes in the diagram. Shapes with the same style share one path, in which each starts with an `M` command at
 * its position.
 */
import type { Frame, Page } from 'playwright-core';

export interface ShapePosition {
  readonly x: number;
  readonly y: number;
}

/**
 * Returns the positions of the shapes that match a selector such as `.mark.deliver`, from top to bottom, relative to
 * the viewport (`.view`).
 */
export function shapesOf(frame: Page | Frame, selector: string): Promise<ShapePosition[]> {
  return frame.evaluate((suffix) => {
    const { left, top } = document.querySelector('.diagram .view')!.getBoundingClientRect();
    const paths = [...document.querySelectorAll<SVGPathElement>(`.diagram .picture path${suffix}`)];
    const positions = paths.flatMap((path) => {
      const { a, d, e, f } = path.getScreenCTM()!;
      return [...path.getAttribute('d')!.matchAll(/M(-?[\d.]+) (-?[\d.]+)/g)].map(([, x, y]) => ({
        x: a * Number(x) + e - left,
        y: d * Number(y) + f - top,
      }));
    });
    return positions.sort((one, other) => one.y - other.y || one.x - other.x);
  }, selector);
}

/** Clicks the first matching shape. The overlay above the marks receives the click and does the hit test. */
export async function clickShape(
  frame: Page | Frame,
  selector: string,
  options: { button?: 'left' | 'right'; modifiers?: ['Shift']; clickCount?: number } = {},
): Promise<void> {
  const [position] = await shapesOf(frame, selector);
  if (position === undefined) throw new Error(`The picture has no ${selector}.`);
  await frame.locator('.diagram .view').click({ position, force: true, ...options });
}
