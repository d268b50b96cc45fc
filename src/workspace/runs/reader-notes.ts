/**
 * Pins readers' notes to the steps of a run, for the editor and for exports. A rule such as “the second send of Write”
 * can match another action after the run has changed, so the heading of a note is compared with its step's caption.
 */
import { memoize } from '../../base/structures/memoize';
import { findCountedEvent, fitsOtherDiagram, onlyCountsEvents } from '../../old-forms/counted-event';
import type { CaptionFilter } from '../../old-forms/counted-event';
import { formatEventRule, parseLocationHeading } from '../../notes/user/location-heading';
import { inDateOrder, pinOf, pinReaderNote } from '../../notes/user/pins';
import type { ReaderNoteToPin } from '../../notes/user/pins';
import type { PinnedNote } from '../../rpc/messages';
import { sharedCopy } from '../../sharing/shared-copy';
import { diagramOriginOf } from '../../trace/authored-diagram';
import { relationTo } from '../../trace/file-parts';
import { eventCaption } from '../../trace/labels/caption';
import { fitsItsPosition } from '../../trace/lines/source-lines';
import { matches } from '../../trace/match';
import { writtenTraceOf } from '../../trace/written-trace';
import { explainedOf } from '../../trace/span-report/explained';
import type { Trace } from '../../trace/trace';
import { stepsOf } from '../../why/steps';
import type { Steps } from '../../why/steps';
import { shownEventCaption } from '../../trace/story/shown-caption';
import { splitPart } from '../../notes/user/part-heading';
import { isRecording } from '../../trace/origin';

export type Captions = (event: number) => string;

/** The story of a longer run takes too long to compute at each edit of a note. */
const MAX_STORY_EVENTS = 50_000;
const MAX_COMPARED_EVENTS = 500;

/** Returns the caption of the step that shows an event, or of the event itself if the story omits it. */
export function stepCaptions(trace: Trace, runNotes: readonly PinnedNote[]): Captions {
  const noted = runNotes.flatMap(({ event, isInNotesFile }) => (isInNotesFile ? [] : event));
  let steps: Steps | undefined;
  return (event) => {
    if (trace.length <= MAX_STORY_EVENTS) steps ??= stepsOf(trace, noted);
    const step = steps?.isShown(event) === true ? steps.stepOf(event) : undefined;
    return step === undefined || steps!.foldOf(step) ? eventCaption(trace, event) : steps!.captionOf(step);
  };
}

/** Returns the heading of a note on one event, or on the events up to `until`. */
export function noteHeading(captions: Captions, event: number, until?: number): string {
  return until === undefined ? captions(event) : `${captions(event)} … ${captions(until)}`;
}

/** Returns the notes in order of date. `runNotes` are the notes of the scenario, on which its captions depend. */
export function pinReaderNotes(
  notes: readonly ReaderNoteToPin[],
  trace: Trace,
  runNotes: readonly PinnedNote[],
): PinnedNote[] {
  const wordingsOf = memoize((each: Trace) => wordings(each, runNotes));
  return inDateOrder(notes).map((note) => {
    const { at, atSpan } = note.place ?? {};
    if (at === undefined) return pinReaderNote(note, trace);
    if (at.line !== undefined) return pinIdentifiedNote(note, trace);
    const { caption, part } = splitPart(note.heading);
    const heading = caption === '' || parseLocationHeading(caption).ok ? undefined : caption;
    if (onlyCountsEvents(trace, at) && relationTo(trace, part) === 'own')
      return pinOlderNote(note, heading, trace, wordingsOf);
    const pinned = pinReaderNote(note, trace);
    if (pinned.event < 0 || heading === undefined || atSpan !== undefined) return pinned;
    const hasHeading = (event: number): boolean =>
      wordingsOf(trace).some(
        (captions) => comparable(noteHeading(captions, event, pinned.until)) === comparable(heading),
      );
    if (hasHeading(pinned.event)) return pinned;
    // The rule of these kinds only counts events, so the heading identifies the action better.
    const isCounted =
      explainedOf(trace) === undefined && note.place!.until === undefined && ['state', 'note'].includes(at.kind);
    const similar = isCounted ? matches(trace, at) : [];
    const same = similar.length <= MAX_COMPARED_EVENTS ? similar.filter(hasHeading) : [];
    return same.length === 1 ? { ...pinned, event: same[0]! } : { ...pinned, writtenAt: heading };
  });
}

