/**
 * Captions: one sentence about the main event of a step, and a second one for an independent actor. The view, notes,
 * exports and the command line all use them. Transcripts, which list every field, use transcript.ts instead.
 */
import { addTo } from '../../base/structures/collections';
import { isolateRtl } from '../../base/wording/bidi';
import { sentenceOf } from '../lesson';
import { KIND, nodeOf, triggerOf } from '../trace';
import type { EventDetails, Trace } from '../trace';
import { RANK, clauseOf } from './caption-clauses';
import type { Clause } from './caption-clauses';
import { messageKey, peerOf } from './caption-messages';
import type { CaptionSource } from './caption-source';
import { captionPhraseOf, phraseTextOf } from './phrases';
import { oneLine } from '../../base/wording/text';
import { followsModel } from '../origin';
import { drawnDetail } from './drawn-detail';
import { filled, inPlural, listTemplate, literal, skeletonOf, template } from './template';
import type { Template } from './template';
import { asSentence, nodeText, withFullStop } from './wording';

export { messageCaption } from './caption-messages';
export type { CaptionSource };

/** A clause with its subject. */
interface Statement extends Clause {
  /** Whether it starts with a node's name, which keeps its case. */
  readonly startsWithName: boolean;
  /** Whether a note is pinned to an event of its node. */
  readonly isNoted: boolean;
  /** The nodes of the subject, and their predicate. Absent if the clause has its own subject. */
  readonly action?: { readonly names: readonly string[]; readonly predicate: Template };
}

/** Max number of events of one step that are considered. */
const MAX_EVENTS = 200;
/** A second clause is omitted if the sentence would have more words. A name or a value counts as one word. */
const MAX_SENTENCE_WORDS = 13;
/** A second sentence is omitted if the caption would have more words. */
const MAX_CAPTION_WORDS = 20;

/** `noted` lists the events with a pinned note. */
export function captionSourceOf(trace: Trace, noted: readonly number[] = []): CaptionSource {
  return {
    columns: trace,
    header: trace.header,
    nodeName: (event) => nodeOf(trace, event),
    detail: (event) => drawnDetail(trace, event),
    label: (event) => phraseTextOf(trace, event),
    phrase: (event) => captionPhraseOf(trace, event),
    isNoted: (event) => noted.includes(event),
    sentence: () => sentenceOf(trace),
  };
}

/**
 * Returns the caption of one event as part of a sentence: `the shop charges alice 10`. It is read without the diagram,
 * as in Find or a comparison, so an arrival quotes its label.
 */
export function eventCaption(trace: Trace, event: number): string {
  return mainClause({ ...captionSourceOf(trace), quotesLabels: true }, [event]);
}

/** Describes the main event among `events` as part of a sentence, without a capital letter or a full stop. */
export function mainClause(source: CaptionSource, events: readonly number[]): string {
  const [main] = statementsOf(source, events);
  return main === undefined ? '' : displayed(filled(main.text));
}

/** Returns the caption of a step: one or two complete sentences. */
export function stepCaption(source: CaptionSource, events: readonly number[]): string {
  const [main, ...others] = statementsOf(source, events);
  if (main === undefined) return '';
  if (main.rank === RANK.violation) return displayed(violationCaption(source, events, main, others));
  const [other] = others;
  const alike = others.filter((each) => differsOnlyInValues(source, main, each));
  // Two sentences would suggest that a third node does nothing.
  if (alike.length > 1 && alike[0] === other) {
    const { node } = source.columns;
    const names = alike.sort((a, b) => node[a.event]! - node[b.event]!).flatMap(({ action }) => action!.names);
    const text = template`${listTemplate(names.map(nodeText))} do the same with other values`;
    return displayed([main, { ...alike[0]!, text }].map(statementText).join(' '));
  }
  const hasSecond =
    other !== undefined &&
    ((other.rank === RANK.fault && main.rank < RANK.fault) ||
      (other.rank >= Math.min(main.rank, RANK.call) && countWords(main, other) <= MAX_CAPTION_WORDS));
  if (!hasSecond) return displayed(statementText(main));
  const [first, second] = main.event < other.event ? [main, other] : [other, main];
  return displayed(`${statementText(first)} ${secondSentence(source, events, first, second)}`);
}

/**
 * If two actors exchange messages, the second sentence reads as the effect of the first. It starts with “Meanwhile” if
 * its actor handles a message of an earlier step instead.
 */
