/**
 * Describes events with the protocol's own phrases, which its model defines in `show.says`. The diagram, the event
 * list, exports, transcripts and the command line all use this module, so their wording is consistent.
 */
import { KIND } from '../../kernel/event';
import type { Plain, PlainObject } from '../../base/plain';
import type { EventDetails } from '../../kernel/event';
import type { Phrase, Show } from '../../kernel/api/show';
import { addTo } from '../../base/structures/collections';
import { grouped } from '../../base/wording/count';
import { deepEqual, isRecord } from '../../base/plain';
import { isStateReset, statesOf } from '../state/state-index';
import { formatMoment, formatTime } from '../../base/wording/time';
import { truncateText, oneLine, plainText } from '../../base/wording/text';
import { labelOf, nodeOf } from '../trace';
import type { Trace } from '../trace';
import { filled, listTemplate, literal, skeletonOf, template } from './template';
import type { Filling, Template } from './template';
import { nodeText, startsWithVerb } from './wording';

export interface PhraseMatch {
  readonly phrase: Phrase;
  /** The rendered phrase; undefined if the event keeps its default description. */
  readonly words?: string;
  readonly template?: Template;
}

/** Maximum length of one value in a phrase, and of the whole phrase. */
const VALUE_CHARS = 80;
const MAX_CHARS = 160;

const PLACEHOLDER = /\{([^{}:]+)(?::(time|count|delta|list))?\}/g;

/** The words for a power cut that loses nothing. The kernel records it as a sync, which the node has not made. */
const SURVIVAL = {
  label: { event: 'disk', where: { op: 'sync' }, say: 'unsynced writes survive', story: true },
  caption: 'keeps its unsynced writes',
} as const;

function isSurvival(trace: Trace, i: number): boolean {
  const isPowerCut = trace.kind[i] === KIND.disk && trace.kind[trace.cause[i]!] === KIND.crash;
  return isPowerCut && (trace.detail(i) as EventDetails['disk']).op === 'sync';
}

/** Returns the model's first phrase for event `i`. The phrase of a send also applies to its delivery or loss. */
export function matchPhrase(trace: Trace, i: number): PhraseMatch | undefined {
  return matchAmong(trace.header.show?.says, trace, i, false);
}

function matchAmong(
  candidates: readonly Phrase[] | undefined,
  trace: Trace,
  i: number,
  isTranscript: boolean,
): PhraseMatch | undefined {
  if (!isTranscript && isSurvival(trace, i)) return firstMatch(trace, i, [SURVIVAL.label], false);
  const phrases = phrasesOf(candidates);
  if (phrases === undefined) return undefined;
  let event = i;
  if (trace.kind[i] === KIND.deliver || trace.kind[i] === KIND.lose) {
    const send = trace.partner[i]!;
    if (phrases.has(KIND.send) && send >= 0 && trace.kind[send] === KIND.send) event = send;
  }
  const ownMatch = event === i ? undefined : firstMatch(trace, i, phrases.get(trace.kind[i]!), isTranscript);
  return ownMatch ?? firstMatch(trace, event, phrases.get(trace.kind[event]!), isTranscript);
}

/** Returns the phrase for event `i`, if it has one. A transcript has the model's words and exact times. */
export function phraseTextOf(trace: Trace, i: number, isTranscript = false): string | undefined {
  // The default label would list the initial values, although the node recovers its data in the same instant.
  if (isStateReset(trace, i)) return '';
  const { show } = trace.header;
  return matchAmong(isTranscript ? show?.says : displayedPhrases(show), trace, i, isTranscript)?.words;
}

/** Returns the displayed phrase of event `i`, with its values apart from its words. */
export function phraseTemplateOf(trace: Trace, i: number): Template | undefined {
  return matchAmong(displayedPhrases(trace.header.show), trace, i, false)?.template;
}

const displayed = new WeakMap<Show, readonly Phrase[]>();

