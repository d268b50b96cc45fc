/** Looking up an identifier, joining kinds, and the cases of the recorded order that the generated shops lack. */
import { expect, it } from 'vitest';
import { runToEnd } from '../../../src/base/job';
import { followIdentifier } from '../../../src/span-analysis/follow/first-requests';
import { lookUpIdentifier } from '../../../src/span-analysis/follow/look-up';
import { countedRequests, orderFactWords, recordedNames } from '../../../src/span-analysis/follow/order-text';
import { recordedOrder } from '../../../src/span-analysis/follow/recorded-order';
import { conflictAmong } from '../../../src/span-analysis/overlaps/conflict';
import { overlapsOf } from '../../../src/span-analysis/overlaps/overlaps';
import type { ListedTrace } from '../../../src/span-analysis/trace-list';
import { identifierText } from '../../../src/trace/identifier';
import type { RecordedSpan } from '../programs/recorder';
import { spanFile } from '../spans';
import { encodeShop } from './shop';

/** The method and the path, the start in milliseconds, and each statement with its start. It takes 5 ms. */
type Request = readonly [line: string, start: number, calls?: Record<string, number>, instance?: string];

const [READ, WRITE] = ['SELECT * FROM orders WHERE id = $1', 'UPDATE orders SET note = $1 WHERE id = $2'];

function tracesOf(...requests: readonly Request[]): readonly ListedTrace[] {
  const spans = requests.flatMap(([line, start, calls = {}, instance], n): RecordedSpan[] => {
    const [method = '', path = ''] = line.split(' ');
    const common = { trace: String(n + 1).padStart(32, '0'), service: 'web', instance };
    const idOf = (call: number): string => String(100 * n + call + 1).padStart(16, '0');
    const children = Object.entries(calls).map(([text, at], call): RecordedSpan => {
      const attributes = { 'db.system.name': /^[a-z]/.test(text) ? 'redis' : 'postgresql', 'db.query.text': text };
      return {
        ...common,
        id: idOf(call + 1),
        parent: idOf(0),
        kind: 'client',
        name: text,
        start: at,
        end: at + 5,
        attributes,
      };
    });
    const attributes = { 'http.request.method': method, 'url.path': path, 'http.response.status_code': 200 };
    const [name, end] = [line.replace(/\d+/g, ':id'), Math.max(start, ...Object.values(calls)) + 10];
    return [{ ...common, id: idOf(0), parent: undefined, kind: 'server', name, start, end, attributes }, ...children];
  });
  return spanFile(encodeShop(spans)).traces;
}

function statementsOf(...requests: readonly Request[]): string[] {
  const traces = tracesOf(...requests).toSorted((a, b) => a.summary.trace.localeCompare(b.summary.trace));
  return runToEnd(recordedOrder(traces, traces)).facts.map((fact) => orderFactWords(fact, recordedNames(traces)).text);
}

function found(typed: string, traces: readonly ListedTrace[]): string[] {
  return runToEnd(lookUpIdentifier(typed, traces)).found.map((each) => `${identifierText(each)}: ${each.requestCount}`);
}

it('offers each kind of a bare value, and accepts the usual spellings of an identifier', () => {
  const traces = tracesOf(['GET /orders/116', 0], ['PUT /orders/116', 50], ['GET /users/116', 90]);
  expect(found('116', traces)).toEqual(['order 116: 2', 'user 116: 1']);
  for (const typed of ['order 116', ' Order #116', 'orderId=116', 'order.id="116"', '/api/orders/116', 'order:116'])
    expect(found(typed, traces), typed).toEqual(['order 116: 2']);
  expect(found('order 11', traces)).toEqual([]);
});

it('says which attribute to record, but not for a text that is no identifier', () => {
  const traces = tracesOf(['GET /orders/116', 0], ['GET /health', 50]);
  const advice = (typed: string): string | undefined => runToEnd(lookUpIdentifier(typed, traces)).advice;
  expect(advice('invoice 9')).toContain('record the span attribute invoice.id');
  expect(advice('order 9')).toBe('No request records order 9. The recording has order 116.');
  expect(['connection refused', 'status 500', 'GET /v2'].map(advice)).toEqual([undefined, undefined, undefined]);
});

