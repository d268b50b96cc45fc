/** Tests the diagrams that the player adds to study notes. */
import { describe, expect, test } from 'vitest';
import { EDITIONS } from '../../src/base/edition';
import { pathOf } from '../../src/notes/course/paths';
import { SUMMARIES } from '../../src/notes/course/summaries';
import { summaryMarkdown } from '../../src/notes/course/summary-markdown';
import { addedDiagrams } from '../../src/player/illustration/added-diagrams';
import { buildDeck } from '../../src/player/build-deck';
import { MAX_FILES } from '../../src/workspace/runs/deck-files';
import { bundledGallery } from '../bundled';
import { LINE_ENDINGS } from '../notes/matching/line-endings';
import { memoryEnvironment } from './environment';

const LOST = 'After a **lost reply**, the client waits for work that is done.';
const LEAP = 'A **leap second** makes one minute longer than the others.';
const NOTES = `---\ntitle: Notes\n---\n# Chapter 8\n\n## Plan\n\n- Questions\n\n## Networks\n\n${LOST}\n\n## Clocks\n\n${LEAP}\n`;

describe.each(LINE_ENDINGS)('with %s', (_name, ending) => {
  function build(files: Record<string, string>, isIllustrated = true) {
    const saved = Object.entries(files).map(([path, text]) => [path, text.replaceAll('\n', ending)]);
    const environment = memoryEnvironment(Object.fromEntries(saved));
    const studyPathOf = isIllustrated ? async (address: string) => address : undefined;
    return buildDeck({ files: ['club'] }, { ...environment, studyPathOf }, false);
  }

  const outlineOf = async (files: Record<string, string>) =>
    (await build(files)).deck.pages.map(({ id, isAdded }) => (isAdded ? `+${id}` : id));

  test('a diagram quotes the items after its announced term, and a remedy in passing adds none', async () => {
    const items = [
      'Another anomaly: **write skew**.',
      'So both doctors sign off, although one of them has to stay.',
      'Row locks help here, if the rows exist.',
      'A harder kind of this anomaly: **phantom write skew**.',
    ];
    const { pages } = (await build({ 'club/a.md': `# Chapter 7: Transactions\n\n- ${items.join('\n- ')}\n` })).deck;
    const quotes = pages.filter(({ isAdded }) => isAdded).map(({ run }) => run!.notes[0]!.html);
    expect(quotes.map((html) => html.match(/doctors|phantom/g))).toEqual([['doctors']]);
  });

  test.each([
    ['**Partition**: one slice of the whole data set (also called **shard** or **vnode**).', false],
    ['A slice of the data is called a **shard** in MongoDB, and a **vnode** in Cassandra.', false],
    ['Each node owns many small ranges, called **vnodes** in Cassandra, so the load is even.', true],
  ])('“%s” is about virtual nodes: %s', async (text, expected) => {
    expect((await outlineOf({ 'club/a.md': `# Chapter 6\n\n${text}\n` })).join().includes('virtual')).toBe(expected);
  });

  test('a scenario follows its best passage once, with that passage and its question', async () => {
    const { pages } = (await build({ 'club/a.md': NOTES })).deck;
    expect(pages.map(({ id }) => id)).toEqual([
      'plan',
      'networks',
      'reply-lost',
      'clocks',
      expect.stringContaining('leap'),
    ]);
    const { notes, questions } = pages[2]!.run!;
    expect(notes[0]).toMatchObject({ event: -1, html: expect.stringContaining('After a <strong>lost reply') });
    expect(questions).toHaveLength(1);
    expect(pages.filter(({ isAdded }) => !isAdded)).toEqual((await build({ 'club/a.md': NOTES }, false)).deck.pages);
  });

  test('a scenario appears once in a folder', async () => {
    const files = { 'club/a.md': '## Plan\n\n- Lost reply', 'club/b.md': `## Networks\n\n${LOST}` };
    const expected = ['plan', 'networks', '+reply-lost'];
    expect((await outlineOf(files)).filter((id) => expected.includes(id) || /^\+reply-lost-\d/.test(id))).toEqual(
      expected,
    );
  });

  test('a heading without text gets its diagram before the next section', async () => {
    expect(await outlineOf({ 'club/a.md': '## Lost reply\n## End\nText.' })).toEqual(['+reply-lost', 'end']);
  });

  test.each([
    ['a passing mention', 'Last week our shop had an outage, and a lost reply was one of its causes.'],
    ['an address', '- https://example.org/lost-reply'],
    ['hidden text', `Text.\n\n<div hidden>\n\n${LOST}\n\n</div>`],
    ['its diagram elsewhere', `${LOST}\n\n## End\n\n\`\`\`faultline\nscenario: reply-lost\n\`\`\``],
  ])('%s adds no diagram', async (_, markdown) => {
    const outline = await outlineOf({ 'club/a.md': `## Networks\n\n${markdown}` });
    expect(outline[0]).toBe('networks');
    expect(outline.filter((id) => id.startsWith('+'))).toEqual([]);
  });

  test('an inserted diagram shows its passage once, and leaves it to other scenarios too', async () => {
    const markdown = `## Networks\n\n${LOST}\n\n\`\`\`faultline\nscenario: reply-late\n\`\`\``;
    const { pages } = (await build({ 'club/a.md': markdown })).deck;
    const quotations = pages.map(
      ({ run }) => run?.notes.filter(({ html }) => html.includes('work that is done')).length,
    );
    expect(quotations).toEqual([1, 1]);
  });

  test('a lesson that the notes describe without its term gets its diagram', async () => {
    const text = 'Our client sends each request to any node. That one forwards it to the owner of the shard.';
    expect(await outlineOf({ 'club/a.md': `# Chapter 6\n\n${text}` })).toContain('+stale-map');
  });

  test('beyond the limit, the text stays and the later diagrams are omitted', { tags: 'slow' }, async () => {
    const others = Array.from({ length: MAX_FILES - 2 }, (_, k) => [`club/z${k}.md`, 'Text.']);
    const { deck, omissions } = await build({ 'club/a.md': NOTES, ...Object.fromEntries(others) });
    expect(deck.pages.filter(({ isAdded }) => isAdded).map(({ id }) => id)).toEqual(['reply-lost']);
    expect(deck.pages).toHaveLength(4 + others.length);
    expect(omissions).toEqual([expect.stringContaining('the last 1 added diagram')]);
  });

  test('a lesson does not contain a comment below its passage', async () => {
    const { deck } = await build({ 'club/a.md': `## Lost reply\n\n${LOST}\n\n<!--\nNot for the handout.\n-->\n` });
    expect(deck.pages.filter(({ isAdded }) => isAdded)).toHaveLength(1);
    expect(JSON.stringify(deck)).not.toContain('Not for the handout');
  });

  test.each([
    ['Preface.', undefined],
    ['## Chapter 5', 'Lag.'],
    ['Why?', 'Lag.'],
    ['Locks.', 'Locks.'],
    ['Talks.', 'Locks.'],
  ])('with the cursor at “%s”, a presentation starts at the text %j', async (cursor, expected) => {
    const lines = [
      '---',
      'a: b',
      '---',
      '# Club',
      'Preface.',
      '## Chapter 5',
      'Lag.',
      '## Questions on chapter 5',
      'Why?',
    ];
    lines.push('## Глава 7', '### Plan', 'Locks.', '## Links', 'Talks.');
    const input = { files: ['a.md'], cursorLine: lines.indexOf(cursor) };
    const { deck } = await buildDeck(input, memoryEnvironment({ 'a.md': lines.join(ending) }), false);
    const page = deck.pages.find(({ anchors }) => anchors?.includes(deck.start ?? ''));
    expect(page?.html.match(/<p>(.*?)<\/p>/)?.[1]).toBe(expected);
    const texts = deck.pages.flatMap(({ html }) => html.match(/Lag\.|Locks\./g) ?? []);
    expect(texts).toEqual(expected === undefined ? ['Lag.', 'Locks.'] : [expected]);
    const other = expected === 'Lag.' ? { number: 7, title: 'Глава 7' } : { number: 5, title: 'Chapter 5' };
    expect(deck.otherChapters).toEqual(expected && [other]);
  });

  test('a presentation offers no chapter that a comment hides', async () => {
    const markdown = '## Chapter 5\nLag.\n\n%%\n## Chapter 6: secret\n%%\n\n## Chapter 7\nLocks.';
    const { deck } = await buildDeck(
      { files: ['a.md'], cursorLine: 1 },
      memoryEnvironment({ 'a.md': markdown }),
      false,
    );
    expect(deck.otherChapters).toEqual([{ number: 7, title: 'Chapter 7' }]);
  });

  test('a dependency is not quoted', async () => {
    const files = { 'club/a.md': '## Plan\n\nText.', 'club/vendor/lock/a.md': `## Networks\n\n${LOST}` };
    expect(await outlineOf(files)).not.toContain('+reply-lost');
  });
});

