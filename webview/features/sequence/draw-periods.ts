/** Draws what extends over several rows: the bar of a role or a span, and the wall or the background of a partition. */
import type { RunRows } from '../../../src/diagram/content/sequence/rows';
import { boxAt, centreY, movedDown } from './layout/metrics';
import type { Box } from './layout/metrics';
import type { Plan } from './layout/plan';
import type { MermaidPicture } from './mermaid-svg';
import { element, named, rect } from './svg-elements';

export const BAR_PX = 10;
/** The background of a partition extends this far beyond the outer lanes. */
const BAND_PAD_PX = 14;

export function drawPeriods({ lanesTop, svg, underlay }: MermaidPicture, rows: RunRows, plan: Plan): void {
  const { lanes, shapes, ys } = plan;
  const bodyOf = (row: number): Box => movedDown(shapes[row]!.body, ys[row]!);
  const isTitle = (index: number, position: number): boolean => {
    const { row } = shapes[index]!;
    return row.is === 'note' && row.look === 'wall' && row.position === position;
  };
  /** An edge of a bar follows a row. */
  const yAfter = (row: number): number =>
    row < 0 ? lanesTop : ys[row]! + (shapes[row]!.row.is === 'note' ? centreY(shapes[row]!.box) : shapes[row]!.point.y);

  for (const { lane, from, to } of rows.bars) {
    const top = yAfter(from - 1);
    underlay.before(rect('bar', boxAt(lanes.xOf(lane), top, BAR_PX, yAfter(to - 1) - top)));
  }
  for (const { from, to } of rows.bands) {
    const [left, right] = [lanes.xOf(0) - BAND_PAD_PX, lanes.xOf(lanes.count - 1) + BAND_PAD_PX];
    svg.prepend(rect('partition', { left, right, top: bodyOf(from).top, bottom: bodyOf(to - 1).bottom }));
  }
  for (const { from, name, position, to } of rows.walls) {
    const x = lanes.xOf(position);
    const y1 = isTitle(from, position) ? bodyOf(from).bottom : yAfter(from - 1);
    const lastY = to === shapes.length ? plan.bottom : bodyOf(to - 1).bottom;
    const y2 = to - 1 > from && isTitle(to - 1, position) ? bodyOf(to - 1).top : lastY;
    underlay.append(named(element('line', { class: 'wall', x1: x, x2: x, y1, y2 }), name));
  }
}
