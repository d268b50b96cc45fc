/** The lines of one call. Its reply shares the row of its request, unless it reports an error or comes too late. */
import { formatDuration } from '../../../../base/wording/duration';
import type { DrawnCall } from '../../../../trace/incident/incident';
import { operationLabelAt } from '../../../../trace/span-report/event-span';
import { isUnrecovered } from '../../../../trace/span-report/explanation';
import { generalLabel, operationName, spanLabel } from '../../../../trace/span-report/operation';
import { ORDER_UNKNOWN } from '../../../../trace/span-report/together';
import { KIND, labelOf } from '../../../../trace/trace';
import type { Arrow, Note } from '../statements';
import {
  WARNING_COLOUR,
  failureColour,
  failureText,
  hasSpanFlag,
  requestPrefix,
  recordedEvents,
  runColour,
  shortLabel,
  spanDuration,
} from './line-context';
import type { LineContext } from './line-context';
import type { BarStart, PlacedLine } from './placed-lines';
import { queueLabel } from './queue-labels';

/** A call states its duration if it has this share of the request's time, and is not trivially short. */
const LONG_CALL = { share: 0.25, minUs: 20_000 };
/** The label of a reply without a status. */
const NO_STATUS = 'reply';

/** What a row says after the name of its call. */
interface Outcome {
  readonly status?: string | undefined;
  readonly remark?: string | undefined;
  readonly failure?: string | undefined;
  readonly events?: readonly number[];
}

export function callLines(context: LineContext, call: DrawnCall): PlacedLine[] {
  const { span } = call;
  // A call that fails at once, such as a refused connection, is no wait. Only the caller's own span records one.
  const isWait = call.handler < 0 ? isLong(context, call) : call.handler !== span;
  if (call.kind === 'call' && isWait && hasSpanFlag(context, span, 'abandoned')) return abandonedLines(context, call);
  if (call.isOverlapped === true && call.response >= 0) return waitingLines(context, call);
  const failed = [span, call.kind === 'publish' ? -1 : call.handler].find((each) =>
    hasSpanFlag(context, each, 'failed'),
  );
  const hasInnerLines = call.kind !== 'publish' && context.hasInnerLines(call.handler);
  const [status, events] = [statusOf(context, call), endEvents(context, call)];
  const hasReply = call.response >= 0 || (call.kind === 'call' && call.from < 0);
  if (failed === undefined) {
    // A status such as 404 fails no span, but it must follow its cause too.
    if (hasInnerLines && hasReply && isErrorStatus(status))
      return [requestLine(context, call, {}), replyLine(context, call, [requestPrefix(context, span) + status])];
    const remark = !hasInnerLines && isLong(context, call) ? spanDuration(context, span) : undefined;
    return [requestLine(context, call, { status, remark, events })];
  }
  const reason = call.reason ?? call.furtherReason;
  const failure = call.reason === undefined && isErrorStatus(status) ? undefined : failureText(reason);
  const look = { colour: failureColour(context, failed), hasFailed: isUnrecovered(context.explanation.spans, failed) };
  if (!hasInnerLines) {
    const remark = isLong(context, call) ? spanDuration(context, span) : undefined;
    const placed = requestLine(context, call, { status, remark, failure, events });
    return [{ ...placed, line: { ...placed.line, ...look } }];
  }
  const paragraphs = (...texts: readonly (string | undefined)[]): string[] =>
    texts.filter((each) => each !== undefined).map((text, n) => (n === 0 ? requestPrefix(context, span) : '') + text);
  // The note marks the end of the handler. Its error can be older than its last calls, such as the publish of a retry.
  const ending = reason === undefined ? ['✕ handler fails'] : paragraphs('handler ends with', status, failure);
  const end = hasReply ? replyLine(context, call, paragraphs(status, failure)) : endNote(context, call.handler, ending);
  return [requestLine(context, call, {}), { ...end, line: { ...end.line, ...look } }];
}

/** Another request uses the callee meanwhile, so the reply has its own row, which shows what it has waited for. */
function waitingLines(context: LineContext, call: DrawnCall): PlacedLine[] {
  const { reason, span } = call;
  const hasFailed = hasSpanFlag(context, span, 'failed');
  const paragraphs = [
    `${requestPrefix(context, span)}after ${spanDuration(context, span)}`,
    ...(hasFailed ? [failureText(reason ?? call.furtherReason)] : []),
  ];
  const [request, reply] = [requestLine(context, call, {}), replyLine(context, call, paragraphs)];
  const wait: BarStart = { party: call.from, until: reply.rank, look: 'waiting', colour: runColour(context, call) };
  const failure = hasFailed && { colour: failureColour(context, span), hasFailed };
  const line = { ...reply.line, ...failure };
  return [
    { ...request, bars: [...request.bars!, wait] },
    { ...reply, line },
  ];
}

