/** Event marks on the lanes, and their labels. */
import { momentsOf, yOf } from '../layout/axis';
import { IMPORTANCE, IMPORTANCE_OF } from '../layout/importance';
import { laneLabelBox } from '../layout/labels';
import { isLastLane, laneHalfPx, laneX } from '../layout/lanes';
import { MAX_RIGHTWARD_LABEL_PX } from '../layout/rightward';
import { changeAt } from '../../trace/state/track-changes';
import { EVENT_KINDS, KIND } from '../../trace/trace';
import type { EventKind } from '../../trace/trace';
import { hasSmallFigure } from '../figures/small';
import { fateNames } from '../fate';
import { TEXT_PART, detailIn, keyOf, labelAt } from '../frame';
import type { Frame } from '../frame';
import { BOLD_WIDTH_FACTOR } from '../ruler';
import { clientClass } from '../colours';
import { markAt, sendStandingFor } from '../labels/calls';
import { mainEventOf } from '../layout/moments';
import { DOT, FAILED, GLYPHS, MORE, NOT_REACHED, REFUSED, WRITES_LOST } from '../glyphs';
import { durationText } from '../duration';
import { isTimed } from '../scene';
import { positionOf } from '../strips/positions';
import { timerStartOf } from '../strips/timers';
import { markText } from '../labels/mark-text';
import { TICK_PX, hasTick, isSuperseded } from '../quorums/ticks';
import { roleClassAt, roundWord } from '../tracks/role';
import { drawBadge, drawLostBadge } from './badges';
import { fanWidthPx, isMessage, markX, maxFanSlots, fanPosition } from '../mark-positions';

/** With less space than this right of the last lane, its labels go on the left. */
const MIN_SPACE_PX = 110;
/** Margin between a label and the window edge. */
const EDGE_PX = 6;
/** Event kinds whose labels the style sheet makes bold. */
const BOLD: ReadonlySet<EventKind> = new Set(['violation', 'decide', 'crash', 'quorum']);
/** Event kinds that a story draws as a plain dot, because their arrows or labels say what they are. */
const DOTS: ReadonlySet<EventKind> = new Set(['send', 'deliver', 'state', 'invoke', 'note', 'vote', 'quorum', 'clock']);
/** Event kinds that affect all nodes. They get longer labels in the rightward layout. */
const ACROSS_LANES: ReadonlySet<EventKind> = new Set(['violation', 'heal']);
const MAX_RIGHTWARD_PX = 380;
/** Distance from the current event to the veil when time is to scale. */
export const VEIL_PX = 7;

export function drawMarks(frame: Frame, noted: ReadonlyMap<number, number>): void {
  const { columns } = frame.scene;
  for (const i of frame.events) {
    const kind = columns.kind[i]!;
    // The mark of a lost message is drawn with its line, at the point of loss.
    if (kind === KIND.lose) drawLostBadge(frame, i, noted);
    else drawMark(frame, i, kind, noted);
  }
}

function drawMark(frame: Frame, i: number, code: number, noted: ReadonlyMap<number, number>): void {
  const kind = EVENT_KINDS[code]!;
  const x = markX(frame, i);
  const y = yOf(frame.axis, i);
  if (x < frame.left - 20 || x > frame.right + 20)
    return kind === 'violation' ? requestStripeLabel(frame, i, y) : undefined;
  const detail = detailIn(frame, i);
  if (!hasTick(frame, x, y) || kind === 'crash') {
    if (momentsOf(frame.axis) === undefined) drawFanned(frame, i, kind, x, y);
    else drawShared(frame, i, x, y);
  }
  frame.spots.push({ event: i, x, y });
  // The labels of a partition are drawn with its wall or bracket.
  const isOfPartition =
    kind === 'partition' || (kind === 'heal' && frame.whole && frame.scene.columns.partner[i]! >= 0);
  const isReplaced = frame.lanes.strips?.replaced.has(i) === true;
  if (!isOfPartition && !isReplaced && sendStandingFor(frame, i) < 0)
    requestMarkLabel(frame, i, kind, x, y, detail, noted);
  drawBadge(
    frame,
    i,
    kind === 'partition' || kind === 'heal' ? x : laneX(frame.lanes, frame.scene.columns.node[i]!),
    noted,
  );
}

