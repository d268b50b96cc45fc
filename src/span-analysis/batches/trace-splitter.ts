/** Splits the spans of a request into its traces. A batch is the same object for each of its requests. */
import type { Records } from '../../spans/batches/own-records';
import type { Log, Span } from '../../spans/span';

const NO_LOGS: readonly Log[] = [];

/** The returned function takes spans in which those of each trace are adjacent. */
export function createTraceSplitter(
  logsByTrace: ReadonlyMap<string | undefined, readonly Log[]>,
): (spans: readonly Span[]) => Records[] {
  const known = new Map<string, Records>();
  const recordsOf = (spans: readonly Span[]): Records => ({ spans, logs: logsByTrace.get(spans[0]!.trace) ?? NO_LOGS });
  return (spans) => {
    const traces: Records[] = [];
    for (let from = 0, to = 0; from < spans.length; from = to) {
      const { trace } = spans[from]!;
      const earlier = known.get(trace);
      while (to < spans.length && spans[to] === earlier?.spans[to - from]) to++;
      const isKnown = to - from === earlier?.spans.length && spans[to]?.trace !== trace;
      while (spans[to]?.trace === trace) to++;
      const records = isKnown ? earlier : recordsOf(to - from === spans.length ? spans : spans.slice(from, to));
      if (from > 0) known.set(trace, records);
      traces.push(records);
    }
    return traces;
  };
}
