/** Wraps the sentence of a band into as few lines as possible, clear of the messages that cross the band. */
import type { Frame, Stroke } from '../frame';
import { LABEL_PX } from '../layout/labels';
import { BOLD_WIDTH_FACTOR } from '../ruler';

export interface Sentence {
  readonly lines: readonly string[];
  /** The middle of the lines. */
  readonly x: number;
  /** True if no position is clear of messages. */
  readonly isCrossed: boolean;
}

interface Area {
  readonly left: number;
  readonly right: number;
  readonly top: number;
}

const MARGIN_PX = 10;
const MAX_LINES = 6;

export function layOutSentence({ ruler, strokes }: Frame, text: string, area: Area): Sentence {
  const widthOf = (line: string): number => ruler.widthPx(line) * BOLD_WIDTH_FACTOR;
  const middle = (area.left + area.right) / 2;
  const fullPx = widthOf(text);
  for (let count = 1; count <= MAX_LINES; count++) {
    const [left, right] = widestGap(strokes, area, area.top + count * LABEL_PX);
    // Lines of similar length are easier to read than a full line and a single word.
    const lines = [Math.min(right - left, fullPx / count + 4 * MARGIN_PX), right - left]
      .map(linesIn)
      .find((each) => each.length <= count && each.every((line) => widthOf(line) <= right - left));
    if (lines === undefined) continue;
    const halfPx = Math.max(...lines.map(widthOf)) / 2;
    return { lines, x: Math.max(left + halfPx, Math.min(right - halfPx, middle)), isCrossed: false };
  }
  return { lines: linesIn(area.right - area.left - 2 * MARGIN_PX), x: middle, isCrossed: true };

  function linesIn(maxPx: number): string[] {
    const lines: string[] = [];
    for (const word of text.split(' ')) {
      const longer = `${lines.at(-1)} ${word}`;
      if (lines.length > 0 && widthOf(longer) <= maxPx) lines[lines.length - 1] = longer;
      else lines.push(word);
    }
    return lines;
  }
}

/** Returns the widest range of x in which no message passes between the top of the area and `bottom`. */
function widestGap(strokes: readonly Stroke[], { left, right, top }: Area, bottom: number): readonly [number, number] {
  const crossings = strokes
    .filter(({ y1, y2 }) => y1 < bottom && y2 > top)
    .map(({ x1, y1, x2, y2 }) => {
      const xs = [Math.max(top, y1), Math.min(bottom, y2)].map((y) => x1 + ((x2 - x1) * (y - y1)) / (y2 - y1 || 1));
      return [Math.min(...xs), Math.max(...xs)] as const;
    })
    .sort((a, b) => a[0] - b[0]);
  let [widest, from]: [readonly [number, number], number] = [[left, left], left];
  for (const [start, end] of [...crossings, [right, right] as const]) {
    if (Math.min(start, right) - from > widest[1] - widest[0]) widest = [from, Math.min(start, right)];
    from = Math.max(from, end);
  }
  return [widest[0] + MARGIN_PX, widest[1] - MARGIN_PX];
}
