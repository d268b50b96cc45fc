/** Describes the tracks in text, for a hover on a lane and for an event in the list. */
import { listText } from '../../trace/labels/wording';
import { truncatedLine } from '../../base/wording/text';
import type { Frame } from '../frame/frame';
import { eventsBetween, timeAt } from '../layout/axis';
import { laneAt, laneHalfPx, laneX } from '../layout/lanes';
import { laneIndexOf, nodesAt } from '../structure/lane-list';
import { momentsOf } from '../structure/row-axis';
import type { Scene } from '../scene/scene';
import { TRACKS } from '../content/tracks/all';

/** Hit-test range left and right of a lane. */
const HIT_PX = 15;

/** Describes the tracks at a point of the diagram, such as `s3: leader, term 2 since 332 ms`, or returns ''. */
export function describeTracksAt(frame: Frame, x: number, y: number): string {
  const { axis, lanes, scene } = frame;
  const lane = laneAt(lanes, x);
  const offset = lane < 0 ? Infinity : x - laneX(lanes, lane);
  if (Math.abs(offset) > Math.max(HIT_PX, laneHalfPx(lanes, lane))) return '';
  // The end of a lane shows the state at a story's last row, not that at the end of the trace.
  const storyTo = momentsOf(axis)?.all.at(-1)?.to ?? Infinity;
  const to = Math.min(eventsBetween(axis, -Infinity, y).to, storyTo);
  const parts = describeTracks(scene, lane, to - 1, frame.knowledge !== undefined, { us: timeAt(axis, y), event: -1 });
  const names = nodesAt(lanes, laneIndexOf(lanes, lane)).map((node) => scene.columns.nodes[node]?.id ?? '');
  return parts.length === 0 ? '' : `${truncatedLine(listText(names), 60)}: ${parts.join('; ')}`;
}

/** Describes the tracks that change at an event or, with `all`, every track's state after it. */
export function describeTracksAfter(scene: Scene, event: number, all: boolean): readonly string[] {
  return describeTracks(
    scene,
    scene.columns.node[event]!,
    event,
    scene.seenBy !== undefined,
    { us: scene.columns.t[event]!, event },
    all,
  );
}

function describeTracks(
  scene: Scene,
  lane: number,
  upTo: number,
  inPerspective: boolean,
  now: { readonly us: number; readonly event: number },
  all = true,
): readonly string[] {
  return TRACKS.flatMap((track) => {
    if (track.hidden === true && inPerspective) return [];
    const changes = scene.tracks.of(track.id, lane);
    const k = changes.at(upTo);
    const text = k >= 0 && (all || changes.event(k) === upTo) ? track.describe(scene, changes, k, now) : '';
    return text === '' ? [] : [text];
  });
}
