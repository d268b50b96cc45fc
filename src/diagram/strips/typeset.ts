/** Wraps the items of a caption or a card to the width of its lane. */
import { roundedRect } from '../figures/pen';
import { DIAL } from '../frame/glyphs';
import { BOLD_WIDTH_FACTOR } from '../frame/ruler';
import type { Ruler } from '../frame/ruler';
import type { HuedBox, Item } from '../content/items';
import type { Piece, Typeset } from '../layout/strips';

export const LINE_PX = 13;
const BASELINE_PX = 10;
const MAX_LINES = 4;
/** Space between a box and its text, on both sides together, and between two boxes. */
const BOX_PAD_PX = 7;
const BOX_GAP_PX = 2;
/** The width of a clock face with its gap. */
const DIAL_PX = 12;
/** The widths at which a column wraps. It takes the first at which its item is not too tall. */
const COLUMN_WIDTHS_PX = [96, 150, 240, 600];
const COLUMN_GAP_PX = 6;
/** A space, except before a unit of time. */
const UNIT_SAFE = / (?![mµ]?s\b)/;
/** A space, except within “term 2” or “10 ms”. */
const BREAKABLE = / (?!\d{1,3}$|[mµ]?s\b|[=<>–] )/;

/** Returns the widths that a text needs in one line, as two clauses, as two even lines, and with a line for each word. */
export function widthsOf(item: Item, ruler: Ruler): readonly (readonly number[])[] {
  const measure = (text: string, factor: number, padPx: number): number[] =>
    [[text], clausesOf(text), halvesOf(text), text.split(UNIT_SAFE)].map(
      (lines) => Math.max(...lines.map((line) => ruler.widthPx(line))) * factor + padPx,
    );
  if ('text' in item) return [measure(item.text, factorOf(item.className), item.hasDial ? DIAL_PX : 0)];
  const boxes = item.boxes.map((box) => measure(boxText(box), boxFactor(box), padOf(box)));
  const linePx = boxes.reduce((sum, [px]) => sum + px! + BOX_GAP_PX, -BOX_GAP_PX);
  return boxes.map((widths) => [linePx, ...widths.slice(1)]);
}

export function typeset(items: readonly Item[], ruler: Ruler, maxPx: number): Typeset {
  const pieces: Piece[] = [];
  let [widthPx, y] = [0, 0];
  for (const item of items) {
    if ('text' in item) addText(item);
    else addBoxes(item.boxes);
  }
  return { pieces, widthPx, heightPx: y };

  function addText({ text, className, event, hiddenBefore, hasDial }: Extract<Item, { text: string }>): void {
    const isTight = isTooWide(ruler, text, maxPx / factorOf(className));
    const factor = isTight ? 1 : factorOf(className);
    // The text wraps earlier for its clock face, unless that would separate a number from its unit.
    const besideDialPx = (maxPx - DIAL_PX) / factor;
    const wrapsEarlier = hasDial && text.split(UNIT_SAFE).every((word) => ruler.widthPx(word) <= besideDialPx);
    const lines = wrap(ruler, text, wrapsEarlier ? besideDialPx : maxPx / factor);
    const dialLine = hasDial ? lines.findIndex((line) => ruler.widthPx(line) * factor + DIAL_PX <= maxPx + 0.01) : -1;
    for (const [k, line] of lines.entries()) {
      const classes = `strip-text ${className}${isTight ? ' tight' : ''}`;
      const [linePx, dialPx] = [ruler.widthPx(line) * factor, k === dialLine ? DIAL_PX : 0];
      if (k === dialLine) pieces.push({ className: 'dial', d: DIAL, x: -linePx / 2 - 1, y: y + 6 });
      pieces.push({ className: classes, text: line, event, hiddenBefore, x: dialPx / 2, y: y + BASELINE_PX });
      widthPx = Math.max(widthPx, linePx + dialPx);
      y += LINE_PX;
    }
  }

  function addBoxes(boxes: readonly HuedBox[]): void {
    for (const line of flowed(boxes, ruler, maxPx)) {
      const linePx = line.reduce((sum, { px }) => sum + px + BOX_GAP_PX, -BOX_GAP_PX);
      const isPlain = line.every(({ box }) => box.look === 'plain');
      const heightPx = Math.max(...line.map(({ lines }) => lines.length)) * 12 + (isPlain ? 0 : 4);
      let x = -linePx / 2;
      for (const { box, lines, px, isTight } of line) {
        const { look, hue } = box;
        const className = `figure-box ${look}${look === 'lost' ? '' : ` ${hue}`}`;
        if (look !== 'plain') pieces.push({ className, d: roundedRect(px, heightPx), x, y: y + 1, entry: box });
        const top = y + 1 + (heightPx - 12 * lines.length) / 2;
        for (const [k, text] of lines.entries())
          pieces.push({
            className: `figure-text ${look}${isTight ? ' tight' : ''}`,
            text,
            x: x + px / 2,
            y: top + 12 * k + 9.8,
            entry: box,
          });
        x += px + BOX_GAP_PX;
      }
      widthPx = Math.max(widthPx, linePx);
      y += heightPx + BOX_GAP_PX;
    }
  }
}

