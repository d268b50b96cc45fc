/**
 * Groups the visible events of a story into moments, which are its rows.
 *
 * All that a node does in response to one delivery, timer or call is one mark, and nodes that act at the same time share
 * a row. A new row begins at a new time, at the delivery of a message that was sent in the row, or when a node acts for
 * a second time, except to respond to the same request of another peer. y never decreases with the event index.
 * Moments depend only on the columns, so rows do not move when details are loaded.
 */
import { firstWhere } from '../../base/binary-search';
import { EVENT_KINDS, KIND } from '../../trace/trace';
import type { Columns } from '../../trace/trace';
import { IMPORTANCE } from './importance';

/** A story with more visible events has a row per event, which can be built incrementally. */
export const MAX_MOMENT_EVENTS = 5_000;
/** Maximum number of events with a label of their own in one mark. */
const MAX_LABELLED = 3;
/** A wait is long if it is this many times the median interval between rows. */
const LONG_WAIT = 20;
/** Height of a long wait, in rows. */
const WAIT_ROWS = 1.5;

/** Kinds that are drawn across all lanes, and so have a row of their own. */
const ACROSS_LANES: ReadonlySet<number> = new Set([KIND.partition, KIND.heal]);
/** Kinds that change a node's status, and so never share a mark with its earlier events. */
const STATUS: ReadonlySet<number> = new Set([KIND.crash, KIND.restart, KIND.pause, KIND.resume, KIND['clock-set']]);

export interface Moment {
  /** The range of events, including the hidden events of the same instant. `to` is exclusive. */
  readonly from: number;
  readonly to: number;
  /** The visible events, in order. */
  readonly events: readonly number[];
  /** Distance from the previous row, in rows: 1, or more after a long wait. */
  readonly wait: number;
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
  const waits = waitsOf(groups.map((group) => columns.t[group[0]!]!));
  const starts = groups.map((group, row) => startOf(columns, group[0]!, groups[row - 1]?.at(-1) ?? -1));
  const all = groups.map((group, row): Moment => {
    let to = group.at(-1)! + 1;
    while (to < (starts[row + 1] ?? columns.length) && columns.t[to] === columns.t[group[0]!]) to++;
    return { from: starts[row]!, to, events: group, wait: waits[row]! };
  });
  let offset = -0.5;
  return {
    all,
    offsets: waits.map((wait) => (offset += wait)),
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

/** Returns the event that represents a mark or a row: the most important one, and among those the first. */
export function mainEventOf({ kind }: Columns, events: readonly number[]): number {
  const rank = (event: number): number =>
    // The role change or the timeout is the news, rather than the messages around it.
    kind[event] === KIND.send || kind[event] === KIND.deliver ? 0 : IMPORTANCE[EVENT_KINDS[kind[event]!]!];
  return events.reduce((best, event) => (rank(event) > rank(best) ? event : best));
}

function groupEvents(columns: Columns, events: readonly number[], isAlone: (event: number) => boolean): number[][] {
  const { t, node, kind, label, partner } = columns;
  const groups: number[][] = [];
  const rowOfSend = new Map<number, number>();
  const marks = new Map<number, Mark>();
  const handlers = events.map((event) => handlerOf(columns, event));
  /** The handlers that have a visible effect besides their delivery. */
  const active = new Set(handlers.filter((_, k) => kind[events[k]!] !== KIND.deliver));
  /** The handlers that count votes. Their ticks lie on other lanes, so no other node shares their row. */
  const counting = new Set(handlers.filter((_, k) => kind[events[k]!] === KIND.quorum));
  /** The handlers with a visible effect other than a response to their sender. */
  const busy = new Set(handlers.filter((handler, k) => events[k] !== handler && !isResponse(events[k]!, handler)));
  let isClosed = true;
  for (const [k, event] of events.entries()) {
    const needsRow = ACROSS_LANES.has(kind[event]!) || isAlone(event);
    if (isClosed || needsRow || t[event] !== t[events[k - 1]!] || conflicts(event, handlers[k]!)) {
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

/** Returns the trigger of the handler in which an event happened: its earliest cause on the same node and instant. */
function handlerOf({ t, node, kind, cause }: Columns, event: number): number {
  let handler = event;
  while (kind[handler] !== KIND.deliver && kind[handler] !== KIND.timer && kind[handler] !== KIND.invoke) {
    const next = cause[handler]!;
    if (next < 0 || next >= handler || node[next] !== node[event] || t[next] !== t[event]) break;
    handler = next;
  }
  return handler;
}

/** Returns where a row starts: at the hidden events of its instant, except those that belong to the previous row. */
function startOf(columns: Columns, first: number, previous: number): number {
  const { t } = columns;
  const limit = t[previous] === t[first] ? Math.max(previous + 1, handlerOf(columns, first)) : previous + 1;
  let from = first;
  while (from > limit && t[from - 1] === t[first]) from--;
  return from;
}

/** Returns the distance of each row from the previous one, in rows. */
function waitsOf(timesUs: readonly number[]): number[] {
  const intervals = timesUs.map((us, row) => us - (timesUs[row - 1] ?? us));
  const sorted = intervals.filter((us) => us > 0).sort((a, b) => a - b);
  const longUs = LONG_WAIT * (sorted[(sorted.length - 1) >> 1] ?? Infinity);
  return intervals.map((us) => (us < longUs ? 1 : WAIT_ROWS));
}
