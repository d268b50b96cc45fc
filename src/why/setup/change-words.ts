/** The two wordings of a changed fault or operation: for the heading of a what-if, and for the name of a kept file. */
import { formatMoment, formatTime } from '../../base/wording/time';
import type { FaultSpec, WorkloadItem } from '../../kernel/api/spec';
import { eventRuleText, faultText } from '../../scenario/fault-text';
import { faultEvents } from '../../scenario/run/fault-events';
import { operationText } from '../../scenario/run/operation-wording';
import { asObserved } from '../../scenario/run/retransmissions';
import { advance, startRun } from '../../scenario/run/run';
import { isUnsupportedSetup } from '../../scenario/run/unsupported-setup';
import type { Scenario } from '../../scenario/scenario';
import { durationLiteral } from '../../scenario/schema/units';
import { eventCaption } from '../../trace/labels/caption';
import { listText } from '../../trace/labels/wording';
import { matches } from '../../trace/match';
import type { Trace } from '../../trace/trace';
import { removalText, selectedMessageText } from '../added-faults';

export interface ChangeWords {
  fault(fault: FaultSpec): string;
  removedFault(fault: FaultSpec): string;
  /** `items` are the timed operations of one client in their order, or one that waits for an event. */
  operations(items: readonly WorkloadItem[]): string;
  removedOperation(item: WorkloadItem): string;
  endOfRun(untilUs: number): string;
}

/** These words are in the names of kept variants, so they must not change. */
export const STORED_WORDS: ChangeWords = {
  fault: (fault) => faultText(fault),
  removedFault: (fault) => `remove “${faultText(fault)}”`,
  operations: storedOperationsText,
  removedOperation: (item) => `remove “${storedOperationsText([item])}”`,
  endOfRun: (untilUs) => `until ${durationLiteral(untilUs)}`,
};

/** The labels come from a run of at most this many events. */
const MAX_EVENTS = 5_000;
const STEPS_PER_SLICE = 100;

/** Returns the words of the diagram and the verdict. The changed scenario runs only if one of its labels is needed. */
export function diagramWords(changed: Scenario): ChangeWords {
  // A user's code runs only in a worker, and its diagram has the names of the code.
  if (changed.world.model.sources !== undefined) return STORED_WORDS;
  let run: { readonly trace: Trace | undefined } | undefined;
  const traceOf = (): Trace | undefined => (run ??= { trace: startOfRun(changed) }).trace;
  return {
    fault(fault) {
      const trace = 'atUs' in fault ? undefined : traceOf();
      return trace === undefined ? faultText(fault) : drawnFaultText(fault, changed.world.faults, trace);
    },
    removedFault(fault) {
      const trace = traceOf();
      return trace === undefined ? STORED_WORDS.removedFault(fault) : removalText(fault, trace);
    },
    operations: (items) =>
      (items.length === 1 && invocationText(items[0]!, traceOf())) || operationsText(changed, items),
    removedOperation: (item) => `${operationsText(changed, [item])} is removed`,
    endOfRun: (untilUs) => `the run lasts at most ${formatTime(untilUs)}`,
  };
}

/** The run includes its last timed operation, because a what-if extends `until` only after it has its words. */
function startOfRun(scenario: Scenario): Trace | undefined {
  const { world } = scenario;
  const untilUs = world.workload.reduce((max, { atUs }) => Math.max(max, atUs), world.untilUs);
  try {
    const run = startRun({ ...scenario, world: { ...world, untilUs } });
    while (run.trace.length < MAX_EVENTS && !advance(run, STEPS_PER_SLICE));
    return run.trace;
  } catch (error) {
    if (isUnsupportedSetup(error)) return undefined;
    throw error;
  }
}

/** A message has its label, and a crash has its time instead of the rule that triggers it. */
function drawnFaultText(fault: FaultSpec, all: readonly FaultSpec[], trace: Trace): string {
  const [event] = faultEvents(fault, all, trace);
  if (fault.kind !== 'crash' || 'atUs' in fault || event === undefined)
    return faultText(asObserved(fault, event, trace), { message: selectedMessageText(fault, trace) });
  const { node, restartAfterUs } = fault;
  const atUs = trace.t[event]!;
  return faultText({ kind: 'crash', node, atUs, ...(restartAfterUs && { restartUs: atUs + restartAfterUs }) });
}

/** Returns undefined if the operation does not start at its time, for example because its client is down. */
function invocationText({ client, op, atUs, after }: WorkloadItem, trace: Trace | undefined): string | undefined {
  if (trace === undefined || after !== undefined) return undefined;
  const events = matches(trace, { kind: 'invoke', node: client, name: op }).filter((each) => trace.t[each] === atUs);
  return events.length === 1 ? `${eventCaption(trace, events[0]!)} at ${formatMoment(atUs)}` : undefined;
}

/** `bob’s read at 60 ms and bob’s update at 100 ms` */
function operationsText({ world: { model } }: Scenario, items: readonly WorkloadItem[]): string {
  const texts = items.map(({ client, op, atUs, after }) => {
    const when = after === undefined ? `at ${formatMoment(atUs)}` : `after ${eventRuleText(after)}`;
    return `${operationText({ client, name: op, noun: model.operations[op]?.noun })} ${when}`;
  });
  return listText(texts, Infinity);
}

/** `operations: bob read at 100ms, commit at 140ms` */
function storedOperationsText(items: readonly WorkloadItem[]): string {
  const { atUs, after, client, op } = items[0]!;
  if (after !== undefined)
    return `operation: ${client} ${op}${atUs === 0 ? '' : ` ${durationLiteral(atUs)}`} after ${eventRuleText(after)}`;
  if (items.length === 1) return `operation: ${client} ${op} at ${durationLiteral(atUs)}`;
  const times = items.map((item) => `${item.op} at ${item.atUs === 0 ? '0ms' : durationLiteral(item.atUs)}`);
  return `operations: ${client} ${times.join(', ')}`;
}
