/** Continues the run of a scenario after its permanent faults have ended. */
import { firstWhere } from '../../base/structures/binary-search';
import type { FaultSpec } from '../../kernel/api/spec';
import { runWithFaultsEnded } from '../../kernel/longer-run';
import type { RunWithoutFaults } from '../../kernel/longer-run';
import { recoveriesOf } from '../../trace/lesson';
import { KIND, labelOf, nodeOf, traceOf } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import type { Scenario } from '../scenario';
import { violationsOf } from './recovery';
import { isUnsupportedSetup } from './unsupported-setup';

/** A fault that a restart, a resume or a heal ends. */
type EndedFault = { readonly kind: 'crash' | 'pause'; readonly node: string } | { readonly kind: 'partition' };

/** What happens to a violation if the permanent faults end after the run. */
export interface FaultEnd {
  /** The id of the invariant. */
  readonly id: string;
  readonly faults: readonly FaultSpec[];
  /** The temporary faults that end later, but before the invariant holds. The recovery may also need their end. */
  readonly laterFaults: readonly EndedFault[];
  readonly holdsAgain: boolean;
  /** The model's own words for the recovery. */
  readonly recovery: string | undefined;
  /** The other invariants that the longer run violates. */
  readonly stillViolated: readonly string[];
}

/** Returns one result for each violated invariant about the end of a run, and none if the longer run reaches a limit. */
export function* endFaults(run: {
  readonly scenario: Pick<Scenario, 'world'>;
  readonly trace: Trace;
}): Generator<void, FaultEnd[]> {
  const { scenario, trace } = run;
  const resolved = recoveriesOf(trace).map(({ event }) => labelOf(trace, event));
  const violated = violatedIds(trace).filter((id) => !resolved.includes(id));
  const longer = yield* continueWithFaultsEnded(scenario, violated);
  if (longer === undefined) return [];
  const { world, from, ended, holdsFrom, recoveries } = longer;
  const longerTrace = traceOf(trace.header, world.log);
  const violatedLater = violatedIds(longerTrace);
  const permanentEndUs = scenario.world.untilUs + 1;
  const firstLater = firstWhere(from, longerTrace.length, (event) => longerTrace.t[event]! > permanentEndUs);
  return [...recoveries].map(([id, recovery]) => ({
    id,
    faults: ended,
    laterFaults: faultsEndedIn(longerTrace, firstLater, holdsFrom.get(id) ?? -1),
    holdsAgain: holdsFrom.has(id),
    recovery,
    stillViolated: violatedLater.filter((other) => other !== id),
  }));
}

function faultsEndedIn(trace: Trace, first: number, last: number): EndedFault[] {
  const faults: EndedFault[] = [];
  for (let event = first; event <= last; event++) {
    const kind = trace.kind[event];
    if (kind === KIND.restart) faults.push({ kind: 'crash', node: nodeOf(trace, event) });
    else if (kind === KIND.resume) faults.push({ kind: 'pause', node: nodeOf(trace, event) });
    else if (kind === KIND.heal) faults.push({ kind: 'partition' });
  }
  return faults;
}

function violatedIds(trace: Trace): string[] {
  return [...new Set(violationsOf(trace).map((event) => labelOf(trace, event)))];
}

/** Returns undefined if there is no such run, or if the model rejects it. `invariants` are the violated ones. */
function* continueWithFaultsEnded(
  { world }: Pick<Scenario, 'world'>,
  invariants: readonly string[],
): Generator<void, RunWithoutFaults | undefined> {
  try {
    return yield* runWithFaultsEnded(world, invariants);
  } catch (error) {
    if (isUnsupportedSetup(error)) return undefined;
    throw error;
  }
}