/** The caller waits until it gives up. The callee may still finish, and its reply then ends in a cross. */
function abandonedLines(context: LineContext, call: DrawnCall): PlacedLine[] {
  const { spans } = context.explanation;
  const { handler, reason, response, span } = call;
  const request = requestLine(context, call, {});
  const duration = spanDuration(context, span);
  const verb = hasSpanFlag(context, span, 'cancelled') ? 'cancelled' : 'no response';
  const paragraphs = [
    requestPrefix(context, span) + (duration === '' ? verb : `${verb} after ${duration}`),
    ...(reason === undefined ? [] : [failureText(reason)]),
  ];
  const note = endNote(context, span, paragraphs, call.from);
  const wait: BarStart = { party: call.from, until: note.rank, look: 'waiting', colour: WARNING_COLOUR };
  const lines: PlacedLine[] = [
    // The work of a handler can outlast its span, which ends when the connection closes.
    {
      ...request,
      bars: [
        ...request.bars!.map((bar) => ({ ...bar, until: Math.max(bar.until, lastInnerRank(context, handler)) })),
        wait,
      ],
    },
    { ...note, line: { ...note.line, colour: WARNING_COLOUR, hasFailed: isUnrecovered(spans, span) } },
  ];
  const lateUs = handler < 0 ? 0 : spans.end[handler]! - spans.end[span]!;
  const { kind, partner } = context.scene.columns;
  if (response < 0 || (lateUs <= 0 && kind[partner[response]!] !== KIND.lose)) return lines;
  const name = [`${lateUs > 0 ? 'late' : 'lost'} reply`, statusOf(context, call)].filter(Boolean).join(': ');
  const reply = replyLine(
    context,
    call,
    lateUs > 0 ? [name, `${formatDuration(lateUs)} after the call ended`] : [name],
  );
  return [...lines, { ...reply, arrival: undefined, line: { ...(reply.line as Arrow), fate: 'lost' } }];
}

function lastInnerRank({ explanation, incident, rankOf }: LineContext, handler: number): number {
  const { parent } = explanation.spans;
  const isInside = (span: number): boolean => {
    let up = span;
    while (up >= 0 && up !== handler) up = parent[up]!;
    return up >= 0;
  };
  return rankOf(incident.calls.findLast(({ span }) => span !== handler && isInside(span))?.request ?? -1);
}

function requestLine(
  context: LineContext,
  call: DrawnCall,
  { events = [], failure, remark, status }: Outcome,
): PlacedLine {
  const { deliverySpans, explanation, parties, rankOf, scene, timeOf } = context;
  const { firstEvent, lastEvent } = explanation.spans;
  const { handler, kind, request, span } = call;
  const [from, to] = parties.endsOf(call);
  // Without a known sender, the request is its own arrival.
  const end = request < 0 || scene.columns.kind[request] === KIND.deliver ? request : scene.columns.partner[request]!;
  // The send of a publish can be that of its first delivery, which has its own row.
  const delivery = kind === 'publish' && explanation.spanOfEvent[end] !== span ? -1 : end;
  const isHandled = kind !== 'publish' && handler >= 0;
  const arrival = isHandled ? (delivery >= 0 ? delivery : firstEvent[handler]!) : -1;
  const start = kind === 'delivery' || request < 0 ? arrival : request;
  const queued =
    kind === 'call'
      ? undefined
      : queueLabel(scene.columns, explanation, call, { equal: context.equalSpans(span, start), deliverySpans });
  const name = shortLabel(queued?.name ?? callName(context, call));
  const remarks = [...(queued?.remarks ?? []), call.attempt, remark, call.isUnordered && ORDER_UNKNOWN]
    .filter(Boolean)
    .join(', ');
  const parts = [status === undefined ? name : `${name} → ${status}`, remarks].filter(Boolean);
  // An error has its own line, whereas a bare failure is one more remark.
  const errors = failure !== undefined && (call.reason ?? call.furtherReason) !== undefined ? [failure] : [];
  if (failure !== undefined && errors.length === 0) parts.push(failure);
  const colour = runColour(context, call);
  const line: Arrow = {
    is: 'arrow',
    from,
    to,
    at: start,
    send: start,
    events: recordedEvents(
      start,
      delivery,
      firstEvent[handler],
      kind === 'delivery' ? -1 : firstEvent[span],
      ...events,
    ),
    paragraphs: [parts.join(' · '), ...errors],
    isResponse: false,
    fate: scene.columns.kind[delivery] === KIND.lose ? 'lost' : 'delivered',
    colour,
    signs: {
      parts,
      isQueued: kind !== 'call',
      request: context.requestOf(span),
      ordinal: call.ordinal,
      runColour: runColour(context, { ...call, isContext: false }),
      fold: isHandled ? context.foldIn(handler) : undefined,
    },
  };
  const bars: BarStart[] = isHandled
    ? [{ party: to, until: Math.max(rankOf(lastEvent[handler]!), rankOf(call.response)), look: 'handler', colour }]
    : [];
  const arrives = arrival >= 0 && timeOf(arrival) !== undefined;
  return {
    line,
    span,
    bars,
    rank: rankOf(start),
    us: timeOf(start) ?? timeOf(arrival),
    arrival: arrives ? rankOf(arrival) : undefined,
    arrivalUs: timeOf(arrival),
  };
}

