/**
 * Label placement for a short story. Each label takes the cheapest position around its subject, where covering a lane,
 * an arrow, a mark or another label costs more than any distance or line break. No label with a subject is dropped or
 * truncated: if it must cover something, it gets a plate and is reported, so that `fitStory` can grow its rows.
 */
import { onScreen, rightwardBounds } from '../frame';
import type { Frame, Label } from '../frame';
import type { PlacedLabels } from '../labels/draw-labels';
import { nearestEvent, yOf } from '../layout/axis';
import { LABEL_PX, leftOf } from '../layout/labels';
import type { ArrowSubject, LabelBox, LabelRequest, PointSubject, Subject } from '../layout/labels';
import { laneHalfPx, laneX } from '../layout/lanes';
import { rightwardRequests } from '../layout/rightward';
import { SELF_ARC_PX } from '../message-path';
import { isBold, narrowerWraps, unwrapped } from './wrapped-labels';
import type { WrappedLabels } from './wrapped-labels';
import { COST, obstaclesOf } from './obstacles';
import { BREAK_COST, aboveOrBelow, around, besideLane, nextToArrow } from './positions';
import type { Alignment, Anchor, PositionSink } from './positions';
import { isWithin } from './shapes';
import type { Shape } from './shapes';

/** A label that found no clear position. */
export interface Misfit {
  readonly key: number;
  readonly subject: Subject;
  /** True if it covers only lanes. */
  readonly isMinor: boolean;
}

export interface Placement {
  readonly placed: PlacedLabels;
  readonly misfits: readonly Misfit[];
}

interface Position {
  readonly block: WrappedLabels;
  readonly shape: Shape;
  readonly alignment: Alignment;
  /** The cost of what the position covers. */
  readonly covered: number;
  /** True for a position of last resort, away from the subject. */
  readonly isDistant: boolean;
}

/** A request without a subject is placed before the others from this priority on, and else in the space left over. */
const FIXED_PRIORITY = 6;
const MARK_GAP_PX = 12;
const STRIP_GAP_PX = 9;
const RIGHTWARD_GAP_PX = 9;
/** Clearance around a placed label. */
const PAD_X_PX = 4;
const PAD_Y_PX = 1.5;
/** An unrelated arrow within this distance makes a label ambiguous. */
const NEAR_PX = 5;
const AMBIGUITY_COST = 12;
/** How far a node's label may move away from its lane. */
const SLIDE_PX = 98;
/** Distance from the middle of a line to the y of its box. */
const BASELINE_PX = 4;

