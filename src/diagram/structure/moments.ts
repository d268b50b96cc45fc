/**
 * Groups the visible events of a story into moments, which are its rows.
 *
 * All that a node does in response to one delivery, timer or call is one mark, and nodes that act at the same time share
 * a row. A new row begins at a new time, at the delivery of a message that was sent in the row, or when a node acts for
 * a second time, except to respond to the same request of another peer. y never decreases with the event index.
 * A check at the end of the run joins the last row. Moments depend only on the columns, so rows do not move when details
 * are loaded.
 */
import { firstWhere } from '../../base/structures/binary-search';
import { isSendOrDelivery } from '../../trace/kinds';
import { EVENT_KINDS, KIND, triggerOf } from '../../trace/trace';
import type { Columns } from '../../trace/trace';
import { IMPORTANCE } from './importance';
import { longWaitsOf } from './long-waits';
import { endsRun } from '../../trace/final-checks';

/** A story with more visible events has a row per event, which can be built incrementally. */
export const MAX_MOMENT_EVENTS = 5_000;
/** Maximum number of events with a label of their own in one mark. */
const MAX_LABELLED = 3;
/** The space for a break, in rows. A short story spaces its rows by their content instead (fit.ts). */
const BREAK_ROWS = 0.6;

/** Kinds that are drawn across all lanes, and so have a row of their own. */
const ACROSS_LANES: ReadonlySet<number> = new Set([KIND.partition, KIND.heal]);
/** Kinds that change a node's status, and so never share a mark with its earlier events. */
const STATUS: ReadonlySet<number> = new Set([KIND.crash, KIND.restart, KIND.pause, KIND.resume, KIND['clock-set']]);

export interface Moment {
  /** The range of events, including the hidden events of the same instant. `to` is exclusive. */
  readonly from: number;
  readonly to: number;
  /** The end of the events of the row's instant. It is less than `to` only if a later check has joined the row. */
  readonly instantTo: number;
  /** The visible events, in order. */
  readonly events: readonly number[];
  /** The time since the previous row if that is a long wait, and otherwise 0. */
  readonly waitUs: number;
}

export interface Moments {
  readonly all: readonly Moment[];
  /** Position of each row's centre, in rows. */
  readonly offsets: readonly number[];
  /** Returns the row of an event. For an event between two rows, returns the earlier one, or -1 if there is none. */
  rowAt(event: number): number;
}

/** The events of one lane in the row being built. */
interface Mark {
  /** The trigger of the latest handler. */
  handler: number;
  /** True if the node has done more than receive messages. */
  hasActed: boolean;
  hasCounted: boolean;
  labelled: number;
  /** The origins of the messages that end here, each as the sender's row and lane. */
  readonly origins: Set<string>;
}

/** `events` are the visible events, in order. `isAlone` selects those that need a row of their own, such as a fold. */
export function groupMoments(
  columns: Columns,
  events: ArrayLike<number>,
  isAlone: (event: number) => boolean = () => false,
): Moments {
  const groups = groupEvents(columns, Array.from(events), isAlone);
  const waits = longWaitsOf(columns, groups);
  const starts = groups.map((group, row) => startOf(columns, group[0]!, groups[row - 1]?.at(-1) ?? -1));
  const all = groups.map((group, row): Moment => {
    const isAtInstant = (event: number): boolean => columns.t[event] === columns.t[group[0]!];
    let instantTo = group.findLast(isAtInstant)! + 1;
    while (instantTo < (starts[row + 1] ?? columns.length) && isAtInstant(instantTo)) instantTo++;
    const to = Math.max(instantTo, group.at(-1)! + 1);
    return { from: starts[row]!, to, instantTo, events: group, waitUs: waits[row]! };
  });
  let offset = -0.5;
  return {
    all,
    offsets: waits.map((us) => (offset += us > 0 ? 1 + BREAK_ROWS : 1)),
    rowAt: (event) => firstWhere(0, starts.length, (i) => starts[i]! > event) - 1,
  };
}

/** Returns the visible events that share the mark of an event. A loss is drawn on its message's line instead. */
export function markOf(moments: Moments, { node, kind }: Columns, event: number): readonly number[] {
  if (kind[event] === KIND.lose) return [event];
  const events = moments.all[moments.rowAt(event)]?.events ?? [];
  return events.includes(event)
    ? events.filter((other) => node[other] === node[event] && kind[other] !== KIND.lose)
    : [event];
}

