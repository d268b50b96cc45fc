// @module-tag slow
/** What a page of a chapter shows at its first step, at its question and beside its failure. */
import { expect, test } from 'vitest';
import { CHAPTERS } from '../../src/notes/course/chapters';
import { pathOf } from '../../src/notes/course/paths';
import { LESSONS } from '../../src/notes/course/lessons';
import { buildDeck } from '../../src/player/build-deck';
import { PageError } from '../../src/workspace/page-error';
import type { Environment } from '../../src/workspace/environment';
import { openRun } from '../../src/player/run/open-run';
import { bundledGallery } from '../bundled';
import { memoryEnvironment } from './environment';

async function pageOf(id: string, environment: Environment = memoryEnvironment()) {
  const { path } = bundledGallery().scenarios.find((each) => each.id === id)!;
  const { deck, errors } = await buildDeck({ files: [path] }, environment, false);
  expect(errors).toEqual([]);
  return deck.pages[0]!;
}

test('the scenarios on the paths, and no others, have an introduction', () => {
  const ids = [...CHAPTERS.keys()].flatMap((chapter) => pathOf(bundledGallery(), chapter).map(({ id }) => id));
  const introduced = [...LESSONS].filter(([, { introduction }]) => introduction !== undefined);
  expect(new Set(introduced.map(([id]) => id))).toEqual(new Set(ids));
});

test.each([
  ['canary-short', '0 of 3'],
  ['quorum-small', 'no value'],
  ['isolation-lost-update-prevented', 'aborted'],
  ['read-fits-no-order', 'operation unplaced'],
  ['paxos-duel', 'rejects'],
])('the picture of the question of %s omits “%s”', async (id, answer) => {
  const run = (await pageOf(id)).run!;
  const open = openRun(run, 600);
  const pictures = [open.drawUntil(run.questions[0]!.lastShown), open.draw(open.steps.length - 1)];
  expect(pictures.map((svg) => svg.includes(answer))).toEqual([false, true]);
});

test.each([
  ['lease-pause', 'Fencing token'],
  ['later-reader-sees-less', 'Reading only from the leader'],
  ['generals-three-lieutenant-lies', 'OM(1), traitorous lieutenant'],
  ['fan-out-tail', 'Hedged requests'],
  ['shard-hash-scan', 'Key-range partitioning'],
  ['commit-in-doubt', undefined],
  ['lease-pause-fenced', undefined],
])('the remedy of %s is %s', async (id, title) => {
  const { remedy } = await pageOf(id);
  expect([remedy?.title.split(':')[0], remedy?.run.decisive?.isFailure]).toEqual([title, title && false]);
});

test('a page keeps its failure, and gets a changed run, if its bundled remedy cannot be run', async () => {
  const environment = memoryEnvironment();
  const loadRun = (path: string) =>
    path.includes('generals-three-lieutenant-lies')
      ? environment.loadRun(path)
      : Promise.reject(new PageError('broken'));
  const { run, remedy } = await pageOf('generals-three-lieutenant-lies', { ...environment, loadRun });
  expect([run!.decisive!.isFailure, remedy?.title]).toEqual([true, 'Signed messages']);
});
