/** Invariants of the photo and its copies. */
import { deepEqual } from '../../../base/plain';
import type { Invariant, NodeView, RunOutcome, WorldView } from '../../../kernel/api/model';
import type { Disk } from '../../../kernel/api/process';
import { listCopies, readTotal } from './program';
import { BIRDS, MARKED, ORIGINAL } from './state';
import type { CounterState, Params } from './state';

const counterOf = (view: WorldView): NodeView => view.byRole('counter')[0]!;
const isIdle = ({ up, state }: NodeView): boolean => up && (state as CounterState).doing === 'ready';
const hasOriginal = (counter: NodeView): boolean => counter.files.visible[ORIGINAL] !== undefined;

function diskOf({ files: { visible } }: NodeView): Pick<Disk, 'list' | 'read'> {
  return { list: () => Object.keys(visible), read: (file) => visible[file] };
}

function copiesOn(counter: NodeView): { readonly all: readonly string[]; readonly complete: readonly string[] } {
  const disk = diskOf(counter);
  const all = listCopies(disk);
  return { all, complete: all.filter((file) => deepEqual(disk.read(file), MARKED)) };
}

function runningTotalOf(view: WorldView): number | undefined {
  return (view.params as Params).runningTotal ? readTotal(diskOf(counterOf(view))) : undefined;
}

const noPhotoLost: Invariant = {
  id: 'no-photo-lost',
  summary: 'Whenever the service is idle, the original or a complete copy exists.',
  held: 'the photo is not lost',
  failure: 'the photo is lost',
  see: 'ch7/files-and-crashes#directory-sync',
  when: 'always',
  check(view) {
    const counter = counterOf(view);
    if (!isIdle(counter) || hasOriginal(counter) || copiesOn(counter).complete.length > 0) return undefined;
    return {
      detail: `${counter.id} has neither the photo nor a whole copy of it`,
      text: 'the disk has neither the photo nor a complete copy of it',
      events: [],
    };
  },
};

const oneCopyEach: Invariant = {
  id: 'one-copy-each',
  summary: 'At the end of the run, at most one copy of the photo exists.',
  held: 'the photo has no second copy',
  failure: 'the photo is copied more than once',
  see: 'ch7/files-and-crashes#idempotent-recovery',
  when: 'end',
  check(view) {
    const { all } = copiesOn(counterOf(view));
    return all.length <= 1
      ? undefined
      : { detail: `there are ${all.length} copies of one photo: ${all.join(', ')}`, events: [] };
  },
};

const copiesAreComplete: Invariant = {
  id: 'copies-are-whole',
  summary: 'Every copy with a final name in `output` is complete.',
  failure: 'a copy is incomplete',
  see: 'ch7/files-and-crashes#directory-sync',
  when: 'always',
  check(view) {
    const counter = counterOf(view);
    const { all, complete } = copiesOn(counter);
    const partial = counter.up ? all.find((file) => !complete.includes(file)) : undefined;
    return partial === undefined
      ? undefined
      : { detail: `${partial} is not a whole copy`, text: `${partial} is not a complete copy`, events: [] };
  },
};

const birdsCountedOnce: Invariant = {
  id: 'birds-counted-once',
  summary: 'At the end of the run, the running total equals the number of birds on the photo.',
  failure: 'the total is wrong',
  see: 'ch7/files-and-crashes#idempotent-recovery',
  when: 'end',
  check(view) {
    const total = runningTotalOf(view);
    const counter = counterOf(view);
    const isProcessed = isIdle(counter) && !hasOriginal(counter);
    if (total === undefined || total === BIRDS || (total < BIRDS && !isProcessed)) return undefined;
    return {
      detail: `${total} birds were counted, and there are ${BIRDS}`,
      text: `${total} birds were counted, but the photo has ${BIRDS}`,
      events: [],
    };
  },
  skipped: (view) => (runningTotalOf(view) === undefined ? '`runningTotal` is off' : undefined),
};

export const invariants: readonly Invariant[] = [noPhotoLost, oneCopyEach, copiesAreComplete, birdsCountedOnce];

export function outcome(view: WorldView): RunOutcome {
  const counter = counterOf(view);
  const { all, complete } = copiesOn(counter);
  if (all.length === 0) return { word: hasOriginal(counter) ? 'not copied' : 'lost', bad: true };
  if (complete.length === 0) return { word: 'damaged', bad: true };
  if (all.length > 1) return { word: 'duplicate', bad: true };
  return (runningTotalOf(view) ?? 0) > BIRDS ? { word: 'counted twice', bad: true } : { word: 'one copy', bad: false };
}
