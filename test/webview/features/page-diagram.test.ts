// @module-tag slow
import { expect, test } from 'vitest';
import { eventOfRow, rowCount } from '../../../src/diagram/structure/rows';
import { sequenceIn } from '../../../src/host/view/sequence-queries';
import type { Requests } from '../../../src/rpc/messages';
import { diagramInPage } from '../../../webview/features/sequence/page-diagram';
import type { Store } from '../../../webview/store/store';
import { bundledFiles, idOf } from '../../bundled';
import { catalogueSample } from '../../sampling';
import { liveRun, open } from '../bundled-store';

const IDS = bundledFiles('.scenario.yaml').flatMap(({ path }) =>
  path.startsWith('media/scenarios/') ? idOf(path) : [],
);

test.each(catalogueSample(IDS))('the page builds the same sequence diagram as the host: %s', async (id) => {
  const run = await liveRun(id);
  const store = await open(run, { show: 'story', notes: run.notes });
  const request = requestOf(store);
  const expected = run.trace.length < 2_000 ? (await sequenceIn(run, request)).diagram : undefined;
  expect(diagramInPage(store.run!, request)).toEqual(expected);
});

test('a hidden future and logical clocks are left to the host', async () => {
  const store = await open(await liveRun('reply-lost'), { show: 'story', notes: [] });
  expect(diagramInPage(store.run!, { ...requestOf(store), hiddenFrom: 5 })).toBeUndefined();
  expect(diagramInPage(store.run!, { ...requestOf(store), clocks: 'lamport' })).toBeUndefined();
});

function requestOf({ run, visible }: Store): Requests['sequence']['args'] {
  const length = rowCount(visible.rows, run!.columns.length);
  const events = Int32Array.from({ length }, (_, row) => eventOfRow(visible.rows, row));
  const folds = [...events].flatMap((event) => {
    const fold = visible.foldOf(event);
    return fold === undefined ? [] : [{ ...fold, event }];
  });
  return {
    run: 1,
    step: 0,
    events,
    folds,
    story: true,
    viewPx: 800,
    laneOrder: [],
    hiddenLanes: [],
    laneOwners: visible.storyLanes.owners,
  };
}
