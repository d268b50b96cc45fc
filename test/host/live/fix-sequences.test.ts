/** Plays sequences of failures, edits, restarts and requests. No unfixed bug passes, and an open problem says why. */
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { createLiveProblems } from '../../../src/host/live/live-problems';
import { problemRow } from '../../../src/host/live/received-rows';
import { receivedDiagram } from '../../receiver/diagram';
import { batchOf } from '../../receiver/requests';
import { startMsOf, times, traceIdOf } from '../../span-analysis/lists/traffic';
import { fakeSources } from './fake-sources';

type Fields = Readonly<Record<string, string | number>>;

interface Work {
  readonly name: string;
  readonly kind?: keyof typeof KINDS;
  /** Default: that of the parent. */
  readonly service?: string;
  readonly attributes?: Fields;
  /** The message of an error, and its frame. */
  readonly throws?: readonly [message: string, frame?: string];
  readonly inner?: readonly Work[];
}

/** A request whose consumer's spans are held back arrives completely at the next `flush`. */
type Step =
  | Work
  | 'edit'
  | 'edit helper'
  | 'restart'
  | 'flush'
  | { readonly held: Work }
  | { readonly logsError: Work };

const KINDS = { internal: 1, server: 2, client: 3, producer: 4, consumer: 5 };
const keyValues = (fields: Fields): object[] =>
  Object.entries(fields).map(([key, value]) => ({
    key,
    value: typeof value === 'number' ? { intValue: value } : { stringValue: value },
  }));
const exceptionOf = (message: string, frame = 'take (/app/stock.js:10:1)'): object[] =>
  keyValues({
    'exception.type': 'Error',
    'exception.message': message,
    'exception.stacktrace': `Error: ${message}\n    at ${frame}`,
  });

function createSession(records = 10_000) {
  const { feed, take } = receivedDiagram({ records, bytes: 1e8 });
  const sources = fakeSources();
  const problems = createLiveProblems(feed, sources, (error) => expect.unreachable(String(error)));
  let [second, pid] = [0, 1];
  const held: object[] = [];
  const resourceOf = (service: string): object => ({
    attributes: keyValues({ 'service.name': service, 'process.pid': pid }),
  });

  function send(root: Work, heldService?: string): void {
    let [ids, clock] = [0, 0];
    const now = (): string => `${startMsOf(second) + clock++}000000`;
    function record(
      { name, kind = 'internal', attributes = {}, throws, inner = [], ...work }: Work,
      outer: string,
      parent = '',
    ): void {
      const [spanId, start, service] = [String(++ids).padStart(16, '0'), now(), work.service ?? outer];
      for (const each of inner) record(each, service, spanId);
      const span = {
        traceId: traceIdOf(second),
        spanId,
        parentSpanId: parent,
        name,
        kind: KINDS[kind],
        startTimeUnixNano: start,
        endTimeUnixNano: now(),
        attributes: keyValues(attributes),
        ...(throws && {
          status: { code: 2, message: throws[0] },
          events: [{ name: 'exception', attributes: exceptionOf(...throws) }],
        }),
      };
      const batch = { resourceSpans: [{ resource: resourceOf(service), scopeSpans: [{ spans: [span] }] }] };
      if (service === heldService) held.push(batch);
      else take(batchOf(batch));
    }
    record(root, 'web');
  }

  function logError(): void {
    const ids = { traceId: traceIdOf(second), spanId: '1'.padStart(16, '0') };
    const record = {
      ...ids,
      timeUnixNano: `${startMsOf(second)}000000`,
      severityText: 'ERROR',
      attributes: exceptionOf('no stock'),
    };
    held.push({ resourceLogs: [{ resource: resourceOf('web'), scopeLogs: [{ logRecords: [record] }] }] });
  }

  function run(step: Step): void {
    second++;
    if (step === 'edit') sources.edit(startMsOf(second));
    else if (step === 'edit helper') sources.edit(startMsOf(second), '/app/helper.js');
    else if (step === 'restart') pid++;
    else if (step === 'flush')
      for (const each of held.splice(0)) take(batchOf(each, 'resourceLogs' in each ? 'logs' : 'traces'));
    else if ('held' in step) send(step.held, 'mailer');
    else if ('logsError' in step) {
      send(step.logsError);
      logError();
    } else send(step);
  }

  return {
    problems,
    /** Returns the verdicts of the problems two seconds after the steps. */
    async after(...steps: readonly Step[]): Promise<string> {
      steps.forEach(run);
      await vi.advanceTimersByTimeAsync(2000);
      return problems.all.map(({ verdict }) => verdict.kind).join();
    },
  };
}

