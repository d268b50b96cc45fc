/** One fault on a scenario that shows a remedy: what is red must be true, and *Why* must say what it rests on. */
import { expect, test } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { boundsOf, faultCandidates } from '../../src/explore/faults/choices';
import type { FaultSpec } from '../../src/kernel/api/spec';
import { MODELS } from '../../src/models/registry';
import { faultText } from '../../src/scenario/fault-text';
import { runScenario } from '../../src/scenario/run/run';
import type { Scenario } from '../../src/scenario/scenario';
import { sentenceOf, recoveriesOf } from '../../src/trace/lesson';
import { labelOf } from '../../src/trace/trace';
import type { Trace } from '../../src/trace/trace';
import { brokenAssumptions } from '../../src/why/assumptions';
import { findCauses } from '../../src/why/causes';
import { createLab } from '../../src/why/experiment';
import { violationAt, violationEvents } from '../../src/why/property';
import { findRemedies } from '../../src/why/remedies';
import { reportOf, whyLines } from '../../src/why/report';
import { stepsOf } from '../../src/why/steps';
import { suspectsOf } from '../../src/why/suspects';
import { bundledFiles, idOf } from '../bundled';
import { sharedParse } from '../bundled-runs';
import { IS_FULL, catalogueSample, sampleOf, withinBudget } from '../sampling';

const BUNDLED = new Map(
  bundledFiles('.scenario.yaml').map(({ path, text, files }) => [idOf(path), sharedParse(text, files).scenario!]),
);
const LINKED = new Set(
  MODELS.flatMap(({ designChoices = [] }) => designChoices.map((each) => each.scenario?.split('/')[1])),
);
const REMEDIES = [...BUNDLED].filter(([id, { verdict }]) => LINKED.has(id) || verdict?.isFailure === false);

/** Outside a sweep, faults × events of one scenario is at most `MAX_EVENTS`, unless that leaves under `MIN_FAULTS`. */
const MAX_EVENTS = 6_000;
const MIN_FAULTS = 10;

const traceOf = (scenario: Scenario): Trace => runScenario({ ...scenario, expect: [] }).trace;
const withFault = (scenario: Scenario, fault: FaultSpec): Scenario => ({
  ...scenario,
  world: { ...scenario.world, faults: [...scenario.world.faults, fault] },
});

function whyOf(id: string, fault?: FaultSpec): string[] {
  const scenario = fault === undefined ? BUNDLED.get(id)! : withFault(BUNDLED.get(id)!, fault);
  const trace = traceOf(scenario);
  const steps = stepsOf(trace);
  return whyLines(runToEnd(reportOf(scenario, trace, steps)), steps);
}

/** Returns each lost message, and each crash of a server, with and without a restart. */
function singleFaults(scenario: Scenario, trace: Trace): FaultSpec[] {
  const { untilUs } = scenario.world;
  const bounds = boundsOf({ ...scenario, explore: undefined }, { faults: 1, only: ['lose', 'crash'] });
  return faultCandidates(trace, 0, untilUs, bounds).flatMap(({ fault }) =>
    fault.kind === 'crash' && 'atUs' in fault
      ? [fault, { ...fault, restartUs: fault.atUs + Math.ceil(untilUs / 10) }]
      : [fault as FaultSpec],
  );
}

/** Returns up to `count` pauses and as many partitions, evenly spaced. Each ends after a tenth or a third of the run. */
function temporaryFaults(scenario: Scenario, trace: Trace, count: number): FaultSpec[] {
  const { untilUs } = scenario.world;
  return (['pause', 'partition'] as const).flatMap((kind) =>
    faultCandidates(trace, 0, untilUs, boundsOf({ ...scenario, explore: undefined }, { faults: 1, only: [kind] }))
      .filter((_, i, all) => i % Math.ceil(all.length / count) === 0)
      .map(({ fault }, i) => {
        const forUs = Math.ceil(untilUs / (i % 2 === 0 ? 3 : 10));
        return (
          fault.kind === 'partition' ? { ...fault, untilUs: fault.atUs + forUs } : { ...fault, forUs }
        ) as FaultSpec;
      }),
  );
}

test.each(catalogueSample(REMEDIES))(
  'each red what-if of %s has an assumption, a condition or a remedy',
  (_, original) => {
    const before = traceOf(original);
    const known = new Set(violationEvents(before).map((event) => labelOf(before, event)));
    const all = singleFaults(original, before);
    // The number of faults and the cost of each both grow with the run, so a run under load gets a sample.
    const isComplete = IS_FULL && before.length < 2_000;
    const faults = [
      ...(isComplete ? all : sampleOf(all, 6).slice(0, IS_FULL ? 40 : 12)),
      ...temporaryFaults(original, before, isComplete ? 20 : 2),
    ];
    const maxFaults = Math.max(MIN_FAULTS, MAX_EVENTS / before.length);
    const unexplained = withinBudget(faults, maxFaults).flatMap((fault) => {
      const scenario = withFault(original, fault);
      const trace = traceOf(scenario);
      return violationEvents(trace).flatMap((event) => {
        const id = labelOf(trace, event);
        if (known.has(id)) return [];
        const added = suspectsOf(scenario.world, trace).slice(
          scenario.world.faults.length - 1,
          scenario.world.faults.length,
        );
        if (brokenAssumptions(scenario.world, trace, added, event).length > 0) return [];
        const violation = violationAt(scenario, trace, event);
        const { remarks, changes } = runToEnd(findRemedies(createLab(scenario, trace), violation));
        return remarks.length + changes.length > 0 ? [] : [`${id}: ${faultText(fault)}`];
      });
    });
    expect(
      unexplained,
      'If the real protocol recovers, fix the model or mark the message `reliable`. Otherwise, state the `condition` of the invariant or the design choice',
    ).toEqual([]);
  },
);

