/** Tests what F12 opens and says: the order of its sources, the files that it skips, and its limits. */
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { Host } from '../../../src/host/host';
import type { LiveProblem } from '../../../src/host/live/live-problems';
import { createWarnedLines } from '../../../src/host/live/warnings/warned-lines';
import { setWarnedLines } from '../../../src/host/recording/followed-lines';
import { goToSource } from '../../../src/host/recording/go-to-source';
import { applicationFrame } from '../../../src/host/recording/source-search/application-frame';
import { openViews } from '../../../src/host/view/views';
import type { View } from '../../../src/host/view/views';
import { explainedOf } from '../../../src/trace/span-report/explained';
import { open } from '../../formats/drawn';
import { receivedDiagram } from '../../receiver/diagram';
import { batchOf } from '../../receiver/requests';
import { servedRequest, traceIdOf } from '../../span-analysis/lists/traffic';
import { editor } from './fake-editor';

vi.mock('vscode', async () => (await import('./fake-editor')).vscode);

beforeEach(() => void Object.assign(editor, { shown: [], isCancelled: false, choice: -1 }));

const HANDLER = `app.get('/orders', list)`;
const QUERY = `query('SELECT [a](b)')`;

/** Presses F12 on a query inside `GET /orders`. */
async function shownFor(files: Readonly<Record<string, string>>, tags: object = {}): Promise<readonly string[]> {
  editor.files = new Map(Object.entries(files));
  const common = { traceId: 'a'.repeat(32), timestamp: 1.8e15, duration: 9, localEndpoint: { serviceName: 'shop' } };
  const spans = [
    { ...common, id: '1'.repeat(16), kind: 'SERVER', name: 'GET /orders' },
    {
      ...common,
      id: '2'.repeat(16),
      parentId: '1'.repeat(16),
      kind: 'CLIENT',
      tags: { 'db.statement': 'SELECT [a](b)', ...tags },
    },
  ];
  const { trace } = open(JSON.stringify(spans));
  await goToSource(
    {} as Host,
    { feed: { run: { trace, info: {} } } } as View,
    explainedOf(trace)!.explanation.spans.firstEvent[1],
  );
  return editor.shown;
}

test('opens a recorded location without a search', async () => {
  expect(await shownFor({ 'a.js': QUERY, 'db.js': '' }, { 'code.file.path': '/srv/db.js' })).toEqual(['opened db.js']);
});

test.each([
  ['its error', 'no stock', 'take', 10, 14],
  ['its throw', 'no milk', 'take', 10, 14],
  ['another error', 'no user', 'find', 10, 10],
  ['another line', 'no stock', 'take', 12, 12],
])(
  'follows the moved warning only from the trace and the line of that error: %s',
  async (_, message, name, line, opened) => {
    editor.files = new Map([['stock.js', '']]);
    const diagram = receivedDiagram();
    const thrown = (text: string, at: number, where = name) => ({
      error: { message: text, at: [`${where} (/app/stock.js:${at}:1)`] },
    });
    diagram.take(batchOf(servedRequest(0, thrown('no stock', 10, 'take'))));
    await diagram.next(traceIdOf(0));
    const { problem, last } = diagram.feed.receivedProblems.problems[0]!;
    const saved = Array.from({ length: 12 }, (_, n) => `line ${n}`).join('\n');
    const warned = createWarnedLines({
      savedText: async () => saved,
      latestText: async () => `a\nb\nc\nd\n${saved}`,
      show() {},
    });
    const { uri } = (await applicationFrame(problem.recorded!))!;
    const places = [{ uri, line: 10, last, verdict: { kind: 'no-edit' } }];
    await warned.setProblems([{ problem, places } as unknown as LiveProblem]);
    setWarnedLines(warned);
    onTestFinished(() => setWarnedLines(undefined));
    diagram.take(batchOf(servedRequest(1, thrown(message, line))));
    const run = await diagram.next(traceIdOf(1));
    const { spans, findings } = explainedOf(run.trace)!.explanation;
    await goToSource({} as Host, { feed: { run } } as View, spans.firstEvent[findings[0]!.spans[0]!]);
    expect([editor.shown, editor.line]).toEqual([['opened stock.js'], opened]);
  },
);

