/** Finds the design changes that prevent a violation, and in a run without one, those that would cause one. */
import { deepEqual } from '../base/plain';
import type { Plain, PlainObject } from '../base/plain';
import type { DesignChoice } from '../kernel/api/model';
import type { WorldSpec } from '../kernel/api/spec';
import type { DesignChange, Remedies } from '../rpc/why';
import { remedyIdOf } from '../scenario/bundled-remedy';
import { listText } from '../trace/labels/wording';
import { find } from '../trace/match';
import type { EventDetails, Trace } from '../trace/trace';
import { verdictOf } from './experiment';
import type { Lab } from './experiment';
import { needsOriginalCauses } from './original-causes';
import {
  changedParams,
  hasParams,
  isChosen,
  oppositeParams,
  otherValues,
  settingsText,
  withParams,
} from './parameters';
import { violationsIn, writtenFailure } from './property';
import type { Violation } from './property';
import { remedyScenarioOf } from './remedy-scenario';
import { MIN_SCHEDULES, searchRemedies } from './search-remedies';
import { stopsBeforeFault, undoneWork, unfinishedWork, untriggeredFault } from './work-done';

export const NO_REMEDIES: Remedies = { changes: [], remarks: [] };
const NOT_CHECKED: Remedies = {
  changes: [],
  remarks: ['No remedies were checked, because this run is too long to repeat.'],
};

/** A puzzle gets no remedies, because they would give away its solution. */
function isPuzzle({ scenario }: Lab): boolean {
  return (scenario.world.model.sources?.entries.length ?? 0) > 1;
}

/** A design choice of a bundled model runs only once, because the tests search it for failures. */
export function* findRemedies(lab: Lab, violation: Violation): Generator<void, Remedies> {
  const { world } = lab.scenario;
  const { sources, designChoices = [], params: specs } = world.model;
  if (isPuzzle(lab) || violation.recovery !== undefined) return NO_REMEDIES;
  if (sources !== undefined)
    return lab.affords(Object.keys(specs).length + MIN_SCHEDULES) ? yield* searchRemedies(lab, violation) : NOT_CHECKED;
  const relevant = designChoices.filter(
    (each) => each.protects.includes(violation.id) && each.isRuledOut?.(lab.trace, world.params) !== true,
  );
  const isOwnFailure = lab.isAsWritten && violation.costOf === undefined;
  // No run can check a choice without parameters, so it is offered only for the failure that a scenario describes.
  const choices = relevant.filter(
    (each) =>
      each.applies?.(world) !== false &&
      (isOwnFailure ||
        isSameFailure(lab, violation, each) ||
        hasParams({ params: changedParams(world, each.params ?? {}) })) &&
      !isChosen(world, each),
  );
  if (!lab.affords(choices.length)) return NOT_CHECKED;
  const changes: DesignChange[] = [];
  const rejections: string[] = [];
  for (const choice of yield* forSameCauses(lab, violation, choices)) {
    const { name, effect, condition, cost, see, isMitigation } = choice;
    const params = changedParams(world, choice.params ?? {});
    const changed = withParams(world, params);
    const trial = hasParams({ params }) ? yield* lab.run(changed) : undefined;
    if (hasParams({ params }) && verdictOf(trial, violation) !== 'holds') continue;
    if (isOwnFailure && trial !== undefined && isIneffective(lab, violation, trial.trace)) continue;
    const run = trial && { scenario: { ...lab.scenario, world: changed }, trace: trial.trace };
    if (run !== undefined && !isOwnFailure && stopsBeforeFault(run, lab)) continue;
    const undone = run && (yield* undoneWork(run, lab));
    // A scenario's own failure may have only remedies that give up availability, such as a strict quorum.
    if (undone !== undefined && !isOwnFailure) {
      rejections.push(`With ${name}, this run has no such violation, but ${undone}.`);
      continue;
    }
    const violates = trial === undefined ? [] : [...trial.violated.keys()].filter((id) => !lab.violated.has(id));
    const unfinished = undone ?? (run && (yield* unfinishedWork(run)));
    const text = [effect, condition, cost, ...tradeOffsOf(unfinished, violates)].filter(Boolean).join(' ');
    const scenario = remedyScenarioOf(choice, changed, violation.id);
    const opensScenario = scenario !== undefined && run !== undefined && !demonstrates(run, choice, lab);
    changes.push({
      lead: leadOf(name),
      text,
      condition,
      action: `Try ${name}`,
      params: opensScenario ? {} : params,
      violates,
      isMitigation,
      see,
      scenario,
    });
  }
  const limits = lab.isAsWritten ? [] : limitsOf(world, relevant, violation, changes.length > 0);
  return { changes, remarks: [...rejections, ...limits] };
}