function served(line: string, status: number, more: Partial<Work> = {}): Work {
  const [method = '', path = ''] = line.split(' ');
  const http = { 'http.request.method': method, 'url.path': path, 'http.response.status_code': status };
  return { name: line, kind: 'server', ...more, attributes: { ...http, ...more.attributes } };
}
const failing = (line: string, ...throws: NonNullable<Work['throws']>): Work => served(line, 500, { throws });
const [BAD, OK] = [failing('GET /a', 'no stock'), served('GET /a', 200)];
const [BAD_B, OK_B] = [failing('GET /b', 'no stock', 'reserve (/app/stores.js:3:1)'), served('GET /b', 200)];
const FIX = ['edit', 'restart'] as const;

const order = (...consumers: Work[]): Work =>
  served('POST /orders', 201, {
    inner:
      consumers.length === 0
        ? [{ name: 'publish mail', kind: 'producer' }]
        : consumers.map((each) => ({ name: 'publish mail', kind: 'producer', inner: [each] })),
  });
const consumer = (more: Partial<Work> = {}): Work => ({
  name: 'process mail',
  kind: 'consumer',
  service: 'mailer',
  ...more,
});
const POISON = consumer({ throws: ['no address'], inner: [{ name: 'send', throws: ['no address'] }] });
const MAILED = consumer({ inner: [{ name: 'send' }] });

const query = (sql: string, message?: string): Work => ({
  name: 'query',
  kind: 'client',
  attributes: { 'db.system': 'postgresql', 'db.statement': sql },
  ...(message !== undefined && { throws: [message] }),
});
const querying = (...inner: Work[]): Work => served('GET /a', inner.at(-1)?.throws ? 500 : 200, { inner });
const TYPO = query('SELECT nme FROM users', 'no such column');
const LOOP = consumer({ inner: times(12, query('SELECT * FROM users WHERE id = 1')) });

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test.each<[string, Step[], string]>([
  ['a failure', [BAD], 'no-edit'],
  ['an edit before the failure', ['edit', BAD, OK], 'succeeded-before'],
  ['an edit', [BAD, ...FIX], 'not-repeated'],
  ['a fix', [BAD, ...FIX, OK], 'passed'],
  ['a fix that the process reloads', [BAD, 'edit', OK], 'passed'],
  ['an edit of another file that cannot have run', [BAD, 'edit helper', OK], 'no-restart'],
  ['that edit in a later process', [BAD, 'restart', OK_B, 'edit helper', OK], 'no-restart'],
  ['a fix in a helper', [BAD, 'edit helper', 'restart', OK], 'passed'],
  ['that fix and further work', [BAD, 'edit helper', 'restart', OK_B, 'edit helper', OK], 'passed'],
  ['a fix for one of two messages', [failing('GET /b', 'no stock of tea'), BAD, ...FIX, OK], 'not-repeated'],
  ['a fix for both messages', [failing('GET /b', 'no stock of tea'), BAD, ...FIX, OK, OK_B], 'passed'],
  ['a fix for one of two URLs with one message', [failing('GET /b', 'no stock'), BAD, ...FIX, OK], 'passed'],
  ['a fix and further work', [BAD, ...FIX, OK, ...FIX, OK], 'passed'],
  ['a refusal', [BAD, ...FIX, served('GET /a', 401)], 'not-repeated'],
  ['a refusal before the fix', [served('GET /a', 401), BAD, ...FIX, OK], 'passed'],
  ['a failure of the old process', [BAD, 'edit', BAD, 'restart', OK], 'passed'],
  ['that of a process that had served another route', [BAD, ...FIX, OK_B, 'edit', BAD, 'restart', OK], 'passed'],
  ['that failure without a restart', [BAD, 'edit', BAD, OK], 'same-process'],
  ['an edit that fixes nothing', [BAD, ...FIX, BAD], 'recurred'],
  ['that edit, and a success by chance', [BAD, ...FIX, BAD, 'restart', OK], 'no-further-edit'],
  ['that edit, and a fix', [BAD, ...FIX, BAD, ...FIX, OK], 'passed'],
  ['a success before the failure', [OK, BAD, ...FIX, OK], 'succeeded-before'],
  ['a success before the edit', [BAD, OK, ...FIX, OK], 'succeeded-before'],
  ['a recurrence and another edit', [BAD, ...FIX, OK, BAD, ...FIX, OK], 'succeeded-before'],
  ['a success by chance for another URL', [BAD, OK, failing('GET /b', 'no stock'), ...FIX, OK_B], 'succeeded-before'],
  ['a fix for each of two URLs', [BAD, ...FIX, OK, failing('GET /b', 'no stock'), ...FIX, OK_B], 'passed'],
  ['only the URL that had passed', [BAD, ...FIX, OK, failing('GET /b', 'no stock'), ...FIX, OK], 'not-repeated'],
  ['a fix of one of two places', [BAD, BAD_B, ...FIX, OK, BAD_B], 'recurred'],
  ['a fix of one place after the other', [BAD, BAD_B, ...FIX, OK, BAD_B, ...FIX, OK_B], 'passed'],
  [
    'a fix of one of two errors in a function',
    [BAD, failing('GET /b', 'no user', 'take (/app/stock.js:14:1)'), ...FIX, OK],
    'not-repeated',
  ],
  [
    'a second place outside the workspace',
    [BAD, failing('GET /b', 'no stock', '/app/node_modules/x/a.js:1:1'), ...FIX, OK],
    'not-repeated',
  ],
  ['an error of a library', [failing('GET /a', 'no stock', '/app/node_modules/x/a.js:1:1'), ...FIX, OK], 'no-place'],
  [
    'a deadlock',
    [querying(query('UPDATE stock SET n = 1', 'deadlock detected')), ...FIX, querying(query('UPDATE stock SET n = 1'))],
    'timing',
  ],
  [
    'a fix of what an error handler reported',
    [served('GET /a', 500, { inner: [{ ...POISON.inner![0]!, name: 'onError' }] }), ...FIX, OK],
    'passed',
  ],
  ['a consumer that no longer starts', [order(POISON), ...FIX, order(), order()], 'not-repeated'],
  ['that consumer’s repair', [order(POISON), ...FIX, order(), ...FIX, order(MAILED)], 'passed'],
  ['a consumer that skips the operation', [order(POISON), ...FIX, order(consumer())], 'not-repeated'],
  ['a consumer that had succeeded', [order(MAILED), order(POISON), ...FIX, order(MAILED)], 'succeeded-before'],
  ['only the good one of two messages', [order(MAILED, POISON), ...FIX, order(MAILED)], 'not-repeated'],
  ['both messages', [order(MAILED, POISON), ...FIX, order(MAILED, MAILED)], 'passed'],
  ['a loop in a consumer that no longer starts', [order(LOOP), ...FIX, order()], 'not-repeated'],
  ['a fix of that loop', [order(LOOP), ...FIX, order(MAILED)], 'passed'],
  ['a corrected statement', [querying(TYPO), ...FIX, querying(query('SELECT name FROM users'))], 'passed'],
  ['a cache hit', [querying(TYPO), ...FIX, OK], 'not-repeated'],
  [
    'only the statement before it',
    [querying(query('SELECT id FROM users'), TYPO), ...FIX, querying(query('SELECT id FROM users'))],
    'not-repeated',
  ],
])('after %s, the verdict is right', async (_, steps, verdict) => {
  expect(await createSession().after(...steps)).toBe(verdict);
});

