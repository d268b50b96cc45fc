/** Checks the pairing of `%%` on generated documents, in which PUBLIC and SECRET say what the author means. */
import { expect, test } from 'vitest';
import { endOfCommentAt, withoutObsidianComments } from '../../src/notes/markdown/obsidian-comments';
import { parseNotesFile } from '../../src/notes/user/notes-file';

const PARTS = [
  'PUBLIC',
  '- PUBLIC',
  'PUBLIC %%SECRET%% PUBLIC',
  'PUBLIC%%SECRET%%',
  '%% SECRET %%',
  '%%\nSECRET\n%%',
  '%%\n\nSECRET\n\n%%',
  '%%\n- SECRET\n- SECRET\n%%',
  '%%SECRET\n\nSECRET%%',
  '%% SECRET\n\nSECRET %%',
  'PUBLIC %%SECRET\n\nSECRET%% PUBLIC',
];
const STRAYS = ['PUBLIC 100%% PUBLIC', 'PUBLIC %% PUBLIC', 'PUBLIC%% PUBLIC', 'PUBLIC %%PUBLIC', 'PUBLIC%%PUBLIC'];

function documentsOf(...[first = [], ...others]: string[][]): string[] {
  if (others.length === 0) return first;
  const rests = documentsOf(...others);
  return first.flatMap((part) => rests.flatMap((rest) => [`${part}\n${rest}`, `${part}\n\n${rest}`]));
}

const wordsIn = (text: string): string[] => text.match(/PUBLIC|SECRET/g) ?? [];
const exportedWords = (text: string) => wordsIn(withoutObsidianComments(text).text);

function isExact(text: string): boolean {
  return exportedWords(text).join() === wordsIn(text.replaceAll('SECRET', '')).join();
}

test('without a stray delimiter, exactly the comments are omitted', () => {
  expect(documentsOf(PARTS, PARTS, PARTS).filter((text) => !isExact(text))).toEqual([]);
});

test('stray delimiters around or inside a comment do not publish it', () => {
  const documents = [documentsOf(STRAYS, PARTS), documentsOf(PARTS, STRAYS), documentsOf(STRAYS, PARTS, STRAYS)].flat();
  documents.push(...STRAYS.map((stray) => `%%\n${stray.replaceAll('PUBLIC', 'SECRET')}\n%%`));
  expect(documents.filter((text) => exportedWords(text).includes('SECRET'))).toEqual([]);
});

test('a later stray delimiter publishes no comment, although all delimiters have the same neighbours', () => {
  const comments = [
    'PUBLIC %% SECRET %% PUBLIC',
    'PUBLIC %% SECRET\n\nSECRET %% PUBLIC',
    'PUBLIC%%SECRET\n\nSECRET%%PUBLIC',
    'PUBLIC %%\nSECRET\n%%',
  ];
  const documents = [...documentsOf(comments, STRAYS), ...documentsOf(comments, comments, STRAYS)];
  expect(documents.filter((text) => exportedWords(text).includes('SECRET'))).toEqual([]);
});

test.for([
  'PUBLIC %%SECRET%% PUBLIC\n\n## PUBLIC\n\nPUBLIC 80%% PUBLIC',
  'PUBLIC %% SECRET %% PUBLIC\n\nPUBLIC\n\nPUBLIC %% PUBLIC',
  'PUBLIC %%SECRET%% PUBLIC\n\n%%\nPUBLIC',
  '%% ```mermaid\nSECRET\n``` %%\n\nPUBLIC %%SECRET%%',
])('exactly the comments of %j are omitted', (text) => {
  expect(isExact(text)).toBe(true);
});

test('no comment is published, and no other text is omitted, without a notice of the doubt', () => {
  const parts = [...PARTS, 'PUBLIC %% SECRET\n\nSECRET %% PUBLIC'];
  const endsInCode = ['%%\n```\nSECRET\n```%%', '%% don`t SECRET %% `a`'];
  const documents = [...documentsOf(STRAYS, parts), ...documentsOf(parts, STRAYS), ...endsInCode];
  const hasDoubt = (text: string) => withoutObsidianComments(text).notices.some(({ is }) => is !== 'comment');
  expect(documents.filter((text) => !isExact(text) && !hasDoubt(text))).toEqual([]);
});

test.for([
  '%%\n## The whole run\n\n*— Anna, 2026-11-23*\n\nSECRET\n%%',
  '%% ## The whole run\n\n*— Anna, 2026-11-23*\n\nSECRET %%',
  '%%\n## Draft\nSECRET\n%%',
  '%%\n## Draft\nSECRET %%SECRET%% SECRET\n%%',
])('the comment %j starts no note in a notes file', (comment) => {
  const note = '## The whole run\n\n*— Anna, 2026-11-22*\n\nPUBLIC';
  const { notes, problems } = parseNotesFile(['# Notes', comment, note, comment, note, comment].join('\n\n'));
  expect(notes.map(({ text }) => exportedWords(text))).toEqual([['PUBLIC'], ['PUBLIC']]);
  expect(problems).toEqual([]);
});

test('the stray delimiters of two notes do not join them', () => {
  const { notes } = parseNotesFile('## The whole run\n\n%% a\n\n## The whole run\n\n%% b\n');
  expect(notes.map(({ text }) => text)).toEqual(['%% a', '%% b']);
});

test('the text between the spaced comments of two paragraphs stays', () => {
  expect(isExact('PUBLIC %% SECRET %% PUBLIC\n\nPUBLIC %% SECRET %% PUBLIC')).toBe(true);
});

test.for(['\n', '\r\n', '\r'])('a line inside a comment has its last line, with the line break %j', (lineBreak) => {
  const lines = ['a', '', '%%', 'b', '', '%%', '', 'c %%d%%'];
  const ends = lines.map((_, line) => endOfCommentAt(lines.join(lineBreak), line));
  expect(ends).toEqual([undefined, undefined, 5, 5, 5, undefined, undefined, undefined]);
});

test('an unclosed comment does not publish the comments before it', () => {
  const parts = [...PARTS, 'PUBLIC %%\nSECRET\n%%'];
  const documents = documentsOf(parts, parts, ['%%\nPUBLIC', '%% PUBLIC', '%%PUBLIC']);
  expect(documents.filter((text) => exportedWords(text).includes('SECRET'))).toEqual([]);
});

test('a percentage neither starts a comment nor ends one', () => {
  const percentage = STRAYS.slice(0, 1);
  const documents = [...documentsOf(percentage, PARTS), '%%\nSECRET 100%% SECRET\n%%\n\nPUBLIC'];
  expect(documents.filter((text) => !isExact(text))).toEqual([]);
});
