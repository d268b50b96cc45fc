/**
 * Connects notes on different lanes that share an id, such as a request id. The line has no arrowhead, because the
 * direction is unknown.
 */
import { KIND } from '../../trace/trace';
import { detailIn } from '../content/text-frame';
import type { Frame } from '../frame/frame';
import { PART, keyOf } from '../frame/keys';
import { yOf } from '../layout/axis';
import { laneX } from '../layout/lanes';
import { round } from '../layout/round';

export function drawSameIdLinks(frame: Frame): void {
  const {
    axis,
    base,
    lanes,
    layers,
    scene: { columns },
  } = frame;
  const lastById = new Map<unknown, number>();
  for (const event of frame.events) {
    if (columns.kind[event] !== KIND.note) continue;
    const id = detailIn(frame, event)?.['same'];
    if (id === undefined) continue;
    const other = lastById.get(id);
    lastById.set(id, event);
    if (other === undefined || columns.node[other] === columns.node[event]) continue;
    const [x, y] = [laneX(lanes, columns.node[other]!), yOf(axis, other)];
    layers.lines.path(
      keyOf(event, PART.same),
      'same-id',
      `M0 0L${round(laneX(lanes, columns.node[event]!) - x)} ${round(yOf(axis, event) - y)}`,
      x,
      y - base,
    );
  }
}
