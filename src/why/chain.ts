/**
 * The chain of causes of an event in a few sentences, one for each mark of the story.
 *
 * If there are too many, the needed faults come first, then the deciding steps of a race, the evidence of a violation,
 * timeouts and other faults, the last writes of its data, and the marks nearest to the event. A mark that only receives
 * a message adds nothing to the mark that sent it. The starts of two racing operations are added beyond that limit.
 */
import { addTo } from '../base/structures/collections';
import type { Cause, Chain, WhySentence } from '../rpc/why';
import type { Missed } from '../trace/missed';
import type { WhyChain } from '../trace/causality/why';
import { captionSourceOf, mainClause, messageCaption } from '../trace/labels/caption';
import type { CaptionSource } from '../trace/labels/caption';
import { hasEmptyCaption } from '../trace/labels/phrases';
import { isOwnCode } from '../trace/story/named-timers';
import { KIND, nodeOf } from '../trace/trace';
import type { EventDetails, Trace } from '../trace/trace';
import { causalPast } from './causal-past';
import type { CausalPast } from './causal-past';
import { changedFieldsText } from './changed-fields';
import { decidingSteps, lastChanges, racingStarts } from './deciding-steps';

export interface ChainOptions {
  /** Whether an event is part of the story. */
  isShown(event: number): boolean;
  /** The needed causes, which get a sentence if they have an event. */
  readonly causes: readonly Cause[];
  /** The events of the operations that explain a violation, besides the evidence in the trace. */
  readonly operations: readonly number[];
  /** The events of the faults without which the violation occurs too. */
  readonly unneeded: readonly number[];
  /** Omits what the node of the event cannot know. */
  readonly onlyKnown: boolean;
  /** Whether the event violates a rule about the end of the run. */
  readonly isFinal?: boolean;
}

const MAX_SENTENCES = 7;
/** The sentences that needed faults leave for the evidence. */
const RESERVED_SENTENCES = 1;
const MAX_EVIDENCE = 8;
/** Max number of events of one handler on each side of a chain's event. */
const MAX_HANDLER_EVENTS = 100;
/** A longer path between two sentences is not highlighted. */
const MAX_PATH_LINKS = 12;

const PRIORITY = {
  target: 400,
  deciding: 375,
  evidence: 300,
  timeout: 200,
  fault: 200,
  write: 150,
  action: 100,
  message: 0,
} as const;
const FAULT_KINDS: ReadonlySet<number> = new Set([KIND.lose, KIND.crash, KIND.pause, KIND.partition]);
const OWN_MARK: ReadonlySet<number> = new Set([...FAULT_KINDS, KIND.restart, KIND.resume, KIND.heal, KIND.violation]);

interface Candidate extends WhySentence {
  readonly priority: number;
  /** The last event of the mark that is in the causal past. */
  readonly last: number;
}

