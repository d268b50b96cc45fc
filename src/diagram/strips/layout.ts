/** Lays out the strips, blocks and cards of a short story, and widens its lanes for them. */
import { addTo } from '../../base/collections';
import { figuresIn } from '../../trace/figures/declared';
import { listOf } from '../../trace/figures/values';
import { KIND } from '../../trace/trace';
import type { ClockDisplay } from '../frame';
import type { Axis } from '../layout/axis';
import { nodeAt } from '../layout/lanes';
import type { Lanes } from '../layout/lanes';
import { isShortStory } from '../placement/short-story';
import type { Ruler } from '../ruler';
import type { Scene } from '../scene';
import { blocksOf } from './blocks';
import type { Block } from './blocks';
import { START, endOf, eventsAt, positionOf } from './positions';
import { readingCards } from './readings';
import type { CardContent } from './readings';
import { rejectionCards } from './rejections';
import { roleStateOf, statesOf } from './state';
import type { RoleState, StripState } from './state';
import type { Caption, Card, Item, LaneStrip, Position, Segment } from './strip';
import { typeset, widthsOf } from './typeset';
import { valueChangesOf } from './values';
import type { ValueChange } from './values';

export interface StripOptions {
  readonly scene: Scene;
  readonly axis: Axis;
  readonly lanes: Lanes;
  readonly ruler: Ruler;
  readonly rightward: boolean;
  readonly clocks: ClockDisplay;
}

const MIN_PX = 44;
const MAX_PX = 230;
/** The share of the lane distance that a strip may take: in general, to fit one long word, and for several keys. */
const SHARE = 0.48;
const MAX_SHARE = 0.68;
const KEYS_SHARE = 0.8;
const MAX_KEYS = 3;
/** Space between the edges of a strip and its text, on both sides together. */
const PAD_PX = 8;
const CARD_PAD_PX = 3;

interface Content {
  readonly node: number;
  readonly blocks: readonly Block[];
  readonly cards: readonly CardContent[];
  /** The states of each strip, from left to right. */
  readonly strips: readonly (readonly StripState[])[];
}

/**
 * Returns the lanes with their strips, or unchanged where the compact drawing applies: outside a short story, with
 * rightward time, and in a comparison, whose lanes have two histories.
 */
export function withStrips(options: StripOptions): Lanes {
  const { scene, axis, ruler, clocks } = options;
  const { halfPx: _halfPx, strips: _strips, ...lanes } = options.lanes;
  if (options.rightward || scene.info.comparison !== undefined || !isShortStory(axis, lanes)) return lanes;
  const nodes = Array.from({ length: lanes.count }, (_, index) => nodeAt(lanes, index));
  const values = valueChangesOf(scene, axis, nodes);
  const cards = [...readingCards(scene, axis, clocks), ...rejectionCards(scene, axis)];
  const roles = new Map<string, number[]>();
  for (const node of nodes) addTo(roles, groupOf(scene, node), node);
  const strips = new Map<number, LaneStrip>();
  const allBlocks: Block[] = [];
  for (const peers of roles.values()) {
    const { contents, widthPx } = layOutRole(options, peers, values, cards);
    for (const content of contents) {
      allBlocks.push(...content.blocks);
      const strip = stripOf(axis, ruler, content, widthPx);
      if (strip.segments.length + strip.cards.length > 0) strips.set(content.node, strip);
    }
  }
  const named = new Set(allBlocks.map(({ track, event }) => `${track} ${event}`));
  const replaced = new Set([
    ...allBlocks.flatMap((block) => block.replaced),
    ...cards.flatMap((card) => replacedBy(options, card)),
  ]);
  return {
    ...lanes,
    strips: { lanes: [...strips.values()], replaced, isNamed: (track, event) => named.has(`${track} ${event}`) },
    halfPx(node, event) {
      const strip = strips.get(node);
      return strip !== undefined && (event === undefined || isWideAt(axis, strip, event)) ? strip.widthPx / 2 : 0;
    },
  };
}

/** Returns a node's role, or all roles that share a figure with it, such as leader and follower. */
function groupOf({ columns, info }: Scene, node: number): string {
  const role = columns.nodes[node]!.role ?? '';
  const shared = figuresIn(info.header).flatMap((figure) =>
    figure.is === 'spread' || figure.lane === false ? [] : [listOf(figure.role)],
  );
  return shared.find((roles) => roles.includes(role))?.join() ?? role;
}

/** A rejection also replaces the label “ignored” of the delivery that caused it. */
function replacedBy({ scene: { columns } }: StripOptions, { event, className }: CardContent): readonly number[] {
  if (!className.startsWith('strip-card')) return columns.kind[event] === KIND.clock ? [event] : [];
  return columns.kind[columns.cause[event]!] === KIND.deliver ? [event, columns.cause[event]!] : [event];
}

/** An arrow that leaves the end of a block starts on the lane's line, and one that arrives there ends at its corner. */
function isWideAt(axis: Axis, { node, segments, cards }: LaneStrip, event: number): boolean {
  const at = positionOf(axis, event);
  if (cards.some(({ row }) => row === at) || segments.some(({ from, to }) => from <= at && at < to)) return true;
  return (
    segments.some(({ to }) => to === at) && eventsAt(axis, node, at).some((i) => axis.columns.kind[i] === KIND.deliver)
  );
}

