/** The result of each request, fault and expectation that a scenario's own text has, and of its `until`. */
import { isolateRtl } from '../../base/wording/bidi';
import { oneLine } from '../../base/wording/text';
import { eventCaption } from '../../trace/labels/caption';
import { reachesLimit } from '../../trace/run-limit';
import type { Trace } from '../../trace/trace';
import { outcomeTitle } from '../language/lenses';
import type { Outcome } from '../language/lenses';
import { includedAt } from '../parse/locations';
import type { Scenario, Span } from '../scenario';
import { endsOfHits, runEntriesOf } from './entry-events';
import { faultResultOf } from './fault-result';
import { requestResultText } from './request-result';
import { untilResultOf } from './until-result';

export interface LineResult {
  readonly span: Span;
  /** Plain text on one line. */
  readonly text: string;
  /** Returns the captions of the first events, for a tooltip. */
  details(): string[];
}

export interface JudgedTrace {
  readonly trace: Trace;
  /** The outcome of each expectation. */
  readonly outcomes: readonly Outcome[];
  /** True if an error in the user's code has ended the run. */
  readonly hasError?: boolean;
}

const MAX_DETAILS = 5;

/** `trace` must be a finished run of the scenario. */
export function lineResultsOf(scenario: Scenario, { trace, outcomes, hasError = false }: JudgedTrace): LineResult[] {
  const { world, workloadSpans, faultSpans, untilSpan, expect, extended = [] } = scenario;
  const { entries } = runEntriesOf(world, trace);
  // An entry may act after the limit or the error, so such a run proves no lack of an effect.
  const isCutShort = hasError || reachesLimit(trace);
  const resultOf = (span: Span, text: string | undefined, events: readonly number[]): LineResult[] => {
    if (text === undefined || includedAt(extended, span.start) !== undefined) return [];
    const details = (): string[] => events.slice(0, MAX_DETAILS).map((event) => eventCaption(trace, event));
    return [{ span, text: isolateRtl(oneLine(text)), details }];
  };
  const requests = world.workload.flatMap((item, index) => {
    const events = entries[index]!;
    const text = requestResultText(item, events, trace) ?? (isCutShort ? undefined : 'not invoked in this run');
    const returns = events.starts.map((invoke) => trace.partner[invoke]!).filter((event) => event >= 0);
    return resultOf(workloadSpans[index]!, text, [...returns, ...events.refusals]);
  });
  const faults = world.faults.flatMap((fault, index) => {
    const events = entries[world.workload.length + index]!;
    const result = faultResultOf(fault, world.faults, events, trace);
    const text = 'hit' in result ? result.hit : isCutShort ? undefined : `no effect: ${result.whyNone}`;
    return resultOf(faultSpans[index]!, text, [...events.starts, ...endsOfHits(fault.kind, events.sends, trace)]);
  });
  const expectations = outcomes.flatMap((outcome, index) =>
    hasError ? [] : resultOf(expect[index]!.span, outcomeTitle(outcome), []),
  );
  const pending = isCutShort ? undefined : untilResultOf(trace);
  const until = untilSpan && pending ? resultOf(untilSpan, pending.text, pending.events) : [];
  return [...until, ...requests, ...faults, ...expectations];
}
