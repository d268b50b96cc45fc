import { expect, test } from 'vitest';
import { fieldLabel } from '../../src/trace/labels/field-labels';
import { proseValue } from '../../src/trace/labels/wording';
import type { Plain } from '../../src/trace/trace';

const prose = (field: string, value: Plain): string => proseValue(value, field, 24);

test('formats state fields as labels and durations with their unit', () => {
  expect(['votedFor', 'expiresUs', 'currentTerm', 'inUS', 'x'].map(fieldLabel)).toEqual([
    'voted for',
    'expires',
    'current term',
    'inUS',
    'x',
  ]);
  expect([prose('expiresUs', 10_000_000), prose('expires', 10_000_000), prose('clockUs', -5e6)]).toEqual([
    '10 s',
    '10000000',
    '−5 s',
  ]);
  expect([prose('log', []), prose('log', [1]), prose('votes', { a: true, b: true }), prose('leader', null)]).toEqual([
    'empty',
    '[1]',
    'a, b',
    'nothing',
  ]);
  expect(prose('ledger', [{ client: 'alice', order: 1, amount: 10 }])).toBe('1 entry');
  expect([
    prose('clock', { alice: 2, bob: 1 }),
    prose('page', ['pizza', 'sushi']),
    prose('page', ['a text that is far too long', 'b']),
    prose('log', [{ term: 1 }]),
  ]).toEqual(['alice 2, bob 1', 'pizza, sushi', '2 entries', 'term 1']);
  expect(prose('aheadUs', { tokyo: 20_000 })).toBe('tokyo 20 ms');
});
