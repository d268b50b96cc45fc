// @module-tag slow
/** The variants and the notes of a club's repository, in its exports. */
import { readFileSync, rmSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { beforeEach, expect, test } from 'vitest';
import { linkNoteText } from '../../src/base/wording/link-note';
import type { Deck } from '../../src/player/deck';
import { faultline, file, installProgram, pathOf } from './program';

installProgram();

const LOST = 'faultline:/scenarios/ch8/reply-lost';
const PLAIN = 'faultline: 1\nmodel: request-reply\n';

function variant(name: string, original: string, text = PLAIN): void {
  const note = linkNoteText(`[original](${original}.scenario.yaml)`);
  file(`${name}.scenario.yaml`, `${text}notes:\n  - text: ${JSON.stringify(note)}\n`);
}

function annotate(path: string, run: string, author: string, date = '2026-12-01'): void {
  const note = `## Lane shop\n\n*— ${author}, ${date}*\n\nNote-${author}`;
  file(`${path}.${author}.notes.md`, `# [Run](${run}.scenario.yaml)\n\n${note}\n`);
}

async function exported(...args: string[]) {
  const { status, out, err } = await faultline('export', ...args, '--no-what-if', '--out', 'out.html');
  expect(status).toBe(0);
  const packed = /id="deck">([^<]*)/.exec(readFileSync(pathOf('out.html'), 'utf8'))![1]!;
  const { pages } = JSON.parse(gunzipSync(Buffer.from(packed, 'base64')).toString()) as Deck;
  const outline = pages.map(({ id, isNested, bylines = [] }) => `${isNested ? '  ' : ''}${[id, ...bylines].join(' ')}`);
  return { pages, outline, out, err };
}

beforeEach(() => {
  // The tests share a folder, and one of them counts all notes in it.
  for (const name of ['signed.scenario.yaml', 'lease-pause.Kim.notes.md']) rmSync(pathOf(name), { force: true });
  file('.git/HEAD', '');
  file('week/own.scenario.yaml', PLAIN);
  annotate('week/own', 'own', 'Anna', '2026-12-10');
  annotate('week/own', 'own', 'Maria');
  variant('week/a-of-own', 'own');
  annotate('week/a-of-own', 'a-of-own', 'Boris');
  variant('silent', LOST);
  variant('nested', 'silent');
  annotate('week/nested', '../nested', 'Dana');
  variant('broken', LOST, 'faultline: 1\nmodel: removed\n');
  annotate('broken', 'broken', 'Eve');
  variant('_site/broken', LOST);
  annotate('_site/broken', 'broken', 'Eve');
  variant('week/orphan', 'deleted');
  annotate('week/orphan', 'orphan', 'Finn');
  annotate('fenced', 'faultline:/scenarios/ch8/raft-election', 'Gus');
});

test('a chapter has each annotated variant after its original, also one that no longer runs', async () => {
  const { pages, outline, err } = await exported('ch8');
  const at = outline.indexOf('reply-lost');
  expect(outline.slice(at + 1, at + 3)).toEqual(['  brokenscenarioyaml Eve', '  nested Dana']);
  expect(outline.filter((line) => line.startsWith(' '))).toHaveLength(3);
  expect(outline.slice(-3)).toEqual(['orphan Finn', 'own Maria Anna', '  a-of-own Boris']);
  expect(outline).toContain('raft-election Gus');
  expect(pages[at + 1]!.html).toMatch(/cannot be shown: broken.scenario.yaml:2:8: .*Note-Eve/);
  expect(pages[at + 2]!.origin).toBe('Variant of silent');
  expect(err).toContain('broken.scenario.yaml has its notes, but no diagram');
});

test('a folder has every note in it, and the originals of its variants', async () => {
  const { pages, outline } = await exported('week');
  expect(outline).toEqual([
    'reply-lost',
    '  brokenscenarioyaml Eve',
    '  nested Dana',
    'orphan Finn',
    'own Maria Anna',
    '  a-of-own Boris',
  ]);
  expect(pages[3]!.origin).toBe('Variant: its original deleted is missing');
});

test('a file has its variants, but not its original, and a what-if has neither', async () => {
  file('signed.scenario.yaml', 'faultline: 1\nextend: week/own.scenario.yaml\nnotes: [{ text: Why?, author: Kim }]\n');
  const variants = ['own Maria Anna', '  signed Kim', '  a-of-own Boris'];
  expect((await exported('week/own.scenario.yaml')).outline).toEqual(variants);
  expect((await exported('week/a-of-own.scenario.yaml')).outline).toEqual(['a-of-own Boris']);
  await faultline('export', 'week/own.scenario.yaml', '--seed', '2', '--out', 'seed.html');
  expect(readFileSync(pathOf('seed.html'), 'utf8')).not.toContain('Note-');
  expect((await faultline('export', 'broken.scenario.yaml', '--out', 'out.html')).status).toBe(2);
});

test('a variant does not take the link of a later or former page', async () => {
  for (const name of ['lease-expires', 'lease-pause']) {
    variant(name, LOST);
    annotate(name, name, 'Kim');
  }
  const { outline } = await exported('ch8');
  expect(outline.filter((line) => line.includes('lease-'))).toEqual([
    '  lease-expires-added Kim',
    '  lease-pause-added Kim',
    'lease-expires',
    'lease-expires-fenced',
  ]);
});

test('a variant omits the link to its original, but not a note that a reader has extended', async () => {
  const note = `${linkNoteText('[own](own.scenario.yaml)')} Compare the retries.`;
  file('week/edited.scenario.yaml', `${PLAIN}about: Edited.\nnotes: [{ text: ${JSON.stringify(note)} }]\n`);
  const [edited] = (await exported('week/edited.scenario.yaml')).pages;
  expect(edited!.run!.notes[0]!.html).toContain('Compare the retries.');
  const [kept] = (await exported('week/a-of-own.scenario.yaml')).pages;
  expect([kept!.html, ...kept!.run!.notes.map(({ html }) => html)].join()).not.toContain('The original run');
});

test('a page has the variant’s own texts, although an inherited expectation fails', async () => {
  const texts = 'title: With a key\nabout: The retry has a key.\nalso: { notes: [{ text: My own sentence. }] }';
  file('keyed.scenario.yaml', `faultline: 1\nextend: reply-lost\nparams: { idempotencyKey: true }\n${texts}\n`);
  const [page] = (await exported('keyed.scenario.yaml')).pages;
  const notes = page!.run!.notes.flatMap(({ html }) => html || []);
  expect([page!.title, page!.html, ...notes]).toEqual([
    'With a key',
    '<p>The retry has a key.</p>',
    '<p>My own sentence.</p>',
  ]);
});

test('runs with one title have their paths', async () => {
  for (const name of ['anna/run', 'boris/run', 'other']) file(`same/${name}.scenario.yaml`, PLAIN);
  const { pages } = await exported('same');
  expect(pages.map(({ path }) => path)).toEqual([undefined, 'anna/run.scenario.yaml', 'boris/run.scenario.yaml']);
});

test('a chapter has the homework in its folder, and counts the notes that are elsewhere', async () => {
  file('ch9/homework.scenario.yaml', PLAIN);
  annotate('ch9/homework', 'homework', 'Anna');
  variant('answer', 'ch9/homework');
  annotate('answer', 'answer', 'Boris');
  file('.gitignore', 'private/\n');
  annotate('private/lost', LOST, 'Kim');
  const chapter = await exported('chapter:ch9');
  expect(chapter.outline.slice(-2)).toEqual(['homework Anna', '  answer Boris']);
  expect(chapter.out).toContain('Exported the chapter ch9');
  expect(chapter.out).toContain('8 more notes are elsewhere: 8 in Chapter 8.');
  expect((await exported('ch9')).out).toContain(
    'Exported the folder ch9. For the chapter with its homework, export chapter:ch9.',
  );
});

test('each variant of one original is only in its own chapter', async () => {
  variant('ch6/moved', LOST);
  annotate('ch6/moved', 'moved', 'Kim');
  expect((await exported('chapter:ch6')).outline.slice(-2)).toEqual(['reply-lost', '  moved Kim']);
  const { outline, out } = await exported('ch8');
  expect(outline).not.toContain('  moved Kim');
  expect(out).toContain('elsewhere: 1 in Chapter 6');
});

test('a scenario on two paths has its variants in the other chapter too', async () => {
  variant('doubt', 'faultline:/scenarios/ch7/commit-in-doubt');
  annotate('doubt', 'doubt', 'Kim');
  expect((await exported('chapter:ch9')).outline).toContain('  doubt Kim');
});

test('a chapter of study notes has the variants of its added diagrams, and names the other variants', async () => {
  file(
    'ddia.md',
    '## Chapter 7\n\nText.\n\n## Chapter 8\n\nAfter a **lost reply**, the client waits for work that is done.',
  );
  const { outline, err } = await exported('ddia.md', '--illustrate', '--chapter', '8');
  expect(outline[0]).toBe('chapter-8');
  expect(outline).toContain('  nested Dana');
  expect(err).toMatch(/no diagram of the variant’s original: .*week\/a-of-own/);
  expect(err).not.toContain('nested');
});

test.each([
  ['ddia.md', '9', 'no heading names chapter 9; chapters in the file: 8'],
  ['ddia.md', 'eight', '--chapter must be a number'],
  ['week', '8', '--chapter is for one file of study notes'],
  ['ch8', '8', '--chapter is for one file of study notes'],
])('rejects %s with --chapter %s', async (input, chapter, message) => {
  file('ddia.md', '## Chapter 8\n\nText.');
  const { status, err } = await faultline('export', input, '--chapter', chapter, '--out', 'out.html');
  expect([status, err]).toEqual([2, expect.stringContaining(message)]);
});
