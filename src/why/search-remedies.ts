/** Finds the remedies of a user's protocol, which declares none: each parameter value is a candidate for a short search. */
import type { PlainObject } from '../base/plain';
import { boundsOf } from '../explore/choices';
import { searchFaultText } from '../explore/describe-fault';
import { goalForInvariant } from '../explore/goal';
import type { Goal } from '../explore/goal';
import type { DesignChange, Remedies } from '../rpc/why';
import { listText } from '../trace/labels/wording';
import { verdictOf } from './experiment';
import type { Lab, Trial } from './experiment';
import { checkLuck } from './luck';
import type { Failure } from './luck';
import { otherValues, settingsText, withParams } from './parameters';
import type { Violation } from './property';
import { undoneWork } from './work-done';

/** The number of events that the searches of all remedies may simulate. A run also costs `EVENTS_PER_RUN`. */
const SEARCH_EVENTS = 150_000;
const EVENTS_PER_RUN = 100;
/** The min length of a search, unless it is exhaustive. */
export const MIN_SCHEDULES = 20;

const NO_PROOF = 'A short search with other faults did not find this violation again. That is no proof.';

export function* searchRemedies(lab: Lab, violation: Violation): Generator<void, Remedies> {
  const { world } = lab.scenario;
  const { goal } = violation;
  if (goal === undefined) return { changes: [], remarks: [] };
  const avoiding: { readonly key: string; readonly params: PlainObject; readonly trial: Trial }[] = [];
  for (const [name, spec] of Object.entries(world.model.params))
    for (const value of otherValues(spec, world.params[name]!)) {
      const params = { [name]: value };
      const scenario = { ...lab.scenario, world: withParams(world, params) };
      const trial = yield* lab.run(scenario.world);
      if (trial === undefined || verdictOf(trial, violation) !== 'holds') continue;
      // A protocol that does nothing violates no invariant.
      if ((yield* undoneWork({ scenario, trace: trial.trace }, lab)) !== undefined) continue;
      // Values with the same key are alternatives: one value of a numeric parameter is enough.
      const key = typeof value === 'number' ? name : settingsText(world, params);
      avoiding.push({ key, params, trial });
    }
  const found = new Map<string, DesignChange>();
  const fragile = new Map<string, boolean>();
  const clientLab = withClientCrashes(lab);
  const fragileToClients = new Map<string, boolean>();
  for (const { key, params, trial } of avoiding) {
    if (found.get(key)?.violates.length === 0) continue;
    const share = SEARCH_EVENTS / avoiding.length / (trial.trace.length + EVENTS_PER_RUN) / lab.cost;
    const maxSchedules = Math.max(MIN_SCHEDULES, share);
    let broken = yield* search(lab, params, trial, [goal], maxSchedules, fragile);
    if (broken === undefined) continue;
    // A client's crash can reveal what a value costs. It rules out no value, because it defeats most rules of progress.
    if (broken.size === 0 && clientLab !== undefined)
      broken = (yield* search(clientLab, params, trial, [], maxSchedules, fragileToClients)) ?? broken;
    const inThisRun = [...trial.violated.keys()].filter((id) => !lab.violated.has(id));
    const violates = [...inThisRun, ...broken.keys()];
    const text = [
      `${violation.id} then holds.`,
      ...(inThisRun.length === 0 ? [] : [`But this run violates ${listText(inThisRun)}.`]),
      ...[...broken].map(([id, failure]) => `But ${id} is violated ${conditionText(failure)}.`),
    ].join(' ');
    const setting = settingsText(world, params);
    if (!found.has(key) || violates.length === 0)
      found.set(key, { lead: `${setting}.`, text, action: `Try ${setting}`, params, violates });
  }
  const changes = [...found.values()].sort((a, b) => a.violates.length - b.violates.length);
  return { changes, remarks: changes.length === 0 ? [] : [NO_PROOF] };
}

/** Returns a lab whose searches crash only clients. Undefined if the run has no crash, or `explore` names the nodes. */
function withClientCrashes(lab: Lab): Lab | undefined {
  const { scenario } = lab;
  const { clients } = boundsOf(scenario);
  if (clients.length === 0 || !scenario.world.faults.some(({ kind }) => kind === 'crash')) return undefined;
  return { ...lab, scenario: { ...scenario, explore: { ...scenario.explore, nodes: clients } } };
}

/**
 * Searches with these parameters, and resolves to undefined if one of `goals` is violated. Otherwise, resolves to the
 * other invariants that the search violates only with these parameters. `fragile` caches the search without them.
 */
function* search(
  { scenario, violated }: Lab,
  params: PlainObject,
  trial: Trial,
  goals: readonly Goal[],
  maxSchedules: number,
  fragile: Map<string, boolean>,
): Generator<void, ReadonlyMap<string, Failure> | undefined> {
  const changed = { ...scenario, world: withParams(scenario.world, params) };
  const broken = new Map<string, Failure>();
  for (;;) {
    const others = scenario.world.model.invariants
      .filter(({ id }) => !violated.has(id) && !trial.violated.has(id) && !broken.has(id) && fragile.get(id) !== true)
      .map(({ id }) => goalForInvariant(scenario, id)!);
    if (goals.length + others.length === 0) return broken;
    const failure = yield* checkLuck(changed, [...goals, ...others], maxSchedules);
    if (failure === undefined) return broken;
    const other = others.find((each) => each === failure.goal);
    if (other === undefined) return undefined;
    if (!fragile.has(other.id))
      fragile.set(other.id, (yield* checkLuck(scenario, [other], maxSchedules)) !== undefined);
    if (fragile.get(other.id) === false) broken.set(other.id, failure);
  }
}

function conditionText({ faults }: Failure): string {
  return faults.length === 0 ? 'with one fault fewer' : `with another fault: ${faults.map(searchFaultText).join('; ')}`;
}