describe.each<[string, (name: string, throws?: Work['throws']) => Partial<Work>]>([
  ['its span', (name, throws) => ({ inner: [{ name: `query ${name}`, ...(throws && { throws }) }] })],
  [
    'a resolver that both have',
    (name, throws) => ({
      inner: [{ name: `query ${name}`, inner: [{ name: 'resolve user', ...(throws && { throws }) }] }],
    }),
  ],
  ['the request', (name, throws) => ({ attributes: { 'graphql.operation.name': name }, ...(throws && { throws }) })],
])('a GraphQL operation that fails in %s', (_, workOf) => {
  const posted = (name: string, throws?: Work['throws']): Work => served('POST /graphql', 200, workOf(name, throws));

  test('passes only with its own success', async () => {
    const { after } = createSession();
    expect(await after(posted('GetMe'), posted('GetOrder', ['no order']), ...FIX, posted('GetMe'))).toBe(
      'not-repeated',
    );
    expect(await after(posted('GetOrder'))).toBe('passed');
  });
});

test.each([
  [POISON, 'recurred'],
  [MAILED, 'passed'],
])('a request decides nothing until its consumer’s spans arrive: %#', async (work, verdict) => {
  const { after } = createSession();
  expect([await after(order(POISON), ...FIX, { held: order(work) }), await after('flush')]).toEqual([
    'not-repeated',
    verdict,
  ]);
});

test.each<[Step, string]>([
  [{ logsError: OK }, 'recurred'],
  [OK, 'passed'],
])('an error that is only logged waits for the log records of a success: %#', async (step, verdict) => {
  const { after } = createSession();
  expect(await after({ logsError: OK }, 'flush', ...FIX, step)).toBe('awaits-logs');
  await after('flush');
  await vi.advanceTimersByTimeAsync(6000);
  expect(await after()).toBe(verdict);
});

