/** No limit changes a report silently. Each shape is tried at its limit, and just past it. */
import { describe, expect, it } from 'vitest';
import { runToEnd } from '../../../src/base/job';
import { overlapOutputOf } from '../../../src/cli/output/overlaps';
import { listTraces } from '../../../src/span-analysis/trace-list';
import { analyzeSpans } from '../../../src/span-analysis/analyze';
import { explanationJson } from '../../../src/span-analysis/json';
import type { Span } from '../../../src/spans/span';
import { reportLines } from '../../../src/trace/span-report/report';
import { explainAll, span } from '../spans';
import type { SpanOptions } from '../spans';

const times = (count: number, make: (n: number) => Span | Span[]): Span[] =>
  Array.from({ length: count }, (_, n) => make(n)).flat();
/** Each span is the child of the one before it. The last one has the ID `inner`. */
const nested = (parent: string, count: number, make: (path: string, n: number) => Span): Span[] =>
  times(count, (n) => make(`${n === 0 ? parent : `n${n - 1}`}/${n === count - 1 ? 'inner' : `n${n}`}`, n));
const http = (status?: number, path = '/a'): SpanOptions['attributes'] => ({
  'http.request.method': 'POST',
  'url.full': `http://api${path}`,
  ...(status !== undefined && { 'http.response.status_code': status }),
});
const call = (status?: number, path?: string): SpanOptions => ({ kind: 'client', attributes: http(status, path) });
const query = (text: string, system = 'postgresql'): SpanOptions => ({
  kind: 'client',
  attributes: { 'db.system.name': system, 'db.query.text': text },
});
const error = (message?: string): SpanOptions => ({ failed: true, message });
const ROOT = span('root', 0, 10_000, { attributes: http(200) });
const FAILED_ROOT = span('root', 0, 10_000, { attributes: http(500) });
const INSERT = 'INSERT INTO orders (id) VALUES ($1)';

/** A call to a server whose clock is a minute ahead. */
const skewedCall = (n: number, server: SpanOptions): Span[] => [
  span(`root/c${n}`, n * 10, n * 10 + 5, call(200)),
  span(`c${n}/s${n}`, 60_001 + n * 10, 60_004 + n * 10, { kind: 'server', attributes: http(200), ...server }),
];
const connection = (n: number, path = `root/c${n}`): Span =>
  span(path, n, 5000, {
    kind: 'client',
    name: 'connection',
    attributes: { 'jdbc.datasource.name': 'shop', 'jdbc.datasource.driver': 'org.postgresql.Driver' },
    notes: [{ at: (n + 0.5) * 1e6, text: 'acquired', fields: {} }],
  });

const LONG_STATEMENT = 'A statement is too long';
const withQuery = (text: string, system?: string): Span[] => [ROOT, span('root/q', 1, 2, query(text, system))];

