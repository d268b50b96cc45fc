/**
 * Captions: sentences about an event or a step, in the words of the diagram's labels. The side area, notes, exports and
 * the command line all use them. Transcripts and the event list, which list every field, use sentence.ts instead.
 */
import { addTo } from '../../base/collections';
import { isolateRtl } from '../../base/bidi';
import { KIND, kindOf, nodeOf } from '../trace';
import type { EventDetails, Trace } from '../trace';
import { clauseOf, messageName, peerOf } from './caption-clauses';
import type { CaptionSource, Clause } from './caption-clauses';
import { phraseTextOf } from './phrases';
import { oneLine } from './text';
import { displayedDetail } from './violation';
import { listText, pluralVerb } from './wording';

export type { CaptionSource };

const MAX_CLAUSES = 3;
const MAX_SENTENCES = 3;
/** Max number of events of one step that are described. */
const MAX_EVENTS = 200;

export function captionSourceOf(trace: Trace): CaptionSource {
  return {
    columns: trace,
    header: trace.header,
    nodeName: (event) => nodeOf(trace, event),
    detail: (event) => displayedDetail(trace, event),
    phrase: (event) => phraseTextOf(trace, event),
  };
}

/** Returns the caption of one event of a loaded trace: `shop receives “Charge 10, order 1” from alice`. */
export function eventCaption(trace: Trace, event: number): string {
  return stepCaption(captionSourceOf(trace), [event]);
}

/** Returns the caption of the events of one step, without a final full stop. */
export function stepCaption(source: CaptionSource, events: readonly number[]): string {
  const { kind, node } = source.columns;
  const byLane = new Map<number, number[]>();
  const losses: number[] = [];
  // Violations come first, so that a truncated caption still has them.
  const violations: number[][] = [];
  for (const event of events.slice(0, MAX_EVENTS)) {
    if (kind[event] === KIND.lose) losses.push(event);
    else if (kind[event] === KIND.violation) violations.push([event]);
    else addTo(byLane, node[event]!, event);
  }
  const sentences = [...laneSentences(source, [...violations, ...byLane.values()]), ...lossSentences(source, losses)];
  const omitted = sentences.length > MAX_SENTENCES ? '; …' : '';
  return isolateRtl(oneLine(sentences.slice(0, MAX_SENTENCES).join('; ') + omitted).replace(/\.$/, ''));
}

/** Returns one sentence for each mark. Nodes that do the same share a sentence. */
function laneSentences(source: CaptionSource, marks: readonly (readonly number[])[]): string[] {
  const groups = new Map<string, { readonly names: string[]; readonly clauses: readonly Clause[] }>();
  for (const events of marks) {
    const clauses = clausesOf(source, events);
    const name = source.nodeName(events[0]!);
    const isShared = clauses.every(({ form }) => form === 'verb');
    const key = JSON.stringify([isShared ? '' : name, clauses.map(({ text }) => text)]);
    groups.set(key, { names: [...(groups.get(key)?.names ?? []), name], clauses });
  }
  return [...groups.values()].map(({ names, clauses }) => sentenceOf(names, clauses));
}

function sentenceOf(names: readonly string[], clauses: readonly Clause[]): string {
  let sentence = '';
  for (let from = 0, to = 1; from < clauses.length; from = to++) {
    const { form, text } = clauses[from]!;
    while (form === 'verb' && clauses[to]?.form === 'verb') to++;
    const verbs = clauses.slice(from, to).map((each) => (names.length > 1 ? pluralVerb(each.text) : each.text));
    if (form === 'label')
      sentence += `${from === 0 ? names[0] : ''}${clauses[from - 1]?.form === form ? ',' : ':'} ${text}`;
    else sentence += `${from === 0 ? '' : '; '}${form === 'verb' ? `${listText(names)} ${clauseList(verbs)}` : text}`;
  }
  return sentence;
}

