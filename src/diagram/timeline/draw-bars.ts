/**
 * Draws the bars in a window, and the critical path below them. Consecutive bars that are too thin to tell apart become
 * one block, so the cost depends on the size of the window. Wider bars among them are still drawn individually.
 */
import { SPAN_FLAG } from '../../trace/span-report/explanation';
import { laneColour } from '../../trace/span-report/service-colours';
import type { Layer } from '../frame/layer';
import type { Extent } from '../layout/occupied';
import { failureClass } from './annotations';
import { SENDS } from './bars';
import { addSelectedArea } from './draw-highlight';
import { clampedXAt, drawRect, keyFor, rowAt, xAt } from './frame';
import type { DrawnBar, MergedBars, Target, TimelineFrame } from './frame';
import { AXIS_PX } from './lane-layout';
import type { LaneBox } from './lane-layout';
import { firstWhere, hasValueIn } from '../../base/structures/binary-search';
import { MIN_BAR_PX } from './time-scale';
import type { BarSet } from './timeline';

const PATH_PX = 4;
/** Max number of bars that are drawn individually. Each row gets an equal share, but at least one per `WIDE_BAR_PX`. */
const MAX_BARS = 4000;
const WIDE_BAR_PX = 24;

interface DrawnBars {
  /** The bars that are drawn individually. */
  readonly drawn: DrawnBar[];
  readonly merged: MergedBars[];
}

export function drawBars(frame: TimelineFrame): DrawnBars {
  const { firstRow } = frame.timeline.rows;
  const rows = frame.boxes.flatMap((box) => {
    const count = firstRow[box.node + 1]! - firstRow[box.node]!;
    const rowAtY = (y: number): number => (y + frame.top - box.rowsTop) / box.rowPx;
    const [from, to] = [Math.max(0, Math.floor(rowAtY(AXIS_PX))), Math.min(count, Math.ceil(rowAtY(frame.heightPx)))];
    return Array.from({ length: Math.max(0, to - from) }, (_, k) => ({ box, row: from + k }));
  });
  const cellPx = Math.min(WIDE_BAR_PX, Math.max(MIN_BAR_PX, (rows.length * frame.widthPx) / MAX_BARS));
  const result: DrawnBars = { drawn: [], merged: [] };
  for (const { box, row } of rows) drawRow(frame, box, row, cellPx, result);
  return result;
}

/** Merges the bars that start within one cell and are narrower than it. */
function drawRow(frame: TimelineFrame, box: LaneBox, row: number, cellPx: number, { drawn, merged }: DrawnBars): void {
  const { bars, rows, failed } = frame.timeline;
  const { order, maxEnd, firstPosition } = rows;
  const index = rows.firstRow[box.node]! + row;
  const first = firstWhere(firstPosition[index]!, firstPosition[index + 1]!, (k) => maxEnd[k]! >= frame.fromUs);
  const last = firstWhere(first, firstPosition[index + 1]!, (k) => bars.start[order[k]!]! > frame.toUs);
  const top = box.rowsTop + row * box.rowPx - frame.top;
  const extentOf = (start: number, end: number): Extent => {
    const left = clampedXAt(frame, start);
    return { left, right: Math.max(left + 2, clampedXAt(frame, end)), top, bottom: top + box.barPx };
  };
  const drawSingle = (layer: Layer, className: string, extent: Extent, target?: Target): void =>
    drawRect(layer, keyFor(frame, target), className, extent);
  const colour = laneColour(frame.timeline.explanation.spans, box.node);
  const blocks = createBlocks(drawSingle);
  for (let from = first, to; from < last; from = to) {
    const bar = order[from]!;
    const cellEndUs = frame.scale.timeAt(Math.max(0, xAt(frame, bars.start[bar]!)) + frame.left + cellPx);
    to = firstWhere(from + 1, last, (k) => bars.start[order[k]!]! >= cellEndUs);
    // In a row without overlaps, only the last bar of a cell can be wide.
    const tail = order[to - 1]!;
    if (to - from > 1 && xAt(frame, bars.end[tail]!) - xAt(frame, bars.start[tail]!) >= cellPx) to--;
    const isSingle = to - from === 1;
    const extent = extentOf(bars.start[bar]!, isSingle ? bars.end[bar]! : maxEnd[to - 1]!);
    if (extent.right < 0) continue;
    const target: Target = { span: bars.span[bar]!, count: to - from };
    const has = (set: BarSet | undefined): boolean => set !== undefined && hasValueIn(set, from, to);
    const failure = isSingle ? failureClass(frame.timeline.explanation, bars.span[bar]!, ' failed') : ' failed';
    const look = `${isSingle ? lookOf(frame, bar) : ' merged'}${has(failed) ? failure : ''}`;
    const draw = isSingle ? drawSingle : blocks.add;
    draw(frame.layers.bars, `span-bar${look} hue-${colour}`, extent, target);
    if (has(frame.found)) draw(frame.layers.outlines, 'span-found', extent);
    if (has(frame.highlight?.bars)) {
      draw(frame.layers.outlines, extent.right - extent.left < 8 ? 'span-selected thin' : 'span-selected', extent);
      addSelectedArea(frame, extent);
    }
    frame.labels.avoid(extent);
    frame.regions.push({ ...extent, target });
    if (isSingle) drawn.push({ ...extent, bar, box });
    else merged.push({ from, to, extent, box });
  }
  blocks.flush();
}

