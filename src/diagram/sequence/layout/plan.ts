/** Chooses the lanes and one spacing for the whole story, and gives each shown row its place in it. */
import { firstWhere } from '../../../base/structures/binary-search';
import type { Head, Row, SequenceDiagram } from '../../content/sequence/rows';
import { withoutSlopes } from '../../content/sequence/view/linked-rows';
import { layOutFrames } from './frames';
import type { BranchFrame } from './frames';
import { ESTIMATED_FONTS, LINE_PX, moved } from './metrics';
import type { RowBox } from './row-boxes';
import type { Fonts } from './metrics';
import { packRows } from './pack-rows';
import type { PackedRows } from './pack-rows';
import { besideShapeOf, shapeOf } from './row-shapes';
import type { Shape } from './shape';
import { lowered } from './segments';
import { crossingSends, withSlopes } from './slopes';
import { spreadLanes } from './spread-lanes';
import type { Lanes } from './spread-lanes';

/** A picture shrinks to fit the view, down to this scale. A wider one scrolls. */
export const MIN_SCALE = 0.78;
/** At this scale, the text has the size that it has in the space-time diagram. */
const FITTED_SCALE = 11 / 12;
/** More rows than this fit no window. */
export const MAX_FITTED_ROWS = 150;
/** The length of a lifeline below the last row. */
const TAIL_PX = 4;
/** The wrapped texts beside blocks add at most about this share to the height of a story. */
const MAX_BLOCKS_SHARE = 0.35;
const SCROLLBAR_PX = 16;
/** The space above and below the texts of the heads. */
const HEADS_PAD_PX = 15;

interface Spacing {
  readonly gapPx: number;
  /** Whether a stored value stands beside the arrowhead that delivers it. */
  readonly putsBeside: boolean;
}

/** Each list is in the order of preference, and of decreasing height. */
const CENTRED: readonly Spacing[] = [20, 17, 14, 12, 10, 8, 7, 6].map((gapPx) => ({ gapPx, putsBeside: false }));
const BESIDE: readonly Spacing[] = [8, 7, 6, 5, 4, 3, 2].map((gapPx) => ({ gapPx, putsBeside: true }));
const SCROLLING: Spacing = { gapPx: 7, putsBeside: true };
/** For a saved or printed picture, whose height has no limit. */
const UNLIMITED: Spacing = { gapPx: 12, putsBeside: true };

interface Viewport {
  readonly widthPx: number;
  /** Without it, the picture ends below its last row. */
  readonly heightPx?: number | undefined;
  /** True if the view does not scale a wider picture down, so that it would scroll sideways. */
  readonly hasFixedScale?: boolean;
}

export interface SequenceLayout extends Plan {
  readonly diagram: SequenceDiagram;
  /** If it exceeds the viewport, the view scales the picture down. */
  readonly widthPx: number;
  readonly heightPx: number;
  readonly headsPx: number;
  /** The y at which the blocks and walls end that outlast the rows. */
  readonly openEndY: number;
  /** The sends of the messages that are horizontal in `diagram`, because their slopes would cross a text. */
  readonly horizontalSends: ReadonlySet<number>;
  readonly boxes: readonly RowBox[];
  readonly frames: readonly BranchFrame[];
}

interface Setup {
  readonly top: number;
  readonly fonts: Fonts;
  readonly allowsBlocks: boolean;
}

interface Plan extends PackedRows {
  readonly lanes: Lanes;
  readonly shapes: readonly Shape[];
  readonly fonts: Fonts;
  /** The y of the view's lower edge, which the lifelines reach. */
  readonly viewBottom: number;
  /** By how much the whole story exceeds the view at the tightest spacing. Negative if it fits. */
  readonly excessPx: number;
  /** False if the story fits, possibly at a smaller scale. */
  readonly scrolls: boolean;
  /** The sends of the slopes that cross a text in the whole story. */
  readonly crossing: readonly number[];
}

