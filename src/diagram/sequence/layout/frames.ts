/** The frames of loops and of an author's blocks. The branches of a block are stacked, and have the same width. */
import type { Branch, Row } from '../../content/sequence/rows';
import { LINE_PX, labelAt, unionOf } from './metrics';
import type { Box, Fonts, Label, WrappedText } from './metrics';
import type { RowBox } from './row-boxes';
import type { Shape } from './shape';

const PAD_PX = 6;
const TEXT_TOP_PX = 3;
/** At the edge of the picture, a nested frame is this far inside its parent. */
const INSET_PX = 2;

export interface BranchFrame extends Box {
  readonly firstRow: number;
  /** The box with the keyword. */
  readonly tab: Label;
  readonly title: Label;
}

interface Heading {
  readonly tabPx: number;
  readonly title: WrappedText;
  readonly widthPx: number;
  readonly heightPx: number;
}

/** The first and the last row of a branch reserve the whole width for the edges of its frame. */
export function frameParts(shapes: readonly Shape[], k: number, widthPx: number, fonts: Fonts): Box[] {
  const { parts, row } = shapes[k]!;
  if (row.branches.length === 0) return [];
  const { top, bottom } = unionOf(parts);
  const opened = branchesWithout(row, shapes[k - 1]?.row);
  const abovePx = opened.reduce((sum, branch) => sum + headingOf(branch, widthPx, fonts).heightPx, 0);
  const belowPx = branchesWithout(row, shapes[k + 1]?.row).length * PAD_PX;
  const edges: Box[] = [];
  if (abovePx > 0) edges.push({ left: 0, right: widthPx, top: top - abovePx, bottom: top });
  if (belowPx > 0) edges.push({ left: 0, right: widthPx, top: bottom, bottom: bottom + belowPx });
  return edges;
}

/** Returns the branches of a row that do not contain the other row. */
export function branchesWithout({ branches }: Row, other: Row | undefined): Branch[] {
  return branches.filter(({ id }, depth) => other?.branches[depth]?.id !== id);
}

export function layOutFrames(
  rows: readonly Row[],
  boxes: readonly RowBox[],
  widthPx: number,
  fonts: Fonts,
): BranchFrame[] {
  return framesIn([...rows.keys()], 0);

  function framesIn(indices: readonly number[], depth: number): BranchFrame[] {
    const framed = indices.filter((k) => rows[k]!.branches.length > depth);
    return runsOf(framed, (k) => rows[k]!.branches[depth]!.frame).flatMap((block) => blockFrames(block, depth));
  }

  function blockFrames(block: readonly number[], depth: number): BranchFrame[] {
    const branches = runsOf(block, (k) => rows[k]!.branches[depth]!.id).map((indices) => {
      const branch = rows[indices[0]!]!.branches[depth]!;
      const inner = framesIn(indices, depth + 1);
      const content = unionOf([...inner, ...indices.flatMap((k) => boxes[k]!.parts)]);
      const heading = headingOf(branch, widthPx, fonts);
      return { branch, content, heading, inner, firstRow: indices[0]!, top: content.top - heading.heightPx };
    });
    const all = unionOf(branches.map(({ content }) => content));
    const minPx = Math.max(...branches.map(({ heading }) => heading.widthPx));
    const insetPx = 1 + Math.min(PAD_PX, depth * INSET_PX);
    const left = Math.max(insetPx, Math.min(all.left - 2 * PAD_PX, widthPx - insetPx - minPx));
    const right = Math.min(widthPx - insetPx, Math.max(all.right + 2 * PAD_PX, left + minPx));
    return branches.flatMap(({ branch, firstRow, heading, inner, top }, k) => {
      const bottom = branches[k + 1]?.top ?? all.bottom + PAD_PX;
      const tab = {
        lines: [branch.keyword],
        left,
        right: left + heading.tabPx,
        top,
        bottom: top + LINE_PX + 2 * TEXT_TOP_PX,
      };
      const title = labelAt(heading.title, tab.right + PAD_PX + heading.title.widthPx / 2, top + TEXT_TOP_PX);
      return [{ left, right, top, bottom, firstRow, tab, title }, ...inner];
    });
  }
}

function headingOf({ keyword, label }: Branch, pictureWidthPx: number, { regular }: Fonts): Heading {
  const tabPx = Math.ceil(regular.widthPx(keyword)) + 3 * PAD_PX;
  const title = regular.wrap(label === '' ? [] : [`[${label}]`], pictureWidthPx - tabPx - 4 * PAD_PX);
  const heightPx = Math.max(LINE_PX, title.heightPx) + TEXT_TOP_PX + PAD_PX;
  return { tabPx, title, heightPx, widthPx: tabPx + title.widthPx + 2 * PAD_PX };
}

/** Groups adjacent items with the same key. */
function runsOf(items: readonly number[], keyOf: (item: number) => number): number[][] {
  const runs: number[][] = [];
  for (const [k, item] of items.entries()) {
    if (k === 0 || keyOf(item) !== keyOf(items[k - 1]!)) runs.push([]);
    runs.at(-1)!.push(item);
  }
  return runs;
}
