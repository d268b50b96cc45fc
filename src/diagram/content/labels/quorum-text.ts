/** What a story says about the rounds of a quorum. */
import type { TextFrame } from '../text-frame';
import { quorumChanges, quorumRowAt } from '../../../trace/quorums/quorum-changes';
import { momentsOf } from '../../structure/row-axis';
import { isHidden } from '../../structure/rows';
import type { Scene } from '../../scene/scene';
import type { QuorumRow } from '../../../trace/quorums/quorum-row';
import { KIND } from '../../../trace/trace';
import type { EventDetails } from '../../../trace/trace';
import type { Moment } from '../../structure/moments';
import { isDrawnByOwner } from '../../structure/shared-lanes';
import { shownSentence } from '../result/sentence';

/** Max number of later rows of a lane that are searched for one of the same round. */
const MAX_LOOKAHEAD = 16;
/** Max number of events of one row that are searched for counts. */
const MAX_ROW_EVENTS = 200;

/** The votes so far. `count` is the event that counts them, and `event` is the visible event that has the label. */
interface RunningCount {
  readonly count: number;
  readonly event: number;
  readonly text: string;
}

/** Whether a later row shows the same round. A story shows its ticks once, in its last state. */
export function isSuperseded(frame: TextFrame, event: number): boolean {
  const { axis, scene } = frame;
  const changes = scene.tracks.of(quorumChanges.id, scene.columns.node[event]!);
  const row = momentsOf(axis) === undefined ? undefined : quorumRowAt(changes, event);
  if (row?.state !== 'open') return false;
  const first = changes.at(event) + 1;
  for (let k = first; k < Math.min(changes.length, first + MAX_LOOKAHEAD); k++) {
    const later = changes.event(k);
    if (isHidden(axis.rows, later) || frame.emphasis(later) === 'fog') continue;
    if (quorumRowAt(changes, later)!.round === row.round) return true;
  }
  return false;
}

/** Compares a quorum with the previous one. Returns '' if they overlap, unless that is where a remedy takes effect. */
export function overlapText(scene: Scene, event: number, { overlap }: QuorumRow): string {
  if (overlap === undefined || scene.info.comparison !== undefined) return '';
  const { node, nodes, t } = scene.columns;
  const other = nodes[node[overlap.event]!]!.id;
  if (overlap.shared.length === 0) return `no overlap with ${other}’s quorum`;
  const sentence = shownSentence(scene);
  const isRemedy =
    sentence !== undefined &&
    sentence.kind !== 'failure' &&
    node[sentence.event] === node[event] &&
    t[sentence.event] === t[event];
  return isRemedy ? `also in ${other}’s quorum` : '';
}

/** A story hides most counts, because each would need its own step. The label belongs to the mark that caused it. */
export function runningCountsOf(frame: TextFrame): RunningCount[] {
  const { columns } = frame.scene;
  const counts: RunningCount[] = [];
  for (const row of momentsOf(frame.axis)?.all ?? [])
    for (const [node, count] of lastCountsIn(frame, row)) {
      const mark = row.events.filter((event) => columns.node[event] === node && columns.kind[event] !== KIND.lose);
      const hasFinalCount = mark.some((event) => columns.kind[event] === KIND.quorum && !isSuperseded(frame, event));
      // The label of a send would belong to its arrow.
      const owner = mark.findLast((event) => columns.kind[event] !== KIND.send);
      if (owner !== undefined && !hasFinalCount && isSuperseded(frame, count))
        counts.push({ count, event: owner, text: countText(frame.scene, count) });
    }
  return counts.filter(({ text }) => text !== '');
}

/** Returns the last count of each node in a row. */
function lastCountsIn(
  { lanes, scene: { columns } }: TextFrame,
  { from, instantTo }: Moment,
): ReadonlyMap<number, number> {
  const counts = new Map<number, number>();
  for (let event = from; event < Math.min(instantTo, from + MAX_ROW_EVENTS); event++)
    if (columns.kind[event] === KIND.quorum && !isDrawnByOwner(lanes, columns, event))
      counts.set(columns.node[event]!, event);
  return counts;
}

function countText({ details, info }: Scene, count: number): string {
  details.want(count, count + 1);
  const detail = details.get(count) as EventDetails['quorum'] | undefined;
  if (detail === undefined || detail.have === 0) return '';
  // The model's own phrases are too long for a label at each vote.
  const isRelabelled = info.header.show?.labels?.some(
    (label) => label.event === 'quorum' && label.where?.['reached'] !== true,
  );
  return (isRelabelled ? details.description(count) : undefined) ?? `${detail.have} of ${detail.of}`;
}
