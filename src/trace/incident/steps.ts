/**
 * The steps of a sequence diagram. With a lead, a step is something that happens: the start of a request, a failure, a
 * timeout, a late reply, a repetition, and the result. Without a lead, each drawn row is a step.
 */
import { isolateRtl } from '../../base/wording/bidi';
import { ordinal } from '../../base/wording/count';
import { formatDuration } from '../../base/wording/duration';
import { timesText } from '../queues/repeat-text';
import { SPAN_FLAG } from '../span-report/explanation';
import type { Explanation } from '../span-report/explanation';
import { REASON_LABEL_CHARS, shortReason } from '../span-report/short-reason';
import { hasTimes } from '../span-report/tree-rows';
import { spanFactsOf } from '../story/span-facts';
import { KIND } from '../trace';
import type { Columns } from '../trace';
import type { IncidentResult, IncidentStep, Lead } from './incident';
import { missingHandlerOf } from './message-spans';
import { errorText } from './reasons';
import type { Outline } from './repeats';
import { eventAt, eventsOfRow, rowAtEvent } from './row-events';
import { laterText, wordsOf } from './row-words';
import { durationOf, hasFlag, rowsOf } from './rows';
import type { Row, Rows } from './rows';

interface Happening {
  readonly row: Row;
  readonly span: number;
  readonly at: Lead['marked']['at'];
  readonly text: string;
}

export function incidentSteps(
  all: Rows,
  { drawn, repeats }: Outline,
  lead: Lead | undefined,
  result: IncidentResult | undefined,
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
  const steps = merged(
    happenings
      .map((each) => stepAt(all, each.row, eventAt(all, each.row, each), each.span, each.text))
      .filter(({ events }) => events[0]! >= 0)
      .sort((a, b) => a.events[0]! - b.events[0]!),
  );
  const marked = result && all.ofSpan[result.span];
  if (marked === undefined || result!.event < 0) return steps;
  const { event, span } = result!;
  const last =
    steps.find(({ events }) => events[0] === event) ??
    stepAt(all, marked, event, span, rowCaption(all, marked, counts.get(marked)));
  return [...steps.filter((step) => step !== last), last];
}

/** Returns the caption of a row that is no step. A log line has none. */
export function captionAtEvent(columns: Columns, explanation: Explanation, event: number): string | undefined {
  const all = rowsOf(columns, explanation);
  const row = columns.kind[event] === KIND.note ? undefined : rowAtEvent(all, event);
  return row && isolateRtl(rowCaption(all, row));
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
  return `${action} It fails after ${duration}${quotedError(all, row.span) || quotedError(all, row.handler)}.`;
}

function stepAt(all: Rows, row: Row, event: number, span: number, caption: string): IncidentStep {
  const { partner } = all.columns;
  const own = eventsOfRow(all, row).filter((each) => each === partner[event] && row.call !== undefined);
  return { span, events: [event, ...own], caption: isolateRtl(caption) };
}

function happeningsOf(all: Rows, drawn: readonly Row[], lead: Lead, counts: ReadonlyMap<Row, number>): Happening[] {
  const { root, spans } = all.explanation;
  const isRequest = (span: number): boolean => spans.parent[span]! < 0 && !missingHandlerOf(all.explanation, span);
  const requests = new Set([root, ...(lead.executions ?? []).filter(isRequest)]);
  const errorAt = createErrorQuoter(all, drawn);
  const repetitions = repetitionTexts(all, lead);
  return drawn.flatMap((row) => {
    const count = counts.get(row) ?? 1;
    const failure = failureOf(all, row, count, errorAt);
    const isNotable = (count > 1 && failure.length === 0) || requests.has(row.span) || requests.has(row.handler);
    const own = count === 1 ? repetitions.get(row) : undefined;
    const text = own ?? (isNotable ? `${wordsOf(all, row).action(count)}.` : undefined);
    const start: Happening[] = text === undefined ? [] : [{ row, span: row.span, at: 'start', text }];
    return [...start, ...failure, ...lateReplyOf(all, row)];
  });
}

