import { expect, test } from 'vitest';
import { fieldLabel } from '../../src/trace/labels/field-labels';
import { cellText } from '../../src/trace/labels/wording';

test('formats state fields as labels and durations with their unit', () => {
  expect(['votedFor', 'expiresUs', 'currentTerm', 'inUS', 'x'].map(fieldLabel)).toEqual([
    'voted for',
    'expires',
    'current term',
    'inUS',
    'x',
  ]);
  expect([
    cellText('expiresUs', 10_000_000),
    cellText('expires', 10_000_000),
    cellText('expiresUs', 0),
    cellText('clockUs', -1e15),
    cellText('clockUs', -5e6),
  ]).toEqual(['10 s', '10000000', '–', '–', '−5 s']);
  expect([
    cellText('log', []),
    cellText('log', [1]),
    cellText('votes', { a: true, b: true }),
    cellText('leader', null),
  ]).toEqual(['–', '[1]', 'a, b', '–']);
  expect(cellText('ledger', [{ client: 'alice', order: 1, amount: 10 }])).toBe('1 entry');
  expect([
    cellText('clock', { alice: 2, bob: 1 }),
    cellText('page', ['pizza', 'sushi']),
    cellText('page', ['a text that is far too long', 'b']),
    cellText('log', [{ term: 1 }]),
  ]).toEqual(['alice 2, bob 1', 'pizza, sushi', '2 entries', 'term 1']);
  expect(cellText('aheadUs', { tokyo: 20_000 })).toBe('tokyo 20 ms');
});
