/** Checks that the API and the puzzles are documented. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PUZZLES } from '../../src/puzzles/catalogue';
import { root } from '../bundled';

const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const reference = read('docs/reference-api.md');

test('the reference names every member of the API', () => {
  const members = read('media/api/faultline.d.ts').matchAll(
    /^(?:export (?:class|function) | {2}(?:(?:static |protected |readonly )*|\[))(\w+)[(<?: ]/gm,
  );
  const names = [...members].map((match) => match[1]!).filter((name) => name !== 'readonly');
  expect(names.length).toBeGreaterThan(30);
  expect(names.filter((name) => !new RegExp(`\`[^\`\n]*\\b${name}\\b`).test(reference))).toEqual([]);
});

test.each(PUZZLES)('$id is in docs/puzzles.md, and its chapter page links to it', ({ id, see }) => {
  expect(read('docs/puzzles.md')).toContain(`\n| \`${id}\` |`);
  expect(read(`media/notes/${see}.md`)).toContain(`(../../puzzles/${id}/${id}.scenario.yaml)`);
});
