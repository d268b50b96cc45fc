/**
 * Finds the identifiers of a span or a log record. A value counts only with a name beside it, because bare text matches
 * ports, durations and the same number of other things. Nothing is stored: only a follow needs identifiers.
 */
import { identifierText } from '../../trace/identifier';
import type { Identifier } from '../../trace/identifier';
import type { SpanDetail } from '../../trace/span-report/explained';
import type { Plain, PlainObject } from '../../trace/trace';
import { factsOf } from '../facts/read-facts';
import { recordedFacts } from '../facts/recorded-facts';
import type { SpanFacts } from '../facts/span-facts';
import type { Span, SpanNote } from '../span';
import { kindOfField } from './kinds';
import { addMention, namesEntity } from './mention';
import type { Mention } from './mention';
import { statementMentions } from './statement-mentions';
import { addUrlMentions } from './url-mentions';

/** A structured log record nests its fields, as in `{ order: { id: 116 } }`. */
const MAX_DEPTH = 2;
const MAX_LISTED_VALUES = 20;

/** The same identifier can occur several times. */
export function spanMentions(span: Span): Mention[] {
  return recordMentions(factsOf(span), span.attributes, span.notes);
}

/** Returns each identifier of a span and of its log records once. Those that name a thing come first. */
export function detailIdentifiers(detail: SpanDetail): Identifier[] {
  const mentions = recordMentions(recordedFacts(detail, 'server'), detail.attributes, detail.logs);
  const ordered = [...mentions.filter(namesEntity), ...mentions.filter(({ place }) => place !== 'guess')];
  return [...new Map(ordered.map(({ kind, value }) => [identifierText({ kind, value }), { kind, value }])).values()];
}

function recordMentions(
  { http, db }: SpanFacts,
  attributes: PlainObject,
  notes: readonly Pick<SpanNote, 'fields'>[],
): Mention[] {
  const mentions: Mention[] = [];
  if (http !== undefined) addUrlMentions(mentions, http);
  if (db !== undefined) for (const mention of statementMentions(db)) mentions.push(mention);
  addFieldMentions(mentions, attributes);
  for (const { fields } of notes) addFieldMentions(mentions, fields);
  return mentions;
}

export function logMentions({ fields }: SpanNote): Mention[] {
  const mentions: Mention[] = [];
  addFieldMentions(mentions, fields);
  return mentions;
}

function addFieldMentions(mentions: Mention[], fields: PlainObject, prefix = '', depth = 0): void {
  for (const key in fields) {
    const [name, value] = [prefix + key, fields[key]];
    if (typeof value === 'object' && value !== null && !Array.isArray(value)) {
      if (depth < MAX_DEPTH) addFieldMentions(mentions, value as PlainObject, `${name}.`, depth + 1);
      continue;
    }
    const named = kindOfField(name);
    if (named === undefined) continue;
    const isList = Array.isArray(value) && named.isId && value.length <= MAX_LISTED_VALUES;
    for (const each of isList ? (value as readonly Plain[]) : [value])
      if (typeof each === 'string' || Number.isSafeInteger(each))
        addMention(mentions, named.kind, String(each), named.isId ? 'id-field' : 'field');
  }
}
