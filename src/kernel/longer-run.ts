/**
 * Continues a run past its `untilUs`, to tell “not yet” from “violated”, and to find what happens after its end.
 *
 * An invariant about the end of a run also fails if the run ends just before a retry or a poll. No process sees
 * `untilUs`, so the longer run has the events of the original, followed by those that a later `until` would add.
 */
import { runToEnd } from '../base/job';
import type { Invariant } from './api/model';
import type { FaultSpec, WorldSpec } from './api/spec';
import { KIND } from './event';
import { durationOf } from './fault-times';
import { FAULT_END, kindOf, RANK_END, refOf, TIMER } from './queue';
import { indexOf, isLive, schedule } from './state';
import type { World, WorldState } from './state';
import { endRun } from './stepping';
import { CodeError } from './user-code';
import { createWorld, runBefore, step, worldView } from './world';

export interface LongerRun {
  readonly world: World;
  /** The first event after the end of the original run. */
  readonly from: number;
  /** By invariant that holds in the end: the last event of the step from which it holds. */
  readonly holdsFrom: ReadonlyMap<string, number>;
}

/** The limits of the continuation. Code in the sandbox is about ten times slower than a bundled model. */
const MAX_EXTRA_US = 3_600_000_000;
const MAX_EXTRA_EVENTS = { bundled: 10_000, userCode: 1_000 };
/** Both limits grow by this multiple of the original run. */
const GROWTH = 3;
/** `runToLimit` has a lower limit, because it cannot stop early and a what-if calls it three times. */
const MAX_EXTRA_EVENTS_TO_LIMIT = 4_000;
/** A longer run repeats the original, so a run with more events is not continued. */
export const MAX_CONTINUED_EVENTS = 50_000;
const STEPS_PER_SLICE = 20;
/** The final checks can scan the whole history, so the gap between two of them grows by this factor. */
const CHECK_SPACING = 1.1;

/**
 * Runs until the invariants `ids` hold and the protocol is at rest, or until a limit. Returns undefined if none of them
 * is about the end of a run.
 */
export function runLonger(spec: WorldSpec, ids: readonly string[]): LongerRun | undefined {
  const invariants = finalInvariants(spec, ids);
  if (invariants.length === 0) return undefined;
  const world = createLongerWorld(spec);
  runBefore(world, spec.untilUs + 1);
  return runToEnd(continueToRest(world, spec, invariants, []));
}

export interface RunWithoutFaults extends LongerRun {
  /** The permanent faults that this run ends. */
  readonly ended: readonly FaultSpec[];
  /** By invariant: the `recovery` of its finding at the end of the original run, if it has one. */
  readonly recoveries: ReadonlyMap<string, string | undefined>;
}

/**
 * Like `runLonger`, but ends the permanent crashes and partitions right after `untilUs`. Returns undefined if there are
 * none, or if the run reaches a limit before the protocol is at rest.
 */
export function* runWithFaultsEnded(
  spec: WorldSpec,
  ids: readonly string[],
): Generator<void, RunWithoutFaults | undefined> {
  const invariants = finalInvariants(spec, ids);
  if (invariants.length === 0 || !spec.faults.some(isPermanent)) return undefined;
  const world = yield* repeatOriginal(spec);
  if (world === undefined) return undefined;
  const active = [...spec.faults.keys()].filter((index) => isPermanentAndActive(world, index));
  if (active.length === 0) return undefined;
  const recoveries = new Map(invariants.map((each) => [each.id, each.check(worldView(world))?.recovery]));
  for (const index of active) schedule(world, RANK_END, spec.untilUs + 1, FAULT_END, index);
  // A restarted node can violate another invariant until it has caught up.
  const others = spec.model.invariants.filter((each) => each.when === 'end' && !invariants.includes(each));
  const run = yield* continueToRest(world, spec, invariants, others);
  return run.isAtLimit ? undefined : { ...run, ended: active.map((index) => spec.faults[index]!), recoveries };
}

/** Runs until `invariants` hold, none of `others` fails and the protocol is at rest, or until a limit. */
function* continueToRest(
  world: WorldState,
  spec: WorldSpec,
  invariants: readonly Invariant[],
  others: readonly Invariant[],
): Generator<void, LongerRun & { readonly isAtLimit: boolean }> {
  const { log } = world;
  const from = log.length;
  const maxEvents = maxEventsAfter(from, spec);
  const holdsFrom = new Map<string, number>();
  const firedTimers = new Set<string>();
  let hasSettled = false;
  for (let steps = 1; !hasSettled && log.length < maxEvents && step(world); steps++) {
    if (log.kind[world.stepStart] === KIND.timer) firedTimers.add(timerKey(world, world.stepStart));
    if (world.touched)
      for (const invariant of invariants)
        if (verdictOf(world, invariant) !== 'holds') holdsFrom.delete(invariant.id);
        else if (!holdsFrom.has(invariant.id)) holdsFrom.set(invariant.id, log.length - 1);
    hasSettled =
      holdsFrom.size === invariants.length &&
      isAtRest(world, firedTimers) &&
      others.every((each) => verdictOf(world, each) !== 'fails');
    if (steps % STEPS_PER_SLICE === 0) yield;
  }
  const isQuiet = world.over?.reason === 'quiet';
  const isConclusive = finish(world);
  for (const invariant of invariants)
    if (!isConclusive || world.violated[spec.model.invariants.indexOf(invariant)] === 1) holdsFrom.delete(invariant.id);
  return { world, from, holdsFrom, isAtLimit: !isConclusive || !(hasSettled || isQuiet) };
}