test('opens the error of a server from each event of its failed call', async () => {
  editor.files = new Map([['pay.js', '']]);
  const span = (id: number, kind: string, serviceName: string, tags: object = {}): object => ({
    traceId: 'a'.repeat(32),
    id: String(id).repeat(16),
    ...(id > 1 && { parentId: String(id - 1).repeat(16) }),
    kind,
    name: 'POST /charge',
    timestamp: 1.8e15 + id,
    duration: 20 - 2 * id,
    localEndpoint: { serviceName },
    tags: { error: 'declined', ...tags },
  });
  const stack = { 'error.stack': 'Error: declined\n    at pay (/app/pay.js:12:3)' };
  const { trace } = open(
    JSON.stringify([span(1, 'SERVER', 'shop'), span(2, 'CLIENT', 'shop'), span(3, 'SERVER', 'pay', stack)]),
  );
  const { firstEvent, lastEvent } = explainedOf(trace)!.explanation.spans;
  for (const event of [firstEvent[1], firstEvent[2], lastEvent[2], lastEvent[1]])
    await goToSource({} as Host, { feed: { run: { trace, info: {} } } } as View, event);
  expect(editor.shown).toEqual(Array(4).fill('opened pay.js'));
});

/** Presses F12 on a span of the service “shop”, in a workspace with these files. */
function shownAmong(files: string, tags: object): Promise<readonly string[]> {
  return shownFor(Object.fromEntries(files.split(' ').map((file) => [file, ''])), tags);
}
const atPath = (path: string): object[] => [
  { 'code.file.path': path },
  { 'error.stack': `Error\n    at f (${path}:3:1)` },
];

test.each([
  ['/app/src/db.js', 'src/db.js lib/db.js', 'src/db.js'],
  ['C:\\srv\\src\\db.js', 'src/db.js lib/db.js', 'src/db.js'],
  ['/app/src/db.js', 'backend/package.json backend/src/db.js tools/src/db.js', 'backend/src/db.js'],
  ['/app/db.py', 'a/b/requirements.txt a/b/db.py', 'a/b/db.py'],
  ['/app/Db.cs', 'Api/Api.csproj Api/Db.cs', 'Api/Db.cs'],
  ['/app/app.js', 'orders/package.json orders/app.js shop-api/package.json shop-api/app.js', 'shop-api/app.js'],
  ['/srv/shop/app.js', 'services/shop/package.json services/shop/app.js', 'services/shop/app.js'],
  ['/srv/shop/backend/app.js', 'backend/package.json backend/app.js', 'backend/app.js'],
  ['/app/lib/db.js', 'db.js lib/db.js', 'lib/db.js'],
  ['/usr/lib/site-packages/shop/db.py', 'src/shop/db.py db.py', 'src/shop/db.py'],
  ['/app/routes/[id].js', 'routes/[id].js routes/aidb.js', 'routes/[id].js'],
])('opens %s among %s', async (path, files, opened) => {
  for (const tags of atPath(path)) {
    editor.shown = [];
    expect(await shownAmong(files, tags)).toEqual([`opened ${opened}`]);
  }
});

test.each([
  ['/srv/billing/dist/app.js', 'services/orders/app.js'],
  ['/srv/shop/dist/app.js', 'services/orders/app.js services/orders/package.json'],
  ['/srv/shop/src/app.js', 'orders/src/app.js orders/package.json'],
  ['/app/app.js', 'orders/app.js orders/package.json shop/package.json'],
  ['/app/dist/app.js', 'src/app.js package.json'],
])('only offers the file for %s in %s', async (path, files) => {
  for (const tags of atPath(path)) {
    editor.shown = [];
    expect(await shownAmong(files, tags)).toEqual([
      `No file matches ${path}: ${files.split(' ')[0]} $(search) Search for the code of this span`,
    ]);
  }
});

test('searches if a stack has only frames of libraries, although a file has the name of one', async () => {
  const [, inStack] = atPath('/app/node_modules/pg/lib/client.js');
  expect((await shownFor({ 'lib/client.js': '', 'db.js': QUERY }, inStack))[0]).toBe('opened db.js');
});

