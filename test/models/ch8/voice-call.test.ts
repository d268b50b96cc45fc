// @module-tag slow
import { describe, expect, test } from 'vitest';
import type { WorldSpec } from '../../../src/kernel/api/spec';
import { model } from '../../../src/models/ch8/voice-call';
import { bundledWorld, eventsOf, statsOf, withParams } from '../bundled-world';
import { pick, runToEnd, SEEDS } from '../run';
import { IS_UNSCALED, scaled, seeds } from '../../sampling';

const MS = 1_000;
const call = bundledWorld('voice-over-tcp', model);
const figures = bundledWorld('voice-figures', model);
const withTransport = (transport: string, world: WorldSpec = call): WorldSpec => withParams(world, { transport });

function outcome(world: WorldSpec) {
  const run = runToEnd(world, { freeze: false });
  const listener = run.view.byRole('listener')[0]!.state as {
    tcp: { played: number[] } | null;
    udp: { played: number[] } | null;
  };
  return { ...run, run, tcp: listener.tcp?.played, udp: listener.udp?.played, stats: statsOf(model, run) };
}
const retransmissions = (world: WorldSpec) =>
  eventsOf(outcome(world).run, 'send')
    .filter(({ type }) => type === 'Retransmit')
    .map(({ t, body }) => [t / MS, body['frame']]);

describe('the same call over TCP and UDP', () => {
  test('the two scenarios differ in the transport only, and lose the same frame', () => {
    const udp = bundledWorld('voice-over-udp', model);
    // Over UDP there are no acknowledgements to lose.
    const faults = call.faults.filter((fault) => !('type' in fault && fault.type === 'Ack'));
    expect(faults.length).toBe(call.faults.length - 1);
    expect({ ...udp, title: call.title, params: { ...udp.params, transport: 'tcp' } }).toEqual({ ...call, faults });
    const lost = [call, udp].map((world) =>
      eventsOf(outcome(world).run, 'lose')
        .filter(({ type }) => type === 'Frame')
        .map(({ t }) => t),
    );
    expect(lost).toEqual([[55 * MS], [55 * MS]]);
  });

  test('TCP plays every frame, and the later ones 80 ms late', () => {
    const { tcp, stats, violated } = outcome(call);
    expect(tcp).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
    expect(stats).toEqual({ tcpLostFrames: 0, tcpDelayMeanUs: ((2 * 70 + 6 * 150) / 8) * MS, tcpDelayMaxUs: 150 * MS });
    expect(violated).toEqual(['steady-delay']);
  });

  test('UDP skips the lost frame and plays the others after 70 ms', () => {
    const { udp, stats, violated } = outcome(withTransport('udp'));
    expect(udp).toEqual([1, 2, 4, 5, 6, 7, 8]);
    expect(stats).toEqual({ udpLostFrames: 1, udpDelayMeanUs: 70 * MS, udpDelayMaxUs: 70 * MS });
    expect(violated).toEqual(['nothing-lost']);
  });
});

describe('retransmission', () => {
  const lose = (...frames: number[]): WorldSpec => ({
    ...call,
    faults: frames.map((nth) => ({ kind: 'lose', type: 'Frame', nth })),
  });

  test('a lost acknowledgement is covered by the next one (RFC 9293 §3.4)', () => {
    expect(
      retransmissions({
        ...call,
        faults: [
          { kind: 'lose', type: 'Ack', nth: 2 },
          { kind: 'lose', type: 'Ack', nth: 4 },
        ],
      }),
    ).toEqual([]);
  });

  test('the third duplicate acknowledgement triggers a fast retransmit (RFC 5681 §3.2)', () => {
    // Frames 4, 5 and 6 arrive at 90, 110 and 130 ms, their acknowledgements 30 ms later.
    expect(retransmissions(lose(3))).toEqual([[160, 3]]);
  });

  test('without fast retransmit, the timer fires one timeout after the last new acknowledgement (RFC 6298 §5.3, §5.4)', () => {
    expect(retransmissions(withParams(lose(3), { duplicateAcks: 100 }))).toEqual([[80 + 200, 3]]);
  });

  test('the timeout doubles with every attempt (RFC 6298 §5.5)', () => {
    const world = withParams(lose(8), { duplicateAcks: 100 });
    const lostRetransmits = [1, 2, 3].map((nth) => ({ kind: 'lose' as const, type: 'Retransmit', nth }));
    // Frame 7, sent at 120 ms, is acknowledged at 180 ms; frame 8 was sent at 140.
    expect(retransmissions({ ...world, faults: [...world.faults, ...lostRetransmits], untilUs: 10_000 * MS })).toEqual([
      [380, 8],
      [780, 8],
      [1_580, 8],
      [3_180, 8],
    ]);
  });

  test('a partial acknowledgement triggers immediate retransmission of the next missing frame (RFC 6582 §3.2)', () => {
    // Frames 3, 5 and 6 reveal the loss of frame 2 at 160 ms. The acknowledgement of its retransmission arrives at 220
    // ms and asks for frame 4.
    expect(retransmissions(lose(2, 4))).toEqual([
      [160, 2],
      [220, 4],
    ]);
  });

  test('plays a duplicated frame once', () => {
    const faults = [{ kind: 'duplicate' as const, type: 'Frame', nth: 2, afterUs: 5 * MS }];
    const [tcp, udp] = ['tcp', 'udp'].map((transport) => outcome({ ...withTransport(transport), faults }));
    expect([tcp!.tcp, udp!.udp]).toEqual([
      [1, 2, 3, 4, 5, 6, 7, 8],
      [1, 2, 3, 4, 5, 6, 7, 8],
    ]);
  });
});

