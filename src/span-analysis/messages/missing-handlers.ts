/**
 * A consumer that is killed exports its finished calls, but not its own span. The calls with one missing parent form one
 * handler. No span names its message, so it gets one only if a recorded handler of its service makes the same calls, and
 * only one message fits.
 */
import { addTo } from '../../base/structures/collections';
import { isSameProcess } from '../../spans/span';
import { SPAN_FLAG } from '../../trace/span-report/explanation';
import { SPAN_LIMITS } from '../../trace/span-report/limits';
import { TOLERANCE_NS, hasFlag, isExecution, nameKey, spansWith } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';
import type { MessageSpans } from './identity';
import type { Receipt } from './receipts';
import { consumerKey } from './identity';

export interface MissingHandler extends Receipt {
  readonly orphans: readonly number[];
  /** A recorded span of the same handler. */
  readonly sameHandler: number;
}

/** Nearly every handler has such spans. */
const UNSPECIFIC = SPAN_FLAG.poolWait | SPAN_FLAG.setup;

export function findMissingHandlers(
  graph: SpanGraph,
  messages: readonly MessageSpans[],
): Map<MessageSpans, MissingHandler[]> {
  const { spans, start, end } = graph;
  const found = new Map<MessageSpans, MissingHandler[]>();
  const handlers = orphansByParent(graph);
  if (handlers.length === 0) return found;
  const executions = Array.from(graph.sequence).filter((span) => isExecution(graph, span));
  if (handlers.length * (messages.length + executions.length) > SPAN_LIMITS.orphanPairs) {
    graph.limits.add('orphanPairs');
    return found;
  }
  const workOf = workByScope(graph);
  const recorded = messages.flatMap(({ receipts }) => receipts.filter(({ isPoll }) => !isPoll));
  for (const orphans of handlers) {
    const first = orphans[0]!;
    const example = mostAlike(orphans);
    if (example === undefined) continue;
    const message = onlyMessage(first, example);
    if (message === undefined) continue;
    const sameHandler = example.span;
    const [publish = -1, other] = publishesBefore(message, first);
    const known = found.get(message)?.at(-1);
    // A span between the handler and its calls is lost with it, so one run can have several missing parents.
    if (known !== undefined && isSameRun(known.orphans, orphans))
      found.get(message)!.splice(-1, 1, { ...known, orphans: [...known.orphans, ...orphans].sort(byStart) });
    else {
      const receipt = { publish: other === undefined ? publish : -1, isLinked: false, facts: undefined };
      addTo(found, message, { ...receipt, span: first, orphans, sameHandler, batchSize: 1, isPoll: false });
    }
  }
  return found;

  function byStart(a: number, b: number): number {
    return start[a]! - start[b]!;
  }

  function isSpecific(span: number): boolean {
    return !hasFlag(graph, span, UNSPECIFIC);
  }

  /** Returns the recorded handler of their trace that makes most of these calls. */
  function mostAlike(orphans: readonly number[]): Receipt | undefined {
    const work = [...new Set(orphans.filter(isSpecific).map((span) => nameKey(graph, span)))];
    let [best, bestCount]: [Receipt | undefined, number] = [undefined, 0];
    for (const receipt of recorded) {
      if (spans[receipt.span]!.trace !== spans[orphans[0]!]!.trace) continue;
      const count = work.filter((key) => workOf.get(receipt.span)?.has(key)).length;
      if (count > bestCount) [best, bestCount] = [receipt, count];
    }
    if (best === undefined) return undefined;
    // The missing parent may be an inner span of a handler that ran in that process at the time.
    const handler = consumerKey(graph, best.span);
    const isOtherHandler = (span: number): boolean => bestCount === work.length && consumerKey(graph, span) !== handler;
    return executionsAround(orphans[0]!).every(isOtherHandler) ? best : undefined;
  }

  function executionsAround(orphan: number): number[] {
    return executions.filter(
      (span) =>
        start[span]! <= start[orphan]! + TOLERANCE_NS &&
        start[orphan]! < end[span]! &&
        spans[span]!.trace === spans[orphan]!.trace &&
        isSameProcess(spans[span]!.process, spans[orphan]!.process),
    );
  }

  function publishesBefore({ publishes }: MessageSpans, orphan: number): number[] {
    return [...publishes].filter((publish) => start[publish]! <= start[orphan]! + TOLERANCE_NS);
  }

  /** A message of the same kind that the handler has not had explains the calls without a redelivery. */
  function onlyMessage(orphan: number, example: Receipt): MessageSpans | undefined {
    const handler = consumerKey(graph, example.span);
    const isAlike = ({ span, isPoll }: Receipt): boolean => !isPoll && consumerKey(graph, span) === handler;
    const kind = graph.facts[example.publish]?.message?.name;
    // A handler that has its publish as its parent is in the trace of that publish.
    const isInTrace = (span: number): boolean => spans[span]!.trace === spans[orphan]!.trace;
    const possible = messages.filter(
      (each) =>
        (each.publishes.size === 0 || publishesBefore(each, orphan).length > 0) &&
        ([...each.publishes].some(isInTrace) || each.receipts.some(({ span }) => isInTrace(span))),
    );
    const unhandled = possible.filter(
      ({ publishes, receipts }) =>
        [...publishes].some((publish) => graph.facts[publish]!.message?.name === kind) && !receipts.some(isAlike),
    );
    if (unhandled.length > 0) return unhandled.length === 1 ? unhandled[0] : undefined;
    const handled = possible.filter(({ receipts }) => receipts.some(isAlike));
    const isOpen = ({ receipts }: MessageSpans): boolean =>
      receipts.some((receipt) => isAlike(receipt) && start[receipt.span]! > start[orphan]!);
    const fitting = handled.length > 1 ? handled.filter(isOpen) : handled;
    return fitting.length === 1 ? fitting[0] : undefined;
  }

  function isSameRun(earlier: readonly number[], later: readonly number[]): boolean {
    const done = new Set(earlier.filter(isSpecific).map((span) => nameKey(graph, span)));
    const repeatsWork = later.some((span) => done.has(nameKey(graph, span)));
    return !repeatsWork && isSameProcess(spans[earlier[0]!]!.process, spans[later[0]!]!.process);
  }
}

/** Returns the spans of each missing parent, in order of their start. */
function orphansByParent(graph: SpanGraph): number[][] {
  const byParent = new Map<string, number[]>();
  for (const span of spansWith(graph, SPAN_FLAG.orphan)) {
    const { trace, parent } = graph.spans[span]!;
    if (!isExecution(graph, span)) addTo(byParent, `${trace} ${parent} ${graph.service[span]}`, span);
  }
  return [...byParent.values()];
}

/** Returns the `nameKey` of the spans inside each execution. */
function workByScope(graph: SpanGraph): Map<number, Set<number>> {
  const work = new Map<number, Set<number>>();
  for (const [span, scope] of graph.scope.entries()) {
    if (!isExecution(graph, scope)) continue;
    if (!work.has(scope)) work.set(scope, new Set());
    work.get(scope)!.add(nameKey(graph, span));
  }
  return work;
}
