/** Decides what the diagram of several requests states about them, and which statement it marks. */
import { truncatedLine } from '../../../base/wording/text';
import type { OrderFact } from '../../../span-analysis/follow/order-fact';
import { NO_ORDER_FACTS, ORDER_NOTES, orderFactWords } from '../../../span-analysis/follow/order-text';
import type { OrderNames } from '../../../span-analysis/follow/order-text';
import type { Span } from '../../../spans/span';
import type { Lead } from '../../../trace/incident/incident';
import type { SpanTable } from '../../../trace/span-report/explanation';
import { spanLabel } from '../../../trace/span-report/operation';
import type { BackgroundNote } from '../../../trace/span-report/overlaps';
import { requestName } from '../../../trace/span-report/together';
import type { TogetherStatements } from '../../../trace/span-report/together';
import type { JoinedRequests } from './joined-requests';
import type { Subject } from './key-calls';
import { isAboutRows, overlapFactWords } from './overlap-facts';
import type { OverlapFact, StatementWords } from './overlap-facts';

export interface Statement extends Subject {
  readonly marked: Lead['marked'];
  readonly background: BackgroundNote;
  words(names: OrderNames, isShared: boolean): StatementWords;
}

const MAX_CALL_CHARS = 80;

/** Returns the most specific statement first. */
export function statementsOf(
  { indexOf }: JoinedRequests,
  order: readonly OrderFact[],
  overlap: OverlapFact | undefined,
): Statement[] {
  const ofOrder = order.map((fact): Statement => ({
    spans: fact.spans.map(indexOf),
    marked: { span: indexOf(fact.at), at: fact.kind === 'after-commit' ? 'end' : 'start' },
    resource: fact.kind === 'after-commit' ? 'locks' : 'rows',
    background: ORDER_NOTES[fact.kind],
    words: (names) => orderFactWords(fact, names),
  }));
  if (overlap === undefined) return ofOrder;
  const { kind, background, call, others } = overlap;
  const ofOverlap: Statement = {
    spans: [call, ...others.map((other) => other.call)].map(indexOf),
    marked: { span: indexOf(call), at: isAboutRows(kind) ? 'start' : 'end' },
    resource: kind === 'pool' ? 'pool' : isAboutRows(kind) ? 'rows' : 'locks',
    background,
    words: (names, isShared) => overlapFactWords(overlap, names, isShared),
  };
  return [ofOverlap, ...ofOrder];
}

/** `table` has the names of the view, or those of a shared copy. */
export function wordStatements(
  { requests, indexOf }: JoinedRequests,
  statements: readonly Statement[],
  table: SpanTable,
  isShared: boolean,
): TogetherStatements {
  const names: OrderNames = {
    request: (trace) => requestName(requests.findIndex(({ summary }) => summary.trace === trace) + 1),
    call: (span: Span) => truncatedLine(spanLabel(table, indexOf(span)), MAX_CALL_CHARS),
  };
  const words = statements.map((statement) => statement.words(names, isShared));
  const [first] = statements;
  if (first === undefined) return { lead: undefined, facts: [NO_ORDER_FACTS] };
  const { label, text: sentence } = words[0]!;
  return {
    lead: { spans: first.spans, marked: first.marked, label, sentence, tone: 'statement', note: first.background },
    facts: words.flatMap(({ text, details = [] }) => [text, ...details]),
  };
}
