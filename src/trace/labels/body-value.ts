/** Picks the value of a message body that an arrow shows after its type, if the model has no phrase for it. */
import { isRecord } from '../../base/plain';
import { formatTime } from '../../base/wording/time';
import type { Plain, PlainObject } from '../trace';
import { fieldLabel, timeOf } from './field-labels';
import { truncatedLine } from '../../base/wording/text';
import { sizeText } from './wording';

/** Fields that only match a response to its request. */
const ID_FIELD =
  /^(?:id|op|operation|rid|xid|tx|txn|req|request|call|seq|nonce|attempt|try|n|type|re|ref)$|[a-z](?:Id|ID|_id)$/;
/** Fields whose value needs no name. */
const PAYLOAD_FIELDS = ['value', 'result'];
const MAX_CHARS = 24;
const MAX_DEPTH = 2;
const MAX_FIELDS = 12;

/** Returns the payload of a body, or else its first short value that is no id, or ''. `skip` excludes more fields. */
export function bodyValue(body: Plain | undefined, skip: (field: string, value: Plain) => boolean): string {
  return isRecord(body) ? firstValue(body, skip, MAX_DEPTH) : '';
}

function firstValue(body: PlainObject, skip: (field: string, value: Plain) => boolean, depth: number): string {
  const payloadField = PAYLOAD_FIELDS.find((field) => Object.hasOwn(body, field));
  const payload =
    payloadField === undefined ? '' : body[payloadField] === null ? 'nothing' : inline(body[payloadField]!);
  const key = typeof body['key'] === 'string' ? inline(body['key']) : '';
  if (payload !== '') return key === '' ? payload : `${key} = ${payload}`;
  const fields = Object.entries(body).slice(0, MAX_FIELDS);
  // Numbers are mostly positions and counters, so they come last.
  const isNumber = ([, value]: [string, Plain]): number => Number(typeof value === 'number');
  for (const [field, value] of fields.sort((a, b) => isNumber(a) - isNumber(b))) {
    if (ID_FIELD.test(field) || value === null || skip(field, value)) continue;
    const text = namedValue(field, value) || (depth > 0 ? nestedValue(value, skip, depth) : '');
    if (text !== '') return text;
  }
  return '';
}

function nestedValue(value: Plain, skip: (field: string, value: Plain) => boolean, depth: number): string {
  const record: Plain | undefined = Array.isArray(value) && value.length === 1 ? value[0] : value;
  if (isRecord(record)) return firstValue(record, skip, depth - 1);
  return Array.isArray(value) && value.length > 1 ? sizeText(value.length) : '';
}

function namedValue(field: string, value: Plain): string {
  if (typeof value === 'boolean') return `${value ? '' : 'not '}${fieldLabel(field)}`;
  if (typeof value === 'number') return `${fieldLabel(field)} ${timeOf(field, value) ?? value}`;
  // A record with an id is a structure, such as a log entry, rather than a map of data.
  if (isRecord(value) && Object.keys(value).some((name) => ID_FIELD.test(name) || PAYLOAD_FIELDS.includes(name)))
    return '';
  return inline(value);
}

/** Formats a scalar or a flat collection. Returns '' if it is empty, nested or long. */
function inline(value: Plain): string {
  if (typeof value !== 'object' || value === null) return limited(String(value));
  const entries = Object.entries(value).slice(0, MAX_FIELDS);
  if (entries.some(([, item]) => typeof item === 'object')) return '';
  const item = ([name, each]: [string, unknown]): string =>
    Array.isArray(value)
      ? String(each)
      : `${fieldLabel(name)} ${typeof each === 'number' && name.endsWith('Us') ? formatTime(each) : String(each)}`;
  const text = entries.map(item).join(', ');
  return limited(Array.isArray(value) && typeof value[0] === 'number' ? `[${text}]` : text);
}

function limited(text: string): string {
  return text.length > MAX_CHARS ? '' : truncatedLine(text, MAX_CHARS);
}

/** Whether every scalar in `value` also occurs in `body`. */
export function carries(body: Plain | undefined, value: Plain | undefined): boolean {
  const carried = new Set(scalarsOf(body, true));
  return scalarsOf(value, false).every((scalar) => carried.has(scalar));
}

function scalarsOf(value: Plain | undefined, withKeys: boolean, depth = 4): Plain[] {
  if (value === undefined || value === null) return [];
  if (typeof value !== 'object') return [value];
  if (depth === 0) return [];
  return Object.entries(value)
    .slice(0, 4 * MAX_FIELDS)
    .flatMap(([name, item]) => [...(withKeys ? [name] : []), ...scalarsOf(item as Plain, withKeys, depth - 1)]);
}
