/**
 * Tests that F12, the link of a finding and a copied report name one line. The stacks are those of real runtimes
 * (test/fixtures/stacks), and each workspace has decoys with the names of their files.
 */
import { gunzipSync } from 'node:zlib';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import type { Host } from '../../../src/host/host';
import { goToSource, spanSourceOf } from '../../../src/host/recording/go-to-source';
import { findingPlaces } from '../../../src/host/recording/source-search/finding-places';
import type { View } from '../../../src/host/view/views';
import { sharedCopy } from '../../../src/sharing/shared-copy';
import { sharedExplanationOf } from '../../../src/trace/shared-trace';
import { reportMarkdown } from '../../../src/trace/span-report/report';
import type { Trace } from '../../../src/trace/trace';
import { root } from '../../bundled';
import { open } from '../../formats/drawn';
import { editor } from './fake-editor';
import { explainedOf } from '../../../src/trace/span-report/explained';

vi.mock('vscode', async () => (await import('./fake-editor')).vscode);

type Files = Readonly<Record<string, string>>;
interface TestSpan {
  readonly service?: string;
  readonly failed?: boolean;
  /** The message and the stack of each exception. */
  readonly thrown?: readonly (readonly [string, string?])[];
  readonly status?: string;
}

const fixture = (path: string): Buffer => readFileSync(join(root, 'test/fixtures', path));
const empty = (paths: string): Files => Object.fromEntries(paths.split(' ').map((path) => [path, '']));
const at = (...frames: string[]): string => ['Error', ...frames.map((frame) => `    at f (${frame}:1)`)].join('\n');

/** Each span is the parent of the next one. */
function traceOf(...chain: readonly TestSpan[]): Trace {
  const idOf = (n: number): string => String(n).padStart(16, '0');
  const pairs = (values: object): object[] =>
    Object.entries(values).map(([key, stringValue]) => ({ key, value: { stringValue } }));
  const resourceSpans = chain.map(({ service = 'shop', failed = true, thrown = [], status }, n) => {
    const span = {
      traceId: 'a'.repeat(32),
      spanId: idOf(n + 1),
      parentSpanId: idOf(n),
      kind: service === (chain[n - 1]?.service ?? (n === 0 ? '' : 'shop')) ? 1 : 2,
      name: `step${n}`,
      startTimeUnixNano: `18000000000${10 + n}000000`,
      endTimeUnixNano: `1800000000089${9 - n}00000`,
      status: failed ? { code: 2, message: status } : {},
      events: thrown.map(([message, stack = ''], k) => ({
        name: 'exception',
        timeUnixNano: `18000000000${80 + k}000000`,
        attributes: pairs({ 'exception.message': message, 'exception.stacktrace': stack }),
      })),
    };
    return { resource: { attributes: pairs({ 'service.name': service }) }, scopeSpans: [{ spans: [span] }] };
  });
  return open(JSON.stringify({ resourceSpans })).trace;
}

const failureWith = (stack: string): Trace => traceOf({ thrown: [['it broke', stack]] });
const shop = (name: string): Trace => open(gunzipSync(fixture(`shops/${name}.otlp.jsonl.gz`)).toString()).trace;

/** Returns the line that F12 opens at the first finding, after checking that its link and its place agree. */
async function placeIn(trace: Trace, files: Files): Promise<string | undefined> {
  Object.assign(editor, { files: new Map(Object.entries(files)), shown: [] });
  const { findings, spans } = explainedOf(trace)!.explanation;
  const span = findings[0]!.spans[0]!;
  await goToSource({} as Host, { feed: { run: { trace, info: {} } } } as View, spans.firstEvent[span]);
  const path = editor.shown.find((text) => text.startsWith('opened '))?.slice('opened '.length);
  const [place] = await findingPlaces(explainedOf(trace)!, findings);
  expect(place).toEqual(path && { path, line: editor.line });
  if (path === undefined) return undefined;
  const link = (await spanSourceOf(trace, span))!;
  expect([link.path.split(/[\\/]/).at(-1), link.line]).toEqual([path.split('/').at(-1), editor.line]);
  return `${path}:${editor.line}`;
}

const real = (name: string) => (): Trace => failureWith(fixture(`stacks/${name}.txt`).toString());
const PHP = { 'src/Service/Checkout.php': '<?php\nnamespace App\\Service;\nclass Checkout { function pay() {} }' };
const PHP_DECOYS = {
  'Client.php': '<?php namespace App;\nclass Client { function charge() {} }',
  'src/Admin/Checkout.php': '<?php\nnamespace App\\Admin;\nclass Checkout { function pay() {} }',
};
const CSHARP_DECOYS = {
  ...empty('legacy/Legacy.csproj'),
  'legacy/Handlers.cs': 'namespace Legacy;',
  'legacy/ShopContext.cs': 'namespace Legacy\n{',
};