it('joins two kinds only while their values agree', () => {
  const agreeing: Request[] = [
    ['GET /users/34', 0, { 'get profile:34': 1 }],
    ['POST /refresh', 50, { 'del profile:34': 51 }],
  ];
  expect(found('profile 34', tracesOf(...agreeing))).toEqual(['user 34: 2']);
  expect(found('34', tracesOf(...agreeing, ['GET /users/35', 90, { 'get profile:7': 91 }]))).toHaveLength(2);
  expect(found('1', tracesOf(['GET /users/1/orders/1', 0], ['GET /health', 50]))).toHaveLength(2);
});

it('says that the order is uncertain between hosts, unless the gap exceeds their clock error', () => {
  const race = (lateAt: number, otherHost: string): string[] =>
    statementsOf(['PUT /orders/1', 0, { [WRITE]: lateAt }, 'a'], ['PUT /orders/1', 600, { [WRITE]: 605 }, otherHost]);
  const text =
    'Request 1 started 600 ms before request 2, but its UPDATE orders began 40 ms after that of request 2 had ended.';
  expect(race(650, 'a')).toEqual([text]);
  expect(race(650, 'b')).toEqual([expect.stringMatching(/began 40 ms after .* so the order is uncertain\.$/)]);
  expect(race(2000, 'b')).toEqual([expect.not.stringContaining('uncertain')]);
});

it.for<[string, Request, Request]>([
  ['other orders', ['PUT /orders/1', 0, { [READ]: 1, [WRITE]: 90 }], ['PUT /orders/2', 20, { [WRITE]: 30 }]],
  [
    'other orders of one user',
    ['PUT /users/7/orders/1', 0, { [READ]: 1, [WRITE]: 90 }],
    ['PUT /users/7/orders/2', 20, { [WRITE]: 30 }],
  ],
  [
    'a write that is rolled back',
    ['PUT /orders/1', 0, { [READ]: 1, [WRITE]: 90 }],
    ['PUT /orders/1', 20, { BEGIN: 21, [WRITE]: 30, ROLLBACK: 40 }],
  ],
  [
    'two cache misses',
    ['GET /orders/1', 0, { 'get order:1': 1, [READ]: 10, 'set order:1 ?': 90 }],
    ['GET /orders/1', 20, { 'get order:1': 21, [READ]: 30, 'set order:1 ?': 40 }],
  ],
  [
    'a cache that is filled from a read after the write',
    ['GET /orders/1', 0, { 'get order:1': 1, [READ]: 60, 'set order:1 ?': 90 }],
    ['PUT /orders/1', 20, { [WRITE]: 21, 'del order:1': 30 }],
  ],
])('states nothing about %s', ([, first, second]) => {
  expect(statementsOf(first, second)).toEqual([]);
});

const PLATES = 'garage:mill-street:plates';
const READ_PLATES = 'SELECT plate FROM permits WHERE garage = $1';
const fillAt = (read: number, set: number): Request => [
  'POST /entries/9',
  0,
  { [`get ${PLATES}`]: 1, [READ_PLATES]: read, [`set ${PLATES} ?`]: set },
];
const CHANGE: Request = [
  'PUT /permits/7',
  20,
  { 'UPDATE permits SET plate = $2 WHERE id = $1': 21, [`del ${PLATES}`]: 30 },
];
const ENTRY: Request = ['GET /permits/7', 500, { [`get ${PLATES}`]: 501 }];

function followPermit(...requests: readonly Request[]): object {
  const [permit, traces] = [{ kind: 'permit', value: '7' }, tracesOf(...requests)];
  const numbers = (some: readonly ListedTrace[]): number[] => some.map(({ summary }) => Number(summary.trace));
  const followed = runToEnd(followIdentifier(permit, traces));
  const { facts, keyWriters, identifier } = runToEnd(recordedOrder(followed.drawn, traces, permit));
  expect([identifier, numbers(followed.requests)]).toEqual([permit, [2, 3]]);
  return { drawn: numbers(followed.drawn), keyWriters: numbers(keyWriters), facts: facts.map(({ kind }) => kind) };
}