const SHAPES: [name: string, limit: number, sentence: string, spansOf: (size: number) => Span[]][] = [
  [
    'spans with one ID',
    32,
    'A span ID is used by more than 32',
    (size) => [ROOT, ...times(size, (n) => span('root/a', n, n + 1))],
  ],
  [
    'clocks',
    300,
    'more than 300 processes',
    (size) => [ROOT, ...times(size - 1, (n) => skewedCall(n, { service: `s${n}` }))],
  ],
  [
    'instances',
    16,
    'more than 16 instances',
    (size) => [
      ROOT,
      ...times(size, (n) =>
        skewedCall(n, { process: { service: 'api', instance: `i${n}`, machine: `m${n}`, attributes: {} } }),
      ),
    ],
  ],
  [
    'calls beside a server span',
    1000,
    'more than 1,000 calls',
    (size) => [
      ROOT,
      span('root/s', 1, 2, { kind: 'server', service: 'api' }),
      ...times(size, (n) => span(`root/c${n}`, n * 5, n * 5 + 4, call(200))),
    ],
  ],
  [
    'concurrent queries with two spans',
    100,
    'more than 100 queries concurrently',
    (size) => [
      ROOT,
      ...times(size - 1, (n) => span(`root/w${n}`, 1, 50, { ...query('SELECT 1'), name: 'SELECT shop' })),
      span('root/driver', 2, 40, { ...query('SELECT 1'), name: 'SELECT' }),
    ],
  ],
  [
    'open connections',
    32,
    'more than 32 open connections',
    (size) => [FAILED_ROOT, ...times(size, connection), span('root/w', 100, 101, query(INSERT))],
  ],
  [
    'prepared writes',
    20,
    'prepared more than 20 writes',
    (size) => [
      FAILED_ROOT,
      ...times(size, (n) =>
        span(`root/p${n}`, n * 2, n * 2 + 1, {
          ...query(`DELETE FROM t_${'x'.repeat(n)}`, 'mysql'),
          name: 'PDO::prepare',
        }),
      ),
      span('root/e', 100, 101, {
        kind: 'client',
        name: 'PDOStatement::execute',
        attributes: { 'db.system.name': 'mysql' },
      }),
    ],
  ],
  [
    'nested requests around a write',
    100,
    'more than 100 nested requests',
    (size) => [
      FAILED_ROOT,
      ...nested('root', size - 1, (path) => span(path, 1, 9, { kind: 'server' })),
      span('inner/w', 2, 3, query(INSERT)),
    ],
  ],
  [
    'spans without a parent, beside 1,000 failed calls',
    1000,
    'Too many spans lack their parent',
    (size) => [
      FAILED_ROOT,
      ...times(1000, (n) =>
        span(`root/c${n}`, n * 5, n * 5 + 4, { ...call(undefined, `/${n}`), ...error('socket hang up') }),
      ),
      ...times(size, (n) => span(`lost/w${n}`, n * 5 + 1, n * 5 + 2, { ...query(INSERT), service: 'api' })),
    ],
  ],
  [
    'spans that pass on an error without its message',
    32,
    'passed through more than 32 spans',
    (size) => [span('root', 0, 9, error()), ...nested('root', size, (path) => span(path, 1, 9, error()))],
  ],
  [
    'calls that end with a cancelled one',
    100,
    'ended together with more than 100 calls',
    (size) => [
      FAILED_ROOT,
      span('root/cancelled', 1, 50, { ...call(), ...error('context canceled') }),
      ...times(size, (n) => span(`root/c${n}`, 1, 49, call(200, `/${n}`))),
    ],
  ],
  [
    'inner spans around a cancelled call',
    32,
    'more than 32 inner spans',
    (size) => [
      FAILED_ROOT,
      span('root/trigger', 1, 49, call(500, '/b')),
      ...nested('root', size, (path) => span(path, 1, 50)),
      span('inner/cancelled', 1, 50, { ...call(), ...error('context canceled') }),
    ],
  ],
  [
    'quoted errors',
    100,
    'more than 100 different errors',
    (size) => [
      { ...ROOT, notes: [{ at: 1, text: 'exception', fields: { 'exception.message': 'disk is full' } }] },
      ...times(size, (n) => span(`root/e${n}`, n, n + 1, error(`item ${n} is invalid`))),
    ],
  ],
  [
    'segments of a key',
    16,
    'more than 16 segments',
    (size) => [
      ROOT,
      ...times(5, (n) =>
        span(`root/k${n}`, n * 900, n * 900 + 800, query(`GET ${'a:'.repeat(size - 1)}${'b'.repeat(n + 1)}`, 'redis')),
      ),
    ],
  ],
  [
    'the characters of a statement',
    1_000_000,
    LONG_STATEMENT,
    (size) => withQuery(`SELECT '${'a'.repeat(size - 21)}' FROM orders`),
  ],
  [
    'the code of a statement',
    100_000,
    LONG_STATEMENT,
    (size) => withQuery(`SELECT ${'a'.repeat(size - 19)} FROM orders`),
  ],
  [
    'the parentheses of a statement',
    100,
    LONG_STATEMENT,
    (size) => withQuery(`SELECT ${'('.repeat(size)}a${')'.repeat(size)} FROM orders`),
  ],
  ['a document', 100_000, LONG_STATEMENT, (size) => withQuery(`{"find":"${'a'.repeat(size - 11)}"}`, 'mongodb')],
  [
    'a stack trace',
    1_000_000,
    'A stack trace is too long',
    (size) => {
      const stack = `${'x'.repeat(500_000)}\n    at f (/app/a.js:1:1)\n`.padEnd(size, 'x');
      const fields = { 'exception.message': 'invalid', 'exception.stacktrace': stack };
      return [{ ...FAILED_ROOT, notes: [{ at: 1, text: 'exception', fields }] }];
    },
  ],
];

