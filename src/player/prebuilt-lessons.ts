/** Builds the page and the handout of each bundled lesson, so that the package has their results (scripts/build/lessons.mjs). */
import { runToEnd } from '../base/job';
import { MODELS } from '../models/registry';
import type { Gallery, GalleryScenario } from '../notes/course/gallery';
import { pinNotes } from '../notes/user/pins';
import { openDraft } from '../scenario/edit/draft';
import { runUnjudged } from '../scenario/run/run';
import type { Environment, LoadedRun } from '../workspace/environment';
import { handoutOf } from './html/handout';
import { bundledLessons } from './illustration/added-diagrams';
import { createPageList } from './page-list';
import publishedPages from './published-pages.json';
import type { LessonResults } from './results/lesson-results';
import { baseName } from '../base/files/relative-path';
import { PageError } from '../workspace/page-error';

/** Returns the text of a file by its path from the root of the package, or undefined if it does not exist. */
type ReadBundled = (path: string) => string | undefined;

/** Includes the former pages of the chapters, which an export keeps for their links. */
export function prebuiltLessons(gallery: Gallery): GalleryScenario[] {
  const published = new Set(Object.values(publishedPages).flat());
  return [...new Set([...bundledLessons(gallery), ...gallery.scenarios.filter(({ id }) => published.has(id))])];
}

/** Computes only the results that `known` lacks. */
export async function computeLessonResults(
  path: string,
  gallery: Gallery,
  read: ReadBundled,
  known: Partial<LessonResults>,
): Promise<LessonResults> {
  const list = createPageList(bundledEnvironment(gallery, read), true);
  const { pictures, experiments } = list.results;
  pictures.add(known.pictures ?? {});
  experiments.add(known.experiments ?? {});
  await list.attempt(path, async () => list.addRun(await list.load(path), path));
  runToEnd(handoutOf({ title: '', subtitle: '', pages: list.pages, sections: {} }, pictures));
  return { pictures: pictures.used(), experiments: experiments.used() };
}

function bundledEnvironment(gallery: Gallery, read: ReadBundled): Environment {
  return {
    gallery,
    bundled: (path) => path,
    linked: (path) => path,
    isOutside: () => false,
    nameOf: baseName,
    list: async () => undefined,
    exists: async (path) => read(path) !== undefined,
    readText: async (path) => read(path) ?? '',
    readBytes: async () => undefined,
    loadRun: async (path) => loadScenario(path, read),
    notesOf: async () => [],
    complete: async (job) => runToEnd(job),
  };
}

function loadScenario(path: string, read: ReadBundled): LoadedRun {
  const opened = openDraft(read(path) ?? '', MODELS, { at: path, read });
  if (!opened.ok) throw new PageError(opened.message);
  const { draft } = opened;
  const { trace } = runUnjudged(draft.scenario);
  return { trace, draft, notes: pinNotes(draft.scenario, trace).notes };
}