function drawFanned(frame: Frame, i: number, kind: EventKind, x: number, y: number): void {
  const { slot, slots } = fanPosition(frame, i);
  const maxShown = maxFanSlots(frame);
  // The glyph of a reading would cover the text of its card.
  if (kind === 'clock' && frame.lanes.strips?.replaced.has(i) === true)
    frame.layers.marks.glyph(keyOf(i, 1), 'mark dot clock', DOT, x, y - frame.base);
  else if (slots <= maxShown || slot < maxShown - 1) drawGlyph(frame, i, kind, x, y);
  else if (slot === maxShown - 1) frame.layers.marks.glyph(keyOf(i, 1), 'mark line more', MORE, x, y - frame.base);
}

/** In a story, the events of one node and row share one mark, which the most important of them draws. */
function drawShared(frame: Frame, i: number, x: number, y: number): void {
  if (shownEventAt(frame, i) !== i) return;
  const kind = EVENT_KINDS[frame.scene.columns.kind[i]!]!;
  const receives =
    kind !== 'deliver' && markAt(frame, i).some((other) => frame.scene.columns.kind[other] === KIND.deliver);
  if (isDot(frame, i))
    frame.layers.marks.glyph(keyOf(i, 1), `mark dot ${kind}${receives ? ' deliver' : ''}`, DOT, x, y - frame.base);
  else drawGlyph(frame, i, kind, x, y);
}

/** Returns the event that draws the mark at an event's position. A widened lane may have a mark on each edge. */
function shownEventAt(frame: Frame, i: number): number {
  const x = markX(frame, i);
  const events = markAt(frame, i).filter((other) => frame.emphasis(other) !== 'fog' && markX(frame, other) === x);
  const withGlyph = events.filter((other) => !isDot(frame, other));
  return events.length === 0 ? i : mainEventOf(frame.scene.columns, withGlyph.length > 0 ? withGlyph : events);
}

function isDot(frame: Frame, i: number): boolean {
  const kind = EVENT_KINDS[frame.scene.columns.kind[i]!]!;
  return DOTS.has(kind) || (kind === 'return' && (detailIn(frame, i)?.['status'] ?? 'ok') === 'ok');
}

/** Returns the radius of the mark that an event shares in a story. */
export function markRadiusPx(frame: Frame, i: number): number {
  if (hasTick(frame, markX(frame, i), yOf(frame.axis, i))) return TICK_PX;
  return isDot(frame, shownEventAt(frame, i)) ? 4 : 7;
}

function drawGlyph(frame: Frame, i: number, kind: EventKind, x: number, y: number): void {
  const detail = detailIn(frame, i);
  const owner = kind === 'invoke' || kind === 'return' ? clientClass(frame.scene, frame.scene.columns.node[i]!) : '';
  frame.layers.marks.glyph(
    keyOf(i, 1),
    `mark ${GLYPHS[kind].look} ${kind}${variant(kind, detail)}${isLate(frame, i) ? ' late' : ''}${owner && ` ${owner}`}`,
    shape(kind, detail),
    x,
    y - frame.base,
  );
}

function shape(kind: EventKind, detail: ReturnType<typeof detailIn>): string {
  if (kind === 'vote' && detail?.['granted'] === false) return REFUSED;
  if (kind === 'quorum' && detail?.['reached'] === false) return NOT_REACHED;
  if (kind === 'return' && detail?.['status'] === 'fail') return FAILED;
  if (kind === 'disk' && detail?.['op'] === 'lose') return WRITES_LOST;
  return GLYPHS[kind].d;
}