it('draws the request of another user that filled a key from an older read, and only offers any other writer', () => {
  expect(followPermit(fillAt(10, 90), CHANGE, ENTRY)).toEqual({
    drawn: [1, 2, 3],
    keyWriters: [1],
    facts: ['read-then-fill'],
  });
  expect(followPermit(fillAt(60, 90), CHANGE, ENTRY)).toEqual({ drawn: [2, 3], keyWriters: [1], facts: [] });
  const later: Request = ['POST /entries/8', 200, { [`set ${PLATES} ?`]: 201 }];
  const tooLate: Request = ['POST /entries/6', 900, { [`set ${PLATES} ?`]: 901 }];
  expect(followPermit(fillAt(7, 13), CHANGE, ENTRY, later, tooLate)).toEqual({
    drawn: [2, 3],
    keyWriters: [4],
    facts: [],
  });
});

it('takes a word of a longer key for a value only if a request is certain of it', () => {
  const traces = tracesOf(CHANGE, ['GET /garages', 100, { 'get garage:mill-street': 101 }]);
  expect(found('plates', traces)).toEqual([]);
  expect(found(`key ${PLATES}`, traces)).toEqual([`key ${PLATES}: 1`]);
  expect(found('mill-street', traces)).toEqual(['garage mill-street: 2']);
});

type Call = readonly [text: string, at: number, host?: string];

/** Each request has its calls, and the fields of its log lines by their time. */
function factsOfLogged(...requests: readonly (readonly [calls: Call[], logs: Record<number, object>])[]) {
  const spans = requests.flatMap(([calls, logs], n): RecordedSpan[] => {
    const common = { trace: String(n + 1).padStart(32, '0'), service: 'web' };
    const idOf = (at: number): string => String(at).padStart(16, '0');
    const [start, end] = [calls[0]![1] - 2, calls.at(-1)![1] + 20];
    const events = Object.entries(logs).map(([at, fields]) => ({ name: 'done', at: Number(at), fields }));
    return [
      {
        ...common,
        id: idOf(start),
        parent: undefined,
        kind: 'server',
        name: `POST /r${n}`,
        start,
        end,
        attributes: {},
        events,
      },
      ...calls.map(([name, at, host = 'primary']): RecordedSpan => {
        const attributes = { 'db.system.name': 'postgresql', 'db.query.text': name, 'server.address': host };
        return {
          ...common,
          id: idOf(at),
          parent: idOf(start),
          kind: 'client',
          name,
          start: at,
          end: at + 5,
          attributes,
        };
      }),
    ];
  });
  const { traces } = spanFile(encodeShop(spans));
  return runToEnd(recordedOrder(traces, traces)).facts.map((fact) => ({
    kind: fact.kind,
    at: Number(fact.at.id),
    isOneOfLoop: orderFactWords(fact, recordedNames(traces)).text.includes('one of 3 equal calls'),
  }));
}

it('relates two statements by a column whose value both requests record', () => {
  const check = (plate: string) =>
    factsOfLogged(
      [
        [['INSERT INTO sessions (account_id, plate, zone) VALUES ($1, $2, $3)', 10]],
        { 20: { accountId: 3, plate: 'AB1', zone: 'B' } },
      ],
      [
        [['SELECT id FROM sessions WHERE plate = $1 AND zone = $2', 750, 'replica']],
        { 760: { fineId: 9, plate, zone: 'B' } },
      ],
    );
  expect(check('AB1')).toMatchObject([{ kind: 'other-server', at: 750 }]);
  expect(check('CD2')).toEqual([]);
});

it('marks the write of a loop that the log pairs with the order, and otherwise the earliest as one of several', () => {
  const job = (logs: Record<number, object>, otherAt = 50) =>
    factsOfLogged(
      [
        [
          ['SELECT id FROM orders', 10],
          [WRITE, 100],
          [WRITE, 200],
          [WRITE, 300],
        ],
        logs,
      ],
      [[[WRITE, otherAt]], { [otherAt + 6]: { orderId: 2 } }],
    );
  const logsAt = (...times: number[]) => Object.fromEntries(times.map((at, n) => [at, { orderId: n + 1 }]));
  const paired = [{ kind: 'read-then-write', at: 200, isOneOfLoop: false }];
  expect(job(logsAt(106, 206, 306))).toEqual(paired);
  expect(job(logsAt(95, 195, 295))).toEqual(paired);
  expect(job(logsAt(106, 206, 306), 250)).toEqual([]);
  expect(job({ 20: { orderIds: [1, 2, 3] } })).toEqual([{ kind: 'read-then-write', at: 100, isOneOfLoop: true }]);
});