/** For rightward time: stacks the items up to `maxHeightPx`, and continues in a further column. */
export function typesetInColumns(items: readonly Item[], ruler: Ruler, maxHeightPx: number): Typeset {
  const columns: Typeset[][] = [];
  const heightOf = (column: readonly Typeset[]): number => column.reduce((sum, { heightPx }) => sum + heightPx, 0);
  for (const item of items) {
    let text = typeset([item], ruler, COLUMN_WIDTHS_PX[0]!);
    for (const px of COLUMN_WIDTHS_PX.slice(1)) if (text.heightPx > maxHeightPx) text = typeset([item], ruler, px);
    if (columns.length === 0 || heightOf(columns.at(-1)!) + text.heightPx > maxHeightPx) columns.push([]);
    columns.at(-1)!.push(text);
  }
  const widths = columns.map((column) => Math.max(...column.map(({ widthPx }) => widthPx)));
  const widthPx = widths.reduce((sum, px) => sum + px + COLUMN_GAP_PX, -COLUMN_GAP_PX);
  const heightPx = Math.max(...columns.map(heightOf));
  const pieces: Piece[] = [];
  let left = -widthPx / 2;
  columns.forEach((column, k) => {
    let top = (heightPx - heightOf(column)) / 2;
    for (const text of column) {
      for (const piece of text.pieces) pieces.push({ ...piece, x: piece.x + left + widths[k]! / 2, y: piece.y + top });
      top += text.heightPx;
    }
    left += widths[k]! + COLUMN_GAP_PX;
  });
  return { pieces, widthPx, heightPx };
}

interface SizedBox {
  readonly box: HuedBox;
  readonly lines: readonly string[];
  readonly px: number;
  /** True if a word is too wide for bold text. */
  readonly isTight: boolean;
}

/** Breaks boxes into lines. */
function flowed(boxes: readonly HuedBox[], ruler: Ruler, maxPx: number): readonly (readonly SizedBox[])[] {
  const lines: SizedBox[][] = [];
  let freePx = 0;
  for (const box of boxes) {
    const text = boxText(box);
    const isTight = isTooWide(ruler, text, (maxPx - padOf(box)) / boxFactor(box));
    const [factor, padPx] = isTight ? [1, padOf(box) / 2] : [boxFactor(box), padOf(box)];
    const texts = wrap(ruler, text, (maxPx - padPx) / factor);
    const px = Math.max(...texts.map((line) => ruler.widthPx(line))) * factor + padPx;
    if (px > freePx || lines.length === 0) {
      lines.push([]);
      freePx = maxPx;
    }
    lines.at(-1)!.push({ box, lines: texts, px, isTight });
    freePx -= px + BOX_GAP_PX;
  }
  return lines;
}

function boxText({ text, note }: HuedBox): string {
  return note === undefined ? text : `${text}, ${note}`;
}

/** Breaks a text between words. Its last clause starts on a new line. */
function wrap(ruler: Ruler, text: string, limitPx: number): readonly string[] {
  // The lane's width was computed from the same texts, so allow for rounding.
  const maxPx = limitPx + 0.01;
  const clauses = clausesOf(text);
  if (clauses.length > 1 && ruler.widthPx(text) > maxPx)
    return clauses.flatMap((clause) =>
      hasListSiblings(text) ? wrapWords(ruler, clause, maxPx) : wrap(ruler, clause, limitPx),
    );
  return wrapWords(ruler, text, maxPx);
}

function wrapWords(ruler: Ruler, text: string, maxPx: number): readonly string[] {
  const words = text.split(BREAKABLE).flatMap((word) => (ruler.widthPx(word) > maxPx ? word.split(' ') : word));
  const lines: string[] = [];
  for (const word of words) {
    const joined = `${lines.at(-1)} ${word}`;
    if (lines.length === 0 || (lines.length < MAX_LINES && ruler.widthPx(joined) > maxPx)) lines.push(word);
    else lines[lines.length - 1] = joined;
  }
  return lines.map((line) => (ruler.widthPx(line) > maxPx ? truncated(ruler, line, maxPx) : line));
}

/** Keeps a final number, which usually distinguishes a value from its neighbours: “conc…#2”. */
function truncated(ruler: Ruler, line: string, maxPx: number): string {
  const number = /[#:-]?\d+$/.exec(line)?.[0] ?? '';
  const numberPx = ruler.widthPx(number);
  if (number === '' || numberPx > maxPx / 2) return ruler.fit(line, maxPx);
  return ruler.fit(line.slice(0, -number.length), maxPx - numberPx) + number;
}

/** Each of these siblings starts a line, which replaces the bar, and its commas separate no clauses. */
function hasListSiblings(text: string): boolean {
  return text.includes('] | ');
}

function clausesOf(text: string): readonly string[] {
  if (hasListSiblings(text)) return text.split(/(?<=\]) \| /);
  return text.split(/(?<=[:,]) (?!.*[:,] )/);
}

function halvesOf(text: string): readonly string[] {
  const words = text.split(BREAKABLE);
  const splits = words.map((_, k) => [words.slice(0, k).join(' '), words.slice(k).join(' ')] as const);
  return splits.sort(([a, b], [c, d]) => Math.max(a.length, b.length) - Math.max(c.length, d.length))[0]!;
}

function factorOf(className: string): number {
  return className.startsWith('main') ? BOLD_WIDTH_FACTOR : 1;
}

function boxFactor({ look }: HuedBox): number {
  return look === 'safe' ? BOLD_WIDTH_FACTOR : 1;
}

function padOf({ look }: HuedBox): number {
  return look === 'plain' ? BOX_GAP_PX : BOX_PAD_PX;
}

function isTooWide(ruler: Ruler, text: string, maxPx: number): boolean {
  return text.split(' ').some((word) => ruler.widthPx(word) > maxPx + 0.01);
}
