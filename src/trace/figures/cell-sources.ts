/** Finds the keys of a `cells` figure whose values differ between two versions of a node's state. */
import { isRecord } from '../../base/plain';
import { entriesOf, startsWith } from '../../base/structures/persistent';
import { changedBetween } from '../../base/structures/persistent-proxies';
import { valueAtPath } from '../labels/phrases';
import type { CellsSource, Plain, Template } from '../trace';
import { fill, isList, member, pathsIn, textOf } from './values';
import type { Values } from './values';

/** Number of records at the end of a list that are read when the list was not simply appended to. */
const MAX_RECORDS = 256;

/** A key and its new value; undefined if it was removed. */
type KeyChange = readonly [key: string, value: Plain | undefined];
/** Returns the changes since the previous call. It may include keys whose value is equal. */
export type KeyDiffer = (values: Values) => readonly KeyChange[];

type Source = Pick<CellsSource, 'map' | 'key' | 'fields'>;

/** Returns the paths in the state that a source depends on. */
export function pathsOf({ map, fields, say, version, order }: CellsSource): readonly (string | undefined)[] {
  if (fields === undefined) return [map];
  const own = isPathList(fields) ? fields : Object.values(fields).flatMap(pathsIn);
  return [map, ...own, ...pathsIn(say), ...pathsIn(version), order];
}

export function createKeyDiffer({ map, key, fields = [] }: Source): KeyDiffer {
  if (map === undefined) return (values) => fieldsOf(fields, values);
  const mapDiffer = createMapDiffer(map, key);
  return (values) => [...fieldsOf(fields, values), ...mapDiffer(values)];
}

function createMapDiffer(map: string, key: string | undefined): KeyDiffer {
  let before: Plain | undefined;
  return (values) => {
    const now = map.endsWith('.*') ? merged(valueAtPath(map.slice(0, -2), values)) : valueAtPath(map, values);
    const changes = now === before ? [] : key === undefined ? mapChanges(before, now) : listChanges(key, before, now);
    before = now;
    return changes;
  };
}

/** Returns a differ for the entries of a source's map that differ from its earlier copy at the path `before`. */
export function createUndoDiffer({ map = '' }: Source, before: string): KeyDiffer {
  const differ = createKeyDiffer({ map: 'changed' });
  return (values) => {
    const old = valueAtPath(before, values);
    const changes = isRecord(old) ? mapChanges(old, valueAtPath(map, values)) : [];
    const changed = Object.fromEntries(changes.flatMap(([key, value]) => (value === undefined ? [] : [[key, value]])));
    return differ(() => changed);
  };
}

function isPathList(fields: NonNullable<Source['fields']>): fields is readonly string[] {
  return Array.isArray(fields);
}

function fieldsOf(fields: NonNullable<Source['fields']>, values: Values): readonly KeyChange[] {
  return isPathList(fields)
    ? fields.map((path) => [path, valueAtPath(path, values)])
    : Object.entries(fields).map(([label, template]) => [label, labelledValue(template, values)]);
}

/** Returns the text of a template, null if it has no value yet, or undefined if the node lacks its fields. */
function labelledValue(template: Template, values: Values): Plain | undefined {
  const first = pathsIn(template)[0] ?? '';
  const value = valueAtPath(first, values);
  if (isList(value) && value.length === 0 && typeof template === 'string')
    return template.replace(`{${first}}`, 'none');
  return fill(template, values) ?? (values(first.split('.')[0]!) === undefined ? undefined : null);
}

function merged(maps: Plain | undefined): Plain {
  return Object.fromEntries((isRecord(maps) ? Object.values(maps) : []).filter(isRecord).flatMap(entriesOf));
}

function mapChanges(before: Plain | undefined, now: Plain | undefined): readonly KeyChange[] {
  const [old, map] = [isRecord(before) ? before : {}, isRecord(now) ? now : {}];
  const keys = changedBetween(old, map) ?? new Set([...Object.keys(map), ...Object.keys(old)]);
  return [...keys].flatMap((key): KeyChange[] => {
    const value = Object.hasOwn(map, key) ? map[key] : undefined;
    return value === old[key] ? [] : [[key, value]];
  });
}

function listChanges(keyPath: string, before: Plain | undefined, now: Plain | undefined): readonly KeyChange[] {
  const [old, list] = [recordsOf(before), recordsOf(now)];
  const keyOf = (record: Plain): string => textOf(undefined, member(record, keyPath) ?? null);
  const changes = new Map<string, Plain | undefined>();
  const isAppended = startsWith(list, old);
  if (!isAppended && list.length <= MAX_RECORDS)
    for (const record of old.slice(-MAX_RECORDS)) changes.set(keyOf(record), undefined);
  for (const record of isAppended ? list.slice(old.length) : list.slice(-MAX_RECORDS))
    changes.set(keyOf(record), record);
  return [...changes];
}

function recordsOf(value: Plain | undefined): readonly Plain[] {
  return isList(value) ? value : isRecord(value) ? [value] : [];
}

/** Returns the keys that a field of locks names: one key, a list of keys, or the keys of a map. */
export function keysIn(value: Plain | undefined): readonly string[] {
  if (isList(value)) return value.slice(0, MAX_RECORDS).map((key) => textOf(undefined, key));
  if (isRecord(value)) return Object.keys(value);
  return typeof value === 'string' && value !== '' ? [value] : [];
}

/** Whether version `a` is older than `b`. A version is a number or a version vector; a list holds several siblings. */
export function isOlder(a: Plain | undefined, b: Plain | undefined): boolean {
  if (b === undefined || b === null) return false;
  if (isList(b)) return b.some((version) => isOlder(a, version));
  if (isList(a)) return a.every((version) => isOlder(version, b));
  if (a === undefined || a === null) return true;
  if (!isRecord(a) || !isRecord(b)) return typeof a === typeof b && a < b;
  const counts = [...new Set([...Object.keys(a), ...Object.keys(b)])].map(
    (node) => [a[node] ?? 0, b[node] ?? 0] as const,
  );
  return counts.every(([x, y]) => x <= y) && counts.some(([x, y]) => x < y);
}
