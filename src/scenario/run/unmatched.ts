/**
 * Finds the faults that had no effect in a finished run, such as a rule that no longer matches any message, or a crash
 * of a node that was already down. Only a run reveals these; the parser reports static errors.
 *
 * Messages are counted as in the kernel: once each, in send order, excluding retransmissions and self-sends. A rule
 * counts as matched even if the message was lost for another reason.
 */
import type { FaultSpec } from '../../kernel/api/spec';
import { ruleText } from '../../kernel/event-rule';
import { countText } from '../../base/wording/count';
import { matches } from '../../trace/match';
import { isResent, KIND, nodeOf } from '../../trace/trace';
import type { EventDetails, Trace } from '../../trace/trace';
import type { Problem } from '../../base/problem';
import { createReport } from '../parse/report';
import type { Report } from '../parse/report';
import type { Scenario, Span } from '../scenario';
import { durationLiteral } from '../schema/units';
import { highlightWarnings } from './highlight';
import { reasonWithoutEffect } from './ineffective-faults';
import { labelWarnings } from './labels';
import { miscountedSelectors } from './miscounted-selectors';
import { timedIn } from './timed-fault';
import { reachesLimit } from '../../trace/run-limit';
import { unreadClocks } from './unread-clocks';

export interface Unmatched {
  /** Zero-based index of the fault in the file. */
  readonly fault: number;
  /** User-facing explanation. */
  readonly message: string;
}

/** Returns the faults without effect, in file order. `trace` must be a finished run of this scenario. */
export function unmatchedFaults({ world: { faults } }: Scenario, trace: Trace): readonly Unmatched[] {
  const missed = new Map<number, string>();
  checkMessageRules(faults, trace, missed);
  checkNodeFaults(faults, trace, missed);
  checkTriggeredFaults(faults, trace, missed);
  return [...missed].sort((a, b) => a[0] - b[0]).map(([fault, message]) => ({ fault, message }));
}

/** For a run that fails an expectation, also returns the faults that occur but change nothing. */
export function faultsWithoutEffect(scenario: Scenario, trace: Trace): readonly Unmatched[] {
  const unmatched = new Map(unmatchedFaults(scenario, trace).map((each) => [each.fault, each]));
  return scenario.world.faults.flatMap((spec, fault) => {
    if (unmatched.has(fault)) return unmatched.get(fault)!;
    const reason = reasonWithoutEffect(scenario.world, trace, spec);
    return reason === undefined ? [] : { fault, message: `this fault had no effect: ${reason}` };
  });
}

/** Returns the operations whose triggering event never occurs, by their index in the workload. */
export function unstartedOperations(
  { world: { workload } }: Scenario,
  trace: Trace,
): { item: number; message: string }[] {
  if (workload.every(({ after }) => after === undefined)) return [];
  return matches(trace, { kind: 'note' }).flatMap((note) => {
    const item = (trace.detail(note) as EventDetails['note']).facts?.untriggered;
    if (item === undefined) return [];
    const after = workload[item]!.after!;
    const count = matches(trace, after).length;
    const found =
      count === 0 ? 'no event matches' : `only ${countText(count, 'event')} ${count === 1 ? 'matches' : 'match'}`;
    return { item, message: `this operation never starts: ${found} ${ruleText(after)}` };
  });
}

/** Reports the faults, operations, clocks, highlights, labels and the verdict that have no effect on the run or its diagram. */
export function unmatchedProblems(text: string, scenario: Scenario, trace: Trace): readonly Problem[] {
  // The events after a limit may match.
  if (reachesLimit(trace)) return [];
  const report = createReport(text, scenario.extended);
  const hasFaults = scenario.world.faults.length > 0 || (scenario.clockSpans ?? []).length > 0;
  const failsExpectation = hasFaults && trace.lesson?.failsExpectation?.() === true;
  if (!isAsKept(scenario)) {
    for (const { span, message } of miscountedSelectors(scenario, trace)) report.hint('other-message', span, message);
    for (const { fault, message } of (failsExpectation ? faultsWithoutEffect : unmatchedFaults)(scenario, trace))
      report.warn('matched-nothing', scenario.faultSpans[fault]!, message);
    for (const { item, message } of unstartedOperations(scenario, trace))
      report.warn('matched-nothing', scenario.workloadSpans[item]!, message);
    for (const { span, message } of labelWarnings(scenario, trace)) report.warn('matched-nothing', span, message);
  }
  for (const { span, message } of highlightWarnings(scenario, trace)) report.warn('matched-nothing', span, message);
  for (const { span, message } of unreadClocks(scenario, trace, failsExpectation))
    report[failsExpectation ? 'warn' : 'hint']('unread-clock', span, message);
  reportHiddenVerdict(report, scenario, trace);
  return report.problems();
}

/**
 * A what-if can prevent the message that a fault or a label of its original selects, which is no mistake. The hash of
 * the setup does not cover a user's code.
 */
function isAsKept({ verdict, world }: Scenario): boolean {
  return verdict?.hasSetupHash === true && world.model.sources === undefined;
}

function reportHiddenVerdict(report: Report, { verdict, staleVerdictSpan }: Scenario, trace: Trace): void {
  const warn = (span: Span, reason: string): void =>
    report.warn('hidden-verdict', span, `the verdict is not shown: ${reason}`);
  if (staleVerdictSpan !== undefined)
    warn(staleVerdictSpan, 'it was stored for another setup. Remove the verdict, or keep a new variant');
  const reason = trace.lesson?.hiddenVerdictReason?.();
  if (verdict !== undefined && reason !== undefined) warn(verdict.span, reason);
}

