/** The order of the frames of a stack trace, the frames that belong to libraries, and very long stack traces. */
import { describe, expect, it } from 'vitest';
import { framesOf } from '../../src/trace/stacks/frame-order';
import { isLibraryFrame } from '../../src/trace/stacks/libraries';
import { MAX_STACK_CHARS, exceedsStackLimit, parseStack, stackParts } from '../../src/trace/stacks/stack';
import { throwSite } from './throw-site';

const placesOf = (...lines: string[]): string[] =>
  framesOf(lines.join('\n'))
    .filter(({ isLibrary }) => isLibrary !== true)
    .map(({ path, line }) => `${path}:${line}`);
const linesOf = (count: number, line: (n: number) => string): string =>
  Array.from({ length: count }, (_, n) => line(n)).join('\n');

describe('Reactor', () => {
  const THROWN = ['java.util.NoSuchElementException', '\tat java.base/java.util.Optional.get(Optional.java:377)'];
  const ENHANCED = 'The stacktrace has been enhanced by Reactor, refer to additional information below: ';
  const moved = (header: string, title: string, indent = '\t'): string[] => [
    `${indent}Suppressed: ${header}`,
    'Error has been observed at the following site(s):',
    '\t*__checkpoint ⇢ HTTP GET "/orders/7" [ExceptionHandlingWebHandler]',
    title,
    `${indent}\tat java.base/java.util.Optional.get(Optional.java:377)`,
    `${indent}\tat shop.Orders.lambda$find$0(Orders.java:6)`,
  ];
  const OTHER = ['\tSuppressed: java.io.IOException: not closed', '\t\tat shop.Files.close(Files.java:2)'];

  it.each([
    [ENHANCED, 'Original Stack Trace:'],
    ['reactor.core.publisher.FluxOnAssembly$OnAssemblyException: ', 'Stack trace:'],
  ])('moves the frames below “%s”', (header, title) =>
    expect(placesOf(...THROWN, ...moved(header, title), ...OTHER)).toEqual(['shop/Orders.java:6']),
  );

  it('adds the caller of block(), and a wrapper follows', () => {
    const wrapper = ['java.lang.IllegalStateException', '\tat shop.Api.get(Api.java:9)', `Caused by: ${THROWN[0]}`];
    const blocked = [
      '\tSuppressed: java.lang.Exception: #block terminated with an error',
      '\t\tat shop.Job.run(Job.java:4)',
    ];
    expect(placesOf(...wrapper, ...moved(ENHANCED, 'Original Stack Trace:'), ...blocked)).toEqual([
      'shop/Orders.java:6',
      'shop/Job.java:4',
      'shop/Api.java:9',
    ]);
  });

  it('gives no frames of another suppressed error', () =>
    expect(placesOf(...THROWN, ...OTHER, ...moved(ENHANCED, 'Original Stack Trace:', '\t\t'))).toEqual([]));
});

describe('Ruby', () => {
  const WRAPPER = [
    "/app/pay.rb:6:in 'Checkout#pay': payment failed (RuntimeError)",
    "\tfrom /app/main.rb:9:in '<main>'",
  ];

  it('prints a cause below its wrapper, and a built-in method at the line of its caller', () => {
    const cause = [
      "/app/rates.rb:2:in 'Integer#/': divided by 0 (ZeroDivisionError)",
      "\tfrom /app/rates.rb:2:in 'Rates#split'",
    ];
    expect(placesOf(...WRAPPER, ...cause)).toEqual(['/app/rates.rb:2', '/app/pay.rb:6', '/app/main.rb:9']);
    expect(framesOf([...WRAPPER, ...cause].join('\n'))[0]!.function).toBe('Rates#split');
  });

  it('has causes that start in the runtime', () => {
    const cause = ["<internal:kernel>:187:in `Integer': invalid (ArgumentError)", "\tfrom /app/rates.rb:2:in `split'"];
    expect(placesOf(...WRAPPER, ...cause)[0]).toBe('/app/rates.rb:2');
  });

  it('keeps the order of a backtrace without messages', () =>
    expect(placesOf("/app/a.rb:1:in 'a'", "/app/b.rb:2:in 'b'")).toEqual(['/app/a.rb:1', '/app/b.rb:2']));
});

it.each([
  ['GET /orders/:id (file:///srv/app/(shop)/pay.ts:2:69)', 'GET /orders/:id', '/srv/app/(shop)/pay.ts'],
  ['async POST /a (v2) (/srv/pay.js:2:1)', 'POST /a (v2)', '/srv/pay.js'],
  ['./src/pay.js (/srv/dist/main.js:2:1) {', './src/pay.js', '/srv/dist/main.js'],
  ['a\\b (C:\\Program Files (x86)\\pay.js:2:1)', 'a\\b', 'C:\\Program Files (x86)\\pay.js'],
  ['C:\\Program Files (x86)\\pay.js:2:1', undefined, 'C:\\Program Files (x86)\\pay.js'],
  ['async /srv/shop (copy)/pay.js:2:1', undefined, '/srv/shop (copy)/pay.js'],
])('reads the frame of Node.js “at %s”', (text, name, path) =>
  expect(parseStack(`    at ${text}`)[0]!.frame).toMatchObject({ function: name, path, line: 2 }),
);

