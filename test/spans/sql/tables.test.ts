import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { readSql } from '../../../src/spans/sql/query';
import { statements } from './statements';

function tablesOf(query: string, system = ''): string[] {
  return readSql(query, system).tables.map(({ use, name }) => `${use} ${name}`);
}

it.each([
  ['select j.id from job j where j.id=?', 'SELECT job'],
  ['SELECT (SELECT max(n) FROM b), extract(day from t) FROM "public"."a";', 'SELECT a'],
  ['SELECT "sent from x" FROM [dbo].[Order Lines] AS [o] JOIN b ON o.id = b.id', 'SELECT Order Lines'],
  ['insert ignore into `заказы`(a, b', 'INSERT заказы'],
  ['UPDATE ONLY a SET n = (SELECT n FROM b)', 'UPDATE a'],
  ['DELETE FROM a', 'DELETE a'],
  ['SELECT * FROM a, b', 'SELECT a'],
  ['SELECT * FROM shop..a', 'SELECT a'],
  ['SELECT o.from, o.join FROM a o', 'SELECT a'],
  ['SELECT * FROM (SELECT * FROM a) x JOIN b ON x.id = b.id', 'SELECT a'],
  ['SELECT EXISTS (SELECT 1 FROM a)', 'SELECT a'],
  ['SELECT n FROM a WHERE x UNION ALL SELECT n FROM a', 'SELECT a'],
  ['WITH RECURSIVE t AS (SELECT * FROM a UNION SELECT a.* FROM t JOIN a USING (id)) SELECT * FROM t', 'SELECT a'],
  ['WITH x AS (DELETE FROM a RETURNING n) SELECT * FROM x', 'DELETE a'],
  ['UPDATE o SET n = ? FROM orders o', 'UPDATE orders'],
  ['SET NOCOUNT ON; UPDATE TOP (1) [s] SET [s].[n] = @p FROM [Seats] AS [s]', 'UPDATE Seats'],
  ['UPDATE a SET n = b.n FROM b WHERE a.id = b.id', 'UPDATE a'],
  ['UPDATE a x JOIN b y ON x.id = y.id SET y.n = 1', 'UPDATE b'],
  ['DELETE FROM [s] FROM [Seats] AS [s]', 'DELETE Seats'],
  ['SELECT ?', undefined],
  ['SELECT a, b, c…', undefined],
  ['SELECT * FROM ord...', undefined],
  ['INSERT INTO ord', undefined],
  ['SELECT * FROM charge(?)', undefined],
  ['SELECT (SELECT n FROM a), (SELECT n FROM b)', undefined],
  ['SELECT n FROM a WHERE x UNION SELECT n FROM b', undefined],
  ['SELECT n FROM a WHERE x; DELETE FROM b', undefined],
  ['UPDATE [s] SET [s].[n] = …', undefined],
  ['INSERT INTO @inserted VALUES (1)', undefined],
])('the label of %s is %s', (query, label) => expect(readSql(query, '').label).toBe(label));

it.each([
  ['SELECT * FROM a JOIN s.b ON a.id = b.id FOR UPDATE', ['lock a', 'lock b']],
  ['SELECT * FROM a x JOIN b y ON x.id = y.id FOR NO KEY UPDATE OF y SKIP LOCKED', ['read a', 'lock b']],
  ['SELECT n FROM [dbo].[a] WITH (UPDLOCK) JOIN b (NOLOCK) ON 1 = 1', ['lock a', 'read b']],
  ['select n from `a` lock in share mode', ['lock a']],
  ['SELECT * FROM a USE INDEX FOR JOIN (i), b ORDER BY x, y', ['read a', 'read b']],
  ['SELECT * FROM (a JOIN b ON a.id = b.id), LATERAL (SELECT * FROM c) x', ['read a', 'read b', 'read c']],
  ['SELECT extract(day FROM t), x IS DISTINCT FROM y FROM a', ['read a']],
  ['SELECT * FROM generate_series(?)', []],
  ['ALTER TABLE a ADD COLUMN n int, DROP COLUMN m', ['lock a']],
  ['INSERT INTO a(n) SELECT n FROM b ON CONFLICT (id) DO UPDATE SET n = ?, m = ?', ['write a', 'read b']],
  ['MERGE INTO a t USING b s ON t.id = s.id WHEN MATCHED THEN DELETE', ['write a', 'read b']],
  ['WITH j AS (SELECT id FROM a FOR UPDATE) UPDATE a SET n = 1 FROM j', ['write a', 'lock a']],
  ['WITH a AS (SELECT * FROM a JOIN b USING (id)) SELECT * FROM a', ['read a', 'read b']],
  ['DELETE FROM a USING b WHERE a.id = b.id', ['write a', 'read b']],
  ['UPDATE счета SET n = ?', ['write счета']],
  ['TRUNCATE TABLE a, b', ['write a', 'write b']],
])('finds the tables of %s', (query, tables) => expect(tablesOf(query)).toEqual(tables));

it.each([
  ['mssql', 'WITH x AS (SELECT TOP 1 * FROM a) DELETE FROM x', ['write a', 'read a']],
  ['postgresql', 'WITH x AS (SELECT * FROM a) DELETE FROM x', ['write x', 'read a']],
  ['cassandra', 'DELETE email FROM users USING TIMESTAMP 1 WHERE id = 1', ['write users']],
  ['', String.raw`SELECT 'a\' FROM secret --' FROM a`, []],
  ['', 'SELECT /* /* */ FROM secret */ 1 FROM a', []],
])('in the dialect “%s”, %s uses %j', (system, query, tables) => expect(tablesOf(query, system)).toEqual(tables));

it('finds the tables that a generated statement was built from', async () => {
  await fc.assert(
    fc.property(statements, ({ system, query, label, tables }) => {
      expect(new Set(tablesOf(query, system))).toEqual(new Set(tables));
      expect(readSql(query, system)).toMatchObject({ label, isTruncated: false });
    }),
    { numRuns: 500 },
  );
});

it('takes no word of a text or a comment for a table, with any truncation and without the dialect', async () => {
  await fc.assert(
    fc.property(statements, fc.nat(), fc.boolean(), ({ system, query }, cut, isKnown) => {
      const read = readSql(query.slice(0, query.length - (cut % query.length)), isKnown ? system : '');
      expect(JSON.stringify(read.tables)).not.toContain('secret');
    }),
    { numRuns: 500 },
  );
});

it.each([
  '(',
  '[',
  "'",
  '/*',
  '$a',
  "q'[",
  'a.',
  'WITH a AS (',
  '(SELECT * FROM ',
  'INSERT INTO a WITH ',
  'INSERT a WITH b AS (c) ',
])('reads an endless repetition of %s', (start) =>
  expect(readSql(start.repeat(60_001), '')).toMatchObject({ isTruncated: true }),
);
