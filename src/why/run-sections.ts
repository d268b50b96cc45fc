/** Finds the sections of the chapter notes that a run of a bundled model is about. `sectionOfStep` selects one. */
import type { NodeIcon } from '../base/node-icon';
import type { DesignChoice } from '../kernel/api/model';
import type { FaultSpec, WorldSpec } from '../kernel/api/spec';
import type { FaultSection, RunSections } from '../rpc/run-sections';
import { faultKeys } from '../scenario/fault-keys';
import { linkingNotes } from '../scenario/parse/copied-sections';
import { faultEvents, isPowerCut } from '../scenario/run/fault-events';
import { runUnjudged } from '../scenario/run/run';
import { isUnsupportedSetup } from '../scenario/run/unsupported-setup';
import type { Scenario } from '../scenario/scenario';
import { sentenceOf } from '../trace/lesson';
import { find } from '../trace/match';
import { KIND, labelOf } from '../trace/trace';
import type { Trace } from '../trace/trace';
import { checkersOf, findingOf } from './checkers';
import { addedChoices, isChosen, originalParams, withParams } from './parameters';

export const FAULT_SECTIONS = {
  lostRequest: 'ch8/unreliable-networks#lost-request',
  lostReply: 'ch8/unreliable-networks#lost-reply',
  lose: 'ch8/unreliable-networks',
  duplicate: 'ch8/unreliable-networks',
  delay: 'ch8/partitions-and-delays#unbounded-delays',
  slow: 'ch8/partitions-and-delays#unbounded-delays',
  crash: 'ch8/unreliable-networks#node-crash',
  pause: 'ch8/unreliable-networks#paused-node',
  partition: 'ch8/partitions-and-delays',
  oneWayPartition: 'ch8/partitions-and-delays#asymmetric-partition',
  clock: 'ch8/clocks#clock-steps',
  drift: 'ch8/clocks#clock-drift',
  lie: 'ch8/byzantine-faults',
  disk: 'ch7/files-and-crashes#fsync',
} as const;

/** The work is done in one piece. Each fault scans the trace, and this limits the sum of those scans. */
const MAX_SCANNED_EVENTS = 500_000;
/** A longer run skips the checkers and the design choices. */
const MAX_ANALYZED_EVENTS = 10_000;
const MAX_EVENTS_PER_FAULT = 200;
/** Servers can execute operations too, such as the proposers of Paxos. */
const CLIENT_ICONS: ReadonlySet<NodeIcon | undefined> = new Set(['person', 'application', 'phone']);

/** Returns undefined for a user's protocol. `originals` are the bundled scenarios that the scenario is or derives from. */
export function runSections(
  scenario: Scenario,
  trace: Trace,
  originals: readonly { readonly faults: readonly string[] }[] = [],
): RunSections | undefined {
  const { world } = scenario;
  const overview = world.model.see;
  if (overview === undefined) return undefined;
  const written = originals.length === 0 ? undefined : linkingNotes(scenario)[0]?.see;
  return {
    subject: written ?? violationSection(scenario, trace) ?? actingChoice(scenario, trace)?.see ?? overview,
    faults: faultSections(world, trace),
    bundledFaults: originals.length === 0 ? undefined : [...new Set(originals.flatMap(({ faults }) => faults))],
  };
}

/** Returns every section that can be the subject of a scenario or of its what-ifs. */
export function possibleSubjects(scenario: Scenario): string[] {
  const { model } = scenario.world;
  const sources = [model, ...model.invariants, ...(model.designChoices ?? []), ...checkersOf(scenario)];
  return [...new Set(sources.flatMap(({ see }) => see ?? []))];
}

