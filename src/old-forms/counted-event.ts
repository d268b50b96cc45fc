/**
 * A note or a remark on a story or a log without the identity of its line. A typed note has this form too.
 *
 *     ## At the second send of ok
 *
 * Nothing says in which version of the file the rule counted, so the count only suggests an event.
 */
import { diagramOriginOf, sameEventIn, wholeDiagramOf } from '../trace/authored-diagram';
import { countedMatches, find } from '../trace/match';
import type { EventRule } from '../trace/match';
import { isSimulation } from '../trace/origin';
import { explainedOf } from '../trace/span-report/explained';
import type { Trace } from '../trace/trace';

export interface CountedEvent {
  /** The only event that fits, or else the likely one. -1 if there is none, or if it is in another branch. */
  readonly event: number;
  readonly isCertain: boolean;
  /** The number of events that fit, and the position of `event` among them, from 1. */
  readonly count: number;
  readonly rank: number;
}

/** Returns those of a trace's events that have the stored caption. `counted` is the event that the rule counts, or -1. */
export type CaptionFilter = (trace: Trace, events: readonly number[], counted: number) => readonly number[];

/** More captions take too long to compare, so such a note needs a confirmation. */
const MAX_COMPARED_EVENTS = 2_000;

export function onlyCountsEvents(trace: Trace, rule: EventRule): boolean {
  return rule.line === undefined && !isSimulation(trace.header) && explainedOf(trace) === undefined;
}

/** Searches all branches of a story, because an equal line in any of them can be the line of the note. */
export function findCountedEvent(trace: Trace, rule: EventRule, withCaption?: CaptionFilter): CountedEvent {
  const whole = wholeDiagramOf(trace) ?? trace;
  const own = find(trace, rule);
  const counted = own < 0 ? find(whole, rule) : sameEventIn(whole, trace, own);
  // The lane of a note in a story depends on the branch, and its caption names its lanes.
  const ignoresLane = withCaption !== undefined && rule.kind === 'note' && diagramOriginOf(trace) !== undefined;
  const alike = countedMatches(whole, ignoresLane ? { kind: rule.kind } : rule);
  const hasLabel = (rule.type ?? rule.name) !== undefined;
  const comparesCaptions =
    withCaption !== undefined && alike.length > Number(hasLabel) && alike.length <= MAX_COMPARED_EVENTS;
  const fitting = comparesCaptions ? withCaption(whole, alike, counted) : alike;
  // The count proves that the file had more such lines, and the remaining one can be any of them.
  const hasLostTwin = !comparesCaptions && (rule.nth ?? 1) > alike.length;
  const event = nearestTo(counted < 0 ? whole.length : counted, fitting) ?? counted;
  return {
    event: sameEventIn(trace, whole, event),
    isCertain: fitting.length === 1 && !hasLostTwin,
    count: fitting.length,
    rank: fitting.indexOf(event) + 1,
  };
}

/** Whether a line of another diagram of the same file fits too. */
export function fitsOtherDiagram(trace: Trace, rule: EventRule, withCaption?: CaptionFilter): boolean {
  const { diagram, diagrams = [] } = diagramOriginOf(trace) ?? {};
  return diagrams.some(
    (other) => other !== diagram && findCountedEvent(other.executions[0]!.trace(), rule, withCaption).count > 0,
  );
}

function nearestTo(event: number, events: readonly number[]): number | undefined {
  return events.toSorted((a, b) => Math.abs(a - event) - Math.abs(b - event))[0];
}
