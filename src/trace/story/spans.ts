/**
 * The story of a trace that was recorded as spans: roots, server and consumer spans, calls, queue messages, the
 * model calls and tools of an agent, attempts, and the spans in which a failure begins or that wait long for a pool. It
 * omits other inner spans, all logs, and the second record of a tool call.
 */
import { isMessageEvent } from '../kinds';
import { AGENT_STEP, SPAN_FLAG, SPAN_ROLE } from '../span-report/explanation';
import type { Explanation } from '../span-report/explanation';
import { KIND } from '../trace';
import type { Columns } from '../trace';

/** Returns a predicate for the spans of the story. If the trace has no messages, the story has all spans instead. */
export function storySpans({ spans, findings }: Explanation): (span: number) => boolean {
  const { parent, lane, peerLane, role, flags } = spans;
  const named = new Set(
    findings.flatMap(({ kind, spans: found }) =>
      kind === 'failure' || kind === 'pool' || kind === 'retry' ? found : [],
    ),
  );
  const isNotable = (span: number): boolean =>
    parent[span]! < 0 ||
    lane[parent[span]!] !== lane[span] ||
    peerLane[span]! >= 0 ||
    (flags[span]! & SPAN_FLAG.call) !== 0 ||
    (role[span] !== SPAN_ROLE.internal && role[span] !== SPAN_ROLE.client) ||
    named.has(span);
  return (span) => (flags[span]! & AGENT_STEP) !== 0 || ((flags[span]! & SPAN_FLAG.duplicate) === 0 && isNotable(span));
}

/** A tool span may also send the request to its server. Only its messages without a span at the other end are duplicates. */
export function isDuplicateMessage(
  { kind, partner }: Pick<Columns, 'kind' | 'partner'>,
  { spans, spanOfEvent }: Explanation,
  event: number,
): boolean {
  const span = spanOfEvent[event] ?? -1;
  if (span < 0 || (spans.flags[span]! & SPAN_FLAG.duplicate) === 0 || !isMessageEvent(kind[event]!)) return false;
  const other = spanOfEvent[partner[event]!] ?? -1;
  return other < 0 || other === span || (spans.flags[span]! & SPAN_FLAG.tool) === 0;
}

/** Returns whether a trace has messages. Without them, its inner spans are its only content. */
export function hasMessages({ kind, length }: Pick<Columns, 'kind' | 'length'>): boolean {
  return kind.subarray(0, length).includes(KIND.send);
}

/** Returns the events at which a failure begins or a late response is sent, in ascending order. */
export function spanFaults({ spans: { length, flags, lastEvent } }: Explanation): Int32Array {
  const events: number[] = [];
  for (let span = 0; span < length; span++)
    if ((flags[span]! & (SPAN_FLAG.failureOrigin | SPAN_FLAG.late)) !== 0 && lastEvent[span]! >= 0)
      events.push(lastEvent[span]!);
  return Int32Array.from(events).sort();
}

/** Returns a predicate that is true for the events that the story omits. */
export function omittedBySpanStory(columns: Columns, explanation: Explanation): (event: number) => boolean {
  const isStorySpan = storySpans(explanation);
  const showsAllSpans = !hasMessages(columns);
  return (event) => {
    const kind = columns.kind[event];
    if (kind === KIND.note || isDuplicateMessage(columns, explanation, event)) return true;
    const span = explanation.spanOfEvent[event] ?? -1;
    return (kind === KIND.begin || kind === KIND.end) && !showsAllSpans && span >= 0 && !isStorySpan(span);
  };
}
