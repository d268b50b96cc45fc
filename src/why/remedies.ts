/** Finds the parameter changes that prevent a violation, and in a run without one, those that would cause one. */
import { grouped } from '../base/count';
import { faultSentence } from '../explore/describe-fault';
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

/** The number of events that the searches of all remedies may simulate. A run also costs `EVENTS_PER_RUN`. */
const SEARCH_EVENTS = 150_000;
const EVENTS_PER_RUN = 100;
/** The min length of a search, unless it is exhaustive. */
const MIN_SCHEDULES = 20;

export const NO_REMEDIES: Remedies = { checked: [], lucky: [], remarks: [] };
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
  const lucky: ParameterChange[] = [];
  for (const [setting, trial] of avoiding) {
    const isRedundant = (changes: readonly Setting[]): boolean =>
      isNumeric(world, setting.param) && changes.some(({ param }) => param === setting.param);
    if (isRedundant(checked)) continue;
    const share = searchEvents / avoiding.length / (trial.trace.length + EVENTS_PER_RUN) / lab.cost;
    const changed = { ...scenario, world: withSetting(world, setting) };
    const check = yield* checkLuck(changed, goal, Math.max(MIN_SCHEDULES, share), setting.assumes === undefined);
    const violates = [...trial.violated.keys()].filter((id) => !lab.violated.has(id));
    const { param, value, assumes } = setting;
    const change = { param, value, setting: settingText(world, setting), violates };
    const assumption = assumes === undefined ? '' : ` It assumes that ${assumes}.`;
    if (check.failure === undefined)
      checked.push({ ...change, result: passedText(check, violation, trial, violates) + assumption });
    else if (!isRedundant(lucky)) lucky.push({ ...change, result: luckyText(check) });
  }
  return {
    checked,
    lucky: lucky.filter((each) => !isNumeric(world, each.param) || checked.every(({ param }) => param !== each.param)),
    remarks: [],
  };
}

function passedText(
  { schedules, scope }: LuckCheck,
  { id }: Violation,
  trial: Trial,
  violates: readonly string[],
): string {
  const still = [...trial.violated.keys()].filter((each) => !violates.includes(each));
  const runs = schedules > 1 ? `in ${grouped(schedules)} schedules ${scope}` : 'in this run';
  return [
    trial.violated.size === 0 ? `No such failure ${runs}.` : `${id} holds ${runs}.`,
    ...(violates.length === 0 ? [] : [`But this violates ${listText(violates)}.`]),
    ...(still.length === 0 ? [] : [`${listText(still)} ${still.length === 1 ? 'is' : 'are'} still violated.`]),
  ].join(' ');
}

function luckyText({ failure = [], scope }: LuckCheck): string {
  const faults = failure.map(faultSentence).join('; ');
  const where = scope.startsWith('with') ? 'with this fault instead' : 'if one fault is replaced by this one';
  return `Avoids it in this run only. It fails ${faults === '' ? 'with one fault fewer' : `${where}: ${faults}`}.`;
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
