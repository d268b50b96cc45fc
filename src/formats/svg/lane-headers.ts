/** Draws the lane headers: above the lanes, or to their left if time runs rightward. */
import { regionOf } from '../../diagram/draw/regions';
import { fitText } from '../../diagram/layout/labels';
import { laneX, nodeAt } from '../../diagram/layout/lanes';
import type { Lanes } from '../../diagram/layout/lanes';
import { shortName, findDistinctParts } from '../../diagram/layout/names';
import type { TraceHeader } from '../../trace/trace';
import { px, xmlText } from './xml';

/** Font size for measuring names, scaled up because they are bold. */
const NAME_PX = 12 * 1.1;
const ROLE_PX = 11;
/** Width of a header box: the maximum for vertical lanes, and the fixed width for horizontal lanes. */
const MAX_PX = 150;
const RIGHTWARD_PX = 128;

/** Draws the header boxes, which end at `edge`. If time runs rightward, the lanes start at `top`. */
export function* drawLaneHeaders(
  header: Pick<TraceHeader, 'nodes' | 'regions'>,
  lanes: Lanes,
  rightward: boolean,
  edge: number,
  top: number,
  clockOf: (node: number) => string = () => '',
): Generator<string> {
  const { nodes } = header;
  const width = rightward ? RIGHTWARD_PX : Math.min(MAX_PX, lanes.lanePx - 16);
  const distinctParts = findDistinctParts(nodes.map(({ id }) => id));
  for (let index = 0; index < lanes.count; index++) {
    const node = nodeAt(lanes, index);
    const { id, role } = nodes[node]!;
    const [x, bottom] = rightward ? [edge - width / 2 - 6, top + laneX(lanes, node) + 22] : [laneX(lanes, node), edge];
    const subtitle = [regionOf(header, id), clockOf(node) || (role === id ? '' : role)].filter(Boolean).join(' · ');
    const hasSubtitle = subtitle !== '';
    yield (
      `<rect class="page-box" x="${px(x - width / 2)}" y="${px(bottom - 40)}" width="${px(width)}" height="36" rx="5"/>` +
      `<text class="page-name" x="${px(x)}" y="${px(bottom - (hasSubtitle ? 24 : 18))}">${xmlText(fitText(shortName(id, distinctParts[node]!, width - 8, NAME_PX), width - 8, NAME_PX))}</text>` +
      (hasSubtitle
        ? `<text class="page-role" x="${px(x)}" y="${px(bottom - 10)}">${xmlText(fitText(subtitle, width - 8, ROLE_PX))}</text>`
        : '') +
      '\n'
    );
  }
}
