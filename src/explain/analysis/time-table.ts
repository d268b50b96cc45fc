/** The time table: the critical path summed by service and name. */
import type { ComparedTimeRow, CriticalPath, TimeRow } from '../result/explanation';
import { sortSpans } from './sort-spans';
import { inRanges } from '../../base/job';
import { nameKey } from './span-graph';
import type { SpanGraph } from './span-graph';

/** Returns the rows, largest first. `path` is in nanoseconds. */
export function* timeTableOf(graph: SpanGraph, path: CriticalPath): Generator<void, TimeRow[]> {
  const { texts, service, name, server } = graph;
  const ownNs = new Float64Array(service.length);
  const rowOf = new Map<number, number>();
  const totals: number[] = [];
  /** The largest contributor to each row. */
  const largest: number[] = [];
  const addSegment = (n: number): void => {
    const span = path.span[n]!;
    const ns = path.end[n]! - path.start[n]!;
    ownNs[span]! += ns;
    const key = nameKey(graph, span);
    let row = rowOf.get(key);
    if (row === undefined) {
      rowOf.set(key, (row = totals.push(0) - 1));
      largest.push(span);
    }
    totals[row]! += ns;
    if (ownNs[span]! > ownNs[largest[row]!]!) largest[row] = span;
  };
  yield* inRanges(path.length, (from, to) => {
    for (let n = from; n < to; n++) addSegment(n);
  });
  const rows = yield* sortSpans([...totals.keys()], (row) => -totals[row]!);
  return rows.map((row) => {
    const span = largest[row]!;
    const entry = { service: texts[service[span]!]!, name: texts[name[span]!]!, us: totals[row]! / 1000, span };
    return server[span]! < 0 ? entry : { ...entry, transitTo: texts[service[server[span]!]!]! };
  });
}

/** Joins two time tables by service and name, largest difference first. */
export function subtractTimeTables(time: readonly TimeRow[], other: readonly TimeRow[]): ComparedTimeRow[] {
  const keyOf = ({ service, name }: TimeRow): string => `${service.length} ${service}${name}`;
  const rows = new Map(
    time.map((row) => [keyOf(row), { service: row.service, name: row.name, us: row.us, otherUs: 0 }]),
  );
  for (const row of other) {
    const { service, name, us: otherUs } = row;
    rows.set(keyOf(row), { service, name, us: rows.get(keyOf(row))?.us ?? 0, otherUs });
  }
  return [...rows.values()].sort((a, b) => Math.abs(b.us - b.otherUs) - Math.abs(a.us - a.otherUs));
}
