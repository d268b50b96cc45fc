/** The dots of events on the lanes, and their labels. */
import { PART, keyOf } from '../frame/keys';
import { isNodeView } from '../scene/viewpoint';
import { momentsOf } from '../structure/row-axis';
import { yOf } from '../layout/axis';
import { IMPORTANCE, IMPORTANCE_OF } from '../structure/importance';
import { laneLabelBox } from '../layout/labels';
import { isLastLane, laneHalfPx, laneX } from '../layout/lanes';
import { MAX_RIGHTWARD_LABEL_PX } from '../layout/rightward';
import { isSendOrDelivery } from '../../trace/kinds';
import { shortClockJump } from '../../trace/labels/mark-text';
import { EVENT_KINDS, KIND } from '../../trace/trace';
import type { EventKind } from '../../trace/trace';
import { detailIn } from '../content/text-frame';
import type { Frame } from '../frame/frame';
import { BOLD_WIDTH_FACTOR } from '../frame/ruler';
import { shownSentence, recovers } from '../content/result/sentence';
import { isLabelDeferred, markLabel } from '../content/labels/mark-label';
import type { MarkLabel } from '../content/labels/mark-label';
import { arrowTextsAt } from '../labels/arrows-at-mark';
import { markAt } from '../content/labels/calls';
import { mainEventOf } from '../structure/moments';
import { DOT, MORE } from '../frame/glyphs';
import { hasTick } from '../quorums/ticks';
import { roleClassAt } from '../content/tracks/role';
import { drawBadge, drawLostBadge } from './badges';
import { STATUS_KINDS } from '../scene/node-status';
import { fanPosition, fanWidthPx, markX, maxFanSlots } from '../frame/mark-positions';
import { isUnmarkedCheck } from '../content/result/ring-event';
import { isClusterLog } from '../../trace/cluster/report';

/** With less space than this right of the last lane, its labels go on the left. */
const MIN_SPACE_PX = 110;
/** Margin between a label and the window edge. */
const EDGE_PX = 6;
/** Event kinds whose labels the style sheet makes bold. */
const BOLD: ReadonlySet<EventKind> = new Set(['violation', 'decide', 'crash', 'quorum']);
/** Event kinds that affect all nodes. They get longer labels in the rightward layout. */
const ACROSS_LANES: ReadonlySet<EventKind> = new Set(['violation', 'heal']);
const MAX_RIGHTWARD_PX = 380;
/** Distance from the current event to the veil when time is to scale. */
export const VEIL_PX = 7;

export function drawMarks(frame: Frame, notes: ReadonlyMap<number, number>): void {
  const { columns } = frame.scene;
  // A scenario's note is the text of its step, so a story marks only readers' notes. An export numbers all notes.
  const noted = frame.whole && frame.printed === undefined ? new Map([...notes].filter(([, own]) => own > 0)) : notes;
  for (const i of frame.events) {
    const kind = columns.kind[i]!;
    // The mark of a lost message is drawn with its line, at the point of loss.
    if (kind === KIND.lose) drawLostBadge(frame, i, noted);
    else if (hasMark(frame, i)) drawMark(frame, i, kind, notes, noted);
    else if (frame.printed === undefined) drawBadge(frame, i, markX(frame, i), noted);
  }
}

/** The sentence below the diagram stands for a final check. */
function hasMark(frame: Frame, i: number): boolean {
  return !isUnmarkedCheck(frame, i) || shownSentence(frame.scene) === undefined;
}

