/** Follows the loops of a run beyond its end, and finds the iterations in which they stop or do something new. */
import { addTo } from '../../base/structures/collections';
import type { Plain } from '../../base/plain';
import { MAX_UNTIL_US } from '../../kernel/api/spec';
import type { WorldSpec } from '../../kernel/api/spec';
import type { CodeProblem, LoopActivity } from '../../kernel/api/user-code';
import { createWorld, step, worldView } from '../../kernel/world';
import type { World } from '../../kernel/world';
import { KIND, labelOf, nodeOf, traceOf } from '../../trace/trace';
import type { EventDetails, Trace, TraceHeader } from '../../trace/trace';
import { payloadOf, payloadText } from '../faults/moments';

export interface LoopChange {
  readonly node: string;
  readonly dueUs: number;
  readonly attempts: number;
}

const LOOP_KINDS: ReadonlySet<number> = new Set([KIND.timer, KIND.send, KIND.state, KIND.return, KIND.violation]);
const INPUT_KINDS: ReadonlySet<number> = new Set([
  KIND.invoke,
  KIND.crash,
  KIND.restart,
  KIND.pause,
  KIND.resume,
  KIND.partition,
  KIND.heal,
]);
const MIN_ITERATIONS = 3;
/** An event has stopped if it is absent for this multiple of its longest interval, which is more than a backoff adds. */
export const STOPPED_INTERVALS = 12;
/** An event that has a new value more often than this generates its values, such as IDs. */
const MAX_NEW_VALUES = 8;
const MAX_EVENTS = 40_000;
/** Each change of a growing list records the whole list. This many of its values cost as much as one event. */
const VALUES_PER_EVENT = 64;
const STEPS_PER_SLICE = 100;

export class LoopRun {
  readonly trace: Trace;
  private readonly world: World;
  /** By event: the number of fired timers among its causes. */
  private readonly depths: number[] = [];
  /** By event: the number of loop iterations among its causes since `lastChange`. */
  private readonly iterations: number[] = [];
  /** The number of events up to the last input, or the last step that may have changed any state of the code. */
  private lastChange = 0;
  /** The sends whose messages are in flight, unless a paused node holds them. */
  private inFlight: number[] = [];
  private readonly pausedNodes = new Set<string>();
  private values = 0;
  private runningTimers: number[] = [];
  /** The events that follow a timer, by role, kind and label, and then by the shape of each value in their payload. */
  private readonly events = new Map<string, Map<string, number[]>>();

  constructor(
    private readonly spec: WorldSpec,
    header: TraceHeader,
  ) {
    this.world = createWorld({ ...spec, untilUs: Math.max(spec.untilUs, MAX_UNTIL_US / 4) });
    this.trace = traceOf(header, this.world.log);
  }

  get isOver(): boolean {
    return this.world.over !== undefined;
  }

  /** The work so far, in events. */
  get cost(): number {
    return this.trace.length + this.values / VALUES_PER_EVENT;
  }

  /** Whether all loops repeat without changing any state, so that none can count. clock-probes.ts covers their clocks. */
  get isEndless(): boolean {
    const { runningTimers, iterations, lastChange } = this;
    if (this.world.nowUs <= this.spec.untilUs || runningTimers.length === 0) return false;
    const repeats = (event: number): boolean => event >= lastChange && iterations[event]! > STOPPED_INTERVALS;
    // A loop that awaits a response may have no timer.
    return runningTimers.every(repeats) && this.inFlight.every(repeats);
  }

  /** The fields of all nodes, without their numbers. */
  get stateKey(): string {
    return worldView(this.world)
      .nodes.map(({ state }) => [...new Set(shapesOf(state as Plain))])
      .join();
  }

