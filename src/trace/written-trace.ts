/**
 * Associates a diagram whose notes describe sends and faults with its written trace, in which each note is a plain note
 * and each arrow is a send with its arrival. Links, notes and questions count the written events, so they keep their
 * line when a note gains or loses its sign.
 */
import type { Sentence } from './sentence';
import type { EventKind, Trace } from './trace';

export interface WrittenTrace {
  readonly trace: Trace;
  /** For each written event, the first shown event on its line. */
  readonly shownOf: readonly number[];
  /** For each shown event, the written event on its line. */
  readonly writtenOf: readonly number[];
  /** The verdict that a note states. */
  readonly sentence: Sentence | undefined;
}

const WRITTEN_KINDS: ReadonlySet<EventKind> = new Set(['send', 'deliver', 'lose', 'note', 'begin', 'end']);

/** Whether a written trace can have events of a kind. Only a note with a sign has any other kind. */
export function isWrittenKind(kind: EventKind): boolean {
  return WRITTEN_KINDS.has(kind);
}

export function hasNoteSigns(trace: Trace): boolean {
  return writtenFacts(trace) !== undefined;
}

export function authoredSentence(trace: Trace): Sentence | undefined {
  return writtenFacts(trace)?.sentence;
}

/** Returns the trace itself if no note has a sign. */
export function writtenTraceOf(trace: Trace): Trace {
  return writtenFacts(trace)?.trace ?? trace;
}

/** Converts an event of the written trace. -1 stays -1. */
export function shownEvent(trace: Trace, written: number): number {
  return writtenFacts(trace)?.shownOf[written] ?? written;
}

/** The inverse of `shownEvent`. The events of one note have the same result. */
export function writtenEvent(trace: Trace, shown: number): number {
  return writtenFacts(trace)?.writtenOf[shown] ?? shown;
}

function writtenFacts({ origin }: Trace): WrittenTrace | undefined {
  return origin.kind === 'story' ? origin.written : undefined;
}
