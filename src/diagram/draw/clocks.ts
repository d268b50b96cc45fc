/**
 * Clock readings, drawn as chips. A recorded wall-clock reading also gets a bar on the true-time axis, from the
 * earliest to the latest time that the reading allows.
 *
 * Chips use the space that other labels leave free. Their outlines form one path per window.
 */
import { boundsContain, boundsOf, isNearTrace, violatesBounds } from '../../trace/clocks/bounds';
import type { ReadingBounds } from '../../trace/clocks/bounds';
import { computedTexts } from '../../trace/clocks/labels';
import { heightOf, yOf, yOfTime } from '../layout/axis';
import { IMPORTANCE_OF } from '../layout/importance';
import { leftOf } from '../layout/labels';
import type { LabelBox } from '../layout/labels';
import { isLastLane, laneX } from '../layout/lanes';
import { KIND } from '../../trace/trace';
import type { EventDetails } from '../../trace/trace';
import { isTimed } from '../scene';
import { markAt } from '../labels/calls';
import { recordedTexts } from '../labels/clock-labels';
import { formatTime } from '../../base/time';
import { fanWidthPx } from '../mark-positions';
import { hasChip, isLaneIn, keyOf } from '../frame';
import type { Frame, Label } from '../frame';
import { round } from '../round';

/** Key parts of an event's clock elements. */
const CHIP_PART = 24;
const BAR_PART = 25;
const POINTER_PART = 26;
const PAD_PX = 5;
/** Padding between an outline and the text lines above and below it. */
const LEADING_PX = 3;
/** Distance from the lane to a chip, which leaves space for the mark. */
const OFFSET_PX = 12;
/** Chip offset and maximum chip width in the rightward layout, where chips are above and below the lane. */
const RIGHTWARD_OFFSET_PX = 20;
const MAX_RIGHTWARD_PX = 260;
/** The viewer's font for an export is unknown, so outlines allow for wider glyphs. */
const EXPORT_WIDTH_FACTOR = 1.1;
/** Width reserved for a note badge left of the mark. */
const BADGE_PX = 16;
/** Interval bars are left of the lane; each additional bar is one step further left. */
const BAR_PX = 12;
const BAR_STEP_PX = 6;
const BAR_SLOTS = 4;

/** `noted` contains the events that have a note badge. */
export function drawClocks(frame: Frame, noted: ReadonlyMap<number, number>): void {
  const { kind, readings } = frame.clocks;
  // The lanes of a short story show the readings as cards.
  if (kind === 'none' || frame.lanes.strips !== undefined) return;
  const { columns } = frame.scene;
  const slotEnds = new Map<number, number[]>();
  for (const i of frame.events) {
    const lane = columns.node[i]!;
    if (!isLaneIn(frame, lane)) continue;
    // A mark that several events share shows the clock after the last of them.
    if (kind !== 'recorded' && markAt(frame, i).at(-1) !== i) continue;
    if (kind !== 'recorded')
      requestChip(
        frame,
        i,
        noted.has(i),
        computedTexts(kind, readings, i, lane, columns.nodes.length, formatTime),
        'chip',
        IMPORTANCE_OF.repeated,
      );
    else if (hasChip(frame, i)) drawRecorded(frame, i, lane, noted.has(i), slotEnds);
  }
}

function drawRecorded(frame: Frame, i: number, lane: number, badge: boolean, slotEnds: Map<number, number[]>): void {
  const detail = frame.scene.details.get(i) as EventDetails['clock'];
  const trueUs = isTimed(frame.scene) ? frame.scene.columns.t[i]! : undefined;
  const bounds = boundsOf(detail);
  const wrong = bounds !== undefined && trueUs !== undefined && violatesBounds(bounds, trueUs);
  requestChip(
    frame,
    i,
    badge,
    recordedTexts(detail, trueUs),
    wrong ? 'chip recorded wrong' : 'chip recorded',
    IMPORTANCE_OF.reading,
  );
  if (bounds !== undefined && trueUs !== undefined && isNearTrace(frame.scene.columns, bounds))
    drawInterval(frame, i, lane, bounds, wrong, slotEnds);
}

/** Requests a chip, preferring the left side: event labels are on the right, and messages leave to both sides. */
function requestChip(
  frame: Frame,
  i: number,
  badge: boolean,
  texts: readonly string[],
  className: string,
  priority: number,
): void {
  const { lanes, ruler } = frame;
  const lane = frame.scene.columns.node[i]!;
  const x = laneX(lanes, lane);
  const leftX = x - (frame.rightward ? RIGHTWARD_OFFSET_PX : OFFSET_PX) - (badge ? BADGE_PX : 0);
  const rightX = x + (frame.rightward ? RIGHTWARD_OFFSET_PX : OFFSET_PX) + fanWidthPx(frame, i);
  // A chip may extend to the next lane's marks, but not beyond the window.
  const leftSpace = frame.rightward ? MAX_RIGHTWARD_PX : Math.min(leftX - frame.left, lanes.lanePx - 2 * OFFSET_PX);
  const rightSpace = frame.rightward
    ? MAX_RIGHTWARD_PX
    : Math.min(frame.right - rightX - 4, isLastLane(lanes, lane) ? Infinity : x + lanes.lanePx - OFFSET_PX - rightX);
  const y = yOf(frame.axis, i) - frame.base + 7;
  const candidates: LabelBox[] = [];
  const widthFactor = frame.printed === undefined ? 1 : EXPORT_WIDTH_FACTOR;
  let text = '';
  for (const each of texts) {
    const widthPx = ruler.widthPx(each) * widthFactor + 2 * PAD_PX;
    if (widthPx <= leftSpace && leftX <= frame.right)
      candidates.push({ x: leftX, y, anchor: 'end', widthPx, padPx: LEADING_PX });
    if (widthPx <= rightSpace && rightX >= frame.left)
      candidates.push({ x: rightX, y, anchor: 'start', widthPx, padPx: LEADING_PX });
    text = each;
    if (candidates.length > 0) break;
  }
  if (candidates.length === 0 && (!frame.whole || text === '')) return;
  // Prefer the right side for a recorded reading, which replaces the event's label, and to avoid a message line.
  if (priority === IMPORTANCE_OF.reading || messageFromLeft(frame, i, lane)) candidates.reverse();
  frame.labelRequests.push({
    label: {
      key: keyOf(i, CHIP_PART),
      className,
      text,
      event: i,
      chipPx: ruler.widthPx(text) * widthFactor + 2 * PAD_PX,
    },
    priority,
    candidates,
    subject: { text, x, y: yOf(frame.axis, i) - frame.base, node: lane },
  });
}