function secondSentence(source: CaptionSource, events: readonly number[], first: Statement, second: Statement): string {
  const { kind, partner } = source.columns;
  const trigger = triggerOf(source.columns, second.event);
  const send = kind[trigger] === KIND.deliver ? partner[trigger]! : -1;
  const handlesEarlierMessage = send >= 0 && send < events[0]!;
  if (!handlesEarlierMessage || first.action === undefined || second.action === undefined) return statementText(second);
  const isFromFirst = first.action.names.includes(source.nodeName(send));
  if (!isFromFirst && !sendsTo(source, events, first.action.names, second.action.names)) return statementText(second);
  const text = isFromFirst ? second.text : withRequester(source, second, send);
  return withFullStop(filled(template`Meanwhile, ${text}`));
}

function sendsTo(
  source: CaptionSource,
  events: readonly number[],
  from: readonly string[],
  to: readonly string[],
): boolean {
  return events
    .slice(0, MAX_EVENTS)
    .filter((event) => source.columns.kind[event] === KIND.send)
    .some((send) => from.includes(source.nodeName(send)) && to.includes(peerOf(source, send) ?? ''));
}

/** Adds the client whose request `send` a single node handles, unless the statement names that client. */
function withRequester(source: CaptionSource, { action, event, text }: Statement, send: number): Template {
  const { kind } = source.columns;
  const { names, predicate } = action!;
  const name = source.nodeName(send);
  const isRequest = kind[triggerOf(source.columns, send)] === KIND.invoke;
  const isNamed = predicate.values.some((value) => value === name || value === nodeText(name));
  if (!isRequest || isNamed || names.length > 1 || kind[event] === KIND.deliver) return text;
  return template`${nodeText(names[0]!)} handles ${nodeText(name)}'s request and ${predicate}`;
}

function differsOnlyInValues({ columns: { kind, label } }: CaptionSource, a: Statement, b: Statement): boolean {
  const isSameType = kind[a.event] === kind[b.event] && label[a.event] === label[b.event];
  if (!isSameType || a.rank < RANK.meaning || a.action === undefined || b.action === undefined) return false;
  return skeletonOf(a.action.predicate) === skeletonOf(b.action.predicate);
}

/**
 * The text of a violation describes the decision in its step, so that decision precedes only the model's short form.
 * Without a cause in the step, prefers the scenario's own sentence.
 */
function violationCaption(
  source: CaptionSource,
  events: readonly number[],
  violation: Statement,
  others: readonly Statement[],
): string {
  const detail = source.detail(violation.event) as EventDetails['violation'] | undefined;
  const short = detail?.facts?.recovers ? undefined : source.phrase(violation.event);
  const cause = others.find(({ rank, isCause }) => rank === RANK.fault || (rank === RANK.decision && !isCause));
  if (cause !== undefined && short !== undefined) return `${statementText(cause)} ${asSentence(filled(short))}`;
  if (cause?.rank === RANK.fault && countWords(cause) <= MAX_CAPTION_WORDS / 2)
    return `${statementText(cause)} ${statementText(violation)}`;
  if (cause !== undefined) return statementText(violation);
  const sentence = source.sentence?.();
  return sentence?.kind === 'failure' && events.includes(sentence.event)
    ? asSentence(sentence.failure ?? sentence.headline ?? sentence.text)
    : statementText(violation);
}

function statementText({ text, startsWithName }: Statement): string {
  return startsWithName ? withFullStop(filled(text)) : asSentence(filled(text));
}

function displayed(text: string): string {
  return isolateRtl(oneLine(text));
}

function countWords(...clauses: readonly Clause[]): number {
  return clauses.reduce((sum, { text }) => sum + skeletonOf(text).split(' ').length, 0);
}

/**
 * Returns what each actor does: a violation first, then the actor that has a note, and then by importance. Nodes that
 * do the same share a statement.
 */
function statementsOf(source: CaptionSource, events: readonly number[]): Statement[] {
  // Find describes every event of a run, so one event skips the grouping.
  if (events.length === 1) return [withSubject(source, [clauseOf(source, events, events)], false)];
  const { kind, node } = source.columns;
  const marks = new Map<number | string, number[]>();
  for (const event of events.slice(0, MAX_EVENTS)) {
    if (kind[event] === KIND.lose) addTo(marks, messageKey(source, event)!, event);
    else addTo(marks, kind[event] === KIND.violation ? `#${event}` : node[event]!, event);
  }
  const shared = new Map<string, Clause[]>();
  const noted = new Set<string>();
  for (const mark of marks.values()) {
    const clause = markClause(source, mark);
    const key = filled(clause.text);
    addTo(shared, key, clause);
    if (clause.rank > RANK.mechanics && mark.some((event) => source.isNoted?.(event))) noted.add(key);
  }
  const weightOf = ({ rank, isNoted }: Statement): number =>
    rank === RANK.violation ? 2 * RANK.violation : rank + (isNoted ? RANK.violation : 0);
  return [...shared]
    .map(([key, clauses]) => withSubject(source, clauses, noted.has(key)))
    .sort((a, b) => weightOf(b) - weightOf(a));
}

