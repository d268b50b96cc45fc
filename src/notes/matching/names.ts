/** The index of the names by which a line can refer to scenarios and puzzles. */
import { addTo } from '../../base/collections';
import { chaptersOf } from '../chapters';
import type { Gallery, GalleryScenario } from '../gallery';
import { NOT_SHOWN, isAbbreviation, scopeOf } from './name-scope';
import type { NameScope } from './name-scope';
import { tokensOf } from './tokens';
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
  readonly tokens: readonly Token[];
  /** The tokens without stop words. */
  readonly keywords: readonly Token[];
  readonly scope: NameScope;
  readonly source: keyof typeof SOURCE_WEIGHTS;
  /** Best first. Empty for a topic that no scenario shows, and for a name that only leads to a puzzle. */
  readonly scenarios: readonly GalleryScenario[];
  /** The folders of the chapters that the name belongs to. */
  readonly folders: ReadonlySet<string>;
  readonly puzzle?: string;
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
} as const;

/** Returns the names by the stem of each of their keywords. */
export function indexNames(gallery: Gallery, puzzles: readonly NamedPuzzle[]): ReadonlyMap<string, readonly Name[]> {
  const ordered = chaptersOf(gallery).flatMap(({ pages, rest }) => [
    ...pages.flatMap((page) => page.scenarios),
    ...rest,
  ]);
  const names = [
    ...topicNames(gallery, ordered),
    ...sectionNames(gallery),
    ...ordered.map((scenario) => nameOf(scenario.id, 'id', [scenario], 'title')),
    ...puzzles.flatMap((puzzle) => puzzleNames(puzzle, ordered)),
    ...NOT_SHOWN.map((text) => nameOf(text, 'notShown', [], 'anywhere')),
  ];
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
  return topics.flatMap(({ term, aliases, related, start }) => {
    const rankOf = ({ id, topics: own }: GalleryScenario): number => (id === start ? -1 : own.indexOf(term));
    const scenarios = ordered.filter((each) => each.topics.includes(term)).sort((a, b) => rankOf(a) - rankOf(b));
    if (scenarios.length === 0) return [];
    const linked = aliases.filter((alias) => !related.includes(alias));
    return [nameOf(term, 'term', scenarios), ...linked.map((alias) => nameOf(alias, 'alias', scenarios))];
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
    ...labels.map((label) => nameOf(label, 'label', scenarios, 'title')),
    ...topics.map((topic) => nameOf(topic, 'puzzle', [])),
  ].map((name) => ({ ...name, puzzle: id, folders: new Set([chapter]) }));
}

function nameOf(text: string, source: Name['source'], scenarios: readonly GalleryScenario[], scope?: NameScope): Name {
  const tokens = tokensOf(text);
  const keywords = tokens.filter(({ isStopWord }) => !isStopWord);
  const folders = new Set(scenarios.map(({ chapter }) => chapter));
  return { tokens, keywords, scope: scope ?? scopeOf(text, keywords.length), source, scenarios, folders };
}
