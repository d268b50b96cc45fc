/** A `*.trace.jsonl` of a user's program is a recording, also if its header has fields of a saved run. */
import { expect, test } from 'vitest';
import { faultline, file, installProgram } from '../cli/program';
import { exported } from './outputs';

installProgram();

const CARD = '4111111111111111';
const TEXT = 'declined for lack of funds';
const EVENTS = [
  { i: 0, t: 0, node: 'web', kind: 'send', msg: 1, to: 'shop', type: 'Charge', body: { card: CARD } },
  { i: 1, t: 10, node: 'shop', kind: 'deliver', msg: 1, from: 'web', type: 'Charge' },
  { i: 2, t: 12, node: 'shop', kind: 'note', text: TEXT },
];

function traceFile(name: string, fields: object, events: readonly object[] = EVENTS): string {
  const header = { faultline: 1, title: 'Checkout', unit: 'us', nodes: [{ id: 'web' }, { id: 'shop' }], ...fields };
  return file(`${name}.trace.jsonl`, [header, ...events].map((line) => `${JSON.stringify(line)}\n`).join(''));
}

async function outputsOf(path: string, ...options: string[]): Promise<string[]> {
  return [
    (await faultline('convert', path, '--to', 'mermaid', ...options)).out,
    (await faultline('convert', path, '--to', 'svg', ...options)).out,
    (await exported(path, ...options)).page,
  ];
}

test.for([{ facts: true }, { model: 'shop' }, { model: 'shop', seed: 42 }])(
  'the header %j shares no value',
  async (fields) => {
    for (const output of await outputsOf(traceFile('own', fields)))
      expect([output.includes('Charge'), output.includes(CARD), output.includes('funds')]).toEqual([
        true,
        false,
        false,
      ]);
  },
);

test('--quote includes the values of a trace with a model, and a saved run needs no option', async () => {
  const own = await outputsOf(traceFile('own', { model: 'shop', seed: 42 }), '--quote');
  const saved = await outputsOf(traceFile('saved', { model: 'shop', seed: 42, facts: true }));
  for (const output of [...own, ...saved])
    expect([output.includes(CARD), output.includes('funds')]).toEqual([true, true]);
});

test('the title and the names of files, fields and rounds end before a value, unless they are restored', async () => {
  const values = ['ann@example.org', 'bob@example.org', 'cy@example.org', '884213'];
  const path = traceFile('names', { title: `Refund for ${values[0]}` }, [
    { i: 0, t: 0, node: 'shop', kind: 'disk', op: 'write', file: `/data/${values[1]}.json`, durable: false },
    { i: 1, t: 1, node: 'shop', kind: 'state', set: { [`session:${values[2]}`]: 1 } },
    { i: 2, t: 2, node: 'shop', kind: 'quorum', round: `order-${values[3]}`, have: 2, need: 2, of: 3, reached: true },
  ]);
  for (const output of await outputsOf(path, '--quote'))
    expect([output.includes('Refund for'), output.match(/example\.org|884213/)?.[0]]).toEqual([true, undefined]);
  const { page } = await exported(path, '--quote-names');
  expect(values.filter((value) => !page.includes(value))).toEqual([]);
});
