/** One fault on a scenario that shows a remedy: what is red must be true, and *Why* must say what it rests on. */
import { expect, test } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { boundsOf, faultCandidates } from '../../src/explore/choices';
import type { FaultSpec } from '../../src/kernel/api/spec';
import { MODELS } from '../../src/models/registry';
import { faultText } from '../../src/scenario/fault-text';
import { parseScenario } from '../../src/scenario/parse/parse';
import { runScenario } from '../../src/scenario/run/run';
import type { Scenario } from '../../src/scenario/scenario';
import { decisiveOf, recoveriesOf } from '../../src/trace/lesson';
import { labelOf } from '../../src/trace/trace';
import type { Trace } from '../../src/trace/trace';
import { brokenAssumptions } from '../../src/why/assumptions';
import { createLab } from '../../src/why/experiment';
import { violationAt, violationEvents } from '../../src/why/property';
import { findRemedies } from '../../src/why/remedies';
import { reportOf, whyLines } from '../../src/why/report';
import { stepsOf } from '../../src/why/steps';
import { suspectsOf } from '../../src/why/suspects';
import { bundledFiles, idOf } from '../bundled';
import { IS_FULL, quarterOf, sampleOf } from '../sampling';

const BUNDLED = new Map(
  bundledFiles('.scenario.yaml').map(({ path, text, files }) => [
    idOf(path),
    parseScenario(text, MODELS, files).scenario!,
  ]),
);
const LINKED = new Set(
  MODELS.flatMap(({ designChoices = [] }) => designChoices.map((each) => each.scenario?.split('/')[1])),
);
const REMEDIES = [...BUNDLED].filter(([id, { verdict }]) => LINKED.has(id) || verdict?.isFailure === false);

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

test.each(quarterOf(REMEDIES))(
  'each red what-if of %s has an assumption, a limit or a remedy',
  { tags: 'slow' },
  (_, original) => {
    const before = traceOf(original);
    const known = new Set(violationEvents(before).map((event) => labelOf(before, event)));
    const all = singleFaults(original, before);
    // The number of faults and the cost of each both grow with the run, so a run under load gets a sample.
    const faults = IS_FULL && before.length < 2_000 ? all : sampleOf(all, 6).slice(0, IS_FULL ? 40 : 12);
    const unexplained = faults.flatMap((fault) => {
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
        const { changes, remarks } = runToEnd(
          findRemedies(createLab(scenario, trace), violationAt(scenario, trace, event)),
        );
        return changes.length + remarks.length > 0 ? [] : [`${id}: ${faultText(fault)}`];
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
  expect(decisiveOf(traceOf(scenario))).toMatchObject({ isFailure: false, isNeutral: true });
  const longer = runScenario({ ...scenario, world: { ...scenario.world, untilUs: 70_000_000 } });
  expect(longer.invariants.filter(({ holds, notChecked }) => !holds && !notChecked)).toEqual([]);
});

test('a blocked two-phase commit stays a violation', () => {
  expect(recoveriesOf(traceOf(BUNDLED.get('commit-in-doubt')!))).toEqual([]);
  expect(whyOf('commit-in-doubt')[0]).toContain('violates no-lock-for-ever');
});

test('Why names a broken assumption first, and offers no remedy that the run has', () => {
  const lines = whyOf('generals-four-lieutenant-lies', { kind: 'lose', type: 'Order', to: 'lieutenant-1', nth: 1 });
  expect(lines[0]).toMatch(/^This model assumes that Order arrives\. \w/);
  expect(lines.join('\n')).not.toContain('three generals');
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

test('a remedy with a remaining violation leads with its verdict', () => {
  expect(whyOf('serial-one-order').slice(0, 2)).toEqual([
    BUNDLED.get('serial-one-order')!.verdict!.text,
    expect.stringContaining('cost is a violation of never-idle'),
  ]);
});
