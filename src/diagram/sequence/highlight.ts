/** Maps events and highlights to the rows of a sequence diagram. */
import type { StepHighlight } from '../../trace/highlight';
import { KIND } from '../../trace/trace';
import type { Row } from '../content/sequence/rows';
import type { TextFrame } from '../content/text-frame';
import { markedEvents, messageEventsOf } from '../draw/highlighted-events';
import { isMarkerRow } from './layout/block-widths';

type Story = Pick<TextFrame, 'axis' | 'scene'>;

/** Of a row that Mermaid renders, only the events are known. */
export type EventRow = Row | { readonly is?: undefined; readonly events: readonly number[] };

export interface SequenceHighlight {
  /** Ascending. */
  readonly rows: readonly number[];
  /** The highlighted votes, which stand for their rows. */
  readonly ticks: readonly (readonly [row: number, lane: number])[];
}

/** Returns what the space-time diagram highlights too. */
export function sequenceHighlight(
  story: Story,
  rows: readonly EventRow[],
  highlight: StepHighlight,
): SequenceHighlight {
  const { votes = [], values = [] } = highlight;
  const { kind } = story.scene.columns;
  const notes = [
    ...votes.map(({ event }) => noteOf(story, rows, event, (row) => hasVotesOf(row, event))),
    ...values.map(({ event, text }) =>
      noteOf(story, rows, event, (row) => hasValue(row, text, kind[event] === KIND.clock)),
    ),
  ].filter((row) => row >= 0);
  const marked = markedEvents(story, highlight, notes.length > 0).flatMap((event) => {
    const own = rowsWith(rows, [event, ...messageEventsOf(story, event)]);
    const texts = own.filter((row) => !isMarker(rows[row]!));
    if (texts.length > 0) return texts;
    return own.length > 0 ? own : rowsOfStep(story, rows, event);
  });
  return {
    rows: [...new Set([...notes, ...marked])].sort((a, b) => a - b),
    ticks: votes.flatMap(({ event, voters }) => ticksOf(rows, event, voters)),
  };
}

export function eventsOfStep({ axis: { moments } }: Story, event: number): readonly number[] {
  return moments?.all[moments.rowAt(event)]?.events ?? [event];
}

/** Returns the rows of an event's step, or else those of the messages that it sends, or else the row before it. */
export function rowsOfStep(story: Story, rows: readonly EventRow[], step: number): number[] {
  const events = eventsOfStep(story, step);
  const own = rowsWhere(rows, ([event]) => events.includes(event!));
  if (own.length > 0) return own;
  const sent = rowsWith(rows, events);
  if (sent.length > 0) return sent;
  // The rows are not sorted by event, because an arrow may have moved up.
  const previous = Math.max(...rows.map(({ events: [event = -1] }) => (event <= step ? event : -1)));
  return rowsWhere(rows, ([event]) => event === previous).slice(-1);
}

function ticksOf(rows: readonly EventRow[], event: number, voters: readonly string[]): SequenceHighlight['ticks'] {
  const index = rows.findIndex((row) => hasVotesOf(row, event));
  const row = rows[index];
  const ticks = row?.is === 'note' ? row.votes!.ticks : [];
  return ticks.filter((tick) => tick.voters.some((name) => voters.includes(name))).map(({ lane }) => [index, lane]);
}

function hasVotesOf(row: EventRow, event: number): boolean {
  return row.is === 'note' && row.votes?.event === event;
}

function hasValue(row: EventRow, text: string | undefined, isReading: boolean): boolean {
  if (row.is !== 'note' || isReading !== (row.look === 'clock' || row.look === 'reading')) return false;
  return (
    text === undefined || [...row.paragraphs, ...row.lists.map((list) => list.text)].some((each) => each.includes(text))
  );
}

/** Returns the note with the votes or the values of an event, or -1. It follows the arrivals of its node and instant. */
function noteOf(
  { scene }: Story,
  rows: readonly EventRow[],
  event: number,
  isPreferred: (row: EventRow) => boolean,
): number {
  const { kind, node, t } = scene.columns;
  const isAtMark = (other: number): boolean => node[other] === node[event] && t[other] === t[event];
  const isOutgoing = (other: number): boolean => kind[other] === KIND.send || kind[other] === KIND.lose;
  const shown = rowsWhere(rows, (events) => isAtMark(events[0]!) && !events.every(isOutgoing));
  const hasSource = (row: EventRow): boolean => row.is === 'note' && row.sources?.some(isAtMark) === true;
  const atMark = rows.flatMap((row, k) => ((shown.includes(k) && !isMarker(row)) || hasSource(row) ? k : []));
  const preferred = atMark.filter((row) => isPreferred(rows[row]!));
  const candidates = preferred.length > 0 ? preferred : atMark;
  return candidates.findLast((row) => rows[row]!.events.includes(event)) ?? candidates.at(-1) ?? -1;
}

function isMarker(row: EventRow): boolean {
  return row.is === 'note' && isMarkerRow(row);
}

function rowsWith(rows: readonly EventRow[], wanted: readonly number[]): number[] {
  return rowsWhere(rows, (events) => events.some((event) => wanted.includes(event)));
}

/** The label of the result repeats an event of the row above it, and never matches. */
function rowsWhere(rows: readonly EventRow[], matches: (events: readonly number[]) => boolean): number[] {
  const isResult = (row: EventRow): boolean => row.is === 'note' && row.look === 'result';
  return rows.flatMap((row, k) => (row.events.length > 0 && !isResult(row) && matches(row.events) ? k : []));
}
