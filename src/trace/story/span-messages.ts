/** Finds the request and the response of the spans of a step. */
import { isMessageEvent } from '../kinds';
import { spanAtEvent } from '../span-report/event-span';
import { SPAN_FLAG } from '../span-report/explanation';
import type { Explanation, SpanTable } from '../span-report/explanation';
import type { SpanStep } from '../span-report/selection';
import type { TreeRows } from '../span-report/tree-rows';
import type { Columns } from '../trace';
import { membersOf, operationAt } from './span-operation';
import { isDuplicateMessage } from './spans';

/** For each span: the first event of its request and the last event of its response, or -1. */
type SpanMessages = Record<'request' | 'response', Int32Array>;

const MAX_HIGHLIGHTED_ROWS = 400;
const indexed = new WeakMap<SpanTable, SpanMessages>();

export function spanMessagesOf(columns: Columns, explanation: Explanation): SpanMessages {
  if (!indexed.has(explanation.spans)) indexed.set(explanation.spans, indexMessages(columns, explanation));
  return indexed.get(explanation.spans)!;
}

/** Returns an event of each message of a step: the request at its start, and the response at its end. */
export function messagesOfStep(columns: Columns, rows: TreeRows, step: SpanStep): number[] {
  const { request, response } = spanMessagesOf(columns, rows.explanation);
  const members = membersOf(rows, step);
  const spans = members === undefined ? operationAt(rows, step.row).spans : spansWithin(rows, members);
  const isLate = spans.some((span) => (rows.explanation.spans.flags[span]! & SPAN_FLAG.late) !== 0);
  const requests = spans.map((span) => request[span]!);
  const responses = spans.map((span) => response[span]!);
  const byPhase = {
    whole: [...requests, ...responses],
    start: requests,
    end: isLate ? [] : responses,
    late: responses,
  };
  return byPhase[step.phase].filter((event) => event >= 0);
}

function spansWithin({ after, isGroup, client, span }: TreeRows, members: readonly number[]): number[] {
  const spans: number[] = [];
  let count = 0;
  for (const member of members.slice(0, MAX_HIGHLIGHTED_ROWS))
    for (let row = member; row < after[member]! && count++ < MAX_HIGHLIGHTED_ROWS; row++)
      if (isGroup[row] === 0) spans.push(client[row]!, span[row]!);
  return spans.filter((each) => each >= 0);
}

function indexMessages(columns: Columns, explanation: Explanation): SpanMessages {
  const request = new Int32Array(explanation.spans.length).fill(-1);
  const response = request.slice();
  for (let event = 0; event < columns.length; event++) {
    const span = isMessageEvent(columns.kind[event]!) ? spanAtEvent(columns, explanation, event) : -1;
    if (span < 0 || isDuplicateMessage(columns, explanation, event)) continue;
    if (request[span]! < 0) request[span] = event;
    else if (columns.partner[event] !== request[span]) response[span] = event;
  }
  return { request, response };
}