/** Draws the outlines of all placed chips, one path per class, and their text as labels. */
export function drawChips(frame: Frame, placed: Iterable<readonly [Label, LabelBox]>): void {
  const outlines = new Map<string, string>();
  for (const [label, box] of placed) {
    if (label.chipPx === undefined) continue;
    const left = leftOf(box);
    frame.layers.labels.text(label.key, `label ${label.className}`, label.text, left + PAD_PX, box.y - 3);
    // This chip replaces the event's label, so register it to be dimmed like one.
    if (hasChip(frame, label.event)) frame.texts.set(label.event, { ...box, y: box.y - 3 });
    const w = round(box.widthPx - 6);
    outlines.set(
      label.className,
      `${outlines.get(label.className) ?? ''}M${round(left + 3)} ${round(box.y - 13.5)}h${w}q3 0 3 3v8q0 3 -3 3h-${w}q-3 0 -3 -3v-8q0 -3 3 -3z`,
    );
  }
  let key = 0;
  for (const [className, d] of outlines) frame.layers.chips.glyph(key++, className, d, 0, 0);
}

function messageFromLeft({ scene: { columns } }: Frame, i: number, lane: number): boolean {
  const partner = columns.partner[i]!;
  const message = columns.kind[i] === KIND.send || columns.kind[i] === KIND.deliver;
  return message && partner >= 0 && columns.node[partner]! < lane;
}

function drawInterval(
  frame: Frame,
  i: number,
  lane: number,
  bounds: ReadingBounds,
  wrong: boolean,
  slotEnds: Map<number, number[]>,
): void {
  const { earliest, latest } = bounds;
  const { axis, base, layers } = frame;
  // A reading may lie outside the trace's time range, so clamp it to the axis.
  const y1 = clampedY(frame, earliest);
  const y2 = clampedY(frame, latest);
  const eventY = yOf(axis, i);
  if (Math.max(y2, eventY) < frame.top || Math.min(y1, eventY) > frame.bottom) return;
  const x =
    laneX(frame.lanes, lane) -
    BAR_PX -
    BAR_STEP_PX * allocateSlot(slotEnds, lane, Math.min(y1, eventY), Math.max(y2, eventY));
  const [top, bottom] = [Math.max(y1, frame.top - 40), Math.min(y2, frame.bottom + 40)];
  const className = wrong ? 'interval wrong' : 'interval';
  if (bottom >= top) {
    const caps = `${y1 >= top ? 'M-3 0H3' : ''}${y2 <= bottom ? `M-3 ${round(bottom - top)}H3` : ''}`;
    layers.bars.path(keyOf(i, BAR_PART), className, `M0 0V${round(bottom - top)}${caps}`, x, top - base);
  }
  frame.obstacles.push({ left: x - 3, right: x + 3, top: top - base, bottom: bottom - base, coverable: true });
  // Connect the event to the nearest time that its reading allows. Compare times rather than positions, because even
  // rows cannot represent a time between two events.
  if (boundsContain(bounds, frame.scene.columns.t[i]!)) return;
  const target = Math.min(Math.max(eventY, y1), y2);
  const [from, to] = [
    Math.max(Math.min(eventY, target), frame.top - 40),
    Math.min(Math.max(eventY, target), frame.bottom + 40),
  ];
  if (to - from > 3)
    layers.bars.path(
      keyOf(i, POINTER_PART),
      wrong ? 'interval pointer wrong' : 'interval pointer',
      `M0 0V${round(to - from)}`,
      x,
      from - base,
    );
}

function clampedY(frame: Frame, us: number): number {
  const { axis } = frame;
  return Math.min(Math.max(yOfTime(axis, us), axis.marginPx - 14), heightOf(axis) - axis.marginPx + 14);
}

/** Allocates the first slot in which a bar does not overlap another bar of the lane, or else the last slot. */
function allocateSlot(slotEnds: Map<number, number[]>, lane: number, top: number, bottom: number): number {
  let ends = slotEnds.get(lane);
  if (ends === undefined) slotEnds.set(lane, (ends = []));
  let slot = ends.findIndex((end) => end < top - 2);
  if (slot < 0) slot = ends.length < BAR_SLOTS ? ends.length : BAR_SLOTS - 1;
  ends[slot] = Math.max(ends[slot] ?? -Infinity, bottom);
  return slot;
}