it.each([
  '/srv/python-shop/lib/billing.py',
  '/srv/python/lib/billing.py',
  'C:\\code\\python-shop\\lib\\billing.py',
  '/app/gems/billing/lib/billing.rb',
  '/app/app/models/vendor/invoice.rb',
  '/app/internal/vendor/store/invoice.go',
  '/app/go/pkg/billing/invoice.go',
  '/app/views/vendor/list.php',
])('%s is no library', (path) => expect(isLibraryFrame(path)).toBe(false));

it.each([
  '/usr/local/lib/python3.14/json/decoder.py',
  'C:\\Python39\\lib\\json\\decoder.py',
  'C:\\Python\\Lib\\json\\decoder.py',
  'C:\\Users\\a\\AppData\\Local\\Programs\\Python\\Python312-32\\Lib\\json\\decoder.py',
  'C:\\Users\\a\\AppData\\Roaming\\uv\\python\\cpython-3.13.1-windows-x86_64-none\\Lib\\json\\decoder.py',
  '/usr/local/bundle/gems/pg-1.5.4-x86_64-linux/lib/pg.rb',
  '/usr/local/bundle/bundler/gems/rails-0a1b2c3d4e5f/activerecord/lib/base.rb',
  '/app/vendor/github.com/lib/pq/conn.go',
  '/root/go/pkg/mod/github.com/lib/pq@v1.10.9/conn.go',
  '/usr/local/go/src/net/http/server.go',
  '/app/vendor/doctrine/dbal/src/Connection.php',
])('%s is a library', (path) => expect(isLibraryFrame(path)).toBe(true));

describe('a long stack trace keeps its place', () => {
  const FRAME = '    at importItems (/app/import.js:41:20)';
  const items = (count: number): string => linesOf(count, (n) => `  "path": ["items", ${n}],`);
  const spring = (count: number): string => linesOf(count, (n) => `\tat org.springframework.A.b(A.java:${n + 1})`);

  it.each([
    ['below a message of many lines', `ZodError: ${items(1001)}\n${FRAME}`, '/app/import.js'],
    ['below a message beyond the limit', `Error: ${'x'.repeat(MAX_STACK_CHARS)}\n${FRAME}`, '/app/import.js'],
    ['above a message beyond the limit', `  File "/a.py", line 41\nKeyError: ${'x'.repeat(MAX_STACK_CHARS)}`, '/a.py'],
    ['in a distant cause', `E\n\tat a.B.c(B.java:1)\n${spring(1001)}\nCaused by: F\n\tat a.C.d(C.java:41)`, 'a/C.java'],
    ['below many frames of libraries', `E\n${spring(1001)}\n\tat a.C.d(C.java:41)`, 'a/C.java'],
    ['before a long message of Ruby', `/a.rb:41:in 'b': ${'x'.repeat(1001)}\n\tfrom /b.rb:1:in 'c'`, '/a.rb'],
    ['after a long message of PHP', `Exception: ${'x'.repeat(1001)} in /a.php:41\n#0 /b.php(1): c()`, '/a.php'],
  ])('%s', (_, stack, path) => {
    expect(throwSite(stack)).toEqual({ path, line: 41 });
    const { text, frame } = stackParts(stack)
      .flatMap(({ lines }) => lines)
      .find((line) => line.frame?.path === path)!;
    expect(text.slice(frame!.from, frame!.to)).toMatch(/\.\w+(?::|", line )41/);
  });

  it('unless it is in the middle of one beyond the limit', () => {
    const around = (chars: number): string => `${'x'.repeat(chars / 2)}\n${FRAME}\n`.padEnd(chars, 'x');
    expect(throwSite(around(MAX_STACK_CHARS))).toBeDefined();
    expect([around(MAX_STACK_CHARS), around(MAX_STACK_CHARS + 1)].map(exceedsStackLimit)).toEqual([false, true]);
    expect(exceedsStackLimit(`${'x'.repeat(MAX_STACK_CHARS)}\n${FRAME}`)).toBe(false);
  });

  it('and the view says what it omits', () => {
    const textsOf = (stack: string): string[] =>
      stackParts(stack).flatMap(({ lines }) => lines.map(({ text }) => text));
    expect(textsOf(`${items(999)}\n${FRAME}`)).toHaveLength(1000);
    expect(textsOf(`${items(1000)}\n${FRAME}`)).toContain('… (200 lines omitted)');
    expect(textsOf('x'.repeat(MAX_STACK_CHARS))).toHaveLength(1);
    expect(textsOf('x'.repeat(MAX_STACK_CHARS + 1))).toContain('… (1 character omitted)');
  });
});