function drawMark(
  frame: Frame,
  i: number,
  code: number,
  notes: ReadonlyMap<number, number>,
  badges: ReadonlyMap<number, number>,
): void {
  const kind = EVENT_KINDS[code]!;
  const x = markX(frame, i);
  const y = yOf(frame.axis, i);
  if (x < frame.left - 20 || x > frame.right + 20) return;
  const { node, partner } = frame.scene.columns;
  const isNetwork = kind === 'partition' || kind === 'heal';
  // A partition and its end are drawn as a wall or a bracket, with their labels.
  const isWall = kind === 'partition' || (kind === 'heal' && partner[i]! >= 0);
  if (!isWall && !hasTick(frame, x, y)) {
    if (momentsOf(frame.axis) === undefined) drawFanned(frame, i, kind, x, y);
    else drawShared(frame, i, x, y);
  }
  frame.spots.push({ event: i, x, y });
  const isReplaced = frame.lanes.strips?.replaced.has(i) === true;
  if (!isWall && !isReplaced && !isBlockEdge(frame, i)) requestMarkLabel(frame, i, kind, x, y, notes.has(i));
  drawBadge(frame, i, isNetwork ? x : laneX(frame.lanes, node[i]!), badges);
}

function drawFanned(frame: Frame, i: number, kind: EventKind, x: number, y: number): void {
  const { slot, slots } = fanPosition(frame, i);
  const maxShown = maxFanSlots(frame);
  if (slots <= maxShown || slot < maxShown - 1)
    frame.layers.marks.glyph(keyOf(i, PART.mark), `mark dot ${kind}`, DOT, x, y - frame.base, 'dot');
  else if (slot === maxShown - 1) frame.layers.marks.glyph(keyOf(i, PART.mark), 'mark more', MORE, x, y - frame.base);
}

/**
 * In a story, the events of one node and row share one dot, which the most important of them draws. A widened lane may
 * have a dot on each edge. In a short story, the dot at the end of an arrow is invisible, and so is a dot without a
 * label on the edge of a strip.
 */
function drawShared(frame: Frame, i: number, x: number, y: number): void {
  const { columns } = frame.scene;
  const isWide = laneHalfPx(frame.lanes, columns.node[i]!, i) > 0;
  const events = markAt(frame, i).filter(
    (other) =>
      frame.emphasis(other) !== 'fog' &&
      (!isWide || markX(frame, other) === x) &&
      !isBlockEdge(frame, other) &&
      hasMark(frame, other),
  );
  if (events.length === 0 || mainEventOf(columns, events) !== i) return;
  const kind = EVENT_KINDS[columns.kind[i]!]!;
  const receives = kind !== 'deliver' && events.some((other) => columns.kind[other] === KIND.deliver);
  const key = keyOf(i, PART.mark);
  const hasArrow = events.some((other) => isSendOrDelivery(columns.kind[other]!));
  const isBare = frame.whole && (hasArrow || (isWide && events.every((other) => isUnlabelled(frame, other))));
  frame.layers.marks.glyph(
    key,
    `mark dot ${kind}${receives ? ' deliver' : ''}${isBare ? ' bare' : ''}`,
    DOT,
    x,
    y - frame.base,
    'dot',
  );
}

function isUnlabelled(frame: Frame, i: number): boolean {
  return frame.lanes.strips?.replaced.has(i) === true || markLabel(frame, i, () => []) === undefined;
}

/** Whether the edge of a block says all about a crash, a restart, a pause or a resume in a story. */
function isBlockEdge(frame: Frame, i: number): boolean {
  const { columns, details, seenBy } = frame.scene;
  if (!frame.whole || !STATUS_KINDS.has(columns.kind[i]!)) return false;
  if ((details.description(i) && !isClusterLog(frame.scene.info.header)) || isNodeView(seenBy)) return false;
  return detailIn(frame, i)?.['by'] === undefined;
}

