/** Describes when and how a longer run resolves the violations at the end of a run. */
import { formatMoment } from '../../base/wording/time';
import type { WorldSpec } from '../../kernel/api/spec';
import { MAX_CONTINUED_EVENTS, runLonger } from '../../kernel/longer-run';
import { captionSourceOf, mainClause } from '../../trace/labels/caption';
import { asSentence, listText } from '../../trace/labels/wording';
import type { Sentence, Recovery } from '../../trace/lesson';
import { KIND, labelOf, traceOf } from '../../trace/trace';
import type { Trace } from '../../trace/trace';

/** The kinds of event that start work without a message. */
const STARTS: ReadonlySet<number> = new Set([KIND.timer, KIND.invoke, KIND.restart, KIND.resume, KIND.heal]);

export function findRecoveries(spec: WorldSpec, trace: Trace): Recovery[] {
  const violations = trace.length > MAX_CONTINUED_EVENTS ? [] : violationsOf(trace);
  const ids = violations.map((event) => labelOf(trace, event));
  const run = runLonger(spec, ids);
  if (run === undefined || run.holdsFrom.size === 0) return [];
  const longer = traceOf(trace.header, run.world.log);
  const later = new Set(violationsOf(longer).map((event) => labelOf(longer, event)));
  for (const id of ids) later.delete(id);
  const caveat = later.size === 0 ? '' : ` But that run violates ${listText([...later])}.`;
  return violations.flatMap((event) => {
    const id = labelOf(trace, event);
    const recovered = run.holdsFrom.get(id);
    if (recovered === undefined) return [];
    const start = startOf(longer, recovered, run.from);
    const action = mainClause(captionSourceOf(longer), handlerEvents(longer, start));
    return {
      event,
      text: `the run ends before ${action} at ${formatMoment(longer.t[start]!)}`,
      sequel: `In a longer run, ${id} holds from ${formatMoment(longer.t[recovered]!)} on.${caveat}`,
    };
  });
}

/** Returns the sentence of a run whose first violation a longer run resolves: a true violation, or else that fact. */
export function sentenceAfter(recoveries: readonly Recovery[], trace: Trace): Sentence | undefined {
  const [first] = recoveries;
  if (first === undefined) return undefined;
  const event = violationsOf(trace).find((each) => recoveries.every((recovery) => recovery.event !== each));
  if (event === undefined) return { event: first.event, text: recoveryText(first), kind: 'neutral' };
  if (event < first.event) return undefined;
  return { event, text: mainClause(captionSourceOf(trace), [event]), kind: 'failure' };
}

export function recoveryText({ text, sequel }: Recovery): string {
  return `${asSentence(text)} ${sequel}`;
}

export function violationsOf({ kind, length }: Trace): number[] {
  const events: number[] = [];
  for (let i = kind.indexOf(KIND.violation); i >= 0 && i < length; i = kind.indexOf(KIND.violation, i + 1))
    events.push(i);
  return events;
}

/** Follows the causes of an event back to the nearest start of work, but not to an event before `from`. */
function startOf({ kind, cause }: Trace, event: number, from: number): number {
  let start = event;
  while (!STARTS.has(kind[start]!) && cause[start]! >= from) start = cause[start]!;
  return start;
}

/** Returns the events that say what a handler does. A timer means little without the messages that it sends. */
function handlerEvents({ kind, cause, t, length }: Trace, start: number): number[] {
  const events = [start];
  for (let i = start + 1; kind[start] === KIND.timer && i < length && t[i] === t[start]; i++)
    if (cause[i] === start && kind[i] === KIND.send) events.push(i);
  return events;
}
