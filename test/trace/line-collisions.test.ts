/** Two different lines can have the same short hash, which a stored identity can have for its neighbours. */
import { describe, expect, test } from 'vitest';
import { findLine } from '../../src/trace/lines/find-line';
import { identifyLine } from '../../src/trace/lines/identify-line';
import { DIGITS, formatLineId, parseLineId } from '../../src/trace/lines/line-id';
import type { Digits } from '../../src/trace/lines/line-id';
import { lineTableOf } from '../../src/trace/lines/line-table';
import type { LineTable } from '../../src/trace/lines/line-table';
import { shortLinesOf } from '../../src/trace/lines/short-lines';

const [FIRST, SECOND] = ['pay 220', 'pay 224'];

/** Each request is followed by the reply “ok”. */
function tableOf(requests: readonly string[]): LineTable {
  const lines = requests.flatMap((request) => [request, 'ok']);
  return lineTableOf(lines, (text) => ({ shape: text === 'ok' ? ['b', 'a'] : ['a', 'b'], text }));
}

/** Returns the line of a stored note after an edit. */
function lineAfter(
  before: readonly string[],
  line: number,
  after: readonly string[],
  digits?: Digits,
): number | undefined {
  const stored = formatLineId({ ...identifyLine(tableOf(before), line, digits), offset: 0 });
  return findLine(tableOf(after), parseLineId(stored)!, false)?.line;
}

test('the two requests have the same short hash', () => {
  const { shortKeys } = shortLinesOf(tableOf([FIRST, SECOND]), DIGITS.short);
  expect(shortKeys[0]).toBe(shortKeys[2]);
});

describe('a new note', () => {
  test('stays on its reply beside a request with the same short hash', () => {
    expect(lineAfter([FIRST, 'c'], 1, [FIRST, SECOND, 'c'])).toBe(1);
  });

  test('does not pass to the reply of such a request when its own is deleted', () => {
    expect(lineAfter(['b', FIRST, 'c', 'd'], 3, [SECOND, 'b', 'c', 'd'])).toBeUndefined();
    expect(lineAfter(['b', 'c', FIRST], 5, ['b', SECOND, 'c', SECOND])).toBeUndefined();
  });

  test('finds a neighbour whose hash needs all 32 bits', () => {
    const requests = Array.from({ length: 1_000 }, (_, k) => `pay ${k}`);
    const large = requests.find((request) => shortLinesOf(tableOf([request]), DIGITS.long).keys[0]! >= 2 ** 31)!;
    expect(lineAfter(['b', large, 'c'], 3, ['x', large, 'c'])).toBe(3);
  });
});

describe('a note with short hashes', () => {
  test('follows its line in a file without a collision', () => {
    expect(lineAfter([FIRST, 'c'], 1, [FIRST, 'pay 1', 'c'], DIGITS.short)).toBe(1);
  });

  test.each([
    { before: [FIRST, 'c'], line: 1, after: [FIRST, SECOND, 'c'], own: 1 },
    { before: ['b', FIRST, 'c', 'd'], line: 3, after: ['b', SECOND, FIRST, 'd'], own: 5 },
    { before: [FIRST, SECOND], line: 1, after: [FIRST, FIRST, SECOND], own: 3 },
  ])('does not move to another reply in $after', ({ before, line, after, own }) => {
    expect([undefined, own]).toContain(lineAfter(before, line, after, DIGITS.short));
  });

  test('stays on its line in an unchanged file with a collision', () => {
    const requests = [FIRST, SECOND, 'c'];
    expect([1, 3, 5].map((line) => lineAfter(requests, line, requests, DIGITS.short))).toEqual([1, 3, 5]);
  });

  test('follows a unique line in a file with many collisions', () => {
    const requests = Array.from({ length: 40_000 }, (_, k) => `pay ${k}`);
    expect(lineAfter(requests, 2_000, requests.slice(999), DIGITS.short)).toBe(2);
  });
});
