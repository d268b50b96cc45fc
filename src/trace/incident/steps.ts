/**
 * The steps of a sequence diagram. With a lead, a step is something that happens: the start of a request, a failure, a
 * timeout, a late reply, a repetition, and the result. Without a lead, each drawn row is a step.
 */
import { isolateRtl } from '../../base/wording/bidi';
import { ordinal } from '../../base/wording/count';
import { formatDuration } from '../../base/wording/duration';
import { SPAN_FLAG } from '../span-report/explanation';
import { REASON_LABEL_CHARS, shortReason } from '../span-report/short-reason';
import { hasTimes } from '../span-report/tree-rows';
import { spanFactsOf } from '../story/span-facts';
import type { IncidentResult, IncidentStep, Lead } from './incident';
import { errorText } from './reasons';
import type { Outline } from './repeats';
import { eventAt, eventsOfRow } from './row-events';
import { laterText, wordsOf } from './row-words';
import { durationOf, hasFlag } from './rows';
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
  const steps = happenings
    .map((each) => stepAt(all, each.row, eventAt(all, each.row, each), each.span, each.text))
    .filter(({ events }) => events[0]! >= 0)
    .sort((a, b) => a.events[0]! - b.events[0]!);
  const marked = result && all.ofSpan[result.span];
  if (marked === undefined || result!.event < 0) return steps;
  const last = stepAt(all, marked, result!.event, result!.span, result!.sentence);
  return [...steps.filter(({ events }) => events[0] !== result!.event), last];
}

/** Describes a row by itself: `web calls db: “SELECT item”. It takes 8 ms.` */
export function rowCaption(all: Rows, row: Row, count = 1): string {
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
  const requests = new Set([root, ...(lead.executions ?? []).filter((span) => spans.parent[span]! < 0)]);
  const repetitions = repetitionTexts(all, lead);
  return drawn.flatMap((row) => {
    const count = counts.get(row) ?? 1;
    const isNotable = count > 1 || requests.has(row.span) || requests.has(row.handler);
    const own = count === 1 ? repetitions.get(row) : undefined;
    const text = own ?? (isNotable ? `${wordsOf(all, row).action(count)}.` : undefined);
    const start: Happening[] = text === undefined ? [] : [{ row, span: row.span, at: 'start', text }];
    return [...start, ...failureOf(all, row, count), ...lateReplyOf(all, row)];
  });
}

/** Relates each attempt, each further delivery and each run of a repeated write to the one before it. */
function repetitionTexts(all: Rows, { numbered = [], executions = [] }: Lead): Map<Row | undefined, string> {
  const { spans } = all.explanation;
  const texts = new Map<Row | undefined, string>();
  const add = (chain: readonly number[], text: (row: Row, n: number, later: string) => string | undefined): void => {
    for (const [n, span] of chain.entries()) {
      const row = all.ofSpan[span];
      const own = row && text(row, n, n === 0 ? '' : laterText(all, chain[n - 1]!, span));
      if (own !== undefined) texts.set(row, own);
    }
  };
  const calls = executions.filter((span) => spans.parent[span]! >= 0);
  for (const chain of [calls, ...spans.retries])
    add(chain, (row, n, later) => {
      if (n === 0) return undefined;
      const { actor, callee, name } = wordsOf(all, row);
      if (row.call?.kind === 'delivery') return `${actor} receives the message again${later}.`;
      return `${actor} ${callee === '' ? `runs ${name}` : `calls ${callee}`} again${later}.`;
    });
  add(numbered, (row, n, later) => {
    const { actor, name } = wordsOf(all, row);
    return `${actor} ${row.call === undefined ? 'runs' : 'sends'} ${name} for the ${ordinal(n + 1)} time${later}.`;
  });
  return texts;
}

/** A failure that only propagates is no step. */
function failureOf(all: Rows, row: Row, count: number): Happening[] {
  const { flags } = all.explanation.spans;
  const { actor, callee, name } = wordsOf(all, row);
  const each = count > 1 ? ' each time' : '';
  if (row.call?.kind === 'call' && (flags[row.span]! & SPAN_FLAG.abandoned) !== 0) {
    const after =
      hasTimes({ flags }, row.span) && count === 1
        ? ` after ${formatDuration(durationOf(all.explanation.spans, row))}`
        : each;
    const text = `The call ${name} from ${actor} ends without a reply${after}${quotedError(all, row.span)}.`;
    return [{ row, span: row.span, at: 'end', text }];
  }
  const span = [row.handler, row.span].find((own) => ((flags[own] ?? 0) & SPAN_FLAG.failureOrigin) !== 0);
  if (span === undefined) return [];
  const subject =
    callee === '' || span === row.handler
      ? `In ${callee || actor}, ${name}`
      : `The call ${name} from ${actor} to ${callee}`;
  return [{ row, span, at: 'end', text: `${subject} fails${each}${quotedError(all, span)}.` }];
}

function lateReplyOf(all: Rows, row: Row): Happening[] {
  const late = spanFactsOf(all.explanation).get(row.handler)?.late;
  if (late === undefined) return [];
  const { actor, callee, name } = wordsOf(all, row);
  const text = `${callee || actor} finishes ${name}, ${formatDuration(late.us)} after its caller stopped waiting.`;
  return [{ row, span: row.handler, at: 'end', text }];
}

function quotedError({ explanation }: Rows, span: number): string {
  const text = errorText(explanation, span);
  return text === undefined ? '' : `: “${shortReason(text, REASON_LABEL_CHARS)}”`;
}
