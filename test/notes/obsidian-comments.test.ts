/** Checks the pairing of `%%` on generated documents, in which PUBLIC and SECRET say what the author means. */
import { expect, test } from 'vitest';
import { withoutObsidianComments } from '../../src/notes/markdown/obsidian-comments';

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