function outputsOf(spans: readonly Span[]): [report: string, json: string] {
  const explanation = runToEnd(analyzeSpans(spans));
  const { incomplete = [] } = explanationJson(explanation, spans, []);
  return [reportLines(explanation).join(' ').replaceAll(/\s+/g, ' '), incomplete.join(' ')];
}

it.each(SHAPES)('the report and its JSON name the limit for %s', { tags: 'slow' }, (_, limit, sentence, spansOf) => {
  for (const output of outputsOf(spansOf(limit))) expect(output).not.toContain(sentence);
  for (const output of outputsOf(spansOf(limit + 1))) expect(output).toContain(sentence);
});

it('the report and its JSON say that only five statements were searched for overlapping requests', () => {
  const outputWith = (count: number): string[] => {
    const writes = times(count, (n) => span(`root/w${n}`, n, 9000, query(`DELETE FROM t${'x'.repeat(n)}`)));
    const spans = [ROOT, ...writes];
    const traces = runToEnd(listTraces([spans, [{ ...ROOT, trace: 'other' }]]));
    const { items, json = [] } = overlapOutputOf(spans, runToEnd(analyzeSpans(spans)), traces, -1);
    return [items.join(), JSON.stringify(json)];
  };
  expect(outputWith(5)).toEqual(['', '[]']);
  for (const output of outputWith(6)) expect(output).toContain('searched for only 5 of the');
});

describe('no limit applies to', () => {
  it('many concurrent queries that have one span each', () => {
    const queries = times(300, (n) => span(`root/q${n}`, 1, 50, { ...query('SELECT 1'), name: 'SELECT' }));
    expect(explainAll([ROOT, ...queries]).incomplete).toBeUndefined();
  });

  it('many instances whose clocks agree', () => {
    const calls = times(40, (n) => [
      span(`root/c${n}`, n * 10, n * 10 + 5, call(200)),
      span(`c${n}/s${n}`, n * 10 + 1, n * 10 + 4, {
        kind: 'server',
        process: { service: 'api', instance: `i${n}`, machine: `m${n}`, attributes: {} },
      }),
    ]);
    expect(explainAll([ROOT, ...calls]).incomplete).toBeUndefined();
  });

  it('the inner spans between a tool and its request', () => {
    const tool = (n: number): Span[] => {
      const attributes = {
        'gen_ai.operation.name': 'execute_tool',
        'gen_ai.tool.name': 'book',
        'gen_ai.tool.call.arguments': `{"seat":${n}}`,
      };
      const [start, end] = [n * 100, n * 100 + 50];
      return [
        span(`root/${n}-0`, start, end, { attributes }),
        ...times(40, (depth) => span(`${n}-${depth}/${n}-${depth + 1}`, start, end)),
        span(`${n}-40/c${n}`, start, end, call(n === 0 ? 503 : 200)),
      ];
    };
    expect(explainAll([ROOT, ...times(2, tool)]).findings.map(({ kind }) => kind)).toEqual(['failure']);
  });

  it('the open connections around a query', () => {
    const connections = nested('root', 20, (path, n) => connection(n, path));
    const { parent } = runToEnd(analyzeSpans([ROOT, ...connections, span('inner/q', 100, 200, query(INSERT))])).spans;
    expect(parent.at(-1)).toBe(0);
  });
});
