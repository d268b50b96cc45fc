/** The min distance of a revealed range from the edges of the viewport. */
const MARGIN_PX = 4;

/** Returns the position nearest to `start` at which a viewport of `sizePx` shows a range. Its start has priority. */
export function startShowing(from: number, to: number, start: number, sizePx: number): number {
  return Math.min(from - MARGIN_PX, Math.max(start, to + MARGIN_PX - sizePx));
}
