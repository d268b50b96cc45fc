/** Selects the events of a sequence diagram, and a part of them if the run is too large. */
import { firstWhere } from '../../../base/structures/binary-search';
import { grouped } from '../../../base/wording/count';
import { isTimeoutName } from '../../../trace/missed';
import { followsModel } from '../../../trace/origin';
import type { Explanation } from '../../../trace/span-report/explanation';
import { firstFindingEvent } from '../../../trace/span-report/reason-labels';
import { STORY_KINDS } from '../../../trace/story/story';
import { KIND, labelOf } from '../../../trace/trace';
import type { Scene } from '../../scene/scene';
import { hasSmallFigure } from '../tracks/figures';
import type { ClockChoice } from './clocks';
import type { FoldedPart } from './frame';
import { spanCallsOf } from './messages/span-calls';
import type { IncidentPart } from './spans/incident-part';
import type { SpanCalls } from './messages/drawn-calls';

export interface SequencePart extends FoldedPart, Omit<IncidentPart, keyof FoldedPart> {
  /** True if `events` is the story of the run. */
  readonly story?: boolean;
  /** A logical clock is shown only in a story, and only if the diagram has its start. */
  readonly clock?: ClockChoice;
  /** A part of a large run lies around this event. Without it, the part has the first finding. */
  readonly step?: number | undefined;
}

interface Selection {
  readonly calls: SpanCalls | undefined;
  /** Returns how many events contain `maxDrawn` drawn ones. */
  countFor(maxDrawn: number): number;
  /** Returns this many events around the step. */
  excerpt(count: number): Excerpt;
}

interface Excerpt {
  readonly drawn: readonly number[];
  readonly hasStart: boolean;
  /** Undefined if it has all events. `to` is exclusive, and `text` starts with “only”. */
  readonly part: { readonly from: number; readonly to: number; readonly text: string } | undefined;
}

/** The story of a span trace is an incident, which selects its own events. */
export function isIncident(explanation: Explanation | undefined, { story }: SequencePart): boolean {
  return explanation !== undefined && story === true;
}

export function selectEvents(scene: Scene, options: SequencePart): Selection {
  const { notes = [], step = -1, story = false } = options;
  const all = Array.from(options.events ?? scene.columns.kind.subarray(0, scene.columns.length).keys());
  const kept = new Set([...notes, ...(options.folds ?? []), scene.sentence].map((each) => each?.event));
  const calls = scene.explanation && spanCallsOf(scene.columns, scene.explanation);
  const isDrawn = (event: number): boolean => story || kept.has(event) || !isMechanics(scene, event);
  const anchor = step >= 0 ? step : firstFindingEvent(scene.explanation);
  const middle = firstWhere(0, all.length, (k) => all[k]! >= anchor);
  return {
    calls,
    countFor(maxDrawn) {
      let count = 0;
      for (let drawn = 0; count < all.length && drawn < maxDrawn; count++) if (isDrawn(all[count]!)) drawn++;
      return count;
    },
    excerpt(count) {
      const keepsStart = step < 0 && middle < count;
      const first = keepsStart ? 0 : Math.max(0, Math.min(all.length - count, middle - (count >> 1)));
      const events = all.slice(first, first + count);
      const part =
        count < all.length
          ? { from: events[0]!, to: events.at(-1)! + 1, text: partText(scene, events, all) }
          : undefined;
      return { drawn: events.filter(isDrawn), hasStart: first === 0, part };
    },
  };
}

/** Whether an event has only internal names to show. A complete diagram has every other event. */
function isMechanics(scene: Scene, event: number): boolean {
  const { columns, details } = scene;
  const kind = columns.kind[event]!;
  if (scene.authoredLines !== undefined) return false;
  if (STORY_KINDS[kind] === 1 || kind === KIND.quorum || kind === KIND.clock) return false;
  if (kind === KIND.timer) return !details.description(event) && !isTimeoutName(labelOf(columns, event));
  if (kind === KIND.vote) return followsModel(scene.info.header);
  if (kind !== KIND.state && kind !== KIND.disk) return true;
  if (columns.t[event] === 0 && columns.cause[event]! < 0) return true;
  return !details.description(event) && !hasSmallFigure(scene, event) && !('role' in details.get(event)!);
}

function partText({ columns }: Scene, part: readonly number[], all: readonly number[]): string {
  const messages = (events: readonly number[]): string =>
    grouped(events.filter((event) => columns.kind[event] === KIND.send).length);
  return (
    `only ${messages(part)} of ` +
    `${messages(all)} messages: events ${grouped(part[0]!)} to ${grouped(part.at(-1)!)} of ${grouped(columns.length)}.`
  );
}
