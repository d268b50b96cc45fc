/** Two different lines can have the same short hash, which an identity stores for its neighbours. */
import { expect, test } from 'vitest';
import { findLine } from '../../src/trace/lines/find-line';
import { identifyLine } from '../../src/trace/lines/identify-line';
import { lineTableOf } from '../../src/trace/lines/line-table';
import type { LineTable } from '../../src/trace/lines/line-table';
import { shortLinesOf } from '../../src/trace/lines/short-lines';

const [FIRST, SECOND] = ['pay 220', 'pay 224'];

/** Each request is followed by the reply “ok”. */
function tableOf(...requests: string[]): LineTable {
  const lines = requests.flatMap((request) => [request, 'ok']);
  return lineTableOf(lines, (text) => ({ shape: ['a', 'b'], text }));
}

test('a note on a reply does not move to the reply of a request with the same short hash', () => {
  const { shortKeys } = shortLinesOf(tableOf(FIRST, SECOND));
  expect(shortKeys[0]).toBe(shortKeys[2]);
  const id = { ...identifyLine(tableOf(FIRST, 'c'), 1), offset: 0 };
  expect(findLine(tableOf(FIRST, 'pay 1', 'c'), id, false)?.line).toBe(1);
  expect([undefined, 1]).toContain(findLine(tableOf(FIRST, SECOND, 'c'), id, false)?.line);
});

test('a collision leaves the notes of an unchanged file on their lines', () => {
  const table = tableOf(FIRST, SECOND, 'c');
  const found = [1, 3, 5].map((line) => findLine(table, { ...identifyLine(table, line), offset: 0 }, false)?.line);
  expect(found).toEqual([1, 3, 5]);
});
