/** Finds the parameter changes that prevent a violation, and in a run without one, those that would cause one. */
import { grouped } from '../base/count';
import { faultSentence } from '../explore/describe-fault';
import { goalForInvariant } from '../explore/goal';
import type { Goal } from '../explore/goal';
import type { ParameterChange, Remedies } from '../rpc/why';
import { eventCaption } from '../trace/labels/caption';
import { listText } from '../trace/labels/wording';
import { verdictOf } from './experiment';
import type { Lab, Trial } from './experiment';
import { checkLuck } from './luck';
import type { LuckCheck } from './luck';
import { isNumeric, remedyCandidates, reversals, settingText, withSetting } from './parameters';
import type { Setting } from './parameters';
import type { Violation } from './property';
import { sectionOf } from './reading';

/** The number of events that the searches of all remedies may simulate. A run also costs `EVENTS_PER_RUN`. */
const SEARCH_EVENTS = 150_000;
const EVENTS_PER_RUN = 100;
/** The min length of a search, unless it is exhaustive. */
const MIN_SCHEDULES = 20;

export const NO_REMEDIES: Remedies = { checked: [], tradeOffs: [], lucky: [], remarks: [] };
const NOT_SEARCHED: Remedies = {
  ...NO_REMEDIES,
  remarks: ['The search for remedies was skipped, because this run is too long to repeat.'],
};

/** A puzzle gets no remedies, because they would give away its solution. */
function isPuzzle({ scenario }: Lab): boolean {
  return (scenario.world.model.sources?.entries.length ?? 0) > 1;
}

export function* findRemedies(lab: Lab, violation: Violation, searchEvents = SEARCH_EVENTS): Generator<void, Remedies> {
  const { scenario } = lab;
  const { world } = scenario;
  const { goal } = violation;
  if (isPuzzle(lab) || goal === undefined) return NO_REMEDIES;
  const candidates = remedyCandidates(world, violation.checker === undefined ? violation.id : undefined);
  if (candidates.length === 0) return NO_REMEDIES;
  if (!lab.affords(candidates.length + MIN_SCHEDULES)) return NOT_SEARCHED;

  const avoiding: (readonly [Setting, Trial])[] = [];
  for (const setting of candidates) {
    const trial = yield* lab.run(withSetting(world, setting));
    if (verdictOf(trial, violation) === 'holds') avoiding.push([setting, trial!]);
  }
  const checked: ParameterChange[] = [];
  const tradeOffs: ParameterChange[] = [];
  const lucky: ParameterChange[] = [];
  /** One value of a numeric parameter is enough. */
  const isRedundant = ({ param }: Setting, ...lists: (readonly Setting[])[]): boolean =>
    isNumeric(world, param) && lists.flat().some((each) => each.param === param);
  const fragile = new Map<string, boolean>();
  for (const [setting, trial] of avoiding) {
    if (isRedundant(setting, checked)) continue;
    const share = searchEvents / avoiding.length / (trial.trace.length + EVENTS_PER_RUN) / lab.cost;
    const { check, broken } = yield* search(lab, setting, trial, goal, Math.max(MIN_SCHEDULES, share), fragile);
    const violates = [...trial.violated.keys()].filter((id) => !lab.violated.has(id));
    const { param, value, assumes } = setting;
    const change = {
      param,
      value,
      setting: settingText(world, setting),
      violates: [...violates, ...broken.keys()],
      ...readingOf(lab, setting),
    };
    if (check.failure !== undefined) {
      if (!isRedundant(setting, lucky))
        lucky.push({ ...change, result: `Avoids it in this run only. It fails ${conditionText(check)}.` });
      continue;
    }
    const result = [
      passedText(check, violation, trial, change.violates),
      ...(violates.length === 0 ? [] : [`But this violates ${listText(violates)}.`]),
      ...[...broken].map(([id, found]) => `But ${id} is violated ${conditionText(found)}.`),
      ...(assumes === undefined ? [] : [`It assumes that ${assumes}.`]),
    ].join(' ');
    if (change.violates.length === 0) checked.push({ ...change, result });
    else if (!isRedundant(setting, tradeOffs)) tradeOffs.push({ ...change, result });
  }
  return {
    checked,
    tradeOffs: tradeOffs.filter((each) => !isRedundant(each, checked)),
    lucky: lucky.filter((each) => !isRedundant(each, checked, tradeOffs)),
    remarks: [],
  };
}

