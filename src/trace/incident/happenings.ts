/** What happens in a picture with a lead: the start of a request, a failure, a timeout, a late reply and a repetition. */
import { ordinal } from '../../base/wording/count';
import { formatDuration } from '../../base/wording/duration';
import { timesText } from '../queues/repeat-text';
import { SPAN_FLAG } from '../span-report/explanation';
import { hasTimes } from '../span-report/tree-rows';
import { spanFactsOf } from '../story/span-facts';
import type { Lead } from './incident';
import { missingHandlerOf } from './message-spans';
import { firstOfEachError, quotedError } from './reasons';
import { laterText, wordsOf } from './row-words';
import { durationOf, hasFlag } from './rows';
import type { Row, Rows } from './rows';

export interface Happening {
  readonly row: Row;
  readonly span: number;
  readonly at: Lead['marked']['at'];
  readonly text: string;
}

/** `counts` has the number of rounds for each row that stands for a repeat. */
export function happeningsOf(
  all: Rows,
  drawn: readonly Row[],
  lead: Lead,
  counts: ReadonlyMap<Row, number>,
): Happening[] {
  const { explanation } = all;
  const { root, spans } = explanation;
  const isRequest = (span: number): boolean => spans.parent[span]! < 0 && !missingHandlerOf(explanation, span);
  const requests = new Set([root, ...(lead.executions ?? []).filter(isRequest)]);
  const ordered = orderTexts(all, drawn, lead);
  const isOwnFailure = (span: number): boolean =>
    ((spans.flags[span] ?? 0) & (SPAN_FLAG.failureOrigin | SPAN_FLAG.abandoned)) !== 0;
  const failures = drawn.flatMap(({ span, handler }) => [span, handler].filter(isOwnFailure));
  const inBar = lead.quotesError === true ? [lead.marked.span] : [];
  const told = new Set([...firstOfEachError(explanation, failures), ...inBar]);
  const repetitions = repetitionTexts(all, lead);
  return drawn.flatMap((row) => {
    const count = counts.get(row) ?? 1;
    const failure = failureOf(all, row, count, told);
    const isNotable = (count > 1 && failure.length === 0) || requests.has(row.span) || requests.has(row.handler);
    const own = count === 1 ? (repetitions.get(row) ?? ordered.get(row)) : undefined;
    const text = own ?? (isNotable ? `${wordsOf(all, row).action(count)}.` : undefined);
    const start: Happening[] = text === undefined ? [] : [{ row, span: row.span, at: 'start', text }];
    return [...start, ...failure, ...lateReplyOf(all, row)];
  });
}

/** Among several requests, relates the start of each, and each call of the statement, to the one before it. */
function orderTexts(all: Rows, drawn: readonly Row[], lead: Lead): Map<Row, string> {
  const { spans, together } = all.explanation;
  const told = [...(together?.requests.map(({ span }) => span) ?? []), ...(lead === together?.lead ? lead.spans : [])];
  const rows = new Set(told.map((span) => all.ofSpan[span]));
  const inOrder = drawn.filter((row) => rows.has(row)).sort((a, b) => spans.start[a.span]! - spans.start[b.span]!);
  // The bar states the time of the marked call.
  const hasTime = (n: number): boolean => n > 0 && inOrder[n] !== all.ofSpan[lead.marked.span];
  const laterAt = (n: number): string => (!hasTime(n) ? '' : laterText(all, inOrder[n - 1]!.span, inOrder[n]!.span));
  return new Map(inOrder.map((row, n) => [row, `${wordsOf(all, row).action()}${laterAt(n)}.`]));
}

/** `hasOneActor` is true if the row's node has also made all earlier rounds. Only then does that node repeat itself. */
type RepetitionText = (row: Row, n: number, later: string, hasOneActor: boolean) => string | undefined;

