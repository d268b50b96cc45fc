/** Finds the server spans that succeeded after their caller had given up. */
import { SPAN_FLAG, SPAN_ROLE } from '../result/explanation';
import { textOf } from '../../formats/spans/attributes';
import { outcomeOf } from '../../formats/spans/outcome';
import { hasSucceeded } from './calls';
import type { Calls } from './calls';
import { SLICE } from '../../base/job';
import { TOLERANCE_NS, nameKey } from './span-graph';
import type { SpanGraph } from './span-graph';

/** Returns the late server spans, and sets the flag `late` in the graph. */
export function* lateServersOf(graph: SpanGraph): Generator<void, number[]> {
  const { spans, parent, flags, end } = graph;
  const late: number[] = [];
  /** Whether each failed caller lacks a response. One client span may have many server spans. */
  const unanswered = new Map<number, boolean>();
  for (let i = 0; i < spans.length; i++) {
    if (i % SLICE === SLICE - 1) yield;
    const caller = parent[i]!;
    if (!isSuccessfulServer(graph, i)) continue;
    if ((flags[caller]! & (SPAN_FLAG.failed | SPAN_FLAG.noEnd)) !== SPAN_FLAG.failed) continue;
    if (end[i]! - end[caller]! <= TOLERANCE_NS) continue;
    if (!unanswered.has(caller)) unanswered.set(caller, outcomeOf(spans[caller]!) !== 'answered');
    if (unanswered.get(caller) === false) continue;
    flags[i]! |= SPAN_FLAG.late;
    late.push(i);
  }
  return late;
}

/** Returns a function that says whether the server of another attempt of a server span's call also succeeded. */
export function* duplicateDetector(graph: SpanGraph, calls: Calls): Generator<void, (server: number) => boolean> {
  const { spans, order, parent, role, flags, service } = graph;
  /** The call that each span belongs to. A library's call may wrap one client span per attempt. */
  const callOf = new Int32Array(order.length);
  const keyOf = (server: number): string => {
    const caller = parent[server]!;
    const call = callOf[caller]!;
    const request = calls.retries[calls.retryOf[call]!]?.[0] ?? call;
    const url = call === caller ? '' : (textOf(spans[caller]!.attributes, 'url.full') ?? '');
    return `${request} ${nameKey(graph, server)} ${url}`;
  };
  const successes = new Map<string, number>();
  for (let n = 0; n < order.length; n++) {
    if (n % SLICE === SLICE - 1) yield;
    const i = order[n]!;
    const isWrapped = role[i] === SPAN_ROLE.client && (flags[i]! & SPAN_FLAG.call) === 0;
    callOf[i] = isWrapped && service[parent[i]!] === service[i] ? callOf[parent[i]!]! : i;
    // The server spans under an internal span are separate requests, not attempts.
    if (isSuccessfulServer(graph, i) && role[parent[i]!] === SPAN_ROLE.client)
      successes.set(keyOf(i), (successes.get(keyOf(i)) ?? 0) + 1);
  }
  return (server) => (successes.get(keyOf(server)) ?? 0) > 1;
}

/** Returns whether a span is a server span that succeeded and whose parent is its caller. */
function isSuccessfulServer(graph: SpanGraph, span: number): boolean {
  const { parent, role, service } = graph;
  const caller = parent[span]!;
  if (role[span] !== SPAN_ROLE.server || caller < 0 || !hasSucceeded(graph, span)) return false;
  return (
    role[caller] === SPAN_ROLE.client || (role[caller] === SPAN_ROLE.internal && service[caller] !== service[span])
  );
}
