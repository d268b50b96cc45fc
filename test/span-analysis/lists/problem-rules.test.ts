/** Tests what counts as one problem, as a client error and as a slow request, and what follows an occurrence. */
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { runToEnd } from '../../../src/base/job';
import { explanationJson } from '../../../src/span-analysis/json';
import { errorPattern, typeName } from '../../../src/span-analysis/lists/error-pattern';
import { problemSectionLines } from '../../../src/span-analysis/lists/problem-section';
import { recordedPlacesOf } from '../../../src/span-analysis/lists/problem-sites';
import { okSinceFacts, problemMessage, problemText } from '../../../src/span-analysis/lists/problem-text';
import { queryTraces } from '../../../src/span-analysis/lists/trace-query';
import { searchTextOf } from '../../../src/span-analysis/lists/trace-search';
import type { TraceQuery } from '../../../src/span-analysis/lists/trace-query';
import { errorLine } from '../../../src/trace/span-report/text';
import { explainedOf } from '../../../src/trace/span-report/explained';
import { analyzeSpans } from '../../../src/span-analysis/analyze';
import { fixture, open } from '../../formats/drawn';
import { listed, problemsOf, times, traceIdOf } from './traffic';
import type { Call, Served } from './traffic';

const rowsOf = (requests: readonly Served[]): string[] =>
  problemsOf(requests).map((group) => `${group.count} × ${problemMessage(group)}`);
const LOOP: readonly Call[] = times(12, { sql: 'SELECT * FROM users WHERE id = 1' });

test('a recording across a fix has one problem for each bug, with its latest line and the later successes', () => {
  const { others } = explainedOf(open(gunzipSync(fixture('problems/restart-and-fix.otlp.jsonl.gz'))).trace)!;
  const [{ spans }] = listed([{}]) as [ReturnType<typeof listed>[0]];
  const summaries = others!.map(({ summary }) => summary);
  const { problems } = explanationJson(runToEnd(analyzeSpans(spans)), spans, summaries);
  const rows = problems.map(({ count, okSince, places }) => [
    ...places.map(({ path, line }) => `${path.split('/').at(-1)}:${line}`),
    count,
    okSince,
  ]);
  expect(rows.sort()).toEqual([
    ['articles.js:29', 1, 0],
    ['articles.js:54', 3, 0],
    ['articles.js:55', 2, 0],
    ['articles.js:96', 2, 3],
    ['bcrypt.js:4', 2, 0],
    ['helpers.js:32', 1, 3],
    ['jwt.js:12', 1, 1],
  ]);
});

describe('the pattern of a message', () => {
  const patternOf = (message: string): string => errorPattern({ type: 'KeyError', message });

  test.each([
    ['read tcp 10.0.0.5:40001->10.0.0.9:5432: reset', 'read tcp 10.0.0.7:40913->10.0.0.9:5432: reset'],
    ['Order ORD-10001 of SKU10001 not found', 'Order ORD-7 of SKU9 not found'],
    ["no 'total' for #<Order:0x00007f8b1c0a1b20>", "no 'total' for #<Order:0x00007f8b1c0a1ce8>"],
    ['deadline exceeded after 1m3.5s', 'deadline exceeded after 950ms'],
    ['no user with 17', 'no user with 0b5e1f2a-aaaa-4bbb-cccc-dddddddddddd'],
    ['заказ А17 не найден', 'заказ Б2 не найден'],
    ['1048576 is too large', '2097152 is too large'],
    ["'CHF'", "KeyError: 'USD'"],
    ['no such customer: "bob"', "no such customer: 'alice'"],
  ])('is equal for “%s” and “%s”', (a, b) => expect(patternOf(a)).toBe(patternOf(b)));

  test.each([
    ['failed with status code 502', 'failed with status code 404'],
    ['[Errno 111] failed', '[Errno 104] failed'],
    ['HTTP Error 500', 'HTTP Error 503'],
    ['ORA-00942: failed', 'ORA-00001: failed'],
    ['40P01: aborted', '40001: aborted'],
    ['column "a" does not exist', 'column "b" does not exist'],
    ["null (reading 'a')", "null (reading 'b')"],
    ["'NoneType' object has no attribute 'a'", "'NoneType' object has no attribute 'b'"],
  ])('differs for “%s” and “%s”', (a, b) => expect(patternOf(a)).not.toBe(patternOf(b)));
});