export function placeStoryLabels(frame: Frame): Placement {
  const { all, arrows, bounds } = obstaclesOf(frame);
  const placed: [Label, LabelBox][] = [];
  const misfits: Misfit[] = [];
  const widestPx = Math.max(0, ...(frame.lanes.strips?.lanes ?? []).map(({ widthPx }) => widthPx));
  const gapPx = frame.rightward
    ? Infinity
    : frame.lanes.lanePx - Math.max(2 * MARK_GAP_PX, widestPx + 2 * STRIP_GAP_PX);
  const requests = [...frame.labelRequests].sort((a, b) => b.priority - a.priority);
  const plain = requests.filter(({ subject }) => subject === undefined);

  for (const request of plain) if (request.priority >= FIXED_PRIORITY) placeAtCandidate(request);
  for (const { subject, labels } of groupByPoint(requests)) {
    const together = search(labels.map(withSeparator), subject);
    if (labels.length === 1 || (together.covered === 0 && !together.isDistant)) commit(together, subject);
    else for (const label of labels) commit(search([label], subject), subject);
  }
  // Short arrows have the fewest positions, so they choose first.
  const onArrows = requests.flatMap(({ label, subject }) =>
    subject !== undefined && 'arrows' in subject ? [{ label: { ...label, text: subject.text }, subject }] : [],
  );
  for (const { label, subject } of onArrows.sort((a, b) => spanOf(a.subject) - spanOf(b.subject)))
    commit(search([label], subject), subject);
  for (const request of plain) if (request.priority < FIXED_PRIORITY) placeAtCandidate(request);
  return { placed, misfits };

  function search(labels: readonly Label[], subject: Subject): Position {
    let best: Position | undefined;
    const sink: PositionSink & { limit: number } = {
      limit: Infinity,
      offer(block, shape, alignment, cost, own) {
        const outside = isWithin(shape, bounds) ? 0 : COST.outside;
        if (cost + outside >= sink.limit) return;
        const covered = outside + all.weightAt(shape, sink.limit - cost - outside);
        if (cost + covered >= sink.limit) return;
        const near = arrows.weightAt(padded(shape, 0, NEAR_PX), own + 1) > own ? AMBIGUITY_COST / (2 - own) : 0;
        if (cost + covered + near >= sink.limit) return;
        sink.limit = cost + covered + near;
        best = { block, shape, alignment, covered, isDistant: cost >= COST.distant };
      },
    };
    const full = unwrapped(labels, frame.ruler);
    offerPositions(frame, sink, full, subject);
    if (sink.limit <= BREAK_COST) return best!;
    const narrower = narrowerWraps(full, frame.ruler, gapPx);
    for (const block of narrower) offerPositions(frame, sink, block, subject);
    if (best!.covered >= COST.arrow) for (const block of [full, ...narrower]) offerDistant(frame, sink, block, subject);
    return best!;
  }

  function commit(position: Position, subject: Subject): void {
    const { block, shape, covered, isDistant } = position;
    all.add(padded(shape, PAD_X_PX, PAD_Y_PX), COST.label);
    placed.push(...boxesOf(position));
    if (covered > 0 || isDistant)
      misfits.push({ key: block.lines[0]!.label.key, subject, isMinor: covered < COST.arrow && !isDistant });
  }

  function placeAtCandidate(request: LabelRequest<Label>): void {
    const { candidates } = frame.rightward ? rightwardRequests([request], rightwardBounds(frame))[0]! : request;
    let best: LabelBox | undefined;
    let limit = request.priority >= FIXED_PRIORITY ? Infinity : COST.arrow;
    for (const box of candidates) {
      const covered = all.weightAt(shapeOfBox(box), limit);
      if (covered < limit) [best, limit] = [box, covered];
    }
    if (best === undefined) return;
    all.add(shapeOfBox(best), COST.label);
    placed.push([request.label, best]);
  }
}

interface PointGroup {
  readonly subject: PointSubject;
  readonly labels: Label[];
}

/** Groups the texts of each mark, in the order of their events. */
function groupByPoint(requests: readonly LabelRequest<Label>[]): PointGroup[] {
  const texts = new Map<string, PointGroup>();
  for (const { label: short, subject } of requests) {
    if (subject === undefined || 'arrows' in subject) continue;
    const label = { ...short, text: subject.text };
    const point = `${subject.x} ${subject.y}`;
    if (!texts.has(point)) texts.set(point, { subject, labels: [label] });
    else if (texts.get(point)!.labels.every(({ text }) => text !== label.text)) texts.get(point)!.labels.push(label);
  }
  for (const { labels } of texts.values()) labels.sort((a, b) => a.key - b.key);
  return [...texts.values()];
}

/** The wrapped texts of one mark would run together without a separator, unless the next one has another weight. */
function withSeparator(label: Label, k: number, labels: readonly Label[]): Label {
  const next = labels[k + 1];
  return next !== undefined && isBold(next) === isBold(label) ? { ...label, text: `${label.text};` } : label;
}

function spanOf({ arrows }: ArrowSubject): number {
  return arrows.reduce((sum, { x1, x2 }) => sum + Math.abs(x2 - x1), 0);
}

