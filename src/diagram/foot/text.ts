/** What the parts of a foot share. Their texts are estimated for a wide font, so every view has the same layout. */
import { firstWhere } from '../../base/structures/binary-search';
import { truncateText } from '../../base/wording/text';
import { node } from '../sequence/draw/svg-node';
import type { SvgNode } from '../sequence/draw/svg-node';
import { ESTIMATED_FONTS, FONT_PX } from '../sequence/layout/metrics';

export interface FootArea {
  readonly left: number;
  readonly right: number;
  readonly top: number;
}

export interface FootPart {
  readonly kind: 'ruler' | 'tallies';
  readonly heightPx: number;
  /** True if it has uncertainty intervals. */
  readonly hasIntervals?: boolean;
  /** `description` is the text for a screen reader. */
  draw(last: number): { readonly nodes: readonly SvgNode[]; readonly description: string };
}

export interface FootText {
  readonly text: string;
  /** The classes, such as `foot-strong`. */
  readonly look: string;
}

const TEXT_PX = 11;
/** The distance from the middle of a line of text to its baseline. */
const BASELINE_PX = 4;

export function footTextPx({ look, text }: FootText): number {
  const font = look.includes('foot-strong') ? ESTIMATED_FONTS.bold : ESTIMATED_FONTS.regular;
  return (font.widthPx(text) * TEXT_PX) / FONT_PX;
}

export function fitFootText({ look, text }: FootText, maxPx: number): FootText {
  const isTooWide = (chars: number): boolean => footTextPx({ look, text: truncateText(text, chars) }) > maxPx;
  return { look, text: truncateText(text, firstWhere(2, text.length + 1, isTooWide) - 1) };
}

/** `y` is the middle of the line. */
export function drawFootText(
  { look, text }: FootText,
  x: number,
  y: number,
  anchor: 'start' | 'middle' | 'end',
): SvgNode {
  return node('text', `foot-text ${look}`, { x, y: y + BASELINE_PX, 'text-anchor': anchor }, text);
}
