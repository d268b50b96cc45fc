/** Tests how the problems of received traces follow an edit, a retry and a dismissal. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createLiveProblems } from '../../../src/host/live/live-problems';
import type { LiveProblems } from '../../../src/host/live/live-problems';
import { occurrenceRow, problemRow } from '../../../src/host/live/received-rows';
import { rootsOf } from '../../../src/host/live/received-tree';
import { receivedDiagram } from '../../receiver/diagram';
import type { Diagram } from '../../receiver/diagram';
import { batchOf } from '../../receiver/requests';
import { servedRequest, startMsOf, times } from '../../span-analysis/lists/traffic';
import type { Served } from '../../span-analysis/lists/traffic';
import { fakeSources } from './fake-sources';
import type { FakeSources } from './fake-sources';

/** A request, or the path of an edited file. */
type Step = Served | string;

const thrown = (line: string, frame = 'take (/app/stock.js:10:1)'): Served => ({
  line,
  error: { type: 'Error', message: 'no stock', at: [frame, 'route (/app/routes.js:3:1)'] },
});
const FAILED = thrown('GET /a?p=1');
const RETRY: Served = { line: 'GET /a?p=1' };
const ELSEWHERE = thrown('GET /b', 'reserve (/app/stock.js:30:1)');
const LOWER = thrown('GET /b', 'take (/app/stock.js:12:1)');
const LOOP: Served = { ...RETRY, calls: times(12, { sql: 'SELECT * FROM users WHERE id = 1' }) };

let diagram: Diagram;
let problems: LiveProblems;
let sources: FakeSources;
let count: number;

beforeEach(() => {
  vi.useFakeTimers();
  [diagram, sources, count] = [receivedDiagram(), fakeSources(), 0];
  problems = createLiveProblems(diagram.feed, sources, (error) => expect.unreachable(String(error)));
});
afterEach(() => void vi.useRealTimers());

async function statesAfter(...steps: readonly Step[]): Promise<string[]> {
  for (const step of steps)
    if (typeof step === 'string') sources.edit(startMsOf(count++));
    else diagram.take(batchOf(servedRequest(count++, step)));
  await vi.runAllTimersAsync();
  return problems.all.map(({ state }) => state);
}

test.each<[string, Step[], string]>([
  ['an edit of its file and a retry', [FAILED, '/app/stock.js', RETRY], 'passed'],
  ['an edit of a caller’s file', [FAILED, '/app/routes.js', RETRY], 'passed'],
  ['a further edit', [FAILED, '/app/stock.js', RETRY, '/app/stock.js'], 'passed'],
  ['a retry alone', [FAILED, RETRY], 'open'],
  ['an edit after the retry', [FAILED, RETRY, '/app/stock.js'], 'open'],
  ['an edit of another file', [FAILED, '/app/users.js', RETRY], 'passed'],
  ['a request with another URL', [FAILED, '/app/stock.js', { line: 'GET /a?p=2' }], 'open'],
  ['a recurrence', [FAILED, '/app/stock.js', RETRY, FAILED], 'open'],
  ['a retry for one of two places', [FAILED, ELSEWHERE, '/app/stock.js', RETRY], 'open'],
  ['a retry for each place', [FAILED, ELSEWHERE, '/app/stock.js', RETRY, { line: 'GET /b' }], 'passed'],
  ['a fix of a moved line', [FAILED, { ...LOWER, pid: 2 }, '/app/stock.js', RETRY], 'passed'],
  ['a retry for one of two lines of a function', [FAILED, LOWER, '/app/stock.js', RETRY], 'open'],
  ['a fix without a stack', [{ ...RETRY, error: { message: 'no stock' } }, '/app/stock.js', RETRY], 'open'],
  ['any edit, for a loop', [LOOP, '/app/users.js', RETRY], 'passed'],
  ['no edit, for a loop', [LOOP, RETRY], 'open'],
  ['any edit, for a slow request', [...times(5, RETRY), { ...RETRY, ownMs: 900 }, '/app/stock.js', RETRY], 'open'],
])('after %s, a problem is listed as expected', async (_, steps, state) => {
  expect(await statesAfter(...steps)).toEqual([state]);
});

test.each([
  ['POST', true],
  ['GET', false],
])('after a %s has passed, its place is a hint: %s', async (method, isHint) => {
  await statesAfter(thrown(`${method} /a`), '/app/stock.js', { line: `${method} /a` });
  expect(problems.all).toMatchObject([{ state: 'passed', places: [{ line: 10, isHint }] }]);
});

test('an edit counts although the watcher has missed it', async () => {
  await statesAfter(FAILED);
  sources.editUnwatched('/app/stock.js', startMsOf(count++));
  expect(await statesAfter(RETRY)).toEqual(['passed']);
});

test('a request that waited at a breakpoint is not slow', async () => {
  const slow: Served = { ...RETRY, ownMs: 900 };
  await statesAfter(...times(5, RETRY));
  diagram.feed.pause('session', startMsOf(count) + 5);
  diagram.feed.resume('session', startMsOf(count) + 890);
  expect([await statesAfter(slow), await statesAfter(slow)]).toEqual([[], ['open']]);
});

test('a dismissed problem returns when it recurs', async () => {
  await statesAfter(FAILED);
  problems.dismiss(problems.all[0]!.problem.key);
  expect([await statesAfter(RETRY), await statesAfter(FAILED)]).toEqual([[], ['open']]);
});

test('a new error does not wait for the next snapshot', async () => {
  await statesAfter(RETRY);
  diagram.take(batchOf(servedRequest(count, FAILED)));
  await vi.advanceTimersToNextTimerAsync();
  expect([problems.all.length, diagram.feed.traces]).toEqual([1, 1]);
});

test('the tree has the open problems, newest first, and then its folders', async () => {
  const other: Served = {
    line: 'GET /api/articles?favorited=ghost9',
    error: { message: 'no fan', at: ['/app/fans.js:4:1'] },
  };
  await statesAfter(FAILED, '/app/stock.js', RETRY, other, { ...LOOP, line: 'GET /list' }, { status: 401 });
  const outline = rootsOf(diagram.feed, problems.all).map((node) => {
    const texts = ('folder' in node ? node.problems : 'problem' in node ? [node] : []).map(problemRow);
    return [...('folder' in node ? [node.folder] : []), ...texts.map((row) => `${row.label} | ${row.description}`)];
  });
  expect(outline).toEqual([
    ['N+1 calls: SELECT users | GET /list'],
    ['no fan | fans.js:4'],
    ['passed', 'no stock | 1 ok'],
    ['client', 'status 401 | GET /a'],
    [],
  ]);
  expect(occurrenceRow(problems.all[1]!.last).label).toBe('…?favorited=ghost9');
});
