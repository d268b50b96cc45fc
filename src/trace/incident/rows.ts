/**
 * The rows that a sequence diagram can have: one for each call, and one for each other span with events. A row's parent
 * is the call whose handler made it, by the parents of the span table. Nothing here is recursive.
 */
import { SPAN_FLAG, SPAN_ROLE } from '../span-report/explanation';
import type { Explanation, SpanTable } from '../span-report/explanation';
import { isInFocus } from '../span-report/focus';
import { treeOf } from '../span-report/tree';
import type { Columns } from '../trace';
import { callsOf, senderOf } from './calls';
import type { Call } from './incident';
import { deliveryBeside, missingHandlerOf } from './message-spans';

export interface Row {
  /** Undefined for the work of a span that has no arrow. */
  readonly call: Call | undefined;
  readonly span: number;
  /** The span in which the rows below this one run, or -1. */
  readonly handler: number;
  /** Equal for rows with the same ends, name and outcome. */
  readonly key: number;
  readonly parent: Row | undefined;
  /** In order of their start. */
  readonly children: readonly Row[];
  /** The position in depth-first order, and the position after the last descendant. */
  readonly index: number;
  readonly after: number;
  readonly depth: number;
}

export interface Rows {
  readonly columns: Columns;
  readonly explanation: Explanation;
  /** In depth-first order. */
  readonly all: readonly Row[];
  readonly callCount: number;
  /** The work of other requests in a shared batch, and the second records of deliveries. They are drawn only on request. */
  readonly foreign: ReadonlySet<Row>;
  /** The row that shows a span. Undefined outside the focus. */
  readonly ofSpan: readonly (Row | undefined)[];
}

type OpenRow = { -readonly [K in keyof Row]: Row[K] } & { parent: OpenRow | undefined; children: OpenRow[] };

const OUTCOME = SPAN_FLAG.failed | SPAN_FLAG.abandoned | SPAN_FLAG.late | SPAN_FLAG.cancelled;

const built = new WeakMap<object, Rows>();

export function rowsOf(columns: Columns, explanation: Explanation): Rows {
  const identity = explanation.focus ?? explanation.spans;
  if (!built.has(identity)) built.set(identity, buildRows(columns, explanation));
  return { ...built.get(identity)!, columns, explanation };
}

/** Returns whether the span of a row, or its handler, has one of the flags. */
export function hasFlag({ flags }: SpanTable, { span, handler }: Row, flag: number): boolean {
  return ((flags[span]! | (flags[handler] ?? 0)) & flag) !== 0;
}

export function durationOf({ start, end }: SpanTable, { span }: Row): number {
  return end[span]! - start[span]!;
}

/** Returns a row and the rows above it, outermost first. */
export function pathTo(row: Row): Row[] {
  const path: Row[] = [];
  for (let at: Row | undefined = row; at !== undefined; at = at.parent) path.push(at);
  return path.reverse();
}

function buildRows(columns: Columns, explanation: Explanation): Rows {
  const { spans } = explanation;
  const newRow = createRowFactory(columns, explanation);
  const rows = callsOf(columns, explanation).map((call) => newRow(call.span, call.handler, call));
  const callCount = rows.length;
  const ofSpan = new Array<OpenRow | undefined>(spans.length);
  const sending = new Map<number, OpenRow>();
  for (const row of rows) if (row.span !== row.handler && !sending.has(row.span)) sending.set(row.span, row);
  // A batch has several deliveries. The one from its parent leads to its work.
  for (const row of rows)
    if (row.handler >= 0 && (!ofSpan[row.handler] || senderOf(explanation, row.call!) === spans.parent[row.handler]))
      ofSpan[row.handler] = row;
  /** For each span: the row of the handler in which it runs. */
  const enclosing = ofSpan.slice();
  const { order, firstChild } = treeOf(spans.parent);
  const wrapped = wrappedCalls(spans, order, firstChild, sending);
  for (const span of order) {
    if (!isInFocus(explanation, span)) continue;
    const up = spans.parent[span]!;
    const own = sending.get(span) ?? wrapped.get(span);
    // The parent of a call without its handler is only a guess, but its message is known.
    enclosing[span] ??= sending.get(missingHandlerOf(explanation, span)?.publish ?? -1) ?? enclosing[up];
    if (enclosing[span] === undefined && own === undefined)
      rows.push((enclosing[span] = ofSpan[span] = newRow(span, span)));
    ofSpan[span] ??= own ?? partOfCall(span) ?? innerRow(span);
  }
  for (const row of rows) row.parent = parentOf(row);
  const foreign = foreignRows(explanation, rows, ofSpan);
  let parents: Set<Row | undefined> | undefined;
  for (const row of rows) {
    const delivery = deliveryRecordedBy(explanation, row, ofSpan);
    if (delivery === undefined) continue;
    foreign.add(row);
    // The fold of the delivery counts its second record.
    parents ??= new Set(rows.map(({ parent }) => parent));
    if (!parents.has(row)) row.parent = delivery;
  }
  return { columns, explanation, all: depthFirst(spans, rows), callCount, foreign, ofSpan };

  /** A second record of a call, or a library's span inside a query, has the row of that call. */
  function partOfCall(span: number): OpenRow | undefined {
    const outer = ofSpan[spans.parent[span]!];
    const isPart = (spans.flags[span]! & SPAN_FLAG.duplicate) !== 0 && (spans.flags[span]! & SPAN_FLAG.tool) === 0;
    return isPart ? outer : undefined;
  }

  function innerRow(span: number): OpenRow | undefined {
    if (spans.firstEvent[span]! < 0) return enclosing[span];
    return rows[rows.push(newRow(span, -1)) - 1];
  }

  function parentOf(row: OpenRow): OpenRow | undefined {
    if (row.call === undefined) return row.handler < 0 ? enclosing[row.span] : undefined;
    const sender = senderOf(explanation, row.call);
    const publish = row.call.kind === 'delivery' ? sending.get(sender) : undefined;
    return publish ?? enclosing[sender < 0 ? spans.parent[row.span]! : sender];
  }
}

