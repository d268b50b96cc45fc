/** Checks the pairing of `%%` on generated documents, in which PUBLIC and SECRET say what the author means. */
import { expect, test } from 'vitest';
import { endOfCommentAt, withoutObsidianComments } from '../../src/notes/markdown/obsidian-comments';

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

test('one stray delimiter publishes no comment, although all delimiters have the same neighbours', () => {
  const comments = [
    'PUBLIC %% SECRET %% PUBLIC',
    'PUBLIC %% SECRET\n\nSECRET %% PUBLIC',
    'PUBLIC%%SECRET\n\nSECRET%%PUBLIC',
    'PUBLIC %%\nSECRET\n%%',
  ];
  const documents = [
    documentsOf(STRAYS, comments, comments),
    documentsOf(comments, STRAYS, comments),
    documentsOf(comments, comments, STRAYS),
  ].flat();
  expect(documents.filter((text) => exportedWords(text).includes('SECRET'))).toEqual([]);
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