function requestMarkLabel(frame: Frame, i: number, kind: EventKind, x: number, y: number, isNoted: boolean): void {
  const { lanes, scene } = frame;
  if (isLabelDeferred(frame, i) || (kind === 'quorum' && isShownByTicks(frame, i, y))) return;
  if (frame.whole && kind === 'deliver' && !isNoted && sharesDotWithAccepted(frame, i)) return;
  const label = markLabel(frame, i, () => arrowTextsAt(frame, i));
  if (label === undefined) return;
  const { text: fullText, isPhrase } = label;
  const lane = laneX(lanes, scene.columns.node[i]!);
  const className = labelClass(frame, i, kind, label);
  const request = {
    label: { key: keyOf(i, PART.text), className, text: fullText, event: i },
    priority: isPhrase ? Math.max(IMPORTANCE_OF.description, IMPORTANCE[kind]) : IMPORTANCE[kind],
  };
  if (frame.whole) {
    const at = kind === 'heal' ? { x } : { x: lane, node: scene.columns.node[i]! };
    frame.labelRequests.push({ ...request, candidates: [], subject: { text: fullText, y: y - frame.base, ...at } });
    return;
  }
  const halfPx = laneHalfPx(lanes, scene.columns.node[i]!, i);
  const crowd = kind === 'heal' ? x : lane + halfPx + fanWidthPx(frame, i);
  const bold = BOLD.has(kind) ? BOLD_WIDTH_FACTOR : 1;
  const space = availableWidth(
    frame,
    kind,
    isLastLane(lanes, scene.columns.node[i]!),
    crowd + 16,
    lane - halfPx - (isNoted ? 34 : 24),
  );
  const fullPx = frame.ruler.widthPx(fullText) * bold;
  // Use the left side only if the right side is too narrow.
  const onRight =
    fullPx <= space.right || space.right >= space.left || (kind !== 'violation' && space.right >= MIN_SPACE_PX);
  const maxPx = (onRight ? space.right : space.left) / bold;
  const isTruncatedJump = kind === 'clock-set' && !isPhrase && fullPx > maxPx * bold;
  const shortText = isTruncatedJump ? shortClockJump(detailIn(frame, i)) : undefined;
  const text = frame.ruler.fit(shortText ?? fullText, maxPx);
  const widthPx = frame.ruler.widthPx(text) * bold;
  const right = laneLabelBox(crowd + 6, y - frame.base, widthPx, true);
  const left = laneLabelBox(lane - halfPx - (isNoted ? 24 : 14), y - frame.base, widthPx, false);
  const fitsLeft = widthPx <= space.left;
  const candidates = onRight ? (fitsLeft ? [right, left] : [right]) : [left];
  // Prefer the untruncated text if the neighbouring lanes are empty at this row.
  if (text !== fullText && onRight && !frame.rightward && crowd + 16 + fullPx < frame.right - EDGE_PX)
    candidates.unshift({ ...right, widthPx: fullPx, text: fullText, clear: true });
  frame.labelRequests.push({ label: { ...request.label, text }, priority: request.priority, candidates });
}

function labelClass(frame: Frame, i: number, kind: EventKind, { isPhrase, isLate }: MarkLabel): string {
  const roleClass = kind === 'state' && isPhrase ? roleClassAt(frame, i) : undefined;
  const kindClass = kind === 'violation' && recovers(frame.scene, i) ? 'quiet' : kind;
  return `label ${kindClass}${isLate ? ' late' : ''}${roleClass === undefined ? '' : ` ${roleClass}`}`;
}

/** Whether an ignored message ends at one dot with an accepted one of its type. “ignored” would seem to apply to both. */
function sharesDotWithAccepted(frame: Frame, delivery: number): boolean {
  const { kind, label } = frame.scene.columns;
  const isIgnored = (i: number): boolean => detailIn(frame, i)?.['ignored'] !== undefined;
  const isAccepted = (i: number): boolean => kind[i] === KIND.deliver && label[i] === label[delivery] && !isIgnored(i);
  return isIgnored(delivery) && markAt(frame, delivery).some(isAccepted);
}

/** Whether a count needs no label, because its ticks show it and its mark has the label of the resulting decision. */
function isShownByTicks(frame: Frame, count: number, y: number): boolean {
  const { kind, node } = frame.scene.columns;
  return (
    hasTick(frame, laneX(frame.lanes, node[count]!), y) &&
    markAt(frame, count).some((other) => kind[other] === KIND.decide)
  );
}

/**
 * Returns the width available to a label that starts right of a lane at `from`, or ends left of it at `until`. The
 * limit is the next lane's marks, or the window edge for the last lane and for violations, which are whole sentences.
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
