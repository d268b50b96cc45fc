/** Converts events and times to positions in a story. */
import type { RowAxis } from './row-axis';
import { KIND } from '../../trace/trace';
import { firstWhere } from '../../base/structures/binary-search';
import { momentsOf } from './row-axis';

/**
 * A position along the time axis. In a short story it counts rows: a fraction lies between two rows, -1 is the start of
 * the lanes, and the number of rows is their end. In a window it is a y.
 */
export type Position = number;

export const START: Position = -1;
/** Min distance of a time between two rows from either row. */
const MIN_FRACTION = 0.25;

/** A hidden event between two rows is halfway between them. */
export function positionOf({ moments, columns }: RowAxis, event: number): Position {
  const row = moments!.rowAt(event);
  if (row < 0) return START;
  const { instantTo, to } = moments!.all[row]!;
  return event < (columns.kind[event] === KIND.violation ? to : instantTo) ? row : row + 0.5;
}

export function positionOfTime({ moments, columns }: RowAxis, us: number): Position {
  const rows = moments!.all;
  const timeOf = (row: number): number => columns.t[rows[row]!.events[0]!]!;
  const next = firstWhere(0, rows.length, (row) => timeOf(row) >= us);
  if (next === 0 || next === rows.length || timeOf(next) === us) return next;
  const fraction = (us - timeOf(next - 1)) / (timeOf(next) - timeOf(next - 1));
  return next - 1 + Math.min(1 - MIN_FRACTION, Math.max(MIN_FRACTION, fraction));
}

/** Returns the visible events that share the mark of an event, which may itself be hidden. */
export function eventsAtMark(axis: RowAxis, event: number): readonly number[] {
  if (momentsOf(axis) === undefined) return [event];
  return eventsAt(axis, axis.columns.node[event]!, positionOf(axis, event));
}

/** Returns the visible events of a node in a row. */
export function eventsAt({ moments, columns }: RowAxis, node: number, position: Position): readonly number[] {
  return moments!.all[position]?.events.filter((event) => columns.node[event] === node) ?? [];
}
