/** Converts paths to relative coordinates, so that a path can be moved by changing only its start point. */
import { memoize } from '../../base/structures/memoize';

/** There are few distinct glyphs, and they are drawn repeatedly. */
export const MAX_CACHED_PATHS = 2000;

const relative = memoize(relativePath, MAX_CACHED_PATHS);
/**
 * A single line from the origin, like most messages. These are rarely equal, so caching them would only evict the
 * glyphs.
 */
const STROKE = /^M0 0L[^A-Za-z]+$/;

/**
 * Returns a path moved to (x, y). A `transform` would look the same, but the browser would keep a separate paint chunk
 * for it.
 */
export function pathAt(d: string, x: number, y: number): string {
  return `M${x} ${y}${STROKE.test(d) ? `l${d.slice(5)}` : relative(d)}`;
}

/** Number of arguments per path command. The end point comes last. */
const SIZES: { readonly [command: string]: number } = { M: 2, L: 2, T: 2, S: 4, Q: 4, C: 6, A: 7, H: 1, V: 1 };
const LETTER_A = 65;

/**
 * Returns the path in relative coordinates, to be appended to an `M` command for its origin. Numbers must be separated
 * by spaces or commas. Computed numbers are rounded to a hundredth of a pixel.
 */
function relativePath(d: string): string {
  let out = '';
  let [x, y, firstX, firstY] = [0, 0, 0, 0];
  for (let at = 0, next = 0; at < d.length; at = next) {
    const letter = d[at]!;
    next = at + 1;
    while (next < d.length && d.charCodeAt(next) < LETTER_A) next++;
    const command = letter.toUpperCase();
    if (command === 'Z') {
      out += 'z';
      [x, y] = [firstX, firstY];
      continue;
    }
    const size = SIZES[command];
    if (size === undefined) throw new Error(`No command of a path: ${letter}`);
    const absolute = letter === command;
    const list = d.slice(at + 1, next).trim();
    const numbers = list.split(/[\s,]+/);
    const moved: number[] = [];
    for (let k = 0; k + size <= numbers.length; k += size) {
      const [fromX, fromY] = [x, y];
      for (let n = k; n < k + size; n++) {
        const number = Number(numbers[n]);
        const isX = command === 'H' || (command !== 'V' && (k + size - n) % 2 === 0);
        // Only the last two arguments of an arc are coordinates.
        const isCoordinate = command !== 'A' || n >= k + 5;
        if (absolute) moved.push(isCoordinate ? roundToHundredth(number - (isX ? fromX : fromY)) : number);
        if (n === k + size - 1 && !isX) y = absolute ? number : fromY + number;
        else if (isX && n >= k + size - 2) x = absolute ? number : fromX + number;
      }
      if (command === 'M' && k === 0) [firstX, firstY] = [x, y];
    }
    // Omit an initial move to the origin.
    if (command === 'M' && out === '' && x === 0 && y === 0 && numbers.length === 2) continue;
    out += letter.toLowerCase() + (absolute ? moved.join(' ') : list);
  }
  return out;
}

function roundToHundredth(px: number): number {
  return Math.round(px * 100) / 100;
}
