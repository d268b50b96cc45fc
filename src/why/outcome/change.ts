/** What differs between the scenarios of two runs: the protocol, or only what happens to it. */
import type { DesignChoice } from '../../kernel/api/model';
import type { WorldSpec } from '../../kernel/api/spec';
import { remedyKey } from '../../scenario/bundled-remedy';
import type { Scenario } from '../../scenario/scenario';
import type { Trace } from '../../trace/trace';
import type { Doubts } from '../counter-experiment';
import { extraFaults } from '../fault-effect';
import { addedChoices, hasParams, oppositeParams, originalParams, withParams } from '../parameters';
import { violationsIn } from '../property';
import { choicesInEffect, protectionIn, ruleOf } from './protection';
import { hasRescheduledOperation, scheduleOf } from './schedule';

interface Run {
  readonly scenario: Scenario;
  readonly trace: Trace;
}

/** Whether a change adds faults or operations, or changes the timing. It leaves the protocol as it is, so it is no remedy. */
export function isCircumstantial(world: WorldSpec, original: WorldSpec): boolean {
  if (!hasSameProtocol(world, original)) return false;
  if (addedFaults(world, original).length > 0) return true;
  const operations = new Set(operationKeys(world));
  return operationKeys(original).every((key) => operations.has(key)) && timingKey(world) !== timingKey(original);
}

/** Whether the original is the run without the added faults, so that their effect needs no experiment. */
export function onlyAddsFaults(world: WorldSpec, original: WorldSpec): boolean {
  const isSameSetup = hasSameProtocol(world, original) && timingKey(world) === timingKey(original);
  return isSameSetup && addedFaults(original, world).length === 0 && world.faults.length > original.faults.length;
}

/** Returns what may avoid a violation only by luck, where the scenarios alone cannot tell. */
export function doubtsAbout(run: Run, original: Run | undefined): Doubts {
  const { world } = run.scenario;
  if (original === undefined) return { faults: [...world.faults.keys()] };
  const old = original.scenario.world;
  if (onlyAddsFaults(world, old)) return { faults: [] };
  return {
    ...doubtsAboutProtocol(run, original),
    extraFaults: extraFaults(world.faults, old.faults),
    rescheduling: reschedulingOf(world, original),
  };
}

function reschedulingOf(world: WorldSpec, original: Run): Doubts['rescheduling'] {
  const schedule = scheduleOf(original.scenario);
  if (!hasSameProtocol(world, original.scenario.world) || !hasRescheduledOperation(world, schedule)) return undefined;
  if (violationsIn(original).length > 0) return undefined;
  const { properties } = ruleOf(original);
  const remedies = choicesInEffect(world)
    .filter(({ protects }) => protects.some((id) => properties.includes(id)))
    .map((choice) => ({ name: choice.name, opposite: oppositeParams(world, choice) }))
    .filter(({ opposite }) => hasParams({ params: opposite }));
  return remedies.length === 0 ? undefined : { workload: schedule.workload, remedies };
}

function doubtsAboutProtocol({ scenario, trace }: Run, original: Run): Doubts {
  const { world } = scenario;
  const old = original.scenario.world;
  if (hasSameProtocol(world, old)) return { faults: [] };
  const violations = violationsIn(original);
  const [violation] = violations;
  if (violation === undefined) return { faults: [] };
  if (world.model.sources !== undefined) return { faults: addedFaults(world, old), goal: violation.goal };
  const keepsFaults = world.model.id === old.model.id && addedFaults(old, world).length === 0;
  const isSearched = keepsFaults && !isKnownRemedy({ scenario, trace }, original, violation.id);
  const faults = addedFaults(world, old);
  const controls = addedChoices(world, old)
    .filter((choice) => !isOnlyChange(world, choice, old))
    .map((choice) => ({ choice: choice.name, params: originalParams(world, choice, old), violations }));
  if (!isSearched) return { faults, controls };
  const isAdded = (type: string): boolean => trace.labels.includes(type) && !original.trace.labels.includes(type);
  return { faults, controls, goal: violation.goal, addedMessages: Object.keys(world.model.messages).filter(isAdded) };
}

/** Whether the original is the control run of a choice. A what-if may extend `until`. */
export function isOnlyChange(world: WorldSpec, choice: DesignChoice, original: WorldSpec): boolean {
  const control = withParams(world, originalParams(world, choice, original));
  return world.untilUs >= original.untilUs && remedyKey(control) === remedyKey(original);
}

/** Whether the model declares that the new settings protect a property. */
function isKnownRemedy(run: Run, original: Run, id: string): boolean {
  if (protectionIn(run, ruleOf(original)) !== undefined) return true;
  const added = addedChoices(run.scenario.world, original.scenario.world);
  return added.some(({ protects, isMitigation }) => isMitigation && protects.includes(id));
}

/** Returns the indices of the faults that the original lacks. */
function addedFaults({ faults }: WorldSpec, original: WorldSpec): number[] {
  const known = new Set(original.faults.map((fault) => JSON.stringify(fault)));
  return [...faults.keys()].filter((index) => !known.has(JSON.stringify(faults[index])));
}

export function hasSameProtocol(world: WorldSpec, original: WorldSpec): boolean {
  return protocolKey(world) === protocolKey(original);
}

/** Identifies a setup, except for its faults, its clock errors and its length. */
export function faultFreeKey(world: WorldSpec): string {
  return protocolKey(world) + JSON.stringify([world.seed, world.workload, world.network]);
}

function protocolKey({ model, params, nodes, network }: WorldSpec): string {
  return JSON.stringify([model.id, model.sources, params, nodes, network.ordered]);
}

function timingKey({ seed, workload, network, clocks }: WorldSpec): string {
  return JSON.stringify([seed, workload, network, clocks]);
}

function operationKeys({ workload }: WorldSpec): string[] {
  return workload.map(({ client, op, args }) => JSON.stringify([client, op, args]));
}
