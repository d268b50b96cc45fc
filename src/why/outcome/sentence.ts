/** Gives a changed run the sentence and the ring of its verdict. */
import type { ResultBar } from '../../trace/compare/stated-outcome';
import { sentenceOf, withSentence } from '../../trace/lesson';
import type { Sentence } from '../../trace/lesson';
import { matches } from '../../trace/match';
import type { Trace } from '../../trace/trace';
import { violationEvents, writtenVerdict } from '../property';
import { stepsOf } from '../steps';
import { failureCounterpart } from './counterpart';
import type { ObservedOutcome, ObservedRun } from './outcome';
import { stateOutcome } from './wording';

/** A longer run has no story to put a ring in. */
const MAX_STORY_EVENTS = 50_000;

/** Returns the trace itself if it has the right sentence already, or needs no ring. */
export function withOutcomeSentence(
  { scenario, trace }: Pick<ObservedRun, 'scenario' | 'trace'>,
  original: ObservedRun | undefined,
  outcome: ObservedOutcome,
): Trace {
  const { bar, assumptions } = stateOutcome(outcome);
  if (bar === undefined || original === undefined || writtenVerdict(scenario, trace) !== undefined) return trace;
  const { remedy } = outcome;
  const isGeneratedRemedy = remedy !== undefined && remedy.written === undefined && bar.violation === undefined;
  if (!isGeneratedRemedy) return withVerdictRing(trace, bar);
  const text = [bar.text, ...assumptions].join(' ');
  return withRingNear(trace, failureCounterpart(trace, original), { text, kind: bar.kind });
}

/** Moves or recolours the ring of a run if it contradicts the verdict. */
export function withVerdictRing(trace: Trace, { kind, text, violation }: ResultBar): Trace {
  const own = sentenceOf(trace);
  const event = own?.event ?? violationEvents(trace)[0];
  const ownKind = own?.kind ?? 'failure';
  if (violation !== undefined)
    return ownKind === kind && event === violation ? trace : withSentence(trace, { event: violation, text, kind });
  // A what-if can equal a bundled remedy that is only a mitigation, or one side of a trade-off.
  if (own?.kind === 'remedy' && kind === 'neutral') return withSentence(trace, { ...own, kind });
  const isFalseAlarm = event !== undefined && ownKind === 'failure' && kind !== 'failure';
  return isFalseAlarm ? withRingNear(trace, undefined, { text, kind }) : trace;
}

/** The default event is the last response. The ring must not add a step. */
function withRingNear(trace: Trace, wanted: number | undefined, sentence: Omit<Sentence, 'event'>): Trace {
  if (trace.length > MAX_STORY_EVENTS) return trace;
  const event = wanted ?? matches(trace, { kind: 'return' }).at(-1) ?? trace.length - 1;
  const steps = stepsOf(trace);
  if (steps.count === 0) return trace;
  return withSentence(trace, { ...sentence, event: steps.isShown(event) ? event : steps.eventOf(steps.stepOf(event)) });
}
