/**
 * The index of bundled content: scenarios by chapter, notes with their headings, and logs. It is generated at build
 * time, so that showing a list requires no file reads.
 */
import { faultKeys } from '../../scenario/fault-keys';
import { mergeLayers } from '../../scenario/parse/extend';
import type { Files } from '../../scenario/parse/extend';
import { SILENT } from '../../scenario/parse/report';
import { readYaml, stringOf, valueAt } from '../../scenario/parse/yaml-tree';
import type { Tree } from '../../scenario/parse/yaml-tree';
import type { Term } from '../../trace/labels/terms';
import { readGlossary } from './glossary';
import { outlineOf } from '../markdown/headings';
import type { Heading } from '../markdown/headings';
import { searchableSections } from '../search/note-sections';
import { passageOf } from '../search/passages';
import type { Passage, Passages } from '../search/passages';
import { sectionsOf } from './sections';
import type { Section } from './sections';
import { movedAnchorsOf } from './moved-anchors';
import type { MovedAnchors } from './moved-anchors';
import { readTopics, withAliases } from './topics';
import type { Topic } from './topics';

export interface Gallery {
  readonly scenarios: readonly GalleryScenario[];
  readonly notes: readonly GalleryNote[];
  /** Empty when no glossary is bundled. */
  readonly glossary: readonly Term[];
  readonly topics: readonly Topic[];
  readonly passages: Passages;
  /** Sample logs and spans of other systems. */
  readonly logs: readonly GalleryFile[];
}

export interface GalleryFile {
  /** Path relative to the project root, such as `media/scenarios/ch8/reply-lost.scenario.yaml`. */
  readonly path: string;
}

export interface GalleryScenario extends GalleryFile {
  /** The file name without `.scenario.yaml`. Unique across chapters. */
  readonly id: string;
  readonly title: string;
  readonly about: string;
  /** The terms that the scenario shows, main term first. */
  readonly topics: readonly string[];
  readonly chapter: string;
  readonly model: string;
  readonly covers: readonly string[];
  /** The distinct `see:` targets of its notes, as `chapter/page#heading`. */
  readonly sees: readonly string[];
  /** The `faultKeys` of its faults. */
  readonly faults: readonly string[];
}

export interface GalleryNote extends GalleryFile {
  /** `chapter/page`, as in `see:`. */
  readonly page: string;
  readonly title: string;
  readonly headings: readonly Heading[];
  /** The current anchor of each renamed heading, by its old anchor. */
  readonly moved: MovedAnchors;
  /** Distinct ids of the linked scenarios, in order of appearance. */
  readonly scenarios: readonly string[];
  /** One section per heading, with its scenarios, the rows that they cover, and its questions. */
  readonly sections: readonly Section[];
}

const SCENARIO = /^media\/scenarios\/([^/]+)\/(?:.*\/)?([^/]+)\.scenario\.yaml$/;
const LOG = /^media\/traces\/.+\.(?:log|otlp\.jsonl)$/;
const TOPICS = /^media\/topics\/[^/]+\.yaml$/;
const NOTE = /^media\/notes\/([^/]+\/[^/]+)\.md$/;
/** Path of the glossary, relative to the project root. */
export const GLOSSARY = 'media/notes/glossary.md';

