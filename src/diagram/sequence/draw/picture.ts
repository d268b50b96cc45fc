/** Draws a sequence diagram at one step. An unchanged part is the same object as before, so that a view can skip it. */
import type { HeadFacts } from '../../content/heads/head-facts';
import type { RowRange } from '../../content/sequence/rows';
import { withoutSlopes } from '../../content/sequence/view/linked-rows';
import { BADGE } from '../../frame/glyphs';
import { TICK_PX } from '../../quorums/ticks';
import type { SequenceHighlight } from '../highlight';
import { centreX, centreY, padded } from '../layout/metrics';
import type { SequenceLayout } from '../layout/plan';
import { badgeBox, highlightBox, ringBox } from '../layout/row-boxes';
import { motionStateOf } from '../motion';
import type { MotionState, SequenceMotion } from '../motion';
import { drawHeads } from './heads';
import { drawBlocks } from './blocks';
import { drawFoldButtons } from './call-signs';
import { drawSlopeHighlight, drawSlopeLine } from './slopes';
import { drawBars, drawFrames, drawLifelines, drawTints, drawWalls } from './periods';
import { drawRow } from './rows';
import type { Emphasis } from './rows';
import { glyphAt, group, node, rect, textIn } from './svg-node';
import type { SvgNode } from './svg-node';
import { boxOfTick, drawOverlaps } from './votes';

export interface SequenceStep {
  readonly highlight?: SequenceHighlight | undefined;
  /** True if the background of the story is gray. */
  readonly isEnding?: boolean | undefined;
  /** The facts of each lane at the step. */
  readonly heads?: readonly HeadFacts[] | undefined;
  readonly badges?: readonly Badge[] | undefined;
  readonly motion?: SequenceMotion | undefined;
  /** True if the count of each fold is a button. */
  readonly opensFolds?: boolean | undefined;
}

/** The mark of a note. `text` is the number of a footnote. */
interface Badge {
  readonly row: number;
  readonly text?: string | undefined;
}

const TICK_HALO_PX = 4;
const HIDDEN_ROW = group('', []);
const drawnParts = new WeakMap<SequenceLayout, Map<string, SvgNode>>();

/** Returns the layers from back to front. The last one has the heads. */
export function drawSequence(layout: SequenceLayout, step: SequenceStep = {}): SvgNode[] {
  const { badges = [], heads = [], highlight = { rows: [], ticks: [] }, isEnding = false } = step;
  const { result, rows } = layout.diagram;
  const motion = step.motion && motionIn(layout, step.motion);
  const isShown = (k: number): boolean => motion?.hidden.has(k) !== true && motion?.travels.get(k)?.kind !== 'departs';
  const marked = highlight.rows.filter((k) => k < rows.length && isShown(k));
  const aroundVote = flightsAroundVote(layout.diagram);
  const emphasisOf = (k: number): Emphasis => {
    if (marked.includes(k)) return highlight.ticks.some(([row]) => row === k) ? '' : 'seq-lit';
    return (isEnding && rows[k]!.isBackground) || aroundVote.includes(k) ? 'muted' : '';
  };
  const rowAt = (k: number): SvgNode => {
    if (motion?.hidden.has(k) === true) return HIDDEN_ROW;
    const [emphasis, travel] = [emphasisOf(k), motion?.travels.get(k)];
    return travel
      ? drawRow(layout, k, emphasis, travel)
      : cached(layout, `${k}${emphasis}`, () => drawRow(layout, k, emphasis));
  };
  const slopeAt = (k: number): SvgNode[] => {
    if (layout.boxes[k]!.slope === undefined || motion?.hidden.has(k) === true) return [];
    return drawSlopeLine(layout, k, emphasisOf(k), motion?.travels.get(k));
  };
  const reach: Reach = {
    firstHidden: Math.min(rows.length, ...(motion?.hidden ?? [])),
    rowCount: rows.findLastIndex((_, k) => motion?.hidden.has(k) !== true) + 1,
  };
  const reachKey = `${reach.firstHidden} ${reach.rowCount}`;
  const hasRing = result !== undefined && result.lines.every(isShown);
  return [
    cached(layout, `tints ${reachKey}`, () => drawPeriods(reachedPart(layout, reach))),
    group(
      '',
      marked.flatMap((k) => drawHighlight(layout, k, highlight)),
    ),
    cached(layout, `lanes ${reachKey}`, () => drawLanes(reachedPart(layout, reach), reach)),
    group(
      '',
      rows.flatMap((_, k) => slopeAt(k)),
    ),
    group(
      'seq-rows',
      rows.map((_, k) => rowAt(k)),
    ),
    group('', hasRing ? [rect(`seq-ring ${result.look}`, ringBox(layout.boxes, result), 4)] : []),
    cached(layout, JSON.stringify(badges), () =>
      group(
        '',
        badges.map((badge) => drawBadge(layout, badge)),
      ),
    ),
    ...(step.opensFolds === true ? drawFoldButtons(layout) : []),
    drawHeads(layout, heads),
  ];
}