/** Returns the event that represents a mark or a row: its first `preferred` event, or else the first most important one. */
export function mainEventOf({ kind }: Columns, events: readonly number[], preferred: readonly number[] = []): number {
  const firstPreferred = events.find((event) => preferred.includes(event));
  if (firstPreferred !== undefined) return firstPreferred;
  const rank = (event: number): number =>
    // A role change or a timeout has priority over the messages around it.
    isSendOrDelivery(kind[event]!) ? 0 : IMPORTANCE[EVENT_KINDS[kind[event]!]!];
  return events.reduce((best, event) => (rank(event) > rank(best) ? event : best));
}

function groupEvents(columns: Columns, events: readonly number[], isAlone: (event: number) => boolean): number[][] {
  const { t, node, kind, label, partner } = columns;
  const groups: number[][] = [];
  const rowOfSend = new Map<number, number>();
  const marks = new Map<number, Mark>();
  const handlers = events.map((event) => triggerOf(columns, event));
  /** The handlers that have a visible effect besides their delivery. */
  const active = new Set(handlers.filter((_, k) => kind[events[k]!] !== KIND.deliver));
  /** The handlers that count votes. Their ticks lie on other lanes, so no other node shares their row. */
  const counting = new Set(handlers.filter((_, k) => kind[events[k]!] === KIND.quorum));
  /** The handlers with a visible effect other than a response to their sender. */
  const busy = new Set(handlers.filter((handler, k) => events[k] !== handler && !isResponse(events[k]!, handler)));
  const lastActed = events.findLastIndex((event) => kind[event] !== KIND.violation);
  let isClosed = true;
  for (const [k, event] of events.entries()) {
    const needsRow = ACROSS_LANES.has(kind[event]!) || isAlone(event);
    const isLastCheck = lastActed >= 0 && k > lastActed && !needsRow && endsRun(columns, event);
    if (!isLastCheck && (isClosed || needsRow || t[event] !== t[events[k - 1]!] || conflicts(event, handlers[k]!))) {
      groups.push([]);
      marks.clear();
    }
    isClosed = needsRow;
    groups.at(-1)!.push(event);
    add(event, handlers[k]!);
  }
  return groups;

  function conflicts(event: number, handler: number): boolean {
    // A message that is lost when it is sent must not split its broadcast, nor a violation the row of its cause.
    if (kind[event] === KIND.lose || kind[event] === KIND.violation) return false;
    const isDelivery = kind[event] === KIND.deliver;
    if (isDelivery && rowOfSend.get(partner[event]!) === groups.length - 1) return true;
    const mark = marks.get(node[event]!);
    for (const other of marks.values()) if (other !== mark && (counting.has(handler) || other.hasCounted)) return true;
    if (mark === undefined) return false;
    if (mark.hasCounted && kind[event] === KIND.quorum) return true;
    if (STATUS.has(kind[event]!) || (isDelivery && mark.origins.has(originOf(event)))) return true;
    const isAlike = !busy.has(handler) && !busy.has(mark.handler) && label[handler] === label[mark.handler];
    if (handler !== mark.handler && mark.hasActed && active.has(handler) && !(isAlike && mark.labelled === 0))
      return true;
    return isLabelled(event) && mark.labelled >= MAX_LABELLED;
  }

  function add(event: number, handler: number): void {
    if (kind[event] === KIND.lose || kind[event] === KIND.violation) return;
    const mark = marks.get(node[event]!) ?? {
      handler,
      hasActed: false,
      hasCounted: false,
      labelled: 0,
      origins: new Set(),
    };
    marks.set(node[event]!, mark);
    mark.handler = handler;
    if (kind[event] === KIND.deliver) mark.origins.add(originOf(event));
    else mark.hasActed = true;
    if (kind[event] === KIND.send) rowOfSend.set(event, groups.length - 1);
    if (kind[event] === KIND.quorum) mark.hasCounted = true;
    else if (isLabelled(event)) mark.labelled++;
  }

  function isResponse(event: number, handler: number): boolean {
    const isExchange = kind[handler] === KIND.deliver && kind[event] === KIND.send;
    return isExchange && node[partner[event]!] === node[partner[handler]!];
  }

  function originOf(delivery: number): string {
    return `${rowOfSend.get(partner[delivery]!) ?? `#${delivery}`} ${node[partner[delivery]!]}`;
  }

  function isLabelled(event: number): boolean {
    return kind[event] !== KIND.send && kind[event] !== KIND.deliver;
  }
}

/** Returns where a row starts: at the hidden events of its instant, except those that belong to the previous row. */
function startOf(columns: Columns, first: number, previous: number): number {
  const { t } = columns;
  const limit = t[previous] === t[first] ? Math.max(previous + 1, triggerOf(columns, first)) : previous + 1;
  let from = first;
  while (from > limit && t[from - 1] === t[first]) from--;
  return from;
}