describe('one problem', () => {
  const thrownAt = (line: string, ...at: string[]): Served => ({
    line,
    error: { type: 'Error', message: 'no stock', at },
  });

  test('has the latest line of each function, on any route', () => {
    const [group, ...others] = problemsOf([
      thrownAt('GET /a', 'take (/app/stock.js:10:1)'),
      { ...thrownAt('GET /b', 'take (/app/stock.js:12:1)'), pid: 2 },
      thrownAt('GET /c', 'get (/app/node_modules/x/i.js:1:1)', 'reserve (/app/stock.js:30:1)'),
      thrownAt('GET /d', '/app/routes.js:3:1'),
      thrownAt('GET /e', '/app/routes.js:7:1'),
      thrownAt('GET /e', '/app/routes.js:8:1'),
    ]);
    expect([others, recordedPlacesOf(group!).map(({ line }) => line)]).toEqual([[], [8, 3, 30, 12]]);
  });

  test.each([
    [4, 1],
    [5, 0],
  ])('is no loop if at least half of the pauses are long: %i of 10', (longCount, problemCount) => {
    const sql = 'SELECT * FROM jobs WHERE id = 1';
    const calls = [...times(11 - longCount, { sql }), ...times(longCount, { sql, pauseMs: 1000 })];
    expect(problemsOf([{ calls }])).toHaveLength(problemCount);
  });

  test('is the loop of a route, whichever statement is slowest, but no timer', () => {
    const loop = (line: string, table: string, pauseMs = 0): Served => ({
      line,
      calls: times(12, { sql: `SELECT * FROM ${table} WHERE id = 1`, pauseMs }),
    });
    const groups = problemsOf([
      loop('GET /a', 'users'),
      loop('GET /a', 'tags'),
      loop('GET /b', 'users'),
      loop('GET /c', 'jobs', 1000),
    ]);
    expect(groups.map(({ routes, count }) => [...routes, count]).sort()).toEqual([
      ['web GET /a', 2],
      ['web GET /b', 1],
    ]);
  });

  test.each([
    ['TypeError', "Cannot read properties of null (reading 'id')", "'id' of null"],
    ['KeyError', "'CHF'", "KeyError: 'CHF'"],
    ['app.StockError', 'StockError: no stock\n    at take (/app/stock.js:1:1)', 'no stock'],
  ])('of a %s starts its row with the message', (type, message, row) =>
    expect(rowsOf([{ error: { type, message } }])).toEqual([`1 × ${row}`]),
  );

  test('counts only later successes with its method and URL that lack it', () => {
    const failed: Served = { line: 'GET /a?p=1', error: { message: 'no page' } };
    const same: Served = { line: 'GET /a?p=1' };
    const others: Served[] = [{ line: 'GET /a?p=2' }, { line: 'PUT /a?p=1' }, { ...same, status: 404 }];
    expect(problemsOf([failed, same, failed, ...others, same, same])[0]!.okSince).toBe(2);
    const hiddenLoop: Served = { calls: [...LOOP, { sql: 'DELETE FROM carts', error: { message: 'no such table' } }] };
    expect(problemsOf([{ calls: LOOP }, hiddenLoop]).map(({ okSince }) => okSince)).toEqual([0, 0]);
  });
});

function found(requests: readonly Served[], query: Partial<TraceQuery>): number[] {
  const traces = listed(requests).map(({ summary, spans }) => ({
    summary,
    searchText: () => searchTextOf(summary, spans, []),
  }));
  return runToEnd(queryTraces(traces, { from: 0, count: 10, ...query }))
    .traces.map(({ trace }) => Number(trace) - 1)
    .sort();
}

