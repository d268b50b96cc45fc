/** The index of the names by which a line can refer to scenarios and puzzles. */
import { addTo } from '../../base/structures/collections';
import { chaptersOf } from '../course/chapters';
import type { Gallery, GalleryScenario } from '../course/gallery';
import { createSuccessorOrder } from '../course/successors';
import type { Topic } from '../course/topics';
import { LIST_ITEMS } from './list-items';
import type { ListItems } from './list-items';
import { NOT_SHOWN, contextOf, isAbbreviation, scopeOf } from './name-scope';
import type { NameScope } from './name-scope';
import { stemOf, tokensOf } from './tokens';
import type { Token } from './tokens';

/** The part of a puzzle that the matcher needs. */
export interface NamedPuzzle {
  readonly id: string;
  readonly chapter: string;
  readonly covers: readonly string[];
  readonly topics: readonly string[];
  readonly labels?: readonly string[];
}

export interface Name {
  readonly text: string;
  readonly tokens: readonly Token[];
  /** The tokens without stop words. */
  readonly keywords: readonly Token[];
  readonly scope: NameScope;
  /** The term of the topic in media/topics, unless the name is that of a section, a scenario or a puzzle. */
  readonly term?: string | undefined;
  /** Set for an ambiguous name: the stems of which the line or an enclosing line must have one. */
  readonly context: readonly string[] | undefined;
  readonly source: keyof typeof SOURCE_WEIGHTS;
  /** Best first. Empty for a topic that no scenario shows, and for a name that leads to a puzzle or a section. */
  readonly scenarios: readonly GalleryScenario[];
  /** The folders of the chapters that the name belongs to. */
  readonly folders: ReadonlySet<string>;
  readonly puzzle?: string;
  /** Set for a name that counts only in a list on this subject. */
  readonly list?: ListItems;
}

/** Decides between names with the same words. A puzzle's label, such as “Task A”, outranks the rest of its line. */
export const SOURCE_WEIGHTS = {
  label: 20,
  term: 0.1,
  alias: 0.08,
  id: 0.04,
  section: 0.02,
  puzzle: 0,
  notShown: 0,
  listItem: -0.5,
} as const;

/** Every course has a “Task A”, so a puzzle's label counts only with one of these words in its line. */
const LABEL_CONTEXT = ['atomic', 'atomicity', 'isolation', 'атомарный', 'атомарность', 'изоляция'];

/** The names by the stem of each of their keywords. */
export type NameIndex = ReadonlyMap<string, readonly Name[]>;

export function indexNames(gallery: Gallery, puzzles: readonly NamedPuzzle[]): NameIndex {
  const ordered = chaptersOf(gallery).flatMap(({ pages, rest }) => [
    ...pages.flatMap((page) => page.scenarios),
    ...rest,
  ]);
  const successorsFirst = createSuccessorOrder(gallery.scenarios);
  const names = [
    ...topicNames(gallery, ordered),
    ...sectionNames(gallery),
    ...ordered.map((scenario) => nameOf(scenario.id, 'id', [scenario], 'title')),
    ...puzzles.flatMap((puzzle) => puzzleNames(puzzle, ordered)),
    ...listItemNames(gallery, ordered),
    ...NOT_SHOWN.map((text) => nameOf(text, 'notShown', [], 'anywhere')),
  ].map((name): Name => ({ ...name, scenarios: successorsFirst(name.scenarios) }));
  const byStem = new Map<string, Name[]>();
  for (const name of names)
    for (const stem of new Set(name.keywords.map((each) => each.stem))) addTo(byStem, stem, name);
  return byStem;
}

/** Whether a word of a line is this word of a name. */
export function isSameWord(word: Token, wanted: Token): boolean {
  if (word.stem !== wanted.stem) return false;
  return !isAbbreviation(wanted.text) || /\d/.test(wanted.text) || word.text.replace(/s$/, '') === wanted.text;
}

function topicNames({ topics }: Gallery, ordered: readonly GalleryScenario[]): Name[] {
  return topics.flatMap((topic) => {
    const { term, aliases, related } = topic;
    const scenarios = scenariosOf(topic, ordered);
    if (scenarios.length === 0) return [];
    const linked = aliases.filter((alias) => !related.includes(alias));
    const names = [nameOf(term, 'term', scenarios), ...linked.map((alias) => nameOf(alias, 'alias', scenarios))];
    return names.map((name) => ({ ...name, term }));
  });
}

function scenariosOf({ term, start }: Topic, ordered: readonly GalleryScenario[]): GalleryScenario[] {
  const rankOf = ({ id, topics }: GalleryScenario): number => (id === start ? -1 : topics.indexOf(term));
  return ordered.filter((each) => each.topics.includes(term)).sort((a, b) => rankOf(a) - rankOf(b));
}

function listItemNames({ topics }: Gallery, ordered: readonly GalleryScenario[]): Name[] {
  if (topics.length === 0) return [];
  return LIST_ITEMS.flatMap((list) => {
    const scenarios = topics.filter(({ term }) => term === list.term).flatMap((topic) => scenariosOf(topic, ordered));
    const scope = list.see === undefined ? 'title' : undefined;
    return list.phrases.map((phrase) => ({ ...nameOf(phrase, 'listItem', scenarios, scope), list, term: list.term }));
  });
}

/** A title of one word, such as “Summary”, says nothing about its scenarios. */
function sectionNames({ notes, scenarios }: Gallery): Name[] {
  return notes
    .flatMap(({ sections }) => sections)
    .map(({ title, scenarios: ids }) =>
      nameOf(
        title,
        'section',
        ids.flatMap((id) => scenarios.find((each) => each.id === id) ?? []),
        'title',
      ),
    )
    .filter((name) => name.scenarios.length > 0 && name.keywords.length > 1);
}

function puzzleNames(
  { id, chapter, covers, topics, labels = [] }: NamedPuzzle,
  ordered: readonly GalleryScenario[],
): Name[] {
  const scenarios = ordered.filter((scenario) => covers.includes(scenario.covers[0]!));
  return [
    ...labels.map((label) => ({ ...nameOf(label, 'label', scenarios, 'title'), context: LABEL_CONTEXT.map(stemOf) })),
    ...topics.map((topic) => nameOf(topic, 'puzzle', [])),
  ].map((name) => ({ ...name, puzzle: id, folders: new Set([chapter]) }));
}

function nameOf(text: string, source: Name['source'], scenarios: readonly GalleryScenario[], scope?: NameScope): Name {
  const tokens = tokensOf(text);
  const keywords = tokens.filter(({ isStopWord }) => !isStopWord);
  const folders = new Set(scenarios.map(({ chapter }) => chapter));
  const context = contextOf(text);
  return {
    text,
    tokens,
    keywords,
    scope: scope ?? scopeOf(text, keywords.length),
    context,
    source,
    scenarios,
    folders,
  };
}
