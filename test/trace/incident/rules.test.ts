// @module-tag slow
/** The calls of each picture add up, and its label, its bar and its rows give the same counts. */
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
import { generateTraffic } from '../../span-analysis/programs/traffic/generate';
import { encodeTraffic, interpretTraffic } from '../../span-analysis/programs/traffic/interpret';
import { spanFile } from '../../span-analysis/spans';
import { brokenRules } from './checker';

function* tracesOf(file: Uint8Array): Generator<Trace> {
  const { traces = [], logs = [] } = spanFile(file) ?? {};
  for (const { spans, summary } of traces) {
    const builder = createTraceBuilder({ title: summary.trace, source: 'otlp' });
    const own = logs.filter(({ trace }) => trace === summary.trace);
    runToEnd(mapSpans(spans, builder, { logs: own, explain: { others: [] } }));
    yield builder.trace;
  }
}

it('holds for generated programs', () => {
  const property = (_: unknown, file: string): string[] => [...tracesOf(Buffer.from(file))].flatMap(brokenRules);
  expect(counterexample(seeds(3000, 100), property)).toBeUndefined();
});

it('holds for generated traffic through a broker', () => {
  const broken = seeds(1400, 70).flatMap((seed) => {
    const file = Buffer.from(encodeTraffic(interpretTraffic(generateTraffic(seed)).spans));
    return [...tracesOf(file)].flatMap(brokenRules).map((rule) => `seed ${seed}: ${rule}`);
  });
  expect(broken).toEqual([]);
});

it.for([
  ['the fixtures', join(root, 'test', 'fixtures')],
  ['the public data', publicData('.')],
])('holds for each trace of %s', ([, folder], { skip }) => {
  if (folder === undefined) return skip();
  const broken: string[] = [];
  let count = 0;
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    const file = statSync(join(folder, name)).isFile() ? readFileSync(join(folder, name)) : undefined;
    if (file === undefined || detectFormat(file)?.hasSpans !== true) continue;
    for (const trace of tracesOf(file)) {
      count++;
      broken.push(...brokenRules(trace).map((rule) => `${name} ${trace.header.title}: ${rule}`));
    }
  }
  expect(count).toBeGreaterThan(0);
  expect(broken).toEqual([]);
});