/**
 * Searches for the violation with a setting, and for violations of the invariants that hold in both runs. `broken` has
 * those that the same search does not violate without the setting. `fragile` caches the results of that search.
 */
function* search(
  { scenario, violated }: Lab,
  setting: Setting,
  trial: Trial,
  goal: Goal,
  maxSchedules: number,
  fragile: Map<string, boolean>,
): Generator<void, { readonly check: LuckCheck; readonly broken: ReadonlyMap<string, LuckCheck> }> {
  const changed = { ...scenario, world: withSetting(scenario.world, setting) };
  const mayDelay = setting.assumes === undefined;
  const broken = new Map<string, LuckCheck>();
  for (;;) {
    const others = scenario.world.model.invariants
      .filter(({ id }) => !violated.has(id) && !trial.violated.has(id) && !broken.has(id) && fragile.get(id) !== true)
      .map(({ id }) => goalForInvariant(scenario, id)!);
    const check = yield* checkLuck(changed, [goal, ...others], maxSchedules, mayDelay);
    const other = others.find((each) => each === check.failure?.goal);
    if (other === undefined) return { check, broken };
    if (!fragile.has(other.id))
      fragile.set(other.id, (yield* checkLuck(scenario, [other], maxSchedules, mayDelay)).failure !== undefined);
    if (fragile.get(other.id) === false) broken.set(other.id, check);
  }
}

function readingOf({ scenario: { world } }: Lab, setting: Setting): Pick<ParameterChange, 'see'> {
  const see = world.model.sources === undefined ? sectionOf(world.model.id, setting) : undefined;
  return see === undefined ? {} : { see };
}

function passedText(
  { schedules, scope }: LuckCheck,
  { id }: Violation,
  trial: Trial,
  violates: readonly string[],
): string {
  const still = [...trial.violated.keys()].filter((each) => !violates.includes(each));
  const runs = schedules > 1 ? `in ${grouped(schedules)} schedules ${scope}` : 'in this run';
  if (still.length + violates.length === 0) return `No such failure ${runs}.`;
  const rest = still.length === 0 ? '' : ` ${listText(still)} ${still.length === 1 ? 'is' : 'are'} still violated.`;
  return `${id} holds ${runs}.${rest}`;
}

/** Describes the faults of a failure: `with this fault instead: shop crashes`. */
function conditionText({ failure, scope }: LuckCheck): string {
  const faults = failure!.faults.map(faultSentence).join('; ');
  if (faults === '') return 'with one fault fewer';
  return `${scope.startsWith('with') ? 'with this fault instead' : 'if one fault is replaced by this one'}: ${faults}`;
}

/** For a run without a violation: finds the settings without which there is one. */
export function* findSafeguards(lab: Lab): Generator<void, readonly ParameterChange[]> {
  const { world } = lab.scenario;
  const candidates = reversals(world);
  if (isPuzzle(lab) || !lab.affords(candidates.length)) return [];
  const found: ParameterChange[] = [];
  for (const { protects, ...setting } of candidates) {
    if (isNumeric(world, setting.param) && found.some(({ param }) => param === setting.param)) continue;
    const trial = yield* lab.run(withSetting(world, setting));
    const event = [...(trial?.violated ?? [])].find(([id]) => protects.includes(id))?.[1];
    if (trial === undefined || event === undefined) continue;
    const result = `${eventCaption(trial.trace, event)}.`;
    found.push({ ...setting, setting: settingText(world, setting), violates: [...trial.violated.keys()], result });
  }
  return found;
}