export function layOutSequence(sloped: SequenceDiagram, viewport: Viewport, fonts = ESTIMATED_FONTS): SequenceLayout {
  const headsPx = HEADS_PAD_PX + LINE_PX * Math.max(2, ...sloped.heads.map(headLineCount));
  const setup = { top: headsPx, fonts, allowsBlocks: true };
  const { diagram, horizontalSends, plan } = planSlopes(sloped, viewport, setup);
  const { widthPx } = plan.lanes;
  const boxes = plan.shapes.map(({ box, parts, row, slope }, k) => ({
    ...moved(box, 0, plan.ys[k]!),
    isNote: row.is === 'note',
    slope: slope && lowered(slope, plan.ys[k]!),
    parts: parts.map((part) => moved(part, 0, plan.ys[k]!)),
  }));
  const frames = layOutFrames(diagram.rows, boxes, widthPx, fonts);
  const heightPx = Math.max(plan.bottom, plan.viewBottom);
  const openEndY = hasHiddenRows(diagram) ? plan.bottom : heightPx;
  return { ...plan, diagram, widthPx, heightPx, headsPx, openEndY, horizontalSends, boxes, frames };
}

function headLineCount({ hasIconAbove, name, subtitles }: Head): number {
  return name.length + subtitles.length + (hasIconAbove === true ? 1 : 0);
}

function hasHiddenRows({ isOpenEnded, rows, whole = rows }: SequenceDiagram): boolean {
  return isOpenEnded || rows.length < whole.length;
}

type PlannedDiagram = Pick<SequenceLayout, 'diagram' | 'horizontalSends'> & { readonly plan: Plan };

/** Slopes that cross a text become horizontal, unless their notes would make the story scroll. */
function planSlopes(diagram: SequenceDiagram, viewport: Viewport, setup: Setup): PlannedDiagram {
  const plan = bestPlan(diagram, viewport, setup);
  const sloped = { diagram, plan, horizontalSends: new Set<number>() };
  const horizontal = withoutCrossings(sloped, viewport, setup);
  return horizontal.plan.scrolls && !plan.scrolls ? sloped : horizontal;
}

/** A horizontal message moves the rows below it, so the remaining slopes are checked again. */
function withoutCrossings(first: PlannedDiagram, viewport: Viewport, setup: Setup): PlannedDiagram {
  const sloped = first.diagram;
  const horizontalSends = new Set<number>();
  let { diagram, plan } = first;
  // A slope without a horizontal form keeps crossing.
  while (plan.crossing.some((send) => !horizontalSends.has(send))) {
    for (const send of plan.crossing) horizontalSends.add(send);
    const whole = sloped.whole && withoutSlopes(sloped.whole, horizontalSends);
    diagram = { ...sloped, rows: withoutSlopes(sloped.rows, horizontalSends), whole };
    plan = bestPlan(diagram, viewport, setup);
  }
  return { diagram, horizontalSends, plan };
}

/** Blocks become bars if the story then needs no scrolling. */
function bestPlan(diagram: SequenceDiagram, viewport: Viewport, setup: Setup): Plan {
  const plan = fittedPlan(diagram, viewport, setup);
  const mayFit = plan.lanes.blocks.length > 0 && plan.excessPx <= MAX_BLOCKS_SHARE * plan.viewBottom;
  if (!plan.scrolls || !mayFit) return plan;
  const withBars = fittedPlan(diagram, viewport, { ...setup, allowsBlocks: false });
  return withBars.scrolls ? plan : withBars;
}

/** A story that is only slightly too high shrinks, so that it needs no scrolling. */
function fittedPlan(diagram: SequenceDiagram, viewport: Viewport, setup: Setup): Plan {
  const plan = planRows(diagram, viewport, setup);
  const { heightPx = 0, widthPx } = viewport;
  const larger = { widthPx: Math.ceil(widthPx / FITTED_SCALE), heightPx: heightPx / FITTED_SCALE };
  const mayFit = plan.excessPx <= larger.heightPx - heightPx && plan.lanes.widthPx <= larger.widthPx;
  if (plan.excessPx <= 0 || !mayFit || viewport.hasFixedScale === true) return plan;
  const shrunk = planRows(diagram, larger, setup);
  return shrunk.excessPx <= 0 ? { ...shrunk, excessPx: plan.excessPx } : plan;
}