function withSubject(source: CaptionSource, clauses: readonly Clause[], isNoted: boolean): Statement {
  const clause = clauses[0]!;
  if (clause.hasSubject) return { ...clause, startsWithName: false, isNoted };
  const { node } = source.columns;
  const names = clauses.toSorted((a, b) => node[a.event]! - node[b.event]!).map(({ event }) => source.nodeName(event));
  const isPlural = names.length > 1 || isGroup(source, names[0]!);
  const text = template`${listTemplate(names.map(nodeText))} ${isPlural ? inPlural(clause.text) : clause.text}`;
  return {
    ...clause,
    text,
    startsWithName: nodeText(names[0]!) === names[0],
    isNoted,
    action: { names, predicate: clause.text },
  };
}

/** Whether one node of a scenario represents many clients. In a recording, `users` is the name of a service. */
export function isGroup({ header }: CaptionSource, name: string): boolean {
  return followsModel(header) && /^(?:users|clients|readers|writers|visitors)$/.test(name);
}

/** Returns the main clause of one node's events. A second clause joins it if the sentence stays short. */
function markClause(source: CaptionSource, events: readonly number[]): Clause {
  const groups = new Map<number | string, number[]>();
  for (const event of events) addTo(groups, messageKey(source, event) ?? event, event);
  const clauses = [...groups.values()].map((group) => clauseOf(source, group, events)).sort((a, b) => b.rank - a.rank);
  // A note on an event without words of its own, such as an arrival, is about what the node does next.
  const noted = clauses.find(({ event, rank }) => rank >= RANK.meaning && source.isNoted?.(event) === true);
  const main = noted === undefined || clauses[0]!.rank === RANK.fault ? clauses[0]! : noted;
  const other = clauses.find((clause) => canJoin(main, clause));
  if (other === undefined) return main;
  const [first, second] = [main, other].sort((a, b) => a.event - b.event) as [Clause, Clause];
  const joined = joinedText(source, first, second);
  return joined === undefined ? main : { ...main, text: joined };
}

/** The second word of a verb such as “times out”. */
const PARTICLE = /^(?:out|up|down|back|off)\b/;

/** Joins two predicates with “and”. Returns undefined if the result would have to repeat a verb. */
function joinedText({ columns: { kind } }: CaptionSource, first: Clause, second: Clause): Template | undefined {
  const and = literal(skeletonOf(first.text).includes(',') ? ', and ' : ' and ');
  const verb = `${first.text.literals[0]!.split(' ', 1)[0]} `;
  const [start = '', ...literals] = second.text.literals;
  // “retries” adds nothing to “retries Abort”.
  if (`${skeletonOf(second.text)} ` === verb) return first.text;
  if (!start.startsWith(verb)) return template`${first.text}${and}${second.text}`;
  // The crash “loses power”, and the disk “loses” its writes.
  if (kind[first.event] === KIND.crash && verb === 'loses ') return template`has a power cut and ${second.text}`;
  const object = start.slice(verb.length);
  if (kind[first.event] !== kind[second.event] || PARTICLE.test(object)) return undefined;
  return template`${first.text}${and}${{ ...second.text, literals: [object, ...literals] }}`;
}

/** A cause, such as a timeout, joins its effect. Any other clause joins if it is as important, or has a phrase. */
function canJoin(main: Clause, other: Clause): boolean {
  if (main.hasSubject || other.hasSubject || filled(other.text) === filled(main.text)) return false;
  const [first, second] = main.event < other.event ? [main, other] : [other, main];
  if (/ and | because /.test(skeletonOf(first.text)) || skeletonOf(second.text).includes(' and ')) return false;
  const isRelated = first.isCause ? second.rank >= RANK.send : other.rank >= Math.min(main.rank, RANK.meaning);
  return isRelated && countWords(main, other) + 2 <= MAX_SENTENCE_WORDS;
}
