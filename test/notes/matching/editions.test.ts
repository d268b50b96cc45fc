/** Study notes on either edition get the scenarios of their own chapter and figures. */
import { describe, expect, test } from 'vitest';
import { createLinkReader } from '../../../src/notes/matching/document-links';
import { pathOf } from '../../../src/notes/course/paths';
import { studyOutline } from '../../../src/notes/matching/study-lines';
import { bundledGallery } from '../../bundled';
import { withBothLineEndings } from './line-endings';

const gallery = bundledGallery();
const readLinks = withBothLineEndings(createLinkReader(gallery, []));

/** The two tables of contents: name, name in a folder, number in each edition, and the folder of the path. */
const CONTENTS = [
  ['Storage and Retrieval', 'storage', 3, 4, undefined],
  ['Encoding and Evolution', 'encoding', 4, 5, 'ch1-4'],
  ['Replication', 'replication', 5, 6, 'ch5'],
  ['Репликация', 'репликация', 5, 6, 'ch5'],
  ['Partitioning', 'partitioning', 6, 7, 'ch6'],
  ['Sharding', 'sharding', 6, 7, 'ch6'],
  ['Transactions', 'transactions', 7, 8, 'ch7'],
  ['The Trouble with Distributed Systems', 'trouble', 8, 9, 'ch8'],
  ['Consistency and Consensus', 'consensus', 9, 10, 'ch9'],
  ['Согласованность и консенсус', 'консенсус', 9, 10, 'ch9'],
  ['Batch Processing', 'batch', 10, 11, undefined],
] as const;

interface Chapter {
  readonly name: string;
  readonly short: string;
  readonly n: number;
  readonly edition: 'first' | 'second';
  readonly folder: string | undefined;
}

const chapters: Chapter[] = CONTENTS.flatMap(([name, short, first, second, folder]) => [
  { name, short, n: first, edition: 'first' as const, folder },
  { name, short, n: second, edition: 'second' as const, folder },
]);
const padded = (n: number): string => String(n).padStart(2, '0');
const camel = (name: string): string => name.replace(/(?:^| )(.)/g, (_, letter: string) => letter.toUpperCase());
const ordinal = ({ edition }: Chapter): string => (edition === 'first' ? '1st' : '2nd');

/** Each layout returns a path, and a text that ends with the chapter's heading. */
const LAYOUTS: readonly ((chapter: Chapter) => readonly [string, string])[] = [
  ({ n, name }) => ['notes.md', `# Chapter ${n}: ${name}`],
  ({ n, name }) => ['notes.md', `# ${n}. ${name}`],
  ({ n, name }) => ['notes.md', `## 📖 Глава ${n}. ${name} (встреча 2)`],
  ({ n, name }) => ['notes.md', `# Week 3 - ${name} [Ch. ${n}]`],
  ({ n, name }) => ['notes.md', `# My thoughts on ${name} after chapter ${n}`],
  ({ n, short }) => ['notes.md', `# Ch${n} ${short} recap`],
  (each) => ['notes.md', `# DDIA ${ordinal(each)} Edition — Chapter ${each.n}: ${each.name}`],
  (each) => ['notes.md', `# Chapter ${each.n} (${ordinal(each)} ed.)`],
  ({ n, edition }) => ['notes.md', `We read the ${edition} edition.\n\n# Chapter ${n}`],
  ({ n, edition }) => ['notes.md', `---\nedition: ${edition === 'first' ? 1 : 2}\n\n---\n# Chapter ${n}`],
  ({ n, edition }) => [`ddia-${edition}-edition/notes.md`, `# Chapter ${n}`],
  (each) => [`DDIA${ordinal(each)}Edition/ch${each.n}.md`, `# Chapter ${each.n}`],
  ({ n, short }) => [`ddia/${padded(n)}-${short}/intro.md`, `## Takeaways from chapter ${n}`],
  ({ n, short }) => [`ddia/chapter_${n}_${short}/day-2/notes.md`, `# Chapter ${n}`],
  ({ n, name }) => [`Ch${padded(n)}${camel(name)}/Notes.md`, `# Chapter ${n}`],
  ({ n, name }) => [`ddia/ch${padded(n)}.md`, `# ${name}`],
  ({ n, name }) => ['notes.md', `# Chapter ${n}\n## ${name}`],
  ({ n, name }) => ['notes.md', `# Chapter ${n}: ${name}\n# Questions on chapter ${n}`],
];

