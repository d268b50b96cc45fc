/** Decides whether a finished run supports the verdict of its scenario. */
import { deepEqual } from '../../base/plain';
import { KIND } from '../../kernel/event';
import type { World } from '../../kernel/world';
import type { Decisive } from '../../trace/lesson';
import { find } from '../../trace/match';
import { labelOf } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import type { Expectation, ScenarioVerdict } from '../scenario';
import { startJudging } from './expect';
import { uncheckedInvariants } from './unchecked';
import type { Unchecked } from './unchecked';

/** The budget of one expectation, about 0.2 s. An expectation that needs more does not support a verdict. */
const MAX_SLICES = 100;
const STEPS_PER_SLICE = 2_000;

export function findDecisive(
  { at, text, isRemedy, params, expect }: ScenarioVerdict,
  world: World,
  trace: Trace,
): Decisive | undefined {
  if (world.over?.reason === 'limit' || world.over?.error !== undefined) return undefined;
  if (Object.entries(params).some(([name, value]) => !deepEqual(world.spec.params[name]!, value))) return undefined;
  const event = find(trace, at);
  if (event < 0 || hasUnexpectedViolation(trace, expect)) return undefined;
  return meetsAll(expect, world, trace) ? { event, verdict: text, ...(!isRemedy && { isCost: true }) } : undefined;
}

export function meetsAll(expect: readonly Expectation[], world: World, trace: Trace): boolean {
  const unchecked = uncheckedInvariants(world);
  return expect.every((expectation) => isMet(expectation, trace, unchecked));
}

function hasUnexpectedViolation(trace: Trace, expect: readonly Expectation[]): boolean {
  const expected = new Set(expect.flatMap((each) => (each.kind === 'violated' ? [each.invariant] : [])));
  for (let i = 0; i < trace.length; i++)
    if (trace.kind[i] === KIND.violation && !expected.has(labelOf(trace, i))) return true;
  return false;
}

function isMet(expectation: Expectation, trace: Trace, unchecked: Unchecked): boolean {
  const job = startJudging(expectation, trace, unchecked);
  for (let slice = 0; slice < MAX_SLICES; slice++) if (job.advance(STEPS_PER_SLICE)) return job.verdict!.ok;
  return false;
}
