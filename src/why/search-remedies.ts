/** Finds the remedies of a user's protocol, which declares none: each parameter value is a candidate for a search. */
import type { PlainObject } from '../base/plain';
import { boundsOf } from '../explore/faults/choices';
import { searchFaultText } from '../explore/faults/describe-fault';
import { goalForInvariant } from '../explore/goal';
import type { Goal } from '../explore/goal';
import { variationText } from '../explore/report/summary';
import type { DesignChange, Remedies } from '../rpc/why';
import { listText } from '../trace/labels/wording';
import { isDuration } from './duration-parameters';
import { verdictOf } from './experiment';
import type { Lab, Trial } from './experiment';
import type { Failure } from './luck';
import { otherValues, settingsText, withParams } from './parameters';
import type { Violation } from './property';
import { checkRemedy, checkWithOwnFaults } from './remedy-check';
import type { Coverage } from './remedy-check';
import { undoneWork } from './work-done';

/** The number of events that the searches of all remedies may simulate. A run also costs `EVENTS_PER_RUN`. */
const SEARCH_EVENTS = 150_000;
const EVENTS_PER_RUN = 100;
/** The min length of a search, unless it is exhaustive. */
export const MIN_SCHEDULES = 20;

const COVERAGE_TEXTS: { readonly [C in Coverage]: string } = {
  complete: 'holds in the scenario’s whole search.',
  limited: 'holds in the scenario’s whole search, but some activity lies outside its limits.',
  unfinished: 'holds in this run. The scenario’s search is unfinished, so a failure is still possible.',
  inconclusive:
    'holds in this run, but the search is too long to check this change here. Make the change, and search again.',
  short: 'holds in a short search with the kinds of fault of this run. That is no proof.',
};

interface Checked {
  readonly coverage: Coverage;
  /** The other invariants that the search violates only with the changed parameters. */
  readonly broken: ReadonlyMap<string, Failure>;
  /** Those that it violates with and without them. */
  readonly remaining: readonly string[];
}

export function* searchRemedies(lab: Lab, violation: Violation): Generator<void, Remedies> {
  const { world } = lab.scenario;
  const { goal } = violation;
  if (goal === undefined) return { changes: [], remarks: [] };
  const avoiding: { readonly key: string; readonly params: PlainObject; readonly trial: Trial }[] = [];
  const rejections = new Map<string, string>();
  for (const [name, spec] of Object.entries(world.model.params))
    for (const value of otherValues(spec, world.params[name]!)) {
      const params = { [name]: value };
      const scenario = { ...lab.scenario, world: withParams(world, params) };
      const trial = yield* lab.run(scenario.world);
      if (trial === undefined || verdictOf(trial, violation) !== 'holds') continue;
      // A protocol that does nothing violates no invariant.
      if ((yield* undoneWork({ scenario, trace: trial.trace }, lab)) !== undefined) continue;
      if (typeof value === 'number' && isDuration(name, value / Number(world.params[name]), lab.trace, trial.trace)) {
        rejections.set(name, `Another value of ${name} avoids the violation in this run, but only changes the timing.`);
        break;
      }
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
    const setting = settingsText(world, params);
    const checked = yield* search(lab, params, trial, [goal], maxSchedules, fragile);
    if (!('coverage' in checked)) {
      const failure = checked.goal === goal ? 'the violation recurs' : 'the code fails';
      if (!rejections.has(key))
        rejections.set(key, `With ${setting}, this run passes, but ${failure} ${conditionText(checked)}.`);
      continue;
    }
    if (checked.coverage === 'inconclusive') {
      rejections.set(key, `With ${setting}, ${violation.id} ${COVERAGE_TEXTS.inconclusive}`);
      continue;
    }
    let { broken } = checked;
    // A client's crash can reveal what a value costs. It rules out no value, because it defeats most rules of progress.
    if (broken.size === 0 && clientLab !== undefined) {
      const withCrashes = yield* search(clientLab, params, trial, [], maxSchedules, fragileToClients);
      if ('broken' in withCrashes) broken = withCrashes.broken;
    }
    const further = yield* checkWithOwnFaults(lab.scenario, params, goal, maxSchedules, lab.isStopped);
    const inThisRun = [...trial.violated.keys()].filter((id) => !lab.violated.has(id));
    const violates = [...inThisRun, ...broken.keys()];
    const text = [
      holdsText(violation, checked.coverage, further),
      ...(inThisRun.length === 0 ? [] : [`But this run violates ${listText(inThisRun)}.`]),
      ...[...broken].map(([id, failure]) => `But ${id} is violated ${conditionText(failure)}.`),
      ...checked.remaining.map((id) => `The search still breaks ${id}.`),
    ].join(' ');
    if (!found.has(key) || violates.length === 0)
      found.set(key, { lead: `${setting}.`, text, action: `Try ${setting}`, params, violates });
  }
  const changes = [...found.values()].sort((a, b) => a.violates.length - b.violates.length);
  return { changes, remarks: [...rejections].flatMap(([key, text]) => (found.has(key) ? [] : text)) };
}

