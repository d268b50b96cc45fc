/** Shows bundled scenarios in a page as the real host sends them: with their notes, verdict, panels, question and pages. */
import { readFileSync } from 'node:fs';
import { readScenario, runLive } from '../../src/host/scenario/run/scenario-run';
import { NEVER } from '../../src/host/slices';
import { pathOfPage } from '../../src/notes/links';
import { readPage } from '../../src/notes/pages';
import { nextScenario } from '../../src/notes/paths';
import { PREDICTIONS } from '../../src/notes/predictions/all';
import { pose } from '../../src/notes/predictions/prediction';
import { sectionsAbout } from '../../src/notes/shown';
import { decisiveOf, panelsOf } from '../../src/trace/lesson';
import { bundledFiles, bundledGallery, idOf } from '../bundled';
import { textOf } from './harness';
import type { View } from './harness';
import type { HostedRun } from './scenes';

/** Replaces the run of a view that was opened with `&story`. Resolves when the new run is drawn. */
export async function showBundled({ page }: View, id: string, { asks = false } = {}): Promise<void> {
  const json = JSON.stringify(await hostedRun(id));
  const before = await page.evaluate(() =>
    Math.max(
      0,
      ...[...document.querySelectorAll<HTMLElement>('[data-run]')].map(({ dataset }) => Number(dataset['run'])),
    ),
  );
  await page.evaluate(
    ([recorded, predicts]) => {
      window.recorded = recorded;
      if (predicts) window.fakeHost.send({ type: 'predict' });
      // A new name, because the fake host keeps the scene that it built last.
      window.fakeHost.show(`hosted:${performance.now()}`);
    },
    [json, asks] as const,
  );
  await page.waitForFunction((old) => {
    // The diagram is not drawn while the panels replace it.
    const shown = document.querySelector('.panels.alone:not([hidden])') ?? document.querySelector('.view');
    return Number(shown?.getAttribute('data-run')) > old;
  }, before);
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
  const gallery = bundledGallery();
  const related = sectionsAbout(gallery, { id, model: trace.header.model, covers: [] });
  const pages = [...notes, ...related].flatMap(({ see }) => see?.split('#')[0] ?? []);
  const readNote = (page: string): string =>
    readFileSync(new URL(`../../${pathOfPage(page)}`, import.meta.url), 'utf8');
  return {
    jsonl: textOf(trace),
    info,
    notes,
    verdicts,
    decisive: decisiveOf(trace),
    panels: panelsOf(trace),
    prediction: prediction && pose(prediction, trace),
    related,
    pages: Object.fromEntries([...new Set(pages)].map((page) => [page, readPage(page, readNote(page))])),
    next: { title: nextScenario(gallery, id)?.title },
  };
}