/** Rewording several requests looks like replacing their exchanges, so the reader must confirm an unchanged reply. */
function pinIdentifiedNote(note: ReaderNoteToPin, trace: Trace): PinnedNote {
  const pinned = pinReaderNote(note, trace);
  const { line, ...rule } = note.place!.at!;
  const mayBeInPlace = pinned.isDetached === true && note.place!.until === undefined;
  if (!mayBeInPlace || !fitsItsPosition(writtenTraceOf(trace), line!)) return pinned;
  const { event, count, rank } = findCountedEvent(trace, rule);
  return event < 0 ? pinned : { ...pinned, likely: { event, count, rank } };
}

/** A note without a line identity is at a step only if exactly one line fits. Otherwise it has a likely step. */
function pinOlderNote(
  note: ReaderNoteToPin,
  heading: string | undefined,
  trace: Trace,
  wordingsOf: (trace: Trace) => readonly Captions[],
): PinnedNote {
  const { at, until } = note.place!;
  const captions = heading === undefined ? [] : until === undefined ? [heading] : heading.split(' … ');
  const [ofFirst, ofLast] = captions.length > 2 ? [] : captions.map((caption) => captionFilter(caption, wordingsOf));
  const { event, isCertain, count, rank } = findCountedEvent(trace, at!, ofFirst);
  const last = until && findCountedEvent(trace, until, ofLast);
  const mayBeElsewhere = splitPart(note.heading).part === undefined && fitsOtherDiagram(trace, at!, ofFirst);
  const events = { event, ...(event >= 0 && last !== undefined && last.event > event && { until: last.event }) };
  const content = {
    ...pinReaderNote({ ...note, place: {} }, trace),
    ...pinOf(note.place!),
    ...(diagramOriginOf(trace) !== undefined && { heading: note.heading }),
  };
  const isConfirmed = isCertain && !mayBeElsewhere && (events.until === undefined || last!.isCertain);
  if (isConfirmed && event >= 0) {
    const isCaption =
      heading === undefined ||
      until !== undefined ||
      captionFilter(heading, wordingsOf)(trace, [event], event).length > 0;
    return { ...content, ...events, ...(!isCaption && { writtenAt: heading }) };
  }
  return {
    ...content,
    was: heading === undefined ? `at ${formatEventRule(at!)}` : `at “${heading}”`,
    ...(event >= 0 ? { likely: { ...events, count, rank } } : !isCertain && { isDetached: true }),
  };
}

function captionFilter(caption: string, wordingsOf: (trace: Trace) => readonly Captions[]): CaptionFilter {
  const wanted = comparable(caption);
  return (trace, events, counted) => {
    // An older heading on a log has “?” in place of each value.
    const parts = isRecording(trace.header) ? wanted.split('?') : [wanted];
    const fits = (captions: Captions, event: number): boolean => event < 0 || hasParts(captions(event), parts);
    // One wording has produced the caption, and the others take long on a large log.
    const used = counted < 0 ? undefined : wordingsOf(trace).find((captions) => fits(captions, counted));
    return events.filter((event) => (used ? [used] : wordingsOf(trace)).some((captions) => fits(captions, event)));
  };
}

/** Whether a text consists of the parts, with any text between them. */
function hasParts(text: string, [first = '', ...others]: readonly string[]): boolean {
  const last = others.pop();
  if (last === undefined) return text === first;
  if (!text.startsWith(first)) return false;
  let end = first.length;
  for (const part of others) {
    const start = text.indexOf(part, end);
    if (start < 0) return false;
    end = start + part.length;
  }
  return text.slice(end).endsWith(last);
}

/** Returns each wording that a heading can have, in its comparable form. */
function wordings(trace: Trace, runNotes: readonly PinnedNote[]): Captions[] {
  const all: Captions[] = [
    (event) => eventCaption(trace, event),
    (event) => shownEventCaption(trace, event),
    stepCaptions(trace, runNotes),
    ...(isRecording(trace.header) ? sharedWordings(trace) : []),
  ];
  return all.map((captions) => memoize((event: number) => comparable(captions(event))));
}

/** The heading of a note on a recording comes from its shared copy, which is made only if a heading needs it. */
function sharedWordings(trace: Trace): Captions[] {
  let steps: Captions | undefined;
  return [
    (event) => shownEventCaption(sharedCopy(trace), event),
    (event) => (steps ??= stepCaptions(sharedCopy(trace), []))(event),
  ];
}

/** A caption is the same as a sentence and as a clause, and with or without the slash that marks a line break. */
function comparable(caption: string): string {
  return caption.toLowerCase().replace(/\.(?= |$)| \/ |[\s\p{Cf}]/gu, '');
}
