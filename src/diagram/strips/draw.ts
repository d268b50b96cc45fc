/** Draws the strips, blocks and cards of a short story, and keeps the labels off them. */
import { hatching } from '../draw/lanes';
import { fogFrom } from '../emphasis';
import { roundedRect } from '../figures/pen';
import { STRIP_PART, keyOf } from '../frame';
import type { Frame } from '../frame';
import { laneX } from '../layout/lanes';
import { rowYs } from '../placement/row-space';
import { round } from '../round';
import { placeStrips } from './place';
import { yOfPosition } from './positions';
import type { Caption } from './strip';

const HATCH_PX = 9;
/** Distance between a strip and the labels. */
const CLEAR_PX = 2;
/** The elements of one event differ by this fraction in their keys. */
const KEY_STEP = 2 ** -14;
/** The keys of elements without an event count down from here. */
const FIRST_KEY = -2_000_000;

/** Must be called after the arrows and marks are drawn, and before the labels are placed. */
export function drawStrips(frame: Frame): void {
  const { axis, base, lanes, layers, obstacles } = frame;
  if (lanes.strips === undefined) return;
  let count = 0;
  const nextKey = (event: number): number =>
    event < 0 ? FIRST_KEY - ++count : keyOf(event, STRIP_PART) + ++count * KEY_STEP;
  const ys = rowYs(axis);
  const placed = placeStrips(frame);
  const lines = obstacles.filter(({ coverable }) => coverable === true);
  for (const { node, segments } of lanes.strips.lanes) {
    const knownY = frame.knowledge === undefined ? Infinity : fogFrom(frame, node);
    for (const { event, from, to, className, isHatched, x, widthPx } of segments) {
      const top = yOfPosition(axis, ys, from) - base;
      const heightPx = round(Math.min(knownY, yOfPosition(axis, ys, to)) - base - top - 1);
      if (heightPx <= 0) continue;
      const [left, innerPx] = [laneX(lanes, node) + x - widthPx / 2, widthPx - (x === 0 ? 0 : 1)];
      layers.bars.path(nextKey(event), className, roundedRect(innerPx, heightPx, 2.5), left, top);
      if (isHatched === true)
        layers.bars.path(nextKey(event), `hatch ${className}`, hatching(innerPx, heightPx, HATCH_PX), left, top);
      obstacles.push({
        left: left - CLEAR_PX,
        right: left + widthPx + CLEAR_PX,
        top: top - CLEAR_PX,
        bottom: top + heightPx + CLEAR_PX,
        coverable: true,
      });
    }
  }
  for (const { content, node, x, top: y } of placed) {
    const { event, pieces, widthPx, heightPx } = content;
    if (event >= 0 && frame.emphasis(event) === 'fog') continue;
    const top = y - base;
    // A card is above the strips and below its marks.
    if ('row' in content)
      layers.lines.path(nextKey(event), content.className, roundedRect(widthPx, heightPx), x - widthPx / 2, top);
    for (const piece of pieces) {
      const at = [x + piece.x, top + piece.y] as const;
      if ('d' in piece) layers.labels.glyph(nextKey(event), piece.className, piece.d, ...at);
      else layers.labels.text(nextKey(piece.event ?? event), piece.className, piece.text, ...at, 'middle');
    }
    const extent = { left: x - widthPx / 2, right: x + widthPx / 2, top, bottom: top + heightPx };
    obstacles.push({ ...extent, isOfStrip: true });
    // A line along the lane, such as the outline of a quorum overlap, runs behind the text.
    if (
      lines.some(
        (line) =>
          line.left < extent.right && line.right > extent.left && line.top < extent.bottom - 2 && line.bottom > top + 2,
      )
    ) {
      const className = `strip-plate ${'row' in content ? '' : backgroundOf(frame, node, content).replace(/^\S+ /, '')}`;
      layers.chips.path(nextKey(event), className, roundedRect(widthPx - 4, heightPx - 2), extent.left + 2, top + 1);
    }
    const box = {
      x,
      y: top + heightPx / 2 + 4,
      anchor: 'middle',
      widthPx,
      padPx: Math.max(0, heightPx / 2 - 6),
    } as const;
    if (frame.printed === undefined) frame.labelBounds.push({ ...extent, box });
  }
}

/** Returns the classes of the segment in which a caption stands. */
function backgroundOf({ lanes }: Frame, node: number, { from, x }: Caption): string {
  const { segments } = lanes.strips!.lanes.find((strip) => strip.node === node)!;
  return (
    segments.find((each) => each.from <= from && from < each.to && (each.x === x || each.x === 0))?.className ?? ''
  );
}