export function chainOf(trace: Trace, event: number, options: ChainOptions): Chain {
  const { isShown, causes, operations, unneeded, onlyKnown, isFinal = false } = options;
  const source = captionSourceOf(trace);
  const isViolation = trace.kind[event] === KIND.violation;
  const evidence = isViolation ? [...operations, ...evidenceOf(trace, event, unneeded)] : operations;
  const deciding = isViolation && !onlyKnown ? decidingSteps(trace, event, evidence, causes, isFinal) : [];
  const targets = isViolation ? [...evidence, ...deciding.map((step) => step.event)] : [event, ...operations];
  const past = onlyKnown
    ? causalPast(trace, targets, 'causes')
    : causalPast(trace, targets, 'faults', isViolation ? event : undefined);
  const proven = causes
    .filter((cause) => cause.event >= 0 && cause.event < event)
    .slice(0, MAX_SENTENCES - RESERVED_SENTENCES)
    .map((cause): Candidate => ({
      event: cause.event,
      text: cause.text,
      cause,
      priority: Infinity,
      last: cause.event,
    }));

  const marks = new Map<number, number[]>();
  for (const each of [...past.events.keys()].sort((a, b) => a - b)) addTo(marks, handlerOf(trace, each), each);
  const candidates = [...marks].flatMap(([handler, inPast]): Candidate[] => {
    if (proven.some((each) => each.event === handler && OWN_MARK.has(trace.kind[handler]!))) return [];
    const step = deciding.find((each) => each.event === handler);
    if (step !== undefined)
      return [{ event: handler, text: step.text, priority: PRIORITY.deciding, last: inPast.at(-1)! }];
    const isTarget = inPast.includes(event);
    const isEvidence = inPast.some((each) => evidence.includes(each));
    const missed = past.missed.get(handler);
    const shown = shownEvents(trace, handler, isShown);
    const events = isUncaptionedInvocation(trace, handler) ? shown : withoutUnrelatedSends(trace, handler, shown, past);
    const isInitialState = trace.kind[handler] === KIND.state && trace.t[handler] === 0;
    // The last event of a run stands in for missing evidence, but an idle poll explains nothing.
    const isIdle = isFinal && isOwnCode(trace) && inPast.every((each) => trace.kind[each] !== KIND.state);
    if (events.length === 0 && !isTarget && (!isEvidence || isInitialState || isIdle)) return [];
    if (!isTarget && !isEvidence && events.every((each) => isPlainDelivery(trace, each))) return [];
    const told = events.length > 0 ? events : inPast.filter((each) => each === event || evidence.includes(each));
    const isWrite = inPast.some((each) => past.writes.has(each));
    const role = isTarget ? 'target' : isEvidence ? 'evidence' : missed ? 'timeout' : roleOf(source, told, isWrite);
    const distance = Math.min(...inPast.map((each) => past.events.get(each)!.distance));
    const isGuess = inPast.some((each) => past.events.get(each)!.link === 'heard');
    return [
      {
        event: isTarget ? event : (told.find((each) => evidence.includes(each)) ?? told[0]!),
        text: markText(trace, source, told, missedText(trace, source, missed ?? [])),
        priority: PRIORITY[role] + 100 / (2 + distance),
        last: inPast.at(-1)!,
        ...(isGuess && { isGuess }),
      },
    ];
  });

  const ranked = withoutRepeats([...proven, ...candidates.sort((a, b) => b.priority - a.priority)]);
  const changes = isFinal && !onlyKnown ? lastChanges(trace, event, isShown) : [];
  const kept = [...ranked, ...omittedMarks(trace, source, changes, ranked)].slice(0, MAX_SENTENCES);
  const starts = isViolation && !onlyKnown ? racingStarts(trace, deciding, evidence) : [];
  const startMarks = starts.filter(isShown).map((start) => [start]);
  const chosen = [...kept, ...omittedMarks(trace, source, startMarks, kept)].sort(
    (a, b) => a.event - b.event || a.priority - b.priority,
  );
  return {
    sentences: chosen.map(({ priority: _, last: __, ...sentence }) => sentence),
    paths: chosen.map((each) => pathTo(trace, each, past, chosen)),
  };
}

/** Describes some events of one mark. For a user's code, the fields that the mark changes follow its action. */
function markText(trace: Trace, source: CaptionSource, events: readonly number[], reason = ''): string {
  const handler = handlerOf(trace, events[0]!);
  const hasTrigger = isOwnCode(trace) && trace.kind[handler] !== KIND.state;
  const changes = hasTrigger
    ? changedFieldsText(
        trace,
        shownEvents(trace, handler, () => true),
      )
    : '';
  if (changes === '') return mainClause(source, events) + reason;
  const actions = events.filter((each) => !isFieldChange(trace, each));
  return mainClause(source, actions.length > 0 ? actions : [handler]) + reason + changes;
}

function isFieldChange(trace: Trace, event: number): boolean {
  return trace.kind[event] === KIND.state && !(trace.detail(event) as EventDetails['state']).role;
}

/** Returns a sentence for each of these marks that `kept` does not describe. */
function omittedMarks(
  trace: Trace,
  source: CaptionSource,
  marks: readonly (readonly number[])[],
  kept: readonly Candidate[],
): Candidate[] {
  const described = new Set(
    kept.filter(({ cause }) => cause === undefined).map(({ event }) => handlerOf(trace, event)),
  );
  return marks.flatMap((events) => {
    const event = events[0]!;
    if (described.has(handlerOf(trace, event))) return [];
    return { event, text: markText(trace, source, events), priority: PRIORITY.action, last: event };
  });
}

/** Returns the first and the last events that prove a violation, and the event that triggered it. */
function evidenceOf(trace: Trace, violation: number, unneeded: readonly number[]): number[] {
  const { events } = trace.detail(violation) as Partial<EventDetails['violation']>;
  const valid = [...new Set(Array.isArray(events) ? (events as readonly number[]) : [])]
    .filter((each) => Number.isInteger(each) && each >= 0 && each < violation)
    // An operation is explained by its return, whose chain leads back to its call.
    .map((each) => {
      const end = trace.partner[each]!;
      return trace.kind[each] === KIND.invoke && end > each && end < violation ? end : each;
    })
    .sort((a, b) => a - b);
  const kept = valid.length > MAX_EVIDENCE ? [valid[0]!, ...valid.slice(1 - MAX_EVIDENCE)] : valid;
  // The last event of a run did not trigger the invariants that are checked at its end.
  const isAtEnd = trace.kind.subarray(violation, trace.length).every((kind) => kind === KIND.violation);
  if (isAtEnd && kept.length > 0) return kept;
  let cause = trace.cause[violation]!;
  while (cause >= 0 && trace.kind[cause] === KIND.violation && trace.cause[cause]! < cause) cause = trace.cause[cause]!;
  while (isAtEnd && FAULT_KINDS.has(trace.kind[cause]!) && unneeded.includes(cause)) cause--;
  return cause >= 0 && cause < violation ? [...new Set([...kept, cause])] : kept;
}

