/** The captions of events that occur in no golden story. */
import { expect, test } from 'vitest';
import { MODELS } from '../../../src/models/registry';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { runScenario } from '../../../src/scenario/run/run';
import { eventCaption } from '../../../src/trace/labels/caption';

function captionsOf(keys: string, workload: readonly string[]): string[] {
  const operations = workload.map((each, k) => `{ at: ${k * 50}ms, ${each} }`).join(', ');
  const { scenario, problems } = parseScenario(`faultline: 1\ntitle: t\n${keys}\nworkload: [${operations}]`, MODELS);
  if (scenario === undefined) throw new Error(JSON.stringify(problems));
  const { trace } = runScenario(scenario);
  return Array.from({ length: trace.length }, (_, event) => eventCaption(trace, event));
}

const isolation = (level: string, rows = 'x=1'): string => `model: isolation
params: { level: ${level}, rows: '${rows}' }
nodes: { session: [alice, bob], database: [db], warehouse: [] }`;
const read = (client: string, where = 'x'): string => `client: ${client}, op: read, args: { where: '${where}' }`;
const update = (client: string): string => `client: ${client}, op: update, args: { where: x, to: '2' }`;
const COMMIT = 'client: alice, op: commit';
const ABORT = 'client: alice, op: abort';
const WAL = 'model: sqlite\nparams: { journal: wal }';
const CHECKPOINT = 'client: anna, op: checkpoint';
const lock = (client: string): string => `client: ${client}, op: read-for-update, args: { where: x }`;

test.each([
  ['alice has rolled back', isolation('snapshot'), [update('alice'), ABORT]],
  ['alice has no open transaction to roll back', isolation('snapshot'), [update('alice'), COMMIT, ABORT]],
  ['db blocks bob, because alice holds the lock', isolation('snapshot'), [lock('alice'), update('bob')]],
  ['db blocks bob, because alice holds the lock', isolation('2pl'), [lock('alice'), read('bob')]],
  ['db blocks bob, because alice holds the lock', isolation('2pl'), [read('alice'), lock('bob')]],
  ['bob reads “1”', isolation('snapshot'), [lock('alice'), read('bob')]],
  ['bob reads “2”', isolation('read-committed'), [update('alice'), lock('bob'), COMMIT]],
  ['db aborts bob because of a write conflict', isolation('snapshot'), [update('alice'), lock('bob'), COMMIT]],
  ['alice has no open transaction to commit', isolation('snapshot'), [update('alice'), COMMIT, COMMIT]],
  ['db returns “x: 2” to bob', isolation('2pl'), [update('alice'), read('bob'), COMMIT]],
  ["db executes bob's blocked statement", isolation('2pl'), [update('alice'), update('bob'), ABORT]],
  ['db blocks bob, because alice began earlier', isolation('serial'), [read('alice'), read('bob')]],
  ['bob finds eve and joe on call', isolation('ssi', 'eve=on call, joe=on call'), [read('bob', '= on call')]],
  [
    'bob gets a connection error',
    `${isolation('ssi')}\nfaults: [{ crash: { node: db, at: 5ms, restart: 20ms } }]`,
    [read('bob')],
  ],
  [
    'bob learns that the transaction has failed (not enough money)',
    'model: ordered-first\nnodes: { client: [bob], coordinator: [plan], shard: [rome, oslo] }',
    ['client: bob, op: transfer, args: { from: rome, to: oslo, amount: 500 }'],
  ],
  ['anna learns that the WAL is empty', WAL, [CHECKPOINT]],
  ['anna learns that the checkpoint covers 1 of 1 WAL pages', WAL, ['client: anna, op: update', CHECKPOINT]],
  [
    'anna learns that the checkpoint is blocked',
    WAL,
    [
      'client: bob, op: read, args: { lasts: 500ms }',
      'client: anna, op: update',
      `${CHECKPOINT}, args: { mode: truncate }`,
    ],
  ],
])('%s', (caption, keys, workload) => {
  expect(captionsOf(keys, workload)).toContain(caption);
});
