/** Finds the times in a run at which the start or the end of a fault can make a difference. */
import type { Plain } from '../../base/plain';
import { REQUEST_ID } from '../../kernel/api/user-code';
import { KIND } from '../../kernel/event';
import type { EventDetails, Trace } from '../../trace/trace';
import { storedDeadlines } from './stored-deadlines';

/** Event kinds at which a node takes a step, and so can observe a change in timing. */
export const STEP_KINDS: ReadonlySet<number> = new Set([KIND.deliver, KIND.timer, KIND.invoke]);
/** Event kinds whose order a rule can observe, even across nodes. */
export const OBSERVABLE_KINDS: ReadonlySet<number> = new Set([KIND.state, KIND.invoke, KIND.return, KIND.disk]);

/** The iterations at the start of an idle loop that do not count as repetitions. */
export const FIRST_ITERATIONS = 2;

interface Deadline {
  /** The event that stores the deadline or sets the timer. */
  readonly event: number;
  readonly dueUs: number;
}

export function deadlinesOf(trace: Trace): Deadline[] {
  return storedDeadlines(trace).map(({ event, durationUs }) => ({ event, dueUs: trace.t[event]! + durationUs }));
}

/** Returns the due time of each timer, even if the run cancels it or ends before it. */
export function timersOf(trace: Trace): Deadline[] {
  const timers: Deadline[] = [];
  for (let event = 0; event < trace.length; event++)
    if (trace.kind[event] === KIND['timer-set'])
      timers.push({ event, dueUs: (trace.detail(event) as EventDetails['timer-set']).due });
  return timers;
}

/** Whether a timer has neither fired nor been cancelled by the end of a run, and its node has not crashed since. */
export function hasRunningTimer({ kind, node, partner, length }: Trace): boolean {
  const crashed = new Set<number>();
  for (let event = length - 1; event >= 0; event--) {
    if (kind[event] === KIND.crash) crashed.add(node[event]!);
    if (kind[event] === KIND['timer-set'] && partner[event]! < 0 && !crashed.has(node[event]!)) return true;
  }
  return false;
}

/** Returns the data that an event stores, sends or returns, without the ID of a request. */
export function payloadOf(trace: Trace, event: number): Plain | undefined {
  const kind = trace.kind[event];
  if (kind === KIND.state) return (trace.detail(event) as EventDetails['state']).set;
  if (kind === KIND.return) return (trace.detail(event) as EventDetails['return']).result;
  if (kind !== KIND.send) return undefined;
  const { [REQUEST_ID]: _, ...body } = (trace.detail(event) as EventDetails['send']).body;
  return body;
}

/** The runs of a search share the bodies of their messages. */
const bodyTexts = new WeakMap<object, string>();

/** Returns `payloadOf` as JSON, or an empty text. */
export function payloadText(trace: Trace, event: number): string {
  if (trace.kind[event] !== KIND.send) {
    const payload = payloadOf(trace, event);
    return payload === undefined ? '' : JSON.stringify(payload);
  }
  const { body } = trace.detail(event) as EventDetails['send'];
  let text = bodyTexts.get(body);
  if (text === undefined) bodyTexts.set(body, (text = JSON.stringify(payloadOf(trace, event))));
  return text;
}

const distinctCache = new WeakMap<Trace, ReadonlyMap<string, number>>();

/** Returns the first of each set of equal events in a finished run. Numbers are ignored, because they can be clock readings. */
export function distinctEvents(trace: Trace, from = 0): ReadonlyMap<string, number> {
  const cached = from === 0 ? distinctCache.get(trace) : undefined;
  if (cached !== undefined) return cached;
  const events = new Map<string, number>();
  for (let event = from; event < trace.length; event++) {
    if (isInFlightAtEnd(trace, event)) continue;
    const key = keyWithoutNumbers(trace, event);
    if (!events.has(key)) events.set(key, event);
  }
  if (from === 0) distinctCache.set(trace, events);
  return events;
}

export function keyWithoutNumbers(trace: Trace, event: number): string {
  return eventKey(trace, event) + payloadText(trace, event).replace(/[\d.]+/g, '');
}

function isInFlightAtEnd(trace: Trace, event: number): boolean {
  return trace.kind[event] === KIND.lose && (trace.detail(event) as EventDetails['lose']).reason === 'in-flight';
}