  /** Runs until each loop is endless or has made this many further attempts, each with a timeout and a sleep. */
  *follow(attempts: number, maxEvents = MAX_EVENTS): Generator<void, void, void> {
    const { world, depths } = this;
    const reached = this.runningTimers.reduce((max, timer) => Math.max(max, depths[timer]!), 0);
    const isObserved = (): boolean =>
      world.nowUs > this.spec.untilUs &&
      this.runningTimers.length > 0 &&
      this.runningTimers.every((timer) => depths[timer]! >= reached + 2 * attempts);
    const endEvents = Math.min(maxEvents, MAX_EVENTS);
    for (let steps = 1; !isObserved() && !this.isEndless && this.cost < endEvents && step(world); steps++) {
      this.readMessages();
      this.readActivity();
      this.readStep();
      if (steps % STEPS_PER_SLICE === 0) yield;
    }
  }

  /** Describes the second half of the run: the events of each role, and whether a payload keeps changing. */
  currentLoops(): { readonly keys: readonly string[]; readonly isCounting: boolean } {
    const { trace } = this;
    const byRole = new Map<string, string[]>();
    let isCounting = false;
    for (const [key, shapes] of this.events)
      for (const [shape, events] of shapes) {
        const recent = events.filter((event) => 2 * event > trace.length);
        if (recent.length > 1) addTo(byRole, roleOf(trace, recent[0]!), key + shape);
        const payloads = new Set(events.slice(-MIN_ITERATIONS).map((event) => payloadText(trace, event)));
        isCounting ||= recent.length > 1 && payloads.size === MIN_ITERATIONS;
      }
    return { keys: [...byRole.values()].map((keys) => keys.sort().join()), isCounting };
  }

  /** Returns the changes in the order of their times. */
  changes(): LoopChange[] {
    const changed = new Set<number>();
    for (const shapes of this.events.values()) {
      const firsts = new Set([...shapes.values()].map((events) => events[0]!));
      const isGenerated = firsts.size > MAX_NEW_VALUES;
      for (const first of isGenerated ? [] : firsts) changed.add(first);
      for (const events of isGenerated ? [shapes.get('')!] : shapes.values())
        if (this.hasStopped(events)) changed.add(events.at(-1)!);
    }
    const lastInputUs = this.lastInputUs();
    return [...changed].sort((a, b) => a - b).flatMap((event) => this.changeAt(event, lastInputUs) ?? []);
  }

  private readMessages(): void {
    const { trace, pausedNodes } = this;
    for (let event = this.depths.length; event < trace.length; event++) {
      if (trace.kind[event] === KIND.send) this.inFlight.push(event);
      else if (trace.kind[event] === KIND.pause) pausedNodes.add(nodeOf(trace, event));
      else if (trace.kind[event] === KIND.resume) pausedNodes.delete(nodeOf(trace, event));
    }
    this.inFlight = this.inFlight.filter(
      (send) => trace.partner[send]! < 0 && !pausedNodes.has((trace.detail(send) as EventDetails['send']).to),
    );
  }

  private readActivity(): void {
    const { trace, iterations } = this;
    const first = iterations.length;
    if (first === trace.length) return;
    const node = worldView(this.world).nodes[trace.node[first]!];
    const { lastChange = 0, lastIteration = 0 } = (node?.memory ?? {}) as LoopActivity;
    for (let event = first; event < trace.length; event++) {
      const [kind, cause] = [trace.kind[event]!, trace.cause[event]!];
      if (lastChange > first || kind === KIND.disk || INPUT_KINDS.has(kind)) this.lastChange = trace.length;
      const earlier = cause >= this.lastChange ? iterations[cause]! : 0;
      iterations.push(event === first && lastIteration > first ? earlier + 1 : earlier);
    }
  }

