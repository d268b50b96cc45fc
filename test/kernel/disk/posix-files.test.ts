import { describe, expect, it } from 'vitest';
import { KIND } from '../../../src/kernel/event';
import type { Plain } from '../../../src/base/plain';
import type { EventDetails } from '../../../src/kernel/event';
import {
  clonePosixFiles,
  createPosixFiles,
  deletePosix,
  serializeSurvivingPosix,
  losePosix,
  readPosix,
  renamePosix,
  syncPosix,
  writePosix,
} from '../../../src/kernel/disk/posix-files';
import type { PosixFiles } from '../../../src/kernel/disk/posix-files';
import type { Disk } from '../../../src/kernel/api/process';
import type { FaultSpec } from '../../../src/kernel/api/spec';
import { cloneWorld, createWorld, hashWorld, runToEnd, worldView } from '../../../src/kernel/world';
import type { World } from '../../../src/kernel/world';
import { modelOf, specOf } from '../models';

/** Returns every disk state that a power loss can leave, as text. */
function crashStates(files: PosixFiles): string[] {
  const count = files.unsynced.length;
  const choices = Array.from({ length: 1 << count }, (_, bits) =>
    Array.from({ length: count }, (_, i) => i + 1).filter((i) => (bits >> (i - 1)) % 2 === 1),
  );
  return [
    ...new Set(
      choices.map((kept) => {
        const after = clonePosixFiles(files);
        losePosix(
          after,
          after.unsynced.map((_, i) => i + 1).filter((i) => !kept.includes(i)),
        );
        expect(serializeSurvivingPosix(after, [])).toBe(serializeSurvivingPosix(files, kept));
        const sectors = readPosix(after.visible, 'd/new');
        return sectors === undefined
          ? 'no file'
          : sectors
              .map((text, i) => (text === null ? '' : `${i}:${text as string}`))
              .join(' ')
              .trim() || 'empty file';
      }),
    ),
  ].sort();
}

// Expected values are the output of the reference program for fsync(2).
it.each([
  [[], ['0:a', '0:a 1:b', '1:b', 'empty file', 'no file']],
  [['d/new'], ['0:a 1:b', 'no file']],
  [['d/'], ['0:a', '0:a 1:b', '1:b', 'empty file']],
  [['d/new', 'd/'], ['0:a 1:b']],
] as const)('a new two-sector file, after syncing %j, may be recovered as %j', (syncs, expected) => {
  const files = createPosixFiles({});
  writePosix(files, 'd/new', []);
  writePosix(files, 'd/new', 'a', 0);
  writePosix(files, 'd/new', 'b', 1);
  for (const name of syncs) syncPosix(files, name);
  expect(crashStates(files)).toEqual(expected);
});

it('a file renamed over another before it is synced may be empty after a crash', () => {
  const files = createPosixFiles({ 'd/new': ['old'] });
  writePosix(files, 'd/temp', ['new']);
  renamePosix(files, 'd/temp', 'd/new');
  expect(crashStates(files)).toEqual(['0:new', '0:old', 'empty file']);
  syncPosix(files, 'd/new');
  expect(crashStates(files)).toEqual(['0:new', '0:old']);
  deletePosix(files, 'd/new');
  expect(crashStates(files)).toEqual(['0:new', '0:old', 'no file']);
});

describe('a process with a POSIX disk', () => {
  const program: readonly ((disk: Disk) => void)[] = [
    (disk) => disk.writeSector('list', 1, 'new'),
    (disk) => disk.append('list', 'more'),
    (disk) => disk.sync('list'),
  ];
  /** Performs one disk operation per millisecond. */
  const model = {
    ...modelOf(
      {
        init: () => ({ found: null as Plain }),
        files: () => ({ list: ['a', 'old'] }),
        onStart: (ctx) => void ctx.setTimer('step', 1000, 0),
        onTimer(ctx, { data }) {
          program[Number(data)]?.(ctx.disk);
          if (Number(data) < program.length) ctx.setTimer('step', 1000, Number(data) + 1);
        },
        onRestart: (ctx) => ctx.set({ found: ctx.disk.read('list') ?? null }),
      },
      [],
      ['a'],
    ),
    files: 'posix' as const,
  };
  function crashed(
    nth: number,
    keep: readonly number[] | { readonly first: number },
    on: 'after' | 'before' = 'after',
  ): World {
    const faults: FaultSpec[] = [
      { kind: 'disk', node: 'a', atUs: 0, loseUnsynced: true, torn: false, keep },
      { kind: 'crash', node: 'a', on, event: { kind: 'disk', nth }, restartAfterUs: 1000 },
    ];
    const world = createWorld(specOf(model, { faults }), { freeze: true });
    runToEnd(world);
    return world;
  }
  const recovered = (world: World): Plain => (worldView(world).nodes[0]!.state as { found: Plain }).found;

  it.each([
    [1, [], ['a', 'old']],
    [1, [1], ['a', 'new']],
    [2, [1], ['a', 'new']],
    [2, [2], ['a', 'old', 'more']],
    [2, { first: Infinity }, ['a', 'new', 'more']],
    [3, [], ['a', 'new', 'more']],
  ] as const)('crashes after operation %i and recovers the unsynced changes %j', (nth, keep, sectors) => {
    expect(recovered(crashed(nth, keep))).toEqual(sectors);
  });

  it('crashes before its first operation', () => {
    const { log } = crashed(1, [], 'before');
    expect(log.kind.subarray(0, log.length).includes(KIND.disk)).toBe(false);
  });

  it('records the lost changes and notes an out-of-range change number', () => {
    const { log } = crashed(2, [2, 7]);
    const details = Array.from({ length: log.length }, (_, i) => log.detail(i));
    const write = { op: 'write', file: 'list' };
    const facts = { lost: [write], kept: [write] };
    expect(details).toContainEqual({ op: 'lose', file: '*', durable: false, lost: [1], facts });
    expect(details).toContainEqual({ text: 'disk: there is no unsynced change 7; there are 2' });
    expect(details.filter((each) => (each as EventDetails['disk']).op === 'write')).toEqual([
      { op: 'write', file: 'list', durable: false, sector: 1, content: 'new' },
      { op: 'write', file: 'list', durable: false, sector: 2, content: 'more' },
    ]);
  });

  it('exposes its files to invariants and is cloned with the world', () => {
    const world = createWorld(specOf(model));
    const copy = cloneWorld(world);
    runToEnd(world);
    expect(worldView(world).nodes[0]!.files).toEqual({
      visible: { list: ['a', 'new', 'more'] },
      durable: { list: ['a', 'new', 'more'] },
    });
    expect(worldView(copy).nodes[0]!.files.visible).toEqual({ list: ['a', 'old'] });
    runToEnd(copy);
    expect(hashWorld(copy)).toBe(hashWorld(world));
  });
});