describe.each<[string, () => Trace, string, Files, Files]>([
  [
    'Node.js',
    real('node'),
    'src/(orders)/price list.mjs:5',
    empty('main.mjs'),
    empty('Alias.js dist/nodes/toJS.js lib/yaml/dist/nodes/Alias.js main/main.mjs'),
  ],
  ['Python', real('python'), 'shop/rates.py:5', empty('main.py'), empty('decoder.py json/decoder.py scripts/rates.py')],
  [
    'Java',
    real('java'),
    'src/main/java/com/acme/Store.java:5',
    { 'src/main/java/com/acme/Filter.java': 'package com.acme;' },
    { 'Pool.java': 'package com.acme;', 'Integer.java': '', 'src/com/acme/old/Store.java': 'package com.acme.old;' },
  ],
  [
    'Go',
    real('go'),
    'store/store.go:8',
    empty('main.go'),
    empty('builder.go strings/builder.go stack.go old/store.go'),
  ],
  [
    'Go, recovered',
    () => shop('go/exception'),
    'handlers.go:164',
    {},
    empty('span.go panic.go server.go old/handlers.go'),
  ],
  ['.NET', () => shop('dotnet-npgsql/exception'), 'api/ShopContext.cs:18', empty('api/Api.csproj'), CSHARP_DECOYS],
  [
    '.NET, from the parent of a statement',
    () => shop('dotnet-npgsql/failed-commit'),
    'api/Handlers.cs:23',
    empty('api/Api.csproj'),
    CSHARP_DECOYS,
  ],
  ['Ruby', real('ruby'), 'app/services/rates.rb:4', empty('main.rb'), empty('common.rb json/common.rb lib/rates.rb')],
  ['PHP', real('php'), 'src/Service/Checkout.php:5', PHP, PHP_DECOYS],
  ['PHP’s SDK', real('php-sdk'), 'src/Service/Checkout.php:5', PHP, PHP_DECOYS],
  [
    'PHP’s SDK, from a built-in function',
    () => shop('php/failed-transaction'),
    'src/Shop.php:18',
    { 'src/Shop.php': '<?php\nnamespace App;', 'public/index.php': '<?php' },
    { 'old/Shop.php': '<?php\nnamespace Old;' },
  ],
  [
    'Spring, below an unlisted library',
    () => shop('java-micrometer/failed-transaction'),
    'src/main/java/com/example/shop/ShopController.java:35',
    {},
    { 'StatementProxyLogic.java': 'package com.example;', 'ShopController.java': 'package com.example.old;' },
  ],
])('a stack of %s', (_, trace, place, others, decoys) => {
  test('opens the application’s frame', async () => {
    expect(await placeIn(trace(), { ...decoys, [place.split(':')[0]!]: '', ...others })).toBe(place);
  });

  test('opens no decoy if the workspace lacks the application', async () => {
    expect(await placeIn(trace(), decoys)).toBeUndefined();
  });
});

const traceback = (path: string): string => `Traceback (most recent call last):\n  File "${path}", line 3, in f\n`;

test.each<[string, string, Files, string | undefined]>([
  ['an unlisted library', at('/opt/agent/index.js:2', '/app/src/db.js:3'), empty('index.js src/db.js'), 'src/db.js:3'],
  ['a source map of a library', at('/app/src/error/Orm.ts:7', '/app/src/db.ts:3'), empty('src/db.ts'), 'src/db.ts:3'],
  ['a program in the workspace', at('/opt/db.js:2', '/work/a/b.js:3'), empty('db.js a/b.js'), 'a/b.js:3'],
  ['a path that leaves the workspace', at('/work/../etc/a.js:3'), empty('../etc/a.js'), undefined],
  ['a path in the message', `Error: see /app/a.js:1\n${at('/app/b.js:3')}`, empty('a.js b.js'), 'b.js:3'],
  ['Windows', at('C:\\Program Files (x86)\\shop\\src\\db.js:3'), empty('src/db.js'), 'src/db.js:3'],
  [
    'webpack',
    at('webpack-internal:///(rsc)/./app/(shop)/page.tsx:3'),
    empty('app/(shop)/page.tsx'),
    'app/(shop)/page.tsx:3',
  ],
  ['a namesake of a package', traceback('/x/site-packages/redis/client.py'), empty('app/redis/client.py'), undefined],
  ['a Django app “vendor”', traceback('/app/vendor/views.py'), empty('vendor/views.py'), 'vendor/views.py:3'],
  [
    'an error in a handler of another',
    `${traceback('/app/a.py')}\nDuring handling of the above exception, another exception occurred:\n\n${traceback('/app/b.py')}`,
    empty('a.py b.py'),
    'b.py:3',
  ],
  ['a project’s “lib”', traceback('/srv/python-shop/lib/tax.py'), empty('lib/tax.py'), 'lib/tax.py:3'],
  [
    'a supposed library in the workspace',
    '   at Microsoft.Shop.Db.Get() in /work/Db.cs:line 3\n   at Api.Run() in /work/Api.cs:line 9',
    empty('Db.cs Api.cs'),
    'Db.cs:3',
  ],
  [
    'a supposed library in the folder of the project',
    'database/orders.Get()\n\t/app/orders/get.go:3 +0x1d\nmain.run()\n\t/app/main.go:9 +0x1d',
    empty('orders/get.go main.go'),
    'orders/get.go:3',
  ],
  ...['/work', '/app'].flatMap((folder) =>
    ['node_modules/pg/client.js', '.conda/lib/python3.14/json/a.js', 'env/gems/pg-1.5.4/lib/pg.js'].map(
      (file): [string, string, Files, string] => [
        `the installed ${folder}/${file}`,
        at(`${folder}/${file}:2`, `${folder}/db.js:3`),
        empty(`${file} db.js`),
        'db.js:3',
      ],
    ),
  ),
  [
    'more files than one search takes',
    at(...Array.from({ length: 301 }, (_, n) => `/app/file${n}.js:3`)),
    empty('file300.js'),
    'file300.js:3',
  ],
  ['a GOPATH', 'main.run()\n\t/go/src/app/main.go:3 +0x1d', empty('main.go'), 'main.go:3'],
  ['Kotlin without folders', '\tat com.acme.DbKt.get(Db.kt:3)', { 'src/Db.kt': 'package com.acme' }, 'src/Db.kt:3'],
  ['.NET in Russian', '   в Shop.Db.Get() в C:\\src\\Db.cs:строка 3', empty('Db.cs'), 'Db.cs:3'],
  ['Ruby 3.4', "app/db.rb:3:in 'Db#get': no (KeyError)", empty('app/db.rb'), 'app/db.rb:3'],
  ['a helper of a PHP library', '\tat value(helpers.php:3)', { 'app/helpers.php': 'function other() {}' }, undefined],
])('reads a stack with %s', async (_, stack, files, place) => {
  expect(await placeIn(failureWith(stack), files)).toBe(place);
});