describe('errors with different messages', () => {
  const PROFILE = ['load (/app/users.js:6:9)', 'next (/app/node_modules/router/a.js:1:1)', '/app/routes.js:3:1'];
  const missing = (name: string, at = PROFILE, line = 'GET /a', type = 'Error'): Served => ({
    line,
    error: { type, message: `no profile for ${name}`, at },
  });
  const ANNA = missing('anna');
  const failedCall = (call: Call, message: string): Served => ({
    calls: [{ ...call, error: { message, at: PROFILE } }],
  });

  test.each<[string, Served[], number]>([
    ['one throw', [ANNA, missing('bob')], 1],
    ['lines that an edit has moved', [ANNA, missing('bob', ['load (/app/users.js:9:9)', '/app/routes.js:5:1'])], 1],
    ['a middleware of two routes', [ANNA, missing('bob', PROFILE, 'GET /b')], 1],
    ['a deeper recursion', [ANNA, missing('bob', [PROFILE[0]!, ...PROFILE])], 1],
    ['a third error that has one’s message', [ANNA, missing('bob', ['/app/b.js:1:1']), missing('bob')], 1],
    ['two functions', [ANNA, missing('bob', ['save (/app/users.js:6:9)', '/app/routes.js:3:1'])], 2],
    ['two callers', [ANNA, missing('bob', [PROFILE[0]!, 'admin (/app/routes.js:3:1)'])], 2],
    [
      'two handlers without names',
      [missing('anna', ['/app/a.js:3:1']), missing('bob', ['/app/a.js:7:1'], 'GET /b')],
      2,
    ],
    ['two types', [ANNA, missing('bob', PROFILE, 'GET /a', 'TypeError')], 2],
    ['two codes', [missing('status 404'), missing('status 502')], 2],
    ['two codes without digits', [missing('ENOENT'), missing('EACCES')], 2],
    ['two callees', [failedCall({ sql: 'SELECT 1' }, 'no table'), failedCall({}, 'no rates')], 2],
    ['only the frames of a library', ['anna', 'bob'].map((name) => missing(name, [PROFILE[1]!])), 2],
    ['no frames', [missing('anna', []), missing('bob', [])], 2],
  ])('with %s have %i rows', (_, requests, rows) => {
    expect([problemsOf(requests).length, problemsOf(requests.toReversed()).length]).toEqual([rows, rows]);
  });

  test('are listed in their row, whose key stays and finds all their traces', () => {
    const requests = [ANNA, {}, ...['bob', 'bob', 'cy', 'di', 'ed', 'flo'].map((name) => missing(name))];
    const [group] = problemsOf([{ ...ANNA, ownMs: 50 }, ...requests.slice(1)]);
    expect(problemText(group!)).toContain(
      '“Error: no profile for anna” · also “no profile for flo”, “no profile for ed”, “no profile for di”, “no profile for cy” and 1 other message',
    );
    const { key } = problemsOf([ANNA, { ...missing('bob'), ownMs: 50 }])[0]!.problem;
    expect([key, found(requests, { problem: key })]).toEqual([
      problemsOf([ANNA])[0]!.problem.key,
      [0, 2, 3, 4, 5, 6, 7],
    ]);
  });
});

test.each([
  ['/a?id=1', [0, 2]],
  ['GET /a?id=1', [0]],
])('the search for %s finds its requests', (filter, numbers) => {
  const lines = ['GET /a?id=1', 'GET /a?id=12', 'PUT /a?id=1', 'GET /b?id=1'];
  expect(
    found(
      lines.map((line) => ({ line })),
      { filter },
    ),
  ).toEqual(numbers);
});

test('two long URLs with one start are different requests', () => {
  const line = `GET /a?q=${'x'.repeat(3000)}`;
  const requests = [{ line: `${line}1`, error: { message: 'no page' } }, { line: `${line}2` }, { line: `${line}1` }];
  expect(problemsOf(requests)[0]!.okSince).toBe(1);
});

test.each([
  ['22P02', '22P02'],
  ['org.postgresql.util.PSQLException', 'PSQLException'],
  ['23505', undefined],
])('the type %s is named %s', (type, name) => expect(typeName({ type, message: 'x' })).toBe(name));

test('an error with only a second message has that as its line', () =>
  expect(errorLine({ type: undefined, message: ':', detail: 'x' })).toBe('x'));

describe('a request with a 4xx status', () => {
  const refused = (type: string, message: string): Served => ({ status: 400, error: { type, message } });
  const verdictOf = (request: Served): string => {
    const { problem, clientError } = listed([request])[0]!.summary;
    return [problem && 'problem', clientError && 'folded'].filter(Boolean).join();
  };

  test.each<Served>([
    { status: 404 },
    refused('UnauthorizedError', 'You need to log in'),
    refused('ValidationError', 'timeout must be a number, and the password reset link was cancelled'),
    refused('ContentTypeError', 'not JSON'),
    { status: 409, calls: [{ sql: 'INSERT INTO users VALUES (1)', error: { message: 'duplicate key value' } }] },
    { status: 403, calls: [{ status: 403, error: { message: 'Forbidden' } }] },
  ])('is a client error: %j', (request) => expect(verdictOf(request)).toBe('folded'));

  test.each<Served>([
    ...['TypeError', 'ReferenceError', 'AttributeError', 'builtins.NameError', 'java.lang.NullPointerException'].map(
      (type) => refused(type, 'x'),
    ),
    refused('SequelizeConnectionAcquireTimeoutError', 'Operation timeout'),
    refused('Error', 'connect ECONNREFUSED 10.0.0.1:5432'),
    { status: 409, calls: [{ sql: 'UPDATE stock SET n = 1', error: { message: 'deadlock detected' } }] },
    { status: 400, calls: [{ status: 503 }] },
    { ...refused('ValidationError', 'no title'), calls: LOOP },
  ])('stays a problem: %j', (request) => expect(verdictOf(request)).toBe('problem'));
});