test('the main diagrams of a long chapter cover its path to the end, and nothing else', { tags: 'slow' }, async () => {
  const gallery = bundledGallery();
  const terms = gallery.scenarios.filter(({ chapter }) => chapter === 'ch8').map(({ topics }) => `- ${topics[0]}`);
  const markdown = ['# Chapter 8', ...terms, '# Chapter 6', '- Virtual nodes'].join('\n');
  const file = { address: 'a.md', path: 'a.md', markdown };
  const diagrams = await memoryEnvironment({}).complete(addedDiagrams(gallery, [file], new Set()));
  const main = diagrams.filter(({ isMain }) => isMain).map(({ scenario }) => scenario.id);
  expect(main.pop()).toBe('ring-many-virtual-nodes');
  expect(main).toContain('lease-expires');
  expect(pathOf(gallery, 'ch8').map(({ id }) => id)).toEqual(expect.arrayContaining(main));
  expect(main).toContain('generals-three-lieutenant-lies');
});

test('the main diagrams beyond the path cover the later headings of the notes', { tags: 'slow' }, async () => {
  const faults = ['Packet loss', 'Node crash', 'Delayed response', 'Network partition', 'Health check', 'Retry storm'];
  const delays = ['Network congestion', 'Unbounded delay', 'TCP', 'UDP', 'Load shedding', 'Flapping', 'Hysteresis'];
  const items = [...faults, ...delays].map((term) => `- ${term}`);
  const markdown = ['# Chapter 8', '## Week 1', ...items, '## Week 2', '- Majority quorum'].join('\n');
  const file = { address: 'a.md', path: 'a.md', markdown };
  const diagrams = await memoryEnvironment({}).complete(addedDiagrams(bundledGallery(), [file], new Set()));
  expect(diagrams.slice(-2)).toMatchObject([{ isMain: false }, { isMain: true, scenario: { id: 'raft-two-of-five' } }]);
});

