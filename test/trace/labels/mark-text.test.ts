import { expect, test } from 'vitest';
import { markText } from '../../../src/trace/labels/mark-text';

test.each([
  [{ key: 'x', value: 3 }, 'do(x, 3)'],
  [{ key: 'apples', value: { amount: 5 } }, 'do(apples, amount: 5)'],
  [{ value: { from: 'ben', to: 'anna', amount: 30 } }, 'do(ben, anna, 30)'],
  [{ value: { note: 'trip', field: 'plan', value: 'by train' } }, 'do(trip, plan, "by train")'],
  [{ value: ['milk', 'eggs'] }, 'do([milk, eggs])'],
  [{}, 'do'],
])('formats an operation with %o', (detail, text) => {
  expect(markText('invoke', 'do', { op: 1, f: 'do', ...detail })).toBe(text);
});

test('names the node that switched another node off', () => {
  expect(markText('crash', '', { by: 'power' })).toBe('switched off by power');
  expect(markText('crash', '', {})).toBe('crashed');
});

test('omits the round prefix if the round is already a label', () => {
  const vote = { voter: 'replica-1', for: 'x', granted: true };
  expect(markText('vote', '', { ...vote, round: 'prepare 0/1' }, 'view')).toBe('replica-1 → x · prepare 0/1');
  expect(markText('vote', '', { ...vote, round: 3 }, 'view')).toBe('replica-1 → x · view 3');
});