/** The lanes of one role have the same strips and the same width, so that they can be compared. */
function layOutRole(
  { scene, axis, lanes: { lanePx, count }, ruler }: StripOptions,
  nodes: readonly number[],
  values: ReadonlyMap<number, readonly ValueChange[]>,
  cards: readonly CardContent[],
): { readonly contents: readonly Content[]; readonly widthPx: number } {
  const blocks = nodes.map((node) => blocksOf(scene, axis, node));
  const hasRoles = blocks.flat().some(({ track }) => track === 'role');
  const role = roleStateOf(
    nodes.flatMap((node) => values.get(node) ?? []),
    hasRoles,
  );
  const contentsOf = (keys: readonly (string | undefined)[]): Content[] =>
    nodes.map((node, k) => ({
      node,
      blocks: blocks[k]!,
      cards: cards.filter(({ event }) => scene.columns.node[event] === node),
      strips:
        role === undefined
          ? []
          : keys.map((key) => statesOf(role, values.get(node) ?? [], startOf(scene, axis, node), key)),
    }));
  const sizeOf = (items: readonly Item[], softPx: number, hardPx: number): number => {
    const { fullPx, minPx } = widthsOf(items, ruler);
    return Math.ceil(Math.max(MIN_PX, Math.min(fullPx + PAD_PX + 4, softPx), Math.min(minPx + PAD_PX, hardPx)));
  };
  const stateItems = (contents: readonly Content[]): Item[] =>
    contents.flatMap(({ strips, blocks: own }) =>
      strips.flat().flatMap(({ at, items, boxed }) => (blockAt(own, at) === undefined ? items : boxed)),
    );
  const otherItems = nodes.flatMap((node, k) =>
    [...blocks[k]!, ...cards.filter(({ event }) => scene.columns.node[event] === node)].flatMap(({ items }) => items),
  );
  const [softPx, hardPx] = [Math.min(MAX_PX, lanePx * (count <= 2 ? MAX_SHARE : SHARE)), lanePx * MAX_SHARE];
  if (role !== undefined && standSideBySide(role)) {
    const contents = contentsOf(role.keys);
    const { length } = role.keys;
    const maxPx = (lanePx * (role.declaresKeys ? KEYS_SHARE : SHARE)) / length;
    const keyPx = sizeOf(stateItems(contents), Math.min(maxPx, MAX_PX / MAX_KEYS), Infinity);
    if (keyPx <= maxPx + 1) return { contents, widthPx: Math.max(length * keyPx, sizeOf(otherItems, softPx, hardPx)) };
  }
  const contents = contentsOf([undefined]);
  return { contents, widthPx: sizeOf([...stateItems(contents), ...otherItems], softPx, hardPx) };
}

/** The strip of a simulated node that joins during the run starts there. */
function startOf({ columns, info }: Scene, axis: Axis, node: number): Position {
  const birth = columns.birthOf(node);
  return info.header.model === undefined || birth < 0 || columns.t[birth] === 0 ? START : positionOf(axis, birth);
}

function standSideBySide({ keys, declaresKeys }: RoleState): boolean {
  return declaresKeys || (keys.length > 1 && keys.length <= MAX_KEYS && !keys.includes(''));
}

function blockAt(blocks: readonly Block[], at: Position): Block | undefined {
  return blocks.find(({ from, to }) => from <= at && at < to);
}

function stripOf(axis: Axis, ruler: Ruler, { node, blocks, cards, strips }: Content, widthPx: number): LaneStrip {
  const end = endOf(axis);
  const segments: Segment[] = blocks.map((block) => ({ ...block, isBlock: true, x: 0, widthPx }));
  const captions: Caption[] = [];
  const starts = strips.flatMap((states) => states.map(({ at }) => at));
  for (const { event, from, to, items, className } of blocks) {
    const next = Math.min(to, ...starts.filter((at) => at > from));
    const isCentred = to < end && !starts.some((at) => at >= from && at < to) && !className.includes('role');
    captions.push({ event, from, to: next, x: 0, isCentred, ...typeset(items, ruler, widthPx - PAD_PX) });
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
        else segments.push({ event: at === START ? -1 : event, from, to, className, x, widthPx: stripPx });
      }
      const block = blockAt(blocks, at);
      const to = Math.min(until, block?.to ?? blocks.find(({ from }) => from > at)?.from ?? end);
      const text = typeset(block === undefined ? items : boxed, ruler, stripPx - PAD_PX);
      if (text.heightPx > 0) captions.push({ event, from: at, to, x, ...text });
    });
  });
  return {
    node,
    widthPx,
    segments,
    captions: captions.sort((a, b) => a.from - b.from),
    cards: cardsOf(axis, ruler, cards, widthPx),
  };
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

/** The cards of one mark are stacked. The first one is centred on the row. */
function cardsOf(axis: Axis, ruler: Ruler, contents: readonly CardContent[], widthPx: number): readonly Card[] {
  return contents
    .toSorted((a, b) => a.event - b.event)
    .map(({ event, className, items }) => {
      const text = typeset(items, ruler, widthPx - PAD_PX);
      const heightPx = text.heightPx + 2 * CARD_PAD_PX;
      const pieces = text.pieces.map((piece) => ({ ...piece, y: piece.y + CARD_PAD_PX }));
      return { event, className, row: axis.moments!.rowAt(event), pieces, widthPx, heightPx };
    });
}