function* tradeOffsOf(unfinished: string | undefined, violates: readonly string[]): Generator<string> {
  if (unfinished) yield `With the faults of this run, ${unfinished}.`;
  if (violates.length > 0) yield `This run then violates ${listText(violates)}.`;
}

/** Omits the choices that neither a run nor `isRuledOut` checks, unless the violation needs its original causes. */
function* forSameCauses(lab: Lab, violation: Violation, choices: DesignChoice[]): Generator<void, DesignChoice[]> {
  const isChecked = ({ params = {}, isRuledOut }: DesignChoice): boolean =>
    isRuledOut !== undefined || hasParams({ params: changedParams(lab.scenario.world, params) });
  if (choices.every(isChecked) || (yield* needsOriginalCauses(lab, violation))) return choices;
  return choices.filter(isChecked);
}

/** Whether a run has the step of a remedy, and the faults of the original. A bundled remedy may have them after `until`. */
function demonstrates(run: Pick<Lab, 'scenario' | 'trace'>, choice: DesignChoice, original: Lab): boolean {
  if (choice.hasActed?.(run.trace) === true && untriggeredFault(run, original) === undefined) return true;
  return remedyIdOf(run.scenario.world) !== undefined;
}

/**
 * Whether a changed run still has the failure that its scenario was written for. Each fault can block another node, so
 * a violation at the end of a run counts only if the choice has examined its cause.
 */
function isSameFailure(
  { scenario: { expect, world } }: Lab,
  { id, checker, costOf }: Violation,
  { isRuledOut }: DesignChoice,
): boolean {
  if (checker !== undefined || isRuledOut !== undefined) return true;
  const isExpected = expect.some((each) => each.kind === 'violated' && each.invariant === id);
  const isFinal = world.model.invariants.some((each) => each.id === id && each.when === 'end');
  return isExpected && !isFinal && costOf === undefined;
}

function leadOf(name: string): string {
  return `${name[0]!.toUpperCase()}${name.slice(1)}.`;
}

/** Whether a verdict describes the result of an operation as the failure, and another run has the same result. */
function keepsResult({ scenario: { verdict }, trace }: Lab, other: Trace): boolean {
  const rule = verdict?.at;
  if (rule?.kind !== 'return') return false;
  const resultIn = (each: Trace): Plain => {
    const event = find(each, rule);
    const { status, result = null } = event < 0 ? {} : (each.detail(event) as EventDetails['return']);
    return [status ?? null, result];
  };
  return deepEqual(resultIn(trace), resultIn(other));
}

/** Whether the operation of a verdict takes at most half as long in another run. Its latency may be the failure. */
function halvesResponseTime({ scenario: { verdict }, trace }: Lab, other: Trace): boolean {
  const responseUs = (each: Trace): number => {
    const event = find(each, verdict!.at!);
    return event < 0 ? Infinity : each.t[event]! - each.t[each.partner[event]!]!;
  };
  return responseUs(other) <= responseUs(trace) / 2;
}

/**
 * States the conditions of the protocol, and of the remedies that the scenario has selected. The model's defaults are no
 * remedies, so their conditions are stated only if nothing else explains the violation.
 */
function limitsOf(world: WorldSpec, choices: readonly DesignChoice[], { id }: Violation, hasRemedy: boolean): string[] {
  const own = world.model.invariants.find((each) => each.id === id)?.condition;
  const inUse = choices.filter((each) => each.condition !== undefined && isChosen(world, each));
  const defaults = Object.entries(world.model.params).map(([name, spec]) => [name, spec.default]);
  const withDefaults = withParams(world, Object.fromEntries(defaults));
  const selected = inUse.filter((each) => !isChosen(withDefaults, each));
  const limits = [
    ...(own === undefined ? [] : [own]),
    ...selected.map(({ name, condition }) => `The remedy in this run, ${name}, has a limit: ${condition}`),
  ];
  if (limits.length > 0 || hasRemedy) return limits;
  return inUse.map(({ name, condition }) => `By default, the model uses ${name}, which has a limit: ${condition}`);
}

