/** Sizes the lanes and the gutter of an exported page. */
import { minLanePxFor } from '../../diagram/fit';
import { gutterPxOf } from '../../diagram/gutter-width';
import type { Axis } from '../../diagram/layout/axis';
import { layoutLanes } from '../../diagram/layout/lanes';
import { laneIndexOf, nodeAt } from '../../diagram/structure/lane-list';
import type { Lanes } from '../../diagram/layout/lanes';
import { lanesOfPart, ownersOf } from '../../diagram/structure/part';
import { BOLD_WIDTH_FACTOR } from '../../diagram/frame/ruler';
import type { Ruler } from '../../diagram/frame/ruler';
import { isTimed } from '../../diagram/scene/scene';
import type { Scene } from '../../diagram/scene/scene';
import { explainedOf } from '../../trace/span-report/explained';
import type { Trace } from '../../trace/trace';
import { MAX_SVG_NODES } from './options';
import type { SvgOptions } from './options';
import { displayName } from '../../trace/names';

export const PAGE_PX = 900;
const RIGHTWARD_PAGE_PX = 640;
const STRIP_PX = 8;
const MAX_LANE_PX = 320;
/** With more lanes than this, lanes are narrower. */
const MANY_LANES = 64;
const MANY_LANE_PX = 100;
/** With narrower lanes or on a narrower screen, the times are omitted. The caption has them too. */
const TIMED_LANE_PX = 100;
const TIMED_SCREEN_PX = 440;

/** Returns the drawn lanes in their order, with default sizes. */
export function selectLanes(trace: Trace, options: SvgOptions): Lanes {
  const order = lanesOfPart(trace, { ...options, laneOwners: ownersOf(trace, options) }, MAX_SVG_NODES);
  return layoutLanes(Math.min(trace.header.nodes.length, MAX_SVG_NODES), PAGE_PX, undefined, order);
}

/** Counts the nodes without a lane. The duplicate lane of a tool does not count, because its calls are drawn. */
export function omittedNodeCount(trace: Trace, lanes: Lanes): number {
  const duplicates = new Set(explainedOf(trace)?.explanation.duplicateLanes);
  return trace.header.nodes.filter((_, node) => {
    const index = laneIndexOf(lanes, node);
    return (index < 0 || index >= lanes.count) && !duplicates.has(node);
  }).length;
}

/** If the lanes do not fit at their min width, the picture is wider than `pagePx`. */
export function sizeLanes(lanes: Lanes, scene: Scene, axis: Axis, ruler: Ruler, options: SvgOptions): Lanes {
  const { count, order } = lanes;
  const { nodes } = scene.columns;
  const { pagePx = PAGE_PX, pins = [] } = options;
  if (options.timeDirection === 'right') {
    const minLanePx = 72 + STRIP_PX * Math.max(0, pins.length - 1);
    return layoutLanes(count, RIGHTWARD_PAGE_PX, { gutterPx: 34, minLanePx, maxLanePx: 120 }, order);
  }
  const spread = (gutterPx: number, minLanePx: number): Lanes =>
    layoutLanes(count, pagePx, { gutterPx, minLanePx, maxLanePx: MAX_LANE_PX }, order);
  const neededPx = Math.max(gutterPxOf(scene, axis, ruler), options.minGutterPx ?? 0);
  if (options.screen === undefined)
    return spread(Math.max(lanes.gutterPx, neededPx), nodes.length > MANY_LANES ? MANY_LANE_PX : 170);
  const hasTimes = isTimed(scene) && pagePx >= TIMED_SCREEN_PX && (pagePx - neededPx) / count >= TIMED_LANE_PX;
  const names = Array.from({ length: count }, (_, index) => displayName(nodes[nodeAt(lanes, index)]));
  return spread(
    hasTimes ? neededPx : 0,
    options.minLanePx ?? minLanePxFor(names, (word) => ruler.widthPx(word) * BOLD_WIDTH_FACTOR + 2),
  );
}