/** Returns the scenario's labels, followed by the model's. */
function displayedPhrases(show: Show | undefined): readonly Phrase[] | undefined {
  if (show?.labels === undefined) return show?.says;
  if (!displayed.has(show)) displayed.set(show, [...show.labels, ...(show.says ?? [])]);
  return displayed.get(show);
}

/** The words of an event in a caption, and whether they are its label on the diagram. */
export interface CaptionPhrase extends Template {
  readonly isLabel?: true;
}

/** Returns the words that `show.captions` has for event `i`, or else its label if that is empty or starts with a verb. */
export function captionPhraseOf(trace: Trace, i: number): CaptionPhrase | undefined {
  if (isSurvival(trace, i)) return literal(SURVIVAL.caption);
  const kind = trace.kind[i]!;
  const own = firstMatch(trace, i, phrasesOf(trace.header.show?.captions)?.get(kind), false)?.template;
  if (own !== undefined || LABELS_NO_CAPTION.has(kind)) return own;
  const label = isStateReset(trace, i) ? literal('') : matchPhrase(trace, i)?.template;
  const words = label && skeletonOf(label);
  return words === '' || (words !== undefined && startsWithVerb(words)) ? { ...label!, isLabel: true } : undefined;
}

/** Whether the model omits event `i` from the caption of its step. */
export function hasEmptyCaption(trace: Trace, i: number): boolean {
  const phrase = captionPhraseOf(trace, i);
  return phrase !== undefined && skeletonOf(phrase) === '';
}

const LABELS_NO_CAPTION: ReadonlySet<number> = new Set([KIND.send, KIND.deliver, KIND.lose, KIND.violation]);

/** Whether event `i` sets the initial state of a node, which includes the changes of its start handler. */
function isInitialState({ kind, cause }: Trace, i: number): boolean {
  const start = cause[i]!;
  return kind[i] === KIND.state && (start < 0 || (kind[start] === KIND.state && cause[start]! < 0));
}

// Phrases indexed by event kind, so that most events need only one lookup.
const compiled = new WeakMap<readonly Phrase[], Map<number, Phrase[]>>();

function phrasesOf(phrases: readonly Phrase[] | undefined): ReadonlyMap<number, readonly Phrase[]> | undefined {
  if (phrases === undefined) return undefined;
  let byKind = compiled.get(phrases);
  if (byKind === undefined) {
    compiled.set(phrases, (byKind = new Map()));
    for (const phrase of phrases) addTo(byKind, kindOf(phrase) ?? -1, phrase);
  }
  return byKind;
}

function kindOf({ field, becomes, timer, sends, decides, event }: Phrase): number | undefined {
  if (field !== undefined || becomes !== undefined) return KIND.state;
  if (timer !== undefined) return KIND.timer;
  if (sends !== undefined) return KIND.send;
  if (decides !== undefined) return KIND.decide;
  return event === undefined ? undefined : KIND[event];
}

function firstMatch(
  trace: Trace,
  i: number,
  phrases: readonly Phrase[] | undefined,
  isTranscript: boolean,
): PhraseMatch | undefined {
  if (phrases === undefined) return undefined;
  // Initial values and a reset are not changes. A phrase for the role still decides whether the story shows them.
  const isChange = !isInitialState(trace, i) && !isStateReset(trace, i);
  for (const phrase of phrases) {
    if (!isChange && phrase.field !== undefined) continue;
    const value = valuesIfSelected(phrase, trace, i);
    if (value === undefined) continue;
    const say = isTranscript ? (phrase.transcript ?? phrase.say) : phrase.say;
    if (say === undefined || !isChange) return { phrase };
    const bound = bind(say, value, isTranscript ? formatTime : formatMoment);
    if (bound !== undefined) return { phrase, words: textOf(bound), template: bound };
  }
  return undefined;
}

/** Returns the values of event `i`, which has the phrase's kind, if it meets the conditions of the phrase. */
function valuesIfSelected(phrase: Phrase, trace: Trace, i: number): Values | undefined {
  if (phrase.role !== undefined && phrase.role !== trace.header.nodes[trace.node[i]!]!.role) return undefined;
  if (!appliesTo(phrase, trace, i)) return undefined;
  const own = valuesAt(phrase, trace, i);
  const values: Values = (name) => (CONTEXT_NAMES.has(name) ? contextValue(trace, i, name) : own(name));
  return phrase.where === undefined || satisfies(phrase.where, values) ? values : undefined;
}

