/** Validates the entries of `show.figures` in a trace header. */
import { isRecord } from '../../base/plain';
import type { Figure } from '../../trace/trace';

type Check = (value: unknown) => boolean;
type Shape = { readonly [member: string]: Check };

const text: Check = (value) => typeof value === 'string';
const number: Check = (value) => Number.isFinite(value);
const count: Check = (value) => Number.isSafeInteger(value) && (value as number) >= 0;
const on: Check = (value) => value === true;
const off: Check = (value) => value === false;

function either(...checks: readonly Check[]): Check {
  return (value) => checks.some((check) => check(value));
}

function listOf(check: Check): Check {
  return (value) => Array.isArray(value) && value.every(check);
}

function mapOf(check: Check): Check {
  return (value) => isRecord(value) && Object.values(value).every(check);
}

/** Accepts a record with all `required` members, any `optional` ones, and at least one of `anyOf`. */
function record(required: Shape, optional: Shape = {}, anyOf: readonly string[] = []): Check {
  const members = new Map(Object.entries({ ...required, ...optional }));
  return (value) =>
    isRecord(value) &&
    Object.keys(required).every((name) => Object.hasOwn(value, name)) &&
    (anyOf.length === 0 || anyOf.some((name) => Object.hasOwn(value, name))) &&
    Object.entries(value).every(([name, member]) => members.get(name)?.(member) === true);
}

const texts = either(text, listOf(text));
const HEAD: Shape = { is: text, title: text };
const COMMON: Shape = {
  caption: text,
  role: texts,
  lane: off,
  story: off,
  words: record({}, { safe: text, pending: text, lost: text }),
};
const ROW: Shape = { name: text, list: text, safe: either(text, off), pending: text, lost: text };
const SOURCE: Shape = {
  role: texts,
  map: text,
  key: text,
  fields: either(listOf(text), mapOf(texts)),
  say: texts,
  version: texts,
  order: text,
};
const pending = either(
  record({}, { map: text, key: text, say: texts }, ['map', 'say']),
  record({ sends: text, key: text }, { value: text, adds: on, from: text, until: listOf(text) }),
);

const CHECKS: { readonly [K in Figure['is']]: Check } = {
  boxes: record(
    HEAD,
    {
      ...COMMON,
      ...ROW,
      rows: listOf(record({}, ROW, ['list', 'pending'])),
      files: on,
      link: on,
      say: texts,
      colour: text,
      first: count,
      queue: on,
      marks: listOf(record({ field: text, word: text })),
      completeOn: text,
      carried: listOf(record({ sends: text, list: text })),
    },
    ['list', 'pending', 'rows', 'files', 'link'],
  ),
  cells: record(
    HEAD,
    {
      ...COMMON,
      ...SOURCE,
      also: listOf(record({}, SOURCE, ['map', 'fields'])),
      truth: text,
      pending: either(pending, listOf(pending)),
      locks: either(
        record({ role: texts, field: text }),
        record({ sends: text, field: text }, { until: listOf(text) }),
      ),
      seen: record({ sends: text, map: text }),
      strips: listOf(text),
    },
    ['map', 'fields'],
  ),
  ranges: either(
    record(
      { ...HEAD, members: text },
      {
        ...COMMON,
        ring: listOf(record({ at: (at) => typeof at === 'number' && at >= 0 && at <= 1, node: text })),
        keys: listOf(record({ name: text, hash: count })),
      },
      ['ring', 'keys'],
    ),
    record(HEAD, { ...COMMON, members: text, owners: text, bounds: record({ list: text, from: text, owner: text }) }, [
      'owners',
      'bounds',
    ]),
  ),
  bars: record(
    HEAD,
    {
      ...COMMON,
      value: either(text, mapOf(text)),
      history: on,
      sends: text,
      say: texts,
      operations: on,
      unit: text,
      of: text,
      limit: either(number, text),
      limitWord: text,
    },
    ['value', 'operations'],
  ),
  spread: record(
    { ...HEAD, stat: text },
    {
      caption: text,
      runs: count,
      variants: either(record({ param: text, values: Array.isArray }), record({ role: text, counts: listOf(count) })),
    },
  ),
};

/** Returns the figure, or undefined if its kind or any of its members is invalid. */
export function figureOf(value: unknown): Figure | undefined {
  const kind = isRecord(value) ? value['is'] : undefined;
  const isKnown = typeof kind === 'string' && Object.hasOwn(CHECKS, kind);
  return isKnown && CHECKS[kind as Figure['is']](value) ? (value as Figure) : undefined;
}