/** A way to give up a safeguard. `values` are tried in order, until one violates an invariant of `protects`. */
interface Reversal {
  readonly values: readonly PlainObject[];
  readonly protects: readonly string[];
  /** The words after “Try”: `asynchronous commit`, `without fencing tokens`. */
  nameOf(params: PlainObject): string;
}

/** Finds the remedies for a failure that violates no invariant: that of the verdict, or operations without a result. */
export function* findCorrections(lab: Lab): Generator<void, readonly DesignChange[]> {
  const { world } = lab.scenario;
  const choices = (world.model.designChoices ?? []).filter(
    (each) => each.correctsResult?.(world) === true && !isChosen(world, each),
  );
  if (choices.length === 0 || !lab.affords(choices.length)) return [];
  const isWritten = writtenFailure(lab.scenario, lab.trace) !== undefined;
  if (!isWritten && (yield* unfinishedWork(lab)) === undefined) return [];
  const corrections: DesignChange[] = [];
  for (const { name, effect, condition, cost, see, params: settings = {} } of choices) {
    const params = changedParams(world, settings);
    const changed = withParams(world, params);
    const trial = yield* lab.run(changed);
    if (trial === undefined || trial.violated.size > 0) continue;
    if (keepsResult(lab, trial.trace) && !halvesResponseTime(lab, trial.trace)) continue;
    const run = { scenario: { ...lab.scenario, world: changed }, trace: trial.trace };
    if (!isWritten && (yield* unfinishedWork(run)) !== undefined) continue;
    const lead = leadOf(name);
    const text = [effect, condition, cost].filter(Boolean).join(' ');
    const scenario = remedyIdOf(changed);
    corrections.push({ lead, text, action: `Try ${name}`, params, violates: [], see, scenario, isRemedy: true });
  }
  return corrections;
}

/**
 * For a run without a violation: finds the settings without which there is one. If its verdict describes a failure
 * that has a remedy, returns the remedies instead.
 */
export function* findSafeguards(lab: Lab): Generator<void, readonly DesignChange[]> {
  const corrections = yield* findCorrections(lab);
  if (corrections.length > 0) return corrections;
  const reversals = reversalsOf(lab);
  if (isPuzzle(lab) || !lab.affords(reversals.flatMap(({ values }) => values).length)) return [];
  const found = new Map<string, DesignChange>();
  for (const { values, protects, nameOf } of reversals)
    for (const params of values) {
      const world = withParams(lab.scenario.world, params);
      const trial = yield* lab.run(world);
      if (trial === undefined) continue;
      const violations = violationsIn({ scenario: { ...lab.scenario, world }, trace: trial.trace });
      const violation = violations.find(({ id }) => protects.includes(id));
      if (violation === undefined) continue;
      const name = nameOf(params);
      const lead = name.startsWith('without ') ? `W${name.slice(1)},` : `With ${name},`;
      const text = `${violation.text}.`;
      found.set(JSON.stringify(params), {
        lead,
        text,
        action: `Try ${name}`,
        params,
        violates: [...trial.violated.keys()],
      });
      break;
    }
  return [...found.values()];
}

/** In a user's protocol, every parameter may be a safeguard. */
function reversalsOf({ scenario: { world } }: Lab): Reversal[] {
  const { sources, designChoices = [], params: specs, invariants } = world.model;
  if (sources !== undefined)
    return Object.entries(specs).map(([name, spec]) => ({
      values: otherValues(spec, world.params[name]!).map((value) => ({ [name]: value })),
      protects: invariants.map(({ id }) => id),
      nameOf: (params) => settingsText(world, params),
    }));
  return designChoices
    .filter((choice) => isChosen(world, choice))
    .map((choice) => ({
      values: [oppositeParams(world, choice)].filter((params) => hasParams({ params })),
      protects: choice.protects,
      nameOf: () => choice.opposite?.name ?? `without ${choice.name}`,
    }));
}

/** A remedy must change the result. But it may store a lost write as a conflicting version, which no read returns. */
function isIneffective(lab: Lab, violation: Violation, trace: Trace): boolean {
  const { invariants } = lab.scenario.world.model;
  const isLostWrite = invariants.some(({ id, isDurability }) => id === violation.id && isDurability);
  return !isLostWrite && keepsResult(lab, trace);
}
