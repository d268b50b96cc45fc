/** The steps of a sequence diagram. With a lead, they are what happens, including its result. Without one, each row is a step. */
import { isolateRtl } from '../../base/wording/bidi';
import { formatDuration } from '../../base/wording/duration';
import { SPAN_FLAG } from '../span-report/explanation';
import type { Explanation } from '../span-report/explanation';
import { hasTimes } from '../span-report/tree-rows';
import { KIND } from '../trace';
import type { Columns } from '../trace';
import { happeningsOf } from './happenings';
import type { Happening } from './happenings';
import type { IncidentResult, IncidentStep, Lead } from './incident';
import { quotedError } from './reasons';
import type { Outline } from './repeats';
import { eventAt, eventsOfRow, rowAtEvent } from './row-events';
import { wordsOf } from './row-words';
import { durationOf, hasFlag, rowsOf } from './rows';
import type { Row, Rows } from './rows';

export function incidentSteps(
  all: Rows,
  { drawn, repeats }: Outline,
  lead: Lead | undefined,
  result: IncidentResult | undefined,
  pinned: readonly number[],
): IncidentStep[] {
  const counts = new Map(repeats.flatMap(({ rounds }) => rounds[0]!.map((row) => [row, rounds.length] as const)));
  const happenings =
    lead === undefined
      ? drawn.map((row): Happening => ({
          row,
          span: row.span,
          at: 'start',
          text: rowCaption(all, row, counts.get(row)),
        }))
      : happeningsOf(all, drawn, lead, counts);
  const told = happenings
    .map((each) => stepAt(all, each.row, eventAt(all, each.row, each), each.span, each.text))
    .filter(({ events }) => events[0]! >= 0);
  const steps = [...told, ...notedSteps(all, told, pinned)];
  const marked = result && all.ofSpan[result.span];
  if (marked !== undefined && result!.event >= 0 && !steps.some(({ events }) => events[0] === result!.event))
    steps.push(stepAt(all, marked, result!.event, result!.span, rowCaption(all, marked, counts.get(marked))));
  return merged(steps.sort((a, b) => a.events[0]! - b.events[0]!));
}

/** An event with a note is a step, so that a reader who steps through the diagram meets each note. */
function notedSteps(all: Rows, told: readonly IncidentStep[], pinned: readonly number[]): IncidentStep[] {
  const events = new Set(told.flatMap((step) => step.events));
  return pinned.flatMap((event) => {
    const row = events.has(event) ? undefined : rowAtEvent(all, event);
    if (row === undefined) return [];
    const step = stepAt(all, row, event, row.span, rowCaption(all, row));
    for (const each of step.events) events.add(each);
    return step;
  });
}

/** Returns the caption of a row that is no step. A log line has none. */
export function captionAtEvent(columns: Columns, explanation: Explanation, event: number): string | undefined {
  const all = rowsOf(columns, explanation);
  const row = columns.kind[event] === KIND.note ? undefined : rowAtEvent(all, event);
  return row && captionIn(all, row, rowCaption(all, row));
}

/** Two things that happen at one event are one step. */
function merged(sorted: readonly IncidentStep[]): IncidentStep[] {
  const steps: IncidentStep[] = [];
  for (const step of sorted) {
    const previous = steps.at(-1)?.events[0] === step.events[0] ? steps.pop() : undefined;
    steps.push(previous === undefined ? step : { ...previous, caption: `${previous.caption} ${step.caption}` });
  }
  return steps;
}

/** Describes a row by itself: `web calls db: “SELECT item”. It takes 8 ms.` */
function rowCaption(all: Rows, row: Row, count = 1): string {
  const { spans } = all.explanation;
  const action = `${wordsOf(all, row).action(count)}.`;
  if (count > 1 || !hasTimes(spans, row.span)) return action;
  const duration = formatDuration(durationOf(spans, row));
  if (!hasFlag(spans, row, SPAN_FLAG.failed)) return `${action} It takes ${duration}.`;
  return `${action} It fails after ${duration}${quotedError(all.explanation, row.span) || quotedError(all.explanation, row.handler)}.`;
}

function stepAt(all: Rows, row: Row, event: number, span: number, caption: string): IncidentStep {
  const { partner } = all.columns;
  const own = eventsOfRow(all, row).filter((each) => each === partner[event] && row.call !== undefined);
  return { span, events: [event, ...own], caption: captionIn(all, row, caption) };
}

/** Among several requests, a caption begins with the number of its own. */
function captionIn({ explanation: { together } }: Rows, { span }: Row, text: string): string {
  const request = together?.requestOfSpan[span];
  return isolateRtl(request ? `Request ${request}: ${text}` : text);
}
