/** The results of a deck's pages. The build stores those of each bundled lesson in a file of `dist`. */
import { createResultStore } from './result-cache';
import type { ResultStore, StoredResults } from './result-cache';

/** Different code computes the two kinds, so the build renews each kind only after a change of its own code. */
export interface LessonResults<T = StoredResults> {
  /** The pictures of the handout. */
  readonly pictures: T;
  /** What needs further runs of the scenario. */
  readonly experiments: T;
}

export interface DeckResults extends LessonResults<ResultStore> {
  /** Adds the stored results of a bundled scenario. A missing or damaged file changes only the speed. */
  load(id: string): Promise<void>;
}

export function createDeckResults(readBuilt?: (name: string) => Promise<string>): DeckResults {
  const [pictures, experiments] = [createResultStore(), createResultStore()];
  const loaded = new Set<string>();
  return {
    pictures,
    experiments,
    async load(id) {
      if (readBuilt === undefined || loaded.has(id)) return;
      loaded.add(id);
      try {
        const stored = JSON.parse(await readBuilt(`lessons/${id}.json`)) as LessonResults;
        pictures.add(stored.pictures);
        experiments.add(stored.experiments);
      } catch {
        // The export computes the results itself.
      }
    },
  };
}
