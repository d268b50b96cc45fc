/** What the lines of an incident have in common: positions, times, colours and folds. */
import { groupedCountText } from '../../../../base/wording/count';
import { formatDuration } from '../../../../base/wording/duration';
import { truncatedLine } from '../../../../base/wording/text';
import type { DrawnCall, Incident, RepeatFold } from '../../../../trace/incident/incident';
import { SPAN_FLAG, isUnrecovered } from '../../../../trace/span-report/explanation';
import type { Explanation } from '../../../../trace/span-report/explanation';
import { requestName } from '../../../../trace/span-report/together';
import { hasTimes } from '../../../../trace/span-report/tree-rows';
import { labelOf } from '../../../../trace/trace';
import { hasTime } from '../../../scene/scene';
import type { Scene } from '../../../scene/scene';
import { movedEventsOf } from '../messages/call-order';
import type { FoldTarget } from '../rows';
import { createParties } from './parties';
import type { Parties } from './parties';

export interface LineContext {
  readonly scene: Scene;
  readonly explanation: Explanation;
  readonly incident: Incident;
  readonly parties: Parties;
  /** The spans of the deliveries that are not folded. */
  readonly deliverySpans: ReadonlySet<number>;
  /** Returns the number of a span's request, if the diagram has several requests. The first is 1. */
  requestOf(span: number): number | undefined;
  rankOf(event: number): number;
  timeOf(event: number): number | undefined;
  /** Returns whether a call or a span that is drawn lies inside a span. */
  hasInnerLines(span: number): boolean;
  executionIn(span: number): number | undefined;
  /** For a row that stands for several rounds: the span of each, or none if the row is inside a round's outermost call. */
  equalSpans(span: number, event: number): readonly number[] | undefined;
  /** Returns whether an event stands for rounds whose calls have different paths or keys. */
  hasVaryingName(event: number): boolean;
  /** Returns the fold with the other calls of a handler. */
  foldIn(span: number): FoldTarget | undefined;
}

/** Red is reserved for failures, and amber for those that a retry has repaired. */
const RUN_COLOURS = ['owner-0', 'owner-2', 'owner-3', 'owner-1'];
export const WARNING_COLOUR = 'owner-4';
const MAX_LABEL_CHARS = 70;
const MAX_REASON_CHARS = 120;

export function createLineContext(scene: Scene, explanation: Explanation, incident: Incident): LineContext {
  const { columns } = scene;
  const moved = movedEventsOf(columns, explanation);
  /** The spans around the drawn ones, each with the execution of its first call that has one. */
  const outer = new Map<number, number | undefined>();
  const { parent } = explanation.spans;
  const drawn: readonly Pick<DrawnCall, 'span' | 'execution'>[] = [...incident.calls, ...incident.work];
  for (const { execution, span } of drawn) {
    const isNew = (up: number): boolean => !outer.has(up) || (execution !== undefined && outer.get(up) === undefined);
    for (let up = parent[span]!; up >= 0 && isNew(up); up = parent[up]!) outer.set(up, execution);
  }
  const folds = new Map(incident.folds.flatMap((fold) => (fold.kind === 'inner' ? [[fold.span, fold]] : [])));
  const labelOfCall = (span: number): string => labelOf(columns, Math.max(0, explanation.spans.firstEvent[span]!));
  const varies = ({ rounds }: RepeatFold): boolean =>
    rounds.some((round) => round.some((span, k) => labelOfCall(span) !== labelOfCall(rounds[0]![k] ?? span)));
  const repeats = incident.folds.filter((fold) => fold.kind === 'repeat');
  const varying = new Set(repeats.filter(varies).flatMap(({ events }) => events));
  const repeated = new Set(repeats.flatMap(({ events }) => events));
  const equal = new Map(
    repeats.flatMap(({ rounds }) => rounds[0]!.map((span, k) => [span, rounds.map((round) => round[k]!)])),
  );
  return {
    scene,
    explanation,
    incident,
    requestOf: (span) => explanation.together?.requestOfSpan[span] || undefined,
    parties: createParties(columns, explanation),
    deliverySpans: new Set(incident.calls.flatMap(({ kind, span }) => (kind === 'delivery' ? span : []))),
    rankOf: (event) => moved.get(event)?.rank ?? event,
    timeOf: (event) => (event >= 0 && hasTime(scene, event) ? columns.t[event] : undefined),
    hasInnerLines: (span) => outer.has(span),
    executionIn: (span) => outer.get(span),
    equalSpans: (span, event) => equal.get(span) ?? (repeated.has(event) ? [] : undefined),
    hasVaryingName: (event) => varying.has(event),
    foldIn(span) {
      const fold = span < 0 ? undefined : folds.get(span);
      return fold?.calls
        ? {
            id: fold.id,
            text: `+ ${groupedCountText(fold.calls, 'call')}`,
            name: `Show ${groupedCountText(fold.calls, 'more call')}`,
          }
        : undefined;
    },
  };
}

/** Returns the colour class of a request or an execution. Calls that are only context are gray. */
export function runColour(
  { requestOf }: LineContext,
  call: Pick<DrawnCall, 'span' | 'execution'> & { isContext?: boolean },
): string {
  const request = requestOf(call.span);
  if (request === undefined && call.isContext === true) return 'muted';
  return RUN_COLOURS[(request === undefined ? (call.execution ?? 0) : request - 1) % RUN_COLOURS.length]!;
}

/** Only the arrow of a call has a disc with the number of its request, so a reply and a note begin with that number. */
export function requestPrefix({ requestOf }: LineContext, span: number): string {
  const request = requestOf(span);
  return request === undefined ? '' : `${requestName(request)}: `;
}

export function failureColour({ explanation: { spans } }: LineContext, span: number): string {
  return isUnrecovered(spans, span) ? 'faulty' : WARNING_COLOUR;
}

export function hasSpanFlag({ explanation }: LineContext, span: number, flag: keyof typeof SPAN_FLAG): boolean {
  return ((explanation.spans.flags[span] ?? 0) & SPAN_FLAG[flag]) !== 0;
}

/** Returns '' if a time of the span is missing. */
export function spanDuration({ explanation: { spans } }: LineContext, span: number): string {
  return hasTimes(spans, span) ? formatDuration(spans.end[span]! - spans.start[span]!) : '';
}

export function shortLabel(text: string): string {
  return truncatedLine(text, MAX_LABEL_CHARS);
}

export function failureText(reason: string | undefined): string {
  return `✕ ${reason === undefined ? 'failed' : truncatedLine(reason, MAX_REASON_CHARS)}`;
}

export function recordedEvents(...events: readonly (number | undefined)[]): number[] {
  return [...new Set(events.filter((event): event is number => event !== undefined && event >= 0))];
}
