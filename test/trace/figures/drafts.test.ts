/** Without snapshots, each write changes the table in place. A lane shows the table's value at all times. */
import { expect, test } from 'vitest';
import { MODELS } from '../../../src/models/registry';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { runScenario } from '../../../src/scenario/run/run';
import { figuresOf } from '../../../src/trace/figures/figure-index';
import { stateValues } from '../../../src/trace/figures/reader';
import type { Trace } from '../../../src/trace/trace';
import { large } from './support';

type Operation = readonly [client: string, op: string, args?: object];

const WRITES = [
  ['update', { where: 'x', to: '5' }],
  ['update', { where: 'x', to: '7' }],
  ['update', { where: 'x', to: '+1' }],
  ['delete', { where: 'x' }],
] as const;

const ENDINGS = ['commit', 'abort'].flatMap((first) =>
  ['commit', 'abort'].flatMap((second): Operation[][] => [
    [
      ['alice', first],
      ['bob', second],
    ],
    [
      ['bob', first],
      ['alice', second],
    ],
  ]),
);

test.for(ENDINGS)('an overwritten write does not return to the lane: %s, then %s', (ending) => {
  for (const first of WRITES)
    for (const second of WRITES) {
      const operations: Operation[] = [['alice', ...first], ['bob', ...second], ...ending];
      const { drawn, stored } = valuesOf(run(operations));
      expect.soft(drawn, JSON.stringify(operations)).toEqual(stored);
    }
});

test.for(WRITES)('a read is old only after the commit of a write in place: %j', ([op, args]) => {
  const operations: Operation[] = [
    ['alice', 'read', { where: 'x' }],
    ['alice', 'commit'],
    ['bob', op, args],
  ];
  expect(large(run(operations, '2pl'))![0]).toBe('alice sees: x = 1 (committed)');
  expect(large(run([...operations, ['bob', 'commit']], '2pl'))![0]).toBe('alice sees: x = 1 (old, committed)');
});

function run(operations: readonly Operation[], level = 'none'): Trace {
  const text = JSON.stringify({
    faultline: 1,
    model: 'isolation',
    params: { level, rows: 'x=1' },
    nodes: { session: ['alice', 'bob'], database: ['db'], warehouse: [] },
    workload: operations.map(([client, op, args], k) => ({ at: `${100 * k}ms`, client, op, args })),
    until: '1s',
  });
  return runScenario(parseScenario(text, MODELS).scenario!).trace;
}

/** Returns the value of the row at the end of each instant, on the lane and in the table. */
function valuesOf(trace: Trace): { readonly drawn: unknown[]; readonly stored: unknown[] } {
  const node = trace.header.nodes.findIndex(({ id }) => id === 'db');
  const [drawn, stored]: [unknown[], unknown[]] = [[], []];
  let text: string | undefined;
  for (let event = 0; event < trace.length; event++) {
    for (const { boxes } of figuresOf(trace).changesAt(event))
      text = boxes.findLast(({ look }) => look === 'safe' || look === 'pending')?.text;
    if (trace.t[event] === trace.t[event + 1]) continue;
    drawn.push(text ?? 'deleted');
    stored.push((stateValues(trace, node, event)('rows') as { x?: string }).x ?? 'deleted');
  }
  return { drawn, stored };
}
