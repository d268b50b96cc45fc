/** What a diagram shows of linearizability: the linearization points, and the sentence of a violation. */
import { historyOf } from '../../check/history';
import { startLinearizing } from '../../check/linearization';
import type { LinearizedOperation } from '../../check/linearization';
import { objectsOf } from '../../check/specification';
import type { Model } from '../../kernel/api/model';
import { asSentence } from '../../trace/labels/wording';
import type { EffectOrder, Sentence } from '../../trace/lesson';
import { KIND } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import type { Scenario } from '../scenario';
import { FAILURE_WORDS } from './failure-words';
import { findNotLinearizable, linearizabilityCheckOf } from './not-linearizable';

/** The check runs in one piece, so it is limited to the size of a story. The *Operations* pane checks longer runs. */
const MAX_OPERATIONS = 100;
const MAX_STATES = 20_000;
const MAX_EVENTS = 10_000;

/** Returns undefined unless the scenario names linearizability, and a check within the limits finds it violated. */
export function linearizabilitySentence(scenario: Scenario, trace: Trace): Sentence | undefined {
  const named = trace.length > MAX_EVENTS ? undefined : linearizabilityCheckOf(scenario);
  const violation = named && findNotLinearizable(named, trace, MAX_STATES);
  if (violation === undefined) return undefined;
  const sentence: Sentence = { event: violation.event, text: asSentence(violation.text), kind: 'failure' };
  const isBundled = scenario.world.model.sources === undefined;
  return isBundled ? { ...sentence, result: FAILURE_WORDS.linearizable.failure } : sentence;
}

/** Returns undefined if the model's operations have no specification, or if the check exceeds its limits. */
export function findEffectOrder(model: Model, trace: Trace): EffectOrder | undefined {
  const history = historyOf(trace);
  const [specification] = objectsOf(model, [...new Set(history.map(({ f }) => f))]);
  if (specification === undefined || history.length > MAX_OPERATIONS) return undefined;
  const job = startLinearizing(history, { specification, maxStates: MAX_STATES });
  while (!job.advance(MAX_STATES));
  const result = job.result!;
  if (result.verdict === 'undecided') return undefined;
  return {
    points: nearArrivals(result.order, trace),
    unplaced: result.verdict === 'not-linearizable' ? result.unplaced : -1,
  };
}

/**
 * Moves each point from the earliest valid position towards the arrival of the operation's request, where a reader
 * expects it. The order is unchanged, and each point stays before the return of its operation.
 */
function nearArrivals(order: readonly LinearizedOperation[], trace: Trace): LinearizedOperation[] {
  const lastBeforeReturn = order.map(({ invoke }) =>
    trace.partner[invoke]! < 0 ? Infinity : trace.partner[invoke]! - 1,
  );
  let previous = 0;
  return order.map(({ invoke, after: earliest }, k) => {
    const latest = Math.min(...lastBeforeReturn.slice(k));
    previous = Math.max(previous, earliest, Math.min(firstArrival(trace, invoke), latest));
    return { invoke, after: previous };
  });
}

/** Returns the first delivery of a message that the invocation sent, or else the invocation. */
function firstArrival(trace: Trace, invoke: number): number {
  for (let event = invoke; event < trace.length; event++)
    if (trace.kind[event] === KIND.deliver && trace.cause[trace.partner[event]!] === invoke) return event;
  return invoke;
}
