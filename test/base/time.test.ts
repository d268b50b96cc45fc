import { expect, test } from 'vitest';
import { grouped } from '../../src/base/wording/count';
import { formatMoment, formatTime } from '../../src/base/wording/time';

test.each([
  [0, '0 s'],
  [1, '1 µs'],
  [999, '999 µs'],
  [1_000, '1 ms'],
  [10_250, '10.25 ms'],
  [999_999, '999.999 ms'],
  [1_000_000, '1 s'],
  [1_500_001, '1.500001 s'],
  [60_000_000, '1 min'],
  [123_450_000, '2 min 3.45 s'],
  [3_600_000_000, '1 h'],
  [90_061_000_001, '1 d 1 h 1 min 1.000001 s'],
  [9_007_199_254_740_991, '104,249 d 23 h 47 min 34.740991 s'],
  [-5_000_000, '−5 s'],
  [Number.NaN, '–'],
])('%d µs is %s', (us, text) => {
  expect(formatTime(us)).toBe(text);
});

test('rounds a moment to three digits, but keeps its milliseconds', () => {
  expect([12, 12_345, 270_001, 1_002_400].map(formatMoment)).toEqual(['12 µs', '12.3 ms', '270 ms', '1.002 s']);
});

test('groups the digits of large numbers', () => {
  expect([7, 999, 1_000, 1_234_567].map(grouped)).toEqual(['7', '999', '1,000', '1,234,567']);
});

test('uses a fixed unit and precision in the column format', () => {
  expect([0, 1, 12_000, 1_234_567, -5_000_001].map((us) => formatTime(us, 'column'))).toEqual([
    '0.000 ms',
    '0.001 ms',
    '12.000 ms',
    '1234.567 ms',
    '-5000.001 ms',
  ]);
});
