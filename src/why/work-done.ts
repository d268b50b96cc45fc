/** Checks that a changed run faces the same faults as the original, and gets its work done. */
import { grouped } from '../base/wording/count';
import type { FaultSpec } from '../kernel/api/spec';
import { continuedMilestones, milestonesOf } from '../scenario/run/milestones';
import type { Milestones, Operation } from '../scenario/run/milestones';
import { operationText } from '../scenario/run/operation-wording';
import { unmatchedFaults } from '../scenario/run/unmatched';
import type { Scenario } from '../scenario/scenario';
import { find } from '../trace/match';
import { KIND } from '../trace/trace';
import type { EventDetails, Trace } from '../trace/trace';

interface Run {
  readonly scenario: Scenario;
  readonly trace: Trace;
}

/** A crash that an event triggers in both runs, but at different times. */
export interface MovedCrash {
  readonly node: string;
  readonly atUs: number;
  readonly originalUs: number;
}

/** The statuses of an operation whose client does not learn the result. An explicit rejection is a result. */
const WITHOUT_RESULT: ReadonlySet<Operation['status']> = new Set(['unanswered', 'timeout', 'unknown']);

/** Whether a run sends messages of the type that a fault selects, but stops short of the one that the fault hits. */
export function stopsBeforeFault(run: Run, original: Run): boolean {
  const fault = untriggeredFault(run, original);
  return fault !== undefined && 'type' in fault && run.trace.labels.includes(fault.type!);
}

/** Returns the work of the original run that a run leaves undone, as part of a sentence. Undefined if there is none. */
export function* undoneWork(run: Run, original: Run): Generator<void, string | undefined> {
  const drawn = ({ scenario, trace }: Run): Milestones => milestonesOf(scenario.world, trace);
  if (shortfallText(drawn(run), drawn(original)) === undefined) return undefined;
  // A remedy that only adds latency completes its operations after `until`.
  const after = (yield* continuedMilestones(run.scenario)) ?? drawn(run);
  const before = (yield* continuedMilestones(original.scenario)) ?? drawn(original);
  return shortfallText(after, before);
}

/** Names the operations that get no result even in a longer run, as part of a sentence. Undefined if there are none. */
export function* unfinishedWork({ scenario, trace }: Run): Generator<void, string | undefined> {
  if (hasAllResults(trace)) return undefined;
  const drawn = milestonesOf(scenario.world, trace);
  const isPending = drawn.operations.some(({ status }) => status === 'unanswered');
  const { operations, untilUs } = (isPending ? yield* continuedMilestones(scenario) : undefined) ?? drawn;
  const open = operations.filter(({ status, invokedUs }) => invokedUs <= untilUs && WITHOUT_RESULT.has(status));
  if (open.length === 0) return undefined;
  return open.length === 1
    ? `${operationText(open[0]!)} gets no result`
    : `${grouped(open.length)} operations get no result`;
}

/** A quick check, which saves most remedies their milestones. */
function hasAllResults(trace: Trace): boolean {
  let open = 0;
  for (let i = 0; i < trace.length; i++)
    if (trace.kind[i] === KIND.invoke) open++;
    else if (trace.kind[i] === KIND.return && (trace.detail(i) as EventDetails['return']).status !== 'unknown') open--;
  return open === 0;
}

function shortfallText(after: Milestones, before: Milestones): string | undefined {
  const countOpen = ({ operations }: Milestones): number =>
    operations.filter(({ status }) => WITHOUT_RESULT.has(status)).length;
  const countSuccesses = ({ operations }: Milestones): number =>
    operations.filter(({ status }) => status === 'ok').length;
  if (countSuccesses(after) >= countSuccesses(before)) return undefined;
  if (countSuccesses(after) === 0) return 'no operation succeeds';
  const open = countOpen(after);
  if (open <= countOpen(before)) return undefined;
  return open === 1 ? 'one operation gets no result' : `${grouped(open)} operations get no result`;
}

/** Returns the first fault of both scenarios whose message or triggering event only the original run has. */
export function untriggeredFault(run: Run, original: Run): FaultSpec | undefined {
  const oldUnmatched = unmatchedIn(original);
  const triggered = original.scenario.world.faults.filter((each) => !('atUs' in each) && !oldUnmatched.includes(each));
  const keys = new Set(triggered.map((each) => JSON.stringify(each)));
  return unmatchedIn(run).find((each) => keys.has(JSON.stringify(each)));
}

/** Returns that fault if it is a crash. */
export function skippedCrash(run: Run, original: Run): FaultSpec | undefined {
  const fault = nodesWithTriggeredCrash(run).length === 0 ? undefined : untriggeredFault(run, original);
  return fault?.kind === 'crash' ? fault : undefined;
}

/** Returns the node of an untriggered crash, unless another fault crashes it. */
export function survivingNode(untriggered: FaultSpec | undefined, trace: Trace): string | undefined {
  if (untriggered?.kind !== 'crash') return undefined;
  const { node } = untriggered;
  return find(trace, { kind: 'crash', node }) < 0 ? node : undefined;
}

/** Compares the first crash of each node that has a triggered crash in both scenarios. */
export function movedCrash(run: Run, original: Run): MovedCrash | undefined {
  const oldNodes = nodesWithTriggeredCrash(original);
  for (const node of nodesWithTriggeredCrash(run).filter((each) => oldNodes.includes(each))) {
    const [atUs, originalUs] = [run, original].map(({ trace }) => trace.t[find(trace, { kind: 'crash', node })]);
    if (atUs !== undefined && originalUs !== undefined && atUs !== originalUs) return { node, atUs, originalUs };
  }
  return undefined;
}

function nodesWithTriggeredCrash({ scenario }: Run): string[] {
  return scenario.world.faults.flatMap((fault) => (fault.kind === 'crash' && !('atUs' in fault) ? [fault.node] : []));
}

export function unmatchedIn({ scenario, trace }: Run): FaultSpec[] {
  return unmatchedFaults(scenario, trace).map(({ fault }) => scenario.world.faults[fault]!);
}
