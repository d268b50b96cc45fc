/**
 * The foot of a story: a clock ruler or the tallies of its votes, below either diagram. It is laid out once for the whole
 * run, so that nothing moves. A step draws only the events up to its own.
 */
import { isSimulation } from '../../trace/origin';
import { clockRulerOf } from '../content/foot/clock-ruler';
import { votingRoundsOf } from '../content/foot/rounds';
import { MAX_ROWS } from '../placement/short-story';
import type { Scene } from '../scene/scene';
import { isNodeView } from '../scene/viewpoint';
import { group, named, rect } from '../sequence/draw/svg-node';
import type { SvgNode } from '../sequence/draw/svg-node';
import type { Moments } from '../structure/moments';
import { layOutClockRuler } from './clock-ruler';
import { layOutTallies } from './tallies';
import type { FootPart } from './text';

export interface Foot {
  readonly widthPx: number;
  readonly heightPx: number;
  readonly hasIntervals: boolean;
  /** Returns the foot after the event `last`. It is empty until there is something to show. */
  draw(last: number): SvgNode[];
}

const MARGIN_PX = { x: 6, y: 1 };
const PAD_PX = 8;
/** In a wider picture, the foot stays at the left, where a viewer opens it. */
const MAX_WIDTH_PX = 1_000;
/** A story that summarizes a longer run has no foot, because the view does not hold all of its details. */
const MAX_EVENTS = 20_000;
/** The share of a view's height that a foot may take from a diagram that scrolls. */
const MAX_HELD_SHARE = 0.45;

/** Returns undefined if the story needs no foot, or if the foot is too wide. Only a simulation knows the true time. */
export function layOutFoot(scene: Scene, moments: Moments | undefined, availablePx: number): Foot | undefined {
  const { comparison, header, isPaired } = scene.info;
  if (!isSimulation(header) || comparison !== undefined || isPaired === true || isNodeView(scene.seenBy))
    return undefined;
  const rows = moments?.all ?? [];
  if (rows.length === 0 || rows.length > MAX_ROWS || rows.at(-1)!.to > MAX_EVENTS) return undefined;
  const story = { scene, moments: rows };
  const widthPx = Math.min(availablePx, MAX_WIDTH_PX);
  const [left, right] = [MARGIN_PX.x + PAD_PX, widthPx - MARGIN_PX.x - PAD_PX];
  const area = { left, right, top: MARGIN_PX.y };
  const ruler = clockRulerOf(story);
  const part = (ruler && layOutClockRuler(ruler, area)) ?? layOutTallies(scene, votingRoundsOf(story), area);
  return part && framed(part, widthPx);
}

/**
 * Whether a foot stays in a view that is too low for it and the whole diagram, which then scrolls above it. Only the ruler
 * draws intervals as bars, whereas the lanes also show single readings and votes.
 */
export function outranksFit({ hasIntervals, heightPx }: Foot, viewPx: number): boolean {
  return hasIntervals && heightPx <= MAX_HELD_SHARE * viewPx;
}

function framed({ draw, hasIntervals = false, heightPx, kind }: FootPart, widthPx: number): Foot {
  const box = { left: MARGIN_PX.x, right: widthPx - MARGIN_PX.x, top: MARGIN_PX.y, bottom: MARGIN_PX.y + heightPx };
  return {
    widthPx,
    hasIntervals,
    heightPx: heightPx + 2 * MARGIN_PX.y,
    draw(last) {
      const { description, nodes } = draw(last);
      if (nodes.length === 0) return [];
      return [named(group(`foot-${kind}`, [rect(`foot-plate foot-of-${kind}`, box, 6), ...nodes]), description)];
    },
  };
}
