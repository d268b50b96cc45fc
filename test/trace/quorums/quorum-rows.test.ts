import { describe, expect, test } from 'vitest';
import { MODELS } from '../../../src/models/registry';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { runScenario } from '../../../src/scenario/run/run';
import { createQuorumRows } from '../../../src/trace/quorums/quorum-rows';
import { nodeOf } from '../../../src/trace/trace';
import type { Trace } from '../../../src/trace/trace';
import { bundledFiles, idOf } from '../../bundled';
import { drawStory } from '../../diagram/defects/drawing';
import { traceOfSteps } from '../traces';
import type { Step } from '../traces';

function traceOfScenario(id: string): Trace {
  const { text, files } = bundledFiles('.scenario.yaml').find(({ path }) => idOf(path) === id)!;
  return runScenario(parseScenario(text, MODELS, files).scenario!).trace;
}

function rowsOf(trace: Trace) {
  const rowAt = createQuorumRows(trace);
  return Array.from({ length: trace.length }, (_, event) => {
    const row = rowAt(event);
    return row === undefined ? [] : [{ ...row, node: nodeOf(trace, event) }];
  }).flat();
}

const reachedIn = (id: string) => rowsOf(traceOfScenario(id)).filter(({ state }) => state === 'reached');

describe('quorum rows', () => {
  test('an election has the votes that arrived, not one that is still in flight', () => {
    expect(reachedIn('raft-election')).toMatchObject([{ granted: ['s4', 's3', 's5'], missing: ['s1', 's2'] }]);
  });

  test('a read is compared with the write before it', () => {
    expect(reachedIn('quorum-overlaps').map(({ overlap }) => overlap?.shared)).toEqual([undefined, ['replica-2']]);
    expect(reachedIn('quorum-too-small').map(({ overlap }) => overlap?.shared)).toEqual([undefined, []]);
  });

  test('the phases of one PBFT request are not compared', () => {
    const rows = reachedIn('pbft-normal-case').filter(({ node }) => node !== 'alice');
    expect(rows.map(({ isRepeated = false }) => isRepeated)).toEqual([false, true, true, false, true, true]);
    expect(rows.filter(({ overlap }) => overlap !== undefined)).toEqual([]);
  });

  test('a failed write names only the replicas of its key', () => {
    expect(rowsOf(traceOfScenario('strict-quorum')).at(-1)).toMatchObject({
      node: 'alice',
      state: 'open',
      granted: ['replica-2'],
      missing: ['replica-1'],
      text: '1 of 2, 2 needed',
    });
  });

  test.each([
    ['no response has only missing votes', '{ type: Put }', ['0 of 3 responded']],
    ['some responses is counted as usual', '{ type: Put, to: replica-1 }', []],
  ])('a round with %s', (_, rule, texts) => {
    const text = `faultline: 1
title: Lost requests
model: quorum-store
params: { n: 3, w: 3 }
nodes: { client: [alice], replica: [replica-1, replica-2, replica-3] }
workload: [{ at: 0ms, client: alice, op: put, args: { key: x, value: tea } }]
faults: [{ lose: ${rule} }]
`;
    const rows = rowsOf(runScenario(parseScenario(text, MODELS).scenario!).trace);
    const unanswered = rows.filter(({ missing }) => missing.length === 3);
    expect([...new Set(unanswered.map((row) => row.text))]).toEqual(texts);
  });

  test('an abort shows the participant that refused', () => {
    expect(rowsOf(traceOfScenario('commit-one-no')).at(-1)!.refused).toHaveLength(1);
  });

  test('a commit in Kafka shows the in-sync replicas', () => {
    expect(reachedIn('kafka-isr-shrinks-and-grows')).toMatchObject([
      { granted: ['broker-1', 'broker-2'], missing: ['broker-3'] },
    ]);
  });

  test('a recording without counts has the votes that were cast', () => {
    const vote = (t: number, voter: string, granted: boolean): Step => {
      return { t, node: voter, kind: 'vote', round: 2, voter, for: 'a', granted };
    };
    const leads: Step = { t: 4, node: 'a', kind: 'state', set: {}, role: 'leader' };
    const rows = rowsOf(traceOfSteps([vote(1, 'a', true), vote(2, 'b', false), vote(3, 'c', true), leads]));
    expect(rows.map(({ state }) => state)).toEqual(['open', 'open', 'open', 'reached']);
    expect(rows[3]).toMatchObject({ granted: ['a', 'c'], refused: ['b'], isObserved: true });
  });

  test('a story draws each round of a split vote once, with its refusals', () => {
    const { shapes } = drawStory(traceOfScenario('raft-split-vote'), [], { timeDirection: 'down' });
    const count = (...classes: string[]) =>
      shapes.filter((shape) => classes.every((name) => shape.classes.includes(name))).length;
    expect([count('quorum-line', 'open'), count('quorum-line', 'reached')]).toEqual([2, 1]);
    expect([count('tick', 'granted', 'open'), count('tick', 'refused', 'open')]).toEqual([4, 4]);
  });
});