describe('a playout buffer', () => {
  const lateFrames = (playoutDelayMs: number): number =>
    seeds(100).reduce(
      (sum, seed) =>
        sum +
        outcome({
          ...withParams(withTransport('udp', figures), { playoutDelay: playoutDelayMs * MS }),
          seed,
          network: { ...figures.network, loss: 0 },
        }).stats['udpLostFrames']!,
      0,
    );

  test('trades delay for loss: a longer playout delay means fewer late frames', () => {
    // Packets take 20 to 50 ms, so 30 ms are enough for all of them.
    const counts = [0, 5, 10, 20, 30].map(lateFrames);
    expect(counts).toEqual([...counts].sort((a, b) => b - a));
    expect(counts[0]! / scaled(100)).toBeGreaterThan(10);
    expect(counts.at(-1)).toBe(0);
  });
});

describe('calls of 50 frames with 5% packet loss', () => {
  const runs = SEEDS.map((seed) => outcome({ ...figures, seed: seed + 1 }));
  const statValues = (name: string) => runs.map(({ stats }) => stats[name]!);
  const mean = (values: readonly number[]) => values.reduce((sum, value) => sum + value, 0) / values.length;
  /** Asserts that the mean rounds to the figure. A reduced sample may be off by three standard errors more. */
  const expectMean = (values: readonly number[], figure: number): void => {
    const average = mean(values);
    const standardError = Math.sqrt(mean(values.map((value) => (value - average) ** 2)) / values.length);
    expect(Math.abs(average - figure)).toBeLessThan(0.5 + (IS_UNSCALED ? 0 : 3 * standardError));
  };
  const inMs = (name: string) => statValues(name).map((us) => us / MS);

  test('both receivers get the same packets: UDP misses exactly the frames whose first transmission was lost', () => {
    for (const { run, udp } of runs.slice(0, 200)) {
      const arrived = eventsOf(run, 'deliver').filter(({ type }) => type === 'Frame').length;
      expect(udp).toHaveLength(arrived);
    }
  });

  test('running both receivers together does not change the TCP results', () => {
    for (const seed of [1, 2, 3]) {
      const both = outcome({ ...figures, seed }).stats;
      expect(both).toMatchObject(outcome({ ...withTransport('tcp', figures), seed }).stats);
    }
  });

  test('matches the note: TCP loses nothing, with a mean delay of 158 ms and a max of 217; UDP loses 5% at a constant 74 ms', () => {
    expect(statValues('tcpLostFrames').every((lost) => lost === 0)).toBe(true);
    expectMean(inMs('tcpDelayMeanUs'), 158);
    expectMean(inMs('tcpDelayMaxUs'), 217);
    expectMean(
      statValues('udpLostFrames').map((lost) => lost * 2),
      5,
    );
    expectMean(inMs('udpDelayMeanUs'), 74);
    expect(runs.every(({ stats }) => stats['udpDelayMaxUs'] === stats['udpDelayMeanUs'])).toBe(true);
  });
});

/**
 * Returns a world with loss in both directions, reordering, duplicates, and a one-way or two-way partition of 300 ms.
 */
function randomFaultWorld(seed: number, transport: string): WorldSpec {
  const atUs = pick(seed, 1, 500) * MS;
  const cut = seed % 2 === 0 ? { groups: [['alice'], ['bob']] } : { from: ['bob'], to: ['alice'] };
  return {
    ...withParams(call, { transport, frames: 25 }),
    seed,
    network: { latency: { kind: 'exponential', meanUs: 30 * MS }, loss: 0.1, duplicate: 0.05, links: [] },
    faults: [{ kind: 'partition', atUs, untilUs: atUs + 300 * MS, cut }],
    untilUs: 120_000 * MS,
  };
}

describe('loss, delay, duplicates and a partition, across seeds', () => {
  const violations = (transport: string) =>
    SEEDS.map((seed) => runToEnd(randomFaultWorld(seed, transport), { freeze: false }).violated);
  const [tcp, udp] = [violations('tcp'), violations('udp')];
  const count = (runs: readonly (readonly string[])[], id: string) =>
    runs.filter((violated) => violated.includes(id)).length;

  test('both transports play frames in order', () => {
    expect([count(tcp, 'played-in-order'), count(udp, 'played-in-order')]).toEqual([0, 0]);
  });

  test('TCP loses no frame; UDP loses frames in most runs', () => {
    expect(count(tcp, 'nothing-lost')).toBe(0);
    expect(count(udp, 'nothing-lost') / udp.length).toBeGreaterThan(0.9);
  });

  test('UDP keeps the delay constant; TCP does not', () => {
    expect(count(udp, 'steady-delay')).toBe(0);
    expect(count(tcp, 'steady-delay') / tcp.length).toBeGreaterThan(0.9);
  });
});

test.each(['tcp', 'udp'])('with %s, a frame that was played before a crash is not lost', (transport) => {
  const world = withParams({ ...call, faults: [] }, { transport, frames: 3 });
  const lostAfterCrashAt = (atUs: number) =>
    outcome({ ...world, faults: [{ kind: 'crash', node: 'bob', atUs }] }).stats[`${transport}LostFrames`];
  const firstPlayedUs = outcome(world).stats[`${transport}DelayMaxUs`]!;
  const lost = [-10, 10, 30, 50].map((ms) => lostAfterCrashAt(firstPlayedUs + ms * MS));
  expect(lost).toEqual([3, 2, 1, 0]);
});