function planRows(diagram: SequenceDiagram, viewport: Viewport, { allowsBlocks, fonts, top }: Setup): Plan {
  const { heads, isOpenEnded, rows: shown, whole } = diagram;
  const rows = whole ?? shown;
  const lanes = spreadLanes(heads, rows, viewport.widthPx, fonts, allowsBlocks);
  const packing = { top, widthPx: lanes.widthPx, fonts };
  const centred = rows.map((row) => shapeOf(row, lanes, fonts));
  const beside = centred.map((shape, k) => besideShapeOf(shape, rows[k - 1], lanes) ?? shape);
  const packings = new Map<Spacing, PackedRows>();
  const pack = (spacing: Spacing): PackedRows => {
    const { gapPx, putsBeside } = spacing;
    if (!packings.has(spacing)) packings.set(spacing, packRows(putsBeside ? beside : centred, { ...packing, gapPx }));
    return packings.get(spacing)!;
  };

  const scale = Math.max(MIN_SCALE, viewport.widthPx / lanes.widthPx);
  const scrollbarPx = scale === MIN_SCALE ? SCROLLBAR_PX : 0;
  const viewBottom = Math.floor(((viewport.heightPx ?? 0) - scrollbarPx) / scale);
  const fits = (spacing: Spacing): boolean => pack(spacing).bottom + TAIL_PX <= viewBottom;
  const isShort = !isOpenEnded && rows.length <= MAX_FITTED_ROWS;
  const excessPx = isShort ? pack(BESIDE.at(-1)!).bottom + TAIL_PX - viewBottom : Infinity;
  const canFit = excessPx <= 0;
  const unfitted = viewport.heightPx === undefined ? UNLIMITED : SCROLLING;
  const spacing = canFit ? (widestOf(CENTRED, fits) ?? widestOf(BESIDE, fits)!) : unfitted;
  const { ys, bottom } = pack(spacing);
  const shapes = withSlopes(spacing.putsBeside ? beside : centred, ys, lanes);
  const plan = { lanes, fonts, viewBottom, excessPx, scrolls: !canFit, crossing: crossingSends(shapes, ys) };
  const tailPx = canFit ? TAIL_PX : 3 * TAIL_PX;
  if (whole === undefined) return { ...plan, shapes, ys, bottom: bottom + tailPx };

  const past = shown.map((row, k) => {
    const shape = shapeOf(row, lanes, fonts);
    return (shapes[row.line]?.isBeside === true ? besideShapeOf(shape, shown[k - 1], lanes) : undefined) ?? shape;
  });
  const packed = packRows(past, { ...packing, gapPx: spacing.gapPx, fixedYs: fixedYsOf(shown, ys) });
  return { ...plan, shapes: withSlopes(past, packed.ys, lanes, shapes), ys: packed.ys, bottom: packed.bottom + tailPx };
}

function widestOf(spacings: readonly Spacing[], fits: (spacing: Spacing) => boolean): Spacing | undefined {
  return spacings[firstWhere(0, spacings.length, (k) => fits(spacings[k]!))];
}

/** The last messages in flight have their final rows only if those are next. A distant row would reveal a delay. */
function fixedYsOf(shown: readonly Row[], wholeYs: readonly number[]): (number | undefined)[] {
  let fixedCount = shown.findLastIndex((row) => row.is === 'note' || row.end !== 'envelope') + 1;
  while (shown[fixedCount]?.line === (shown[fixedCount - 1]?.line ?? -1) + 1) fixedCount++;
  return shown.slice(0, fixedCount).map(({ line }) => wholeYs[line]);
}