/** Relates each attempt, each further delivery and each run of a repeated write to the one before it. */
function repetitionTexts(all: Rows, { numbered = [], executions = [] }: Lead): Map<Row | undefined, string> {
  const { spans, messages } = all.explanation;
  const texts = new Map<Row | undefined, string>();
  const add = (chain: readonly number[], text: (row: Row, n: number, later: string) => string | undefined): void => {
    for (const [n, span] of chain.entries()) {
      const row = all.ofSpan[span];
      const own = row && text(row, n, n === 0 ? '' : laterText(all, chain[n - 1]!, span));
      if (own !== undefined) texts.set(row, own);
    }
  };
  const isRecorded = (span: number): boolean => missingHandlerOf(all.explanation, span) === undefined;
  const calls = executions.filter((span) => spans.parent[span]! >= 0 || !isRecorded(span));
  const publishes = messages.map((message) =>
    message.publishes.flatMap(({ span, number }) => (number > 0 ? span : [])),
  );
  for (const chain of [calls, ...spans.retries, ...publishes])
    add(chain, (row, n, later) => {
      if (n === 0 || !isRecorded(row.span)) return undefined;
      const { actor, callee, name } = wordsOf(all, row);
      if (row.call?.kind === 'delivery') return `${actor} receives the same message again${later}.`;
      if (row.call?.kind === 'publish') return `${actor} publishes the same message again${later}.`;
      return `${actor} ${callee === '' ? `runs ${name}` : `calls ${callee}`} again${later}.`;
    });
  add(numbered, (row, n, later) => {
    const { actor, name } = wordsOf(all, row);
    const where = isRecorded(row.span) ? '' : ' The span of its handler is missing, as after a crash.';
    return `${actor} ${row.call === undefined ? 'runs' : 'sends'} ${name} for the ${ordinal(n + 1)} time${later}.${where}`;
  });
  return texts;
}

/** A failure that only propagates is no step. */
function failureOf(all: Rows, row: Row, count: number, errorAt: (span: number) => string): Happening[] {
  const { flags } = all.explanation.spans;
  const { actor, callee, name } = wordsOf(all, row);
  const each = count > 1 ? ` ${timesText(count)}` : '';
  if (row.call?.kind === 'call' && (flags[row.span]! & SPAN_FLAG.abandoned) !== 0) {
    const after =
      hasTimes({ flags }, row.span) && count === 1
        ? ` after ${formatDuration(durationOf(all.explanation.spans, row))}`
        : each;
    const text = `The call ${name} from ${actor} ends without a reply${after}${errorAt(row.span)}.`;
    return [{ row, span: row.span, at: 'end', text }];
  }
  const span = [row.handler, row.span].find((own) => ((flags[own] ?? 0) & SPAN_FLAG.failureOrigin) !== 0);
  if (span === undefined) return [];
  const subject =
    callee === '' || span === row.handler
      ? `In ${callee || actor}, ${name}`
      : `The call ${name} from ${actor} to ${callee}`;
  return [{ row, span, at: 'end', text: `${subject} fails${each}${errorAt(span)}.` }];
}

function lateReplyOf(all: Rows, row: Row): Happening[] {
  const late = spanFactsOf(all.explanation).get(row.handler)?.late;
  if (late === undefined) return [];
  const { actor, callee, name } = wordsOf(all, row);
  const text = `${callee || actor} finishes ${name}, ${formatDuration(late.us)} after its caller stopped waiting.`;
  return [{ row, span: row.handler, at: 'end', text }];
}

/** Only the earliest of the failures with one error quotes it. */
function createErrorQuoter(all: Rows, drawn: readonly Row[]): (span: number) => string {
  const { flags, end } = all.explanation.spans;
  const isTold = (span: number): boolean =>
    ((flags[span] ?? 0) & (SPAN_FLAG.failureOrigin | SPAN_FLAG.abandoned)) !== 0;
  const latestFirst = drawn
    .flatMap(({ span, handler }) => [span, handler].filter(isTold))
    .sort((a, b) => end[b]! - end[a]!);
  const earliest = new Map(latestFirst.map((span) => [errorText(all.explanation, span), span]));
  return (span) => {
    const text = errorText(all.explanation, span);
    return text === undefined || earliest.get(text) === span ? quotedError(all, span) : ' with the same error';
  };
}

function quotedError({ explanation }: Rows, span: number): string {
  const text = errorText(explanation, span);
  const status = explanation.errors[explanation.errorOfSpan[span] ?? -1]?.status;
  return text === undefined
    ? status === undefined
      ? ''
      : ` with status ${status}`
    : `: “${shortReason(text, REASON_LABEL_CHARS)}”`;
}
