/** Chooses the rows of a picture with a lead: first its evidence, and then as much context as a screen holds. */
import { SPAN_FLAG, SPAN_ROLE } from '../span-report/explanation';
import { findingKind } from '../span-report/finding-kinds';
import { largeRows } from '../span-report/named-spans';
import { operationOf } from './choice';
import type { Choice, Size } from './choice';
import type { Lead } from './incident';
import { writesAfterPublishes } from './later-writes';
import { missingHandlerOf, recordedSpans } from './message-spans';
import { writesNamedBy } from './related-findings';
import { durationOf, hasFlag, pathTo } from './rows';
import type { Row, Rows } from './rows';

interface OtherFinding {
  readonly rows: readonly Row[];
  readonly isNear: boolean;
  readonly costsOnlyTime: boolean;
}

const LANES = 8;
const FULL: Size = { rows: 16, lanes: LANES };
const CALM: Size = { rows: 12, lanes: LANES };
const SMALL: Size = { rows: 8, lanes: LANES };
/** A path that does not fit keeps this many of its last calls. */
const NEAREST_CALLERS = 4;
const MAX_SINGLE_OFFERS = 24;
const MAX_OTHER_FINDINGS = 8;
const MAX_SLOWEST_ROWS = 2;
/** A call is slow from this share of its handler, and from this duration. */
const SLOW_SHARE = 0.25;
const SLOW_US = 100_000;
const ENDS_TRANSACTION = SPAN_FLAG.commits | SPAN_FLAG.rollsBack;

/** Returns the rows that are evidence, with each write that a finding calls repeated or late. The other chosen rows are context. */
export function chooseLeadRows(all: Rows, lead: Lead, choice: Choice): Set<Row> {
  const named = rowsAt(all, [...lead.spans, ...(lead.numbered ?? [])]);
  const own = [...named, ...callsOfMissingHandlers(all, lead)];
  const marked = all.ofSpan[lead.marked.span];
  if (marked !== undefined) forceWithPath(choice, marked);
  if (!choice.offer(own, FULL))
    for (const row of [...own.slice(0, 1), ...own.slice(-1), ...own.slice(1, MAX_SINGLE_OFFERS)])
      choice.offer([row], FULL);
  const others = otherFindings(all, new Set(choice.rows));
  // A linked job has no path from the request that caused it.
  choice.force(ownRowsAt(all, [all.explanation.root]));
  // The first finding says why the request failed, also if a repeated write is marked instead.
  if (all.explanation.summary.failed) choice.offer(others[0]?.rows.slice(0, 1) ?? [], FULL);
  for (const { rows, isNear, costsOnlyTime } of others) if (isNear && !costsOnlyTime) choice.offer(rows, FULL);
  const evidence = new Set(choice.rows);
  const subjects = own.filter((row) => evidence.has(row) && (row.call?.kind !== 'publish' || row === marked));
  const beside = callsBeside(all, subjects, evidence);
  const writes = new Set(rowsAt(all, all.explanation.findings.slice(0, MAX_OTHER_FINDINGS).flatMap(writesNamedBy)));
  choice.offerGroups(
    beside.filter((row) => writes.has(row)),
    FULL,
  );
  chooseContext(all, beside, others, choice);
  return new Set([...evidence, ...writes]);
}

/** `beside` are the other calls of the lead's handlers. Each offer is less important than the one before it. */
function chooseContext(all: Rows, beside: readonly Row[], others: readonly OtherFinding[], choice: Choice): void {
  const { spans, root } = all.explanation;
  const offer = (isWanted: (row: Row) => boolean, limit: Size): void =>
    choice.offerGroups(beside.filter(isWanted), limit);
  offer((row) => hasFlag(spans, row, SPAN_FLAG.writes | SPAN_FLAG.failed), FULL);
  offer((row) => hasFlag(spans, row, ENDS_TRANSACTION), FULL);
  offer((row) => isSlowCall(all, row), FULL);
  // A gateway only forwards the request, so its one call names the service that handles it.
  const forwarded = all.ofSpan[root]?.children.filter(({ call }) => call !== undefined) ?? [];
  if (forwarded.length === 1) choice.offer(forwarded, CALM);
  for (const { rows, costsOnlyTime } of others) if (costsOnlyTime) choice.offer(rows, FULL);
  offer((row) => !hasFlag(spans, row, SPAN_FLAG.query), CALM);
  // A message that was published twice has a finding for each of its consumers.
  for (const { rows } of others) choice.offer(rows, rows[0]?.call?.kind === 'delivery' ? SMALL : CALM);
  // A publish without any delivery would look like a lost message.
  const undelivered = choice.rows.filter(
    ({ call, children }) => call?.kind === 'publish' && !children.some(choice.has),
  );
  choice.offerGroups(
    undelivered.flatMap(({ children }) => children.filter((row) => !all.foreign.has(row))),
    CALM,
  );
  choice.offerGroups(writesAfterPublishes(all, choice.rows), FULL);
  offer((row) => !hasFlag(spans, row, SPAN_FLAG.begins | SPAN_FLAG.besideStatement), SMALL);
}