/** Returns the fields that a phrase inserts, but that none of its events has. A phrase without events has none. */
export function unknownFields(phrase: Phrase, trace: Trace): string[] {
  const kind = kindOf(phrase);
  const paths = [...(phrase.say ?? '').matchAll(PLACEHOLDER)].map(([, path]) => path!);
  let unknown = [...new Set(paths.map((path) => path.split('.')[0]!))];
  let hasEvent = false;
  for (let i = 0; i < trace.length && unknown.length > 0; i++) {
    const values = trace.kind[i] === kind ? valuesIfSelected(phrase, trace, i) : undefined;
    if (values === undefined) continue;
    hasEvent = true;
    unknown = unknown.filter((name) => values(name) === undefined);
  }
  return hasEvent ? unknown : [];
}

function satisfies(where: PlainObject, values: Values): boolean {
  return Object.entries(where).every(([path, expected]) => {
    const otherPath = isRecord(expected) ? expected['$sameAs'] : undefined;
    return deepEqual(
      valueAtPath(path, values) ?? null,
      typeof otherPath === 'string' ? valueAtPath(otherPath, values) : expected,
    );
  });
}

function appliesTo(phrase: Phrase, trace: Trace, i: number): boolean {
  if (phrase.atRestart === true && trace.kind[trace.cause[i]!] !== KIND.restart) return false;
  const label = trace.labels[trace.label[i]!];
  if (phrase.sends !== undefined) return label === phrase.sends;
  if (phrase.timer !== undefined) return label === phrase.timer;
  if (phrase.field === undefined && phrase.becomes === undefined) return !isUnselectedFault(phrase, trace, i);
  const { set, role } = trace.detail(i) as EventDetails['state'];
  if (phrase.field !== undefined && !Object.hasOwn(set, phrase.field)) return false;
  if (phrase.becomes !== undefined && role !== phrase.becomes) return false;
  return phrase.after === undefined || roleBefore(trace, i) === phrase.after;
}

/** The kernel records some faults as notes or disk events. A rule for the protocol's own events must not word them. */
function isUnselectedFault({ where = {} }: Phrase, trace: Trace, i: number): boolean {
  const { kind, cause } = trace;
  if (kind[i] === KIND.disk) return kind[cause[i]!] === KIND.crash && where['op'] === undefined;
  if (kind[i] !== KIND.note) return false;
  const isFault = kind[cause[i]!] === KIND.crash || (trace.detail(i) as EventDetails['note']).facts !== undefined;
  return isFault && !Object.keys(where).some((path) => path === 'text' || path.startsWith('facts.'));
}

/** Returns the role that the node of event `i` had before that event. */
export function roleBefore(trace: Trace, i: number): string {
  return statesUpTo(trace, i).roleAt(trace.node[i]!, i - 1);
}

/** Returns a field of the state of event `i`'s node, after that event. */
export function stateValueAt(trace: Trace, i: number, path: string): Plain | undefined {
  return valueAtPath(path, (name) => statesUpTo(trace, i).valueAt(trace.node[i]!, name, i));
}

function statesUpTo(trace: Trace, i: number): ReturnType<typeof statesOf> {
  const states = statesOf(trace);
  if (states.length <= i) states.update(i + 1 - states.length);
  return states;
}

type Values = (name: string) => Plain | undefined;

