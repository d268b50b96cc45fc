/**
 * The data model of exported annotated runs: for each run, its diagrams, the user's notes with their locations, and
 * references to the chapter notes. markdown.ts renders it.
 */
import { bylineOf } from '../../base/wording/byline';
import { lineClause } from '../../base/wording/note-location';
import type { Block, PinnedNote } from '../../rpc/messages';
import type { Trace } from '../../trace/trace';
import { captionOf } from '../user/copied';

export interface StudyNote {
  /** Location label: `#14, 35 ms: alice never gets Reply from shop`, `Lane shop`, or `Whole run`. */
  readonly where: string;
  /** The author, the date and a differing stored heading, or '' for an unsigned note of the scenario. */
  readonly by: string;
  readonly blocks: readonly Block[];
  /** Title of the related section of the chapter notes, or ''. */
  readonly see: string;
  /** The event that the note is pinned to, or -1 for a lane or the whole run. */
  readonly event: number;
}

export interface StudyRun {
  readonly title: string;
  /** Display name of the run's file. */
  readonly file: string;
  /** The scenario's description, if any. */
  readonly about?: string;
  /** The terms that the run shows. */
  readonly topics: readonly string[];
  /** Notes on the whole run and on lanes come first, followed by the others in event order. */
  readonly notes: readonly StudyNote[];
  readonly pictures: readonly StudyPicture[];
}

/** A diagram of part of the run. */
export interface StudyPicture {
  /** The first and last event, inclusive. */
  readonly from: number;
  readonly to: number;
  /** The highlighted event, or -1. */
  readonly step: number;
  /** Index of the note that the diagram belongs to, or -1 if it belongs to the run. */
  readonly note: number;
  readonly words: string;
  /** The relative path of the image. */
  readonly address: string;
}

export interface Study {
  readonly title: string;
  readonly runs: readonly StudyRun[];
}

/** Maximum number of events that are legible in one printed diagram. A longer run gets one diagram per note. */
const MAX_EVENTS_PER_DIAGRAM = 40;
/** Number of events shown before and after the highlighted one. Two diagrams fit on a page, and one on a slide. */
const CONTEXT_EVENTS = { document: 7, slide: 9 } as const;
/** The same limits for a story, in rows. */
const MAX_STORY_ROWS = 24;
const CONTEXT_ROWS = 5;

/** The rows of a story, at least one: each with its range of events (`to` is exclusive) and the visible ones. */
type StoryRows = readonly { readonly from: number; readonly to: number; readonly events: readonly number[] }[];

/**
 * Converts pinned notes for export. `seeTitle` returns the title of a `chapter/page#heading`, or '' if it is unknown.
 * `captions` returns the caption of an event's step.
 */
export function studyNotes(
  trace: Trace,
  notes: readonly PinnedNote[],
  seeTitle: (see: string) => string,
  captions?: (event: number) => string,
): StudyNote[] {
  return notes
    .filter(({ text }) => text !== undefined)
    .map((note) => ({
      where: locationLabel(note, (event) => captionOf(trace, event, captions?.(event))),
      by: [bylineOf(note), note.date, note.writtenAt && `written at “${note.writtenAt}”`]
        .filter((each) => each !== undefined)
        .join(', '),
      blocks: note.blocks ?? [{ kind: 'paragraph' as const, inline: [{ kind: 'text' as const, text: note.text! }] }],
      see: note.see === undefined ? '' : seeTitle(note.see),
      event: note.event,
    }))
    .sort((a, b) => a.event - b.event);
}

/** Whether the document has one run with the same title, which then need not be repeated. */
export function isSingleRunStudy({ title, runs }: Study): boolean {
  return runs.length === 1 && runs[0]!.title === title;
}

/**
 * Plans the diagrams of a document: the whole run if it is short, otherwise the context of each note or the start of
 * the run.
 */
export function documentPictures(
  trace: Trace,
  notes: readonly StudyNote[],
  story?: StoryRows,
): Omit<StudyPicture, 'address'>[] {
  if (trace.length === 0) return [];
  const firstRows = story?.slice(0, MAX_STORY_ROWS);
  if (story === undefined ? trace.length <= MAX_EVENTS_PER_DIAGRAM : story.length <= MAX_STORY_ROWS)
    return [{ from: 0, to: trace.length - 1, step: -1, note: -1, words: 'The whole run' }];
  // Notes on the same event or with the same heading share the diagram above the first of them.
  const perNote = notes.flatMap(({ event, where }, note) =>
    event < 0 || notes[note - 1]?.event === event || notes.findIndex((each) => each.where === where) < note
      ? []
      : [{ ...rangeAround(trace, event, CONTEXT_EVENTS.document, story), step: event, note, words: where }],
  );
  return perNote.length > 0
    ? perNote
    : [
        {
          from: 0,
          to: (firstRows?.at(-1)!.to ?? MAX_EVENTS_PER_DIAGRAM) - 1,
          step: -1,
          note: -1,
          words:
            story === undefined
              ? `The first ${MAX_EVENTS_PER_DIAGRAM} of ${trace.length} events`
              : `The first ${MAX_STORY_ROWS} of ${story.length} steps`,
        },
      ];
}

/** Plans one diagram per slide: the start of the run, each note at its event, and the end. */
export function slidePictures(
  trace: Trace,
  notes: readonly StudyNote[],
  story?: StoryRows,
): Omit<StudyPicture, 'address'>[] {
  if (trace.length === 0) return [];
  const [first, last] = [story?.[0]?.events[0] ?? 0, story?.at(-1)?.events.at(-1) ?? trace.length - 1];
  const steps = notes.flatMap(({ event, where }, note) =>
    event < 0 ? [] : [{ ...rangeAround(trace, event, CONTEXT_EVENTS.slide, story), step: event, note, words: where }],
  );
  return [
    { ...rangeAround(trace, first, CONTEXT_EVENTS.slide, story), step: first, note: -1, words: 'The beginning' },
    ...steps,
    ...(steps.at(-1)?.step === last
      ? []
      : [
          {
            ...rangeAround(trace, last, CONTEXT_EVENTS.slide, story),
            step: last,
            note: -1,
            words: `The end. ${captionOf(trace, last)}`,
          },
        ]),
  ];
}

/** Returns the range of `radius` events on each side of an event or, in a story, of `CONTEXT_ROWS` rows. */
function rangeAround(
  trace: Trace,
  event: number,
  radius: number,
  story: StoryRows | undefined,
): { readonly from: number; readonly to: number } {
  if (story !== undefined) {
    const row = story.filter(({ to }) => to <= event).length;
    const start = Math.max(0, Math.min(row - CONTEXT_ROWS, story.length - 1 - 2 * CONTEXT_ROWS));
    return { from: story[start]!.from, to: story[Math.min(story.length - 1, start + 2 * CONTEXT_ROWS)]!.to - 1 };
  }
  const from = Math.max(0, Math.min(event - radius, trace.length - 1 - 2 * radius));
  return { from, to: Math.min(trace.length - 1, from + 2 * radius) };
}

function locationLabel(note: PinnedNote, labelOf: (event: number) => string): string {
  const { event, until, lane, was } = note;
  const clause = lineClause(note) ?? 'which does not happen in this run';
  if (was !== undefined) return `${was.charAt(0).toUpperCase()}${was.slice(1)}, ${clause}`;
  if (lane !== undefined) return `Lifeline ${lane}`;
  if (event < 0) return 'Whole run';
  return `${labelOf(event)}${until === undefined ? '' : ` (up to ${labelOf(until)})`}`;
}