/** Joins the adjacent cells of a row that have the same class into one rectangle. */
function createBlocks(draw: (layer: Layer, className: string, extent: Extent) => void) {
  const open = new Map<string, { readonly layer: Layer; readonly extent: Extent }>();
  return {
    add(layer: Layer, className: string, extent: Extent): void {
      const previous = open.get(className)?.extent;
      const isAdjacent = previous !== undefined && extent.left - previous.right < 1;
      if (previous !== undefined && !isAdjacent) draw(layer, className, previous);
      open.set(className, { layer, extent: isAdjacent ? { ...extent, left: previous.left } : extent });
    },
    flush(): void {
      for (const [className, { layer, extent }] of open) draw(layer, className, extent);
    },
  };
}

/** A bar is dashed if the file does not prove its extent: a time is missing, or the peer never responded. */
function lookOf({ timeline: { bars, explanation } }: TimelineFrame, bar: number): string {
  const span = bars.span[bar]!;
  const isUnanswered = bars.remoteOf[span] === bar && bars.sends[span] === SENDS.unanswered;
  return isUnanswered || (explanation.spans.flags[span]! & (SPAN_FLAG.noStart | SPAN_FLAG.noEnd)) !== 0 ? ' open' : '';
}

/** Draws each segment of the critical path along the bar of its span. It samples one segment per pixel. */
export function drawCriticalPath(frame: TimelineFrame): void {
  const { bars, explanation } = frame.timeline;
  const { length, span, start, end, wait } = explanation.path;
  let open: { readonly bar: number; readonly left: number; right: number } | undefined;
  const close = (): void => {
    const row = open && rowAt(frame, bars.lane[open.bar]!, open.bar);
    if (open === undefined || row === undefined || row.bottom < AXIS_PX || row.top > frame.heightPx) return;
    const thickness = Math.min(PATH_PX, row.bottom - row.top);
    const { left, right } = open;
    const extent = { left, right: Math.max(right, left + 1), top: row.bottom - thickness + 1, bottom: row.bottom + 1 };
    drawRect(frame.layers.path, keyFor(frame), 'critical-path', extent);
  };
  for (let k = firstWhere(0, length, (n) => end[n]! > frame.fromUs); k < length && start[k]! < frame.toUs;) {
    const own = bars.remoteOf[span[k]!]! >= 0 ? bars.remoteOf[span[k]!]! : bars.localOf[span[k]!]!;
    // A wait precedes the bar of its span.
    const bar = wait[k] === 0 ? own : -1;
    const [left, right] = [clampedXAt(frame, start[k]!), clampedXAt(frame, end[k]!)];
    if (open?.bar === bar && left - open.right < 1) open.right = right;
    else {
      close();
      open = bar < 0 ? undefined : { bar, left, right };
    }
    const nextUs = frame.scale.timeAt(left + frame.left + 1);
    k = firstWhere(k + 1, length, (n) => end[n]! >= nextUs);
  }
  close();
}
