/** Boxes and measured texts, in the coordinates of the SVG. */
import { breakLines } from '../../../../src/diagram/content/sequence/line-breaks';
import { SEQUENCE_LAYOUT } from '../../../../src/diagram/sequence-layout';
import { createRuler } from '../../../ui/text/measure';

export const LINE_PX = 14;
/** A longer word is split. */
const MAX_WORD_EM = 22;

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

interface Font {
  widthPx(text: string): number;
  /** Each paragraph starts a new line. A long word can exceed `maxPx`. */
  wrap(paragraphs: readonly string[], maxPx: number): WrappedText;
}

export interface Fonts {
  readonly regular: Font;
  readonly bold: Font;
}

export function createFonts(family: string): Fonts {
  return { regular: createFont(400, family), bold: createFont(700, family) };
}

function createFont(weight: number, family: string): Font {
  const { fontSize } = SEQUENCE_LAYOUT;
  const ruler = createRuler();
  ruler.reset(`${weight} ${fontSize}px ${family}`);
  const spacePx = ruler.widthPx(' ');
  // Words are cached, whereas most candidates for a line occur once.
  const widthPx = (text: string): number =>
    text.split(' ').reduce((sum, word) => sum + spacePx + ruler.widthPx(word), -spacePx);
  const widthEm = (text: string): number => widthPx(text) / fontSize;
  return {
    widthPx,
    wrap(paragraphs, maxPx) {
      const lines = paragraphs.flatMap((text) => breakLines(text, maxPx / fontSize, MAX_WORD_EM, widthEm));
      return { lines, widthPx: Math.ceil(Math.max(0, ...lines.map(widthPx))), heightPx: lines.length * LINE_PX };
    },
  };
}

export function boxAt(x: number, top: number, widthPx: number, heightPx: number): Box {
  return { left: x - widthPx / 2, right: x + widthPx / 2, top, bottom: top + heightPx };
}

export function centreX({ left, right }: Box): number {
  return (left + right) / 2;
}

export function centreY({ top, bottom }: Box): number {
  return (top + bottom) / 2;
}

export function movedDown({ left, right, top, bottom }: Box, px: number): Box {
  return { left, right, top: top + px, bottom: bottom + px };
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