function offerPositions(frame: Frame, sink: PositionSink, block: WrappedLabels, subject: Subject): void {
  if (!('arrows' in subject)) return offerAtPoint(frame, sink, block, subject);
  for (const { x1, y1, x2, y2, self, fate } of subject.arrows) {
    if (self) {
      offerAtPoint(frame, sink, block, { text: '', x: x1 + SELF_ARC_PX / 2, y: (y1 + y2) / 2 });
      continue;
    }
    const [from, to] = [onScreen(frame, x1, y1), onScreen(frame, x2, y2)];
    nextToArrow(sink, block, { x1: from.x, y1: from.y, x2: to.x, y2: to.y }, fate === 'lost' ? 20 : 0);
  }
}

/** Offers the last resort: any position near the point, or near the start of the arrows. */
function offerDistant(frame: Frame, sink: PositionSink, block: WrappedLabels, subject: Subject): void {
  const { x, y } = 'arrows' in subject ? { x: subject.arrows[0]!.x1, y: subject.arrows[0]!.y1 } : subject;
  around(sink, block, onScreen(frame, x, y), COST.distant);
}

function offerAtPoint(
  frame: Frame,
  sink: PositionSink,
  block: WrappedLabels,
  { x, y, node, markPx = 0 }: PointSubject,
): void {
  const { lanes, rightward } = frame;
  const halfPx = node === undefined ? 0 : laneHalfPx(lanes, node, eventAtY(frame, y));
  const gapPx = halfPx > 0 ? halfPx + STRIP_GAP_PX : rightward ? RIGHTWARD_GAP_PX : MARK_GAP_PX;
  const at = onScreen(frame, node === undefined ? x : laneX(lanes, node), y);
  const anchor: Anchor = {
    x: at.x,
    y: at.y,
    gapPx,
    slidePx: node === undefined ? 14 : Math.min(SLIDE_PX, lanes.lanePx / 2),
  };
  if (rightward) aboveOrBelow(sink, block, anchor);
  else besideLane(sink, block, anchor, markPx);
  if (node !== undefined) return;
  // A point between the lanes has space on all four sides.
  if (rightward) besideLane(sink, block, anchor);
  else aboveOrBelow(sink, block, { ...anchor, gapPx: RIGHTWARD_GAP_PX }, 6);
}

/** Returns an event of the row at y, or undefined between two rows. */
function eventAtY({ axis, base }: Frame, y: number): number | undefined {
  const event = nearestEvent(axis, y + base);
  return Math.abs(yOf(axis, event) - base - y) < 1 ? event : undefined;
}

function padded({ x, y, halfWidth, halfHeight, cos, sin }: Shape, xPx: number, yPx: number): Shape {
  return { x, y, halfWidth: halfWidth + xPx, halfHeight: halfHeight + yPx, cos, sin };
}

function shapeOfBox(box: LabelBox): Shape {
  const halfWidth = box.widthPx / 2;
  const halfHeight = LABEL_PX / 2 + (box.padPx ?? 0);
  return { x: leftOf(box) + halfWidth, y: box.y - BASELINE_PX, halfWidth, halfHeight, cos: 1, sin: 0 };
}

/** Returns one box for each line of a placed block. */
function boxesOf({ block, shape, alignment, covered }: Position): [Label, LabelBox][] {
  const { cos, sin } = shape;
  const right = alignment === 'start' ? -shape.halfWidth : alignment === 'end' ? shape.halfWidth : 0;
  let top = -shape.halfHeight;
  return block.lines.map(({ label, line, text, widthPx, heightPx }) => {
    const down = top + heightPx / 2 + BASELINE_PX;
    top += heightPx;
    const box: LabelBox = {
      x: shape.x + right * cos - down * sin,
      y: shape.y + right * sin + down * cos,
      anchor: alignment,
      widthPx,
      padPx: (heightPx - LABEL_PX) / 2,
      text,
      line,
      ...(sin === 0 ? {} : { along: { cos, sin } }),
      ...(covered > 0 ? { plate: true } : {}),
    };
    return [label, box];
  });
}
