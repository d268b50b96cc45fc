/** The reason for ignoring a response claims a completed request only if the request has completed. */
import { expect, test } from 'vitest';
import { MODELS } from '../../../src/models/registry';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { runScenario } from '../../../src/scenario/run/run';
import { displayedDetail } from '../../../src/trace/labels/violation';
import type { EventDetails } from '../../../src/trace/trace';

const CRASH = { crash: { node: 'alice', at: '5ms', for: '1ms' } };

/** Returns the displayed reasons for the responses to one write, which arrive at 20 ms. */
function reasonsOf(fields: object): string[] {
  const text = JSON.stringify({
    faultline: 1,
    model: 'quorum-store',
    nodes: { client: ['alice'], replica: ['r1', 'r2', 'r3'] },
    network: { latency: '10ms' },
    workload: [{ at: '0ms', client: 'alice', op: 'put', args: { key: 'x', value: 'tea' } }],
    until: '1s',
    ...fields,
  });
  const { trace } = runScenario(parseScenario(text, MODELS).scenario!);
  const details = Array.from({ length: trace.length }, (_, event) => displayedDetail(trace, event));
  return details.flatMap((detail) => (detail as Partial<EventDetails['deliver']>).ignored ?? []);
}

test('a response after the quorum names the quorum', () => {
  expect(reasonsOf({})).toEqual(['quorum already reached']);
});

test.each([
  ['a restart', { faults: [CRASH] }],
  ['a timeout', { params: { timeout: '15ms' } }],
])('a response after %s claims no quorum', (_, fields) => {
  expect(reasonsOf(fields)).toEqual(Array(3).fill('no longer waiting'));
});
