/**
 * Pins notes to events. Scenarios and notes files pin by rule ("the first lost Reply"), so a note follows its event
 * when the run changes. If a rule matches nothing, the author gets a warning and the note keeps a description of its
 * former location.
 */
import type { ReaderNote } from './notes-file';
import type { PinnedNote } from '../../rpc/messages';
import type { Scenario, ScenarioNote, Span } from '../../scenario/scenario';
import { hasLostLine } from '../../trace/match';
import type { EventRule } from '../../trace/match';
import type { Trace } from '../../trace/trace';
import { markdownBlocks } from '../markdown/note-blocks';
import { formatLocationHeading, formatEventRule } from './location-heading';
import type { NoteLocation, SpanEventId } from './location-heading';
import { notesOfRun } from '../../scenario/narration';
import type { ShownNote } from '../../scenario/narration';
import { findHighlight } from '../../scenario/run/highlight';
import { isTogetherReference, partName, referenceOf, relationTo, tracesOfReference } from '../../trace/file-parts';
import { findEventByKey } from '../../trace/span-report/event-keys';
import { explainedOf } from '../../trace/span-report/explained';
import { eventOfInferredLane } from '../../old-forms/inferred-lane';
import { eventOfRequestLane } from '../../old-forms/request-lanes';
import { splitPart } from './part-heading';
import { spanSuffix } from './span-heading';
import { currentLaneId } from '../../trace/lane-key';
import { eventOfNote, findNoted, findSpanEvent, keyOfId } from './span-location';

export interface PinWarning {
  /** Location of the note in the scenario text. */
  readonly span: Span;
  readonly message: string;
}

/** The content and target of a note, independent of its source file. */
export type NoteToPin = Omit<ShownNote, 'span'> & Pick<NoteLocation, 'atSpan' | 'untilSpan'>;

export type ReaderNoteToPin = Pick<ReaderNote, 'place' | 'heading'> &
  Pick<PinnedNote, 'text' | 'author' | 'date' | 'isPrivate'>;

/** Pins all notes of a scenario, in file order, with a warning for each note that matches no event. */
export function pinNotes(
  scenario: Pick<Scenario, 'notes'>,
  trace: Trace,
): { readonly notes: readonly PinnedNote[]; readonly warnings: readonly PinWarning[] } {
  const notes = notesOfRun(scenario, trace).map((note) => pinNote(note, trace));
  const warnings = scenario.notes.flatMap((note, i) => unmatched(note, notes[i]!) ?? []);
  return { notes, warnings };
}

/** Pins one note. `event` is -1 if the note is on the whole run or a lane, or if its rule matches nothing. */
export function pinNote(note: NoteToPin, trace: Trace, part?: string): PinnedNote {
  const { at, until, lane, see, text, writtenText, author, date } = note;
  const event = eventOfNote(note, trace, part);
  const last = event < 0 || until === undefined ? -1 : findNoted(trace, until, note.untilSpan, part);
  const shownLane = lane && currentLaneId(trace, lane);
  const highlight = note.highlight && findHighlight(note.highlight, trace, event, Math.max(event, last));
  const blocks = text === undefined ? undefined : markdownBlocks(text, highlight?.phrase);
  return {
    event,
    ...(last > event ? { until: last } : {}),
    ...(shownLane === undefined ? {} : { lane: shownLane }),
    ...(text === undefined || text === '' ? {} : { text }),
    ...(writtenText === undefined ? {} : { writtenText }),
    ...(blocks === undefined ? {} : { blocks }),
    ...(highlight && { highlight }),
    ...(see === undefined || see === '' ? {} : { see }),
    ...(author === undefined ? {} : { author }),
    ...(date === undefined ? {} : { date }),
    ...formerLocation(at, event, shownLane, trace),
    ...pinOf({ at, until, lane }),
  };
}

/** Pins a note of a notes file. If its event does not occur, its heading says where it was. */
export function pinReaderNote(
  { place, heading, text, author, date, isPrivate }: ReaderNoteToPin,
  trace: Trace,
): PinnedNote {
  const { caption, part } = splitPart(heading);
  const stored = relationTo(trace, part);
  const relation = stored !== 'own' && sharesSpan(trace, part, place?.atSpan) ? 'own' : stored;
  const pinned: PinnedNote = {
    ...pinNote({ ...(relation === 'own' && place), text, author, date }, trace, part),
    ...(isPrivate && { isPrivate }),
    ...(part !== undefined && { part }),
    ...(place?.atSpan !== undefined && { spans: spanSuffix(place, '') }),
    isInNotesFile: true,
  };
  if (place === undefined) return { ...pinned, was: `under “${heading}”`, pin: heading };
  if (relation !== 'own') {
    const was = part === undefined ? 'in a run without a trace ID' : `in ${partName(part)}`;
    return { ...pinned, ...pinOf(place), was, writtenAt: caption };
  }
  if (pinned.was === undefined) return pinned;
  const { lane } = place;
  const ofLane =
    lane === undefined ? undefined : (eventOfRequestLane(trace, lane) ?? eventOfInferredLane(trace, lane, part));
  if (ofLane !== undefined) return onEvent(pinned, ofLane);
  const isDetached = place.at !== undefined && hasLostLine(trace, place.at);
  return { ...pinned, ...(caption !== pinned.pin && { was: `at “${caption}”` }), ...(isDetached && { isDetached }) };
}

/** A note on a span shows in every diagram that has the span, with any other requests. */
function sharesSpan(trace: Trace, part: string | undefined, id: SpanEventId | undefined): boolean {
  if (id === undefined) return false;
  const shown = tracesOfReference(referenceOf(trace));
  if (isTogetherReference(part)) return shown.includes(id.trace) && findSpanEvent(trace, keyOfId(id)) >= 0;
  return shown.length > 1 && findEventByKey(trace, explainedOf(trace)?.explanation, keyOfId(id)) >= 0;
}

function onEvent({ was: _was, lane: _lane, ...note }: PinnedNote, event: number): PinnedNote {
  return { ...note, event };
}

/** Sorts the notes of several authors' files into the order of their discussion. Notes without a date come first. */
export function inDateOrder<Note extends { readonly date?: string | undefined }>(notes: readonly Note[]): Note[] {
  return notes.toSorted(({ date: a = '' }, { date: b = '' }) => Number(a > b) - Number(a < b));
}

/** Returns the key that, with the text, identifies a note. It does not depend on the run. */
export function pinOf(location: NoteLocation): Pick<PinnedNote, 'pin'> {
  return location.at === undefined && location.lane === undefined ? {} : { pin: formatLocationHeading(location) };
}

/** Returns a warning if the note has a rule that matched no event. */
export function unmatched(note: ScenarioNote, pinned: PinnedNote): PinWarning | undefined {
  if (note.at === undefined || pinned.event >= 0) return undefined;
  const { kind, sent, nth = sent } = note.at;
  const subject = nth === undefined || nth === 1 ? `no ${kind} event` : `no ${kind} event number ${nth}`;
  return { span: note.span, message: `${subject} of this run matches; the note applies to the whole run` };
}

function formerLocation(
  at: EventRule | undefined,
  event: number,
  lane: string | undefined,
  trace: Trace,
): { readonly was?: string } {
  if (at !== undefined && event < 0) return { was: `at ${formatEventRule({ ...at, line: undefined })}` };
  if (lane !== undefined && !trace.header.nodes.some(({ id }) => id === lane)) return { was: `on lane ${lane}` };
  return {};
}
