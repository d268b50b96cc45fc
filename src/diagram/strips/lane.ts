/** Turns the blocks, states and cards of one lane into its segments and typeset texts. */
import { KIND } from '../../trace/trace';
import type { Ruler } from '../ruler';
import type { Scene } from '../scene';
import type { Block } from './blocks';
import type { StripRange } from './range';
import type { CardContent } from './readings';
import type { StripState } from './state';
import type { Caption, Card, Item, LaneStrip, Position, Segment, Strips, Text } from './strip';
import { LINE_PX, typeset, typesetInColumns } from './typeset';

export interface LaneContent {
  readonly node: number;
  readonly blocks: readonly Block[];
  readonly cards: readonly CardContent[];
  /** The states of each strip, from left to right. */
  readonly strips: readonly (readonly StripState[])[];
}

interface LaneOptions {
  readonly scene: Scene;
  readonly ruler: Ruler;
  readonly rightward: boolean;
}

/** Space between the edges of a strip and its text, on both sides together. */
export const PAD_PX = 8;
const CARD_PAD_PX = 3;
/** With rightward time, a strip has two lines from this lane distance on, and one line below it. */
const TWO_LINES_LANE_PX = 96;

export function rightwardStripPx(lanePx: number): number {
  return (lanePx >= TWO_LINES_LANE_PX ? 2 : 1) * LINE_PX + PAD_PX;
}

export function blockAt(blocks: readonly Block[], at: Position): Block | undefined {
  return blocks.find(({ from, to }) => from <= at && at < to);
}

export function stripOf(options: LaneOptions, range: StripRange, content: LaneContent, widthPx: number): LaneStrip {
  const { node, blocks, cards, strips } = content;
  const { end, isWhole } = range;
  const segments: Segment[] = blocks.map((block) => ({ ...block, isBlock: true, x: 0, widthPx }));
  const captions: Caption[] = [];
  const addCaption = (caption: Omit<Caption, keyof Text>, items: readonly Item[], stripPx: number): void => {
    // Rows grow only in a short story.
    if (items.length === 0 || (!isWhole && caption.to - caption.from < LINE_PX)) return;
    captions.push({ ...caption, ...textOf(options, items, stripPx) });
  };
  const starts = strips.flatMap((states) => states.map(({ at }) => at));
  for (const { event, from, to, items, className, track, replaced } of blocks) {
    const next = Math.min(to, ...starts.filter((at) => at > from));
    const isCentred = isWhole && to < end && !starts.some((at) => at >= from && at < to) && !className.includes('role');
    addCaption({ event, from, to: next, x: 0, isCentred, track, replaced }, items, widthPx);
  }
  strips.forEach((states, index) => {
    const stripPx = widthPx / strips.length;
    const x = (index + 0.5) * stripPx - widthPx / 2;
    states.forEach(({ event, at, style, items, boxed }, k) => {
      const until = states[k + 1]?.at ?? end;
      const className = `strip ${style}`;
      for (const [from, to] of outside(blocks, at, until)) {
        const last = segments.at(-1);
        if (last?.className === className && last.to === from && last.x === x && style.endsWith('neutral'))
          segments[segments.length - 1] = { ...last, to };
        else segments.push({ from, to, className, x, widthPx: stripPx });
      }
      const block = blockAt(blocks, at);
      const to = Math.min(until, block?.to ?? blocks.find(({ from }) => from > at)?.from ?? end);
      addCaption({ event, from: at, to, x, track: '', replaced: [] }, block === undefined ? items : boxed, stripPx);
    });
  });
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
  return { typeset: text, acrossPx, alongPx };
}

function cardOf(options: LaneOptions, range: StripRange, content: CardContent, widthPx: number): Card {
  const { event, className, items } = content;
  const { cause, kind } = options.scene.columns;
  const text = textOf(options, items, widthPx);
  const alongPx = text.alongPx + (options.rightward ? 0 : 2 * CARD_PAD_PX);
  const at = range.isWhole ? range.axis.moments!.rowAt(event) : range.positionOf(event);
  // A rejection also replaces the label “ignored” of the delivery that caused it.
  const replaced = className.startsWith('strip-card')
    ? [event, ...(kind[cause[event]!] === KIND.deliver ? [cause[event]!] : [])]
    : kind[event] === KIND.clock && className.includes('recorded')
      ? [event]
      : [];
  return { ...text, event, className, at, acrossPx: widthPx, alongPx, replaced };
}

/** Returns the parts of a range that no block covers. */
function outside(blocks: readonly Block[], from: Position, to: Position): readonly (readonly [Position, Position])[] {
  const parts: [Position, Position][] = [];
  let start = from;
  for (const block of [...blocks, { from: to, to }]) {
    if (Math.min(block.from, to) > start) parts.push([start, Math.min(block.from, to)]);
    start = Math.max(start, block.to);
  }
  return parts;
}
