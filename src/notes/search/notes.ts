/** Search entries for the sections of the chapter notes, the glossary and the user's notes. */
import type { Term } from '../../trace/labels/terms';
import { GLOSSARY_PAGE, headingTitle } from '../anchors';
import { outlineOf } from '../headings';
import { parseMarkdown } from '../markdown';
import type { Gallery } from '../gallery';
import type { Topic } from '../topics';
import { topicNames } from './scenarios';
import { createSearch } from './search-index';
import type { WeightedName } from './search-index';
import { keywordsOf, stem } from './words';

export interface NoteSection {
  /** `chapter/page#heading` */
  readonly see: string;
  readonly title: string;
  /** Title of the page. */
  readonly of: string;
  /** The section's text on one line, excluding subsections. */
  readonly text: string;
}

export interface NoteHit {
  readonly section: NoteSection;
  /** The text around the first match, or the start of the section. */
  readonly excerpt: string;
}

const MAX_HITS = 60;
const EXCERPT_CHARS = 130;
const MAX_TITLE_CHARS = 60;

/** Returns the searchable sections of a page, starting with the title section. */
export function searchableSections(page: string, markdown: string): NoteSection[] {
  const { headings } = outlineOf(markdown);
  const tokens = parseMarkdown(markdown);
  const texts: string[][] = headings.map(() => []);
  let sectionIndex = -1;
  tokens.forEach((token, i) => {
    if (token.type === 'heading_open') sectionIndex += 1;
    else if (token.type === 'inline' && tokens[i - 1]?.type !== 'heading_open')
      texts[sectionIndex]?.push(inlinePlainText(token));
    else if (token.type === 'fence' || token.type === 'code_block') texts[sectionIndex]?.push(token.content);
  });
  const pageTitle = headings.find(({ level }) => level === 1)?.title ?? page;
  return headings.map(({ anchor, title, level }, k) => ({
    see: level === 1 ? page : `${page}#${anchor}`,
    title,
    of: pageTitle,
    text: texts[k]!.join(' ').replace(/\s+/g, ' ').trim(),
  }));
}

export function searchableTerms(terms: readonly Term[]): NoteSection[] {
  return terms.map(({ anchor, title, text }) => ({
    see: `${GLOSSARY_PAGE}#${anchor}`,
    title,
    of: 'Glossary',
    text,
  }));
}

/** Converts a user's note to a section whose title is its first line. `location` describes where it is pinned. */
export function searchableNote(markdown: string, location: string): NoteSection {
  const lines = parseMarkdown(markdown).flatMap((token) =>
    token.type === 'inline'
      ? [inlinePlainText(token)]
      : token.type === 'fence' || token.type === 'code_block'
        ? [token.content]
        : [],
  );
  const [first = '', ...rest] = lines.map((line) => line.replace(/\s+/g, ' ').trim()).filter((line) => line !== '');
  const title =
    first.length <= MAX_TITLE_CHARS
      ? first
      : `${first.slice(0, first.lastIndexOf(' ', MAX_TITLE_CHARS) + 1 || MAX_TITLE_CHARS).trimEnd()} …`;
  return {
    see: '',
    title,
    of: location,
    text: title === first ? rest.join(' ') : [first, ...rest].join(' '),
  };
}

/** Returns a search over the sections. An empty query returns all of them. */
export function createNoteSearch(sections: readonly NoteSection[], gallery: Gallery): (query: string) => NoteHit[] {
  const topicsByName = new Map<string, Topic[]>();
  for (const topic of gallery.topics)
    for (const name of [topic.term, ...topic.aliases])
      topicsByName.set(keyOf(name), [...(topicsByName.get(keyOf(name)) ?? []), topic]);
  const search = createSearch(
    sections.map((section) => ({
      item: section,
      title: section.title,
      names: [
        ...headingNames(section, topicsByName.get(keyOf(section.title)) ?? []),
        ...scenarioNames(section, gallery),
      ],
      text: `${section.text} ${section.of}`,
    })),
  );
  return (query) =>
    query.trim() === ''
      ? sections.map((section) => ({ section, excerpt: excerptAt(section.text, 0) }))
      : search(query)
          .slice(0, MAX_HITS)
          .map(({ item, stems }) => ({ section: item, excerpt: excerptAt(item.text, firstMatchIn(item.text, stems)) }));
}

/** Returns the heading, and the other names of the topics that it names. A section outranks its glossary entry. */
function headingNames({ see, title }: NoteSection, topics: readonly Topic[]): WeightedName[] {
  const weight = see.startsWith(GLOSSARY_PAGE) ? 0.9 : 1;
  return [title, ...topics.flatMap(({ term, aliases }) => [term, ...aliases])].map((name) => ({ name, weight }));
}

/** Returns the topics of the scenarios in a section, which rank below its heading. */
function scenarioNames({ see }: NoteSection, gallery: Gallery): WeightedName[] {
  const [page, anchor] = see.split('#');
  const ids =
    gallery.notes.find((note) => note.page === page)?.sections.find((section) => section.anchor === anchor)
      ?.scenarios ?? [];
  return gallery.scenarios
    .filter(({ id }) => ids.includes(id))
    .flatMap((scenario) => topicNames(gallery, scenario))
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

function inlinePlainText(inline: ReturnType<typeof parseMarkdown>[number]): string {
  return (
    (inline.children ?? [])
      .map(({ type, content }) => (type === 'softbreak' || type === 'hardbreak' ? ' ' : content))
      .join('') || headingTitle(inline)
  );
}
