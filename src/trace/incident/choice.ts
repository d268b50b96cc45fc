/** Collects the rows of a picture, and refuses those that would make it too large. */
import { addTo } from '../../base/structures/collections';
import { SPAN_FLAG } from '../span-report/explanation';
import { foldRepeats } from './repeats';
import type { RepeatRules } from './repeats';
import { hasFlag } from './rows';
import type { Row, Rows } from './rows';

export interface Size {
  readonly rows: number;
  readonly lanes: number;
}

export interface Choice {
  /** In depth-first order. */
  readonly rows: readonly Row[];
  has(row: Row): boolean;
  /** Adds rows whatever their size, and without the rows above them. */
  force(rows: readonly Row[]): void;
  /** Adds all these rows with the rows above them, or none if the picture would grow beyond the limit. */
  offer(rows: readonly Row[], limit: Size): boolean;
  /** Offers each group of equal rows, so that two executions show the same calls. */
  offerGroups(rows: readonly Row[], limit: Size): void;
}

/** The lane that a drawing adds for the broker. */
const BROKER = -2;
/** Each offer folds the whole choice again. After this many rows, the picture gets no more context. */
const MAX_EXAMINED_ROWS = 60_000;

export function createChoice(all: Rows, rules: RepeatRules, isHidden: (row: Row) => boolean): Choice {
  let chosen: readonly Row[] = [];
  let size: Size | undefined;
  let examined = 0;
  const isChosen = new Uint8Array(all.all.length);
  const has = (row: Row): boolean => isChosen[row.index] === 1;
  const measure = (rows: readonly Row[]): Size => sizeOf(all, foldRepeats(rows, rules).drawn);
  return {
    get rows() {
      return chosen;
    },
    has,
    force(rows) {
      accept(merged([...new Set(rows)].filter((row) => !has(row) && !isHidden(row))), undefined);
    },
    offer,
    offerGroups(rows, limit) {
      const groups = new Map<string, Row[]>();
      for (const row of rows) if (!has(row)) addTo(groups, operationOf(all, row), row);
      for (const group of groups.values()) offer(group, limit);
    },
  };

  function offer(rows: readonly Row[], limit: Size): boolean {
    if (examined > MAX_EXAMINED_ROWS) return false;
    const added = new Set<Row>();
    for (const row of rows)
      for (let at: Row | undefined = row; at && !has(at) && !added.has(at); at = at.parent) added.add(at);
    const visible = [...added].filter((row) => !isHidden(row));
    if (visible.length === 0) return true;
    const next = merged(visible);
    examined += next.length;
    const [before, after] = [(size ??= measure(chosen)), measure(next)];
    const fits = after.rows <= Math.max(limit.rows, before.rows) && after.lanes <= Math.max(limit.lanes, before.lanes);
    if (fits) accept(next, after);
    return fits;
  }

  function merged(added: readonly Row[]): Row[] {
    return [...chosen, ...added].sort((a, b) => a.index - b.index);
  }

  function accept(rows: readonly Row[], measured: Size | undefined): void {
    for (const row of rows) isChosen[row.index] = 1;
    [chosen, size] = [rows, measured];
  }
}

/** Equal for the rows of one operation of a service, whatever their instances and outcomes. */
export function operationOf({ explanation: { spans } }: Rows, { call, span }: Row): string {
  return `${call?.kind} ${spans.service[span]} ${spans.name[span]} ${spans.callee[span]}`;
}

export function sizeOf(all: Rows, drawn: readonly Row[]): Size {
  const { spans } = all.explanation;
  let rows = 0;
  for (const row of drawn) {
    const hasOwnReply = row.handler >= 0 && hasFlag(spans, row, SPAN_FLAG.failed | SPAN_FLAG.abandoned);
    const isJob = row.call === undefined && row.children.length > 0;
    rows += Number(!isJob) + Number(hasOwnReply);
  }
  return { rows, lanes: new Set(drawn.flatMap((row) => lanesOf(all, row))).size };
}

/** Returns the lanes of a row. A message has the broker's lane in place of its other party. */
export function lanesOf({ explanation: { spans } }: Rows, { call, span }: Row): number[] {
  if (call === undefined) return [spans.lane[span]!];
  if (call.kind === 'call') return call.from < 0 ? [call.to] : [call.from, call.to];
  return [call.kind === 'publish' ? call.from : call.to, BROKER];
}
