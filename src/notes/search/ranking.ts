/** Merges the scenarios that a query finds by their names with those that it finds in the full text. */
import { CHAPTERS } from '../course/chapters';
import { shortNameOf } from '../course/contents';
import type { Gallery, GalleryScenario } from '../course/gallery';
import { pathOf } from '../course/paths';
import { SUCCESSORS, createSuccessorOrder, currentIdOf } from '../course/successors';
import { scorePassages } from './passages';
import type { SearchHit } from './search-index';

/** The score of the best match by names, relative to that of the best match in the full text. */
const NAME_SHARE = 0.6;
/** Most questions are about the book's main topics, which the paths of the chapters show. */
const ON_PATH_FACTOR = 1.25;
const MAX_RANKED = 15;

type Ranking<T> = (query: string, hits: readonly SearchHit<GalleryScenario | T>[]) => (GalleryScenario | T)[];

/** A lesson with the query as its name comes first, and then the other named hits. `T` is an entry that is not bundled. */
export function createRanking<T>(gallery: Gallery): Ranking<T> {
  const onPath = new Set([...CHAPTERS.keys()].flatMap((chapter) => pathOf(gallery, chapter).map(({ id }) => id)));
  const successorsFirst = createSuccessorOrder(gallery.scenarios);
  const replaced = gallery.scenarios.filter(({ id }) => SUCCESSORS.has(id));
  return (query, hits) => {
    const scores = new Map(hits.map(({ item, score }) => [item, score / hits[0]!.score]));
    const foundByName = gallery.scenarios.filter((each) => scores.has(each)).map(({ id }) => id);
    const inText = scorePassages(gallery.passages, query, foundByName);
    const bestInText = Math.max(Number.MIN_VALUE, ...inText.values());
    for (const scenario of gallery.scenarios) {
      if (!inText.has(scenario.id)) continue;
      const score = NAME_SHARE * (scores.get(scenario) ?? 0) + inText.get(scenario.id)! / bestInText;
      scores.set(scenario, score * (onPath.has(currentIdOf(scenario.id)) ? ON_PATH_FACTOR : 1));
    }
    const named = hits[0]?.isNamed ? hits.filter(({ isNamed }) => isNamed).map(({ item }) => item) : [];
    const best = [...scores]
      .sort(([, a], [, b]) => b - a)
      .slice(0, MAX_RANKED)
      .map(([item]) => item);
    const requested = replaced.filter((scenario) => isIdOrTitle(query, scenario));
    const lessons = gallery.scenarios.filter(({ id }) => shortNameOf(id)?.toLowerCase() === query.trim().toLowerCase());
    return [
      ...new Set([...requested, ...successorsFirst([...lessons, ...named, ...best, ...hits.map(({ item }) => item)])]),
    ];
  };
}

function isIdOrTitle(query: string, { id, title }: GalleryScenario): boolean {
  return [id, title.toLowerCase()].includes(query.trim().toLowerCase());
}