describe('among several stacks', () => {
  const files = empty('a.js b.js');
  const [a, b, library] = [at('/app/a.js:3'), at('/app/b.js:3'), at('/app/node_modules/pg/index.js:3')];
  const deadlock = 'deadlock detected';

  test.each<[string, TestSpan[], string | undefined]>([
    ['the span that an error reached', [{ thrown: [['could not save', a]] }, {}, { status: deadlock }], 'a.js:3'],
    ['the caller of a library', [{ thrown: [[deadlock, a]] }, { thrown: [[deadlock, library]] }], 'a.js:3'],
    ['the nearest', [{ thrown: [[deadlock, a]] }, { thrown: [[deadlock, b]] }], 'b.js:3'],
    ['a caller that handled the error', [{ failed: false, thrown: [[deadlock, a]] }, { status: deadlock }], 'a.js:3'],
    [
      'no other error of a caller',
      [{ failed: false, thrown: [['cache is cold', a]] }, { status: deadlock }],
      undefined,
    ],
    ['none of another service', [{ service: 'web', thrown: [[deadlock, a]] }, { status: deadlock }], undefined],
    [
      'the last exception',
      [
        {
          thrown: [
            ['cache is cold', a],
            [deadlock, b],
          ],
        },
      ],
      'b.js:3',
    ],
    [
      'the exception of the status',
      [
        {
          status: deadlock,
          thrown: [
            [deadlock, a],
            ['cache is cold', b],
          ],
        },
      ],
      'a.js:3',
    ],
    ['none of a caught exception', [{ thrown: [['cache is cold', a], [deadlock]] }], undefined],
  ])('takes %s', async (_, chain, place) => {
    expect(await placeIn(traceOf(...chain), files)).toBe(place);
  });

  test('each recorded error of a span has its own', async () => {
    const explained = explainedOf(
      traceOf({
        failed: false,
        thrown: [
          ['cache is cold', a],
          [deadlock, b],
        ],
      }),
    );
    editor.files = new Map(Object.entries(files));
    const places = await findingPlaces(explained!, explained!.explanation.findings);
    expect(places.map((place) => place?.path)).toEqual(['a.js', 'b.js']);
  });
});

test('a copied report has the relative path of a workspace file, and nothing else of the stack', async () => {
  const trace = failureWith('Error\n    at secretFunction (/home/anna/src/db.js:3:1)');
  const reportIn = async (paths: string): Promise<string> => {
    editor.files = new Map(Object.entries(empty(paths)));
    const places = await findingPlaces(explainedOf(trace)!, explainedOf(trace)!.explanation.findings);
    return reportMarkdown(sharedExplanationOf(sharedCopy(trace))!, places);
  };
  const [matched, unmatched] = [await reportIn('src/db.js'), await reportIn('lib/db.js')];
  expect(matched).toContain(' Code: src/db.js:3');
  expect(matched.replace(' Code: src/db.js:3', '')).toBe(unmatched);
  expect(unmatched).not.toMatch(/anna|secret|db\.js/);
});
