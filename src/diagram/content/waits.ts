/** Selects the waits that a short story states: its longest ones, except those that a block accounts for. */
import { formatDuration } from '../../base/wording/duration';
import { isTimed } from '../scene/scene';
import type { Scene } from '../scene/scene';
import type { RowAxis } from '../structure/row-axis';
import type { Block } from './periods';

/** A block states a wait if their overlap is at least this share of each. */
const MIN_OVERLAP = 0.8;
/** The pauses and timeouts. If such a block states its length, no break cuts it. */
const UNBROKEN: readonly Block['kind'][] = ['paused', 'waits', 'timer', 'lease'];
const MAX_BREAKS = 2;

export type TimedBlock = Pick<Block, 'kind' | 'duration'>;

export function waitLabel(us: number): string {
  return `${formatDuration(us)} later`;
}

/** Returns the rows that follow a stated wait, in ascending order. */
export function rowsAfterWaits(scene: Scene, axis: RowAxis, blocks: readonly TimedBlock[]): number[] {
  const waits = axis.moments!.all.flatMap(({ events }, row) => {
    const [us, endUs] = [waitBefore(scene, axis, row), scene.columns.t[events[0]!]!];
    return us === 0 || blocks.some((block) => accountsFor(block, us, endUs)) ? [] : [{ row, us }];
  });
  const longest = waits.toSorted((a, b) => b.us - a.us).slice(0, MAX_BREAKS);
  return waits.filter((wait) => longest.includes(wait)).map(({ row }) => row);
}

/** Returns the long wait before a row, or 0. A fold states its own duration. */
export function waitBefore(scene: Scene, { moments, foldOf }: RowAxis, row: number): number {
  const { waitUs } = moments!.all[row]!;
  return waitUs > 0 && isTimed(scene) && foldOf?.(moments!.all[row - 1]!.events[0]!) === undefined ? waitUs : 0;
}

function accountsFor({ kind, duration }: TimedBlock, waitUs: number, endUs: number): boolean {
  if (duration === undefined) return false;
  const { fromUs, toUs } = duration;
  const overlapUs = Math.min(toUs, endUs) - Math.max(fromUs, endUs - waitUs);
  return overlapUs >= MIN_OVERLAP * (UNBROKEN.includes(kind) ? waitUs : Math.max(waitUs, toUs - fromUs));
}
