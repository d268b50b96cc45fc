/**
 * Extracts the name-value pairs that the event panel shows: scalars as text, and objects as records for a tree. `KINDS`
 * defines the fields of each event kind and their headings.
 */
import { displayedBody } from '../../../src/trace/labels/displayed-body';
import { KINDS, isMessageEvent } from '../../../src/trace/kinds';
import { KIND } from '../../../src/trace/trace';
import type { FieldType, KindEntry } from '../../../src/trace/kinds';
import type { EventDetail, Plain, PlainObject } from '../../../src/trace/trace';
import type { EventRef } from '../../../src/diagram/labels/event-labels';
import { shortText, truncatedLine } from '../../../src/base/wording/text';
import { formatTime } from '../../../src/base/wording/time';

interface Fact {
  readonly name: string;
  readonly value: string;
}
interface FactRecord {
  readonly name: string;
  readonly value: PlainObject;
}
export interface Facts {
  readonly facts: readonly Fact[];
  readonly records: readonly FactRecord[];
}

type Fields = { readonly [field: string]: Plain | undefined };

/** Longer strings are shown as records. */
const MAX_CHARS = 60;

/** For a deliver or lose event, `send` is the detail of its send event, which holds the message body. */
export function eventFacts(event: EventRef, detail: EventDetail | undefined, send: EventDetail | undefined): Facts {
  const fields = (detail ?? {}) as Fields;
  const all = isMessageEvent(KIND[event.kind])
    ? messageFacts(event, fields, send as Fields | undefined)
    : factsOf(event, fields);
  if (event.kind === 'note') all.push(...fact('Fields', 'object', fields['log']));
  return {
    facts: all.filter((fact): fact is Fact => typeof fact.value === 'string'),
    records: all.filter((fact): fact is FactRecord => typeof fact.value !== 'string'),
  };
}

function messageFacts(
  { kind, node, other, label, labelOfNode }: EventRef,
  fields: Fields,
  send: Fields | undefined,
): (Fact | FactRecord)[] {
  const nameOf = (id: Plain | undefined): Plain | undefined =>
    typeof id === 'string' ? (labelOfNode?.(id) ?? id) : id;
  const from = kind === 'send' ? node : (nameOf(fields['from']) ?? other);
  const to = kind === 'deliver' ? node : (nameOf(fields['to']) ?? (kind === 'lose' ? node : other));
  return [
    ...fact('From', 'string', from),
    ...fact('To', 'string', to),
    ...fact('Type', 'string', label),
    ...fact('Message', 'string', typeof fields['msg'] === 'number' ? `no. ${fields['msg']}` : undefined),
    ...fact('Body', 'object', displayedBody((kind === 'send' ? fields : send)?.['body'])),
  ];
}

function factsOf({ kind, label }: EventRef, fields: Fields): (Fact | FactRecord)[] {
  const entry = KINDS[kind] as KindEntry;
  const types = entry.fields as { readonly [field: string]: string };
  return Object.entries(entry.headings).flatMap(([field, heading]) => {
    // The label is available before the details have loaded.
    const value = fields[field] ?? (field === entry.name ? label : undefined);
    return fact(heading!, isTime(field, fields) ? 'time' : (types[field]!.replace('?', '') as FieldType), value);
  });
}

/** Only wall and monotonic clock readings are times. */
function isTime(field: string, { clock, reading }: Fields): boolean {
  return field === 'reading' && typeof reading === 'number' && (clock === 'wall' || clock === 'monotonic');
}

function fact(name: string, type: FieldType, value: Plain | undefined): (Fact | FactRecord)[] {
  if (value === undefined || value === '') return [];
  if (type === 'groups' && Array.isArray(value))
    return value.flatMap((group: Plain, k) => fact(`${name} ${k + 1}`, 'strings', group));
  if (type === 'strings' && Array.isArray(value))
    return [{ name, value: truncatedLine(value.map(String).join(', '), 400) }];
  if (type === 'time' && typeof value === 'number') return [{ name, value: formatTime(value) }];
  if (typeof value === 'boolean') return [{ name, value: value ? 'yes' : 'no' }];
  if (value !== null && typeof value === 'object') return [{ name, value: { ...value } as PlainObject }];
  if (typeof value !== 'string') return [{ name, value: shortText(value, 120) }];
  // Application data can be long, unlike names.
  if (type === 'any' && value.length > MAX_CHARS) return [{ name, value: { [name]: value } }];
  return [{ name, value: type === 'any' ? shortText(value, 120) : truncatedLine(value, 400) }];
}
