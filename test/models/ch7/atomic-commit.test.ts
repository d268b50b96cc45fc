// @module-tag slow
import { describe, expect, test } from 'vitest';
import type { FaultSpec } from '../../../src/kernel/api/spec';
import type { World } from '../../../src/kernel/world';
import { cloneWorld, createWorld, pending, runPending, worldView } from '../../../src/kernel/world';
import { model } from '../../../src/models/ch7/atomic-commit/model';
import type { CoordinatorState, ParticipantState } from '../../../src/models/ch7/atomic-commit/state';
import { bundledWorld, statsOf, withParams } from '../bundled-world';
import { pick, runToEnd, SEEDS } from '../run';

// Lampson and Lomet, 1993: 4n messages and 2n + 1 forced writes, 3n and n + 2 with presumed commit.
test.each([
  ['presumed-nothing', '', 3, 12, 7],
  ['presumed-abort', '', 3, 12, 7],
  ['presumed-commit', '', 3, 9, 5],
  ['presumed-abort', 'b', 3, 8, 2],
  ['presumed-abort', '', 5, 20, 11],
  ['presumed-commit', '', 5, 15, 7],
] as const)(
  '%s, no vote from “%s”, %i participants: %i messages and %i forced writes',
  (variant, refuse, n, commitMessages, forcedWrites) => {
    const world = withParams(bundledWorld('commit-all-yes', model), { variant, refuse });
    const nodes = [
      ...world.nodes.filter(({ role }) => role !== 'participant'),
      ...['a', 'b', 'c', 'd', 'e'].slice(0, n).map((id) => ({ id, role: 'participant' })),
    ];
    expect(statsOf(model, runToEnd({ ...world, nodes }))).toEqual({ commitMessages, forcedWrites });
  },
);

/** Messages and timers that follow the decision. They do not affect the projected state. */
const IRRELEVANT = ['Ack', 'Result', 'timeout', 'in doubt', 'resend'];

// The reachable states of module TwoPhase in the TLA+ examples: 56 for two participants, 288 for three.
test.each([
  [2, 56],
  [3, 288],
])('with %i participants, exploring all interleavings reaches %i states', (n, states) => {
  const world = withParams(bundledWorld('commit-all-yes', model), { patience: 1_000_000 });
  const nodes = [
    ...world.nodes.filter(({ role }) => role !== 'participant'),
    ...['a', 'b', 'c'].slice(0, n).map((id) => ({ id, role: 'participant' })),
  ];
  const seen = new Set<string>();
  const projected = new Set<string>();
  const frontier: World[] = [createWorld({ ...world, nodes })];
  for (let next = frontier.pop(); next !== undefined; next = frontier.pop()) {
    const { participants, coordinator, sent } = project(next);
    projected.add(
      JSON.stringify([participants.map(({ state }) => state), coordinator.decision, [...coordinator.yes].sort(), sent]),
    );
    for (const { id, kind, label } of pending(next)) {
      if (IRRELEVANT.includes(label)) continue;
      const world = cloneWorld(next);
      runPending(world, id);
      const projection = project(world);
      const key = JSON.stringify([
        projection.participants,
        projection.coordinator.decision,
        [...projection.coordinator.yes].sort(),
        projection.sent,
        pending(world)
          .filter((each) => !IRRELEVANT.includes(each.label))
          .map((each) => `${each.kind} ${each.node} ${each.label}`)
          .sort(),
        kind === 'fault',
      ]);
      if (seen.has(key)) continue;
      seen.add(key);
      frontier.push(world);
    }
  }
  expect(projected.size).toBe(states);
});

/** Projects a world onto the TLA+ variables: the protocol states and the participants that have ever voted Yes. */
function project(world: World): {
  readonly participants: readonly ParticipantState[];
  readonly coordinator: CoordinatorState;
  readonly sent: readonly string[];
} {
  const view = worldView(world);
  const participants = view.byRole('participant');
  const sent = participants
    .filter(({ files }) => (files.visible['log'] as readonly string[]).includes('prepared'))
    .map(({ id }) => id);
  return {
    participants: participants.map(({ state }) => state as ParticipantState),
    coordinator: view.byRole('coordinator')[0]!.state as CoordinatorState,
    sent,
  };
}

describe('every node crashes at a random time, across seeds', () => {
  const runWithRandomFaults = (seed: number, variant: string): readonly string[] => {
    const world = withParams(bundledWorld('commit-all-yes', model), { variant });
    const faults = ['tm', 'a', 'b', 'c'].flatMap((node, n): FaultSpec[] => {
      const atUs = pick(seed, n, 60_000);
      return [
        { kind: 'disk', node, atUs: 0, loseUnsynced: true, torn: false },
        { kind: 'crash', node, atUs, restartUs: atUs + 1 + pick(seed, n + 10, 300_000) },
      ];
    });
    return runToEnd(
      { ...world, seed, faults, network: { ...world.network, latency: { kind: 'exponential', meanUs: 10_000 } } },
      { freeze: false },
    ).violated;
  };

  test.each(['presumed-nothing', 'presumed-abort', 'presumed-commit'])(
    '%s: all nodes agree, and no participant remains in doubt',
    (variant) => {
      for (const seed of SEEDS) expect([seed, runWithRandomFaults(seed, variant)]).toEqual([seed, []]);
    },
  );
});

describe.each(['presumed-nothing', 'presumed-abort', 'presumed-commit'])('%s: a lost vote', (variant) => {
  const lose = (type: string, nth: number): FaultSpec => ({ kind: 'lose', type, nth });
  const messagesUntil = (untilUs: number, faults: FaultSpec[]): unknown => {
    const world = withParams(bundledWorld('commit-all-yes', model), { variant });
    const run = runToEnd({ ...world, faults, untilUs });
    expect(run.violated).toEqual([]);
    return statsOf(model, run)['commitMessages'];
  };

  test.each<[string, FaultSpec[]]>([
    ['alone', []],
    ['with a lost Abort and a lost inquiry', [lose('Abort', 3), lose('Inquire', 1)]],
    ['with a lost acknowledgement', [lose('Ack', 1)]],
    ['with a restart', [{ kind: 'crash', node: 'a', atUs: 300_000, restartUs: 900_000 }]],
  ])('%s ends the protocol', (_, others) => {
    const faults = [lose('Yes', 1), ...others];
    expect(messagesUntil(60_000_000, faults)).toBe(messagesUntil(3_000_000, faults));
  });
});

test('an Abort that responds to an inquiry is not acknowledged under presumed abort', () => {
  const world = withParams(bundledWorld('commit-all-yes', model), { refuse: 'c' });
  const faults: FaultSpec[] = [{ kind: 'delay', type: 'Abort', nth: 1, byUs: 1_000_000 }];
  // Three Prepare messages, three votes, two Aborts and the response.
  expect(statsOf(model, runToEnd({ ...world, faults, untilUs: 3_000_000 }))['commitMessages']).toBe(9);
});
