/** Decides how the two stories of a pair are matched. */
import type { Pair } from '../../base/pair';
import type { TraceHeader } from '../../trace/trace';
import { statedModel } from '../../trace/origin';

/** Runs of different protocols, or without a common node, have no matched steps, shared lanes or gray marks. */
export function areRelated([left, right]: Pair<TraceHeader>): boolean {
  const names = new Set(left.nodes.map(({ id }) => id));
  return statedModel(left) === statedModel(right) && right.nodes.some(({ id }) => names.has(id));
}

/** If the lesson of one story is a duration, both stories are drawn to one time scale. */
export function isToScale(headers: Pair<TraceHeader>): boolean {
  return headers.some(({ show }) => show?.toScale === true);
}