/** Joins clauses. A comma precedes the last one if there are several, or the first has a conjunction itself. */
function clauseList(clauses: readonly string[]): string {
  if (clauses.length === 1) return clauses[0]!;
  const comma = clauses.length > 2 || clauses[0]!.includes(' and ') ? ',' : '';
  return `${clauses.slice(0, -1).join(', ')}${comma} and ${clauses.at(-1)}`;
}

/** Returns the clauses of one node's events, in order. The messages of a broadcast share a clause. */
function clausesOf(source: CaptionSource, events: readonly number[]): readonly Clause[] {
  const { columns } = source;
  const groups = new Map<string, number[]>();
  for (const event of events) addTo(groups, messageKey(source, event) ?? String(event), event);
  const all = [...groups.values()].map((group) => clauseOf(source, group));
  const distinct = all.filter(({ text }, k) => all.findIndex((other) => other.text === text) === k);
  const major = distinct.filter(({ rank }) => rank > 0);
  // A timer without a phrase says less than any other event of its handler.
  const minor = distinct.filter(({ event }) => kindOf(columns, event) !== 'timer');
  const candidates = major.length > 0 ? major : (minor.length > 0 ? minor : distinct).slice(0, 1);
  const kept = new Set(candidates.toSorted((a, b) => b.rank - a.rank).slice(0, MAX_CLAUSES));
  return candidates.filter((clause) => kept.has(clause));
}

/** Returns a key that is equal for the sends, deliveries or losses that one clause can describe. */
function messageKey(source: CaptionSource, event: number): string | undefined {
  const kind = kindOf(source.columns, event);
  if (kind !== 'send' && kind !== 'deliver' && kind !== 'lose') return undefined;
  const { ignored, reason, duplicate } = (source.detail(event) ?? {}) as { readonly [field: string]: unknown };
  return JSON.stringify([kind, messageName(source, event), ignored, reason, duplicate]);
}

function lossSentences(source: CaptionSource, losses: readonly number[]): string[] {
  const groups = new Map<string, number[]>();
  for (const event of losses) addTo(groups, `${endsOf(source, event).from} ${messageKey(source, event)}`, event);
  return [...groups.values()].map((group) => {
    const event = group[0]!;
    const receivers = [...new Set(group.flatMap((each) => endsOf(source, each).to ?? []))];
    const message = routeText(messageName(source, event), endsOf(source, event).from, receivers);
    return `${message} ${lossText(source.detail(event) as EventDetails['lose'] | undefined, receivers)}`;
  });
}

function lossText(detail: EventDetails['lose'] | undefined, receivers: readonly string[]): string {
  switch (detail?.reason) {
    case undefined:
    case 'dropped':
      return 'is lost';
    case 'partition':
      return 'is lost in the network partition';
    case 'receiver-down':
      return `is lost because ${receivers.length > 1 ? 'they are' : `${receivers[0]} is`} down`;
    case 'sender-down':
      return 'is lost because its sender crashed';
    case 'queue-full':
      return 'is dropped because the queue is full';
    case 'in-flight':
      return 'is still in flight at the end';
    case 'not-sent':
      return `cannot be sent${detail.detail === undefined ? '' : `: ${detail.detail}`}`;
  }
}

/** Names the message of a send, a delivery or a loss: `“Reply charged” from shop to alice`. */
export function messageCaption(source: CaptionSource, event: number): string {
  const { from, to } = endsOf(source, event);
  return routeText(messageName(source, event), from, to === undefined ? [] : [to]);
}

function routeText(name: string, from: string | undefined, to: readonly string[]): string {
  return `${name}${from === undefined ? '' : ` from ${from}`}${to.length === 0 ? '' : ` to ${listText(to)}`}`;
}

function endsOf(
  source: CaptionSource,
  event: number,
): { readonly from: string | undefined; readonly to: string | undefined } {
  const [own, peer] = [source.nodeName(event), peerOf(source, event)];
  const detail = source.detail(event) as Partial<EventDetails['lose']> | undefined;
  // A message that never left is lost on the lane of its sender.
  if (detail?.reason === 'not-sent') return { from: own, to: detail.to };
  return source.columns.kind[event] === KIND.send ? { from: own, to: peer } : { from: peer, to: own };
}