test('a model with a reliable message says what a real system does', () => {
  const silent = MODELS.filter(
    ({ messages, ifLost }) => !ifLost && Object.values(messages).some((each) => each.reliable),
  );
  expect(
    silent.map(({ id }) => id),
    'Add `ifLost` to the model',
  ).toEqual([]);
});

test.each([
  ['two-centres-siblings', 'Update', 'west', /^The run ends before east asks west .* at 10 s\./],
  ['order-planned', 'Step', 'plan', /^The run ends before .* retries at 30\.04 s\./],
])('%s recovers from a lost %s after its end', (id, type, from, sentence) => {
  const fault = { kind: 'lose', type, from, nth: 1 } as const;
  const scenario = withFault(BUNDLED.get(id)!, fault);
  expect(whyOf(id, fault)[0]).toMatch(sentence);
  expect(sentenceOf(traceOf(scenario))).toMatchObject({ kind: 'neutral' });
  const longer = runScenario({ ...scenario, world: { ...scenario.world, untilUs: 70_000_000 } });
  expect(longer.invariants.filter(({ holds, notChecked }) => !holds && !notChecked)).toEqual([]);
});

test('a blocked two-phase commit stays a violation', () => {
  expect(recoveriesOf(traceOf(BUNDLED.get('commit-in-doubt')!))).toEqual([]);
  expect(whyOf('commit-in-doubt')[0]).toContain('violates no-lock-for-ever');
});

test('Why names a broken assumption first, and offers no remedy that the run has', () => {
  const lines = whyOf('generals-four-lieutenant-lies', { kind: 'lose', type: 'Order', to: 'lieutenant-1', nth: 1 });
  expect(lines[0]).toMatch(/^This model assumes that every order arrives\. \w/);
  expect(lines.join('\n')).not.toContain('three generals');
});

test('Why names no lost message whose retry would not prevent the violation', () => {
  const cut = { groups: [['node-1'], ['dispatcher', 'node-2', 'ann']] };
  const text = whyOf('timeout-long', { kind: 'partition', atUs: 1, untilUs: 5_000_000, cut }).join('\n');
  expect(text).toMatch(/^Step \d+ violates strong-accuracy/);
  expect(text).toContain('lost or late heartbeats');
});

test('a repeated query of one web server is not attributed to two', () => {
  const lines = whyOf('cache-invalidated-by-stream', { kind: 'lose', type: 'Row', from: 'db-west', nth: 1 });
  expect(lines[0]).toContain('web-west has two pending queries');
});

test('a fault after the violation is no cause, and does not hide the earlier one', () => {
  const scenario = BUNDLED.get('leap-second-smeared')!;
  const trace = traceOf(scenario);
  const violation = violationAt(scenario, trace, violationEvents(trace)[0]!);
  const { needed, remarks } = runToEnd(findCauses(createLab(scenario, trace), violation));
  expect([needed.map(({ removal }) => removal), remarks]).toEqual([[{ of: 'fault', index: 0 }], []]);
});

test.each([
  ['phoenix-overwrites-patch', '- Phoenix'],
  ['failed-write-appears', '- Read repair'],
])('%s is not offered the cause of its failure', (id, remedy) => {
  expect(whyOf(id).join('\n')).not.toContain(remedy);
});

test('a pivot that times out is retried, and never compensated', () => {
  const trace = traceOf(
    withFault(BUNDLED.get('saga-pivot')!, { kind: 'pause', node: 'card', atUs: 15_000, forUs: 300_000 }),
  );
  expect(trace.labels).not.toContain('Compensate');
});

test.each([
  ['serial-one-order', 'never-idle'],
  ['leap-second-smeared', 'servers-agree'],
])('%s leads with its verdict, and names %s as the cost', (id, invariant) => {
  expect(whyOf(id).slice(0, 2)).toEqual([
    BUNDLED.get(id)!.verdict!.text,
    expect.stringContaining(`cost is a violation of ${invariant}`),
  ]);
});

test('a remedy is not offered if its run stops short of the fault', () => {
  const lines = whyOf('canary-rolled-back', { kind: 'lose', type: 'Install', to: 'canary', nth: 2 });
  expect(lines.join('\n')).toContain('violates few-see-errors');
  expect(lines).not.toContain('What prevents it');
});

test('a remedy is not offered if its run leaves the operations without a result', () => {
  const text = whyOf('chain-head-answers', { kind: 'crash', node: 'master', atUs: 0 }).join('\n');
  expect(text).not.toContain('- Acknowledgement by the tail');
  expect(text).toMatch(/With acknowledgement by the tail, this run has no such violation, but/);
});
