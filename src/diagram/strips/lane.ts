/** Turns the blocks, states and cards of one lane into its segments and typeset texts. */
import type { Ruler } from '../frame/ruler';
import type { Scene } from '../scene/scene';
import type { Block } from '../content/periods';
import { freeRanges } from './place';
import type { Range } from './place';
import type { StripRange } from '../content/range';
import type { CardContent } from '../content/clocks/readings';
import type { StripState } from './state';
import type { Caption, Card, LaneStrip, Segment, Strips, Text } from '../layout/strips';
import type { Item } from '../content/items';
import { LINE_PX, typeset, typesetInColumns } from './typeset';
import { eventsShownByBox } from '../content/values';

export interface LaneContent {
  readonly node: number;
  readonly blocks: readonly Block[];
  readonly cards: readonly CardContent[];
  /** The states of each strip, from left to right. */
  readonly strips: readonly (readonly StripState[])[];
  /** The relative width of each strip. Default: equal widths. */
  readonly weights?: readonly number[];
}

interface LaneOptions {
  readonly scene: Scene;
  readonly ruler: Ruler;
  readonly rightward: boolean;
}

/** Space between the edges of a strip and its text, on both sides together. */
export const PAD_PX = 6;
const CARD_PAD_PX = 2;
/** A block is dashed while its node is down, hatched while it waits, and otherwise filled. */
const LOOKS: { readonly [K in Block['kind']]: string } = {
  down: 'down',
  paused: 'waits',
  waits: 'waits',
  slow: 'waits',
  timer: 'waits',
  conflict: 'conflict',
  role: 'role',
  lease: 'role',
  holds: 'role',
};
/** With rightward time, a strip has two lines from this lane distance on, and one line below it. */
const TWO_LINES_LANE_PX = 96;

export function rightwardStripPx(lanePx: number): number {
  return (lanePx >= TWO_LINES_LANE_PX ? 2 : 1) * LINE_PX + PAD_PX;
}

export function stripOf(options: LaneOptions, range: StripRange, content: LaneContent, widthPx: number): LaneStrip {
  const { node, blocks, cards, strips, weights = strips.map(() => 1) } = content;
  const { end, isWhole } = range;
  const segments: Segment[] = [];
  const captions: Caption[] = [];
  const addCaption = (caption: Omit<Caption, keyof Text>, items: readonly Item[], x: number, px: number): void => {
    // Rows grow only in a short story.
    if (items.length === 0 || caption.to - caption.from <= (isWhole ? 0 : LINE_PX)) return;
    captions.push({ ...caption, ...textOf(options, items, px), x });
  };
  for (const { event, from, to, kind, items, track, replaced } of blocks)
    addCaption(
      {
        event,
        from,
        to,
        isOfPeriod: kind !== 'role' && kind !== 'conflict',
        isFinalCrash: kind === 'down' && to >= end,
        track,
        replaced,
      },
      items,
      0,
      widthPx,
    );
  // A strip shows through the blocks, except while its node is down. A gray one would only darken the hatching.
  const hiddenAt = (isGray: boolean): Range[] =>
    blocks
      .filter(({ kind }) => kind === 'down' || (isWhole && LOOKS[kind] === 'waits' && isGray))
      .map(({ from, to }) => [from, to]);
  const weightBefore = (index: number): number => weights.slice(0, index).reduce((sum, weight) => sum + weight, 0);
  const unitPx = widthPx / weightBefore(strips.length);
  strips.forEach((states, index) => {
    const stripPx = weights[index]! * unitPx;
    const x = (weightBefore(index) + weights[index]! / 2) * unitPx - widthPx / 2;
    states.forEach(({ event, at, style, isGray, items, entered }, k) => {
      if (style === undefined) return;
      const until = states[k + 1]?.at ?? end;
      const className = `strip ${style}`;
      for (const [from, to] of freeRanges(at, until, hiddenAt(isGray))) {
        const last = segments.at(-1);
        if (last?.className === className && last.to === from && last.x === x && isGray)
          segments[segments.length - 1] = { ...last, to };
        else segments.push({ event, from, to, className, style, x, widthPx: stripPx });
      }
      const replaced = entered.flatMap((each) => eventsShownByBox(options.scene, range, each));
      addCaption({ event, from: at, to: until, isOfPeriod: false, track: '', replaced }, items, x, stripPx);
    });
  });
  for (const { event, from, to, kind } of blocks) {
    const look = LOOKS[kind];
    segments.push({
      event,
      from,
      to,
      className: `strip-block ${look}`,
      isBlock: true,
      isHatched: look === 'waits',
      isFilled: look === 'role',
      x: 0,
      widthPx,
    });
  }
  return {
    node,
    widthPx,
    segments,
    captions: captions.sort((a, b) => a.from - b.from),
    cards: cards.toSorted((a, b) => a.event - b.event).map((card) => cardOf(options, range, card, widthPx)),
  };
}

/** `texts` are the captions and cards that are drawn. */
export function stripsOf(lanes: readonly LaneStrip[], texts: readonly (Caption | Card)[]): Strips {
  const named = new Set(texts.flatMap((text) => ('track' in text ? `${text.track} ${text.event}` : [])));
  return {
    lanes,
    replaced: new Set(texts.flatMap(({ replaced }) => replaced)),
    isNamed: (track, event) => named.has(`${track} ${event}`),
  };
}

function textOf({ ruler, rightward }: LaneOptions, items: readonly Item[], stripPx: number): Text {
  const text = rightward ? typesetInColumns(items, ruler, stripPx - 2) : typeset(items, ruler, stripPx - PAD_PX);
  const [acrossPx, alongPx] = rightward ? [text.heightPx, text.widthPx + PAD_PX] : [text.widthPx, text.heightPx];
  return { typeset: text, x: 0, acrossPx, alongPx };
}

function cardOf(options: LaneOptions, range: StripRange, content: CardContent, widthPx: number): Card {
  const { event, className, items, replaced } = content;
  const text = textOf(options, items, widthPx);
  const alongPx = text.alongPx + (options.rightward ? 0 : 2 * CARD_PAD_PX);
  const at = range.isWhole ? range.axis.moments!.rowAt(event) : range.positionOf(event);
  return { ...text, event, className, at, acrossPx: widthPx, alongPx, replaced };
}
