/** The findings for the spans of libraries that record a statement, a transaction or a status in their own way. */
import { describe, expect, it } from 'vitest';
import type { Attributes, Span } from '../../src/spans/span';
import { explainAll, span } from './spans';
import type { SpanOptions } from './spans';

const FAILED = span('root', 0, 100, { failed: true, message: 'card declined' });
const textsOf = (...spans: (Span | Span[])[]): string[] => explainAll(spans.flat()).findings.map(({ text }) => text);
const writesOf = (...spans: (Span | Span[])[]): string[] =>
  textsOf(FAILED, ...spans).filter((text) => text.includes('INSERT'));
const insertInto = (table: string): string => `INSERT INTO ${table} (a) VALUES (?)`;
const sql = (query: string, system = 'mysql'): Attributes => ({ 'db.system.name': system, 'db.query.text': query });
/** The reference: the same statements from a driver that records each one. */
const plain = (...queries: string[]): Span[] =>
  queries.map((query, n) => span(`root/q${n}`, 10 * n, 10 * n + 5, { kind: 'client', attributes: sql(query) }));

describe('Prisma 7', () => {
  const query = (path: string, at: number, text: string): Span =>
    span(path, at, at + 2, { kind: 'client', name: 'prisma:client:db_query', scope: 'prisma', attributes: sql(text) });
  const edge = (path: string, at: number, name: string): Span =>
    span(path, at, at + 3, { name: `prisma:client:${name}_transaction`, scope: 'prisma' });
  const OUTER = [
    query('root/before', 1, insertInto('orders')),
    span('root/tx', 10, 90, { name: 'prisma:client:transaction' }),
    edge('tx/start', 10, 'start'),
    query('tx/inside', 20, insertInto('items')),
  ];
  const ROLLED_BACK = writesOf(plain(insertInto('orders'), 'BEGIN', insertInto('items'), 'ROLLBACK'));

  it.each(['ROLLBACK', '-- Implicit "ROLLBACK" query via underlying driver'])('%s keeps an earlier write', (text) => {
    expect(ROLLED_BACK).toEqual([expect.stringContaining('INSERT orders')]);
    expect(writesOf(OUTER, edge('tx/end', 80, 'rollback'), query('end/q', 80, text))).toEqual(ROLLED_BACK);
  });

  it('rolls back after a timeout', () =>
    expect(writesOf(OUTER, query('start/q', 60, 'ROLLBACK'), edge('tx/end', 80, 'rollback'))).toEqual(ROLLED_BACK));

  it('takes the BEGIN of the driver, which follows its wait for the pool', () => {
    const wait = span('start/wait', 10, 11, { kind: 'client', name: 'pg-pool.connect' });
    const spans = [...OUTER, wait, query('start/q', 11, 'BEGIN'), edge('tx/end', 80, 'rollback')];
    expect(writesOf(spans, query('end/r', 80, 'ROLLBACK'))).toEqual(ROLLED_BACK);
    expect(explainAll([FAILED, ...spans]).time.filter(({ name }) => name === 'BEGIN')).toHaveLength(1);
  });

  it.each([
    ['commit', 'RELEASE SAVEPOINT a'],
    ['rollback', 'ROLLBACK TO SAVEPOINT a'],
  ])('the %s of a nested transaction is %s', (end, statement) => {
    const nested = [
      span('tx/nested', 30, 70, { name: 'prisma:client:transaction' }),
      edge('nested/save', 30, 'start'),
      query('nested/tax', 40, insertInto('taxes')),
      edge('nested/release', 50, end),
    ];
    const [before, inside, tax] = ['orders', 'items', 'taxes'].map(insertInto);
    const found = writesOf(OUTER, nested, edge('tx/end', 80, 'commit'), query('end/q', 80, 'COMMIT'));
    expect(found).toEqual(writesOf(plain(before!, 'BEGIN', inside!, 'SAVEPOINT a', tax!, statement, 'COMMIT')));
    expect(found.join().includes('taxes')).toBe(end === 'commit');
  });
});

