/** Tests the cache of a pure function. */
import { expect, test } from 'vitest';
import { memoize } from '../../src/base/structures/memoize';

test('computes each key once, also if the result is undefined, until the cache is full', () => {
  const computed: string[] = [];
  const cached = memoize((key: string) => void computed.push(key), 2);
  for (const key of ['a', 'a', 'b', 'a', 'b', 'c', 'a']) cached(key);
  expect(computed).toEqual(['a', 'b', 'c', 'a']);
});
