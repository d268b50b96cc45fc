/** The tests that every model must pass: the loss of each message type, and restarts of each role. */
import { describe, expect, test } from 'vitest';
import { deepEqual } from '../../src/base/plain';
import type { PlainObject } from '../../src/base/plain';
import type { Model } from '../../src/kernel/api/model';
import type { FaultSpec, WorldSpec } from '../../src/kernel/api/spec';
import { parseScenario } from '../../src/scenario/parse/parse';
import { sampleOf } from '../sampling';
import { eventsOf } from './bundled-world';
import { runToEnd } from './run';
import type { Run } from './run';

export interface FaultClassOptions {
  /**
   * Scenario texts without `faultline`, `title` and `model`. Each violates nothing and leaves time to recover. Together
   * they send every message type and use every role.
   */
  readonly setups: readonly string[];
  /** Whether the system made progress after the fault. By default, the last operation must return ok. */
  readonly hasRecovered?: (run: Run) => boolean;
  /** The latest time of an injected fault; by default, just before the last operation is invoked. */
  readonly faultsUntilUs?: number;
  /** Time from a crash to the restart. */
  readonly downUs?: number;
  /** By role: the invariants that the real protocol also violates after a restart, or `progress`. Comment on each. */
  readonly restartMayBreak?: { readonly [role: string]: readonly string[] };
  /** By role: the stable fields that the real protocol also resets at a restart. Comment on each. */
  readonly restartMayReset?: { readonly [role: string]: readonly string[] };
  /** By `reliable` message type: how to observe its loss, if no invariant or operation of the setups shows it. */
  readonly lossBreaks?: { readonly [type: string]: LossEffect };
}

interface LossEffect {
  /** Replaces `setups` for this message type. */
  readonly setup?: string;
  /** A property that holds without the loss, and that the loss breaks. */
  readonly property?: (run: Run) => boolean;
}

export function testFaultClasses(model: Model, options: FaultClassOptions): void {
  const { hasRecovered = lastOperationSucceeded, downUs = 20_000 } = options;
  const failuresOf = (run: Run): string[] => [...new Set(run.violated), ...(hasRecovered(run) ? [] : ['progress'])];
  let baselines: readonly Baseline[] | undefined;
  const getBaselines = (): readonly Baseline[] =>
    (baselines ??= options.setups.map((text) => runBaseline(model, text, options)));

  describe(`${model.id} under single faults`, () => {
    test('each setup succeeds without further faults', () => {
      expect(
        getBaselines().map(({ run }) => failuresOf(run)),
        'A setup must violate no invariant and must make progress. Use the safe parameters, or set `hasRecovered`',
      ).toEqual(options.setups.map(() => []));
    });

    const types = Object.keys(model.messages);
    const reliableTypes = types.filter((type) => model.messages[type]!.reliable === true);

    test.each(types.filter((type) => !reliableTypes.includes(type)))('recovers from a lost %s', (type) => {
      const results = getBaselines().flatMap((baseline, setup) =>
        sampleOf(lossesOf(baseline, type), 3).map((loss) => ({
          setup,
          loss,
          failures: failuresOf(runWith(baseline.world, [loss])),
        })),
      );
      expect(results.length, notSentMessage(type)).toBeGreaterThan(0);
      expect(
        results.filter(({ failures }) => failures.length > 0),
        `The model must recover from a lost ${type}. Add a retry, or mark the message \`reliable\` if the protocol assumes its delivery`,
      ).toEqual([]);
    });

    // The search stops at the first loss that breaks something, so it needs no sample.
    test.each(reliableTypes)('depends on the delivery of %s, which it declares reliable', (type) => {
      const { setup, property = () => true } = options.lossBreaks?.[type] ?? {};
      const isBroken = (run: Run): boolean => failuresOf(run).length > 0 || !property(run);
      const candidates = (setup === undefined ? getBaselines() : [runBaseline(model, setup, options)]).filter(
        (baseline) => lossesOf(baseline, type).length > 0,
      );
      expect(candidates.length, notSentMessage(type)).toBeGreaterThan(0);
      expect(
        candidates.some(({ run }) => isBroken(run)),
        `The setup and the property in \`lossBreaks.${type}\` must succeed without a loss`,
      ).toBe(false);
      const breaksSomething = candidates.some((baseline) =>
        lossesOf(baseline, type).some((loss) => {
          const faulty = runWith(baseline.world, [loss]);
          return isBroken(faulty) || hasLostOperation(baseline.run, faulty);
        }),
      );
      expect(
        breaksSomething,
        `${type} is marked \`reliable\`, but its loss breaks nothing. Remove the mark, or show the effect in \`lossBreaks\``,
      ).toBe(true);
    });

    test.each(Object.keys(model.roles))('recovers from one and from two restarts of a %s', (role) => {
      const allowed = [
        ...(options.restartMayBreak?.[role] ?? []),
        ...(options.restartMayReset?.[role] ?? []).map((field) => `resets ${field}`),
      ];
      const results = getBaselines().flatMap(({ world, run, untilUs }, setup) => {
        const times = [...new Set(run.log.t.subarray(0, run.log.length))].filter((t) => t + 3 * downUs < untilUs);
        const cases = world.nodes
          .filter((node) => node.role === role)
          .flatMap(({ id }) => times.map((t) => ({ node: id, atUs: t + 1 })));
        return sampleOf(evenlySpaced(cases, 60), 6).flatMap(({ node, atUs }) =>
          [[atUs], [atUs, atUs + 2 * downUs]].map((crashes) => {
            const faulty = runWith(
              world,
              crashes.map((at) => ({ kind: 'crash', node, atUs: at, restartUs: at + downUs })),
            );
            const failures = [
              ...failuresOf(faulty),
              ...resetFields(faulty, node, model.roles[role]!.process.stable ?? []),
            ];
            return { setup, node, crashes, failures: failures.filter((failure) => !allowed.includes(failure)) };
          }),
        );
      });
      expect(
        results.length,
        `A setup must have a ${role}, and time for two restarts. Invoke its last operation later, or set \`faultsUntilUs\``,
      ).toBeGreaterThan(0);
      expect(
        results.filter(({ failures }) => failures.length > 0),
        `The model must recover from a restart of a ${role}. Fix \`stable\` or \`onRestart\`. If the real protocol fails too, list the failure in \`restartMayBreak\` or \`restartMayReset\``,
      ).toEqual([]);
    });
  });
}