/** Returns the first event of a mark: the earliest cause on the same node at the same time. */
function handlerOf({ t, node, kind, cause }: Trace, event: number): number {
  let handler = event;
  while (!OWN_MARK.has(kind[handler]!) && kind[handler] !== KIND.deliver && kind[handler] !== KIND.timer) {
    const next = cause[handler]!;
    if (next < 0 || next >= handler || node[next] !== node[event] || t[next] !== t[event]) break;
    if (FAULT_KINDS.has(kind[next]!)) break;
    handler = next;
  }
  return handler;
}

/** Returns the story's events of a mark. */
function shownEvents(trace: Trace, handler: number, isShown: (event: number) => boolean): number[] {
  const { t } = trace;
  const all: number[] = [];
  for (let i = handler; i < Math.min(trace.length, handler + MAX_HANDLER_EVENTS) && t[i] === t[handler]; i++)
    if (handlerOf(trace, i) === handler && isShown(i)) all.push(i);
  return all;
}

/** Whether a mark is an invocation without a caption, so that only its messages describe it. */
function isUncaptionedInvocation(trace: Trace, handler: number): boolean {
  return trace.kind[handler] === KIND.invoke && hasEmptyCaption(trace, handler);
}

/** Omits each send of a mark that is outside the causal past, unless it is part of a broadcast. */
function withoutUnrelatedSends({ kind, label }: Trace, handler: number, all: number[], past: CausalPast): number[] {
  const isRelevant = (send: number): boolean =>
    all.some((other) => kind[other] === KIND.send && label[other] === label[send] && past.events.has(other));
  const events = all.filter((each) => kind[each] !== KIND.send || isRelevant(each));
  return events.length > 0 && past.missed.has(handler) && !events.includes(handler) ? [handler, ...events] : events;
}

function isPlainDelivery(trace: Trace, event: number): boolean {
  if (trace.kind[event] !== KIND.deliver || trace.partner[event]! < 0) return false;
  const { ignored, duplicate } = trace.detail(event) as EventDetails['deliver'];
  return ignored === undefined && duplicate === undefined;
}

function roleOf(
  { columns: { kind } }: CaptionSource,
  events: readonly number[],
  isWrite: boolean,
): keyof typeof PRIORITY {
  if (events.some((each) => FAULT_KINDS.has(kind[each]!))) return 'fault';
  if (isWrite) return 'write';
  return events.some((each) => kind[each] !== KIND.send && kind[each] !== KIND.deliver) ? 'action' : 'message';
}

/** Says which message a timeout waited for. */
function missedText(trace: Trace, source: CaptionSource, missed: readonly Missed[]): string {
  const [first] = missed;
  if (first === undefined) return '';
  const message = first.role === undefined ? messageCaption(source, first.event) : `the ${first.role}`;
  const reason = {
    lost: `${message} was lost`,
    late: `${message} had not been received yet`,
    unanswered: `${nodeOf(trace, first.event)} had not responded`,
  }[first.how];
  return `, because ${reason}`;
}

/** Keeps the first of several sentences with the same text, unless they are evidence, such as two equal charges. */
function withoutRepeats(candidates: readonly Candidate[]): Candidate[] {
  const seen = new Set<string>();
  return candidates.filter(
    ({ text, priority }) => priority >= PRIORITY.evidence || (!seen.has(text) && seen.add(text)),
  );
}

/** Returns the causal path to a sentence from the nearest earlier one. */
function pathTo(trace: Trace, { event, last }: Candidate, past: CausalPast, chosen: readonly Candidate[]): WhyChain {
  const own = handlerOf(trace, last);
  const others = new Set(chosen.map((each) => handlerOf(trace, each.last)));
  const steps: WhyChain['steps'][number][] = [];
  for (let at = last; at >= 0 && steps.length <= MAX_PATH_LINKS; at = past.events.get(at)?.before ?? -1) {
    steps.unshift({ event: at, link: past.events.get(at)?.link ?? 'first' });
    const handler = handlerOf(trace, at);
    if (handler !== own && others.has(handler)) return { to: event, steps };
  }
  return { to: event, steps: [] };
}
