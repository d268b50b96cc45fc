/** Selects and analyzes the traces of a file with spans. */
import type { Explanation, TimeComparison } from '../../trace/span-report/explanation';
import type { Problem } from '../../base/problem';
import type { ListedTrace } from '../../span-analysis/trace-list';
import type { Log, Span } from '../../spans/span';
import { compareWithTraces, similarTraces } from '../../span-analysis/trace-list';
import { traceIdsOf } from './trace-part';

/** The length of the abbreviated ids that Jaeger shows. */
const MIN_PREFIX = 7;

export interface SpanFile {
  /** The traces, worst first. A request and its consumers are one entry. */
  readonly traces: readonly ListedTrace[];
  readonly logs: readonly Log[];
  readonly problems: readonly Problem[];
  /** Returns what the spans of one of its traces lack. */
  readonly holesOf: (spans: readonly Span[]) => string[];
}

export interface ChosenTrace {
  /** The index of its group. */
  readonly index: number;
  readonly spans: readonly Span[];
}

/**
 * Chooses the trace of a file for each command and for the editor. `groups` are in the order of `listTraces`, so the
 * default is the worst one. `id` can be a unique prefix. Case and leading zeros do not matter.
 */
export function chooseTrace(groups: readonly (readonly Span[])[], id: string | undefined): ChosenTrace | undefined {
  if (id === undefined) return { index: 0, spans: groups[0]! };
  const wanted = id.toLowerCase();
  const ids = [...new Set(groups.flatMap(traceIdsOf))];
  const unpadded = (text: string): string => text.toLowerCase().replace(/^0+(?=.)/, '');
  const prefixed = wanted.length < MIN_PREFIX ? [] : ids.filter((trace) => trace.startsWith(wanted));
  const found =
    ids.find((trace) => unpadded(trace) === unpadded(wanted)) ?? (prefixed.length === 1 ? prefixed[0] : undefined);
  const own = groups.findIndex(([first]) => first!.trace === found);
  if (own >= 0) return { index: own, spans: groups[own]! };
  const index = groups.findIndex((spans) => spans.some(({ trace }) => trace === found));
  // A consumer has its own root only if it is taken without its request.
  return index < 0 ? undefined : { index, spans: groups[index]!.filter(({ trace }) => trace === found) };
}

/** Compares a trace with another file: with the median of the similar traces there, or else with its first trace. */
export function* compareWithFile(explanation: Explanation, { traces }: SpanFile): Generator<void, TimeComparison> {
  const similar = similarTraces(explanation.summary, traces);
  return yield* compareWithTraces(explanation, similar.length > 0 ? similar : traces.slice(0, 1));
}
