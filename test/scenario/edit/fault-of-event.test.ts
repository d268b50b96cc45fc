import { describe, expect, it } from 'vitest';
import { MODELS } from '../../../src/models/registry';
import { causingFault } from '../../../src/scenario/edit/fault-source';
import { faultOf, operationOf } from '../../../src/scenario/edit/fault-of-event';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { runUnjudged } from '../../../src/scenario/run/run';
import type { EventRule } from '../../../src/trace/match';
import { matches } from '../../../src/trace/match';
import type { EventDetails } from '../../../src/trace/trace';
import { chatFixture } from './chatting';

describe('fault that caused a lane event', () => {
  const many = chatFixture(
    'faults:',
    '  - lose: { nth: 1 }',
    '  - crash: { node: ben, at: 20ms, restart: 30ms }',
    '  - crash: { node: ben, at: 40ms }',
    '  - pause: { node: ann, at: 20ms, for: 5ms }',
    '  - partition: { at: 20ms, until: 50ms, groups: [[ann], [ben]] }',
    '  - partition: { at: 20ms, until: 60ms, from: [ann], to: [cid] }',
    '  - clock: { node: ann, at: 20ms, jump: 1s }',
    '  - slow: { node: ann, at: 20ms, until: 70ms, factor: 2 }',
    '  - lie: { node: room1, behaviour: deaf, at: 80ms, until: 90ms }',
  );
  const { faults } = many.draft.scenario.world;

  const cases: readonly (readonly [rule: EventRule, fault: number])[] = [
    [{ kind: 'crash' }, 1],
    [{ kind: 'restart' }, 1],
    [{ kind: 'crash', nth: 2 }, 2],
    [{ kind: 'pause' }, 3],
    [{ kind: 'resume' }, 3],
    [{ kind: 'partition' }, 4],
    [{ kind: 'heal' }, 4],
    [{ kind: 'partition', nth: 2 }, 5],
    [{ kind: 'heal', nth: 2 }, 5],
    [{ kind: 'clock-set' }, 6],
  ];
  it.each(cases)('%o is fault %i', (rule, fault) => {
    expect(faultOf(many.trace, many.event(rule), faults)).toBe(fault);
  });

  it('maps the start and end notes of slow and lie faults', () => {
    const notes = matches(many.trace, { kind: 'note' }).map((i) => [
      (many.trace.detail(i) as EventDetails['note']).text,
      faultOf(many.trace, i, faults),
    ]);
    expect(notes).toEqual([
      ['slow: work and messages take 2 times as long', 7],
      ['slow: over', 7],
      ['lie: deaf', 8],
      ['lie: deaf is over', 8],
    ]);
  });

  it('is undefined for other events', () => {
    for (const event of [-1, many.trace.length, many.event({ kind: 'state' }), many.event({ kind: 'send' })])
      expect(faultOf(many.trace, event, faults)).toBeUndefined();
  });

  it('is removed by the undo gesture', () => {
    expect(many.then({ do: 'undo', event: many.event({ kind: 'heal' }) }).draft.scenario.world.faults).toEqual(
      faults.filter((_, i) => i !== 4),
    );
  });
});

describe('fault that lost a message', () => {
  it('is the partition that was active on its link when it was sent', () => {
    const partitioned = chatFixture(
      'faults:',
      '  - partition: { at: 0ms, until: 1ms, groups: [[ann], [room1]] }',
      '  - partition: { at: 3ms, from: [ann], to: [room1] }',
      '  - partition: { at: 3ms, from: [cid], to: [room1] }',
    );
    const { faults } = partitioned.draft.scenario.world;
    expect(
      [1, 2].map((nth) =>
        causingFault(partitioned.trace, partitioned.event({ kind: 'lose', from: 'ann', nth }), faults),
      ),
    ).toEqual([0, 1]);
  });

  it('is the crash of its receiver', () => {
    const down = chatFixture(
      'faults:',
      '  - crash: { node: ben, at: 1ms, restart: 2ms }',
      '  - crash: { node: cid, at: 1ms }',
      '  - crash: { node: ben, at: 12ms }',
    );
    const { faults } = down.draft.scenario.world;
    expect(['ben', 'cid'].map((to) => causingFault(down.trace, down.event({ kind: 'lose', to }), faults))).toEqual([
      2, 1,
    ]);
    expect(causingFault(down.trace, down.event({ kind: 'deliver' }), faults)).toBeUndefined();
  });
});

describe('workload item of an invocation', () => {
  it('is found among items of the same kind', () => {
    const { trace, event } = chatFixture();
    expect([1, 2, 3].map((nth) => operationOf(trace, event({ kind: 'invoke', nth })))).toEqual([0, 1, 2]);
    expect(operationOf(trace, event({ kind: 'return', nth: 2 }))).toBe(1);
    expect(operationOf(trace, event({ kind: 'send' }))).toBeUndefined();
    expect(operationOf(trace, -1)).toBeUndefined();
  });

  it('is found when the client was down or paused for an earlier item', () => {
    const down = chatFixture('faults:', '  - crash: { node: ann, at: 0ms, restart: 1ms }');
    expect(operationOf(down.trace, down.event({ kind: 'invoke', node: 'ann' }))).toBe(1);
    const paused = chatFixture('faults:', '  - pause: { node: ann, at: 0ms, for: 50ms }');
    expect(operationOf(paused.trace, paused.event({ kind: 'invoke', node: 'ann', nth: 2 }))).toBe(1);
  });

  it('is found among items with one trigger', () => {
    const text = `faultline: 1
model: request-reply
nodes: { client: [alice, bob], server: [shop] }
workload:
  - { at: 0ms, client: alice, op: charge }
  - { after: { kind: return, node: alice }, wait: 300ms, client: bob, op: charge }
  - { after: { kind: return, node: alice }, client: bob, op: charge }
`;
    const { scenario, problems } = parseScenario(text, MODELS);
    expect(problems).toEqual([]);
    const { trace } = runUnjudged(scenario!);
    expect(matches(trace, { kind: 'invoke' }).map((invoke) => operationOf(trace, invoke))).toEqual([0, 2, 1]);
  });
});
