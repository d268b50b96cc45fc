/**
 * Summarizes the requests of a list so that a batch is analysed once. The requests that a set of batches treats alike
 * take its result from the first of them, and only their own traces are analysed.
 */
import { OWNER, batchShareOf } from '../../spans/batches/batch-share';
import { linksBeyond, linksInto, withLinksInto } from '../../spans/batches/batch-spans';
import { mayNameRequests } from '../../spans/batches/own-records';
import type { Records } from '../../spans/batches/own-records';
import { errorNames } from '../../spans/batches/request-names';
import { factsOf } from '../../spans/facts/read-facts';
import type { Log, Span } from '../../spans/span';
import { hasFailed } from '../../spans/span-error';
import type { TraceSummary } from '../../trace/span-report/explanation';
import { troubleOf, troublePattern } from './batch-trouble';

/** Takes the records of each trace that is shown with a request, beginning with its own. */
export type RequestSummarizer = (traces: readonly Records[]) => Generator<void, TraceSummary>;

type Summarize = (spans: readonly Span[], options: { readonly logs: readonly Log[] }) => Generator<void, TraceSummary>;

/** What a list needs to know about a consumer's trace before any analysis. */
interface Consumer {
  readonly key: string;
  readonly linking: readonly Span[];
  /** The different services of `linking`. */
  readonly services: readonly string[];
  readonly trouble: Records | undefined;
  readonly mayNameRequests: boolean;
}

/** The fields of a summary that a batch can change. */
type BatchResult = Pick<TraceSummary, 'status' | 'late' | 'problem' | 'hasRecordedError' | 'isInFailedBatch'>;

/** The records must not change while the returned function is in use. */
export function createRequestSummarizer(summarize: Summarize): RequestSummarizer {
  const consumers = new WeakMap<Records, Consumer>();
  /** A result is undefined if it differs between the requests. */
  const results = new Map<string, BatchResult | undefined>();

  function consumerOf(records: Records): Consumer {
    const { spans } = records;
    let consumer = consumers.get(records);
    if (consumer === undefined) {
      // The outlines of a very large batch may differ between its requests.
      const key = `${spans[0]!.trace} ${spans.length} ${spans[0]!.id} ${spans.at(-1)!.id}`;
      const linking = spans.filter(({ links }) => links.length > 0);
      const services = [...new Set(linking.map(({ process }) => process.service))];
      consumer = { key, linking, services, trouble: troubleOf(records), mayNameRequests: mayNameRequests(records) };
      consumers.set(records, consumer);
    }
    return consumer;
  }

  function* summarizeAll(traces: readonly Records[]): Generator<void, TraceSummary> {
    const { spans, logs } = joined(traces);
    return yield* summarize(spans, { logs });
  }

  function* summarizeWithBatches(traces: readonly Records[]): Generator<void, TraceSummary> {
    const { spans, logs } = joined(traces);
    return { ...(yield* summarize(withoutForeignWork(spans, logs), { logs })), spans: spans.length };
  }

  return function* summarizeRequest(traces) {
    const shared = traces.length === 1 ? undefined : sharedConsumers(traces, consumerOf);
    if (shared === undefined || shared.size === 0) return yield* summarizeAll(traces);
    const ownTraces = traces.filter((trace) => !shared.has(trace));
    const batches = [...shared.values()];
    const services = batches.flatMap((batch) => batch.services);
    const isRedelivered = new Set(services).size < services.length;
    const troubles = batches.flatMap(({ trouble }) => trouble ?? []);
    const isNamed = batches.some((batch) => batch.mayNameRequests);
    const isAlsoAlone = ownTraces.some(({ spans }) =>
      spans.some(({ kind, process }) => kind === 'consumer' && services.includes(process.service)),
    );
    if (isAlsoAlone || (isRedelivered && isNamed)) return yield* summarizeWithBatches(traces);
    const mayNameCulprit = isNamed || troubles.some(({ spans }) => spans.some((span) => errorNames(span).length > 0));
    const pattern = mayNameCulprit && troubles.length > 0 ? troublePattern(joined(ownTraces), joined(troubles)) : '';
    if (pattern === undefined) return yield* summarizeWithBatches(traces);
    const own = Object.assign(yield* summarizeAll(ownTraces), { spans: spanCountOf(traces) });
    if (!isHealthy(own)) return isRedelivered || troubles.length > 0 ? yield* summarizeWithBatches(traces) : own;
    const key = deliveryPattern(batches, traces, ownTraces) + pattern;
    const known = results.get(key);
    if (known !== undefined) return Object.assign(own, known);
    const summary = yield* summarizeWithBatches(traces);
    if (!results.has(key)) results.set(key, batchResultOf(summary, own));
    return summary;
  };
}

