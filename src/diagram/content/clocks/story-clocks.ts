/**
 * The logical clocks of a story, which a reader can compute from its picture: each lane is a process, each mark is one
 * event, and each arrow is a message. The clocks in src/trace/clocks count every event instead, including hidden ones.
 */
import { isProcessEvent } from '../../../trace/causality';
import { INITIAL_TIME, afterEvent, afterReceive, compareHybrid } from '../../../trace/clocks/hybrid';
import type { HybridReading } from '../../../trace/clocks/hybrid';
import type { Readings } from '../../../trace/clocks/labels';
import type { VectorReading } from '../../../trace/clocks/vector';
import type { WallClocks } from '../../../trace/clocks/wall';
import { KIND } from '../../../trace/trace';
import type { Columns, Trace } from '../../../trace/trace';
import { laneIndexOf, nodeAt } from '../../structure/lane-list';
import type { LaneList } from '../../structure/lane-list';
import type { Moments } from '../../structure/moments';
import { STATUS_KINDS } from '../../scene/node-status';

export interface StoryClocks extends Readings {
  hybrid(event: number): HybridReading | undefined;
}

/** Marks refer to each other by index. */
interface Mark {
  readonly node: number;
  /** The last event of the mark. */
  event: number;
  /** The previous mark of the lane, or -1. */
  readonly previous: number;
  /** The marks whose arrows end here. */
  readonly senders: number[];
}

/** The events of a log with vector clocks are derived from those clocks, so its story must not count differently. */
export function suppliesClocks({ source }: Trace['header']): boolean {
  return source === 'shiviz';
}

/** Each clock is computed on first use. `wallsOf` returns undefined while the wall clocks are not loaded. */
export function storyClocks(
  columns: Columns,
  moments: Moments,
  lanes: LaneList,
  wallsOf: () => WallClocks | undefined,
): StoryClocks {
  const { marks, markOf } = marksOf(columns, moments, lanes);
  const active = [...new Set(marks.map(({ node }) => node))].sort((a, b) => a - b);
  let lamports: readonly number[] | undefined;
  let vectors: readonly Uint16Array[] | undefined;
  let hybrids: readonly HybridReading[] | undefined;
  return {
    vectorNodes: Array.from({ length: lanes.count }, (_, index) => nodeAt(lanes, index)),
    lamport: (event) => (lamports ??= lamportsOf(marks))[markOf(event)],
    vector,
    vectorSize(event) {
      const reading = vector(event);
      return reading && { own: reading.get(marks[markOf(event)]!.node)!, others: reading.size - 1 };
    },
    hybrid(event) {
      if (hybrids === undefined) {
        const walls = wallsOf();
        hybrids = walls && hybridsOf(marks, columns, walls);
      }
      return hybrids?.[markOf(event)];
    },
  };

  function vector(event: number): VectorReading | undefined {
    const counts = (vectors ??= vectorsOf(marks, active))[markOf(event)];
    return counts && new Map(active.flatMap((node, k) => (counts[k] === 0 ? [] : [[node, counts[k]!]])));
  }
}

/**
 * `markOf` returns -1 for an event without a mark, such as a crash or a pause, which is the edge of a block. The nodes of
 * a shared lane have the marks of its owner.
 */
function marksOf(
  { kind, node, partner }: Columns,
  moments: Moments,
  lanes: LaneList,
): { readonly marks: readonly Mark[]; readonly markOf: (event: number) => number } {
  const marks: Mark[] = [];
  const byEvent = new Map<number, number>();
  const latest = new Map<number, number>();
  const laneOf = (event: number): number => laneIndexOf(lanes, node[event]!);
  const isOfOwner = (event: number): boolean => nodeAt(lanes, laneOf(event)) === node[event];
  for (const row of moments.all) {
    const events = row.events.filter((event) => isProcessEvent(kind[event]!) && laneOf(event) >= 0);
    const inRow = new Map<number, number>();
    for (const event of events.filter((each) => isOfOwner(each) && !STATUS_KINDS.has(kind[each]!))) {
      const [lane, send] = [laneOf(event), partner[event]!];
      if (!inRow.has(lane)) {
        inRow.set(lane, marks.length);
        marks.push({ node: node[event]!, event, previous: latest.get(lane) ?? -1, senders: [] });
        latest.set(lane, marks.length - 1);
      }
      const mark = marks[inRow.get(lane)!]!;
      mark.event = event;
      if (kind[event] === KIND.deliver && byEvent.has(send) && isOfOwner(send)) mark.senders.push(byEvent.get(send)!);
    }
    for (const event of events) byEvent.set(event, inRow.get(laneOf(event)) ?? -1);
  }
  return { marks, markOf: (event) => byEvent.get(event) ?? -1 };
}

function lamportsOf(marks: readonly Mark[]): number[] {
  const counts: number[] = [];
  for (const { previous, senders } of marks)
    counts.push(1 + Math.max(counts[previous] ?? 0, ...senders.map((sender) => counts[sender]!)));
  return counts;
}

/** Each vector has one entry for each of `nodes`. 16 bits suffice, because of `MAX_MOMENT_EVENTS`. */
function vectorsOf(marks: readonly Mark[], nodes: readonly number[]): Uint16Array[] {
  const vectors: Uint16Array[] = [];
  for (const { node, previous, senders } of marks) {
    const vector = vectors[previous]?.slice() ?? new Uint16Array(nodes.length);
    for (const sender of senders) vectors[sender]!.forEach((count, k) => (vector[k] = Math.max(vector[k]!, count)));
    vector[nodes.indexOf(node)]!++;
    vectors.push(vector);
  }
  return vectors;
}

function hybridsOf(marks: readonly Mark[], { t }: Columns, walls: WallClocks): HybridReading[] {
  const readings: HybridReading[] = [];
  for (const { node, event, previous, senders } of marks) {
    const before = readings[previous] ?? INITIAL_TIME;
    const received = senders
      .map((sender) => readings[sender]!)
      .sort(compareHybrid)
      .at(-1);
    const pt = walls.at(node, event, t[event]!);
    readings.push({ ...(received === undefined ? afterEvent(before, pt) : afterReceive(before, received, pt)), pt });
  }
  return readings;
}