test('opens an offered file, or searches, as the user chooses', async () => {
  const shownAfter = async (choice: number): Promise<unknown> => {
    Object.assign(editor, { shown: [], choice });
    return (await shownFor({ 'orders/app.js': '', 'db.js': QUERY }, { 'code.file.path': '/srv/app.js' }))[1];
  };
  expect([await shownAfter(0), await shownAfter(1)]).toEqual(['opened orders/app.js', 'opened db.js']);
});

test('lists the matching files if the name of the service does not decide', async () => {
  expect(await shownAmong('a/go.mod a/main.go b/go.mod b/main.go c/main.go', atPath('/app/main.go')[0]!)).toEqual([
    'Several files match /app/main.go: a/main.go b/main.go',
  ]);
});

test.each([
  [
    'Error\n    at a (/app/node_modules/pg/index.js:1:1)\n    at b (/opt/agent/wrap.js:1:1)\n    at c (/app/src/db.js:1:1)',
    'index.js tools/wrap.js src/db.js',
    'src/db.js',
  ],
  [
    'E\n\tat com.zaxxer.Pool.get(Pool.java:1)\n\tat org.apache.shop.Db.get(Db.java:1)\n\tat com.acme.App.run(App.java:1)',
    'src/com/acme/Pool.java src/org/apache/shop/Db.java src/com/acme/App.java',
    'src/org/apache/shop/Db.java',
  ],
  [
    'Traceback (most recent call last):\n  File "/app/app.py", line 1\n  File "/app/db.py", line 2',
    'app.py db.py',
    'db.py',
  ],
])('opens the innermost frame that the workspace has: %#', async (stack, files, opened) => {
  expect(await shownAmong(files, { 'error.stack': stack })).toEqual([`opened ${opened}`]);
});

test.each([undefined, { run: 1, event: 0 }])('waits for a step of the new trace, after the step %j', async (step) => {
  const span = { traceId: '1'.repeat(32), id: '1'.repeat(16), name: 'a', timestamp: 1, duration: 1 };
  const { trace } = open(JSON.stringify([{ ...span, tags: { 'code.file.path': '/srv/db.js' } }]));
  editor.files = new Map([['db.js', '']]);
  const host = { views: openViews() } as Host;
  const view = { feed: { run: { trace, number: 2, info: {} } }, step } as View;
  const pressed = goToSource(host, view);
  await new Promise(setImmediate);
  expect(editor.shown).toEqual([]);
  view.step = { run: 2, event: 0 };
  host.views.changed.fire(view);
  await pressed;
  expect(editor.shown).toEqual(['opened db.js']);
});

test('searches if the workspace lacks the recorded file, and says what did not match', async () => {
  expect(await shownFor({ 'a.js': HANDLER }, { 'code.file.path': '/srv/db.js' })).toEqual([
    'opened a.js',
    'The statement was not found in shop. Text match for the route “GET /orders”.',
  ]);
});

test('lists several matches, without ignored files and files that are no source code', async () => {
  const files = { 'b.py': QUERY, 'a.js': `\n${QUERY}`, 'dist/a.js': QUERY, 'a.log': QUERY, '.gitignore': 'dist/' };
  expect(await shownFor(files)).toEqual(['Text matches for the statement “SELECT [a](b)”: a.js:2 b.py:1']);
});

test('names what it searched for, and the files that were too large', async () => {
  expect(await shownFor({ 'a.js': '', 'bundle.js': QUERY.padEnd(2_000_000) })).toEqual([
    'The trace records no source location here. No match for the statement “SELECT [a] (b)” or the route “GET /orders” ' +
      'in 1 source file. The search skipped 1 file over 1 MB.',
  ]);
});

test('searches the service first, and says that it reached the limit of files', { tags: 'slow' }, async () => {
  const others = Object.fromEntries(Array.from({ length: 20_000 }, (_, n) => [`a/${n}.js`, '']));
  expect(await shownFor({ ...others, 'shop/db.js': QUERY })).toEqual([
    'opened shop/db.js',
    expect.stringContaining('The search stopped at its limit, after 20,000 files.'),
  ]);
});

test('shows nothing if the user cancels', async () => {
  editor.isCancelled = true;
  expect(await shownFor({ 'a.js': QUERY })).toEqual([]);
});