test('each place passes by itself, and the row says why the other is open', async () => {
  const { after, problems } = createSession();
  await after(BAD, BAD_B, ...FIX, OK);
  const { description, tooltip } = problemRow(problems.all[0]!);
  expect(description).toBe('stores.js:3');
  expect(tooltip).toContain('stores.js:3: GET /b has not succeeded since the edit and the last failure.');
  expect(tooltip).toContain('stock.js:10: Passed after an edit.');
});

test('a row whose successes prove nothing shows their count', async () => {
  const { after, problems } = createSession();
  await after(OK, BAD, ...FIX, OK, OK);
  expect(problemRow(problems.all[0]!).description).toBe('stock.js:10 · 2 ok since');
});

test('one throw has one row and one place, which a dismissal hides until it recurs', async () => {
  const { after, problems } = createSession();
  await after(failing('GET /a', 'no profile for anna'), failing('GET /b', 'no profile for bob'));
  expect(problems.all.map((each) => problemRow(each).description)).toEqual(['stock.js:10 · 2 messages']);
  problems.dismiss(problems.all[0]!.problem.key);
  expect([await after(OK), await after(failing('GET /c', 'no profile for cy'))]).toEqual(['', 'succeeded-before']);
});

describe('in a buffer that drops traces', () => {
  const TRAFFIC = times(40, served('GET /other', 200));
  const named = (n: number): Work => failing(`GET /u${n}`, `no profile for ${'x'.repeat(n + 1)}`);
  const atLine = (n: number): Work => failing(`GET /u${n}`, 'no stock', `f${n} (/app/stock.js:${n + 1}:1)`);
  const numbers = (length: number): number[] => Array.from({ length }, (_, n) => n);
  const successes = (length: number): Work[] => numbers(length).map((n) => served(`GET /u${n}`, 200));

  test.each<[string, Step[], string]>([
    ['a success before the failure still counts', [OK, ...TRAFFIC, BAD, ...FIX, OK], 'dropped'],
    ['a success before the edit still counts', [BAD, OK, ...TRAFFIC, ...FIX, OK], 'succeeded-before'],
    ['a problem stays passed', [BAD, ...FIX, OK, ...TRAFFIC], 'passed'],
    [
      'the failures of a consumer are no successes',
      [...times(12, order(POISON)), ...TRAFFIC, ...FIX, order(MAILED)],
      'passed',
    ],
    [
      'a place is not forgotten',
      [BAD, BAD_B, ...numbers(40).map((n) => failing(`GET /u${n}`, 'no stock')), ...FIX, OK],
      'not-repeated',
    ],
    [
      'a problem with too many places stays',
      [...numbers(41).map(atLine), ...FIX, ...successes(41).slice(1)],
      'too-many-places',
    ],
  ])('%s', async (_, steps, verdict) => expect(await createSession(24).after(...steps)).toBe(verdict));

  test('one throw keeps its count', async () => {
    const { after, problems } = createSession(24);
    await after(...numbers(60).map(named));
    expect(problems.all.map(({ count }) => count)).toEqual([60]);
  });
});

test(
  'in any sequence, a place passes only if its fix has run, and it passes after a fix, a restart and a request',
  { tags: 'slow' },
  async () => {
    const action = fc.constantFrom('request a', 'request b', 'fix a', 'fix b', 'edit', 'restart');
    await fc.assert(
      fc.asyncProperty(fc.array(action, { maxLength: 12, size: 'max' }), async (actions) => {
        const { after, problems } = createSession();
        const requests = { a: [BAD, OK], b: [BAD_B, OK_B] } as const;
        const [saved, confirmed] = [new Set<string>(), new Set<string>()];
        let running = new Set<string>();
        const ending = ['fix a', 'fix b', 'restart', 'request a', 'request b'];
        for (const each of ['request a', 'request b', ...actions, ...ending]) {
          const [verb, bug] = each.split(' ') as [string, 'a' | 'b'];
          if (verb === 'fix') saved.add(bug);
          if (verb === 'restart') running = new Set(saved);
          if (verb === 'request' && running.has(bug)) confirmed.add(bug);
          await after(
            verb === 'request' ? requests[bug][running.has(bug) ? 1 : 0] : verb === 'restart' ? verb : 'edit',
          );
          for (const { path, verdict } of problems.all[0]!.places)
            if (verdict.kind === 'passed') expect(confirmed).toContain(path === '/app/stock.js' ? 'a' : 'b');
        }
        // The spans cannot tell whether an idle process started before an edit.
        const mayBeAmbiguous = /restart(?:,(?:edit|fix .))+,request/.test(actions.join());
        if (!mayBeAmbiguous) expect(problems.all[0]!.state).toBe('passed');
      }),
      { numRuns: 25 },
    );
  },
);
