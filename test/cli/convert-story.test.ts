/** `convert` draws what the editor opens. */
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from '../bundled';
import { faultline, file, installProgram } from './program';

installProgram();

const ATTEMPTS = join(root, 'test/fixtures/histories/three-attempts.puml');
const SEQUENCE = ['--to', 'svg', '--view', 'sequence'];

async function wordsOf(...args: string[]) {
  const { status, out } = await faultline('convert', ...args);
  expect(status).toBe(0);
  return out.replace(/<style[^]*?<\/style>|<[^>]*>/g, ' ').replace(/\s+/g, ' ');
}

const tagsOf = (tags: object) => Object.entries(tags).map(([key, value]) => ({ key, value }));

/** A request runs some queries, and then a call fails. Its log lines have no name. */
function spanFile(queries: number) {
  const span = (id: number, operationName: string, tags: object) => ({
    traceID: 'a1',
    spanID: id.toString(16),
    processID: 'p',
    operationName,
    references: id === 1 ? [] : [{ refType: 'CHILD_OF', traceID: 'a1', spanID: '1' }],
    startTime: 1.7e15 + id * 1000,
    duration: id === 1 ? (queries + 3) * 1000 : 900,
    tags: tagsOf({ 'span.kind': id === 1 ? 'server' : 'client', ...tags }),
  });
  const lines = [{ thread: 'main', INFO: 'started' }, { rows: 3 }];
  const logs = lines.map((fields, k) => ({ timestamp: 1.7e15 + 1100 + k, fields: tagsOf(fields) }));
  const spans = [
    { ...span(1, 'GET /orders', {}), logs },
    ...Array.from({ length: queries }, (_, k) => span(k + 2, 'SELECT', { 'db.system': 'postgresql' })),
    span(queries + 2, 'Charge', { 'peer.service': 'bank', error: true }),
  ];
  const trace = { traceID: 'a1', spans, processes: { p: { serviceName: 'shop' } } };
  return file('orders.json', JSON.stringify({ data: [trace] }));
}

describe('an author’s diagram', () => {
  it.each([[SEQUENCE], [['--to', 'mermaid']], [['--to', 'svg', '--story']]])('is whole with %j', async (args) => {
    expect(await wordsOf(ATTEMPTS, ...args)).toMatch(/attempt 1.*attempt 2.*attempt 3/);
    expect((await faultline('convert', ATTEMPTS, ...args)).err).toBe('');
  });

  it.each([[[...SEQUENCE, '--execution', '1']], [['--to', 'svg']], [['--to', 'text']]])(
    'is one execution with %j',
    async (args) => expect(await wordsOf(ATTEMPTS, ...args)).not.toContain('deliver again'),
  );
});

describe.each([[SEQUENCE], [['--to', 'mermaid']]])('a span trace with %j', (args) => {
  it('has the failure after 800 queries in its story, and no log line', async () => {
    const words = await wordsOf(spanFile(800), ...args, '--story', '--quote');
    expect(words).toContain('Charge');
    expect(words).not.toMatch(/started|only \d/);
  });

  it('quotes the message of a log line, but not its other fields', async () => {
    const words = await wordsOf(spanFile(1), ...args, '--quote');
    expect(words).toMatch(/INFO.* started/);
    expect(words).not.toMatch(/rows|thread/);
  });
});

it('keeps the timeline of a span trace in its story', async () => {
  expect(await wordsOf(spanFile(2), '--to', 'svg', '--story')).toBe(await wordsOf(spanFile(2), '--to', 'svg'));
});

it('rejects --story for a format without a picture', async () => {
  const { status, err } = await faultline('convert', ATTEMPTS, '--to', 'jsonl', '--story');
  expect([status, err]).toEqual([2, 'faultline: error: --story goes with --to svg or mermaid\n']);
});

it('is named by `run` on a recording', async () => {
  const large = file('large.json', ' '.repeat(20_000_000));
  const binary = file('spans.bin', Uint8Array.of(10, 255, 1));
  for (const path of [ATTEMPTS, spanFile(1), large, binary, join(root, 'test/fixtures/clusters/sentinel')]) {
    const { status, err } = await faultline('run', path);
    expect([status, err]).toEqual([2, expect.stringContaining('`faultline convert`')]);
  }
});

describe('a response that is 80 ms in transit', () => {
  async function diagramWithSkew(skewUs: number) {
    const span = (id: string, kind: string, startUs: number, duration: number) => ({
      traceID: 'a1',
      spanID: id,
      processID: kind,
      operationName: 'GET /loans',
      references: kind === 'client' ? [] : [{ refType: 'CHILD_OF', traceID: 'a1', spanID: '1' }],
      startTime: 1.7e15 + startUs,
      duration,
      tags: tagsOf({ 'span.kind': kind, 'http.response.status_code': 200 }),
    });
    const spans = [span('1', 'client', 0, 841_000), span('2', 'server', 1_000 + skewUs, 760_000)];
    const processes = { client: { serviceName: 'page' }, server: { serviceName: 'desk' } };
    const path = file('loans.json', JSON.stringify({ data: [{ traceID: 'a1', spans, processes }] }));
    return (await faultline('convert', path, '--to', 'mermaid')).out;
  }

  it('is delayed if the clocks agree', async () => {
    expect(await diagramWithSkew(0)).toContain('delayed: 80 ms');
  });

  it.each([-93_000_000, 93_000_000])('is not called delayed after a correction of %d µs', async (skewUs) => {
    const source = await diagramWithSkew(skewUs);
    expect(source).toContain('841 ms');
    expect(source).not.toContain('delayed');
  });
});
