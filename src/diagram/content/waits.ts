/** Selects the waits that a short story states: its longest ones, and those inside a pause or a lease. */
import { formatDuration } from '../../base/wording/duration';
import { isTimed } from '../scene/scene';
import type { Scene } from '../scene/scene';
import type { RowAxis } from '../structure/row-axis';
import type { Block } from './periods';

/** A block states a wait if their overlap is at least this share of each. */
const MIN_OVERLAP = 0.8;
/** The timeouts. If such a block states its length, no break cuts it. */
const UNBROKEN: readonly Block['kind'][] = ['waits', 'timer'];
/** The elapsed time is the subject of these blocks, and they state it only at their end. */
const MEASURED: readonly Block['kind'][] = ['paused', 'lease'];
const MAX_BREAKS = 2;

export type TimedBlock = Pick<Block, 'kind' | 'duration' | 'from' | 'to'>;

/** A long wait before a row. One inside a pause or a lease is a band, which does not cut those blocks. */
export interface StatedWait {
  readonly row: number;
  readonly us: number;
  readonly isBand: boolean;
}

export function waitLabel(us: number): string {
  return `${formatDuration(us)} later`;
}

/** Returns the waits in ascending order: the longest bands and the longest breaks. */
export function statedWaits(scene: Scene, axis: RowAxis, blocks: readonly TimedBlock[]): StatedWait[] {
  const waits = axis.moments!.all.flatMap(({ events }, row) => {
    const [us, endUs] = [waitBefore(scene, axis, row), scene.columns.t[events[0]!]!];
    if (us === 0) return [];
    const isBand = blocks.some(({ from, kind, to }) => MEASURED.includes(kind) && from <= row - 1 && to > row - 0.5);
    const isStated = blocks.some((block) => (isBand ? hasLength(block, us, row) : accountsFor(block, us, endUs)));
    return isStated ? [] : [{ row, us, isBand }];
  });
  const longest = [true, false].flatMap((isBand) =>
    waits
      .filter((wait) => wait.isBand === isBand)
      .sort((a, b) => b.us - a.us)
      .slice(0, MAX_BREAKS),
  );
  return waits.filter((wait) => longest.includes(wait));
}

/** Returns the long wait before a row, or 0. A fold states its own duration. */
export function waitBefore(scene: Scene, { moments, foldOf }: RowAxis, row: number): number {
  const { waitUs } = moments!.all[row]!;
  return waitUs > 0 && isTimed(scene) && foldOf?.(moments!.all[row - 1]!.events[0]!) === undefined ? waitUs : 0;
}

/** Whether a block ends at a row, and states the same length as the wait before that row. */
function hasLength({ duration, to }: TimedBlock, waitUs: number, row: number): boolean {
  return (
    to === row && duration !== undefined && formatDuration(duration.toUs - duration.fromUs) === formatDuration(waitUs)
  );
}

function accountsFor({ kind, duration }: TimedBlock, waitUs: number, endUs: number): boolean {
  if (duration === undefined) return false;
  const { fromUs, toUs } = duration;
  const overlapUs = Math.min(toUs, endUs) - Math.max(fromUs, endUs - waitUs);
  return overlapUs >= MIN_OVERLAP * (UNBROKEN.includes(kind) ? waitUs : Math.max(waitUs, toUs - fromUs));
}