test('the export of a folder says how to include its .txt files', async () => {
  const environment = memoryEnvironment({ 'club/a.md': 'Text.', 'club/ddia.txt': NOTES });
  const { omissions } = await buildDeck({ files: ['club'] }, environment, false);
  expect(omissions).toEqual([
    'Not included, because a .txt file is read only if you select the file itself: ddia.txt.',
  ]);
});

test.each([...SUMMARIES.keys()])('the inserted summary of %s gets no added diagram', async (chapter) => {
  const environment = memoryEnvironment({ 'a.md': `# DDIA\n\n${summaryMarkdown(chapter, EDITIONS[0]!, 2)}\n` });
  const { deck } = await buildDeck({ files: ['a.md'] }, { ...environment, studyPathOf: async (path) => path }, false);
  expect(deck.pages.filter(({ isAdded }) => isAdded).map(({ id }) => id)).toEqual([]);
});

test.each([
  ['health-check-fails', 'Chapter 8', 'A **load balancer** must stop sending requests to a crashed server.'],
  ['paxos-two-phases', 'Chapter 9', 'In **Paxos**, a promise reports the accepted value.'],
  ['three-latencies', 'Chapter 9', 'With **unbounded delays**, there is no correct timeout.'],
])('the short scenario %s illustrates a sentence that makes its key points', async (id, chapter, sentence) => {
  const environment = memoryEnvironment({ 'club/a.md': `# ${chapter}\n\n${sentence}\n` });
  const studyPathOf = async (address: string) => address;
  const { deck } = await buildDeck({ files: ['club'] }, { ...environment, studyPathOf }, false);
  expect(deck.pages.filter(({ isAdded }) => isAdded).map((page) => page.id)).toEqual([id]);
});
