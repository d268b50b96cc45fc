/**
 * Label placement: candidate positions near each label's subject, and overlap resolution by priority. Text widths are
 * estimated, so that the host, the command line and the view agree without a font.
 */
import { displayWidth } from '../../base/wording/text';
import type { MessageLine } from './messages';
import { createOccupied } from './occupied';
import type { Extent } from './occupied';

/** Line height of a label. The style sheet sets the font size. */
export const LABEL_PX = 13;
const LABEL_FONT_PX = 11;

export interface LabelBox {
  /** Baseline position of the text. */
  readonly x: number;
  readonly y: number;
  readonly anchor: 'start' | 'middle' | 'end';
  readonly widthPx: number;
  /** Padding above and below, for outlined text. */
  readonly padPx?: number;
  /** If set, this candidate is used only if it covers nothing at all. */
  readonly clear?: true;
  /** A longer text that replaces the requested one at this position. */
  readonly text?: string;
  /** Direction of the baseline, for text along a slanted line. Horizontal if absent. */
  readonly along?: { readonly cos: number; readonly sin: number };
  /** Index of this line in a wrapped label. Line 0 holds the label's vote count or inset. */
  readonly line?: number;
}

/** What a label describes, in frame coordinates relative to `base`, and its untruncated text. */
export type Subject = PointSubject | ArrowSubject;

export interface PointSubject {
  readonly text: string;
  readonly x: number;
  readonly y: number;
  /** The node whose lane the point is on, if any. */
  readonly node?: number;
  /** Other points of a line across the lanes, which the label may touch instead. */
  readonly otherXs?: readonly number[];
}

export interface ArrowSubject {
  readonly text: string;
  /** The arrows that the label applies to: several for a broadcast. */
  readonly arrows: readonly MessageLine[];
  /** The lost messages of a broadcast that is partly delivered. The label stands at one rather than cover a lane. */
  readonly fallbacks: readonly MessageLine[];
}

/** A request to place a label at the first free candidate. Requests with higher `priority` are placed first. */
export interface PlacementRequest<T> {
  readonly label: T;
  readonly priority: number;
  /** Iterated once, and only as far as needed. */
  readonly candidates: Iterable<LabelBox>;
}

export interface LabelRequest<T> extends PlacementRequest<T> {
  readonly candidates: readonly LabelBox[];
  /** Candidates in screen coordinates for the rightward layout. If absent, they are derived from `candidates`. */
  readonly rightward?: readonly LabelBox[] | undefined;
  /** In a short story, placement searches around the subject and ignores the candidates. */
  readonly subject?: Subject | undefined;
}

/** Returns the left edge of a horizontal label. */
export function leftOf({ x, anchor, widthPx }: LabelBox): number {
  return anchor === 'start' ? x : anchor === 'end' ? x - widthPx : x - widthPx / 2;
}

/** Labels of this priority or higher may cover anything except other labels. */
const ESSENTIAL_PRIORITY = 7;

/** Average character advance as a fraction of the font size, for proportional fonts. Wide scripts count double. */
const ADVANCE = 0.55;
/** Cyrillic has no narrow letters. These advances add to the average, and suffice for DejaVu Sans, a wide font. */
const CYRILLIC_EXTRA = { letter: 0.08, capital: 0.14, wide: 0.26 };
const CYRILLIC_LETTERS = /[\u0400-\u04ff]/g;
const WIDE_CYRILLIC = 'жмфшщыюљњ';

/** Estimated width of a text in pixels. */
export function textWidthPx(text: string, fontPx: number): number {
  return displayWidth(text) * fontPx * ADVANCE + cyrillicExtra(text) * fontPx;
}

function cyrillicExtra(text: string): number {
  let extra = 0;
  for (const letter of text.match(CYRILLIC_LETTERS) ?? []) {
    const lowercase = letter.toLowerCase();
    extra += CYRILLIC_EXTRA.letter;
    if (letter !== lowercase) extra += CYRILLIC_EXTRA.capital;
    if (WIDE_CYRILLIC.includes(lowercase)) extra += CYRILLIC_EXTRA.wide;
  }
  return extra;
}

/** Returns a test for whether the estimated width of a text is at most `maxPx`. */
export function fitsIn(maxPx: number, fontPx = LABEL_FONT_PX): (text: string) => boolean {
  return (text) => textWidthPx(text, fontPx) <= maxPx;
}

/** Truncates a text to about `maxPx`, with an ellipsis. */
export function fitText(text: string, maxPx: number, fontPx: number): string {
  if (textWidthPx(text, fontPx) <= maxPx) return text;
  let used = fontPx * ADVANCE;
  let fitted = '';
  for (const character of text) {
    used += textWidthPx(character, fontPx);
    if (used > maxPx) break;
    fitted += character;
  }
  return fitted.trimEnd() + '…';
}

/**
 * Returns horizontal candidates for a message's type label, best first: above the line at the sender, which with even
 * spacing is on the sender's own row, and then further along the line.
 */