function variant(kind: EventKind, detail: ReturnType<typeof detailIn>): string {
  if (kind === 'return' && typeof detail?.['status'] === 'string' && /^(ok|fail|unknown)$/.test(detail['status']))
    return ` ${detail['status']}`;
  if (kind === 'disk' && detail?.['op'] === 'lose') return ' lost';
  return '';
}

function requestMarkLabel(
  frame: Frame,
  i: number,
  kind: EventKind,
  x: number,
  y: number,
  detail: ReturnType<typeof detailIn>,
  noted: ReadonlyMap<number, number>,
): void {
  const { lanes, scene } = frame;
  if (kind === 'quorum' && (isSuperseded(frame, i) || isToldByTicks(frame, i, y))) return;
  // Every node has an initial role; only label role changes.
  const shownDetail = kind === 'state' && scene.columns.cause[i]! < 0 ? { ...detail, role: '' } : detail;
  const late = isLate(frame, i);
  // A message's custom label is drawn on its line instead.
  const customLabel = isMessage(KIND[kind]) || kind === 'lose' ? undefined : scene.details.description(i);
  const roleClass = kind === 'state' ? roleClassAt(frame, i) : undefined;
  // In a story, the role track labels a role change, without the fields that change with it.
  if (frame.whole && roleClass !== undefined && customLabel === undefined) return;
  if (frame.whole && (kind === 'state' || kind === 'disk') && customLabel === undefined && hasSmallFigure(scene, i))
    return;
  const base =
    customLabel ??
    markText(
      kind,
      labelAt(frame, i),
      detail === undefined ? undefined : shownDetail,
      roundWord(scene, scene.columns.node[i]!),
    );
  const fates = kind === 'deliver' ? fateNames(scene, i) : '';
  const label = [fates, base].filter((part) => part !== '').join(', ') + (base === '' ? '' : waitText(frame, i));
  if (label === '') return;
  const fullText = late ? `${label}, late` : label;
  const lane = laneX(lanes, scene.columns.node[i]!);
  const halfPx = laneHalfPx(lanes, scene.columns.node[i]!, i);
  const crowd = kind === 'heal' ? x : lane + halfPx + fanWidthPx(frame, i);
  const bold = BOLD.has(kind) ? BOLD_WIDTH_FACTOR : 1;
  const space = availableWidth(
    frame,
    kind,
    isLastLane(lanes, scene.columns.node[i]!),
    crowd + 16,
    lane - halfPx - (noted.has(i) ? 34 : 24),
  );
  const fullPx = frame.ruler.widthPx(fullText) * bold;
  // Use the left side only if the right side is too narrow.
  const onRight =
    fullPx <= space.right || space.right >= space.left || (kind !== 'violation' && space.right >= MIN_SPACE_PX);
  const maxPx = (onRight ? space.right : space.left) / bold;
  const text = frame.ruler.fit(fullText, maxPx);
  const widthPx = frame.ruler.widthPx(text) * bold;
  const right = laneLabelBox(crowd + 6, y - frame.base, widthPx, true);
  const left = laneLabelBox(lane - halfPx - (noted.has(i) ? 24 : 14), y - frame.base, widthPx, false);
  const fitsLeft = widthPx <= space.left;
  const candidates = onRight ? (fitsLeft ? [right, left] : [right]) : [left];
  // Prefer the untruncated text if the neighbouring lanes are empty at this row.
  if (text !== fullText && onRight && !frame.rightward && crowd + 16 + fullPx < frame.right - EDGE_PX)
    candidates.unshift({ ...right, widthPx: fullPx, text: fullText, clear: true });
  const className = `label ${kind}${late ? ' late' : ''}${roleClass === undefined || customLabel === undefined ? '' : ` ${roleClass}`}`;
  const node = kind === 'heal' ? {} : { node: scene.columns.node[i]! };
  frame.labelRequests.push({
    label: { key: keyOf(i, TEXT_PART), className, text, event: i },
    priority: customLabel === undefined ? IMPORTANCE[kind] : Math.max(IMPORTANCE_OF.description, IMPORTANCE[kind]),
    candidates,
    subject: {
      text: fullText,
      x: kind === 'heal' ? x : lane,
      y: y - frame.base,
      ...node,
      ...(ACROSS_LANES.has(kind) && { wide: true }),
    },
  });
}

