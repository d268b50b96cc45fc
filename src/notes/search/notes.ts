/** The search over the sections of the chapter notes, the glossary and the user's notes. */
import { GLOSSARY_PAGE } from '../markdown/anchors';
import type { BookMatch } from '../book/look-up';
import { sectionsOfLink } from '../matching/document-links';
import type { NoteSection } from './note-sections';
import type { Gallery } from '../course/gallery';
import type { Topic } from '../course/topics';
import { createTopicNames } from './scenarios';
import type { TopicNames } from './scenarios';
import { createSearch } from './search-index';
import type { WeightedName } from './search-index';
import { keywordsOf, stem } from './words';

export interface NoteHit {
  readonly section: NoteSection;
  /** The text around the first match, or the start of the section. */
  readonly excerpt: string;
  /** Whether the section has most of the words that name the subject of the query. */
  readonly hasSubject: boolean;
}

const MAX_HITS = 60;
const EXCERPT_CHARS = 130;

/** Returns a search over the sections. An empty query returns all of them. */
export function createNoteSearch(sections: readonly NoteSection[], gallery: Gallery): (query: string) => NoteHit[] {
  const topicsByName = new Map<string, Topic[]>();
  for (const topic of gallery.topics)
    for (const name of [topic.term, ...topic.aliases])
      topicsByName.set(keyOf(name), [...(topicsByName.get(keyOf(name)) ?? []), topic]);
  const topicNames = createTopicNames(gallery);
  const search = createSearch(
    sections.map((section) => ({
      item: section,
      title: section.title,
      names: [
        ...headingNames(section, topicsByName.get(keyOf(section.title)) ?? []),
        ...scenarioNames(section, gallery, topicNames),
      ],
      text: `${section.text} ${section.of}`,
    })),
  );
  return (query) =>
    query.trim() === ''
      ? sections.map((section) => ({ section, excerpt: excerptAt(section.text, 0), hasSubject: true }))
      : search(query)
          .slice(0, MAX_HITS)
          .map(({ item, stems, hasSubject }) => ({
            section: item,
            hasSubject,
            excerpt: excerptAt(item.text, firstMatchIn(item.text, stems)),
          }));
}

/** Returns the section that explains the scenario of a figure, as `chapter/page#heading`. */
export function sectionOfFigure(gallery: Gallery, { scenarios, topic = '' }: BookMatch): string | undefined {
  return sectionsOfLink(gallery, { kind: 'topic', scenarios }, topic)[0];
}

/** Returns the heading, and the other names of the topics that it names. A section outranks its glossary entry. */
function headingNames({ see, title }: NoteSection, topics: readonly Topic[]): WeightedName[] {
  const weight = see.startsWith(GLOSSARY_PAGE) ? 0.9 : 1;
  return [title, ...topics.flatMap(({ term, aliases }) => [term, ...aliases])].map((name) => ({ name, weight }));
}

/** Returns the topics of the scenarios in a section, which rank below its heading. */
function scenarioNames({ see }: NoteSection, gallery: Gallery, topicNames: TopicNames): WeightedName[] {
  const [page, anchor] = see.split('#');
  const ids =
    gallery.notes.find((note) => note.page === page)?.sections.find((section) => section.anchor === anchor)
      ?.scenarios ?? [];
  return gallery.scenarios
    .filter(({ id }) => ids.includes(id))
    .flatMap(topicNames)
    .map(({ name, weight }) => ({ name, weight: weight * 0.8 }));
}

function keyOf(name: string): string {
  return keywordsOf(name).map(stem).join(' ');
}

/** Returns the offset of the first word with one of these stems, or 0. */
function firstMatchIn(text: string, stems: readonly string[]): number {
  for (const { 0: word, index } of text.matchAll(/[\p{L}\p{N}]+/gu)) if (stems.includes(keyOf(word))) return index;
  return 0;
}

function excerptAt(text: string, offset: number): string {
  const from = offset < 40 ? 0 : text.lastIndexOf(' ', offset - 30) + 1;
  const part = text.slice(from, from + EXCERPT_CHARS);
  return `${from > 0 ? '… ' : ''}${part}${from + EXCERPT_CHARS < text.length ? ' …' : ''}`;
}