function foreignRows(explanation: Explanation, rows: readonly Row[], ofSpan: Rows['ofSpan']): Set<Row> {
  const { foreignSpans, batches = [] } = explanation.focus?.whole ?? explanation;
  const [foreign, shared] = [new Set(foreignSpans), new Set(batches.map(({ span }) => span))];
  const isOtherDelivery = (row: Row): boolean =>
    shared.has(row.handler) && ofSpan[row.handler] !== row && senderOf(explanation, row.call!) < 0;
  return new Set(rows.filter((row) => foreign.has(row.span) || isOtherDelivery(row)));
}

/** Returns the row of the delivery that a poll or a second instrumentation records again, if that has its own arrow. */
function deliveryRecordedBy<R extends Row>(
  explanation: Explanation,
  row: R,
  ofSpan: readonly (R | undefined)[],
): R | undefined {
  const { spans } = explanation;
  if (row.call?.kind !== 'delivery' || hasFlag(spans, row, SPAN_FLAG.failed)) return undefined;
  const delivery = deliveryBeside(explanation, row.span, (span) => ofSpan[span]?.call?.handler === span);
  return delivery === undefined ? undefined : ofSpan[delivery];
}

function createRowFactory(
  { label, partner }: Columns,
  { spans }: Explanation,
): (span: number, handler: number, call?: Call) => OpenRow {
  const keys = new Map<string, number>();
  return (span, handler, call) => {
    const outcome = (spans.flags[span]! | (spans.flags[handler] ?? 0)) & OUTCOME;
    const status = call && call.response >= 0 && partner[call.response]! >= 0 ? label[call.response] : -1;
    const ends = call === undefined ? spans.lane[span] : `${call.kind} ${call.from} ${call.to}`;
    const text = `${ends} ${spans.name[span]} ${spans.name[handler]} ${outcome} ${status}`;
    if (!keys.has(text)) keys.set(text, keys.size);
    return {
      call,
      span,
      handler,
      key: keys.get(text)!,
      parent: undefined,
      children: [],
      index: -1,
      after: -1,
      depth: 0,
    };
  };
}

/** Finds the spans of a library around one call, such as the query of an ORM around that of its driver. */
function wrappedCalls(
  { parent, role, flags, lane }: SpanTable,
  parentsFirst: Int32Array,
  firstChild: Int32Array,
  sending: ReadonlyMap<number, OpenRow>,
): Map<number, OpenRow> {
  const wrapped = new Map<number, OpenRow>();
  for (const span of parentsFirst.toReversed()) {
    const [up, row] = [parent[span]!, sending.get(span) ?? wrapped.get(span)];
    if (row === undefined || up < 0 || lane[up] !== lane[span] || sending.has(up)) continue;
    const isCall = role[up] === SPAN_ROLE.client || (flags[up]! & (SPAN_FLAG.query | SPAN_FLAG.duplicate)) !== 0;
    // A wrapper that fails after a successful call has its own failure to show.
    const hasSameOutcome = (flags[up]! & ~flags[row.span]! & SPAN_FLAG.failed) === 0;
    const isOnlyChild = firstChild[up + 1]! - firstChild[up]! === 1;
    const hasNoEvents = (flags[up]! & SPAN_FLAG.duplicate) !== 0;
    if (hasNoEvents || (isCall && hasSameOutcome && isOnlyChild)) wrapped.set(up, row);
  }
  return wrapped;
}

/** Links between traces can form a cycle. Its earliest row then loses its parent. */
function depthFirst({ start }: SpanTable, rows: OpenRow[]): Row[] {
  const startOf = (row: Row): number => start[row.span]!;
  rows.sort((a, b) => startOf(a) - startOf(b) || (a.call?.request ?? -1) - (b.call?.request ?? -1));
  for (const row of rows) row.parent?.children.push(row);
  const all: OpenRow[] = [];
  for (const top of [...rows.filter(({ parent }) => parent === undefined), ...rows]) {
    if (top.index >= 0) continue;
    top.parent?.children.splice(top.parent.children.indexOf(top), 1);
    top.parent = undefined;
    for (const pending = [top]; pending.length > 0;) {
      const row = pending.pop()!;
      row.index = all.push(row) - 1;
      row.depth = (row.parent?.depth ?? -1) + 1;
      for (let n = row.children.length - 1; n >= 0; n--) pending.push(row.children[n]!);
    }
  }
  for (const row of all.toReversed()) row.after = row.children.at(-1)?.after ?? row.index + 1;
  return all;
}
