/** Repeats the text of a strip or a block at the top of a scrolled picture, while the strip is still in view. */
import { roundedRect } from '../../diagram/figures/pen';
import type { Frame } from '../../diagram/frame/frame';
import type { Caption, Placed } from '../../diagram/layout/strips';
import { positionToY } from '../../diagram/placement/row-positions';
import { placeStrips, startOffsetPx } from '../../diagram/strips/place';
import { createStringLayer } from './string-layer';

type PlacedCaption = Placed & { readonly content: Caption };

const GAP_PX = 2;

/**
 * Returns a function that draws the texts for a picture whose visible part is from `topY` to `futureY`. The origin of its
 * SVG is at `topY`.
 */
export function createHeldTexts(frame: Frame): (topY: number, futureY: number) => string {
  const { lanes, base } = frame;
  const yOf = positionToY(frame);
  let captions: readonly PlacedCaption[] | undefined;
  return (topY, futureY) => {
    captions ??= (lanes.strips?.placed ?? placeStrips(frame)).filter(
      (text): text is PlacedCaption => 'to' in text.content,
    );
    const top = base + topY;
    const endOf = ({ content }: PlacedCaption): number => Math.min(yOf(content.to), base + futureY);
    // The text of a block stays at its start until the block ends.
    const topOf = ({ content, top: finalTop }: PlacedCaption): number =>
      content.isOfPeriod && yOf(content.to) > base + futureY
        ? Math.min(finalTop, yOf(content.from) + startOffsetPx(content))
        : finalTop;
    const scrolled = captions.filter((text) => topOf(text) < top && top + text.content.alongPx < endOf(text));
    const [plates, texts] = [createStringLayer(false), createStringLayer(false)];
    const bottoms = new Map<number, number>();
    for (const text of scrolled) {
      // A role and a value of one lane are stacked.
      const y = bottoms.get(text.x) ?? 0;
      const { typeset, acrossPx, alongPx } = text.content;
      const isCovering = (other: PlacedCaption): boolean =>
        other.x === text.x && topOf(other) >= top && topOf(other) < top + y + alongPx;
      if (captions.some(isCovering)) continue;
      bottoms.set(text.x, y + alongPx + GAP_PX);
      plates.path(0, `strip-plate ${tintOf(text, top)}`, roundedRect(acrossPx, alongPx), text.x - acrossPx / 2, y);
      for (const piece of typeset.pieces)
        if ('text' in piece) texts.text(0, piece.className, piece.text, text.x + piece.x, y + piece.y, 'middle');
        else texts.glyph(0, piece.className, piece.d, text.x + piece.x, y + piece.y);
    }
    return [...plates.svg(), ...texts.svg()].join('');
  };

  function tintOf({ node, content }: PlacedCaption, y: number): string {
    const { segments } = lanes.strips!.lanes.find((strip) => strip.node === node)!;
    const below = segments.filter(({ from, to }) => yOf(from) <= y && y < yOf(to));
    const style = below.find(({ x, isBlock }) => x === content.x && !isBlock)?.style ?? '';
    return below.some(({ isFilled }) => isFilled) ? `${style} role` : style;
  }
}
