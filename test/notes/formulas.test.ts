/** A formula is shown as code, and an amount of money keeps its sign. */
import { expect, test } from 'vitest';
import { parseInline } from '../../src/notes/markdown/markdown';

const shown = (text: string): string =>
  parseInline(text)
    .map(({ tag, content }) => (tag === 'code' ? `[${content}]` : content))
    .join('');

test.each(['Цена стала $10. И 5$ сверху', '$5 и $&', '$10, or 5$', 'from $5 to $10', '5$ or 10$', '$HOME and $PATH'])(
  '“%s” keeps its dollar signs',
  (text) => expect(shown(text)).toBe(text),
);

test.each([
  ['$w + r > n$', '[w + r > n]'],
  ['$2f + 1$ узлов', '[2f + 1] узлов'],
  ['$2 \\cdot n$', '[2 \\cdot n]'],
  ['$3f$', '[3f]'],
  ['$2 × 10$', '[2 × 10]'],
  ['$$2 n$$', '[2 n]'],
])('“%s” is a formula', (text, expected) => expect(shown(text)).toBe(expected));
