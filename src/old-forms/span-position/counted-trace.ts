/** Builds the counted traces of one request, when a reference without a span ID first needs them. */
import { runToEnd } from '../../base/job';
import { memoize } from '../../base/structures/memoize';
import { mapSpans } from '../../formats/spans/map';
import { traceIdsOf } from '../../formats/spans/trace-part';
import type { Log, Span } from '../../spans/span';
import { createTraceBuilder } from '../../trace/builder';
import type { CountedTrace } from '../../trace/span-report/explained';
import { countedGroupsOf } from './group';
import { linkCountedSpans } from './link';

/** `traces` has the spans of each trace ID, in the order of the file. */
export function countedTracesOf(
  request: readonly Span[],
  traces: ReadonlyMap<string, readonly Span[]>,
  allLogs: readonly Log[],
): () => readonly CountedTrace[] {
  return memoize<void, CountedTrace[]>(() => countedGroupsOf(traceIdsOf(request), traces).map(countedTraceOf));

  function countedTraceOf(spans: readonly Span[]): CountedTrace {
    const ids = new Set(traceIdsOf(spans));
    const isWholeFile = ids.size === traces.size;
    const build = memoize((byService: boolean) => {
      const logs = allLogs.filter(({ trace }) => (trace === undefined ? isWholeFile : ids.has(trace)));
      const builder = createTraceBuilder({ title: '', source: 'otlp' });
      runToEnd(mapSpans(spans, builder, { logs, byService, link: linkCountedSpans, explain: { others: [] } }));
      return builder.trace;
    });
    return { traceIds: [...ids], isWholeFile, build };
  }
}
