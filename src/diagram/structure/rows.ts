/**
 * Maps visible events to rows when a filter, a hidden lane or a fold hides some events.
 *
 * Two arrays serve all queries: the number of visible events before each event, and the event of each row. They take
 * eight bytes per event and grow with the trace. If nothing is hidden, `Rows` is `undefined` and an event's index is
 * its row.
 */
import { grown } from '../../base/structures/collections';

export interface Rows {
  /** Number of events processed so far. */
  readonly length: number;
  /** Number of rows, that is, of visible events. */
  readonly count: number;
  /** The row of an event, or -1 when it is hidden. */
  rowOf(event: number): number;
  /**
   * Returns the number of visible events before an event: its row, or for a hidden event the next visible one's row.
   */
  before(event: number): number;
  /** The event of a row, or -1 where there is none. */
  eventAt(row: number): number;
}

export interface GrowingRows extends Rows {
  /** Memory in use. */
  readonly bytes: number;
  /** Processes the events before `length`. `hidden` is non-zero for each hidden event. */
  update(length: number, hidden: Uint8Array): void;
}

export function createRows(capacity = 1024): GrowingRows {
  /** Visible events before event i; one more entry than there are events. */
  let visibleBefore = new Int32Array(capacity + 1);
  let eventOf = new Int32Array(16);
  let length = 0;
  let count = 0;

  const before = (event: number): number => (event <= 0 ? 0 : event >= length ? count : visibleBefore[event]!);

  return {
    get length() {
      return length;
    },
    get count() {
      return count;
    },
    get bytes() {
      return visibleBefore.byteLength + eventOf.byteLength;
    },
    before,
    rowOf(event) {
      if (event < 0 || event >= length) return -1;
      const row = visibleBefore[event]!;
      return visibleBefore[event + 1] === row ? -1 : row;
    },
    eventAt: (row) => (row >= 0 && row < count ? eventOf[row]! : -1),
    update(to, hidden) {
      if (to + 1 > visibleBefore.length)
        visibleBefore = grown(visibleBefore, Math.max(to + 1, visibleBefore.length * 2));
      // Allocate as if all were visible, so that the loop needs no bounds check. The excess is released below.
      if (count + to - length > eventOf.length)
        eventOf = grown(eventOf, Math.max(count + to - length, Math.min(count * 2, visibleBefore.length)));
      const [before, events] = [visibleBefore, eventOf];
      let visible = count;
      for (let event = length; event < to; event++) {
        if (hidden[event] === 0) events[visible++] = event;
        before[event + 1] = visible;
      }
      count = visible;
      if (eventOf.length > 4096 && count * 2 < eventOf.length) eventOf = eventOf.slice(0, count);
      length = Math.max(length, to);
    },
  };
}

/** Number of rows of a trace of `length` events. */
export function rowCount(rows: Rows | undefined, length: number): number {
  return rows === undefined ? length : rows.count;
}

/** Returns the event of a row. Without `rows`, all events are visible. */
export function eventOfRow(rows: Rows | undefined, row: number): number {
  return rows === undefined ? row : rows.eventAt(row);
}

/** Returns the number of visible events before an event. Without `rows`, all events are visible. */
export function rowsBefore(rows: Rows | undefined, event: number): number {
  return rows === undefined ? event : rows.before(event);
}

export function isHidden(rows: Rows | undefined, event: number): boolean {
  return rows !== undefined && event < rows.length && rows.rowOf(event) < 0;
}

/** Returns the event if it is visible, else the previous visible event, else the next one, or -1 if there is none. */
export function nearestVisible(rows: Rows | undefined, event: number): number {
  if (rows === undefined || !isHidden(rows, event)) return event;
  const row = rows.before(event);
  return row > 0 ? rows.eventAt(row - 1) : rows.eventAt(row);
}