/** A picture without the work that took most of the time would misrepresent the request, so these rows have no limit. */
export function forceSlowestRows(all: Rows, choice: Choice): void {
  const { explanation } = all;
  const minUs = Math.max(SLOW_US, explanation.summary.us * SLOW_SHARE);
  const slow = largeRows(explanation).filter(({ us }) => us > minUs);
  const spans = slow.toSorted((a, b) => b.us - a.us).map(({ span }) => span);
  const rows = ownRowsAt(all, spans);
  const slowest = rows.slice(0, MAX_SLOWEST_ROWS);
  const work = innermostWork(all, slowest.at(-1), rows.slice(MAX_SLOWEST_ROWS));
  for (const row of work === undefined ? slowest : slowest.with(-1, work))
    choice.force(pathTo(row).slice(-NEAREST_CALLERS));
}

/** Each wait for a task is longer than that task, so nested waits would displace the work that takes the time. */
function innermostWork(
  { explanation: { spans } }: Rows,
  wait: Row | undefined,
  others: readonly Row[],
): Row | undefined {
  if (wait === undefined || wait.call !== undefined) return undefined;
  const depthBelowWaiter = ({ span }: Row): number => {
    let depth = 0;
    for (let at = span; at >= 0; at = spans.parent[at]!, depth++) if (at === spans.parent[wait.span]) return depth;
    return 0;
  };
  const nested = others.filter((row) => depthBelowWaiter(row) > 1);
  return nested.toSorted((a, b) => depthBelowWaiter(b) - depthBelowWaiter(a))[0];
}

/** A finding is near if it has a row of the lead's paths, or a call of their handlers. Another consumer is not near. */
function otherFindings(all: Rows, paths: ReadonlySet<Row>): OtherFinding[] {
  const { explanation } = all;
  const isNear = (row: Row): boolean => paths.has(row) || (row.call?.kind !== 'delivery' && paths.has(row.parent!));
  return explanation.findings.slice(0, MAX_OTHER_FINDINGS).map((finding) => {
    const rows = rowsAt(all, recordedSpans(explanation, finding));
    return { rows, isNear: rows.some(isNear), costsOnlyTime: findingKind(finding).costsOnlyTime };
  });
}

/** Omits the calls with the name of a subject, or of evidence in their handler. They would contradict its count. */
function callsBeside(all: Rows, subjects: readonly Row[], evidence: ReadonlySet<Row>): Row[] {
  const operationsOf = (rows: readonly Row[]): Set<string> => new Set(rows.map((row) => operationOf(all, row)));
  const counted = operationsOf(subjects);
  const handlers = new Set(subjects.flatMap((row) => (row.handler >= 0 ? row : (row.parent ?? []))));
  return [...handlers].flatMap(({ children }) => {
    const shown = operationsOf(children.filter((row) => evidence.has(row)));
    const isCounted = (operation: string): boolean => counted.has(operation) || shown.has(operation);
    // The calls of a missing handler are below its publish, beside the deliveries to other consumers.
    const isCall = (row: Row): boolean =>
      row.call !== undefined && row.call.kind !== 'delivery' && !isTransport(all, row);
    return children.filter(
      (row) => isCall(row) && !evidence.has(row) && !all.foreign.has(row) && !isCounted(operationOf(all, row)),
    );
  });
}

/** A queue on top of a store publishes with commands of that store. The arrow of the publish stands for them. */
function isTransport({ explanation: { spans } }: Rows, row: Row): boolean {
  const isInPublish = spans.role[spans.parent[row.span]!] === SPAN_ROLE.producer;
  return (
    isInPublish && hasFlag(spans, row, SPAN_FLAG.query) && !hasFlag(spans, row, SPAN_FLAG.failed | SPAN_FLAG.orphan)
  );
}

/** A handler without a span is visible only by a call. A numbered write is such a call. */
function callsOfMissingHandlers(all: Rows, { executions = [], numbered }: Lead): Row[] {
  const handlers =
    numbered === undefined ? executions.flatMap((span) => missingHandlerOf(all.explanation, span) ?? []) : [];
  return handlers.flatMap(({ orphans }) => rowsAt(all, orphans!).find(({ call }) => call !== undefined) ?? []);
}

function rowsAt({ ofSpan }: Rows, spans: readonly number[]): Row[] {
  return [...new Set(spans.flatMap((span) => ofSpan[span] ?? []))];
}

function ownRowsAt(all: Rows, spans: readonly number[]): Row[] {
  return rowsAt(all, spans).filter((row) => !all.foreign.has(row));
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
