/** The long waits of a story, each drawn as a break across the lanes that states its length. */
import { onScreen } from '../frame/frame';
import { nodesIn } from '../content/text-frame';
import type { Frame, Wait } from '../frame/frame';
import { FRACTION, PART, keyOf } from '../frame/keys';
import { momentsOf } from '../structure/row-axis';
import { yOfRow } from '../layout/axis';
import { IMPORTANCE_OF } from '../structure/importance';
import type { LabelBox } from '../layout/labels';
import { laneX } from '../layout/lanes';
import type { Placed } from '../layout/strips';
import { statusAt } from '../scene/node-status';
import { MIN_ROW_PX } from '../placement/short-story';
import { round } from '../layout/round';
import { BOLD_WIDTH_FACTOR } from '../frame/ruler';
import { BREAK_HALF_PX } from '../strips/breaks';
import { waitBefore, waitLabel } from '../content/waits';

const TEXT_GAP_PX = 2;
const BAND_HALF_PX = 7;
/** The distance from the middle of a line of text to its baseline. */
const BASELINE_PX = 4;

/** Returns the breaks of a frame. `texts` are those of the strips of a short story, which end above each break. */
export function waitsIn(frame: Frame, texts: readonly Placed[] = []): Wait[] {
  const { axis, scene, whole } = frame;
  const moments = momentsOf(axis);
  if (moments === undefined || axis.rowPx < MIN_ROW_PX) return [];
  const breaks = whole
    ? (frame.lanes.strips?.breaks ?? [])
    : [...new Set(frame.events.map(moments.rowAt))].map((row) => ({ row, isBand: isInPause(frame, row), abovePx: 0 }));
  // A node cannot know the time between events that it does not know.
  const isKnown = (row: number): boolean => moments.all[row]!.events.some((event) => frame.emphasis(event) !== 'fog');
  return breaks.flatMap(({ row, isBand, abovePx }) => {
    const us = waitBefore(scene, axis, row);
    if (us === 0 || !isKnown(row - 1) || !isKnown(row)) return [];
    const [previousY, rowY] = [yOfRow(axis, row - 1), yOfRow(axis, row)];
    const maxY = rowY - abovePx;
    const belowTexts = texts.flatMap(({ top, content }) =>
      top < maxY ? top + content.alongPx + TEXT_GAP_PX + BREAK_HALF_PX : [],
    );
    const y = Math.min(maxY, Math.max((previousY + rowY) / 2, ...belowTexts));
    return [{ event: moments.all[row]!.events[0]!, y, text: waitLabel(us), isBand }];
  });
}

/** Whether a node is paused before a row. */
function isInPause(frame: Frame, row: number): boolean {
  const { from, waitUs } = frame.axis.moments!.all[row]!;
  return waitUs > 0 && nodesIn(frame).some((node) => statusAt(frame.scene.columns, node, from - 1) === 'paused');
}

/** Draws the breaks into the layer of the regions, which is above the strips and below the arrows. */
export function drawWaits({ base, lanes, layers, waits }: Frame): void {
  const widthPx = round(lanes.widthPx - lanes.gutterPx);
  for (const { event, isBand, y } of waits) {
    const [key, top] = [keyOf(event, PART.wait), y - BREAK_HALF_PX - base];
    if (isBand) {
      layers.regions.path(
        key,
        'wait-band',
        `M0 ${-BAND_HALF_PX}H${widthPx}V${BAND_HALF_PX}H0z`,
        lanes.gutterPx,
        y - base,
      );
      continue;
    }
    layers.regions.path(key, 'wait', `M0 0H${widthPx}v${2 * BREAK_HALF_PX}H0z`, lanes.gutterPx, top);
    layers.regions.path(
      key + FRACTION.outline,
      'wait-edge',
      `M0 0H${widthPx}M0 ${2 * BREAK_HALF_PX}H${widthPx}`,
      lanes.gutterPx,
      top,
    );
  }
}

/** The gutter has the lengths if time runs down. Otherwise, and without a gutter, each stands on its break. */
export function hasWaitsInGutter({ rightward, lanes }: Frame): boolean {
  return !rightward && lanes.gutterPx > 0;
}

/** Keeps the labels off the breaks, and requests the lengths that the gutter does not have. */
export function reserveWaits(frame: Frame): void {
  const { base, lanes, left, right } = frame;
  for (const { event, isBand, y, text } of frame.waits) {
    const [top, bottom] = [y - base - BREAK_HALF_PX, y - base + BREAK_HALF_PX];
    frame.obstacles.push({ left, right, top, bottom, coverable: true, isBreak: true });
    if (hasWaitsInGutter(frame)) continue;
    const widthPx = frame.ruler.widthPx(text) * BOLD_WIDTH_FACTOR;
    const gaps = nodesIn(frame).map((node) => laneX(lanes, node) + lanes.lanePx / 2);
    const candidates = (gaps.length > 1 ? gaps.slice(0, -1) : gaps).map((x): LabelBox => {
      const at = onScreen(frame, x, y - base);
      return { x: at.x, y: at.y + BASELINE_PX, anchor: 'middle', widthPx };
    });
    const label = {
      key: keyOf(event, PART.wait),
      className: isBand ? 'label later banded' : 'label later',
      text,
      event,
    };
    frame.labelRequests.push({ label, priority: IMPORTANCE_OF.fold, candidates, rightward: candidates });
  }
}
