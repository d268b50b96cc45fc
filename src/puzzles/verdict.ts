/** The one-line verdicts of the judge. */
import { countText, groupedCountText } from '../base/wording/count';
import { baseName } from '../base/files/relative-path';
import { historyOf } from '../check/history';
import type { HistoryOperation } from '../check/history';
import { findViolation } from '../explore/goal';
import type { Goal } from '../explore/goal';
import type { SearchFault } from '../explore/faults/search-fault';
import { faultSentences } from '../explore/report/summary';
import { faultText } from '../scenario/fault-text';
import { listText } from '../trace/labels/wording';
import type { CodeProblem } from '../kernel/api/user-code';
import type { EventSource } from '../kernel/user-code';
import type { ExploredFaultKind } from '../scenario/explore-options';
import { runScenario } from '../scenario/run/run';
import type { Outcome } from '../scenario/run/run';
import type { Scenario } from '../scenario/scenario';
import { oneLine, plainText } from '../base/wording/text';
import { KIND } from '../trace/trace';
import type { EventDetails, Trace } from '../trace/trace';
import type { MinimalFailure } from './failure';
import type { Stage } from './stages';

export interface PuzzleVerdict {
  /** `modified`: the answer passes only with the edited puzzle file. `error`: the code cannot be judged. */
  readonly kind: 'running' | 'failed' | 'solved' | 'modified' | 'error';
  readonly text: string;
  readonly schedules: number;
  readonly failure?: Failure;
  /** The location of an error in the code. */
  readonly location?: { readonly file: string; readonly line: number };
}

/** The smallest failing run. */
interface Failure {
  readonly scenario: Scenario;
  /** The event that violates the rule. For a rule about the end of the run, the first fault. */
  readonly event: number;
  /** The scenario as a standalone file for the folder of the puzzle file. */
  readonly text: string;
  readonly rule?: string;
  /** One sentence for each fault that the search added. */
  readonly faults: readonly string[];
}

const KIND_NAMES: { readonly [kind in ExploredFaultKind]: string } = {
  lose: 'lost messages',
  delay: 'delayed messages',
  duplicate: 'duplicated messages',
  crash: 'crashes',
  pause: 'pauses',
  partition: 'network partitions',
  'power-cut': 'power cuts',
};

const FAULT_KINDS: ReadonlySet<number> = new Set([KIND.lose, KIND.crash, KIND.pause, KIND.partition]);

export function runningVerdict(schedules: number): PuzzleVerdict {
  return { kind: 'running', schedules, text: `No failure so far (${schedulesText(schedules)})` };
}

/** Describes a search without a failure. `hasAllPairs` is false if the limit on pairs of faults was reached. */
export function coverageText(stages: readonly Stage[], schedules: number, hasAllPairs: boolean): string {
  const kinds = [...new Set(stages.flatMap(({ bounds }) => bounds.only))].map((kind) => KIND_NAMES[kind]);
  const withPairs = stages.filter(({ bounds }) => bounds.faults > 1).length;
  const where = withPairs === stages.length ? '' : ` in ${withPairs} of them`;
  const pairs = withPairs === 0 ? '' : `, and ${hasAllPairs ? 'every pair' : 'some of the pairs'}${where}`;
  const tried = `every single fault in ${countText(stages.length, 'scenario')}${pairs}; also random schedules with more faults`;
  return `no failure in ${schedulesText(schedules)} with ${listText(kinds, Infinity)} (${tried})`;
}

export function failedVerdict(
  { goal, shrunk, text, scenario }: MinimalFailure,
  answer: string,
  schedules: number,
): PuzzleVerdict {
  const outcome = runScenario(scenario);
  const { event, problem } = explain(goal, outcome);
  const { error } = outcome.end;
  const hidden = error === undefined ? outcome.warnings.find(({ caught }) => caught !== undefined) : undefined;
  const location = (error ?? hidden)?.location;
  const cause = hidden === undefined ? '' : `; ${hiddenErrorText(hidden)}`;
  return {
    kind: 'failed',
    schedules,
    text: oneLine(`Not yet: ${conditionText(shrunk.faults, outcome.sources, answer)}${problem}${cause}`),
    failure: {
      scenario,
      event: openingEvent(goal, scenario, outcome.trace) ?? event,
      text,
      faults: faultSentences(shrunk),
      ...(goal.expectation !== undefined && { rule: goal.id }),
    },
    ...(location && { location: { file: location.file, line: location.line } }),
  };
}

