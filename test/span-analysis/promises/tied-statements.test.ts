/** Start times in whole milliseconds can hide the outcome of a write, but they never make a report false. */
import { describe, expect, it } from 'vitest';
import type { Span } from '../../../src/spans/span';
import { seeds } from '../../sampling';
import { explainAll, span } from '../spans';

const insertInto = (table: string): string => `INSERT INTO ${table} (id) VALUES ($1)`;
const http = (status: number) => ({
  'http.request.method': 'POST',
  'url.full': 'http://shop/orders',
  'http.response.status_code': status,
});

function query(id: string, text: string, start: number, duration: number, system = 'postgresql'): Span {
  const attributes = { 'db.system.name': system, 'db.query.text': text };
  return span(id, start, start + duration, { kind: 'client', service: 'shop', attributes });
}

function createChooser(seed: number): (count: number) => number {
  let state = Math.imul(seed + 1, 0x9e3779b1);
  return (count) => ((state = Math.imul(state, 1_664_525) + 1_013_904_223) >>> 16) % count;
}

/** Runs random transactions on one connection. Only the table `a` is observed: `rows` is the number that remain. */
function execution(choose: (count: number) => number, id: string, from: number, isTruncated: boolean) {
  const system = choose(2) === 0 ? 'postgresql' : 'mysql';
  const parts = 1 + choose(3);
  const observed = choose(parts);
  const spans: Span[] = [];
  let [now, rows] = [from + choose(100) / 100, 0];
  const run = (text: string, failure?: object): void => {
    const duration = (5 + choose([30, 30, 90, 200][choose(4)]!)) / 100;
    const start = isTruncated ? Math.floor(now) : now;
    spans.push({
      ...query(`${id}/${choose(1000)}-${from}-${spans.length}`, text, start, duration, system),
      ...failure,
    });
    now += duration + (1 + choose([10, 10, 150][choose(3)]!)) / 100;
  };
  for (let part = 0; part < parts; part++) {
    const end = [undefined, 'COMMIT', 'ROLLBACK', 'ROLLBACK'][choose(4)];
    if (end !== undefined) run('BEGIN');
    if (choose(2) === 0) run('SELECT * FROM b');
    if (part === observed) run(insertInto('a'));
    if (part === observed && end !== 'ROLLBACK') rows++;
    if (end === 'ROLLBACK' && choose(3) === 0) run(insertInto('b'), { failed: true, message: 'duplicate key value' });
    if (end !== undefined) run(end);
  }
  return { spans, rows };
}

function retried(attempts: readonly (readonly Span[])[]): Span[] {
  return [
    span('root', 0, 300, { attributes: http(200) }),
    ...attempts.flatMap((statements, n) => {
      const attributes = http(n === attempts.length - 1 ? 200 : 500);
      return [
        span(`root/call${n}`, n * 100 + 1, n * 100 + 90, { kind: 'client', attributes }),
        span(`root/call${n}/run${n}`, n * 100 + 2, n * 100 + 88, { kind: 'server', service: 'shop', attributes }),
        ...statements,
      ];
    }),
  ];
}

function reportOf(spans: readonly Span[]): string {
  return explainAll(spans)
    .findings.map(({ text }) => text)
    .join('\n');
}

describe('generated transactions', () => {
  function claimOf(seed: number, isTruncated: boolean) {
    const { spans, rows } = execution(createChooser(seed), 'root', 5, isTruncated);
    const root = span('root', 0, 90, { service: 'shop', attributes: http(500) });
    // These show that the service records its transactions.
    const earlier = [query('root/begin', 'BEGIN', 1, 0.5), query('root/commit', 'COMMIT', 2, 0.5)];
    const report = reportOf([root, ...earlier, ...spans]);
    const claim = report.includes('sent INSERT a') ? undefined : Number(report.includes('completed INSERT a'));
    return { claim, rows };
  }

  it('a failed request has the true outcome of its write, or none', { tags: 'slow' }, () => {
    const decided = seeds(1000, 100).filter((seed) => {
      const [exact, truncated] = [claimOf(seed, false), claimOf(seed, true)];
      expect(exact.claim, `seed ${seed}`).toBe(exact.rows);
      expect([truncated.rows, undefined], `seed ${seed}`).toContain(truncated.claim);
      return truncated.claim !== undefined;
    });
    expect(decided.length).toBeGreaterThan(seeds(1000, 100).length / 2);
  });

  it('a retry has no false all-clear, and no false double write', { tags: 'slow' }, () => {
    for (const seed of seeds(500, 50)) {
      const choose = createChooser(seed);
      const runs = [0, 1].map((n) => execution(choose, `root/call${n}/run${n}`, n * 100 + 5, true));
      const report = reportOf(retried(runs.map(({ spans }) => spans)));
      const isTwice = runs.every(({ rows }) => rows === 1);
      expect(report, `seed ${seed}`).not.toMatch(isTwice ? /One write seen/ : /was written twice/);
    }
  });
});

describe('a retry after a write with the start of a ROLLBACK', () => {
  const statements = (n: number, ...all: [text: string, start: number, duration: number][]): Span[] =>
    all.map(([text, start, duration], k) => query(`root/call${n}/run${n}/${n}-${k}`, text, n * 100 + start, duration));
  const first = (duration: number): Span[] =>
    statements(0, ['BEGIN', 5, 1], [insertInto('a'), 8, 0.2], ['ROLLBACK', 8, duration]);
  const committed = statements(1, ['BEGIN', 5, 1], [insertInto('a'), 8, 0.2], ['COMMIT', 8, 0.3]);

  it('has one write if the times decide', () => {
    expect(reportOf(retried([first(1.2), committed]))).toContain('One write seen: INSERT a.');
  });

  it('has one write if the parent of the write began earlier', () => {
    const [begin, , rollback] = first(0.3);
    const save = span('root/call0/run0/save', 7, 8.3, { kind: 'internal', service: 'shop' });
    const insert = query(`${save.id}/insert`, insertInto('a'), 8, 0.2);
    expect(reportOf(retried([[begin!, save, insert, rollback!], committed]))).toContain('One write seen: INSERT a.');
  });

  it('claims neither one write nor two if the times do not decide', () => {
    const report = reportOf(retried([first(0.3), committed]));
    expect(report).toContain('do not show whether the writes of the other attempts were rolled back');
    expect(report).not.toMatch(/One write seen|twice/);
  });

  it('may have written twice if the other attempt runs the write outside its transaction', () => {
    const outside = statements(1, ['BEGIN', 5, 1], ['COMMIT', 8, 0.3], [insertInto('a'), 12, 0.2]);
    expect(reportOf(retried([first(0.3), outside]))).toContain('may have written twice');
  });
});
