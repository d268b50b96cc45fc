/** Counts each call that is not drawn in exactly one fold. */
import { addTo } from '../../base/structures/collections';
import type { Fold } from './incident';
import type { Outline, Repeat } from './repeats';
import type { Row, Rows } from './rows';

/** The fold of the calls that are inside no drawn handler, or on a hidden lane. */
const OUTSIDE = -1;

export function repeatFoldId({ rounds }: Repeat): number {
  return 2 * rounds[0]![0]!.index + 1;
}

/** Returns the calls that are not shown, by the ID of their fold. `shown` and the result are in depth-first order. */
export function foldedRows(
  { all }: Rows,
  { drawn, repeats }: Outline,
  isHidden: (row: Row) => boolean,
): Map<number, Row[]> {
  const isDrawn = new Set(drawn);
  const repeatOf = new Map<Row, number>();
  for (const repeat of repeats)
    for (const row of repeat.rounds.slice(1).flat()) repeatOf.set(row, repeatFoldId(repeat));
  /** For each row: the fold of the rows below it that are not drawn. */
  const foldInside = new Int32Array(all.length);
  const folded = new Map<number, Row[]>();
  for (const row of all) {
    const id = repeatOf.get(row) ?? (row.parent === undefined ? OUTSIDE : foldInside[row.parent.index]!);
    foldInside[row.index] = isDrawn.has(row) && row.handler >= 0 ? 2 * row.index : id;
    if (row.call !== undefined && !isDrawn.has(row)) addTo(folded, isHidden(row) ? OUTSIDE : id, row);
  }
  return folded;
}

export function foldsOf(
  all: Rows,
  { drawn, repeats }: Outline,
  folded: ReadonlyMap<number, readonly Row[]>,
  eventsOf: (row: Row) => readonly number[],
): Fold[] {
  const inner = [...folded]
    .filter(([id]) => id === OUTSIDE || id % 2 === 0)
    .map(([id, { length }]): Fold => ({ kind: 'inner', id, calls: length, span: all.all[id / 2]?.handler ?? -1 }));
  const positions = new Map(drawn.map((row, position) => [row, position]));
  const drawnWithin = (top: Row): Row[] => {
    const rows: Row[] = [];
    for (let at = positions.get(top)!; at < drawn.length && drawn[at]!.index < top.after; at++) rows.push(drawn[at]!);
    return rows;
  };
  return [
    ...inner,
    ...repeats.map((repeat): Fold => {
      const { rounds, isInterleaved } = repeat;
      const id = repeatFoldId(repeat);
      return {
        kind: 'repeat',
        id,
        calls: folded.get(id)?.length ?? 0,
        rounds: rounds.map((round) => round.map(({ span }) => span)),
        events: [...new Set(rounds[0]!.flatMap(drawnWithin).flatMap(eventsOf))].sort((a, b) => a - b),
        isInterleaved,
      };
    }),
  ];
}
