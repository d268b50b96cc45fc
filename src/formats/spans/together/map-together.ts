/** Draws several requests as one trace, whose lanes are their services, brokers and stores. Their trace IDs determine it. */
import { recordedOrder } from '../../../span-analysis/follow/recorded-order';
import { countedRequests, routeAndStatus } from '../../../span-analysis/follow/order-text';
import { clockDoubt } from '../../../span-analysis/overlaps/candidates';
import { gapOfFile } from '../../../span-analysis/overlaps/gaps';
import { isStoreCall } from '../../../span-analysis/overlaps/store';
import type { ListedTrace } from '../../../span-analysis/trace-list';
import { factsOf } from '../../../spans/facts/read-facts';
import { isSameProcess } from '../../../spans/span';
import type { Process } from '../../../spans/span';
import { rootOf } from '../../../spans/trace-groups';
import type { TraceBuilder } from '../../../trace/builder';
import { togetherReference } from '../../../trace/file-parts';
import type { Identifier } from '../../../trace/identifier';
import { explainedOf } from '../../../trace/span-report/explained';
import type { OverlapSearch } from '../../../trace/span-report/explained';
import type { Explanation, Finding } from '../../../trace/span-report/explanation';
import { isNeutral } from '../../../trace/span-report/finding-kinds';
import { spanLabel } from '../../../trace/span-report/operation';
import { togetherTitle } from '../../../trace/span-report/together';
import type { OfferedRequest, Together, TogetherStatements } from '../../../trace/span-report/together';
import { setOriginFacts } from '../../../trace/trace';
import { mapSpans } from '../map';
import type { MapOptions } from '../map';
import { withCallLabels } from './call-labels';
import { joinRequests, overlapsOfJoined } from './joined-requests';
import type { JoinedRequests } from './joined-requests';
import { keyCallsOf } from './key-calls';
import { overlapFactOf } from './overlap-facts';
import { statementsOf, wordStatements } from './statements';

interface TogetherOptions extends Pick<MapOptions, 'countedTraces' | 'holes' | 'onHole'> {
  /** All traces of the recording. */
  readonly others: readonly ListedTrace[];
  /** Chooses the title, and the requests to offer, if the traces share several identifiers. */
  readonly followed?: Identifier | undefined;
}

const MAX_OFFERED_REQUESTS = 20;
const EMPTY_PATH: Explanation['path'] = {
  length: 0,
  span: new Int32Array(0),
  start: new Float64Array(0),
  end: new Float64Array(0),
  wait: new Uint8Array(0),
};