export function messageLabelCandidates(line: MessageLine, widthPx: number): LabelBox[] {
  const { x1, y1, x2, y2 } = line;
  if (line.self) return [{ x: x1 + 26, y: (y1 + y2) / 2 + 4, anchor: 'start', widthPx }];
  const right = x2 >= x1;
  const side = right ? 1 : -1;
  const slope = x1 === x2 ? 0 : (y2 - y1) / Math.abs(x2 - x1);
  return [
    { x: x1 + side * 10, y: y1 - 3, anchor: right ? 'start' : 'end', widthPx },
    { x: (x1 + x2) / 2, y: (y1 + y2) / 2 - 4 - Math.min(30, (slope * widthPx) / 2), anchor: 'middle', widthPx },
    { x: x2 - side * 10, y: y2 + 13, anchor: right ? 'end' : 'start', widthPx },
  ];
}

/** Returns candidates along the line, which are unambiguous among many lines. Empty if the line is steep or short. */
export function slantedLabelCandidates(line: MessageLine, widthPx: number): LabelBox[] {
  const { x1, y1, x2, y2 } = line;
  const length = Math.sqrt((x2 - x1) * (x2 - x1) + (y2 - y1) * (y2 - y1));
  if (line.self || length < widthPx || Math.abs(y2 - y1) > Math.abs(x2 - x1)) return [];
  const side = x2 >= x1 ? 1 : -1;
  const along = { cos: Math.abs(x2 - x1) / length, sin: ((y2 - y1) / length) * side };
  return [0.5, 0.36, 0.64].map((fraction) => ({
    x: x1 + (x2 - x1) * fraction + along.sin * 4,
    y: y1 + (y2 - y1) * fraction - along.cos * 4,
    anchor: 'middle',
    widthPx,
    along,
  }));
}

/** Returns a candidate to the right or left of a lane. */
export function laneLabelBox(x: number, y: number, widthPx: number, right = true): LabelBox {
  return { x: right ? x + 10 : x - 10, y: y + 4, anchor: right ? 'start' : 'end', widthPx };
}

/**
 * Assigns each request its first candidate that overlaps no earlier label, and omits requests without one. Candidates
 * that also avoid `marks` are preferred, and only essential labels may cover a note badge. `gapPx` is the minimum gap
 * between two labels on one line. The cost is linear in the number of requests (see occupied.ts).
 */
export function placeLabels<T>(
  requests: readonly PlacementRequest<T>[],
  linePx: number,
  gapPx = 0,
  marks: Iterable<MarkExtent> = [],
): Map<T, LabelBox> {
  const placed = new Map<T, LabelBox>();
  const [labels, marked, badges] = [createOccupied(linePx), createOccupied(linePx), createOccupied(linePx)];
  for (const extent of marks) (extent.badge === true ? badges : marked).add(extent);
  for (const request of [...requests].sort((a, b) => b.priority - a.priority)) {
    // Fall back to a candidate that covers a mark or, for an essential label, a note badge.
    let chosen: LabelBox | undefined;
    let chosenBounds: Extent | undefined;
    for (const box of request.candidates) {
      const bounds = extentOf(box, linePx);
      if (!labels.isFree(bounds, gapPx / 2)) continue;
      const isOffBadges = badges.isFree(bounds);
      const isBest = isOffBadges && marked.isFree(bounds);
      if (
        isBest ||
        (chosen === undefined && box.clear !== true && (isOffBadges || request.priority >= ESSENTIAL_PRIORITY))
      ) {
        chosen = box;
        chosenBounds = bounds;
      }
      if (isBest) break;
    }
    if (chosen === undefined || chosenBounds === undefined) continue;
    placed.set(request.label, chosen);
    labels.add(chosenBounds, gapPx / 2);
  }
  return placed;
}

/** An area that is occupied before any label is placed. */
export interface MarkExtent extends Extent {
  /** True for a note badge or other text. */
  readonly badge?: boolean;
}

/** Returns the axis-aligned bounding box of a label. */
export function extentOf(box: LabelBox, linePx: number): Extent {
  const padPx = box.padPx ?? 0;
  const before = box.anchor === 'start' ? 0 : box.anchor === 'end' ? box.widthPx : box.widthPx / 2;
  if (box.along === undefined)
    return {
      left: box.x - before,
      right: box.x + box.widthPx - before,
      top: box.y - linePx - padPx,
      bottom: box.y + padPx,
    };
  const { cos, sin } = box.along;
  const startY = box.y - before * sin;
  const endY = box.y + (box.widthPx - before) * sin;
  // Slanted glyphs extend beyond one end of the baseline.
  const lean = linePx * sin;
  return {
    left: box.x - before * cos + Math.min(0, lean),
    right: box.x + (box.widthPx - before) * cos + Math.max(0, lean),
    top: Math.min(startY, endY) - linePx - padPx,
    bottom: Math.max(startY, endY) + padPx,
  };
}
