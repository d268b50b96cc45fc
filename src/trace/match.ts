/** Finds the events of a trace that match a rule. */
import { isWrittenKind, shownEvent, writtenEvent, writtenTraceOf } from './written-trace';
import { isResent } from '../kernel/attempts';
import { KIND } from '../kernel/event';
import { matchesAt } from '../kernel/event-rule';
import type { EventRule as KernelRule } from '../kernel/event-rule';
import { diagramOriginOf, executionOfEvent, isWholeDiagram, sameEventIn, wholeDiagramOf } from './authored-diagram';
import { findLineEvents, lineIdOf } from './lines/source-lines';
import { supersetOf } from './superset';
import { nodeOf } from './trace';
import type { EventDetails, Trace } from './trace';

export interface EventRule extends KernelRule {
  /** `all` if `nth` counts through all branches of a sequence diagram. By default, it counts in one execution. */
  readonly branches?: string;
  /**
   * Selects a delivery or a loss by the number of its message in send order, like the `nth` of a fault. A delay cannot
   * change that number. It takes precedence over `nth`.
   */
  readonly sent?: number;
  /**
   * The identity of the event's line in a story or a log (lines/line-id.ts). The other fields then only select an event
   * of that line, and `nth` counts as with `branches`.
   */
  readonly line?: string | undefined;
}

type MessageFields = { readonly [Field in 'type' | 'from' | 'to']?: string | undefined };

/** The max number of executions that are built to resolve a rule in a whole diagram. */
const MAX_SEARCHED_EXECUTIONS = 50;

/** Returns all matching events in order. Ignores the rule's `nth`. */
export function matches(trace: Trace, { branches: _, line: _line, sent, ...rule }: EventRule): number[] {
  if (sent !== undefined) {
    const send = matchingSends(trace, { ...rule, to: rule.to ?? rule.node, type: rule.type ?? rule.name })[sent - 1];
    return matches(trace, rule).filter((event) => trace.cause[event] === send);
  }
  const events: number[] = [];
  const kind = KIND[rule.kind];
  const idOf = namesOf(trace);
  for (let i = 0; i < trace.length; i++) {
    if (trace.kind[i] === kind && matchesAt(trace, idOf, rule, i)) events.push(i);
  }
  return events;
}

/**
 * Returns the sends that a fault's `nth` counts. Like the kernel, it omits retransmissions and messages to oneself, and
 * includes lost messages.
 */
export function matchingSends(trace: Trace, { type, from, to }: MessageFields): number[] {
  return matches(trace, { kind: 'send', ...(type && { name: type }), ...(from && { node: from }) }).filter((send) => {
    if (isResent(trace, send)) return false;
    const receiver = receiverOf(trace, send);
    return receiver !== nodeOf(trace, send) && (to === undefined || receiver === to);
  });
}

/** A delivery or a loss is on the lane of the receiver, which saves decoding the detail of the send. */
export function receiverOf(trace: Trace, send: number): string {
  const arrival = trace.partner[send]!;
  const isOnOtherLane = arrival >= 0 && trace.node[arrival] !== trace.node[send];
  return isOnOtherLane ? nodeOf(trace, arrival) : (trace.detail(send) as EventDetails['send']).to;
}

/** Returns the event that fires the trigger of a fault or an operation, or -1. A retransmission fires none. */
export function findTrigger(trace: Trace, rule: KernelRule): number {
  if (rule.kind !== 'send') return find(trace, rule);
  return matches(trace, rule).filter((send) => !isResent(trace, send))[(rule.nth ?? 1) - 1] ?? -1;
}

/** Returns the matches that a rule's `nth` counts. A match in a block that the execution skips is -1. */
export function countedMatches(trace: Trace, rule: EventRule): number[] {
  const counted = countedTrace(trace, rule);
  if (counted !== trace) return countedMatches(counted, rule).map((event) => shownEvent(trace, event));
  const superset = supersetOf(trace);
  if (superset === undefined) return matches(trace, rule);
  return matches(superset.trace, rule).map((event) => superset.events[event]!);
}

/** Returns the number of another execution that has a rule's event, if this execution skips it. */
export function executionWith(trace: Trace, rule: EventRule): number | undefined {
  if (rule.line !== undefined) return executionWithLine(trace, rule);
  if (rule.branches !== undefined) {
    const whole = wholeDiagramOf(trace);
    const other = whole && find(trace, rule) < 0 ? executionOfEvent(whole, find(whole, rule)) : undefined;
    return other && find(other.trace(), rule) >= 0 ? other.number : undefined;
  }
  const superset = supersetOf(countedTrace(trace, rule));
  return superset?.executionWith(find(superset.trace, rule));
}

