/** Finds the lifeline or the arrow at a point of the sequence diagram. Events after `lastShown` are hidden. */
import type { ChangeTime } from '../../base/change-menu';
import { LIFELINE_PX, PRESENT_PX, arrowTargets, nodeTargets } from '../content/change-targets';
import type { ChangePoint, MenuPoints } from '../content/change-targets';
import type { Row, SequenceDiagram } from '../content/sequence/rows';
import type { Scene } from '../scene/scene';
import { sequenceHit } from './hit';
import { centreY } from './layout/metrics';
import type { SequenceLayout } from './layout/plan';

export function sequenceMenuPoints(scene: Scene, layout: SequenceLayout): MenuPoints {
  return {
    nodesAt: (x) => layout.diagram.heads[sequenceHit(layout, x, 0).lane]!.nodes,
    pointAt: (x, y, lastShown) => sequencePointAt(scene, layout, x, y, lastShown),
  };
}

export function sequencePointAt(
  scene: Scene,
  layout: SequenceLayout,
  x: number,
  y: number,
  lastShown: number,
): ChangePoint | undefined {
  const { boxes, diagram, headsPx } = layout;
  const hit = sequenceHit(layout, x, y);
  const row = diagram.rows[hit.row];
  if (hit.part === 'arrow' && row?.is === 'arrow') {
    const targets = arrowTargets(scene, row.send, (node) => headMembers(diagram, node), lastShown);
    return targets.length === 0 ? undefined : { targets, x, y };
  }
  const isOnLifeline = hit.part === 'lifeline' || (hit.part === 'note' && Math.abs(x - hit.laneX) <= LIFELINE_PX);
  const presentY =
    lastShown < scene.columns.length - 1 ? Math.max(headsPx, ...boxes.map(({ bottom }) => bottom)) : Infinity;
  if (!isOnLifeline || y > presentY + PRESENT_PX) return undefined;
  const when = timeOnLane(scene, layout, hit.lane, y);
  return { targets: nodeTargets(scene, diagram.heads[hit.lane]!.nodes, when), x: hit.laneX, y };
}

export function headMembers({ heads }: SequenceDiagram, node: number): readonly number[] {
  return heads.find(({ nodes }) => nodes.includes(node))?.nodes ?? [node];
}

/**
 * A point is between the adjacent events of its lane. An idle, crashed or disconnected node has no events for a long
 * time, so the rows of the other lanes select the time within that interval.
 */
function timeOnLane({ columns: { t } }: Scene, { shapes, ys }: SequenceLayout, lane: number, y: number): ChangeTime {
  const rows = shapes.map(({ row }) => row);
  const isAbove = shapes.map(({ body }, k) => ys[k]! + centreY(body) <= y);
  const [above, below] = [rows.filter((_, k) => isAbove[k]), rows.filter((_, k) => !isAbove[k])];
  const previous = Math.max(-1, ...above.flatMap((row) => eventsOnLane(row, lane)));
  const following = below.flatMap((row) => eventsOnLane(row, lane)).filter((event) => event > previous);
  const nextUs = Math.min(...following.map((event) => t[event]!));
  const after = Math.max(previous, ...above.flatMap(eventsOfRow).filter((event) => t[event]! < nextUs));
  if (after >= 0) return { after };
  const all = rows.flatMap(eventsOfRow);
  return { before: all.length === 0 ? 0 : Math.min(...all) };
}

function eventsOnLane(row: Row, lane: number): readonly number[] {
  if (row.is === 'arrow') {
    if (row.to === lane && row.end === 'head') return row.events.slice(0, 1);
    return row.from === lane && row.departure === undefined ? [row.send] : [];
  }
  // A partition applies to all lanes.
  const isOnLane = row.position === lane || row.look === 'network' || row.look === 'wall';
  return isOnLane && row.look !== 'result' ? row.events : [];
}

function eventsOfRow(row: Row): readonly number[] {
  return row.is === 'arrow' && row.send >= 0 ? [row.send, ...row.events] : row.events;
}
