/** Power cuts: their effect on unsynced changes, and the enumeration of their possible results. */
import { cutPower, serializeSurvivingFiles, loseChanges } from './disk';
import type { PowerCut } from './disk';
import { ALL_FILES, KIND } from '../event';
import type { UnsyncedChange } from '../event';
import { serializeSurvivingPosix, losePosix } from './posix-files';
import { emitCaused, emitNote } from '../state';
import type { NodeState, WorldState } from '../state';

/**
 * Applies a power cut. With `keep` or POSIX rules, one event lists the lost changes, or reports a sync if none is lost.
 * Otherwise each file whose content changed gets an event.
 */
export function losePower(world: WorldState, node: NodeState, cut: PowerCut, crashed: number): void {
  const { files, posix } = node;
  if (posix === undefined && cut.keep === undefined) {
    for (const file of files === undefined ? [] : cutPower(files, cut)) {
      emitCaused(world, node.index, KIND.disk, crashed, -1, `lose ${file}`, { op: 'lose', file, durable: false });
    }
    return;
  }
  const count = unsyncedCount(node);
  const kept = keptOf(cut, count);
  const beyond = kept.filter((number) => number > count);
  if (beyond.length > 0)
    emitNote(
      world,
      node.index,
      crashed,
      `disk: there is no unsynced change ${beyond.join(', ')}; there ${count === 1 ? 'is' : 'are'} ${count}`,
    );
  if (count === 0) return;
  const lost = Array.from({ length: count }, (_, i) => i + 1).filter((number) => !kept.includes(number));
  const changes = unsyncedChanges(node);
  if (posix !== undefined) losePosix(posix, lost);
  else if (files !== undefined) loseChanges(files, lost);
  if (lost.length > 0)
    emitCaused(world, node.index, KIND.disk, crashed, -1, `lose ${ALL_FILES}`, {
      op: 'lose',
      file: ALL_FILES,
      durable: false,
      lost,
      facts: { lost: lost.map((number) => changes[number - 1]!), kept: changes.filter((_, i) => kept.includes(i + 1)) },
    });
  else
    emitCaused(world, node.index, KIND.disk, crashed, -1, `sync ${ALL_FILES}`, {
      op: 'sync',
      file: ALL_FILES,
      durable: true,
    });
}

/** The possible results of a power cut. */
export interface Survivors {
  /** Number of unsynced changes. */
  readonly count: number;
  /** The subsets of surviving changes that give distinct disks, smallest first. */
  readonly kept: readonly (readonly number[])[];
  /** Lower bound on the number of subsets that were skipped because of the limit. */
  readonly untried: number;
}

/** Enumerates the subsets of the unsynced changes, or of the oldest `MAX_TRIED` of them. */
export function survivorsAt(node: NodeState): Survivors {
  const count = unsyncedCount(node);
  const tried = Math.min(count, MAX_TRIED);
  const numbers = Array.from({ length: tried }, (_, i) => i + 1);
  const choices = Array.from({ length: 1 << tried }, (_, bits) =>
    numbers.filter((number) => (bits & (1 << (number - 1))) !== 0),
  );
  const seen = new Set<string>();
  const kept = choices
    .sort((a, b) => a.length - b.length)
    .filter((choice) => {
      const disk =
        node.posix === undefined
          ? node.files === undefined
            ? ''
            : serializeSurvivingFiles(node.files, choice)
          : serializeSurvivingPosix(node.posix, choice);
      const isNew = !seen.has(disk);
      seen.add(disk);
      return isNew;
    });
  return { count, kept, untried: (1 << Math.min(count, 30)) - (1 << tried) };
}

/** Maximum number of changes whose subsets are enumerated: 4,096 subsets. */
const MAX_TRIED = 12;

function unsyncedChanges({ files, posix }: NodeState): UnsyncedChange[] {
  if (posix === undefined)
    return files!.unsynced.map((change) => ({ op: change.op, file: change.op === 'rename' ? change.to : change.file }));
  const names = new Map([...posix.durable.names, ...posix.visible.names].map(([name, number]) => [number, name]));
  return posix.unsynced.map((change) => {
    if (change.of === 'contents') return { op: 'write', file: names.get(change.number) ?? 'a deleted file' };
    const added = change.names.find(([, number]) => number !== null);
    if (added === undefined) return { op: 'delete', file: change.names[0]![0] };
    return { op: change.names.length > 1 ? 'rename' : 'create', file: added[0] };
  });
}

function unsyncedCount({ files, posix }: NodeState): number {
  return (posix ?? files)?.unsynced.length ?? 0;
}

function keptOf({ keep = [], loseUnsynced }: PowerCut, count: number): readonly number[] {
  if (!('first' in keep)) return loseUnsynced ? keep : Array.from({ length: count }, (_, i) => i + 1);
  return Array.from({ length: Math.min(keep.first, count) }, (_, i) => i + 1);
}