/** A row that stands for several calls has their common name, and not the key or the path of the first. */
function callName({ explanation, hasVaryingName, scene }: LineContext, { request, span }: DrawnCall): string {
  const { spans } = explanation;
  if (request < 0) return spanLabel(spans, span);
  if (!hasVaryingName(request))
    return operationLabelAt(scene.columns, explanation, request) ?? labelOf(scene.columns, request);
  const operation = operationName(spans, span);
  return generalLabel(operation) ?? operation.name;
}

function replyLine(context: LineContext, call: DrawnCall, paragraphs: readonly string[]): PlacedLine {
  const { explanation, rankOf, scene, timeOf } = context;
  const { handler, response, span } = call;
  const [to, from] = context.parties.endsOf(call);
  const handlerEnd = explanation.spans.lastEvent[handler] ?? -1;
  const send = response < 0 ? handlerEnd : response;
  const arrival = response < 0 ? -1 : scene.columns.partner[response]!;
  const isWaitedFor = !hasSpanFlag(context, span, 'abandoned');
  const events = recordedEvents(send, arrival, handlerEnd, isWaitedFor ? explanation.spans.lastEvent[span] : -1);
  const line: Arrow = {
    is: 'arrow',
    from,
    to,
    at: send,
    send,
    events,
    paragraphs,
    isResponse: true,
    fate: 'delivered',
    colour: runColour(context, call),
  };
  return {
    line,
    span,
    rank: rankOf(send),
    us: timeOf(send),
    arrival: arrival < 0 ? undefined : rankOf(arrival),
    arrivalUs: timeOf(arrival),
  };
}

/** Returns a note at the end of a span. */
export function endNote(
  { explanation: { spans }, rankOf, timeOf }: LineContext,
  span: number,
  paragraphs: readonly string[],
  lane = spans.lane[span]!,
): PlacedLine {
  const event = spans.lastEvent[span]!;
  const line: Note = { is: 'note', lane, at: event, events: recordedEvents(event), paragraphs };
  return { line, span, rank: rankOf(event), us: timeOf(event) };
}

function endEvents({ explanation, scene }: LineContext, { handler, kind, response, span }: DrawnCall): number[] {
  const { lastEvent } = explanation.spans;
  const own = kind === 'publish' && scene.columns.kind[lastEvent[span]!] === KIND.deliver ? -1 : lastEvent[span];
  return recordedEvents(response, scene.columns.partner[response], own, kind === 'publish' ? -1 : lastEvent[handler]);
}

function statusOf({ explanation, scene }: LineContext, { response, span }: DrawnCall): string | undefined {
  const status = response < 0 ? requestStatus(explanation, span) : labelOf(scene.columns, response);
  return status === undefined || status === NO_STATUS ? undefined : shortLabel(status);
}

function requestStatus({ root, status, together }: LineContext['explanation'], span: number): string | undefined {
  if (together !== undefined) return together.requests.find((request) => request.span === span)?.status;
  return span === root ? status : undefined;
}

/** A call can fail after a successful response, and its status then does not show the failure. */
function isErrorStatus(status: string | undefined): boolean {
  return status !== undefined && !/^(?:[123]\d\d|OK)$/.test(status);
}

/** A row that stands for several rounds has no single duration. */
export function isLong(context: LineContext, { kind, span }: Pick<DrawnCall, 'kind' | 'span'>): boolean {
  const { root, spans, summary, together } = context.explanation;
  const request = together?.requests[together.requestOfSpan[span]! - 1] ?? { span: root, us: summary.us };
  if (kind !== 'call' || span === request.span || context.equalSpans(span, spans.firstEvent[span]!) !== undefined)
    return false;
  return spans.end[span]! - spans.start[span]! >= Math.max(LONG_CALL.minUs, LONG_CALL.share * request.us);
}
