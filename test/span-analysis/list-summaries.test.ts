// @module-tag slow
/** A list skips parts of the analysis, and must still have the summary of each trace's report. */
import { readFileSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { detectFormat } from '../../src/formats/formats';
import { analyzeSpans } from '../../src/span-analysis/analyze';
import { summarizeTrace } from '../../src/span-analysis/trace-list';
import { uneventfulSummary } from '../../src/span-analysis/uneventful';
import type { Log, Span } from '../../src/spans/span';
import { rootOf } from '../../src/spans/trace-groups';
import { root } from '../bundled';
import { scaled, seeds } from '../sampling';
import { encode } from './programs/encode';
import { generateProgram } from './programs/generate';
import { interpret } from './programs/interpret';
import { span, spanFile } from './spans';
import type { SpanOptions } from './spans';

/** Returns whether the trace was listed without an analysis. */
function expectSameSummary(spans: readonly Span[], logs: readonly Log[] = []): boolean {
  const { us, ...reported } = runToEnd(analyzeSpans(spans, { logs })).summary;
  const listed = runToEnd(summarizeTrace(spans, { logs }));
  expect({ ...listed, request: undefined }).toEqual({ ...reported, us: expect.closeTo(us) });
  return uneventfulSummary(spans, rootOf(spans)!, logs) !== undefined;
}

function uneventfulIn(file: Uint8Array): boolean[] {
  return spanFile(file)?.traces.map(({ spans, logs }) => expectSameSummary(spans, logs)) ?? [];
}

it.each(['recorded', 'shops', 'spans', 'problems'])('has the summaries of the reports in fixtures/%s', (name) => {
  const folder = join(root, 'test', 'fixtures', name);
  const uneventful = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => statSync(join(folder, path)).isFile())
    .map((path) => readFileSync(join(folder, path)))
    .flatMap((file) => (detectFormat(file)?.hasSpans === true ? uneventfulIn(file) : []));
  expect(new Set(uneventful)).toEqual(new Set([true, false]));
});

it('has the summaries of the reports of generated programs', () => {
  const uneventful = seeds(2000, 100).flatMap((seed) => {
    const program = generateProgram(seed);
    return uneventfulIn(Buffer.from(encode(interpret(program).spans, program.spelling)));
  });
  expect(uneventful).toContain(true);
});

const query = (system: string, text: string): SpanOptions => ({
  kind: 'client',
  attributes: { 'db.system.name': system, 'db.query.text': text },
});
const http = (path: string, status?: number): SpanOptions => ({
  kind: 'client',
  attributes: {
    'http.request.method': 'GET',
    'url.path': path,
    ...(status && { 'http.response.status_code': status }),
  },
});
/** Spans without a failed status, of which most lead to a finding if they are long or recur. `n` is their position. */
const KINDS: readonly ((n: number) => SpanOptions)[] = [
  () => ({}),
  (n) => query('postgresql', `SELECT * FROM a WHERE id = ${n}`),
  (n) => query('redis', `GET user:${'abcdefghijklmnopqrstuvwxyz'[n % 26]}`),
  () => query('postgresql', 'INSERT INTO a VALUES (1)'),
  (n) => http(`/users/u${n}`, 200),
  () => http('/users'),
  () => http('/users', 503),
  () => ({ kind: 'client', name: 'pg-pool.connect', attributes: { 'db.system.name': 'postgresql' } }),
  () => ({ kind: 'server', service: 'api', name: 'handle' }),
  () => ({ kind: 'client', name: 'shop.Other/Get' }),
  () => ({ kind: 'consumer', name: 'process', attributes: { 'messaging.message.id': 'm' } }),
  () => ({ notes: [{ at: undefined, text: 'exception', fields: { 'exception.message': 'no' } }] }),
];
const GROUPS = fc.array(
  fc.record({
    kind: fc.constantFrom(...KINDS),
    count: fc.constantFrom(1, 2, 4, 5),
    ms: fc.constantFrom(1, 60),
    isNested: fc.boolean(),
  }),
  { maxLength: 3 },
);
const ROOTS = fc.oneof(
  fc.constantFrom('GET /', 'shop.Cart/Get', `GET /docs/a:${'f'.repeat(24)}`).map((name): SpanOptions => ({ name })),
  fc.constantFrom(...KINDS).map((kind): SpanOptions => ({ kind: 'internal', ...kind(0) })),
);

it('has the summary of the report for any mix of spans that did not fail', async () => {
  await fc.assert(
    fc.property(ROOTS, GROUPS, (options, groups) => {
      const spans = [span('0', 0, 100, options)];
      let [now, parents] = [0, ['0']];
      for (const { kind, count, ms, isNested } of groups) {
        const first = spans.length;
        for (const parent of isNested ? parents : ['0'])
          for (let n = 0; n < count; n++)
            spans.push(span(`${parent}/${spans.length}`, now, (now += ms), kind(spans.length)));
        parents = spans.slice(first, first + 2).map(({ id }) => id);
      }
      expectSameSummary(spans);
    }),
    {
      numRuns: scaled(5000, 500),
      examples: [
        [
          {},
          [4, 8, 3].map((kind) => ({ kind: KINDS[kind]!, count: kind === 8 ? 2 : 1, ms: 1, isNested: true }) as const),
        ],
        [{}, [10, 3].map((kind) => ({ kind: KINDS[kind]!, count: 2, ms: 1, isNested: true }) as const)],
      ],
    },
  );
});