/** `further` is the result of the search that adds faults to those of this run. */
function holdsText({ id }: Violation, coverage: Coverage, further: Failure | Coverage | undefined): string {
  if (typeof further !== 'object')
    return `With this change, ${id} ${COVERAGE_TEXTS[coverage === 'complete' ? (further ?? coverage) : coverage]}`;
  return `With this change, ${id} holds in this run. But if the faults of this run stay, the search fails ${conditionText(further)}.`;
}

/** Returns a lab whose searches crash only clients. Undefined if the run has no crash, or `explore` names the nodes. */
function withClientCrashes(lab: Lab): Lab | undefined {
  const { foundBy, ...scenario } = lab.scenario;
  const { clients } = boundsOf(foundBy ? { ...scenario, explore: foundBy.explore } : scenario);
  if (clients.length === 0 || !scenario.world.faults.some(({ kind }) => kind === 'crash')) return undefined;
  return { ...lab, scenario: { ...scenario, explore: { faults: 1, only: ['crash'], nodes: clients } } };
}

/**
 * Searches with these parameters, and returns the failure if one of `goals` is violated.
 * `fragile` caches the search without them.
 */
function* search(
  { scenario, violated, isStopped }: Lab,
  params: PlainObject,
  trial: Trial,
  goals: readonly Goal[],
  maxSchedules: number,
  fragile: Map<string, boolean>,
): Generator<void, Checked | Failure> {
  const broken = new Map<string, Failure>();
  const remaining: string[] = [];
  for (;;) {
    const others = scenario.world.model.invariants
      .filter(({ id }) => !violated.has(id) && !trial.violated.has(id) && !broken.has(id) && !remaining.includes(id))
      .map(({ id }) => goalForInvariant(scenario, id)!);
    if (goals.length + others.length === 0) return { coverage: 'short', broken, remaining };
    const failure = yield* checkRemedy(scenario, params, [...goals, ...others], maxSchedules, isStopped);
    if (typeof failure === 'string') return { coverage: failure, broken, remaining };
    const other = others.find((each) => each === failure.goal);
    if (other === undefined) return failure;
    if (!fragile.has(other.id))
      fragile.set(other.id, typeof (yield* checkRemedy(scenario, {}, [other], maxSchedules, isStopped)) !== 'string');
    if (fragile.get(other.id) === false) broken.set(other.id, failure);
    else remaining.push(other.id);
  }
}

function conditionText({ faults, variation }: Failure): string {
  if (faults.length === 0) return variation === undefined ? 'with fewer faults' : `with ${variationText(variation)}`;
  const timing = variation === undefined ? '' : `${variationText(variation)} and `;
  return `with ${timing}${faults.length === 1 ? 'another fault' : 'other faults'}: ${faults.map(searchFaultText).join('; ')}`;
}
