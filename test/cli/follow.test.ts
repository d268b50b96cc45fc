// @module-tag slow
/** `--follow` of `explain`, `convert` and `export`, on the bundled shop. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root } from '../bundled';
import { fileOf } from '../formats/together-spans';
import { encodeShop, generateShop } from '../span-analysis/follow/shop';
import { faultline, file, installProgram, pathOf } from './program';

const SHOP = join(root, 'media', 'traces', 'spans', 'shop.otlp.jsonl');

installProgram();

it('lists the requests of an order by their start, and states their order', async () => {
  const { status, out } = await faultline('explain', SHOP, '--follow', 'order 116', '--json');
  const { follow } = JSON.parse(out) as { follow: { requests: string[]; drawn: string[] } };
  expect(status).toBe(0);
  expect({ ...follow, requests: follow.requests.map((trace) => trace.slice(0, 8)) }).toEqual({
    kind: 'order',
    value: '116',
    requests: ['46ca378e', 'd1a4f433', 'e030e4f7', '00f106e9'],
    drawn: follow.requests.slice(1, 3),
    facts: [
      {
        kind: 'overtaken',
        text: 'Request 1 started 278 ms before request 2, but its UPDATE shipments began 549 ms after that of request 2 had ended.',
        spans: [expect.stringMatching(/^\w{16}$/), expect.stringMatching(/^\w{16}$/)],
      },
    ],
  });
  expect((await faultline('explain', SHOP, '--follow', '115')).out).toContain('That does not exclude a race');
});

it('numbers the requests as the diagram does', async () => {
  const sentence = 'Request 1 started 278 ms before request 2,';
  const { out } = await faultline('explain', SHOP, '--follow', 'order 116');
  expect(out.match(/(?<=^ {2})[\w ]+(?=, at )/gm)).toEqual(['not drawn', 'request 1', 'request 2', 'not drawn']);
  expect(out).toContain(sentence);
  const diagram = await faultline('convert', SHOP, '--follow', 'order 116', '--to', 'mermaid', '--story');
  expect(diagram.out.replaceAll('<br/>', ' ')).toContain(sentence);
});

it('states a wait that the diagram marks', async () => {
  const statement = 'UPDATE orders SET note = ? WHERE id = 7';
  const waiting = { statement, from: 100, to: 600, error: 'canceling statement due to lock timeout' };
  const holding = [
    { statement: 'BEGIN', from: 5, to: 6 },
    { statement, from: 10, to: 12 },
    { statement: 'COMMIT', from: 900, to: 902 },
  ];
  const recording = file('wait.jsonl', fileOf([holding, [waiting]].map((calls) => ({ route: 'PUT /orders', calls }))));
  const sentence = 'in request 2 failed after 500 ms';
  expect((await faultline('explain', recording, '--follow', 'order 7')).out).toContain(sentence);
  const { out } = await faultline('convert', recording, '--follow', 'order 7', '--to', 'mermaid', '--story');
  expect(out.replaceAll('<br/>', ' ')).toContain(sentence);
});

it('states the findings of a request, also if its order gives nothing to state', async () => {
  const calls = [{ statement: 'UPDATE orders SET note = ? WHERE id = 7', from: 5, to: 9, error: 'disk full' }];
  const recording = file('failed.jsonl', fileOf([{ route: 'PUT /orders', calls }]));
  const { out } = await faultline('explain', recording, '--follow', 'order 7');
  expect(out).toMatch(/Findings\n {2}request 1: .*UPDATE orders failed: “disk full”[^]*nothing to state/);
});

it('draws and exports those requests', async () => {
  const { status, out } = await faultline('convert', SHOP, '--follow', 'order 116', '--to', 'mermaid');
  expect([status, out.match(/UPDATE shipments/g)!.length > 1]).toEqual([0, true]);
  const page = pathOf('order.html');
  expect((await faultline('export', SHOP, '--follow', 'order 116', '--out', page)).status).toBe(0);
  expect(readFileSync(page, 'utf8').includes('UPDATE shipments')).toBe(true);
});

it('publishes the value only if it is quoted', async () => {
  const shop = file('private.json', encodeShop(generateShop(0, 'read-then-fill').spans));
  const picture = async (...options: string[]): Promise<string> =>
    (await faultline('convert', shop, '--follow', 'order 1101', '--to', 'mermaid', '--story', ...options)).out;
  const unquoted = await picture();
  expect([unquoted.includes('after an older read'), unquoted.includes('1101')]).toEqual([true, false]);
  expect(await picture('--quote-names')).toContain('order 1101');
});

it.for([['explain'], ['convert', '--to', 'svg'], ['export', '--out', pathOf('none.html')]])(
  '%s lists the candidates of an ambiguous or unknown value',
  async ([command, ...options]) => {
    const shop = file('generated.json', encodeShop(generateShop(0).spans));
    const follow = (typed: string, ...more: string[]) =>
      faultline(command!, shop, '--follow', typed, ...options, ...more);
    expect(await follow('1101')).toMatchObject({
      status: 2,
      out: '',
      err: expect.stringMatching(/order 1101 · 7 requests, coupon 1101/),
    });
    expect(await follow('order 9')).toMatchObject({
      status: 2,
      out: '',
      err: expect.stringMatching(/No request records order 9.* order 110/),
    });
    expect(await follow('order 1101', '--trace', 'a')).toMatchObject({
      status: 2,
      err: expect.stringMatching(/cannot be used with --trace/),
    });
  },
);
