/** Decides where the heads have their icons. The place is the same for all lanes and steps, and adds no height. */
import type { Scene } from '../../scene/scene';
import { nodeAt } from '../../structure/lane-list';
import type { LaneList } from '../../structure/lane-list';
import { hasClockErrors } from './clock-error';
import { headFacts } from './head-facts';
import { headSubtitle } from './head-text';
import { ICON_PX } from './icons';
import { laneNameLines } from './lane-names';
import type { Fits } from './short-names';

export type IconPlace = 'above' | 'beside' | 'none';

/** The width that an icon takes beside a name. */
export const ICON_SPACE_PX = ICON_PX + 3;
/** Max number of lanes that are examined. */
const MAX_LANES = 128;

/**
 * The icons are above the names if no head ever needs a second line, and otherwise beside them. They never shorten a
 * name. `fitsWithout` tests a name in a head that is narrower by `px`.
 */
export function iconPlaceOf(scene: Scene, lanes: LaneList, fitsWithout: (px: number) => Fits): IconPlace {
  const indices = Array.from({ length: Math.min(lanes.count, MAX_LANES) }, (_, index) => index);
  const names = indices.map((index) => laneNameLines(scene.columns, lanes, index, fitsWithout(0)));
  const hasOneLine = (lines: readonly string[], index: number): boolean =>
    lines.length === 1 && !hasSubtitle(scene, nodeAt(lanes, index), lines[0]!);
  if (lanes.count <= MAX_LANES && !hasClockErrors(scene) && names.every(hasOneLine)) return 'above';
  return names.every((lines) => fitsWithout(ICON_SPACE_PX)(lines[0]!)) ? 'beside' : 'none';
}

/** Whether a head has a subtitle at any time, other than a role that its icon shows. */
function hasSubtitle(scene: Scene, node: number, name: string): boolean {
  if (scene.tracks.of('role', node).length > 0 || scene.columns.statusOf(node).length > 0) return true;
  const facts = headFacts(scene, node, { event: -1 });
  const subtitle = headSubtitle(facts, name, () => true);
  return subtitle !== '' && subtitle !== facts.icon;
}