/** Returns the traces that also link to other requests, and those that only such traces lead to. */
function sharedConsumers(traces: readonly Records[], consumerOf: (trace: Records) => Consumer): Map<Records, Consumer> {
  const ids = new Set(traces.map(idOfTrace));
  const ownIds = new Set([idOfTrace(traces[0]!)]);
  const shared = new Map<Records, Consumer>();
  // Each trace follows one to which it links.
  for (const trace of traces.slice(1)) {
    const consumer = consumerOf(trace);
    const isOwn =
      consumer.linking.some((span) => linksInto(span, ownIds).length > 0) &&
      !consumer.linking.some((span) => linksBeyond(span, ids));
    if (isOwn) ownIds.add(idOfTrace(trace));
    else shared.set(trace, consumer);
  }
  return shared;
}

/** Returns a text that is equal for requests whose messages are in the same batches. */
function deliveryPattern(batches: readonly Consumer[], traces: readonly Records[], own: readonly Records[]): string {
  if (batches.length === 1) return batches[0]!.key;
  const ids = new Set(traces.map(idOfTrace));
  const messageIds = new Map(own.flatMap(({ spans }) => spans).map((span) => [span.id, factsOf(span).message?.id]));
  const numbers = new Map<string, number>();
  const numberOf = (id: string): number => numbers.set(id, numbers.get(id) ?? numbers.size).get(id)!;
  const messagesOf = ({ linking }: Consumer): number[] =>
    linking.flatMap((span) => linksInto(span, ids)).map(({ id }) => numberOf(messageIds.get(id) ?? id));
  return batches.map((batch) => `${batch.key} ${messagesOf(batch).join()}`).join('\n');
}

/** Returns undefined if the batches have changed the summary in a way that holds only for this request. */
function batchResultOf(summary: TraceSummary, own: TraceSummary): BatchResult | undefined {
  const { status, late, problem, hasRecordedError, isInFailedBatch, us } = summary;
  if (us !== own.us || summary.analysisError !== undefined) return undefined;
  if ([problem, problem?.duplicate].some((each) => each !== undefined && each.shared?.isOwn !== false))
    return undefined;
  return {
    status,
    late,
    ...(problem && { problem }),
    ...(hasRecordedError && { hasRecordedError }),
    ...(isInFailedBatch && { isInFailedBatch }),
  };
}

function isHealthy({ status, problem, clientError, hasRecordedError }: TraceSummary): boolean {
  return (status ?? problem ?? clientError ?? hasRecordedError) === undefined;
}

/** Of the spans of other requests, only the outermost failed ones remain, because they explain a failed batch. */
function withoutForeignWork(spans: readonly Span[], logs: readonly Log[]): readonly Span[] {
  const ids = new Set(spans.map(({ trace }) => trace));
  const share = batchShareOf(spans, logs, spans[0]!.trace);
  const isForeign = (span: number): boolean => share?.owner[span] === OWNER.foreign;
  return spans
    .filter((span, index) => !isForeign(index) || (hasFailed(span) && !isForeign(share!.parent[index]!)))
    .map((span) => withLinksInto(span, ids));
}

function joined(traces: readonly Records[]): Records {
  if (traces.length === 1) return traces[0]!;
  return { spans: traces.flatMap(({ spans }) => spans), logs: traces.flatMap(({ logs }) => logs) };
}

function spanCountOf(traces: readonly Records[]): number {
  return traces.reduce((sum, { spans }) => sum + spans.length, 0);
}

function idOfTrace({ spans }: Records): string {
  return spans[0]!.trace;
}
