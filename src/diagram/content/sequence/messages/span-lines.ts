/** Adds what spans record to the lines of a sequence diagram: durations and failures. */
import { formatDuration } from '../../../../base/wording/duration';
import { truncatedLine } from '../../../../base/wording/text';
import { SPAN_FLAG, isUnrecovered } from '../../../../trace/span-report/explanation';
import { spanLabel } from '../../../../trace/span-report/operation';
import { reasonLabels } from '../../../../trace/span-report/reason-labels';
import { hasTimes } from '../../../../trace/span-report/tree-rows';
import { KIND } from '../../../../trace/trace';
import type { Columns } from '../../../../trace/trace';
import { sendOf } from './span-calls';
import type { SpanCalls } from './drawn-calls';
import { isLine } from '../statements';
import type { Arrow, Note, SequenceContent, Statement } from '../statements';

const MAX_TOOL_NAME_CHARS = 60;

export function withSpanFacts(content: SequenceContent, columns: Columns, calls: SpanCalls): SequenceContent {
  const { spans, spanOfEvent } = calls.explanation;
  const hasFlag = (span: number, flag: number): boolean => (spans.flags[span]! & flag) !== 0;
  const statements = content.statements.map(annotate);
  const annotated = (line: Arrow | Note): Statement => statements[content.statements.indexOf(line)]!;
  const ring = content.ring && { ...content.ring, lines: content.ring.lines.map(annotated).filter(isLine) };
  return { ...content, statements, ring };

  function annotate(statement: Statement): Statement {
    if (!isLine(statement) || statement.loop !== undefined || statement.events.length === 0) return statement;
    return statement.is === 'arrow' ? annotateArrow(withToolName(statement)) : annotateNote(statement);
  }

  function annotateNote(note: Note): Note {
    const endsFailedSpan = (event: number): boolean =>
      columns.kind[event] === KIND.end && isUnrecovered(spans, spanOfEvent[event]!);
    return note.lane !== 'margin' && note.events.some(endsFailedSpan) ? { ...note, hasFailed: true } : note;
  }

  /** The messages of a tool's own span are hidden, so its request to the server names it. */
  function withToolName(arrow: Arrow): Arrow {
    const call = calls.callOf(arrow.events[0]!);
    if (call?.request !== sendOf(columns, arrow.events[0]!)) return arrow;
    let tool = call.span;
    while (spans.lane[tool] === spans.lane[call.span] && !hasFlag(tool, SPAN_FLAG.tool)) tool = spans.parent[tool]!;
    if (tool === call.span || spans.lane[tool] !== spans.lane[call.span] || !hasFlag(tool, SPAN_FLAG.duplicate))
      return arrow;
    return { ...arrow, paragraphs: [truncatedLine(spanLabel(spans, tool), MAX_TOOL_NAME_CHARS), ...arrow.paragraphs] };
  }

  /** A span with an end event has its reason in the note of that event. */
  function reasonsOf(call: number): string[] {
    const reason = reasonLabels(calls.explanation).get(call);
    const hasNote = columns.kind[spans.lastEvent[call]!] === KIND.end;
    return reason === undefined || hasNote ? [] : [reason];
  }

  /** The response has the outcome of a call. The request has it if the caller received no response. */
  function annotateArrow(arrow: Arrow): Arrow {
    const call = calls.callOf(arrow.events[0]!);
    // The call of a delivery is that of its publish, which has its own arrow.
    if (call === undefined || (arrow.signs?.isQueued === true && arrow.events[0] !== call.request)) return arrow;
    const hasFailed = hasFlag(call.span, SPAN_FLAG.failed);
    // A span on the callee's lane ends with the response, even after a timeout.
    const endsWithResponse =
      !hasFlag(call.span, SPAN_FLAG.abandoned) || spans.lane[call.span] === columns.node[call.response];
    const isAnswered = call.response >= 0 && endsWithResponse;
    if (sendOf(columns, arrow.events[0]!) !== (isAnswered ? call.response : call.request)) return arrow;
    const duration = hasTimes(spans, call.span) ? formatDuration(spans.end[call.span]! - spans.start[call.span]!) : '';
    if (hasFlag(call.span, SPAN_FLAG.cancelled))
      return {
        ...arrow,
        paragraphs: [...arrow.paragraphs, duration === '' ? 'cancelled' : `cancelled after ${duration}`],
      };
    if (hasFailed) {
      const outcome = duration === '' ? '✕ failed' : `✕ failed after ${duration}`;
      return {
        ...arrow,
        hasFailed: isUnrecovered(spans, call.span),
        paragraphs: [
          ...arrow.paragraphs.filter((text) => text !== 'reply' && text !== '200'),
          outcome,
          ...reasonsOf(call.span),
        ],
      };
    }
    if (!isAnswered || duration === '') return arrow;
    return { ...arrow, paragraphs: [`${arrow.paragraphs.join(' ')} · ${duration}`] };
  }
}
