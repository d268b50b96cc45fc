/** Tests the markup of a lesson's text. */
import { expect, test } from 'vitest';
import { inlineSpans, withoutMarkup } from '../../src/base/markdown/inline-markup';

test('emphasis and code become spans, and code keeps its asterisks', () => {
  expect(inlineSpans('*Write skew*: `SELECT *, count(*)`')).toEqual([
    { kind: 'emphasis', text: 'Write skew' },
    { kind: 'text', text: ': ' },
    { kind: 'code', text: 'SELECT *, count(*)' },
  ]);
  expect(withoutMarkup('A *quorum* of `n`.')).toBe('A quorum of n.');
});

test.each(['2 * d * r', '2*d*r', 'an *open span', 'one ` backtick', '<b>w</b> + r > n'])(
  '“%s” is plain text',
  (text) => {
    expect(inlineSpans(text)).toEqual([{ kind: 'text', text }]);
  },
);