const lastLineOf = (markdown: string): number => markdown.split('\n').length - 1;
const offersOf = (markdown: string, path = ''): string[] =>
  readLinks(markdown, path)
    .at(lastLineOf(markdown))
    ?.scenarios.map(({ id }) => id) ?? [];
const figuresOf = (markdown: string, path = ''): string[] | undefined =>
  readLinks(markdown, path)
    .figuresAt(lastLineOf(markdown))
    ?.matches.map(({ label }) => label);
const idsOnPath = (folder = ''): string[] => pathOf(gallery, folder).map(({ id }) => id);

describe.each(LAYOUTS.map((layout) => [layout(chapters[5]!).join(': '), layout] as const))('%j', (_, layout) => {
  test('offers the path of the chapter', () => {
    for (const chapter of chapters) {
      const [path, markdown] = layout(chapter);
      expect(offersOf(markdown, path).sort(), `${path}: ${markdown}`).toEqual(idsOnPath(chapter.folder).sort());
    }
  });

  test('offers only the figure of the chapter', () => {
    for (const chapter of chapters) {
      const [path, markdown] = layout(chapter);
      expect(figuresOf(`${markdown}\n- Figure ${chapter.n}-2`, path), `${path}: ${markdown}`).toEqual([
        `Figure ${chapter.n}-2, ${chapter.edition} edition`,
      ]);
    }
  });
});

test.each([
  ['# Chapter 7', 'ch7'],
  ['# Chapter 9', 'ch9'],
  ['# Chapter 8 (2nd ed. 9)', 'ch8'],
  ['# Chapter 6: Partitioning and Replication', 'ch6'],
  ['# Chapter 9: Distributed Transactions and Consensus', 'ch9'],
  ['# Chapter 8: Distributed Transactions', 'ch7'],
  ['# Chapter 7: Transactions\n## A question on partitioning in chapter 7', 'ch7'],
  ['# Chapter 5: Replication\n## Next: chapter 6', 'ch6'],
  ['# Replication\n## Takeaways from chapter 6', 'ch5'],
  ['The second edition of DDIA will be out soon.\n# Chapter 7', 'ch7'],
  ['Database Internals, 2nd edition\n# Chapter 7', 'ch7'],
])('%j offers the path %s', (markdown, folder) => {
  expect(offersOf(markdown).sort()).toEqual(idsOnPath(folder).sort());
});

test('a heading with two chapters of the second edition offers both paths', () => {
  expect(offersOf('# Chapter 6. Replication and Chapter 7. Sharding')).toEqual([
    ...idsOnPath('ch5'),
    ...idsOnPath('ch6'),
  ]);
});

test.each([
  ['# Encoding and Evolution\n## The bytes of one record (Figure 5-2)', []],
  ['# Sharding\n- Figure 7-1: each machine holds several shards.', []],
  ['# Sharding\n- Figure 7-9: each shard lists only its own rows.', ['index-local']],
  ['# Chapter 7\n- Figure 7-9', ['serial-single']],
  ['# Chapter 6: Partitioning\n- Compare with figure 7-9.', ['serial-single']],
  ['# Chapter 8: Transactions\n- Compare with figure 7-9.', ['index-local']],
])('the figure in %j has the scenarios %j', (markdown, ids) => {
  const { matches } = readLinks(markdown).figuresAt(1)!;
  expect(matches.flatMap(({ scenarios }) => scenarios.map(({ id }) => id))).toEqual(ids);
});

test.each([
  ['# Chapter 8', 7],
  ['# Chapter 8: The Trouble with Distributed Systems', 8],
  ['Notes on the first edition.\n# Chapter 8', 8],
  ['# Chapter 5: Replication\n# Chapter 8', 8],
])('for a reader of the second edition, %j is about chapter %i of the first', (markdown, chapter) => {
  const { headings, lineAt } = studyOutline(markdown, 'notes.md', 'second');
  expect(lineAt(headings.at(-1)!)!.place.chapters).toEqual([chapter]);
});
