/** Summarizes the buffered traces, ranks them worst first, and answers the queries of the lists. */
import { runToEnd } from '../base/job';
import { analyzeSpans } from '../explain/analysis/analyze';
import { summarizeTrace, worstFirst } from '../explain/analysis/trace-list';
import type { Origin, Span } from '../formats/spans/span';
import { rootOf } from '../formats/spans/trace-groups';
import type { ListQuery, ReceivedTrace, TraceChoices, TracePage, TraceTimes } from './receiving';
import type { BufferedTrace, TraceBuffer } from './trace-buffer';
import { traceStatus } from './trace-status';

interface IndexedTrace {
  readonly summary: ReceivedTrace;
  /** The spans without duplicates. */
  readonly spans: readonly Span[];
}

export interface TraceIndex {
  /** Marks the ranking as stale after the buffer has changed. */
  invalidate(): void;
  entryOf(trace: BufferedTrace): IndexedTrace;
  /** All traces that have spans, worst first. */
  ranked(): readonly IndexedTrace[];
  list(query: ListQuery): TracePage;
  /** Throws if the trace is no longer kept. */
  timesOf(trace: string): TraceTimes;
  choices(selected: BufferedTrace | undefined): TraceChoices;
}

/** Number of traces that are offered above the diagram. */
const MAX_CHOICES = 190;
/** The words by which a filter finds each status. */
const STATUS_WORDS = {
  failed: 'failed',
  late: 'late response',
  lost: 'response lost',
  retried: 'retried',
  errors: 'failed spans',
} as const;

export function createTraceIndex(buffer: TraceBuffer, origin: Origin): TraceIndex {
  /** An entry is valid while the number of buffered spans is unchanged. */
  const entries = new WeakMap<BufferedTrace, IndexedTrace & { readonly buffered: number }>();
  let ranking: readonly IndexedTrace[] | undefined;

  function entryOf(trace: BufferedTrace): IndexedTrace {
    const cached = entries.get(trace);
    if (cached?.buffered === trace.spans.length) return cached;
    const spans = uniqueSpans(trace.spans);
    const start = rootOf(spans)?.start;
    const summary = runToEnd(summarizeTrace(spans, { oneClock: true }));
    const startMs = start === undefined ? undefined : Number(origin.ns / 1000n) / 1000 + start / 1e6;
    const entry = {
      buffered: trace.spans.length,
      spans,
      summary: { ...summary, trace: trace.id, status: traceStatus(summary, spans), startMs },
    };
    entries.set(trace, entry);
    return entry;
  }

  function ranked(): readonly IndexedTrace[] {
    // The sort is stable, so the most recent trace comes first among equals.
    return (ranking ??= [...buffer.traces]
      .reverse()
      .filter(isTrace)
      .map(entryOf)
      .sort((a, b) => worstFirst(a.summary, b.summary)));
  }

  return {
    invalidate: () => (ranking = undefined),
    entryOf,
    ranked,
    list({ from, count, filter = '', newestFirst = false }) {
      const words = filter.toLowerCase().split(/\s+/).filter(Boolean);
      const all = ranked().map(({ summary }) => summary);
      const found = words.length === 0 ? all : all.filter((summary) => matches(summary, words));
      if (newestFirst) found.sort((a, b) => (b.startMs ?? 0) - (a.startMs ?? 0));
      const failed = found.filter((summary) => summary.failed).length;
      return { traces: found.slice(from, from + count), total: found.length, failed };
    },
    timesOf(trace) {
      const entry = ranked().find(({ summary }) => summary.trace === trace);
      if (entry === undefined) throw new Error('This trace was dropped to make room for newer ones.');
      const { summary, time } = runToEnd(analyzeSpans(entry.spans, { oneClock: true }));
      return { summary, time };
    },
    choices(selected) {
      const all = ranked();
      const entry = selected && entryOf(selected);
      const rank = entry === undefined ? -1 : all.indexOf(entry);
      // The neighbours of the selected trace let “Next trace” and “Previous trace” reach every trace.
      const offered = all.filter((_, i) => i < MAX_CHOICES || (rank >= 0 && Math.abs(i - rank) <= 1));
      if (entry !== undefined && rank < 0) offered.push(entry);
      return { traces: offered.map(({ summary }) => summary), shown: selected?.id, received: all.length };
    },
  };
}

/** Returns false for an entry that has only log records. */
export function isTrace({ spans }: BufferedTrace): boolean {
  return spans.length > 0;
}

/** A word matches the ID only at its beginning, because any short number occurs somewhere in many IDs. */
function matches({ trace, service, name, status }: ReceivedTrace, words: readonly string[]): boolean {
  const text = `${service} ${name} ${status === undefined ? '' : STATUS_WORDS[status]}`.toLowerCase();
  return words.every((word) => text.includes(word) || (word.length >= 4 && trace.startsWith(word)));
}

/** Removes duplicates. An exporter resends spans if its request times out. */
function uniqueSpans(spans: readonly Span[]): readonly Span[] {
  const seen = new Set<string>();
  return spans.filter(({ id, kind }) => {
    const { size } = seen;
    return seen.add(`${id} ${kind}`).size > size;
  });
}
