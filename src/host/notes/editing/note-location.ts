/** The location and the heading of a new note. */
import type { noteRuleFor } from '../../../notes/user/event-rule';
import { formatLocationHeading } from '../../../notes/user/location-heading';
import type { NoteLocation } from '../../../notes/user/location-heading';
import { headingWithPart } from '../../../notes/user/part-heading';
import { findNoted, spanEventIdOf } from '../../../notes/user/span-location';
import type { LoadedRun } from '../../../workspace/environment';
import { noteHeading, stepCaptions } from '../../../workspace/runs/reader-notes';
import type { NoteToWrite } from '../../../rpc/note-draft';
import { isSharedLaneName, sharedLaneName } from '../../../sharing/lane-name';
import { sharedCopy } from '../../../sharing/shared-copy';
import { authoredLinesOf } from '../../../trace/authored';
import { fileTitleOf, referenceOf, traceReference } from '../../../trace/file-parts';
import { currentLaneId, isLaneKey, laneKeyOf } from '../../../trace/lane-key';
import { explainedOf } from '../../../trace/span-report/explained';
import { shownEventCaption } from '../../../trace/story/shown-caption';
import type { Trace } from '../../../trace/trace';
import { isBundled } from '../../bundled-files';
import type { LiveRun } from '../../view/feed';
import type { View } from '../../view/views';

type NotedRun = Pick<LoadedRun, 'trace' | 'notes' | 'isSample'>;

/**
 * Converts a target to a rule-based location, which also applies to other runs. Returns undefined if it does not exist.
 */
export function locationOf(
  { trace }: Pick<LiveRun, 'trace'>,
  location: NonNullable<NoteToWrite['place']>,
  ruleFor: typeof noteRuleFor,
): NoteLocation | undefined {
  const isEvent = (event: number): boolean => Number.isInteger(event) && event >= 0 && event < trace.length;
  const at = (event: number): NoteLocation => {
    const atSpan = spanEventIdOf(trace, event);
    return { at: ruleFor(trace, event), ...(atSpan && { atSpan }) };
  };
  switch (location.on) {
    case 'whole':
      return {};
    case 'lane': {
      const { lane } = location;
      if (!trace.header.nodes.some(({ id }) => id === lane)) return undefined;
      return { lane: isSharedLaneName(lane, trace) ? lane : laneKeyOf(lane) };
    }
    case 'event':
      return isEvent(location.event) ? at(location.event) : undefined;
    case 'stretch': {
      const [from, to] =
        location.until < location.event ? [location.until, location.event] : [location.event, location.until];
      if (!isEvent(from) || !isEvent(to)) return undefined;
      if (from === to) return at(from);
      const { at: until, atSpan: untilSpan } = at(to);
      return { ...at(from), until, ...(untilSpan && { untilSpan }) };
    }
  }
}

/** Returns the title for a new notes file. The title of a recording can have a value. */
export function notesFileTitleOf(trace: Trace): string {
  return fileTitleOf(sharedCopy(trace));
}

export function headingIn({ uri, step }: View, { trace, notes }: LiveRun, location: NoteLocation): string | undefined {
  return headingOf({ trace, notes, isSample: isBundled(uri) }, location, step);
}

/** Returns the visible heading of a note, or undefined if its location says everything. */
export function headingOf(run: NotedRun, location: NoteLocation, step?: View['step']): string | undefined {
  const caption = captionOf(run, location, step);
  const ofSpan = location.atSpan && traceReference(location.atSpan.trace);
  const part = ofSpan ?? referenceOf(run.trace);
  return part === undefined ? caption : headingWithPart(caption ?? formatLocationHeading(location), part);
}

/**
 * Returns the caption of a note's step, or of a lane that is stored as a key. Outside the story, each event is a step.
 * A notes file is shared, so the caption has no quotation.
 */
function captionOf(
  { trace, notes, isSample }: NotedRun,
  location: NoteLocation,
  step: View['step'],
): string | undefined {
  const shared = sharedCopy(trace, isSample === true ? 'sample' : undefined);
  const { at, until, atSpan, untilSpan, lane } = location;
  if (lane !== undefined && isLaneKey(lane)) return `Lane ${sharedLaneName(currentLaneId(trace, lane), trace, shared)}`;
  const showsEverything = step !== undefined && step.story === undefined;
  const hasOwnSteps = explainedOf(trace) !== undefined || authoredLinesOf(trace) !== undefined;
  const captions =
    showsEverything || hasOwnSteps
      ? (event: number): string => shownEventCaption(shared, event)
      : stepCaptions(shared, notes);
  return at && noteHeading(captions, findNoted(trace, at, atSpan), until && findNoted(trace, until, untilSpan));
}