function hiddenErrorText({ location: { file, line }, caught }: CodeProblem): string {
  return `line ${line} of ${baseName(file)} fails, and a catch block hides the error: ${caught}`;
}

/** The last event of a run says nothing about why a rule fails at its end. */
function openingEvent({ id }: Goal, { world }: Scenario, trace: Trace): number | undefined {
  if (!world.model.invariants.some((each) => each.id === id && each.when === 'end')) return undefined;
  const fault = trace.kind.subarray(0, trace.length).findIndex((kind) => FAULT_KINDS.has(kind));
  return fault < 0 ? undefined : fault;
}

function explain(goal: Goal, { trace, end }: Outcome): { readonly event: number; readonly problem: string } {
  const event = findViolation(goal, trace);
  const { property } = goal;
  const history = historyOf(trace);
  switch (property.kind) {
    case 'error': {
      const { location, message } = end.error!;
      return { event, problem: `line ${location.line} of ${baseName(location.file)} fails: ${message}` };
    }
    case 'invariant':
      return { event, problem: (trace.detail(event) as EventDetails['violation']).detail };
    case 'order': {
      const { client, f, result = null } = history.find(({ returned }) => returned === event)!;
      return { event, problem: `${client}’s ${f} returns ${plainText(result, 40)}, which is not linearizable` };
    }
    case 'expectation': {
      const { expectation } = property;
      if (expectation.kind === 'event' && expectation.count === 0)
        return { event, problem: `a client calls ${expectation.rule.type} on another client, which is not allowed` };
      const { node, name, status = 'ok' } = expectation.kind === 'event' ? expectation.rule : {};
      const other = history.find(
        (each) => (node ?? each.client) === each.client && (name ?? each.f) === each.f && each.status !== status,
      );
      if (other !== undefined)
        return { event: other.returned < 0 ? other.invoke : other.returned, problem: operationProblem(other, status) };
      return { event, problem: end.reason === 'limit' ? end.text : `the run does not meet ${goal.id}` };
    }
  }
}

function operationProblem({ client, f, status, returned, result }: HistoryOperation, expected: string): string {
  const reason = typeof result === 'string' && result !== '' ? ` (${result})` : '';
  const actual = { ok: 'succeeds', fail: `is refused${reason}`, unknown: returned < 0 ? 'never returns' : 'times out' };
  return `${client}’s ${f} must ${expected === 'ok' ? 'succeed' : 'be refused'} in this run, but ${actual[status]}`;
}

/** States the faults as the condition of a failure. A power cut is located in the solution's code. */
function conditionText(faults: readonly SearchFault[], sources: readonly EventSource[], answer: string): string {
  const powerCuts = faults.flatMap((fault) => {
    if (fault.kind !== 'power-cut') return [];
    if (fault.after.kind !== 'disk') return 'a power cut after the response';
    const source = sources.find(({ event, file }) => event === fault.observed?.event && file === answer);
    return source === undefined ? 'a power cut' : `a power cut after line ${source.line}`;
  });
  const others = faults.flatMap((fault) =>
    fault.kind === 'power-cut' ? [] : faultText(fault, { withoutStart: true }),
  );
  return [
    ...(powerCuts.length === 0 ? [] : [`with ${listText(powerCuts)}, `]),
    ...(others.length === 0 ? [] : [`if ${others.join(', and ')}, `]),
  ].join('and ');
}

function schedulesText(count: number): string {
  return groupedCountText(count, 'schedule');
}
