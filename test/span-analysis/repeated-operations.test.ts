/** The verdict on each kind of repeated operation, and the deliveries that are a retry. */
import { describe, expect, it } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { analyzeSpans } from '../../src/span-analysis/analyze';
import type { Attributes, Span } from '../../src/spans/span';
import { normalizeQuery } from '../../src/spans/sql/normalize';
import { explain, span } from './spans';
import type { SpanOptions } from './spans';

const INSERT = 'INSERT INTO t (a) VALUES ($1)';
const query = (text: string, system = 'postgresql'): SpanOptions => ({
  attributes: { 'db.system': system, 'db.statement': text },
});

/** Returns the status of a request whose first attempt times out. `server` overrides the first server span. */
function statusOf(first: readonly SpanOptions[], second = first, server: SpanOptions = {}): string | undefined {
  const attempt = (id: string, at: number, calls: readonly SpanOptions[], isFirst: boolean): Span[] => [
    span(`r/${id}`, at, at + 20, { kind: 'client', name: 'Pay', ...(isFirst && { failed: true, message: 'timeout' }) }),
    span(`${id}/${id}s`, at + 1, at + 19, { kind: 'server', name: 'Pay', service: 'api', ...(isFirst && server) }),
    ...calls.map((call, n) =>
      span(`${id}s/${id}${n}`, at + 2 + n, at + 3 + n, { kind: 'client', name: 'call', service: 'api', ...call }),
    ),
  ];
  const spans = [span('r', 0, 99), ...attempt('a', 1, first, true), ...attempt('b', 30, second, false)];
  return runToEnd(analyzeSpans(spans)).summary.status;
}

describe('an operation in both attempts', () => {
  it.each([
    [`${INSERT}, ($2) RETURNING id;`],
    ["INSERT INTO t VALUES ('-- ON CONFLICT DO NOTHING')"],
    ['INSERT INTO `t` SET `a` = ?'],
    ['INSERT INTO t SELECT $1, now()'],
    [`BEGIN; ${INSERT}; COMMIT`],
    [`WITH a AS (${INSERT} RETURNING *) SELECT * FROM a`],
    [`${INSERT} ON CONFLICT (a) DO UPDATE SET n = t.n + excluded.n`],
    ['UPDATE "t" SET "n" = ("t"."n" + %s) WHERE "t"."id" = %s'],
    ['UPDATE t SET n = COALESCE(n, 0) - :n WHERE id = :n'],
    ['UPDATE [t] SET [n] += @p0 OUTPUT 1 WHERE [id] = @p1'],
    ['SET NOCOUNT ON\nINSERT INTO t (a) VALUES (@a)\nSELECT SCOPE_IDENTITY()', 'mssql'],
    ['{"findAndModify":"t","query":{"_id":"?"},"update":{"$inc":{"n":"?"}}}', 'mongodb'],
    ['{"update": "t", "updates": [{"q": {"_id": 7}, "u": {"$inc": {"n": 1}}}]}', 'mongodb'],
    ['incrby total [1 other arguments]', 'redis'],
    ['GET a\nINCR b', 'redis'],
  ])('%s is written twice', (...args) => expect(statusOf([query(args[0], args[1])])).toBe('written-twice'));

  it.each([
    ['INSERT charges'],
    ['INSERT INTO t SELECT * FROM pending'],
    ['SELECT * FROM billing.charge($1)'],
    ['IF @new = 1 BEGIN SELECT 1; INSERT INTO t VALUES (1); END'],
    ['UPDATE t SET tags = tags || $1'],
    ['BEGIN TRAN\nINSERT INTO t VALUES (@a)\nCOMMIT', 'mssql'],
    ['SELECT @n = 1\nUPDATE t SET n = n + @n', 'mssql'],
    ['USE shop\nEXEC charge @a', 'mssql'],
    ['DELETE FROM cart\nINSERT INTO t VALUES (@a)', 'mssql'],
    ['SET @id = charge(?)', 'mysql'],
    ['{"findAndModify":"t","query":{"_id":"?","n":"?"},"update":{"$inc":{"n":"?"}}}', 'mongodb'],
    ['LPOP jobs', 'redis'],
    ['insert charges', 'mongodb'],
  ])('%s may have written twice', (...args) => expect(statusOf([query(args[0], args[1])])).toBe('maybe-written-twice'));

  it.each([
    ['INSERT IGNORE INTO t VALUES (?)'],
    [`${INSERT} ON CONFLICT (a) DO UPDATE SET n = excluded.n RETURNING *`],
    [`${INSERT} ON DUPLICATE KEY UPDATE n = VALUES(n)`],
    ['/* app */ WITH moved AS (DELETE FROM t RETURNING *) SELECT * FROM moved'],
    ['UPDATE t SET n = %(n)s, total = price + 1 WHERE id = %(id)s'],
    ['UPDATE t SET "version" = "version" + 1 WHERE t."version" = $1'],
    ['MERGE t USING s ON t.a = s.a WHEN MATCHED THEN UPDATE SET n = s.n WHEN NOT MATCHED THEN INSERT VALUES (s.a)'],
    [INSERT, 'cassandra'],
    ['set k [3 other arguments]', 'redis'],
    ['SET', 'redis'],
  ])('%s may be idempotent', (...args) => expect(statusOf([query(args[0], args[1])])).toBe('ran-twice'));

  it.each([
    ['WITH a AS (SELECT count(*) FROM t) SELECT * FROM a FOR UPDATE'],
    ['SELECT * FROM t FOR NO KEY UPDATE SKIP LOCKED'],
    ['SET @id = last_insert_id()', 'mysql'],
    ['SET search_path TO shop'],
    ['hgetall k', 'redis'],
  ])('%s is no write', (...args) => {
    const read = query(args[0], args[1]);
    expect(statusOf([read, query(INSERT)], [read])).toBe('one-write');
  });

  it('is no single write if the times do not show whether it preceded its ROLLBACK', () => {
    const first = [
      query('BEGIN'),
      { ...query(INSERT), start: 5e6, end: 5.6e6 },
      { ...query('ROLLBACK'), start: 5e6, end: 5.2e6 },
    ];
    const second = [query('BEGIN'), query(INSERT), query('COMMIT')];
    expect(statusOf(first, second, { failed: true })).toBe('retried');
    // Both handlers have succeeded.
    expect(statusOf(first, second)).toBe('twice');
  });

  it('is sent twice if it is a message, unless another operation is worse', () => {
    expect(statusOf([{ kind: 'producer' }, query('DELETE FROM t')])).toBe('sent-twice');
    expect(statusOf([{ kind: 'producer' }, query(INSERT)])).toBe('written-twice');
  });

  it('may have been rolled back by a failed execution, but not by one whose caller timed out', () => {
    const statusWith = (code: number, ...texts: string[]) =>
      statusOf(
        texts.map((text) => query(text)),
        undefined,
        { attributes: { 'http.status_code': code } },
      );
    expect(statusWith(500, INSERT)).toBe('maybe-written-twice');
    expect(statusWith(500, 'BEGIN', INSERT)).toBe('maybe-written-twice');
    expect(statusWith(500, 'BEGIN', INSERT, 'COMMIT')).toBe('written-twice');
    expect(statusWith(499, INSERT)).toBe('written-twice');
  });
});

