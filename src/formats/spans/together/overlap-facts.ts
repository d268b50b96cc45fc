/** The sentences that begin the report of several requests. As in the list of a call, they state times and no cause. */
import { formatDuration } from '../../../base/wording/duration';
import { truncatedLine } from '../../../base/wording/text';
import { statementNameForms } from '../../../span-analysis/operation-names';
import { overlapsOf } from '../../../span-analysis/overlaps/overlaps';
import { storeOf } from '../../../span-analysis/overlaps/store';
import type { ListedTrace } from '../../../span-analysis/trace-list';
import { factsOf } from '../../../spans/facts/read-facts';
import { isConnectionWait } from '../../../spans/queues';
import { durationOf } from '../../../spans/span';
import type { Span } from '../../../spans/span';
import { hasFailed } from '../../../spans/span-error';
import type { SpanTable } from '../../../trace/span-report/explanation';
import { spanLabel } from '../../../trace/span-report/operation';
import { overlapText } from '../../../trace/span-report/overlap-text';
import type { OverlappingRequest } from '../../../trace/span-report/overlaps';
import type { DrawnRequest } from '../../../trace/span-report/together';
import { MAX_STATEMENT_CHARS, nameOf } from './steps';

interface Drawn {
  readonly traces: readonly ListedTrace[];
  readonly requests: readonly DrawnRequest[];
  /** The recorded span of each row of `table`. */
  readonly recorded: readonly Span[];
  readonly table: SpanTable;
  /** True if `table` is that of a shared copy. The calls of the other requests then get their shortened names too. */
  readonly isShared?: boolean;
}

/** Without a conflicting call, the subject is the longest wait for a connection. Returns none without an overlap. */
export function* overlapFacts(
  { traces, requests, recorded, table, isShared }: Drawn,
  conflicting: Span | undefined,
): Generator<void, string[]> {
  const call = conflicting ?? recorded.filter(isConnectionWait).sort((a, b) => durationOf(b) - durationOf(a))[0];
  const isCall = ({ trace, id }: Span): boolean => trace === call?.trace && id === call.id;
  const row = recorded.findIndex(isCall);
  if (call === undefined || row < 0) return [];
  const own = requests.find(({ lane }) => lane === table.lane[row])!;
  const { spans } = traces.find(({ summary }) => summary.trace === own.trace)!;
  const listed = (yield* overlapsOf(spans, spans.findIndex(isCall), traces))?.requests ?? [];
  if (listed.length === 0) return [];
  const us = durationOf(call) / 1000;
  const subject = isConnectionWait(call)
    ? 'The wait for a connection'
    : `The call “${truncatedLine(spanLabel(table, row), MAX_STATEMENT_CHARS)}”`;
  return [
    `${subject} in ${own.laneName} (${own.name}) ${hasFailed(call) ? 'failed after' : 'took'} ${formatDuration(us)}.`,
    ...listed.map((overlap) => {
      const other = requests.find(({ trace }) => trace === overlap.summary.trace)!;
      const label = isShared === true ? shortCallOf(overlap, traces) : overlap.call;
      return `${nameOf(other)} (${other.name}): ${overlapText({ ...overlap, call: label }, us)}`;
    }),
  ];
}

/** The label of any other call has only its verb and its table. */
function shortCallOf({ summary, span, call }: OverlappingRequest, traces: readonly ListedTrace[]): string {
  const { spans } = traces.find((each) => each.summary.trace === summary.trace)!;
  const recorded = spans.find(({ id }) => id === span)!;
  const query = factsOf(recorded).db?.query;
  return query !== undefined && storeOf(recorded).isKeyValue
    ? statementNameForms(query, factsOf(recorded)).short
    : call;
}
