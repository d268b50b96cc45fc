/** Chooses the rows of a picture with a lead: first its evidence, and then as much context as a screen holds. */
import { SPAN_FLAG } from '../span-report/explanation';
import { findingKind } from '../span-report/finding-kinds';
import { operationOf } from './choice';
import type { Choice, Size } from './choice';
import type { Lead } from './incident';
import { recordedSpans } from './message-spans';
import { durationOf, hasFlag, pathTo } from './rows';
import type { Row, Rows } from './rows';

const LANES = 8;
const FULL: Size = { rows: 16, lanes: LANES };
const CALM: Size = { rows: 12, lanes: LANES };
const SMALL: Size = { rows: 8, lanes: LANES };
/** A path that does not fit keeps this many of its last calls. */
const NEAREST_CALLERS = 4;
const MAX_SINGLE_OFFERS = 24;
const MAX_OTHER_FINDINGS = 8;
/** A call is slow from this share of its handler, and from this duration. */
const SLOW_SHARE = 0.25;
const SLOW_US = 100_000;
const ENDS_TRANSACTION = SPAN_FLAG.commits | SPAN_FLAG.rollsBack;

/** Returns the rows that are evidence. The other chosen rows are context. */
export function chooseLeadRows(all: Rows, lead: Lead, choice: Choice): Set<Row> {
  const { spans, findings, time, summary, root } = all.explanation;
  const rowsAt = (list: readonly number[]): Row[] => [...new Set(list.flatMap((span) => all.ofSpan[span] ?? []))];
  const own = rowsAt([...lead.spans, ...(lead.numbered ?? [])]);
  const marked = all.ofSpan[lead.marked.span];
  if (marked !== undefined) forceWithPath(choice, marked);
  if (!choice.offer(own, FULL))
    for (const row of [...own.slice(0, 1), ...own.slice(-1), ...own.slice(1, MAX_SINGLE_OFFERS)])
      choice.offer([row], FULL);
  const near = new Set(choice.rows);
  // A linked job has no path from the request that caused it.
  choice.force(rowsAt([root]));
  const others = findings
    .slice(0, MAX_OTHER_FINDINGS)
    .map((finding) => ({ finding, rows: rowsAt(recordedSpans(all.explanation, finding)) }));
  const isNear = (row: Row): boolean => near.has(row) || (row.parent !== undefined && near.has(row.parent));
  for (const { finding, rows } of others)
    if (!findingKind(finding).costsOnlyTime && rows.some(isNear)) choice.offer(rows, FULL);
  const evidence = new Set(choice.rows);

  // A further call with the name of the lead's calls would contradict their count.
  const counted = new Set(own.map((row) => operationOf(all, row)));
  const isSubject = (row: Row): boolean => choice.has(row) && (row.call?.kind !== 'publish' || row === marked);
  const handlers = new Set(own.filter(isSubject).flatMap((row) => (row.handler >= 0 ? row : (row.parent ?? []))));
  const beside = [...handlers]
    .flatMap(({ children }) => children)
    .filter((row) => row.call !== undefined && !all.foreign.has(row) && !counted.has(operationOf(all, row)));
  const offer = (isWanted: (row: Row) => boolean, limit: Size): void =>
    choice.offerGroups(beside.filter(isWanted), limit);
  offer((row) => hasFlag(spans, row, SPAN_FLAG.writes | SPAN_FLAG.failed), FULL);
  offer((row) => hasFlag(spans, row, ENDS_TRANSACTION), FULL);
  offer((row) => isSlowCall(all, row), FULL);
  // A gateway only forwards the request, so its one call names the service that handles it.
  const forwarded = all.ofSpan[root]?.children.filter(({ call }) => call !== undefined) ?? [];
  if (forwarded.length === 1) choice.offer(forwarded, CALM);
  for (const { finding, rows } of others) if (findingKind(finding).costsOnlyTime) choice.offer(rows, FULL);
  offer((row) => !hasFlag(spans, row, SPAN_FLAG.query), CALM);
  const [slowest] = time;
  if (slowest && slowest.us > Math.max(SLOW_US, summary.us * SLOW_SHARE)) choice.offer(rowsAt([slowest.span]), CALM);
  for (const { rows } of others) choice.offer(rows, CALM);
  choice.offerGroups(
    choice.rows.flatMap(({ call, children }) => (call?.kind === 'publish' ? children : [])),
    CALM,
  );
  offer((row) => !hasFlag(spans, row, SPAN_FLAG.begins | SPAN_FLAG.besideStatement), SMALL);
  return evidence;
}

/** Adds a row in any case. Of a path that is too long, it adds the start and the end. */
export function forceWithPath(choice: Choice, row: Row): void {
  if (choice.offer([row], FULL)) return;
  const path = pathTo(row);
  choice.force([path[0]!, ...path.slice(-1 - NEAREST_CALLERS)]);
}

export function isSlowCall({ explanation: { spans } }: Rows, row: Row): boolean {
  const handler = row.parent?.handler ?? -1;
  const handlerUs = handler < 0 ? Infinity : spans.end[handler]! - spans.start[handler]!;
  return row.call?.kind === 'call' && durationOf(spans, row) > Math.max(SLOW_US, handlerUs * SLOW_SHARE);
}