it('draws the race among 10,000 requests, and counts the others', { tags: 'slow' }, () => {
  const reads = Array.from({ length: 9998 }, (_, n): Request => [
    'GET /orders/1',
    200 + n * 20,
    { [READ]: 201 + n * 20 },
  ]);
  const traces = tracesOf(['PUT /orders/1', 0, { [WRITE]: 90 }], ['PUT /orders/1', 20, { [WRITE]: 30 }], ...reads);
  const { drawn, requests } = runToEnd(followIdentifier({ kind: 'order', value: '1' }, traces));
  const { facts, others } = runToEnd(recordedOrder(drawn, traces));
  expect([requests.length, drawn.map(({ summary }) => Number(summary.trace))]).toEqual([10_000, [1, 2, 3]]);
  expect(facts.map(({ kind }) => kind)).toEqual(['overtaken']);
  expect(countedRequests(others)).toBe('9,997 more requests: 9,997 × GET /orders/… → 200');
});

it('lists the requests with the same identifier first under “At the same time”', () => {
  const traces = tracesOf(
    ['PUT /orders/1', 0, { [READ]: 1, [WRITE]: 90 }],
    ['PUT /orders/1', 20, { [WRITE]: 30 }],
    ['PUT /orders/2', 80, { [WRITE]: 88 }],
  );
  const { spans } = traces.find(({ summary }) => Number(summary.trace) === 1)!;
  const { requests } = runToEnd(
    overlapsOf(
      spans,
      spans.findIndex(({ name }) => name === WRITE),
      traces,
    ),
  )!;
  expect(requests.map(({ summary }) => Number(summary.trace))).toEqual([2, 3]);
});

it.each([
  ['UPDATE orders SET total = 45, version=2 WHERE id = $1 AND version = 1', false],
  ['UPDATE "orders" SET "total" = $1, "state" = $2 WHERE "orders"."id" = $3 AND "orders"."state" IN ($4)', false],
  ['UPDATE orders SET total = $1 WHERE id = $2 AND xmin = $3', false],
  ['UPDATE orders SET total = total + 5 WHERE id = $1', false],
  ['UPDATE orders SET total = total * $1, updated_at = now() WHERE id = $2', false],
  ['INSERT INTO orders (id, total) VALUES ($1, $2) ON CONFLICT (id) DO UPDATE SET total = orders.total + $2', false],
  ['INSERT INTO orders (id, total) VALUES ($1, $2) ON CONFLICT (id) DO UPDATE SET total = excluded.total', true],
  ['UPDATE orders SET total = $1, edits = edits + 1 WHERE id = $2', true],
  ['UPDATE orders SET total = $1, version = version + 1 WHERE id = $2', true],
  ['UPDATE orders SET total = coalesce($1, total) WHERE id = $2', true],
  ['UPDATE orders SET id = $1, total = $2 WHERE id = $1 AND deleted_at IS NULL', true],
  ['UPDATE orders SET order_id = $1, total = $2 WHERE order_id = $1', true],
  ['UPDATE orders SET updated_at = $1 WHERE id = $2', true],
])('states that %s writes last only if it can overwrite a value', (update, isStated) => {
  const requests: Request[] = [
    ['PUT /orders/7', 0, { [READ]: 5, [update]: 500 }],
    ['PUT /orders/7', 100, { [READ]: 105, [update]: 120 }],
  ];
  expect(statementsOf(...requests).length > 0).toBe(isStated);
  const conflict = conflictAmong(tracesOf(...requests).map(({ spans }) => spans))?.conflict;
  expect(conflict).toBe(isStated ? 'read-then-write' : undefined);
});
