import { expect, it } from 'vitest';
import { nextTheme, pictureRows, readChoice } from '../../src/host/view/picture-choices';
import type { PictureChoice } from '../../src/host/view/picture-choices';
import type { PictureScene } from '../../src/rpc/picture';

const events = (total: number): { events: Int32Array; total: number } => ({ events: new Int32Array(0), total });
const rows = (
  parts: PictureScene['parts'],
  last: Partial<PictureChoice> = {},
  request: Partial<PictureChoice> = {},
): string[] =>
  pictureRows(parts, request, last, 'follow').flatMap(({ value }) =>
    value === undefined ? [] : [value === 'colors' ? value : `${value.part} ${value.form}`],
  );

it('offers a choice of parts only if they differ', () => {
  expect(rows({ whole: events(18), window: events(18) })).toEqual([
    'whole svg',
    'whole png',
    'whole markdown',
    'whole markdown-alone',
    'whole mermaid',
    'colors',
  ]);
  expect(
    rows({ whole: events(18), window: events(7), selection: events(2) }).filter((row) => row.endsWith('svg')),
  ).toEqual(['whole svg', 'selection svg', 'window svg']);
});

it('lists the last choice first, or its format if its part is unavailable', () => {
  const last = { part: 'selection', form: 'png' } as const;
  expect(rows({ whole: events(18), window: events(7), selection: events(2) }, last).slice(0, 2)).toEqual([
    'selection png',
    'selection svg',
  ]);
  expect(rows({ whole: events(18), window: events(7) }, last)[0]).toBe('whole png');
});

it('omits options that the request already fixes', () => {
  const parts = { whole: events(18), window: events(18), selection: events(18) };
  expect(rows(parts, {}, { part: 'window', form: 'png', theme: 'dark' })).toEqual(['window png']);
  expect(rows(parts, {}, { form: 'mermaid' })).toEqual(['whole mermaid']);
  expect(rows(parts, {}, { form: 'svg', part: 'selection' })).toEqual(['selection svg', 'colors']);
});

it('keeps the valid fields of a command argument and cycles through the themes', () => {
  expect(readChoice({ part: 'window', form: 'gif', theme: 'toString' })).toEqual({ part: 'window' });
  expect(readChoice('svg')).toEqual({});
  expect(nextTheme(nextTheme(nextTheme('follow')))).toBe('follow');
});
