/**
 * Captions: one sentence about the main event of a step, and a second one for an independent actor. The view, notes,
 * exports and the command line all use them. Transcripts, which list every field, use sentence.ts instead.
 */
import { addTo } from '../../base/collections';
import { isolateRtl } from '../../base/bidi';
import { decisiveOf } from '../lesson';
import { KIND, nodeOf } from '../trace';
import type { Trace } from '../trace';
import { RANK, clauseOf } from './caption-clauses';
import type { Clause } from './caption-clauses';
import { messageKey } from './caption-messages';
import type { CaptionSource } from './caption-source';
import { captionPhraseOf, phraseTextOf } from './phrases';
import { oneLine } from '../../base/text';
import { displayedDetail } from './violation';
import { asSentence, listText, nodeText, pluralVerb } from './wording';

export { messageCaption } from './caption-messages';
export type { CaptionSource };

/** Max number of events of one step that are considered. */
const MAX_EVENTS = 200;
/** A second clause is omitted if the sentence would have more words. */
const MAX_SENTENCE_WORDS = 14;
/** A second sentence is omitted if the caption would have more words. */
const MAX_CAPTION_WORDS = 22;

export function captionSourceOf(trace: Trace): CaptionSource {
  return {
    columns: trace,
    header: trace.header,
    nodeName: (event) => nodeOf(trace, event),
    detail: (event) => displayedDetail(trace, event),
    label: (event) => phraseTextOf(trace, event),
    phrase: (event) => captionPhraseOf(trace, event),
    decisive: () => decisiveOf(trace),
  };
}

/** Returns the caption of one event as part of a sentence: `the shop charges alice 10`. */
export function eventCaption(trace: Trace, event: number): string {
  return mainClause(captionSourceOf(trace), [event]);
}

/** Describes the main event among `events` as part of a sentence, without a capital letter or a full stop. */
export function mainClause(source: CaptionSource, events: readonly number[]): string {
  return displayed(statementsOf(source, events)[0]?.text ?? '');
}

/** Returns the caption of a step: one or two complete sentences. */
export function stepCaption(source: CaptionSource, events: readonly number[]): string {
  const [main, ...others] = statementsOf(source, events);
  if (main === undefined) return '';
  if (main.rank === RANK.violation) return displayed(violationCaption(source, events, main, others));
  const other = others[0];
  const hasSecond =
    other !== undefined && other.rank >= Math.min(main.rank, RANK.call) && countWords(main, other) <= MAX_CAPTION_WORDS;
  const told = hasSecond ? [main, other].sort((a, b) => a.event - b.event) : [main];
  return displayed(told.map(({ text }) => asSentence(text)).join(' '));
}

/** States the decision that causes a violation, if there is room. Otherwise, prefers the scenario's own sentence. */
function violationCaption(
  source: CaptionSource,
  events: readonly number[],
  violation: Clause,
  others: readonly Clause[],
): string {
  const short = { ...violation, text: source.phrase(violation.event) || violation.text };
  const cause = others.find(({ rank, isCause }) => rank === RANK.fault || (rank === RANK.decision && !isCause));
  const fits = cause !== undefined && countWords(cause, short) <= MAX_CAPTION_WORDS && !short.text.includes('; ');
  if (fits && cause.text !== short.text) return `${asSentence(cause.text)} ${asSentence(short.text)}`;
  const decisive = source.decisive?.();
  const text = decisive?.isFailure === true && events.includes(decisive.event) ? decisive.verdict : short.text;
  return text.split('; ').map(asSentence).join(' ');
}

function displayed(text: string): string {
  return isolateRtl(oneLine(text));
}

function countWords(...clauses: readonly Clause[]): number {
  return clauses.reduce((sum, { text }) => sum + text.split(' ').length, 0);
}

/** Returns what each actor does, with its subject, the most important first. Nodes that do the same share a clause. */
function statementsOf(source: CaptionSource, events: readonly number[]): Clause[] {
  // Find describes every event of a run, so one event skips the grouping.
  if (events.length === 1) return [withSubject(source, [clauseOf(source, events, events)])];
  const { kind, node } = source.columns;
  const marks = new Map<number | string, number[]>();
  for (const event of events.slice(0, MAX_EVENTS)) {
    if (kind[event] === KIND.lose) addTo(marks, messageKey(source, event)!, event);
    else addTo(marks, kind[event] === KIND.violation ? `#${event}` : node[event]!, event);
  }
  const shared = new Map<string, Clause[]>();
  for (const mark of marks.values()) {
    const clause = markClause(source, mark);
    addTo(shared, clause.text, clause);
  }
  return [...shared.values()].map((clauses) => withSubject(source, clauses)).sort((a, b) => b.rank - a.rank);
}

function withSubject(source: CaptionSource, clauses: readonly Clause[]): Clause {
  const clause = clauses[0]!;
  if (clause.hasSubject) return clause;
  const { node } = source.columns;
  const names = clauses
    .toSorted((a, b) => node[a.event]! - node[b.event]!)
    .map(({ event }) => nodeText(source.nodeName(event)));
  return { ...clause, text: `${listText(names)} ${names.length > 1 ? pluralVerb(clause.text) : clause.text}` };
}

/** Returns the main clause of one node's events. A second clause joins it if the sentence stays short. */
function markClause(source: CaptionSource, events: readonly number[]): Clause {
  const groups = new Map<number | string, number[]>();
  for (const event of events) addTo(groups, messageKey(source, event) ?? event, event);
  const clauses = [...groups.values()].map((group) => clauseOf(source, group, events)).sort((a, b) => b.rank - a.rank);
  const main = clauses[0]!;
  const other = clauses.find((clause) => canJoin(main, clause));
  if (other === undefined) return main;
  const [first, second] = [main, other].sort((a, b) => a.event - b.event) as [Clause, Clause];
  const verb = `${first.text.split(' ', 1)[0]} `;
  const { kind } = source.columns;
  const rest =
    kind[first.event] === kind[second.event] && second.text.startsWith(verb)
      ? second.text.slice(verb.length)
      : second.text;
  return { ...main, text: `${first.text}${first.text.includes(',') ? ',' : ''} and ${rest}` };
}

/** A cause, such as a timeout, joins its effect. Any other clause joins if it is as important, or has a phrase. */
function canJoin(main: Clause, other: Clause): boolean {
  if (other.text === main.text || main.hasSubject || other.hasSubject) return false;
  const [first, second] = main.event < other.event ? [main, other] : [other, main];
  if (first.text.includes(' and ') || second.text.includes(' and ') || first.text.includes(' because ')) return false;
  const isRelated = first.isCause ? second.rank >= RANK.send : other.rank >= Math.min(main.rank, RANK.meaning);
  return isRelated && countWords(main, other) + 2 <= MAX_SENTENCE_WORDS;
}