describe('Doctrine', () => {
  const call = (path: string, at: number, name: string, attributes: Attributes, more: SpanOptions = {}): Span =>
    span(path, at, at + 4, {
      kind: 'client',
      name,
      attributes,
      scope: 'io.opentelemetry.contrib.php.doctrine',
      ...more,
    });
  const step = (id: string, at: number, name: string, operation: string, more?: SpanOptions): Span =>
    call(`root/${id}`, at, `Doctrine::${name}`, { 'db.operation.name': operation }, more);
  const prepare = (id: string, at: number, query: string): Span =>
    call(`root/${id}`, at, 'SQL', { 'db.operation.name': 'prepare', 'db.query.text': query });
  const statement = (id: string, at: number, query: string): Span[] => [
    prepare(`p${id}`, at, query),
    step(id, at + 5, 'execute', 'execute', { links: [{ trace: 't', id: `p${id}` }] }),
  ];
  const STORE = { 'db.system.name': 'mysql', 'db.namespace': 'shop' };
  const CONNECT = call('root/connect', 0, 'Doctrine\\DBAL\\Driver::connect', STORE);
  const TRANSACTION = [
    ...statement('a', 10, insertInto('orders')),
    step('begin', 20, 'beginTransaction', 'begin'),
    ...statement('b', 30, insertInto('items')),
    step('end', 40, 'rollBack', 'rollback'),
  ];
  const pdo = (parent: Span, name: string, attributes = {}, more: SpanOptions = {}): Span =>
    span(`${parent.id}/pdo-${parent.id}`, parent.start! / 1e6 + 1, parent.end! / 1e6 - 1, {
      ...{ kind: 'client', name, attributes: { ...STORE, ...attributes } },
      ...more,
    });
  const INNER = TRANSACTION.map((outer) => {
    const { 'db.query.text': query } = outer.attributes;
    if (query !== undefined) return pdo(outer, 'PDO::prepare', { 'db.query.text': query });
    if (outer.links.length === 0) return pdo(outer, outer.name.replace('Doctrine', 'PDO'));
    return pdo(outer, 'PDOStatement::execute', {}, { links: [{ trace: 't', id: `pdo-p${outer.id}` }] });
  });

  it.each([
    ['alone', [CONNECT]],
    ['on an open connection', []],
    ['around PDO', INNER],
  ])('rolls back its transaction, %s', (_, others) =>
    expect(writesOf(TRANSACTION, others)).toEqual(
      writesOf(plain(insertInto('orders'), 'BEGIN', insertInto('items'), 'ROLLBACK')),
    ),
  );

  it('calls the database to which it has connected', () => {
    const { time } = explainAll([FAILED, CONNECT, ...TRANSACTION]);
    expect(new Set(time.flatMap(({ callee }) => callee ?? []))).toEqual(new Set(['mysql shop']));
  });

  it('has not run a statement that it only prepared', () =>
    expect(writesOf(CONNECT, prepare('p', 10, insertInto('orders')))).toEqual([]));

  it('repeats only equal statements', () => {
    const loop = (tables: string): string[] =>
      textsOf(
        span('root', 0, 100),
        ...[...tables].map((table, n) => statement(`s${n}`, 10 * n, `SELECT * FROM ${table}`)),
      );
    expect(loop('abcdef')).toEqual([]);
    expect(loop('aaaaaa')).toEqual([expect.stringContaining('SELECT a 6 times')]);
  });
});

describe('Micrometer’s gRPC', () => {
  const rpc = (status: string, options: SpanOptions): SpanOptions => ({
    name: 'shop.Pay/Charge',
    scope: 'org.springframework.boot',
    attributes: { 'rpc.method': 'Charge', 'rpc.type': 'UNARY', 'grpc.status_code': status },
    ...options,
  });
  const exchange = (id: string, at: number, got: string, sent = got, server: SpanOptions = {}): Span[] => [
    span(`root/${id}`, at, at + 30, rpc(got, { kind: 'client' })),
    span(`${id}/s${id}`, at + 1, at + 29, rpc(sent, { kind: 'server', service: 'pay', ...server })),
  ];
  const CANCELLED = { notes: [{ at: 29e6, text: 'cancelled', fields: {} }] };

  it('has no status on a server whose call was cancelled', () =>
    expect(textsOf(span('root', 0, 100), exchange('a', 1, 'DEADLINE_EXCEEDED', 'UNKNOWN', CANCELLED))).toEqual([
      expect.stringContaining('timed out'),
    ]));

  it('keeps the status UNKNOWN that a server has sent', () =>
    expect(textsOf(span('root', 0, 100), exchange('a', 1, 'UNKNOWN'))).toEqual([
      expect.stringContaining('status UNKNOWN'),
    ]));

  it('has a failed attempt without an exception', () =>
    expect(textsOf(span('root', 0, 100), exchange('a', 1, 'ABORTED'), exchange('b', 50, 'OK'))).toEqual([
      expect.stringContaining('ABORTED'),
    ]));

  it('has no finding for a missing item', () =>
    expect(textsOf(span('root', 0, 100), exchange('a', 1, 'NOT_FOUND'))).toEqual([]));
});

const MAY_DIFFER = [
  expect.stringMatching(/ 6 times, .* The spans omit the tables, so these may be different queries\.$/),
];
const REPEATED = [expect.stringMatching(/ 6 times, sequentially: [\d.]+ ms\.$/)];

it.each([
  ['SELECT COUNT(*)\nFROM ? AS ?', []],
  ['SELECT EXISTS (SELECT 1 FROM ? AS ? WHERE ?.? = @id)', MAY_DIFFER],
  ['UPDATE ? SET ? = @p0 WHERE ? = @p1 RETURNING 1', MAY_DIFFER],
  ['INSERT INTO ? (?) VALUES (@p0)', MAY_DIFFER],
  ['SELECT COUNT(*) FROM "Orders" AS "o"', REPEATED],
  ['SELECT extract(year FROM ?)', REPEATED],
])('six statements %j, whose tables a sanitizer may hide', (query, findings) =>
  expect(textsOf(span('root', 0, 100), plain(...Array<string>(6).fill(query)))).toEqual(findings),
);