interface PendingRule {
  readonly fault: number;
  readonly from: number;
  readonly to: number;
  readonly nth: number;
  count: number;
}

/**
 * Rules are indexed by message type and removed once they match, so many matching rules do not slow down a long run.
 */
function checkMessageRules(faults: readonly FaultSpec[], trace: Trace, missed: Map<number, string>): void {
  const nodes = new Map(trace.header.nodes.map(({ id }, index) => [id, index]));
  const labels = new Map(trace.labels.map((label, index) => [label, index]));
  const all: PendingRule[] = [];
  const byType = new Map<number, PendingRule[]>();
  faults.forEach((fault, index) => {
    if (fault.kind !== 'lose' && fault.kind !== 'delay' && fault.kind !== 'duplicate') return;
    const nodeAt = (id: string | undefined): number => (id === undefined ? -1 : (nodes.get(id) ?? -2));
    const rule = { fault: index, from: nodeAt(fault.from), to: nodeAt(fault.to), nth: fault.nth ?? 1, count: 0 };
    // A type that was never sent has no label, so -2 matches nothing.
    const type = fault.type === undefined ? -1 : (labels.get(fault.type) ?? -2);
    all.push(rule);
    byType.set(type, [...(byType.get(type) ?? []), rule]);
  });
  if (all.length === 0) return;
  const { kind, node, label, partner } = trace;
  for (let i = 0; i < trace.length; i++) {
    if (kind[i] !== KIND.send || isResent(trace, i)) continue;
    for (const type of [label[i]!, -1]) {
      const waiting = byType.get(type);
      if (waiting === undefined || waiting.length === 0) continue;
      const end = partner[i]!;
      const to = end >= 0 ? node[end]! : nodes.get((trace.detail(i) as EventDetails['send']).to)!;
      if (to === node[i]) continue;
      let anyMatched = false;
      for (const rule of waiting) {
        if ((rule.from !== -1 && rule.from !== node[i]) || (rule.to !== -1 && rule.to !== to)) continue;
        if (++rule.count === rule.nth) anyMatched = true;
      }
      if (anyMatched)
        byType.set(
          type,
          waiting.filter(({ count, nth }) => count < nth),
        );
    }
  }
  for (const { fault, nth, count } of all) {
    if (count >= nth) continue;
    const matchCount = count === 1 ? 'only 1 message matches' : `only ${count} messages match`;
    missed.set(
      fault,
      count === 0
        ? 'this fault matched no message'
        : `this fault matched no message: ${matchCount}, and "nth" is ${nth}`,
    );
  }
}

/** Finds crashes and pauses of a node that is already down. */
function checkNodeFaults(faults: readonly FaultSpec[], trace: Trace, missed: Map<number, string>): void {
  const endUs = trace.length === 0 ? -1 : trace.t[trace.length - 1]!;
  const nodeFaults = faults
    .map((fault) => timedIn(trace, fault))
    .flatMap((fault, index) =>
      (fault.kind === 'crash' || fault.kind === 'pause') && 'atUs' in fault && fault.atUs < endUs
        ? [{ fault, index }]
        : [],
    );
  if (nodeFaults.length === 0) return;
  const lanes = downTimes(trace);
  for (const { fault, index } of nodeFaults) {
    // The order of two faults at the same time is not considered: only an earlier crash counts.
    const isDown = lanes.get(fault.node)?.some(([from, to]) => from < fault.atUs && fault.atUs < to);
    if (isDown === true)
      missed.set(index, `this fault had no effect: ${fault.node} is down at ${durationLiteral(fault.atUs)}`);
  }
}

/** Finds faults whose trigger event never occurred. The kernel records these as notes at the end of the run. */
function checkTriggeredFaults(faults: readonly FaultSpec[], trace: Trace, missed: Map<number, string>): void {
  if (!faults.some((fault) => 'event' in fault)) return;
  for (let i = 0; i < trace.length; i++) {
    if (trace.kind[i] !== KIND.note) continue;
    const { text, facts } = trace.detail(i) as EventDetails['note'];
    if (facts?.unmet === undefined) continue;
    missed.set(facts.unmet, `this fault had no effect: ${text}${otherNodeAdvice(faults[facts.unmet]!, trace)}`);
  }
}

/** A selector without a node applies to the node of its fault, although it may describe the event of another one. */
function otherNodeAdvice(fault: FaultSpec, trace: Trace): string {
  if (!('event' in fault && 'node' in fault) || fault.event.node !== undefined) return '';
  const nodes = matches(trace, { ...fault.event, nth: undefined }).map((event) => nodeOf(trace, event));
  if (nodes.length === 0 || nodes.includes(fault.node)) return '';
  return `. The selector applies to ${fault.node}; for the event of ${nodes[0]!}, add "node: ${nodes[0]!}" to it`;
}

/** Returns the intervals during which each node was down. */
function downTimes(trace: Trace): ReadonlyMap<string, readonly (readonly [fromUs: number, toUs: number])[]> {
  const lanes = new Map<string, (readonly [number, number])[]>();
  for (let i = 0; i < trace.length; i++) {
    if (trace.kind[i] !== KIND.crash) continue;
    const id = trace.header.nodes[trace.node[i]!]!.id;
    const restart = trace.partner[i]!;
    const time = [trace.t[i]!, restart < 0 ? Infinity : trace.t[restart]!] as const;
    const intervals = lanes.get(id);
    if (intervals === undefined) lanes.set(id, [time]);
    else intervals.push(time);
  }
  return lanes;
}
