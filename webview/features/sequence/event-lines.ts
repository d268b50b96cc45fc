/** Maps events and highlights to the lines of a sequence diagram. A line is a message or a note. */
import { markedEvents, messageEventsOf } from '../../../src/diagram/draw/highlighted-events';
import type { Row } from '../../../src/diagram/content/sequence/rows';
import type { SequenceResponse } from '../../../src/rpc/picture';
import { KIND } from '../../../src/trace/trace';
import { currentHighlight } from '../../store/steps/stops';
import type { Run, Store } from '../../store/store';
import type { TickRef } from './draw-signs';

type Lines = SequenceResponse['lines'];

/** Returns the ascending lines of what the space-time diagram highlights at the current step. */
export function highlightedLines(store: Store, run: Run, lines: Lines, shown: readonly Row[]): number[] {
  const { foldOf, moments, rows } = store.visible;
  const story = { scene: run, axis: { columns: run.columns, spacing: 'even', foldOf, moments, rows } } as const;
  const highlight = currentHighlight(store, run);
  const { votes = [], values = [] } = highlight;
  const notes = [
    ...votes.map(({ event }) => noteOf(run, lines, event, (line) => hasVotesOf(shown[line], event))),
    ...values.map(({ event, text }) =>
      noteOf(run, lines, event, (line) => hasValue(shown[line], text, run.columns.kind[event] === KIND.clock)),
    ),
  ].filter((line) => line >= 0);
  const marked = markedEvents(story, highlight, notes.length > 0).flatMap((event) => {
    const own = linesWith(lines, [event, ...messageEventsOf(story, event)]);
    return own.length > 0 ? own : linesOfRow(store, lines, event);
  });
  return [...new Set([...notes, ...marked])].sort((a, b) => a - b);
}

/** Returns the ticks of the voters that the current highlight names. */
export function highlightedTicks(store: Store, run: Run, shown: readonly Row[]): TickRef[] {
  return (currentHighlight(store, run).votes ?? []).flatMap(({ event, voters }) => {
    const line = shown.findIndex((row) => hasVotesOf(row, event));
    const row = shown[line];
    const ticks = row?.is === 'note' ? row.votes!.ticks : [];
    return ticks
      .filter((tick) => tick.voters.some((name) => voters.includes(name)))
      .map(({ lane }): TickRef => [line, lane]);
  });
}

function hasVotesOf(row: Row | undefined, event: number): boolean {
  return row?.is === 'note' && row.votes?.event === event;
}

function hasValue(row: Row | undefined, text: string | undefined, isReading: boolean): boolean {
  if (row?.is !== 'note' || isReading !== (row.look === 'clock' || row.look === 'reading')) return false;
  return text === undefined || row.paragraphs.some((paragraph) => paragraph.includes(text));
}

export function rowOf({ visible: { moments } }: Store, event: number): readonly number[] {
  return moments?.all[moments.rowAt(event)]?.events ?? [event];
}

/** Returns the lines of an event's row, or else those of the messages that it sends, or else the line before it. */
export function linesOfRow(store: Store, lines: Lines, step: number): number[] {
  const row = rowOf(store, step);
  const own = linesWhere(lines, ([event]) => row.includes(event!));
  if (own.length > 0) return own;
  const sent = linesWith(lines, row);
  if (sent.length > 0) return sent;
  // The lines are not sorted by event, because an arrow may have moved up.
  const previous = Math.max(...lines.map(([event = -1]) => (event <= step ? event : -1)));
  return linesWhere(lines, ([event]) => event === previous).slice(-1);
}

/** Returns the note with the votes or the values of an event, or -1. It follows the arrivals of its node and instant. */
function noteOf(
  { columns: { kind, node, t } }: Run,
  lines: Lines,
  event: number,
  isPreferred: (line: number) => boolean,
): number {
  const isAtMark = (other: number): boolean => node[other] === node[event] && t[other] === t[event];
  const isOutgoing = (other: number): boolean => kind[other] === KIND.send || kind[other] === KIND.lose;
  const atMark = linesWhere(lines, (events) => isAtMark(events[0]!) && !events.every(isOutgoing));
  const candidates = atMark.some(isPreferred) ? atMark.filter(isPreferred) : atMark;
  return candidates.findLast((line) => lines[line]!.includes(event)) ?? candidates.at(-1) ?? -1;
}

function linesWith(lines: Lines, wanted: readonly number[]): number[] {
  return linesWhere(lines, (events) => events.some((event) => wanted.includes(event)));
}

function linesWhere(lines: Lines, matches: (events: readonly number[]) => boolean): number[] {
  return lines.flatMap((events, line) => (events.length > 0 && matches(events) ? line : []));
}
