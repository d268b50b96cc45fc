/** A long query keeps its table, and says whether a limit has left a part of it unread. */
import { expect, it } from 'vitest';
import { sqlStatementsOf } from '../../../src/span-analysis/statements/sql';
import { MAX_CODE_CHARS } from '../../../src/spans/sql/long-code';
import { exceedsSqlLimit, readSql } from '../../../src/spans/sql/query';
import { MAX_SQL_CHARS } from '../../../src/spans/sql/scanner';
import { MAX_DEPTH } from '../../../src/spans/sql/terms';

const listOf = (item: string, chars: number): string => `${item}, `.repeat(Math.ceil(chars / (item.length + 2))) + item;
const readOf = (query: string): unknown[] => [readSql(query, 'postgresql').label, exceedsSqlLimit(query, 'postgresql')];

it('reads a query up to the limit whole', () => {
  const select = (chars: number): string => `SELECT ${'a'.repeat(chars - 'SELECT  FROM orders'.length)} FROM orders`;
  expect(readOf(select(MAX_CODE_CHARS))).toEqual(['SELECT orders', false]);
  expect(readOf(select(MAX_CODE_CHARS + 1))).toEqual(['SELECT orders', true]);
  expect(sqlStatementsOf(select(MAX_CODE_CHARS), '')).toEqual([{ kind: 'harmless' }]);
  expect(sqlStatementsOf(select(MAX_CODE_CHARS + 1), '')).toMatchObject([{ kind: 'unknown' }]);
});

it.each([
  ['SELECT LIST FROM orders', '"orders"."from"'],
  ['select distinct LIST from orders o where o.id = 1', 'extract(year from o.day) as y'],
  ['SELECT LIST FROM orders', '(SELECT max(n) FROM items) IS DISTINCT FROM o.select'],
  ['SELECT count(*) FROM (SELECT LIST FROM orders) AS o', 'a AS b'],
  ['WITH o AS (SELECT LIST FROM orders) SELECT LIST FROM o', 'a AS b'],
])('%s keeps its table after a long list of %s', (query, column) =>
  expect(readOf(query.replaceAll('LIST', listOf(column, MAX_CODE_CHARS)))).toEqual(['SELECT orders', true]),
);

it('does not count the values of a query', () => {
  const insert = (chars: number): string => `INSERT INTO files (body) VALUES ('${'x'.repeat(chars - 36)}')`;
  expect(insert(MAX_SQL_CHARS)).toHaveLength(MAX_SQL_CHARS);
  expect(readOf(insert(MAX_SQL_CHARS))).toEqual(['INSERT files', false]);
  expect(readOf(insert(MAX_SQL_CHARS + 1))).toEqual(['INSERT files', true]);
});

it('says that a query is nested too deeply', () => {
  const nested = (depth: number): string => `SELECT a FROM orders WHERE ${'('.repeat(depth)}b${')'.repeat(depth)}`;
  expect([MAX_DEPTH, MAX_DEPTH + 1].map(nested).map(readOf)).toEqual([
    ['SELECT orders', false],
    ['SELECT orders', true],
  ]);
});

it('blames no limit for a query that its tracer has truncated', () =>
  expect(readOf(`SELECT ${listOf('count(a)', 4000)}, count(`)).toEqual([undefined, false]));