/** Returns a text that is equal for runs with the same `distinctEvents`. */
export function behaviorOf(trace: Trace, from = 0): string {
  return [...distinctEvents(trace, from).keys()].sort().join('\n');
}

/** Identifies an event across runs, without its time and its data. */
export function eventKey(trace: Trace, event: number): string {
  return `${trace.node[event]} ${trace.kind[event]} ${trace.labels[trace.label[event]!]}`;
}

const repetitionCache = new WeakMap<Trace, Uint8Array>();

/**
 * Marks the events of an idle loop in a finished run: retries or polls that send the same messages while no node changes
 * its state. The first iterations are not marked, nor is the last one before anything else happens.
 */
export function repetitionsOf(trace: Trace): Uint8Array {
  const cached = repetitionCache.get(trace);
  if (cached !== undefined) return cached;
  const marks = new Uint8Array(trace.length);
  const known = new Set<string>();
  const loop = new Map<string, { readonly count: number; readonly last: number }>();
  for (let event = 0; event < trace.length; event++) {
    const kind = trace.kind[event]!;
    const key = eventKey(trace, event) + (kind === KIND.send ? payloadText(trace, event) : '');
    if (OBSERVABLE_KINDS.has(kind) || (kind === KIND.send && !known.has(key))) {
      for (const { last } of loop.values()) marks[last] = 0;
      loop.clear();
      known.add(key);
    }
    const count = (loop.get(key)?.count ?? 0) + 1;
    loop.set(key, { count, last: event });
    if (count > FIRST_ITERATIONS && hasTimerLoop(event)) marks[event] = 1;
  }
  repetitionCache.set(trace, marks);
  return marks;

  /** Equal messages of a broadcast are no loop, so a repetition must go back to a repeated timer. */
  function hasTimerLoop(event: number): boolean {
    return trace.kind[event] === KIND.timer || marks[trace.cause[event]!] === 1;
  }
}

/** Pseudo-lanes for events whose order matters across nodes. */
const [RULES, CLOCKS] = [-1, -2];

/** Marks some events and all that they cause. An event with `isFixed` does not follow its cause. */
export function withConsequences(
  trace: Trace,
  isSelected: (event: number) => boolean,
  isFixed?: (event: number) => boolean,
): Uint8Array {
  const marks = new Uint8Array(trace.length);
  for (let event = 0; event < trace.length; event++)
    if ((isSelected(event) || marks[trace.cause[event]!] === 1) && isFixed?.(event) !== true) marks[event] = 1;
  return marks;
}

/**
 * Returns the smallest delay of some events, and of all that they cause, that changes the order of the run: one of them
 * passes another step or timer of its node, a deadline, or an event that a rule observes. Infinity if there is none.
 */
export function delayToNextOrder(
  trace: Trace,
  isDelayed: (event: number) => boolean,
  isFixed?: (event: number) => boolean,
): number {
  const repetitions = repetitionsOf(trace);
  const delayed = withConsequences(trace, isDelayed, isFixed);
  const points: { readonly lane: number; readonly us: number; readonly event: number }[] = [];
  for (let event = 0; event < trace.length; event++) {
    const [kind, us] = [trace.kind[event]!, trace.t[event]!];
    if (STEP_KINDS.has(kind)) points.push({ lane: trace.node[event]!, us, event });
    if (OBSERVABLE_KINDS.has(kind)) points.push({ lane: RULES, us, event });
    if (kind === KIND.clock && delayed[event] === 1) points.push({ lane: CLOCKS, us, event });
  }
  for (const { event, dueUs } of timersOf(trace))
    if (delayed[event] === 0) points.push({ lane: trace.node[event]!, us: dueUs, event });
  for (const { event, dueUs } of deadlinesOf(trace))
    if (delayed[event] === 0) points.push({ lane: CLOCKS, us: dueUs, event });
  points.sort((a, b) => a.us - b.us || delayed[b.event]! - delayed[a.event]!);
  const lastDelayedUs = new Map<number, number>();
  let smallestUs = Infinity;
  for (const { lane, us, event } of points) {
    if (repetitions[event] === 1) continue;
    if (delayed[event] === 1) lastDelayedUs.set(lane, us);
    else smallestUs = Math.min(smallestUs, us + 1 - (lastDelayedUs.get(lane) ?? -Infinity));
  }
  return smallestUs;
}
