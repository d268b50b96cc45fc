// @module-tag slow
/** Each arrow of a span trace is a recorded call or message, is drawn once, and keeps the order of its lane. */
import { readFileSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runToEnd } from '../../../src/base/job';
import { detectFormat } from '../../../src/formats/formats';
import { mapSpans } from '../../../src/formats/spans/map';
import { createTraceBuilder } from '../../../src/trace/builder';
import type { Trace } from '../../../src/trace/trace';
import { root } from '../../bundled';
import { publicData } from '../../public-data';
import { seeds } from '../../sampling';
import { counterexample } from '../../span-analysis/programs/shrink';
import { encodeTraffic, interpretTraffic } from '../../span-analysis/programs/traffic/interpret';
import { generateTraffic } from '../../span-analysis/programs/traffic/generate';
import { spanFile } from '../../span-analysis/spans';
import { brokenArrowRules } from './span-arrows';

function* tracesOf(file: Uint8Array): Generator<Trace> {
  for (const { spans, summary } of spanFile(file)?.traces ?? []) {
    const builder = createTraceBuilder({ title: summary.trace, source: 'otlp' });
    runToEnd(mapSpans(spans, builder, { explain: { others: [] } }));
    yield builder.trace;
  }
}

it('holds for generated programs', () => {
  const property = (_: unknown, file: string): string[] => [...tracesOf(Buffer.from(file))].flatMap(brokenArrowRules);
  expect(counterexample(seeds(2000, 150), property)).toBeUndefined();
});

it('holds for generated traffic through brokers', () => {
  const broken = seeds(400, 42).flatMap((seed) => {
    const file = encodeTraffic(interpretTraffic(generateTraffic(seed)).spans);
    return [...tracesOf(Buffer.from(file))].flatMap(brokenArrowRules).map((rule) => `seed ${seed}: ${rule}`);
  });
  expect(broken).toEqual([]);
});

it.for([
  ['the fixtures', join(root, 'test', 'fixtures')],
  ['the public data', publicData('.')],
])('holds for each trace of %s', { timeout: 600_000 }, ([, folder], { skip }) => {
  if (folder === undefined) return skip();
  const broken: string[] = [];
  let count = 0;
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    const file = statSync(join(folder, name)).isFile() ? readFileSync(join(folder, name)) : undefined;
    if (file === undefined || detectFormat(file)?.hasSpans !== true) continue;
    for (const trace of tracesOf(file)) {
      count++;
      broken.push(...brokenArrowRules(trace).map((rule) => `${name} ${trace.header.title}: ${rule}`));
    }
  }
  expect(count).toBeGreaterThan(0);
  expect(broken).toEqual([]);
});
