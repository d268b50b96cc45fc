/** Boxes and measured texts, in the coordinates of the SVG. */
import { breakLines, estimatedEm } from '../../content/sequence/line-breaks';
import { BOLD_WIDTH_FACTOR } from '../../frame/ruler';
import type { Ruler } from '../../frame/ruler';

export const FONT_PX = 12;
export const LINE_PX = 14;
/** The distance from the ring of the result to its rows. */
export const RING_PAD_PX = { x: 5, y: 3 };
/** The arc of a message to the sender's own lane, relative to its start. */
export const ARC = { widthPx: 46, heightPx: 20 } as const;
/** A saved picture is shown in an unknown font, so its estimate is for a wide one. */
const ESTIMATED_EM_PX = 1.08 * FONT_PX;
/** A longer word is split. */
const MAX_WORD_EM = 22;
const MAX_CACHED_TEXTS = 5_000;

export interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

export interface WrappedText {
  readonly lines: readonly string[];
  readonly widthPx: number;
  readonly heightPx: number;
}

export interface Label extends Box {
  readonly lines: readonly string[];
}

interface Font {
  widthPx(text: string): number;
  /** Each paragraph starts a new line. A long word can exceed `maxPx`. */
  wrap(paragraphs: readonly string[], maxPx: number): WrappedText;
}

export interface Fonts {
  readonly regular: Font;
  readonly bold: Font;
}

export const ESTIMATED_FONTS: Fonts = {
  regular: createFont({ widthPx: (text) => estimatedEm(text) * ESTIMATED_EM_PX }),
  bold: createFont({ widthPx: (text) => estimatedEm(text) * ESTIMATED_EM_PX * BOLD_WIDTH_FACTOR }),
};

export function createFont(ruler: Pick<Ruler, 'widthPx'>): Font {
  const spacePx = ruler.widthPx(' ');
  // Words are cached, whereas most candidates for a line occur once.
  const widthPx = (text: string): number =>
    text.split(' ').reduce((sum, word) => sum + spacePx + ruler.widthPx(word), -spacePx);
  const widthEm = (text: string): number => widthPx(text) / FONT_PX;
  // A layout wraps each text for several spreads of the lanes, and each step repeats the layout.
  const wrapped = new Map<string, WrappedText>();
  const wrap = (paragraphs: readonly string[], maxPx: number): WrappedText => {
    const lines = paragraphs.flatMap((text) => breakLines(text, maxPx / FONT_PX, MAX_WORD_EM, widthEm));
    return { lines, widthPx: Math.ceil(Math.max(0, ...lines.map(widthPx))), heightPx: lines.length * LINE_PX };
  };
  return {
    widthPx,
    wrap(paragraphs, maxPx) {
      const key = [maxPx, ...paragraphs].join('\n');
      if (wrapped.size > MAX_CACHED_TEXTS) wrapped.clear();
      if (!wrapped.has(key)) wrapped.set(key, wrap(paragraphs, maxPx));
      return wrapped.get(key)!;
    },
  };
}

export function boxAt(x: number, top: number, widthPx: number, heightPx: number): Box {
  return { left: x - widthPx / 2, right: x + widthPx / 2, top, bottom: top + heightPx };
}

export function labelAt({ heightPx, lines, widthPx }: WrappedText, x: number, top: number): Label {
  return { left: x - widthPx / 2, right: x + widthPx / 2, top, bottom: top + heightPx, lines };
}

export function moved<B extends Box>(box: B, xPx: number, yPx: number): B {
  return { ...box, left: box.left + xPx, right: box.right + xPx, top: box.top + yPx, bottom: box.bottom + yPx };
}

export function centreX({ left, right }: Box): number {
  return (left + right) / 2;
}

export function centreY({ top, bottom }: Box): number {
  return (top + bottom) / 2;
}

export function padded({ left, right, top, bottom }: Box, xPx: number, yPx = xPx): Box {
  return { left: left - xPx, right: right + xPx, top: top - yPx, bottom: bottom + yPx };
}

export function unionOf(boxes: readonly Box[]): Box {
  return boxes.reduce((a, b) => ({
    left: Math.min(a.left, b.left),
    right: Math.max(a.right, b.right),
    top: Math.min(a.top, b.top),
    bottom: Math.max(a.bottom, b.bottom),
  }));
}
