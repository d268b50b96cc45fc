/** The output and the exit status of `faultline explain`. */
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root } from '../bundled';
import { faultline, file, installProgram } from './program';
import type { Result } from './program';

const fixture = (path: string): string => join(root, 'test', 'fixtures', path);
const TIMEOUT = fixture('recorded/checkout-timeout.otlp.jsonl.gz');
const OK = fixture('recorded/checkout-ok.otlp.jsonl.gz');

const run = (...args: string[]): Promise<Result> => faultline('explain', ...args);

installProgram();

it('prints the title, the findings and the time table', { tags: 'slow' }, async () => {
  const { status, out, err } = await run(TIMEOUT);
  expect([status, err]).toEqual([0, '']);
  expect(out).toMatch(/^storefront POST \/checkout: 547 ms\nTrace 1534103e\w+ · 37 spans · 4 services · status 200/);
  expect(out).toContain('payments finished POST /charge 178 ms after storefront had given up.');
  expect(out).toContain('Where the time went\n  payments POST /charge › authorize card: 325 ms (59%)\n');
  expect((await run(OK)).out).toContain('No findings');
});

it('prints the first view of the tree, and with --all every row', async () => {
  const [first, all] = [await run(TIMEOUT, '--tree'), await run(TIMEOUT, '--tree', '--all')];
  expect(first.out).toMatch(
    /^storefront POST \/checkout: 547 ms\nTrace .*\n\n +547 ms  ▾ storefront POST \/checkout\n/,
  );
  expect(first.out).toContain('▸ 3 × orders GET /stock/:id +12\n');
  expect(first.out).toContain(
    '▾ payments POST /charge, ✕ call failed: “The operation was aborted due to timeout”, finished late\n',
  );
  expect(all.out).toContain('▾ 3 × orders GET /stock/:id\n');
  expect(all.out).not.toContain('▸');
});

it('prints equal warnings as one line with their number', async () => {
  const span = (id: number) => ({
    traceId: 'a'.repeat(16),
    id: `${id}`.repeat(16),
    localEndpoint: { serviceName: 'web' },
  });
  const spans = [{ ...span(1), timestamp: 1e15, duration: 9 }, span(2), span(3), span(4)];
  const { err } = await run(file('untimed.json', JSON.stringify(spans)));
  expect(err.split('\n').filter((line) => line.includes('warning:'))).toEqual([
    expect.stringContaining('span 2: the start time is missing or invalid (first of 3 equal warnings)'),
  ]);
});

it('prints exactly the documented JSON fields', async () => {
  const json = JSON.parse((await run(TIMEOUT, '--against', OK, '--json')).out);
  const keys = (value: object): string => Object.keys(value).join(' ');
  expect(
    [json, ...json.findings, json.time[0], json.path[0], json.against, json.against.time[0], ...json.traces].map(keys),
  ).toEqual([
    'trace service name start ms spans failed status rootMissing missingSpans findings messages time path after against problems traces',
    'kind service name count ms spans twice text',
    'kind service name count ms spans ok type message attempts text',
    'service name within ms',
    'span startMs ms',
    'trace ms time calls findings',
    'service name ms otherMs',
    'trace service name start ms spans failed status rootMissing',
  ]);
  expect(json).toMatchObject({ ms: 546.778, spans: 37, failed: false, against: { ms: 211.558 } });
  expect(json.against.time[0]).toMatchObject({ service: 'payments', name: 'authorize card', ms: 324.188 });
  expect(JSON.parse((await run(TIMEOUT, '--json')).out)).not.toHaveProperty('against');
});

it('reads a folder or several files as one trace', async () => {
  const folder = fixture('explained/two-services');
  const { out, err } = await run(folder);
  expect([out, err]).toEqual([expect.stringMatching(/: 100 ms\n.* 2 services/), '']);
  expect((await run(join(folder, 'desk.json'), join(folder, 'stock.json'))).out).toBe(out);
});

it('explains one span', async () => {
  const [id] = JSON.parse((await run(TIMEOUT, '--json')).out).findings[0].spans;
  expect((await run(TIMEOUT, '--span', id)).out).toMatch(
    /^payments POST \/charge: 458 ms\n.* 3 spans .*\nInside storefront POST \/checkout\n/,
  );
});

it('leads from a slow write to the requests that overlap it', async () => {
  const [path, span] = [fixture('overlaps/lock-wait.otlp.jsonl.gz'), 'eef626fbd25838e1'];
  const report = (await run(path, '--trace', 'd2030ecc')).out;
  expect(report).toMatch(new RegExp(`At the same time\n  \\d+ other requests had open writes .* --span ${span}\\.\n`));
  expect(report).not.toMatch(/aebbef95|audit/);
  expect((await run(path, '--span', span)).out).toMatch(
    /\n  aebbef95\w+ bank POST \/audit: SELECT accounts \(locking read\)/,
  );
  const [list] = JSON.parse((await run(path, '--span', span, '--json')).out).overlaps;
  expect(list.requests[0]).toMatchObject({ route: 'POST /audit', relation: 'open-write' });
  expect(JSON.parse((await run(path, '--trace', 'd2030ecc', '--json')).out).overlaps).toEqual([
    { span, count: expect.any(Number), text: expect.stringContaining('during this UPDATE') },
  ]);
  expect(JSON.parse((await run(OK, '--json')).out)).not.toHaveProperty('overlaps');
});

it.each([
  [[TIMEOUT, '--tree', '--json'], '--tree cannot be used with --json'],
  [[TIMEOUT, '--span', 'abc'], 'there is no span "abc"'],
  [[TIMEOUT, '--trace', 'abcdef0123'], 'there is no trace "abcdef0123"'],
  [[fixture('histories/shop.puml')], 'has no spans'],
  [[TIMEOUT, '--against', fixture('histories/shop.puml')], 'has no spans'],
])('exits with 2 for wrong input: %#', async (argv, message) =>
  expect(await run(...argv)).toEqual({ status: 2, out: '', err: expect.stringContaining(message) }),
);

it('does not attribute the traces of several files to the first file', async () => {
  const names = ['a', 'b'].map((digit) => {
    const span = { traceId: digit.repeat(32), id: digit.repeat(16), name: 'get', timestamp: 1e15, duration: 1000 };
    return file(`${digit}.json`, JSON.stringify([{ ...span, localEndpoint: { serviceName: 'shop' } }]));
  });
  expect((await run(...names)).err).toContain('a.json and b.json: notice: The files have 2 traces');
  expect((await run(...names, '--span', 'abc')).err).toContain('in a.json and b.json');
});

it('does not say that a write is on no replica if a crashed one has it', async () => {
  const scenario = 'faultline: 1\nextend: cart-five-writes\nfaults: [{ crash: { node: db, at: 119ms } }]\n';
  const { out } = await faultline('explain', file('crashed-cart.scenario.yaml', scenario));
  expect(out).toContain('“tea+rice+figs” was acknowledged, but no running replica has it.');
});