/** The verdict of a failure can be at an event that is no violation, such as the return of a stale read. */
function violationSection(scenario: Scenario, trace: Trace): string | undefined {
  const sectionOf = (event: number): string | undefined =>
    trace.kind[event] === KIND.violation
      ? scenario.world.model.invariants.find(({ id }) => id === labelOf(trace, event))?.see
      : undefined;
  const first = sectionOf(find(trace, { kind: 'violation' }));
  const sentence = sentenceOf(trace);
  if (sentence === undefined) return first;
  const named = sectionOf(sentence.event);
  if (named !== undefined || sentence.kind !== 'failure') return named;
  const checkers = trace.length > MAX_ANALYZED_EVENTS ? [] : checkersOf(scenario);
  const failed = checkers.flatMap((checker) => {
    const finding = findingOf(checker, trace);
    return finding === undefined ? [] : [{ event: finding.event, see: checker.see }];
  });
  return failed.find(({ event }) => event === sentence.event)?.see ?? first ?? failed[0]?.see;
}

/** Returns a design choice that has acted, and that the model's default parameters lack. */
function actingChoice(scenario: Scenario, trace: Trace): DesignChoice | undefined {
  const { world } = scenario;
  if (trace.length > MAX_ANALYZED_EVENTS) return undefined;
  const { params, designChoices = [] } = world.model;
  const values = Object.fromEntries(Object.entries(params).map(([name, spec]) => [name, spec.default]));
  const defaults = { ...world, params: values };
  const has = (setup: WorldSpec, choice: DesignChoice): boolean =>
    choice.isInEffect?.(setup) ?? isChosen(setup, choice);
  // The exact parameters of a choice identify it better than its effect, which several choices can share.
  const acting = [...new Set([...addedChoices(world, defaults), ...designChoices])].filter(
    (choice) => has(world, choice) && !has(defaults, choice) && choice.hasActed?.(trace) === true,
  );
  if (new Set(acting.map(({ see }) => see)).size <= 1) return acting[0];
  // One setting can add several choices, as an isolation level does.
  return acting.find((choice) => preventsViolation(scenario, choice, defaults)) ?? acting[0];
}

function preventsViolation(scenario: Scenario, choice: DesignChoice, defaults: WorldSpec): boolean {
  const world = withParams(scenario.world, originalParams(scenario.world, choice, defaults));
  const limits = { ...world.limits, events: MAX_ANALYZED_EVENTS };
  try {
    const { trace } = runUnjudged({ ...scenario, world: { ...world, limits } });
    return choice.protects.some((name) => find(trace, { kind: 'violation', name }) >= 0);
  } catch (error) {
    if (isUnsupportedSetup(error)) return false;
    throw error;
  }
}

function faultSections(world: WorldSpec, trace: Trace): FaultSection[] {
  const keys = faultKeys(world.faults);
  const scanned = world.faults.slice(0, Math.floor(MAX_SCANNED_EVENTS / trace.length));
  return scanned.flatMap((fault, index) =>
    faultEvents(fault, world.faults, trace)
      .slice(0, MAX_EVENTS_PER_FAULT)
      .map((event) => ({ event, key: keys[index]!, see: FAULT_SECTIONS[topicOf(fault, world, trace, event)] })),
  );
}

function topicOf(fault: FaultSpec, world: WorldSpec, trace: Trace, event: number): keyof typeof FAULT_SECTIONS {
  if (fault.kind === 'partition' && 'from' in fault.cut) return 'oneWayPartition';
  if (fault.kind === 'crash' && isPowerCut(trace, event)) return 'disk';
  if (fault.kind === 'clock' && !fault.jumpUs) return 'drift';
  if (fault.kind !== 'lose') return fault.kind;
  const isFromClient = isClient(world, trace.node[trace.partner[event]!]!);
  const isToClient = isClient(world, trace.node[event]!);
  if (isFromClient === isToClient) return 'lose';
  return isFromClient ? 'lostRequest' : 'lostReply';
}

function isClient({ model, nodes }: WorldSpec, node: number): boolean {
  const { role } = nodes[node]!;
  const hasOperations = Object.values(model.operations).some((operation) => operation.role === role);
  return hasOperations && CLIENT_ICONS.has(model.roles[role]!.icon);
}
