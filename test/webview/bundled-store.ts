/** Opens bundled scenarios in the store of a view, without a page. */
import { readScenario, runLive } from '../../src/host/scenario/run/scenario-run';
import { NEVER } from '../../src/host/slices';
import type { LiveRun } from '../../src/host/view/feed';
import { changesOf, detailsOf } from '../../src/host/view/queries';
import { storyOf } from '../../src/host/view/story';
import type { PinnedNote } from '../../src/rpc/messages';
import type { PosedPrediction } from '../../src/rpc/prediction';
import { effectOrderOf, sentenceOf } from '../../src/trace/lesson';
import { createCausal } from '../../webview/store/causality/causal';
import { createStore } from '../../webview/store/create-store';
import type { Store } from '../../webview/store/store';
import { DEFAULT_VIEW } from '../../webview/store/view/view-state';
import { bundledFiles, idOf } from '../bundled';
import { chunksOf } from './chunks';

interface Shown {
  readonly show: 'story' | 'everything';
  readonly notes: readonly PinnedNote[];
  /** The number of events that the view receives. */
  readonly length?: number;
  /** An open question. */
  readonly prediction?: PosedPrediction;
}

export async function liveRun(id: string): Promise<LiveRun> {
  const { text, files } = bundledFiles('.scenario.yaml').find(({ path }) => idOf(path) === id)!;
  const { scenario } = readScenario(text, files);
  return (await runLive(scenario!, { readOnly: true, bundled: true }, NEVER, () => {}))!.run;
}

/** Opens a run in a view's store, with the host's real responses. */
export async function open(
  run: LiveRun,
  { show, notes, length = run.trace.length, prediction }: Shown,
): Promise<Store> {
  const story = await storyOf(run);
  const pending: Promise<unknown>[] = [];
  const tracked = <T>(response: Promise<T>): Promise<T> => (pending.push(response), response);
  const store = createStore({
    view: { ...DEFAULT_VIEW, show },
    fetchDetails: (number, from, to) => tracked(detailsOf(run, { run: number, from, to: Math.min(to, length) })),
    fetchTracks: (number, from, to) => tracked(changesOf(run, { run: number, from, to })),
    fetchStory: () => tracked(Promise.resolve(story && { ...story, omitted: story.omitted.slice(0, length) })),
  });
  createCausal(store);
  const sentence = length === run.trace.length ? sentenceOf(run.trace) : undefined;
  const order = length === run.trace.length ? effectOrderOf(run.trace) : undefined;
  store.receive({ type: 'open', run: 1, info: run.info, notes, verdicts: [] });
  for (const chunk of chunksOf(run.trace, [length]))
    if (chunk.from < length) store.receive({ type: 'columns', run: 1, chunk });
  store.receive({
    type: 'complete',
    run: 1,
    total: length,
    missing: [],
    ...(sentence && { sentence }),
    ...(order && { order }),
  });
  const settle = async (): Promise<void> => {
    do {
      await Promise.all(pending.splice(0));
      await new Promise(setImmediate);
    } while (pending.length > 0);
  };
  await settle();
  store.run!.question = prediction;
  if (prediction !== undefined) store.setVisit({ prediction, limit: prediction.lastShown, end() {} });
  store.run!.details.want(0, length);
  await settle();
  return store;
}
