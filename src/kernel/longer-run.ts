/**
 * Continues a run past its `untilUs`, to tell “not yet” from “violated”.
 *
 * An invariant about the end of a run also fails if the run ends just before a retry or a poll. No process sees
 * `untilUs`, so the longer run has the events of the original, followed by those that a later `until` would add.
 */
import type { Invariant } from './api/model';
import type { WorldSpec } from './api/spec';
import { KIND } from './event';
import { kindOf, refOf, TIMER } from './queue';
import { isLive } from './state';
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

/**
 * Runs until the invariants `ids` hold and the protocol is at rest, or until a limit. Returns undefined if none of them
 * is about the end of a run.
 */
export function runLonger(spec: WorldSpec, ids: readonly string[]): LongerRun | undefined {
  const invariants = spec.model.invariants.filter(({ id, when }) => when === 'end' && ids.includes(id));
  if (invariants.length === 0) return undefined;
  const world = createWorld({ ...spec, untilUs: (1 + GROWTH) * spec.untilUs + MAX_EXTRA_US }) as WorldState;
  runBefore(world, spec.untilUs + 1);
  const { log } = world;
  const from = log.length;
  const maxEvents = (1 + GROWTH) * from + MAX_EXTRA_EVENTS[spec.model.sources === undefined ? 'bundled' : 'userCode'];
  const holdsFrom = new Map<string, number>();
  const firedTimers = new Set<string>();
  while (log.length < maxEvents && step(world)) {
    if (log.kind[world.stepStart] === KIND.timer) firedTimers.add(timerKey(world, world.stepStart));
    if (world.touched)
      for (const invariant of invariants)
        if (!holds(world, invariant)) holdsFrom.delete(invariant.id);
        else if (!holdsFrom.has(invariant.id)) holdsFrom.set(invariant.id, log.length - 1);
    if (holdsFrom.size === invariants.length && isAtRest(world, firedTimers)) break;
  }
  if (world.over === undefined) {
    world.spec = { ...world.spec, untilUs: world.nowUs };
    endRun(world, { reason: 'until', text: 'the time of the run is up' });
  }
  const isConclusive = world.over!.reason === 'until' || world.over!.reason === 'quiet';
  for (const invariant of invariants)
    if (!isConclusive || world.violated[spec.model.invariants.indexOf(invariant)] === 1) holdsFrom.delete(invariant.id);
  return { world, from, holdsFrom };
}

function holds(world: World, invariant: Invariant): boolean {
  const view = worldView(world);
  try {
    return invariant.check(view) === undefined && invariant.skipped?.(view) === undefined;
  } catch (error) {
    // A user's rule can rely on a state that exists only at the end.
    if (error instanceof CodeError) return false;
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
