/** Decides whether one wall can show a network partition. Both diagrams of a story use this rule. */
import { KIND } from '../../../trace/trace';
import { laneIndexOf } from '../../structure/lane-list';
import { partitionGroups } from '../../structure/partition-groups';
import { detailIn } from '../text-frame';
import type { TextFrame } from '../text-frame';

export interface PartitionWall {
  /** 1.5 is between the lanes 1 and 2. */
  readonly position: number;
  /** The lanes that the partition names. The others reach both sides. */
  readonly lanes: readonly number[];
}

/** Returns undefined unless the two sides meet at adjacent lanes, and no message can be seen to pass between those. */
export function wallOf(frame: TextFrame, start: number): PartitionWall | undefined {
  const detail = detailIn(frame, start);
  const isOneWay = !Array.isArray(detail?.['groups']);
  if (isOneWay) return undefined;
  const groupOf = new Map<number, number>();
  for (const [group, names] of partitionGroups(detail).entries()) {
    const nodes = names.map((name) => frame.scene.columns.nodeIndex(String(name))).filter((node) => node >= 0);
    for (const node of nodes) groupOf.set(laneIndexOf(frame.lanes, node), group);
  }
  const lanes = [...groupOf.keys()].filter((lane) => lane >= 0).sort((a, b) => a - b);
  const borders = lanes.slice(0, -1).filter((lane, k) => groupOf.get(lane) !== groupOf.get(lanes[k + 1]!));
  if (borders.length !== 1 || !groupOf.has(borders[0]! + 1)) return undefined;
  const position = borders[0]! + 0.5;
  return isCrossed(frame, start, position) ? undefined : { position, lanes };
}

function isCrossed({ events, lanes, scene }: TextFrame, start: number, position: number): boolean {
  const { kind, node, partner } = scene.columns;
  const heal = partner[start]! > start ? partner[start]! : Infinity;
  const isLeft = (event: number): boolean => {
    const lane = laneIndexOf(lanes, node[event]!);
    return (lane >= 0 ? lane : lanes.order!.lanesBefore(node[event]!)) < position;
  };
  return events.some((event) => {
    const send = partner[event]!;
    const overlapsPartition = kind[event] === KIND.deliver && event > start && send >= 0 && send < heal;
    return overlapsPartition && isLeft(event) !== isLeft(send);
  });
}