export interface RunToLimit extends Omit<LongerRun, 'holdsFrom'> {
  /** By invariant about the end of a run: the time from which it keeps failing. */
  readonly failsFromUs: ReadonlyMap<string, number>;
  /** The events of the original run that set a timer which is still pending at the limit. */
  readonly pendingTimers: readonly number[];
}

/** Runs until nothing is pending, or until a limit. Returns undefined if the run is too long, or user code fails. */
export function* runToLimit(spec: WorldSpec): Generator<void, RunToLimit | undefined> {
  const world = yield* repeatOriginal(spec);
  if (world === undefined) return undefined;
  const { log } = world;
  const from = log.length;
  const maxEvents = Math.min(maxEventsAfter(from, spec), from + MAX_EXTRA_EVENTS_TO_LIMIT);
  const failsFromUs = new Map<string, number>();
  const check = (): void => {
    for (const invariant of spec.model.invariants)
      if (invariant.when !== 'end' || verdictOf(world, invariant) !== 'fails') failsFromUs.delete(invariant.id);
      else if (!failsFromUs.has(invariant.id)) failsFromUs.set(invariant.id, world.nowUs);
  };
  check();
  for (let steps = 1, nextCheck = 1; log.length < maxEvents && step(world); steps++) {
    if (steps % STEPS_PER_SLICE === 0) yield;
    if (steps < nextCheck) continue;
    check();
    nextCheck = steps * CHECK_SPACING;
  }
  const pendingTimers = pendingTimersOf(world).filter((event) => event < from);
  finish(world);
  if (world.over!.reason === 'error') return undefined;
  if (world.over!.reason === 'quiet') check();
  // A check that fails only shortly before the limit may be waiting for a message in flight.
  else for (const [id, us] of failsFromUs) if (2 * us > spec.untilUs + world.nowUs) failsFromUs.delete(id);
  return { world, from, failsFromUs, pendingTimers };
}

/** Returns the events that have set the timers which have not fired yet. */
export function pendingTimersOf(run: World): number[] {
  const world = run as WorldState;
  const entries = [...world.queue.entry.subarray(0, world.queue.size)];
  return entries.filter((entry) => kindOf(entry) === TIMER && isLive(world, entry)).map(refOf);
}

/** Runs a longer world up to the end of the original run. Returns undefined if that run is too long to continue. */
function* repeatOriginal(spec: WorldSpec): Generator<void, WorldState | undefined> {
  const world = createLongerWorld(spec);
  const { log, queue } = world;
  for (let steps = 1; world.over === undefined && queue.size > 0 && queue.due[0]! <= spec.untilUs; steps++) {
    runBefore(world, queue.due[0]! + 1);
    if (log.length > MAX_CONTINUED_EVENTS) return undefined;
    if (steps % STEPS_PER_SLICE === 0) yield;
  }
  return world;
}

function finalInvariants({ model }: WorldSpec, ids: readonly string[]): Invariant[] {
  return model.invariants.filter(({ id, when }) => when === 'end' && ids.includes(id));
}

/** Whether a fault is a crash without a restart, or a partition that never heals. */
function isPermanent(fault: FaultSpec): boolean {
  return (fault.kind === 'partition' || fault.kind === 'crash') && durationOf(fault) === undefined;
}

function isPermanentAndActive(world: WorldState, index: number): boolean {
  const fault = world.spec.faults[index]!;
  if (!isPermanent(fault) || world.begun[index]! < 0) return false;
  if (fault.kind !== 'crash') return true;
  // A power switch may have restarted the node, or may keep it down.
  const { up, off } = world.nodes[indexOf(world, fault.node)]!;
  return !up && !off;
}

function createLongerWorld(spec: WorldSpec): WorldState {
  return createWorld({ ...spec, untilUs: (1 + GROWTH) * spec.untilUs + MAX_EXTRA_US }) as WorldState;
}

function maxEventsAfter(from: number, { model }: WorldSpec): number {
  return (1 + GROWTH) * from + MAX_EXTRA_EVENTS[model.sources === undefined ? 'bundled' : 'userCode'];
}

/** Ends the run now. Returns false if an error or a limit of the scenario has ended it. */
function finish(world: WorldState): boolean {
  if (world.over === undefined) {
    world.spec = { ...world.spec, untilUs: world.nowUs };
    endRun(world, { reason: 'until', text: 'the time of the run is up' });
  }
  return world.over!.reason === 'until' || world.over!.reason === 'quiet';
}

function verdictOf(world: World, invariant: Invariant): 'holds' | 'fails' | 'unchecked' {
  const view = worldView(world);
  try {
    if (invariant.check(view) !== undefined) return 'fails';
    return invariant.skipped?.(view) === undefined ? 'holds' : 'unchecked';
  } catch (error) {
    // A user's rule can rely on a state that exists only at the end.
    if (error instanceof CodeError) return 'unchecked';
    throw error;
  }
}

/** Whether only periodic timers are pending: those whose node has already handled a timer of the same name. */
function isAtRest(world: WorldState, firedTimers: ReadonlySet<string>): boolean {
  const { queue, held } = world;
  const isPeriodic = (entry: number): boolean =>
    kindOf(entry) === TIMER && firedTimers.has(timerKey(world, refOf(entry)));
  return held === 0 && queue.entry.subarray(0, queue.size).every((entry) => !isLive(world, entry) || isPeriodic(entry));
}

/** `event` sets the timer or fires it. */
function timerKey({ log }: World, event: number): string {
  return `${log.node[event]} ${log.label[event]}`;
}
