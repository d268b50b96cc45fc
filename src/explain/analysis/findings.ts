/** Builds the findings of a trace, in order of importance. */
import { SPAN_FLAG } from '../result/explanation';
import type { Finding } from '../result/explanation';
import { rankOf } from '../result/finding-kinds';
import { peerOf } from '../../formats/spans/lanes';
import { callsOf, hasSucceeded } from './calls';
import { failuresOf } from './failures';
import { duplicateDetector, lateServersOf } from './late-responses';
import type { SpanError } from '../../formats/spans/span-error';
import type { SpanGraph } from './span-graph';

const SLICE = 2_000;

export function* findingsOf(graph: SpanGraph, errorOf: (span: number) => SpanError): Generator<void, Finding[]> {
  const { texts, service, name, parent, start, end } = graph;
  const findings: Finding[] = [];
  const base = <K extends Finding['kind']>(kind: K, spans: readonly number[], ns: number) => {
    const first = spans[0]!;
    const { caller, callee } = partiesOf(graph, first);
    return { kind, service: texts[service[first]!]!, name: texts[name[first]!]!, spans, us: ns / 1000, caller, callee };
  };
  /** Adds a finding, and returns whether the slice is full. */
  const add = (finding: Finding): boolean => findings.push(finding) % SLICE === 0;

  const calls = yield* callsOf(graph);
  const hasFailure = graph.flags.some((flags) => (flags & SPAN_FLAG.failed) !== 0);
  for (const { spans, fatal } of hasFailure ? yield* failuresOf(graph, calls, errorOf) : []) {
    const ns = spans.reduce((sum, span) => sum + end[span]! - start[span]!, 0);
    const { type, message } = errorOf(spans[0]!);
    const atRoot = spans.includes(graph.root);
    if (add(Object.assign(base('failure', spans, ns), { type, message, fatal, atRoot }))) yield;
  }
  const late = hasFailure ? yield* lateServersOf(graph) : [];
  const isDuplicate = late.length === 0 ? () => false : yield* duplicateDetector(graph, calls);
  for (const span of late) {
    const caller = texts[service[parent[span]!]!]!;
    const ns = end[span]! - end[parent[span]!]!;
    if (add(Object.assign(base('late', [span], ns), { caller, twice: isDuplicate(span) }))) yield;
  }
  for (const attempts of calls.retries) {
    const [first, last] = [attempts[0]!, attempts.at(-1)!];
    const fields = { ok: hasSucceeded(graph, last), message: errorOf(first).message };
    if (add(Object.assign(base('retry', attempts, start[last]! - start[first]!), fields))) yield;
  }
  for (const { spans, coveredNs, atOnce } of calls.repeated)
    if (add(Object.assign(base('repeated', spans, coveredNs), { atOnce }))) yield;
  return findings.sort((a, b) => rankOf(a) - rankOf(b) || b.us - a.us);
}

/** Returns the two ends of a call. Other spans have neither. */
function partiesOf(graph: SpanGraph, span: number): Pick<Finding, 'caller' | 'callee'> {
  const { spans, texts, service, parent, server, flags } = graph;
  if ((flags[span]! & SPAN_FLAG.call) === 0) return {};
  const own = texts[service[span]!]!;
  if (server[span]! >= 0) return { caller: own, callee: texts[service[server[span]!]!]! };
  // Some programs record a call to a database under the database's service name.
  if (parent[span]! >= 0 && service[parent[span]!] !== service[span] && [own, undefined].includes(peerOf(spans[span]!)))
    return { caller: texts[service[parent[span]!]!]!, callee: own };
  return { caller: own, callee: peerOf(spans[span]!) };
}
