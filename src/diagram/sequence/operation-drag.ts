/** Finds the operation that a drag in the sequence diagram moves, and the time to which it moves it. */
import { KIND } from '../../trace/trace';
import type { Row } from '../content/sequence/rows';
import type { Scene } from '../scene/scene';
import type { SequenceHit } from './hit';
import { centreY } from './layout/metrics';
import type { SequenceLayout } from './layout/plan';

type Columns = Pick<Scene['columns'], 'kind' | 'cause' | 'node' | 't'>;

/** Beyond the first and the last row, this distance stands for the mean time between two rows. */
const OUTER_ROW_PX = 12;
const MIN_ROW_US = 1_000;

/** Returns the invocation that a row shows, or that has sent its request. A retry belongs to its timer instead. */
export function operationOfRow({ kind, cause, node }: Columns, row: Row): number | undefined {
  if (row.is === 'note' && row.look !== 'departure') return row.events.find((event) => kind[event] === KIND.invoke);
  const send = startOf(row);
  const origin = cause[send] ?? -1;
  return kind[origin] === KIND.invoke && node[origin] === node[send] ? origin : undefined;
}

/** The handle of an operation is its note or its request, with the lifeline at the request's tail. */
export function operationAt(columns: Columns, layout: SequenceLayout, hit: SequenceHit): number | undefined {
  const row = layout.diagram.rows[hit.row];
  if (row === undefined) return undefined;
  const isAtTail = hit.part === 'lifeline' && tailLaneOf(row) === hit.lane;
  return isAtTail || hit.part === row.is ? operationOfRow(columns, row) : undefined;
}

function tailLaneOf(row: Row): number | undefined {
  if (row.is === 'note') return row.look === 'departure' ? row.position : undefined;
  return row.departure === undefined ? row.from : undefined;
}

/** A sloped message starts at its departure. */
export function rowY({ boxes, ys, shapes }: SequenceLayout, row: number): number {
  return boxes[row]!.slope?.y1 ?? ys[row]! + centreY(shapes[row]!.body);
}

/**
 * Interpolates between the times at which the rows start. Rows are not strictly in the order of time, so the scale
 * starts at the dragged row, and never turns back.
 */
export function draggedTimeUs({ t }: Columns, layout: SequenceLayout, dragged: number, y: number): number {
  const anchors = layout.diagram.rows.map((row, k) => ({ y: rowY(layout, k), us: t[startOf(row)] ?? NaN }));
  const timed = anchors.filter(({ us }) => !Number.isNaN(us));
  let passed = anchors[dragged]!;
  const sign = y < passed.y ? -1 : 1;
  for (const anchor of timed.sort((a, b) => sign * (a.y - b.y))) {
    if (sign * (anchor.y - passed.y) <= 0) continue;
    const us = sign > 0 ? Math.max(passed.us, anchor.us) : Math.min(passed.us, anchor.us);
    if (sign * (anchor.y - y) >= 0) return passed.us + ((us - passed.us) * (y - passed.y)) / (anchor.y - passed.y);
    passed = { y: anchor.y, us };
  }
  const rowUs = Math.max(MIN_ROW_US, Math.abs(timed.at(-1)!.us - timed[0]!.us) / timed.length);
  return Math.max(0, passed.us + (rowUs * (y - passed.y)) / OUTER_ROW_PX);
}

/** Returns -1 for a row without a time of its own. */
function startOf(row: Row): number {
  if (row.is === 'arrow') return row.send;
  return row.look === 'wait' ? -1 : (row.events[0] ?? -1);
}