/** Returns the lookup for the placeholders of a phrase. */
function valuesAt(phrase: Phrase, trace: Trace, i: number): Values {
  const detail = trace.detail(i) as PlainObject;
  if (phrase.sends !== undefined) return fieldsOf(detail['body']);
  if (phrase.decides !== undefined) {
    const decision = fieldsOf(detail['value']);
    return (name) => decision(name) ?? (name === 'value' ? detail['value'] : undefined);
  }
  if (phrase.event !== undefined) return fieldsOf(detail);
  const set = fieldsOf(detail['set']);
  const valueAt = (name: string, event: number): Plain | undefined =>
    statesUpTo(trace, i).valueAt(trace.node[i]!, name, event);
  const { field } = phrase;
  return (name) => {
    const value = set(name) ?? valueAt(name, i);
    if (value !== undefined || field === undefined) return value;
    if (name === 'added') return itemsOnlyIn(set(field), valueAt(field, i - 1));
    return name === 'removed' ? itemsOnlyIn(valueAt(field, i - 1), set(field)) : undefined;
  };
}

const CONTEXT_NAMES: ReadonlySet<string> = new Set([
  '$node',
  '$receivers',
  '$sender',
  '$type',
  '$message',
  '$repeated',
  '$toSender',
  '$requestType',
  '$hasEffect',
]);
/** The value of a placeholder that stays open until it is known which messages share the sentence. */
const PEERS: PlainObject = {};
/** Max length of the chain of causes from an event to the message that its node handles. */
const MAX_CAUSES = 8;
/** Max distance in events between a message and its repetition. */
const MAX_REPEAT_DISTANCE = 500;

/** Returns the value of a placeholder for the context of an event. */
function contextValue(trace: Trace, i: number, name: string): Plain | undefined {
  if (name === '$receivers' || (name === '$sender' && trace.kind[i] === KIND.deliver)) return PEERS;
  if (name === '$node') return nodeOf(trace, i);
  if (name === '$hasEffect') return i + 1 < trace.length && trace.cause[i + 1] === i;
  const send = handledSend(trace, i);
  if (send < 0) return undefined;
  if (name === '$sender') return nodeText(nodeOf(trace, send));
  if (name === '$type') return labelOf(trace, send);
  if (name === '$toSender') return (trace.detail(i) as Partial<EventDetails['send']>).to === nodeOf(trace, send);
  if (name === '$requestType') {
    const request = handledSend(trace, send);
    return request < 0 ? undefined : labelOf(trace, request);
  }
  if (name === '$repeated') return isRepeated(trace, send);
  return (trace.detail(send) as EventDetails['send']).body;
}

/** Whether the receiver of a message has recently received another one of the same type and with the same body. */
function isRepeated(trace: Trace, send: number): boolean {
  const { kind, label, node, partner } = trace;
  const bodyOf = (event: number): Plain => (trace.detail(event) as EventDetails['send']).body;
  const delivery = partner[send]!;
  for (let i = delivery - 1; i >= Math.max(0, delivery - MAX_REPEAT_DISTANCE); i--) {
    if (kind[i] !== KIND.deliver || node[i] !== node[delivery] || label[i] !== label[delivery]) continue;
    if (node[partner[i]!] === node[send] && deepEqual(bodyOf(partner[i]!), bodyOf(send))) return true;
  }
  return false;
}

/** Returns the send of the message that led to event `i` on its node, also through a timer, or -1. */
function handledSend({ kind, cause, node, partner }: Trace, i: number): number {
  for (let at = i, steps = 0; node[at] === node[i] && steps < MAX_CAUSES; at = cause[at]!, steps++)
    if (kind[at] === KIND.deliver || kind[at] === KIND.lose) return partner[at]!;
  return -1;
}

/** Returns the items of a list, or the keys of a record, that `other` lacks; undefined if there are none. */
function itemsOnlyIn(collection: Plain | undefined, other: Plain | undefined): readonly Plain[] | undefined {
  const known = new Set(itemsOf(other).map((item) => JSON.stringify(item)));
  const items = itemsOf(collection).filter((item) => !known.has(JSON.stringify(item)));
  return items.length === 0 ? undefined : items;
}

function itemsOf(value: Plain | undefined): readonly Plain[] {
  if (typeof value !== 'object' || value === null) return [];
  return Array.isArray(value) ? (value as readonly Plain[]) : Object.keys(value);
}

function fieldsOf(value: Plain | undefined): Values {
  return (name) =>
    typeof value === 'object' && value !== null ? memberOf(value, name) : name === 'value' ? value : undefined;
}

