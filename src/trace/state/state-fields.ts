/** Reads the fields of a node's state from the events that set them. */
import type { Plain, PlainObject } from '../../base/plain';
import { plainText } from '../../base/wording/text';
import type { Trace } from '../trace';

const NAME_CHARS = 40;

/** Returns the field at a dotted path, or undefined if `set` does not have it. */
export function fieldOf(set: PlainObject, path: string): Plain | undefined {
  if (!path.includes('.')) return Object.hasOwn(set, path) ? set[path] : undefined;
  let current: Plain | undefined = set;
  for (const name of path.split('.')) {
    if (typeof current !== 'object' || current === null || !Object.hasOwn(current, name)) return undefined;
    current = (current as PlainObject)[name];
  }
  return current;
}

export function textOf(value: Plain): string {
  if (value === null || value === '') return '';
  return typeof value === 'string' ? value.slice(0, NAME_CHARS) : plainText(value, NAME_CHARS);
}

/**
 * Returns a cheap test of whether a state event may set one of these fields. Its label is its role or its field names,
 * which rules out most events.
 */
export function maySetFields(trace: Trace, fields: readonly (string | undefined)[]): (event: number) => boolean {
  const topFields = new Set(fields.flatMap((field) => (field === undefined ? [] : [field.split('.')[0]!])));
  const cache: (boolean | undefined)[] = [];
  return (event) => {
    const label = trace.label[event]!;
    return (cache[label] ??= labelMatches(trace.labels[label]!));
  };
  function labelMatches(label: string): boolean {
    const names = label.split(', ');
    return names.length === 1 || label.endsWith('…') || names.some((name) => topFields.has(name));
  }
}
