/** Tests that the length of a line of JSON does not change what is read from it. */
import { expect, test } from 'vitest';
import { createJsonStream } from '../../../src/formats/io/json-stream';
import type { JsonStream } from '../../../src/formats/io/json-stream';

const CHUNK_BYTES = 100_000;
const itemsOf = (count: number): object[] => Array.from({ length: count }, (_, n) => ({ n, text: 'x'.repeat(1000) }));

function streamOf(text: string): JsonStream {
  const [stream, bytes] = [createJsonStream(), new TextEncoder().encode(text)];
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES) {
    stream.feed(bytes.subarray(at, at + CHUNK_BYTES));
    while (!stream.step());
  }
  stream.finish();
  while (!stream.step());
  return stream;
}

test.each([100, 600, 2500])('reads a line with %i items between two short lines', (count) => {
  const values = [{ first: 1 }, { items: itemsOf(count) }, { last: 1 }];
  const stream = streamOf(values.map((value) => `${JSON.stringify(value)}\n`).join(''));
  expect(stream).toMatchObject({ values, lines: [1, 2, 3], errors: [] });
});

test('keeps the valid items of a long line that has an invalid one', () => {
  const items = itemsOf(1500);
  const line = JSON.stringify({ items }).replace('[', '[{"n":?},');
  const { values, errors } = streamOf(`{"first":1}\n${line}\n{"last":1}\n`);
  expect(values).toEqual([{ first: 1 }, { items }, { last: 1 }]);
  expect(errors).toEqual([{ line: 2, message: 'this item is not JSON' }]);
});