function motionIn({ diagram, horizontalSends }: SequenceLayout, { before, frame }: SequenceMotion): MotionState {
  return motionStateOf(diagram.rows, { frame, before: before && withoutSlopes(before, horizontalSends) });
}

/** How far a motion has come. Messages in flight can lie below a hidden row. */
interface Reach {
  readonly firstHidden: number;
  readonly rowCount: number;
}

/** Limits the periods to the rows that a motion has reached. */
function reachedPart(layout: SequenceLayout, { firstHidden, rowCount }: Reach): SequenceLayout {
  const clipped = <R extends RowRange>(ranges: readonly R[]): R[] =>
    ranges.filter(({ from }) => from < firstHidden).map((range) => ({ ...range, to: Math.min(range.to, rowCount) }));
  const { bands, bars, blocks, rows, walls } = layout.diagram;
  const isReached = (row: number | undefined): boolean => row !== undefined && row < firstHidden;
  const reachedY = Math.max(layout.headsPx, ...layout.boxes.slice(0, rowCount).map(({ bottom }) => bottom));
  return {
    ...layout,
    openEndY: rowCount === rows.length ? layout.openEndY : reachedY,
    frames: layout.frames.filter(({ firstRow }) => firstRow < rowCount),
    diagram: {
      ...layout.diagram,
      bands: clipped(bands),
      bars: clipped(bars),
      // The block of a timer would reveal that the timer fires.
      blocks: blocks
        .filter(({ end, kind, start }) => isReached(kind === 'timer' ? end : start))
        .map((block) => (isReached(block.end) ? block : { ...block, end: undefined })),
      walls: clipped(walls),
    },
  };
}

/** These lie behind the highlights. */
function drawPeriods(layout: SequenceLayout): SvgNode {
  return node('g', '', { 'aria-hidden': 'true' }, [
    ...drawTints(layout),
    ...drawLifelines(layout),
    ...drawBlocks(layout),
  ]);
}

/** The names of the rows have the same facts in their order, so a screen reader skips this layer. */
function drawLanes(layout: SequenceLayout, { firstHidden }: Reach): SvgNode {
  return node('g', '', { 'aria-hidden': 'true' }, [
    ...drawBars(layout),
    ...drawWalls(layout),
    ...drawOverlaps(layout, firstHidden),
    ...drawFrames(layout),
  ]);
}

/** A row with highlighted ticks has no highlight of its own. */
function drawHighlight(layout: SequenceLayout, k: number, highlight: SequenceHighlight): SvgNode[] {
  const row = layout.diagram.rows[k]!;
  if (layout.boxes[k]!.slope !== undefined) return drawSlopeHighlight(layout, k);
  // The highlight of a name leaves the border of its block visible.
  if (row.is === 'note' && row.look === 'edge' && row.paragraphs.length > 0 && layout.lanes.blocks.length > 0)
    return [rect('seq-highlight', padded(layout.boxes[k]!, -3, -1), 6)];
  const all = row.is === 'note' ? (row.votes?.ticks ?? []) : [];
  const ticks = all.filter((tick) => highlight.ticks.some(([each, lane]) => each === k && lane === tick.lane));
  if (ticks.length === 0) return [rect('seq-highlight', highlightBox(layout.boxes[k]!), 6)];
  return ticks.map((tick) =>
    rect('seq-highlight', padded(boxOfTick(layout, k, tick), TICK_HALO_PX), TICK_PX + TICK_HALO_PX),
  );
}

function drawBadge({ boxes, fonts, widthPx }: SequenceLayout, { row, text }: Badge): SvgNode {
  const box = badgeBox(boxes, row, 0, widthPx);
  if (text === undefined)
    return node('g', '', { 'data-noted': row }, [glyphAt('seq-badge', BADGE, centreX(box), centreY(box))]);
  const plate = padded(box, Math.max(0, fonts.bold.widthPx(text) - (box.right - box.left)) / 2, 0);
  return group('', [rect('seq-badge', plate, 2), textIn('seq-badge-number', { ...box, lines: [text] })]);
}

function cached(layout: SequenceLayout, key: string, draw: () => SvgNode): SvgNode {
  if (!drawnParts.has(layout)) drawnParts.set(layout, new Map());
  const parts = drawnParts.get(layout)!;
  if (!parts.has(key)) parts.set(key, draw());
  return parts.get(key)!;
}

/** Returns the rows of the messages in flight, while the result is a vote and nothing has arrived after it. */
function flightsAroundVote({ result, rows }: SequenceLayout['diagram']): number[] {
  const vote = result?.lines.find((k) => rows[k]?.is === 'note' && rows[k].votes !== undefined);
  if (vote === undefined) return [];
  const arrows = rows.flatMap((row, k) => (k > vote && row.is === 'arrow' ? { k, end: row.end } : []));
  return arrows.every(({ end }) => end === 'envelope') ? arrows.map(({ k }) => k) : [];
}
