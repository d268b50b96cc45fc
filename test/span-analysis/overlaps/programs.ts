/** Generates concurrent requests that share stores, and records them as spans in varied spellings. */
import * as fc from 'fast-check';
import { runToEnd } from '../../../src/base/job';
import { listTraces } from '../../../src/span-analysis/trace-list';
import type { ListedTrace } from '../../../src/span-analysis/trace-list';
import type { Attributes, Span } from '../../../src/spans/span';
import { span } from '../spans';

type Verb = 'read' | 'write' | 'lock' | 'begin' | 'end';
type StoreName = 'main' | 'other-database' | 'other-server' | 'cache';

/** Times are in ticks. Each request has its own remainder modulo `PHASES`, so two requests never share a time. */
export interface Operation {
  readonly id: string;
  readonly verb: Verb;
  readonly store: StoreName;
  /** The table or key. Absent for `begin` and `end`. */
  readonly item: number | undefined;
  readonly spelling: number;
  readonly from: number;
  readonly to: number;
  readonly transaction: Transaction | undefined;
}

interface Transaction {
  from: number;
  to: number;
}

export interface Request {
  readonly id: string;
  /** The service `orm` records no BEGIN or COMMIT. */
  readonly service: 'web' | 'orm';
  readonly from: number;
  readonly to: number;
  readonly operations: readonly Operation[];
}

export const TICK_MS = 2;
const PHASES = 8;

const STATEMENTS: { readonly [V in Verb]: readonly string[] } = {
  read: ['SELECT n FROM T WHERE id = $1', "select t.n\nfrom T t where t.note = 'for update'", 'SELECT count(*) FROM T'],
  write: [
    'UPDATE T SET n = n + 1 WHERE id = 7',
    '/* route */ insert into T (n) values (%(n)s)',
    'DELETE FROM T WHERE id IN (SELECT id FROM expired)',
    'UPDATE T AS t SET n = r.n FROM rates r WHERE r.id = t.id',
    'WITH changed AS (UPDATE T SET n = ? RETURNING id) SELECT ?',
  ],
  lock: ['SELECT * FROM T WHERE id = $1 FOR UPDATE', 'select n from T for no key update nowait;', 'LOCK TABLE T'],
  begin: ['BEGIN', 'start transaction', 'BEGIN ISOLATION LEVEL SERIALIZABLE;'],
  end: ['COMMIT', 'rollback', 'commit;', 'END'],
};
const COMMANDS = {
  read: ['GET K', 'hgetall K', 'MGET unrelated K'],
  write: ['SET K 5', 'set K [1 other arguments]', 'DEL unrelated-too K', 'INCR K', 'PING\nSETEX K 60 ?'],
};
/** One name is a prefix of the other. */
const TABLES = ['accounts', 'accounts_log'];
const KEYS = ['rate:1', 'rate:12'];
const TABLE_SPELLINGS: readonly ((table: string) => string)[] = [
  (table) => table,
  (table) => `"${table}"`,
  (table) => `public.${table}`,
  (table) => table.toUpperCase(),
];
const SERVERS = {
  main: ['postgresql', 'db', 5432, 'bank'],
  'other-database': ['postgresql', 'db', 5432, 'shop'],
  'other-server': ['postgresql', 'db', 5433, 'bank'],
  cache: ['redis', 'db', 6379, '0'],
} as const;

const STEP = fc.record({
  verb: fc.constantFrom<Verb>('read', 'write', 'write', 'lock'),
  item: fc.constantFrom(0, 0, 1),
  spelling: fc.nat(119),
  pause: fc.nat(2),
  length: fc.integer({ min: 1, max: 6 }),
});
const BLOCK = fc.record({
  store: fc.constantFrom<StoreName>('main', 'main', 'main', 'cache', 'cache', 'other-database', 'other-server'),
  isTransaction: fc.boolean(),
  steps: fc.array(STEP, { minLength: 1, maxLength: 3 }),
});
const PLAN = fc.record({
  service: fc.constantFrom<Request['service']>('web', 'web', 'orm'),
  start: fc.nat(25),
  rest: fc.nat(4),
  blocks: fc.array(BLOCK, { minLength: 1, maxLength: 3 }),
});
type Plan = typeof PLAN extends fc.Arbitrary<infer T> ? T : never;

export const PROGRAMS: fc.Arbitrary<Request[]> = fc
  .array(PLAN, { minLength: 2, maxLength: PHASES })
  .map((plans) => plans.map(scheduled));

function scheduled({ service, start, rest, blocks }: Plan, phase: number): Request {
  const from = start * PHASES + phase;
  const operations: Operation[] = [];
  let now = from;
  for (const { store, isTransaction, steps } of blocks) {
    const transaction = isTransaction && service === 'web' && store !== 'cache' ? { from: now, to: now } : undefined;
    const run = (verb: Verb, item: number | undefined, spelling: number, length: number): void => {
      const id = `r${phase}s${operations.length}`;
      operations.push({ id, verb, store, item, spelling, transaction, from: now, to: (now += length * PHASES) });
    };
    if (transaction) run('begin', undefined, steps[0]!.spelling, 1);
    for (const { verb, item, spelling, pause, length } of steps) {
      now += pause * PHASES;
      run(store === 'cache' && verb === 'lock' ? 'read' : verb, item, spelling, length);
    }
    if (transaction === undefined) continue;
    run('end', undefined, steps[0]!.spelling, 1);
    transaction.to = now;
  }
  return { id: `r${phase}`, service, from, to: now + rest * PHASES, operations };
}

function textOf({ verb, store, item = 0, spelling }: Operation): string {
  const pick = <T>(choices: readonly T[]): T => choices[spelling % choices.length]!;
  if (store === 'cache') return pick(COMMANDS[verb as 'read' | 'write']).replace(/\bK\b/, KEYS[item]!);
  return pick(STATEMENTS[verb]).replace(/\bT\b/, pick(TABLE_SPELLINGS)(TABLES[item]!));
}

function attributesOf(operation: Operation): Attributes {
  const [system, host, port, database] = SERVERS[operation.store];
  const text = textOf(operation).replace('unrelated', `unrelated-${operation.id}`);
  return operation.spelling < 60
    ? {
        'db.system.name': system,
        'server.address': host,
        'server.port': port,
        'db.namespace': database,
        'db.query.text': text,
      }
    : {
        'db.system': system,
        'net.peer.name': host,
        'net.peer.port': `${port}`,
        'db.name': database,
        'db.statement': text,
      };
}

export function tracesOf(requests: readonly Request[]): ListedTrace[] {
  const spansOf = ({ id, service, from, to, operations }: Request): Span[] => {
    const common = { trace: id, service, machine: 'host' };
    const calls = operations.map((operation) =>
      span(`${id}/${operation.id}`, operation.from * TICK_MS, operation.to * TICK_MS, {
        ...common,
        kind: 'client',
        attributes: attributesOf(operation),
      }),
    );
    // Each request is about its own visit, so none is listed first for a shared identifier.
    const attributes = { 'url.path': `/visits/${Number(id.slice(1))}` };
    return [...calls, span(id, from * TICK_MS, to * TICK_MS, { ...common, attributes })];
  };
  return runToEnd(listTraces(requests.map(spansOf)));
}
