import { expect, test } from 'vitest';
import { findingsIn } from '../../scripts/lint-syntax.mjs';

test.for([
  'const isRun = trace.header.seed !== undefined;',
  'const format = run?.info.header?.source;',
  'const { model: name } = trace.header;',
  'function isLog({ source }: TraceHeader) {}',
  'function isRun({ header: { seed } }: Trace) {}',
])('only origin.ts may contain %s', (code) => {
  expect(findingsIn('src/diagram/draw.ts', code)).toEqual([expect.stringContaining('src/trace/origin.ts')]);
  expect(findingsIn('src/trace/origin.ts', code)).toEqual([]);
});

test('the other fields of a header, and the seed of a scenario, may be read anywhere', () => {
  expect(findingsIn('src/diagram/draw.ts', 'const { title } = header; const { seed } = scenario.world;')).toEqual([]);
});
