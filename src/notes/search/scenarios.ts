/** The search for scenarios, by their topics, titles, ids, protocols, sections, glossary terms and full text. */
import type { Edition } from '../../base/edition';
import { addTo } from '../../base/structures/collections';
import { lookUpInBook, missingTexts } from '../book/look-up';
import type { BookMatch } from '../book/look-up';
import { figuresInQuery, withoutEditions } from '../book/numbers';
import { chaptersNumberedIn } from '../matching/chapter-titles';
import { queryLine } from '../matching/study-lines';
import { createTopicMatcher } from '../matching/topic-matcher';
import type { TopicMatcher } from '../matching/topic-matcher';
import { createRanking } from './ranking';
import { createSearch } from './search-index';
import { chaptersOf } from '../course/chapters';
import type { Gallery, GalleryScenario } from '../course/gallery';
import { ROWS } from '../course/syllabus';
import type { SearchEntry, WeightedName } from './search-index';

/** The weight of each source of names. A scenario's later topics get a share of `mainTopic`. */
const WEIGHTS = {
  start: 1,
  id: 0.9,
  mainTopic: 0.8,
  section: 0.3,
  glossary: 0.25,
  page: 0.2,
  model: 0.2,
  row: 0.1,
} as const;
/** The part of a weight that prefers a scenario that comes earlier in the notes. */
const ORDER_WEIGHT = 0.05;

/**
 * Returns a search over the bundled scenarios and further entries, best first. A figure gives its scenarios, a chapter
 * gives its path, and a topic that no scenario shows gives no bundled scenario.
 */
export function createScenarioSearch<T = never>(
  gallery: Gallery,
  further: readonly SearchEntry<T>[] = [],
  edition: Edition = 'first',
): (query: string) => (GalleryScenario | T)[] {
  const search = createSearch<GalleryScenario | T>([...further, ...scenarioEntries(gallery)], { isStrict: true });
  // Indexing all topics is slow, and only a query with a chapter or with a topic that is not shown needs them.
  const matchNotShown = createTopicMatcher({ ...gallery, scenarios: [], notes: [], topics: [] });
  let match: TopicMatcher | undefined;
  const rank = createRanking<T>(gallery);
  const furtherItems = new Set<unknown>(further.map(({ item }) => item));
  return (query) => {
    const hits = search(query);
    const listed = listedFor(query);
    if (listed === undefined) return rank(query, hits);
    const named = hits.filter(({ item, isNamed }) => isNamed && furtherItems.has(item));
    return [...named.map(({ item }) => item), ...new Set(listed)];
  };

  /** Returns the scenarios of a query that has a definite answer. */
  function listedFor(query: string): readonly GalleryScenario[] | undefined {
    const inBook = lookUpInBook(gallery, query, edition).flatMap(({ scenarios }) => scenarios);
    if (figuresInQuery(query).length > 0) return inBook;
    // An id such as `ch8` has no match in the book, and keeps its meaning in each edition.
    const line = queryLine(withoutEditions(query), inBook.length > 0 ? edition : 'first');
    const hasChapter = chaptersNumberedIn(query).length > 0;
    if (!hasChapter && matchNotShown(line) === undefined) return undefined;
    const link = (match ??= createTopicMatcher(gallery))(line);
    if (!hasChapter) return link?.kind === 'notShown' ? [] : undefined;
    // The link starts with the scenario for a term after the number: “chapter 7 write skew”.
    const linked = link?.scenarios ?? [];
    return inBook.length === 0 ? linked : [...linked.filter((each) => inBook.includes(each)), ...inBook];
  }
}

/** Returns what a search did not find. A figure may have a scenario in one edition only. */
export function noScenarioTexts(query: string, inBook: readonly BookMatch[], results: number): string[] {
  return inBook.length === 0 && results === 0 ? [noScenarioText(query)] : missingTexts(inBook);
}

/** The message for a search without results. */
export function noScenarioText(query: string): string {
  return `No scenario shows “${query.trim()}”.`;
}

/** Returns an entry for each bundled scenario, in the order of the notes. */
function scenarioEntries(gallery: Gallery): SearchEntry<GalleryScenario>[] {
  const ordered = chaptersOf(gallery).flatMap(({ pages, rest }) => [
    ...pages.flatMap(({ scenarios }) => scenarios),
    ...rest,
  ]);
  const [topicNames, sections] = [createTopicNames(gallery), sectionNames(gallery)];
  return ordered.map((scenario, position) => ({
    item: scenario,
    title: scenario.title,
    names: [...topicNames(scenario), ...otherNames(scenario, sections.get(scenario.id))].map(({ name, weight }) => ({
      name,
      weight: weight * (1 - (ORDER_WEIGHT * position) / ordered.length),
    })),
    text: scenario.about,
  }));
}

export type TopicNames = (scenario: { readonly id?: string; readonly topics: readonly string[] }) => WeightedName[];

/** The function returns the topics of a scenario with their aliases. `id` is omitted for a scenario that is not bundled. */
export function createTopicNames({ topics, glossary }: Pick<Gallery, 'topics' | 'glossary'>): TopicNames {
  // The first of two equal terms wins.
  const topicsByTerm = new Map(topics.toReversed().map((topic) => [topic.term, topic]));
  const formsByTerm = new Map(glossary.toReversed().map(({ title, forms }) => [title.toLowerCase(), forms]));
  return (scenario) =>
    scenario.topics.flatMap((term, rank) => {
      const topic = topicsByTerm.get(term);
      const isStart = scenario.id !== undefined && topic?.start === scenario.id;
      const weight = isStart ? WEIGHTS.start : WEIGHTS.mainTopic * (0.5 + 0.5 / (rank + 1));
      const forms = formsByTerm.get(term.toLowerCase()) ?? [];
      return [
        // A term outranks an alias of another topic with the same words.
        { name: term, weight },
        ...(topic?.aliases ?? []).map((name) => ({ name, weight: weight * 0.93 })),
        ...forms.map((name) => ({ name, weight: weight * WEIGHTS.glossary })),
      ];
    });
}

/** Returns the titles of the sections and the pages that list a scenario, by its id. */
function sectionNames({ notes }: Gallery): ReadonlyMap<string, readonly WeightedName[]> {
  const names = new Map<string, WeightedName[]>();
  for (const note of notes)
    for (const section of note.sections)
      for (const id of new Set(section.scenarios)) {
        addTo(names, id, { name: section.title, weight: WEIGHTS.section });
        addTo(names, id, { name: note.title, weight: WEIGHTS.page });
      }
  return names;
}

function otherNames(
  { id, title, model, covers }: GalleryScenario,
  sections: readonly WeightedName[] = [],
): WeightedName[] {
  return [
    { name: id, weight: WEIGHTS.id },
    { name: title, weight: WEIGHTS.start },
    { name: model, weight: WEIGHTS.model },
    ...sections,
    ...covers.flatMap((row) => (ROWS[row] ?? []).map((name) => ({ name, weight: WEIGHTS.row }))),
  ];
}