  private readStep(): void {
    const { trace, depths, world } = this;
    for (let event = depths.length; event < trace.length; event++) {
      const kind = trace.kind[event]!;
      depths.push((depths[trace.cause[event]!] ?? 0) + (kind === KIND.timer ? 1 : 0));
      if (kind === KIND['timer-set']) this.runningTimers.push(event);
      if (depths[event] === 0 || !LOOP_KINDS.has(kind)) continue;
      // Workers can take over each other's jobs, which is no change of a loop.
      const key = `${roleOf(trace, event)} ${kind} ${withoutDigits(labelOf(trace, event))}`;
      if (!this.events.has(key)) this.events.set(key, new Map());
      const shapes = shapesOf(payloadOf(trace, event));
      this.values += shapes.length;
      for (const shape of new Set(['', ...shapes])) addTo(this.events.get(key)!, shape, event);
    }
    // An overdue timer belongs to a node that has crashed or is paused.
    this.runningTimers = this.runningTimers.filter(
      (timer) => trace.partner[timer]! < 0 && (trace.detail(timer) as EventDetails['timer-set']).due >= world.nowUs,
    );
  }

  private hasStopped(events: readonly number[]): boolean {
    const { t } = this.trace;
    if (events.length < MIN_ITERATIONS) return false;
    if (this.world.over?.error !== undefined) return !isSimulatorLimit(this.world.over.error);
    if (this.isOver && this.runningTimers.length === 0) return true;
    if (this.isEndless && events.at(-1)! < this.lastChange) return true;
    const intervalUs = events.slice(1).reduce((us, event, i) => Math.max(us, t[event]! - t[events[i]!]!), 0);
    return t[this.depths.length - 1]! - t[events.at(-1)!]! > STOPPED_INTERVALS * intervalUs;
  }

  /** Returns the time of the last operation, or start or end of a fault. A change soon after it is a reaction to it. */
  private lastInputUs(): number {
    const { kind, t, partner, length } = this.trace;
    const firstLoss = kind.subarray(0, length).indexOf(KIND.lose);
    for (let event = length - 1; event >= 0; event--) {
      const isDelayed = kind[event] === KIND.deliver && t[event]! - t[partner[event]!]! > this.spec.untilUs / 4;
      const isFirstLoss = event === firstLoss && t[event]! <= this.spec.untilUs;
      if (INPUT_KINDS.has(kind[event]!) || isDelayed || isFirstLoss) return t[event]!;
    }
    return 0;
  }

  /** The most frequent timer among the causes of an event belongs to its loop. */
  private changeAt(event: number, lastInputUs: number): LoopChange | undefined {
    const { trace } = this;
    const timers = new Map<string, number[]>();
    for (let cause = event; cause >= 0; cause = trace.cause[cause]!)
      if (trace.kind[cause] === KIND.timer)
        addTo(timers, `${trace.node[cause]} ${withoutDigits(labelOf(trace, cause))}`, cause);
    const [loop] = [...timers.values()].sort((a, b) => b.length - a.length);
    if (loop!.filter((timer) => trace.t[timer]! > lastInputUs).length < MIN_ITERATIONS) return undefined;
    return { node: nodeOf(trace, loop![0]!), dueUs: trace.t[event]!, attempts: loop!.length };
  }
}

function roleOf(trace: Trace, event: number): string {
  return trace.header.nodes[trace.node[event]!]!.role ?? '';
}

/** An endless loop can reach a limit of the simulator, such as the max size of a field. That is no count of attempts. */
function isSimulatorLimit({ exhausted, exceedsLimit }: CodeProblem): boolean {
  return exhausted === true || exceedsLimit === true;
}

/** Returns each value with its path, without numbers and indices, so that a counter or a growing list stays the same. */
function shapesOf(value: Plain | undefined, path = ''): string[] {
  if (typeof value === 'number') return [path];
  if (typeof value !== 'object' || value === null) return [`${path}=${withoutDigits(String(value))}`];
  return [path, ...Object.entries(value).flatMap(([key, item]) => shapesOf(item, `${path}.${withoutDigits(key)}`))];
}

function withoutDigits(text: string): string {
  return text.replace(/-?\d[\d.]*/g, '');
}
