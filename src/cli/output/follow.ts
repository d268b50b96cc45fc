/** The requests of an identifier and their recorded order, in the report and in the JSON of `faultline explain`. */
import { runToEnd } from '../../base/job';
import { groupedCountText } from '../../base/wording/count';
import { formatDuration, formatOffset } from '../../base/wording/duration';
import { oneLine } from '../../base/wording/text';
import { overlapFactOf, overlapFactWords } from '../../formats/spans/together/overlap-facts';
import { analyzeSpans } from '../../span-analysis/analyze';
import { followIdentifier } from '../../span-analysis/follow/first-requests';
import { foundIdentifierText, resolveIdentifier } from '../../span-analysis/follow/look-up';
import {
  NO_ORDER_FACTS,
  ORDER_NOTES,
  countedRequests,
  orderFactWords,
  recordedNames,
  routeAndStatus,
} from '../../span-analysis/follow/order-text';
import { recordedOrder } from '../../span-analysis/follow/recorded-order';
import type { ListedTrace } from '../../span-analysis/trace-list';
import { rootOf } from '../../spans/trace-groups';
import { findingText } from '../../trace/span-report/text';

export interface FollowOutput {
  /** The request that the other fields of the JSON explain: that of the first fact, or else the first one drawn. */
  readonly trace: string;
  readonly lines: readonly string[];
  /** The field `follow`. */
  readonly json: object;
}

/** With more requests, the report lists only those that a diagram draws. */
const MAX_LISTED = 20;
const MAX_FINDINGS = 3;

/** Returns a message if the text is ambiguous or unknown. Only a drawn request has a number, as in the diagram. */
export function followOutputOf(typed: string, all: readonly ListedTrace[]): FollowOutput | string {
  const resolved = runToEnd(resolveIdentifier(typed, all));
  if (typeof resolved === 'string') return resolved;
  const { identifier, requests, drawn } = runToEnd(followIdentifier(resolved, all));
  const order = runToEnd(recordedOrder(drawn, all, identifier));
  const { keyWriters } = order;
  const names = recordedNames(drawn);
  const stated = order.facts.map((fact) => ({
    kind: fact.kind as string,
    text: orderFactWords(fact, names).text,
    spans: fact.spans,
    background: ORDER_NOTES[fact.kind],
  }));
  const overlap = runToEnd(overlapFactOf(drawn, order));
  if (overlap !== undefined) {
    const { kind, call, others, background } = overlap;
    const { text, details = [] } = overlapFactWords(overlap, names, false);
    const spans = [call, ...others.map((other) => other.call)];
    stated.unshift({ kind, text: [text, ...details].join(' '), spans, background });
  }
  const facts = stated.map(({ kind, text, spans }) => ({ kind, text, spans: spans.map(({ id }) => id) }));
  const startOf = ({ spans }: ListedTrace): number => (rootOf(spans)!.start ?? 0) / 1000;
  const requestLine = (request: ListedTrace): string => {
    const { trace, service, us } = request.summary;
    const afterUs = startOf(request) - startOf(requests[0]!);
    const start = afterUs < 0 ? `${formatDuration(-afterUs)} before the first request` : `at ${formatOffset(afterUs)}`;
    const name = drawn.includes(request) ? names.request(trace) : 'not drawn';
    return `  ${name}, ${start}: ${service} ${routeAndStatus(request)}, ${formatDuration(us)}, trace ${trace}`;
  };
  const factLines = stated.map(({ text, background: { title, page } }) => `  ${text} Background: ${title} (${page}).`);
  const drawnOwn = drawn.filter((request) => !keyWriters.includes(request));
  const listed = requests.length <= MAX_LISTED ? requests : drawnOwn;
  const findingLines = listed.flatMap((request) => {
    const name = drawn.includes(request) ? names.request(request.summary.trace) : `trace ${request.summary.trace}`;
    return findingTexts(request).map((text) => `  ${name}: ${text}`);
  });
  const unlistedCount = requests.filter((request) => hasFindings(request) && !listed.includes(request)).length;
  if (unlistedCount > 0)
    findingLines.push(`  Findings in ${groupedCountText(unlistedCount, 'more request')} are not listed.`);
  const lines = [
    foundIdentifierText({ ...identifier, requestCount: requests.length }),
    '',
    'Requests',
    ...(requests.length <= MAX_LISTED
      ? requests.map(requestLine)
      : [...drawnOwn.map(requestLine), `  ${countedRequests(order.others)}`]),
    ...(keyWriters.length === 0
      ? []
      : ['', 'Other requests that wrote their cache keys', ...keyWriters.map(requestLine)]),
    ...(findingLines.length === 0 ? [] : ['', 'Findings', ...findingLines]),
    '',
    'Recorded order',
    ...(facts.length === 0 ? [`  ${NO_ORDER_FACTS}`] : factLines),
  ];
  return {
    trace: overlap?.request ?? order.facts[0]?.request ?? drawn[0]!.summary.trace,
    lines: lines.map(oneLine),
    json: {
      ...identifier,
      requests: traceIds(requests),
      drawn: traceIds(drawn),
      ...(keyWriters.length > 0 && { keyWriters: traceIds(keyWriters) }),
      facts,
    },
  };
}

function hasFindings({ summary }: ListedTrace): boolean {
  return summary.analysisError === undefined && (summary.status !== undefined || summary.hasRecordedError === true);
}

/** Returns the first findings of the request's own report. */
function findingTexts(request: ListedTrace): string[] {
  if (!hasFindings(request)) return [];
  const { findings } = runToEnd(analyzeSpans(request.spans, { logs: request.logs ?? [] }));
  const texts = findings.slice(0, MAX_FINDINGS).map(findingText);
  const more = findings.length - texts.length;
  return more === 0 ? texts : [...texts, `${groupedCountText(more, 'more finding')}; --trace explains the request.`];
}

function traceIds(requests: readonly ListedTrace[]): string[] {
  return requests.map(({ summary }) => summary.trace);
}