/** Builds the index, ignoring unrelated files. Throws if two scenarios have the same id. */
export function buildGallery(files: readonly { readonly path: string; readonly text: string }[]): Gallery {
  const scenarios: GalleryScenario[] = [];
  const notes: { readonly path: string; readonly page: string; readonly text: string }[] = [];
  const logs: GalleryFile[] = [];
  const topics = readTopics(files.filter(({ path }) => TOPICS.test(path)).map(({ text }) => text));
  const ofScenarios: Passage[] = [];
  let glossary: readonly Term[] = [];
  for (const { path, text } of files) {
    const scenario = SCENARIO.exec(path);
    const note = NOTE.exec(path);
    if (scenario !== null) {
      const root = mergedRoot(text, { at: path, read: (other) => files.find((each) => each.path === other)?.text });
      const entry = scenarioEntry(path, scenario[1]!, scenario[2]!, root);
      scenarios.push(entry);
      ofScenarios.push(scenarioPassage(entry, root, topics));
    } else if (note !== null) notes.push({ path, page: note[1]!, text });
    else if (path === GLOSSARY) glossary = readGlossary(text);
    else if (LOG.test(path)) logs.push({ path });
  }
  const seen = new Map<string, string>();
  for (const { id, path } of scenarios) {
    if (seen.has(id)) throw new Error(`${path} and ${seen.get(id)} have the same file name; it is the scenario's id`);
    seen.set(id, path);
  }
  // Notes are indexed last, because a section also includes the scenarios that reference it.
  const pages = notes.map(({ path, page, text }) => noteEntry(path, page, text, scenarios));
  const ofSections = pages.flatMap((page, i) => sectionPassages(page, notes[i]!.text));
  return {
    scenarios,
    notes: pages,
    glossary,
    topics,
    passages: { ofScenarios, ofSections },
    logs,
  };
}

function mergedRoot(text: string, files: Files): Tree | undefined {
  const { root } = readYaml(text, SILENT);
  return root && mergeLayers(root, files, SILENT).root;
}

function scenarioEntry(path: string, chapter: string, id: string, root: Tree | undefined): GalleryScenario {
  const notes = valueAt(root, 'notes');
  return {
    id,
    path,
    title: stringOf(valueAt(root, 'title')) ?? id,
    about: stringOf(valueAt(root, 'about')) ?? '',
    topics: textsOf(valueAt(root, 'topics')),
    chapter,
    model: stringOf(valueAt(root, 'model')) ?? '',
    covers: textsOf(valueAt(root, 'covers')),
    sees:
      notes?.kind === 'list' ? [...new Set(notes.items.flatMap((note) => stringOf(valueAt(note, 'see')) ?? []))] : [],
    faults: keysOfFaults(valueAt(root, 'faults')),
  };
}

/** Each item of the list has one entry, whose key is the kind of the fault. */
function keysOfFaults(faults: Tree | undefined): string[] {
  const entries =
    faults?.kind === 'list' ? faults.items.flatMap((item) => (item.kind === 'map' ? item.entries : [])) : [];
  return faultKeys(
    entries.map(({ key, value }) => {
      const [node, type, from, to] = ['node', 'type', 'from', 'to'].map((field) => stringOf(valueAt(value, field)));
      return { kind: key, node, type, from, to };
    }),
  );
}

function noteEntry(path: string, page: string, text: string, all: readonly GalleryScenario[]): GalleryNote {
  const { headings, links } = outlineOf(text);
  const scenarios = links.flatMap((href) => /([^/]+)\.scenario\.yaml(?:#|$)/.exec(href)?.[1] ?? []);
  return {
    page,
    path,
    title: headings.find(({ level }) => level === 1)?.title ?? page,
    headings: headings.map(({ anchor, title, level }) => ({ anchor, title, level })),
    moved: movedAnchorsOf(page),
    scenarios: [...new Set(scenarios)],
    sections: sectionsOf(page, text, all),
  };
}

function scenarioPassage(
  { id, title, about, topics }: GalleryScenario,
  root: Tree | undefined,
  all: readonly Topic[],
): Passage {
  const notes = valueAt(root, 'notes');
  const written = [valueAt(root, 'verdict'), ...(notes?.kind === 'list' ? notes.items : [])];
  const texts = written.flatMap((each) => stringOf(valueAt(each, 'text') ?? each) ?? []);
  const topicWords = new Set(withAliases(topics, all).flatMap((name) => name.split(' ')));
  return passageOf([id], title, [about, ...texts, ...topicWords]);
}

function sectionPassages({ page, sections }: GalleryNote, markdown: string): Passage[] {
  return searchableSections(page, markdown).flatMap(({ see, title, of, text }) => {
    const section = see === page ? sections[0] : sections.find(({ anchor }) => see === `${page}#${anchor}`);
    return section?.scenarios.length ? passageOf(section.scenarios, title, [of, text]) : [];
  });
}

function textsOf(tree: Tree | undefined): string[] {
  return tree?.kind === 'list' ? tree.items.flatMap((item) => stringOf(item) ?? []) : [];
}
