/** The notes across all lanes: partitions, heals and long waits. */
import { partitionDuration, partitionText } from '../../labels/partition-text';
import type { WholePeriod } from '../../periods';
import { detailIn } from '../../text-frame';
import type { TextFrame } from '../../text-frame';
import { statedWaits, waitLabel } from '../../waits';
import { markText } from '../../../../trace/labels/mark-text';
import { KIND } from '../../../../trace/trace';
import { NO_LANE } from '../order/constraints';
import type { Entry, Point } from '../order/constraints';
import { NO_EVENT, placeOfEvent } from '../order/places';
import type { Place } from '../order/places';

/** A note takes more space than the story's break, so outside a pause or a lease only a wait of this share has one. */
const MIN_WAIT_SHARE = 1 / 3;
/** The distance in rows by which a band precedes the row after it. All else between two rows follows the band. */
const BAND_LEAD = 0.9;

export function networkNotes(frame: TextFrame): Entry[] {
  const { events, scene } = frame;
  const partitions = events.filter((event) => scene.columns.kind[event] === KIND.partition);
  const heals = events.filter((event) => scene.columns.kind[event] === KIND.heal);
  const noteAt = (event: number, text: string): Entry =>
    sharedNote('network', placeOfEvent(frame, event, 'note'), text);
  // With several partitions, a heal names the one that it ends.
  const healText = (event: number): string =>
    markText('heal', '', partitions.length > 1 ? detailIn(frame, event) : undefined);
  return [
    ...partitions.map((event) => noteAt(event, partitionText(detailIn(frame, event), partitionDuration(scene, event)))),
    ...heals.map((event) => noteAt(event, healText(event))),
  ];
}

export function waitNotes({ axis, from, scene, to }: TextFrame, periods: readonly WholePeriod[]): Entry[] {
  const minUs = MIN_WAIT_SHARE * (scene.columns.t[to - 1]! - scene.columns.t[from]!);
  const blocks = periods.map((whole) => ({ ...whole, kind: whole.period.kind }));
  /** The story of a span trace omits only the messages that a loop repeats. Their time is no wait. */
  const followsRepeats = (row: number): boolean => {
    const [before, after] = [axis.moments!.all[row - 1]!.events.at(-1)!, axis.moments!.all[row]!.events[0]!];
    return scene.explanation !== undefined && scene.columns.kind.subarray(before + 1, after).includes(KIND.send);
  };
  return statedWaits(scene, axis, blocks).flatMap(({ isBand, row, us }) => {
    if ((us < minUs && !isBand) || followsRepeats(row)) return [];
    // A lease that expires during the wait must not seem to expire at once.
    return [sharedNote('gap', { at: isBand ? row - BAND_LEAD : row, event: NO_EVENT, phase: 'wait' }, waitLabel(us))];
  });
}

function sharedNote(role: Point['role'], place: Place, text: string): Entry {
  const events = place.event === NO_EVENT ? [] : [place.event];
  return {
    statement: { is: 'note', lane: 'all', at: place.at, events, paragraphs: [text] },
    place,
    point: { role, place, lane: NO_LANE },
  };
}
