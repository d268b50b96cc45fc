/** Shows bundled scenarios in a page as the real host sends them: with their notes, verdict, panels and question. */
import { readScenario, runLive } from '../../src/host/scenario/scenario-run';
import { NEVER } from '../../src/host/slices';
import { PREDICTIONS } from '../../src/notes/predictions/all';
import { pose } from '../../src/notes/predictions/prediction';
import { decisiveOf, panelsOf } from '../../src/trace/lesson';
import { bundledFiles, idOf } from '../bundled';
import { textOf } from './harness';
import type { View } from './harness';
import type { HostedRun } from './scenes';

/** Replaces the run of a view that was opened with `&story`. Resolves when the new run is drawn. */
export async function showBundled({ page }: View, id: string, { asks = false } = {}): Promise<void> {
  const json = JSON.stringify(await hostedRun(id));
  const shownRun = (): string | undefined => document.querySelector<HTMLElement>('.view')?.dataset['run'];
  const before = await page.evaluate(shownRun);
  await page.evaluate(
    ([recorded, predicts]) => {
      window.recorded = recorded;
      if (predicts) window.fakeHost.send({ type: 'predict' });
      // A new name, because the fake host keeps the scene that it built last.
      window.fakeHost.show(`hosted:${performance.now()}`);
    },
    [json, asks] as const,
  );
  await page.waitForFunction((old) => document.querySelector<HTMLElement>('.view')?.dataset['run'] !== old, before);
}

async function hostedRun(id: string): Promise<HostedRun> {
  const { text, files } = bundledFiles('.scenario.yaml').find(({ path }) => idOf(path) === id)!;
  const scenario = readScenario(text, files).scenario!;
  const { trace, info, notes, verdicts } = (await runLive(
    scenario,
    { readOnly: true, bundled: true },
    NEVER,
    () => {},
  ))!.run;
  const prediction = PREDICTIONS.get(id);
  return {
    jsonl: textOf(trace),
    info,
    notes,
    verdicts,
    decisive: decisiveOf(trace),
    panels: panelsOf(trace),
    prediction: prediction && pose(prediction, trace),
  };
}