/** Relates each attempt, each further delivery and each run of a repeated write to the one before it. */
function repetitionTexts(all: Rows, { numbered = [], executions = [] }: Lead): Map<Row | undefined, string> {
  const { spans, messages } = all.explanation;
  const texts = new Map<Row | undefined, string>();
  const add = (chain: readonly number[], text: RepetitionText): void => {
    const actors = new Set<string>();
    for (const [n, span] of chain.entries()) {
      const row = all.ofSpan[span];
      if (row === undefined) continue;
      actors.add(wordsOf(all, row).actor);
      const own = text(row, n, n === 0 ? '' : laterText(all, chain[n - 1]!, span), actors.size === 1);
      if (own !== undefined) texts.set(row, own);
    }
  };
  const isRecorded = (span: number): boolean => missingHandlerOf(all.explanation, span) === undefined;
  const calls = executions.filter((span) => spans.parent[span]! >= 0 || !isRecorded(span));
  const publishes = messages.map((message) =>
    message.publishes.flatMap(({ span, number }) => (number > 0 ? span : [])),
  );
  // The retries of other calls would distract from those of the lead.
  for (const chain of [...(calls.length > 1 ? [calls] : spans.retries), ...publishes])
    add(chain, (row, n, later, hasOneActor) => {
      if (n === 0 || !isRecorded(row.span)) return undefined;
      const { actor, callee, name } = wordsOf(all, row);
      const fails = hasFlag(spans, row, SPAN_FLAG.failed) && !hasFlag(spans, row, SPAN_FLAG.abandoned);
      const repeats = (action: string): string =>
        hasOneActor ? `${actor} ${action} again${later}.` : `${actor} also ${action}${later}.`;
      if (row.call?.kind === 'delivery')
        return repeats('receives the same message') + (fails ? ' The handler fails.' : '');
      if (row.call?.kind === 'publish') return repeats('publishes the same message');
      return repeats(callee === '' ? `runs ${name}` : `calls ${callee}`) + (fails ? ' The attempt fails.' : '');
    });
  add(numbered, (row, n, later, hasOneActor) => {
    const { actor, name } = wordsOf(all, row);
    const where = isRecorded(row.span) ? '' : ' The span of its handler is missing, as after a crash.';
    const [verb, participle] = row.call === undefined ? ['runs', 'run'] : ['sends', 'sent'];
    const time = `for the ${ordinal(n + 1)} time`;
    const action = hasOneActor ? `${actor} ${verb} ${name} ${time}` : `${name} is ${participle} ${time}, by ${actor}`;
    return `${action}${later}.${where}`;
  });
  return texts;
}

/** Each timeout is a step. Another failure is one only if it is `told`, because its error is new or is the result. */
function failureOf(all: Rows, row: Row, count: number, told: ReadonlySet<number>): Happening[] {
  const { explanation } = all;
  const { spans } = explanation;
  const { actor, callee, name } = wordsOf(all, row);
  const times = count > 1 ? ` ${timesText(count)}` : '';
  if (row.call?.kind === 'call' && (spans.flags[row.span]! & SPAN_FLAG.abandoned) !== 0) {
    const after = times || (hasTimes(spans, row.span) ? ` after ${formatDuration(durationOf(spans, row))}` : '');
    const error = told.has(row.span) ? quotedError(explanation, row.span) : '';
    const text = `The call ${name} from ${actor} ends without a reply${after}${error}.`;
    return [{ row, span: row.span, at: 'end', text }];
  }
  const span = [row.handler, row.span].find(
    (own) => told.has(own) && (spans.flags[own]! & SPAN_FLAG.failureOrigin) !== 0,
  );
  if (span === undefined) return [];
  const own = row.call?.kind === 'delivery' ? `the handler of ${name}` : name;
  const subject =
    callee === '' || span === row.handler
      ? `In ${callee || actor}, ${own}`
      : `The call ${name} from ${actor} to ${callee}`;
  return [{ row, span, at: 'end', text: `${subject} fails${times}${quotedError(explanation, span)}.` }];
}

function lateReplyOf(all: Rows, row: Row): Happening[] {
  const late = spanFactsOf(all.explanation).get(row.handler)?.late;
  if (late === undefined) return [];
  const { actor, callee, name } = wordsOf(all, row);
  const text = `${callee || actor} finishes ${name}, ${formatDuration(late.us)} after its caller stopped waiting.`;
  return [{ row, span: row.handler, at: 'end', text }];
}