interface Baseline {
  readonly world: WorldSpec;
  readonly run: Run;
  /** The latest time of an injected fault. */
  readonly untilUs: number;
}

function runBaseline(model: Model, text: string, { faultsUntilUs }: FaultClassOptions): Baseline {
  const { scenario, problems } = parseScenario(`faultline: 1\ntitle: Faults\nmodel: ${model.id}\n${text}`, [model]);
  expect(problems, 'A setup must be a valid scenario without `faultline`, `title` and `model`').toEqual([]);
  const { world } = scenario!;
  const run = runWith(world, []);
  return { world, run, untilUs: faultsUntilUs ?? (run.view.operations.at(-1)?.invokedUs ?? world.untilUs / 2) - 1 };
}

/** Returns one fault for each of the first 30 messages of this type that leave time to recover. */
function lossesOf({ run, untilUs }: Baseline, type: string): FaultSpec[] {
  return eventsOf(run, 'send')
    .filter((send) => send.type === type && send.to !== send.node && send.t <= untilUs)
    .slice(0, 30)
    .map((_, i) => ({ kind: 'lose', type, nth: i + 1 }));
}

function notSentMessage(type: string): string {
  return `A setup must send ${type} before its last operation, or before \`faultsUntilUs\`. Extend a workload, or add a setup`;
}

/** Returns whether an operation that completes in the baseline never returns in the faulty run. */
function hasLostOperation(baseline: Run, faulty: Run): boolean {
  const pendingCount = ({ view }: Run): number => view.operations.filter(({ status }) => status === undefined).length;
  return pendingCount(faulty) > pendingCount(baseline);
}

function runWith(world: WorldSpec, faults: readonly FaultSpec[]): Run {
  return runToEnd({ ...world, faults: [...world.faults, ...faults] }, { freeze: false });
}

function lastOperationSucceeded({ view }: Run): boolean {
  return view.operations.at(-1)?.status === 'ok';
}

function evenlySpaced<T>(items: readonly T[], count: number): readonly T[] {
  return items.length <= count
    ? items
    : Array.from({ length: count }, (_, i) => items[Math.floor((i * items.length) / count)]!);
}

/** Returns the stable fields that a restart handler set back to the value they had after the node's first start. */
function resetFields(run: Run, node: string, stable: readonly string[]): string[] {
  const restartTimes = eventsOf(run, 'restart')
    .filter((event) => event.node === node)
    .map(({ t }) => t);
  const changes = eventsOf(run, 'state').filter((event) => event.node === node);
  const initial = Object.assign(
    {},
    ...changes.filter(({ t }) => t === changes[0]!.t).map(({ set }) => set),
  ) as PlainObject;
  const byHandler = changes.filter(({ t, role }) => role === undefined && restartTimes.includes(t));
  return stable
    .filter((field) => byHandler.some(({ set }) => field in set && deepEqual(set[field], initial[field])))
    .map((field) => `resets ${field}`);
}