test('the report names the routes of client errors, and doubts a success with a body', () => {
  const requests: Served[] = [
    { line: 'POST /a', error: { message: 'no stock' } },
    { line: 'POST /a' },
    { status: 404 },
  ];
  expect(problemSectionLines(listed(requests).map(({ summary }) => summary))).toEqual(
    expect.arrayContaining([
      '    1 later request with the same method and URL succeeded, but the input may differ',
      `  1 × status 404 in web GET /a, --trace ${traceIdOf(2)}`,
    ]),
  );
});

test.each([
  ['xoooxoo', 2, ', but so did 3 in a row between two occurrences'],
  ['xoxooxoo', 2, ', but so did 2 in a row between two occurrences'],
  ['xooxooo', 3, ', but the input may differ'],
  ['ooooxxoo', 2, ', but the input may differ'],
  ['xbbbxoo', 2, ', but the input may differ'],
])('after the requests %s, the later successes are compared with those between the errors', (marks, count, doubt) => {
  const requests: Record<string, Served> = {
    x: { line: 'POST /a', error: { message: 'no stock' } },
    o: { line: 'POST /a' },
    b: { line: 'POST /b' },
  };
  const [group] = problemsOf(Array.from(marks, (mark) => requests[mark]!));
  expect(okSinceFacts(group!)).toEqual([`${count} later requests with the same method and URL succeeded${doubt}`]);
});

describe('slow requests', () => {
  const update = (ms: number, line = 'PUT /a'): Served => ({
    line,
    ownMs: 5,
    calls: [{ sql: 'UPDATE stock SET n = 1', ms }],
  });
  const usual = (count: number, line?: string): Served[] => times(count, update(14, line));
  const spread: Served = {
    line: 'PUT /a',
    ownMs: 300,
    calls: [{ sql: 'UPDATE stock SET n = 1', ms: 300 }, { ms: 300 }],
  };
  const SLOW = 'slow: UPDATE stock';

  test.each<[string, Served[], string[]]>([
    ['one that is 500 ms late', [...usual(5), update(520)], [`1 × ${SLOW}`]],
    ['not without five other successes', [...usual(4), { line: 'PUT /a', status: 404 }, update(520)], []],
    ['three that are 100 ms late', [...usual(5), ...times(3, update(120))], [`3 × ${SLOW}`]],
    ['not two', [...usual(5), ...times(2, update(400))], []],
    ['not under 100 ms more', [...usual(5), ...times(3, update(110))], []],
    ['not under five times the usual time', [...times(5, update(200)), update(1000)], []],
    ['a route that has become slow', [...usual(5), ...times(9, update(200))], [`9 × ${SLOW}`]],
    ['not the first of a process', [update(900), ...usual(5), { ...update(900), pid: 2 }], []],
    [
      'not the first of a route after each restart',
      [...usual(5), ...[2, 3, 4].flatMap((pid) => [{ pid }, { ...update(300), pid }])],
      [],
    ],
    ['not if the rest has slowed down too', [...usual(5), ...times(3, { ...update(150), ownMs: 70 })], []],
    ['unless it is 500 ms late', [...usual(5), { ...update(400), ownMs: 200 }], [`1 × ${SLOW}`]],
    ['not without one row that explains it', [...usual(5), spread], []],
    [
      'one call on two routes',
      [...usual(5), ...usual(5, 'PUT /b'), update(600), update(600, 'PUT /b')],
      [`2 × ${SLOW}`],
    ],
    [
      'the own time of a service',
      ['GET /a', 'GET /b'].flatMap((line) => [...times(5, { line }), { line, ownMs: 900 }]),
      ['2 × slow: own time of web'],
    ],
    [
      'not one with another problem',
      [...usual(5), { ...update(900), error: { message: 'no stock' } }],
      ['1 × no stock'],
    ],
  ])('%s', (_, requests, rows) => expect(rowsOf(requests)).toEqual(rows));
});
