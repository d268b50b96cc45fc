import { expect, test } from 'vitest';
import { fieldLabel, valueLabel } from '../../src/trace/labels/field-labels';

test('formats state fields as labels and durations with their unit', () => {
  expect(['votedFor', 'expiresUs', 'currentTerm', 'inUS', 'x'].map(fieldLabel)).toEqual([
    'voted for',
    'expires',
    'current term',
    'inUS',
    'x',
  ]);
  expect([
    valueLabel('expiresUs', 10_000_000),
    valueLabel('expires', 10_000_000),
    valueLabel('expiresUs', 0),
    valueLabel('clockUs', -1e15),
    valueLabel('clockUs', -5e6),
  ]).toEqual(['10 s', '10000000', '–', '–', '−5 s']);
  expect([
    valueLabel('log', []),
    valueLabel('log', [1]),
    valueLabel('votes', { a: true, b: true }),
    valueLabel('leader', null),
  ]).toEqual(['–', '1 entry', 'a, b', '–']);
  expect([
    valueLabel('clock', { alice: 2, bob: 1 }),
    valueLabel('page', ['pizza', 'sushi']),
    valueLabel('page', ['a text that is long', 'b']),
    valueLabel('log', [{ term: 1 }]),
  ]).toEqual(['alice 2, bob 1', 'pizza, sushi', '2 entries', '1 entry']);
  expect(valueLabel('aheadUs', { tokyo: 20_000 })).toBe('tokyo 20 ms');
});