/** Whether a count needs no label, because its ticks show it and its mark has the label of the resulting decision. */
function isToldByTicks(frame: Frame, count: number, y: number): boolean {
  const { kind, node } = frame.scene.columns;
  return (
    hasTick(frame, laneX(frame.lanes, node[count]!), y) &&
    markAt(frame, count).some((other) => kind[other] === KIND.decide)
  );
}

/** Labels the stripe of a violation whose lane is outside the window. */
function requestStripeLabel(frame: Frame, i: number, y: number): void {
  if (frame.rightward) return;
  const fullText =
    frame.scene.details.description(i) ??
    markText('violation', labelAt(frame, i), detailIn(frame, i), roundWord(frame.scene, frame.scene.columns.node[i]!));
  const from = frame.left + EDGE_PX;
  const text = frame.ruler.fit(fullText, (frame.right - from - 2 * EDGE_PX) / BOLD_WIDTH_FACTOR);
  const candidates = [
    {
      x: from,
      y: y - frame.base + 4,
      anchor: 'start',
      widthPx: frame.ruler.widthPx(text) * BOLD_WIDTH_FACTOR,
    } as const,
  ];
  frame.labelRequests.push({
    label: { key: keyOf(i, TEXT_PART), className: 'label violation', text, event: i },
    priority: IMPORTANCE.violation,
    candidates,
  });
}

/** Returns ` after 150 ms` for a timer of a story that has no block to show its duration. */
function waitText({ axis, lanes: { strips }, scene, whole }: Frame, i: number): string {
  const { kind, partner, t } = scene.columns;
  if (!whole || kind[i] !== KIND.timer || partner[i]! < 0 || !isTimed(scene)) return '';
  const start = timerStartOf(scene, i);
  const [from, to] = [positionOf(axis, start), positionOf(axis, i)];
  const { segments = [] } = strips?.lanes.find(({ node }) => node === scene.columns.node[i]) ?? {};
  const isSaid =
    segments.some((each) => each.isBlock && each.from === from && each.to === to) ||
    /\d/.test(scene.details.description(i) ?? '');
  return isSaid || t[i] === t[start] ? '' : ` after ${durationText(t[i]! - t[start]!)}`;
}

/** Whether a vote or a tally came after its round had reached a quorum. */
function isLate({ scene }: Frame, i: number): boolean {
  return changeAt(scene.tracks.of('late-vote', scene.columns.node[i]!), i) !== undefined;
}

/**
 * Returns the width available to a label that starts right of a lane at `from`, or ends left of it at `until`. The
 * limit is the next lane's marks, or the window edge for the last lane and for violations, which span all lanes.
 */
function availableWidth(
  { lanes, left, right, rightward }: Frame,
  kind: EventKind,
  last: boolean,
  from: number,
  until: number,
): { readonly right: number; readonly left: number } {
  if (rightward) {
    const maxPx = ACROSS_LANES.has(kind) ? MAX_RIGHTWARD_PX : MAX_RIGHTWARD_LABEL_PX;
    return { right: maxPx, left: maxPx };
  }
  const lane = lanes.lanePx - 34;
  if (kind === 'violation') return { right: right - from - EDGE_PX, left: until - left };
  if (kind === 'heal')
    return { right: Math.min(Math.max(lanes.lanePx, 320), Math.max(lanes.widthPx, right) - from - EDGE_PX), left: 0 };
  const before = Math.min(lane, until - lanes.gutterPx);
  return { right: last ? right - from - EDGE_PX : lane, left: before };
}
