/** Wraps the content of a row: its paragraphs, and below them the entries of its lists. */
import type { ListEntry, Row } from '../../content/sequence/rows';
import { moved } from './metrics';
import type { Fonts, Label, WrappedText } from './metrics';

const ENTRY_PAD_PX = { x: 4, y: 1 };
const ENTRY_GAP_PX = 2;

/** Its position is relative to the top centre of the content. */
export interface EntryBox extends Label {
  readonly entry: ListEntry;
}

export interface RowText extends WrappedText {
  readonly entries: readonly EntryBox[];
}

export function wrapRow(row: Row, fonts: Fonts, font: keyof Fonts, maxPx: number): RowText {
  const parts = row.signs?.parts;
  const isSplit = parts !== undefined && fonts[font].widthPx(row.paragraphs[0]!) > maxPx;
  const text = fonts[font].wrap(isSplit ? [...parts, ...row.paragraphs.slice(1)] : row.paragraphs, maxPx);
  const lists = row.is === 'note' ? row.lists : [];
  const entries: EntryBox[] = [];
  let { heightPx, widthPx } = text;
  for (const line of lists.flatMap((list) => linesOf(list.entries, fonts, maxPx))) {
    const [top, linePx] = [heightPx === 0 ? 0 : heightPx + ENTRY_GAP_PX, line.at(-1)!.right];
    const bottom = Math.max(...line.map((box) => box.bottom));
    entries.push(...line.map((box) => moved({ ...box, bottom }, -linePx / 2, top)));
    heightPx = top + bottom;
    widthPx = Math.max(widthPx, linePx);
  }
  return { lines: text.lines, entries, widthPx, heightPx };
}

/** Whether an entry is a text without a box. The number of omitted entries has a box, because it is part of the list. */
export function isCaption({ isContext, look }: ListEntry): boolean {
  return look === 'plain' && !isContext;
}

function linesOf(entries: readonly ListEntry[], fonts: Fonts, maxPx: number): EntryBox[][] {
  const result: EntryBox[][] = [];
  for (const entry of entries) {
    const padPx = isCaption(entry) ? ENTRY_GAP_PX : 2 * ENTRY_PAD_PX.x;
    const font = entry.isContext || entry.look === 'plain' ? fonts.regular : fonts.bold;
    const { heightPx, lines, widthPx } = font.wrap([entry.text], maxPx - padPx);
    const box = { entry, lines, left: 0, right: widthPx + padPx, top: 0, bottom: heightPx + 2 * ENTRY_PAD_PX.y };
    const left = (result.at(-1)?.at(-1)?.right ?? Infinity) + ENTRY_GAP_PX;
    if (left + box.right <= maxPx) result.at(-1)!.push(moved(box, left, 0));
    else result.push([box]);
  }
  return result;
}