it.each([
  '',
  'INSERT INTO t (a, b',
  "INSERT INTO t VALUES ('a",
  `${INSERT}...`,
  `${INSERT} ON CONF`,
  INSERT.replace(' ', ' '.repeat(257 - INSERT.length)),
  'UPDATE t SET n = n + 1 WHE',
  'UPDATE t SET n = n + 1 WHERE id = $1 AND',
  'UPDATE t SET version = version + 1 WHERE id = $1 AND vers',
  'WITH a AS (SELECT 1) INS',
])('the missing or truncated statement “%s” proves neither one write nor two', (text) => {
  expect(statusOf([query(text)])).toBe('maybe-written-twice');
  expect(statusOf([query(text)], [query('SELECT 1')])).toMatch(/^(?:retried|twice)$/);
  expect(statusOf([query(INSERT.replace(' t ', ' u '))], [query(text)])).toBe('twice');
});

it.each([
  ["-- it's new\r\nSELECT 1 /* a */ FROM t -- b", 'SELECT ? FROM t'],
  ["SET LOCAL role = 'app'; SET NOCOUNT ON;\nDELETE FROM t", 'DELETE FROM t'],
  ['SET NOCOUNT ON;', 'SET NOCOUNT ON;'],
  ['SET flag on NX', 'SET flag on NX'],
  ['get a--b/*', 'get a--b/*'],
])('labels %j as %s', (text, label) => expect(normalizeQuery(text)).toBe(label));

describe('consumers below one send', () => {
  const FAILED = { failed: true };
  function retriesOf(consumers: readonly SpanOptions[], attributes: Attributes = {}): number[] {
    const { findings } = explain(
      span('r', 0, 5),
      span('r/send', 1, 2, { kind: 'producer', attributes }),
      ...consumers.map((options, n) =>
        span(`send/c${n}`, 10 + 20 * n, 20 + 20 * n, { kind: 'consumer', name: 'job', service: 'worker', ...options }),
      ),
    );
    return findings.filter(({ kind }) => kind === 'retry').map(({ count }) => count);
  }

  it('are a retry if each follows a failure', () => expect(retriesOf([FAILED, FAILED, {}])).toEqual([3]));

  it('are no retry in a batch', () => {
    expect(retriesOf([FAILED, {}, {}])).toEqual([]);
    expect(retriesOf([FAILED, {}], { 'messaging.batch.message_count': 2 })).toEqual([]);
    expect(retriesOf(['a', 'b'].map((id) => ({ ...FAILED, attributes: { 'bullmq.job.id': id } })))).toEqual([]);
  });

  it('are no retry in a fan-out', () => {
    expect(retriesOf([FAILED, { service: 'audit' }])).toEqual([]);
    expect(retriesOf([FAILED, { attributes: { 'messaging.consumer.group.name': 'audit' } }])).toEqual([]);
  });
});