/** Returns the event that a rule selects, or -1. */
export function find(trace: Trace, rule: EventRule): number {
  const counted = countedTrace(trace, rule);
  if (counted !== trace) return shownEvent(trace, find(counted, rule));
  if (rule.line !== undefined) return findOnLine(trace, rule, rule.line);
  if (rule.sent !== undefined) return matches(trace, rule)[0] ?? -1;
  if (rule.branches !== undefined) {
    const whole = wholeDiagramOf(trace) ?? trace;
    return sameEventIn(trace, whole, matches(whole, rule)[(rule.nth ?? 1) - 1] ?? -1);
  }
  if (isWholeDiagram(trace)) return findInExecutions(trace, rule);
  const superset = supersetOf(trace);
  if (superset !== undefined) return superset.events[find(superset.trace, rule)] ?? -1;
  const kind = KIND[rule.kind];
  const idOf = namesOf(trace);
  let remaining = rule.nth ?? 1;
  for (let i = 0; i < trace.length; i++) {
    if (trace.kind[i] === kind && matchesAt(trace, idOf, rule, i) && --remaining === 0) return i;
  }
  return -1;
}

/** Adds the identity of an event's line to its rule. */
export function withLine(trace: Trace, rule: EventRule, event: number): EventRule {
  const written = writtenTraceOf(trace);
  const { branches: _, ...fields } = rule;
  return { ...fields, line: lineIdOf(written, writtenEvent(trace, event), matcherOf(written, rule)) };
}

/** Whether a rule names a line that its file no longer has, or that cannot be told from another one. */
export function hasLostLine(trace: Trace, rule: EventRule): boolean {
  if (rule.line === undefined) return false;
  const isInOtherBranch = findLineEvents(writtenTraceOf(trace), rule.line)?.events.length === 0;
  return !isInOtherBranch && find(trace, rule) < 0;
}

/** A later line can change the events of a logged line, and a story can rename its participants. */
function findOnLine(trace: Trace, rule: EventRule, line: string): number {
  const { events = [], offset = 0, isReworded } = findLineEvents(trace, line) ?? {};
  const alike = events.filter(matcherOf(trace, rule));
  if (alike.length > 0) return alike[offset] ?? alike[0]!;
  // The shape of a logged line can lack its receiver, and another receiver is no rewording.
  if (isReworded && diagramOriginOf(trace) === undefined) return -1;
  return events.find((event) => trace.kind[event] === KIND[rule.kind]) ?? events[0] ?? -1;
}

function matcherOf(trace: Trace, { branches: _, line: _line, ...rule }: EventRule): (event: number) => boolean {
  return (event) => trace.kind[event] === KIND[rule.kind] && matchesAt(trace, namesOf(trace), rule, event);
}

function executionWithLine(trace: Trace, rule: EventRule): number | undefined {
  if (find(trace, rule) >= 0 || hasLostLine(trace, rule)) return undefined;
  const whole = wholeDiagramOf(trace);
  const executions =
    whole === undefined
      ? diagramOriginOf(trace)?.diagram.executions.slice(0, MAX_SEARCHED_EXECUTIONS)
      : [executionOfEvent(whole, find(whole, rule))];
  return executions?.find((execution) => execution !== undefined && find(execution.trace(), rule) >= 0)?.number;
}

function countedTrace(trace: Trace, { kind }: EventRule): Trace {
  return isWrittenKind(kind) ? writtenTraceOf(trace) : trace;
}

/** Returns the event of a whole diagram that a rule selects in the first execution in which it matches. */
function findInExecutions(whole: Trace, rule: EventRule): number {
  const all = matches(whole, rule);
  // Notes always need an execution, because the lanes of a block's notes depend on it.
  if (rule.kind !== 'note' && isWrittenKind(rule.kind) && all.length <= 1) return all[(rule.nth ?? 1) - 1] ?? -1;
  const { executions } = diagramOriginOf(whole)!.diagram;
  for (const execution of executions.slice(0, MAX_SEARCHED_EXECUTIONS)) {
    const redirected = executionWith(execution.trace(), rule);
    const trace = (executions.find(({ number }) => number === redirected) ?? execution).trace();
    const event = find(trace, rule);
    if (event >= 0) return sameEventIn(whole, trace, event);
  }
  return -1;
}

function namesOf(trace: Trace): (node: number) => string {
  return (node) => trace.header.nodes[node]!.id;
}
