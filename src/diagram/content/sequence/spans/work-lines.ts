/** The lines of an incident that are no calls: the request itself, jobs and functions, missing handlers, and logs. */
import type { DrawnWork } from '../../../../trace/incident/incident';
import { markText } from '../../../../trace/labels/mark-text';
import { SPAN_ROLE, isUnrecovered } from '../../../../trace/span-report/explanation';
import { spanLabel } from '../../../../trace/span-report/operation';
import { entersLane } from '../../../../trace/story/spans';
import { isMessageEvent } from '../../../../trace/kinds';
import { KIND, kindOf, labelOf } from '../../../../trace/trace';
import type { PlainObject } from '../../../../trace/trace';
import type { Note } from '../statements';
import { callLines, endNote, isLong } from './call-lines';
import {
  failureColour,
  failureText,
  hasSpanFlag,
  recordedEvents,
  requestPrefix,
  runColour,
  shortLabel,
  spanDuration,
} from './line-context';
import type { LineContext } from './line-context';
import type { BarStart, PlacedLine } from './placed-lines';
import { missingHandlers } from './queue-labels';

export function workLines(context: LineContext, { furtherReason, reason, span }: DrawnWork): PlacedLine[] {
  const { explanation, rankOf, timeOf } = context;
  const { spans } = explanation;
  const [lane, first, last] = [spans.lane[span]!, spans.firstEvent[span]!, spans.lastEvent[span]!];
  if (first < 0) return [];
  // A server span proves its request, although the client has recorded nothing.
  if (spans.role[span] === SPAN_ROLE.server && spans.parent[span]! < 0)
    return callLines(context, {
      kind: 'call',
      span,
      handler: span,
      request: -1,
      response: -1,
      from: -1,
      to: lane,
      isContext: false,
      reason,
      furtherReason,
    });
  const name = requestPrefix(context, span) + shortLabel(spanLabel(spans, span));
  const hasFailed = hasSpanFlag(context, span, 'failed');
  const fold = context.foldIn(span);
  const signs = { fold };
  const isHandler = context.hasInnerLines(span) || fold !== undefined;
  const outcome = hasFailed || reason !== undefined ? [failureText(reason ?? furtherReason)] : [];
  const failure = outcome.length > 0 && { colour: failureColour(context, span), hasFailed: isUnrecovered(spans, span) };
  const summary = [
    [name, isLong(context, { kind: 'call', span }) && spanDuration(context, span)].filter(Boolean).join(' · '),
    ...outcome,
  ];
  const line: Note = {
    is: 'note',
    lane,
    at: first,
    events: recordedEvents(first, last),
    paragraphs: summary,
    signs,
    ...failure,
  };
  if (!context.hasInnerLines(span) && failure) return [{ ...endNote(context, span, summary), line }];
  const bar: BarStart = {
    party: lane,
    until: rankOf(last),
    look: 'handler',
    colour: runColour(context, { span, execution: context.executionIn(span) }),
  };
  const start = {
    span,
    rank: rankOf(first),
    us: timeOf(first),
    bars: isHandler && entersLane(spans, span) ? [bar] : [],
  };
  // Other requests act during the wait, so its end has its own row.
  if (explanation.together !== undefined && !failure && !isHandler && isLong(context, { kind: 'call', span }))
    return [
      { ...start, bars: [{ ...bar, look: 'waiting' }], line: { ...line, events: [first], paragraphs: [name] } },
      endNote(context, span, [`${name} ends after ${spanDuration(context, span)}`]),
    ];
  // The failure of an inner line explains that of the span around it.
  const isExplained = reason === undefined && context.incident.result?.span !== span;
  if (!failure || isExplained)
    return [
      {
        ...start,
        line: context.hasInnerLines(span) ? { ...line, paragraphs: [name], colour: undefined, hasFailed: false } : line,
      },
    ];
  const end = endNote(context, span, [name, ...outcome]);
  return [
    { ...start, line: { is: 'note', lane, at: first, events: [first], paragraphs: [name], signs } },
    { ...end, line: { ...end.line, ...failure } },
  ];
}

/** A handler without a span starts just before the first of its calls. It is drawn if one of those is. */
export function missingHandlerLines(context: LineContext): PlacedLine[] {
  const { explanation, incident, rankOf, timeOf } = context;
  const { firstEvent, lane, lastEvent } = explanation.spans;
  const calls = new Map(incident.calls.map((call) => [call.span, call]));
  return missingHandlers(explanation).flatMap(({ orphans, paragraphs }): PlacedLine | [] => {
    const drawn = orphans.find((span) => calls.has(span) || context.hasInnerLines(span));
    const events = orphans.flatMap((span) => recordedEvents(firstEvent[span], lastEvent[span])).sort((a, b) => a - b);
    if (drawn === undefined || events.length === 0) return [];
    const [span, party] = [orphans[0]!, lane[drawn]!];
    const colour = runColour(context, { span, execution: calls.get(drawn)?.execution ?? context.executionIn(drawn) });
    const signs = { isMissing: true, fold: context.foldIn(span) };
    return {
      span,
      line: { is: 'note', lane: party, at: events[0]!, events: [], paragraphs, colour, signs },
      rank: rankOf(events[0]!) - 0.5,
      us: timeOf(events[0]!),
      bars: [{ party, until: rankOf(events.at(-1)!), look: 'missing', colour }],
    };
  });
}

/** Returns a note for each event that has no line yet, such as a log or the start of a function with a reader's note. */
export function eventLines(context: LineContext, lines: readonly PlacedLine[]): PlacedLine[] {
  const { explanation, incident, rankOf, scene, timeOf } = context;
  const { columns, details } = scene;
  const events = new Set(lines.flatMap(({ line }) => line.events));
  const drawnSpans = new Set([
    ...incident.work.map(({ span }) => span),
    ...incident.calls.flatMap(({ span, handler }) => [span, handler]),
  ]);
  return incident.events.flatMap((event): PlacedLine | [] => {
    const [kind, span] = [columns.kind[event]!, explanation.spanOfEvent[event] ?? -1];
    const isEdge = kind === KIND.begin || kind === KIND.end;
    if (events.has(event) || isMessageEvent(kind) || (isEdge && drawnSpans.has(span))) return [];
    if (isEdge) drawnSpans.add(span);
    const text =
      isEdge && span >= 0
        ? spanLabel(explanation.spans, span)
        : markText(kindOf(columns, event), labelOf(columns, event), details.get(event) as PlainObject | undefined);
    const own = isEdge ? recordedEvents(event, columns.partner[event]) : [event];
    const line: Note = {
      is: 'note',
      lane: columns.node[event]!,
      at: event,
      events: own,
      paragraphs: [shortLabel(text)],
    };
    return { line, span, rank: rankOf(event), us: timeOf(event) };
  });
}
