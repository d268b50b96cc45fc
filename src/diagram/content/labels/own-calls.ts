/** The label of a call in a user's protocol: its name, and a small object or one short value. The caption has all arguments. */
import { isRecord } from '../../../base/plain';
import { RESPONSE_SUFFIX, emptyResultPhrase } from '../../../base/response-type';
import { fieldLabel } from '../../../trace/labels/field-labels';
import { proseValue, wholeText } from '../../../trace/labels/wording';
import type { Plain, PlainObject, Trace } from '../../../trace/trace';

const MAX_VALUE_CHARS = 14;
const MAX_OBJECT_CHARS = 36;
const MAX_DEPTH = 2;
/** Fields that identify a request or a round. Any other value says more. */
const ID_FIELD = /^(?:#|id|op|seq|term|epoch|view|ballot|round)$|[a-z]Id$/;
/** Fields whose value needs no name. */
const PAYLOAD_FIELD = /^(?:value|result|command|data|item)$/;

/** A response that `isLate` names its call, because its request is not beside it. */
export function ownCallText(
  type: string,
  { '#': id, ...body }: PlainObject,
  show?: Trace['header']['show'],
  isLate = false,
): string {
  // The name of a user's method may also end in the suffix.
  const isResponse =
    type.endsWith(RESPONSE_SUFFIX) &&
    id !== undefined &&
    Object.keys(body).every((field) => field === 'result' || field === 'refused');
  if (!isResponse) {
    const value = argumentsText(body);
    return value === '' ? type : `${type}(${value})`;
  }
  const text = responseText(type, body, show);
  if (!isLate) return text;
  return `${type.slice(0, -RESPONSE_SUFFIX.length)} ${text === 'ok' ? '→\u00a0ok' : text}`;
}

function argumentsText(body: PlainObject): string {
  const values = Object.values(body);
  if (values.length === 1) return shortValue(values[0]!) || smallObject(values[0]!) || pick(body, MAX_DEPTH);
  // The other arguments need their names beside the fields of an object.
  return (values.some(isRecord) && smallObject(body)) || pick(body, MAX_DEPTH);
}

function responseText(type: string, { result, refused }: PlainObject, show: Trace['header']['show']): string {
  if (refused !== undefined) return shortValue(refused) === '' ? 'refused' : `refused: ${shortValue(refused)}`;
  if (result === undefined && !canReturnValue(type, show)) return 'ok';
  if (result === undefined || result === null) return '→\u00a0nothing';
  // One item of a list would read as the whole result.
  const value = Array.isArray(result) ? '' : shortValue(result) || pick(result, MAX_DEPTH);
  return `→\u00a0${smallObject(result) || value || proseValue(result, '', MAX_VALUE_CHARS) || 'empty'}`;
}

function canReturnValue(responseType: string, show: Trace['header']['show']): boolean {
  const phrase = emptyResultPhrase(responseType.slice(0, -RESPONSE_SUFFIX.length));
  return show?.says?.some(({ say }) => say === phrase) === true;
}

/** Returns the most telling value: a payload, a nested value, a flag, a text, and then the first number. */
function pick(value: Plain, depth: number): string {
  if (Array.isArray(value))
    return value.length === 0 ? '' : shortValue(value.at(-1) as Plain) || pick(value.at(-1) as Plain, depth);
  if (!isRecord(value) || depth === 0) return '';
  const candidates = Object.entries(value).map(([field, each]): [rank: number, text: string] => {
    const text = shortValue(each);
    if (typeof each === 'object') return [PAYLOAD_FIELD.test(field) ? 0 : 1, pick(each, depth - 1)];
    if (PAYLOAD_FIELD.test(field)) return [0, text];
    if (typeof each === 'boolean') return [2, `${each ? '' : 'not '}${fieldLabel(field)}`];
    if (typeof each === 'string') return [ID_FIELD.test(field) ? 5 : 3, text];
    return [4, text === '' ? '' : `${fieldLabel(field)} ${text}`];
  });
  return candidates.filter(([, text]) => text !== '').sort(([a], [b]) => a - b)[0]?.[1] ?? '';
}

/** Returns '' for a collection and for a long text. */
function shortValue(value: Plain): string {
  const text = typeof value === 'object' ? '' : String(value);
  return text.length <= MAX_VALUE_CHARS && !/[\p{Cc}\p{Cf}]/u.test(text) ? text : '';
}

/** Returns all fields or items of a collection, or '' if they do not fit. */
function smallObject(value: Plain): string {
  if (typeof value !== 'object' || value === null) return '';
  // Only a small value is copied.
  const fits = wholeText(value, '', MAX_OBJECT_CHARS, MAX_DEPTH) !== undefined;
  return fits ? (wholeText(withQuotedEmptyTexts(value), '', MAX_OBJECT_CHARS, MAX_DEPTH) ?? '') : '';
}

/** A field with an empty text would seem to have no value. */
function withQuotedEmptyTexts(value: Plain): Plain {
  return JSON.parse(JSON.stringify(value), (_, each: Plain) => (each === '' ? '“”' : each)) as Plain;
}