export function valueAtPath(path: string, values: Values): Plain | undefined {
  const [first, ...rest] = path.split('.');
  return rest.reduce<Plain | undefined>(
    (value, part) => (typeof value === 'object' && value !== null ? memberOf(value, part) : undefined),
    values(first!),
  );
}

function memberOf(value: PlainObject | readonly Plain[], part: string): Plain | undefined {
  if (Object.hasOwn(value, part)) return (value as PlainObject)[part];
  if (part === 'length') return Object.keys(value).length;
  if (part !== 'last') return undefined;
  return (Array.isArray(value) ? (value as readonly Plain[]) : Object.values(value)).at(-1);
}

/** Fills in a template. Returns undefined if a placeholder has no value. */
export function fillTemplate(say: string, values: Values): string | undefined {
  const bound = bind(say, values, formatTime);
  return bound && textOf(bound);
}

function textOf(bound: Template): string {
  return oneLine(truncateText(filled(bound), MAX_CHARS));
}

/** Looks up and formats the values of a phrase. Returns undefined if a placeholder has no value. */
function bind(say: string, values: Values, timeText: (us: number) => string): Template | undefined {
  // Each literal is followed by the path and the format of a placeholder.
  const parts = say.split(PLACEHOLDER);
  const fillings: Filling[] = [];
  for (let k = 1; k < parts.length; k += 3) {
    const filling = fillingOf(valueAtPath(parts[k]!, values), parts[k + 1], timeText);
    if (filling === undefined) return undefined;
    fillings.push(filling);
  }
  return template(
    parts.filter((_, k) => k % 3 === 0),
    ...fillings,
  );
}

function fillingOf(
  raw: Plain | undefined,
  format: string | undefined,
  timeText: (us: number) => string,
): Filling | undefined {
  if (raw === PEERS) return null;
  const value = format === 'delta' ? asDelta(raw) : raw;
  if (value === undefined || value === null || value === '') return undefined;
  if (format === 'time' && typeof value === 'number') return timeText(value);
  if (format === 'count' && typeof value === 'string') return undefined;
  if (format === 'count' && Number.isInteger(value)) return grouped(value as number);
  if (format !== 'list') return truncateText(formatValue(value), VALUE_CHARS);
  return itemsOf(value).length === 0 ? undefined : listTemplate(itemsOf(value).map(formatValue));
}

/**
 * Formats a number, or the numbers of a record, with a sign. A text is a delta only if it is a signed integer, such as
 * `+30`; any other text has no value.
 */
function asDelta(value: Plain | undefined): string | undefined {
  if (typeof value === 'number') return `${value < 0 ? '' : '+'}${value}`;
  if (typeof value === 'string') return /^[+-]\d+$/.test(value.trim()) ? value.trim() : undefined;
  if (!isRecord(value)) return undefined;
  return Object.entries(value)
    .map(([name, item]) => `${name} ${asDelta(item as Plain) ?? formatValue(item as Plain)}`)
    .join(', ');
}

/** Formats a value as prose: the items of a list or record without brackets and quotes. */
export function formatValue(value: Plain | undefined): string {
  if (typeof value === 'string') return truncateText(value, VALUE_CHARS);
  if (typeof value !== 'object' || value === null) return plainText(value, VALUE_CHARS);
  const entries = Object.entries(value).slice(0, VALUE_CHARS);
  // A list of lists, such as two versions of a cart.
  if (Array.isArray(value) && entries.length > 0 && entries.every(([, item]) => Array.isArray(item) && item.length > 0))
    return entries.map(([, item]) => formatValue(item as Plain)).join(' | ');
  if (entries.length === 0 || entries.some(([, item]) => typeof item === 'object' && item !== null))
    return plainText(value, VALUE_CHARS);
  return entries
    .map(
      ([name, item]) =>
        `${Array.isArray(value) ? '' : `${name}${typeof item === 'number' ? '' : ':'} `}${item === '' && !Array.isArray(value) ? '“”' : formatValue(item as Plain)}`,
    )
    .join(', ');
}
