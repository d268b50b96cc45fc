/** Pinned fields as narrow strips along their node's lane: one segment per value, labelled at its start. */
import { FRACTION, PART, keyOf } from '../frame/keys';
import { heightOf, yOf } from '../layout/axis';
import { IMPORTANCE_OF } from '../structure/importance';
import { laneHalfPx, laneX } from '../layout/lanes';
import { splitJsonPointer } from '../../trace/state/field-changes';
import { truncatedLine } from '../../base/wording/text';
import { isLaneIn, maxLabelPx } from '../frame/frame';
import type { Pin } from '../scene/scene';
import type { Frame } from '../frame/frame';
import { round } from '../layout/round';

/** Offset from the lane, outside the lease bar. */
const FROM_PX = 17;
const WIDTH_PX = 5;
/** Hit-test tolerance on either side of a strip. */
const TOLERANCE_PX = 1.5;
const SPACING_PX = 8;
/** Segments shorter than this are merged. */
const MIN_PX = 2;
const MAX_SEGMENTS = 300;
/** Strips use negative keys, below the few thousand reserved for leases. */
const KEYS = -10_000;

export function drawPins(frame: Frame): void {
  const {
    axis,
    base,
    bottom,
    layers,
    scene: { pins },
    top,
  } = frame;
  for (const { pin, number, x } of strips(frame)) {
    const name = nameOf(pin, 20);
    const segments = pins.segments(pin, frame.from, frame.to).slice(0, MAX_SEGMENTS);
    let strip = '';
    let from = top;
    segments.forEach(({ event, text }, k) => {
      const next = segments[k + 1];
      const y1 = Math.max(from, top - 4, yOf(axis, event));
      const y2 = Math.min(bottom + 4, next === undefined ? heightOf(axis) - axis.marginPx + 14 : yOf(axis, next.event));
      if (y2 - y1 < MIN_PX) return;
      from = y2;
      if (text === '') return;
      strip += `M0 ${round(y1 - top)}H${WIDTH_PX}V${round(y2 - top)}H0z`;
      frame.obstacles.push({ left: x, right: x + WIDTH_PX, top: y1 - base, bottom: y2 - base, coverable: true });
      const label = `${name} ${text}`;
      const maxPx = Math.max(40, maxLabelPx(frame, FROM_PX + 12));
      const fitted = frame.ruler.fit(label, maxPx);
      const widthPx = frame.ruler.widthPx(fitted);
      // A segment that starts above the window is labelled at the top.
      const y = Math.max(y1, top) - base;
      const right = { x: x + WIDTH_PX + 3, anchor: 'start', widthPx } as const;
      const key = keyOf(event, PART.pin) + number * FRACTION.perTrack;
      frame.labelRequests.push({
        label: { key, className: 'label pin', text: fitted, event },
        priority: IMPORTANCE_OF.pin,
        candidates: [11, 20, 3].filter((down) => down < y2 - y1 + 6).map((down) => ({ ...right, y: y + down })),
        rightward: [12, 23].map((down) => ({ ...right, x: y + 1, y: x + WIDTH_PX + down })),
        subject: { text: label, x: x + WIDTH_PX / 2, y },
      });
    });
    if (strip !== '') layers.bars.path(KEYS - number, 'pin-strip', strip, x, top - base);
  }
}

/** Returns the pinned value at a position, such as `term 33`, or '' if there is none. */
export function pinnedAt(frame: Frame, x: number, y: number): string {
  const strip = strips(frame).find((each) => x >= each.x - TOLERANCE_PX && x <= each.x + WIDTH_PX + TOLERANCE_PX);
  const segment =
    strip &&
    frame.scene.pins
      .segments(strip.pin, frame.from, frame.to)
      .filter(({ event }) => yOf(frame.axis, event) <= y)
      .at(-1);
  return strip === undefined || segment === undefined || segment.text === ''
    ? ''
    : `${nameOf(strip.pin, 60)} ${segment.text}`;
}

interface Strip {
  readonly pin: Pin;
  readonly number: number;
  readonly x: number;
}

/** Returns the strips of the visible lanes. Several strips of one lane are placed side by side. */
function strips(frame: Frame): readonly Strip[] {
  const counts = new Map<number, number>();
  return frame.scene.pins.fields.flatMap((pin, number) => {
    const lane = frame.scene.columns.nodeIndex(pin.node);
    if (lane < 0 || !isLaneIn(frame, lane)) return [];
    const slot = counts.get(lane) ?? 0;
    counts.set(lane, slot + 1);
    return [
      {
        pin,
        number,
        x: laneX(frame.lanes, lane) + Math.max(FROM_PX, laneHalfPx(frame.lanes, lane) + SPACING_PX) + slot * SPACING_PX,
      },
    ];
  });
}

function nameOf({ path }: Pin, chars: number): string {
  return truncatedLine(splitJsonPointer(path).slice(-1)[0] ?? '', chars);
}