/** The first of `traces` is the one from which the reader has come. Returns the notes for the user. */
export function* mapTogether(
  traces: readonly ListedTrace[],
  builder: TraceBuilder,
  { others, followed, ...options }: TogetherOptions,
): Generator<void, readonly string[]> {
  const joined = joinRequests(traces);
  const explain = { others, hasSeveralRequests: true } as const;
  const notes = yield* mapSpans(joined.spans, builder, { ...options, logs: joined.logs, explain });
  const explained = explainedOf(builder.trace)!;
  const whole = {
    ...explained.explanation,
    spans: withCallLabels(builder.trace, explained.explanation.spans, joined.spans),
  };
  const order = yield* recordedOrder(joined.requests, others, followed);
  const statements = statementsOf(joined, order.facts, yield* overlapFactOf(joined.requests, order));
  const findings = repeatsInOneRequest(whole.findings, joined).slice(0, 1);
  const statedIn = (explanation: Explanation, isShared: boolean): TogetherStatements => {
    const stated = wordStatements(joined, statements, explanation.spans, isShared);
    // A repeated write is a defect, whereas an order may be harmless.
    return findings[0]?.operations?.length ? { ...stated, lead: undefined } : stated;
  };
  const stated = statedIn(whole, false);
  const subject = stated.lead && statements[0];
  const isDrawn = ({ summary }: ListedTrace): boolean => traces.some((each) => each.summary.trace === summary.trace);
  const together: Together = {
    ...stated,
    reference: togetherReference(traces.map(({ summary }) => summary.trace)),
    requests: joined.requests.map((request) => {
      const [{ trace, service, us, failed }, span] = [request.summary, joined.rootIndexOf(request)];
      const status = factsOf(joined.spans[span]!).result.httpStatus;
      const isKeyWriter = order.keyWriters.some(({ summary }) => summary.trace === trace);
      return { trace, span, service, name: spanLabel(whole.spans, span), status, us, failed, isKeyWriter };
    }),
    requestOfSpan: joined.requestOfSpan,
    identifier: order.identifier,
    others: otherRequests(order.others, joined.requests[0]!),
    keyWriters: nearestRequests(
      order.keyWriters.filter((each) => !isDrawn(each)),
      joined.requests[0]!,
    ),
    keyCalls: subject === undefined && findings.length > 0 ? [] : keyCallsOf(joined, whole.messages, subject),
    attempts: whole.findings.flatMap((finding) =>
      finding.kind === 'retry' && finding.delivery === undefined && isInOneRequest(finding, joined)
        ? { spans: finding.spans, noun: finding.isProven ? 'attempt' : 'call' }
        : [],
    ),
    hosts: hostDoubtOf(joined),
  };
  builder.describe({ title: togetherTitle(together) });
  // A critical path and its times belong to one request.
  const timing = {
    path: EMPTY_PATH,
    time: [],
    concurrent: [],
    largeSpans: [],
    after: undefined,
  };
  // Only the trace ID depends on the request from which the reader has come.
  const summary = { ...joined.requests[0]!.summary, trace: traces[0]!.summary.trace, spans: joined.spans.length };
  // The further lines of a database's error would fill the diagram. The details of the span have them.
  const errors = whole.errors.map((error) => ({ ...error, message: error.message?.trimStart().split('\n', 1)[0] }));
  const root = together.requests[0]!.span;
  const explanation: Explanation = {
    ...whole,
    ...timing,
    summary,
    root,
    errors,
    status: undefined,
    findings,
    together,
  };
  const overlaps: OverlapSearch = {
    of: (span) => overlapsOfJoined(joined, span, others, gapOfFile(options.holes ?? [])),
    // The statements replace the lines of a request's report.
    *lines() {
      yield;
      return [];
    },
  };
  setOriginFacts(builder.trace, {
    kind: 'spans',
    explained: { ...explained, explanation, overlaps, sharedStatements: (copy) => statedIn(copy, true) },
  });
  return notes;
}

/** Any other finding depends on the root of its request, such as whether a failure is fatal. */
function repeatsInOneRequest(findings: readonly Finding[], joined: JoinedRequests): Finding[] {
  const own = findings.filter((finding) => isInOneRequest(finding, joined));
  const repeatsWrite = ({ operations = [] }: Finding): boolean => operations.length > 0 && !isNeutral(operations);
  const isUnhandled = (finding: Finding): boolean => finding.kind === 'retry' && !finding.ok && !!finding.delivery;
  return [...own.filter(repeatsWrite), ...own.filter((finding) => isUnhandled(finding) && !finding.operations?.length)];
}

function isInOneRequest({ spans }: Finding, { requestOfSpan }: JoinedRequests): boolean {
  return new Set(spans.flatMap((span) => requestOfSpan[span] || [])).size <= 1;
}

function otherRequests(others: readonly ListedTrace[], first: ListedTrace): Together['others'] {
  if (others.length === 0) return undefined;
  return { count: others.length, text: countedRequests(others), nearest: nearestRequests(others, first) };
}

function nearestRequests(others: readonly ListedTrace[], first: ListedTrace): OfferedRequest[] {
  const startUsOf = ({ spans }: ListedTrace): number => (rootOf(spans)!.start ?? 0) / 1000;
  return others
    .map((request) => ({ request, afterUs: startUsOf(request) - startUsOf(first) }))
    .sort((a, b) => Math.abs(a.afterUs) - Math.abs(b.afterUs))
    .slice(0, MAX_OFFERED_REQUESTS)
    .sort((a, b) => a.afterUs - b.afterUs)
    .map(({ request, afterUs }) => ({ trace: request.summary.trace, text: routeAndStatus(request), afterUs }));
}

function hostDoubtOf({ requests }: JoinedRequests): Together['hosts'] {
  const callers = requests.map(({ spans }) => distinct(spans.filter(isStoreCall).map(({ process }) => process)));
  const doubts = callers.flatMap((own, n) =>
    callers.slice(n + 1).flatMap((others) => own.flatMap((a) => others.map((b) => clockDoubt(a, b)))),
  );
  return (['different-hosts', 'unknown-hosts'] as const).find((doubt) => doubts.includes(doubt));
}

function distinct(all: readonly Process[]): Process[] {
  const processes: Process[] = [];
  for (const process of all) if (!processes.some((each) => isSameProcess(each, process))) processes.push(process);
  return processes;
}
