/** The changes of one state field, which may be nested, over a range of events. */
import type { Plain, PlainObject } from '../../base/plain';
import type { EventDetails } from '../../kernel/event';
import type { StateIndex } from './state-index';
import { plainText } from '../../base/wording/text';
import type { Trace } from '../trace';

export interface FieldChanges {
  /** The range covered; `to` is exclusive. */
  readonly from: number;
  readonly to: number;
  /** The events at which the value changes. The first may precede the range, to give the value at its start. */
  readonly events: readonly number[];
  /** The values as single lines; '' if the field is unset. */
  readonly texts: readonly string[];
}

const VALUE_CHARS = 40;

/** Returns up to `maxChanges` changes of the field at `path`. If there are more, the range ends at the next one. */
export function fieldChanges(
  trace: Trace,
  index: StateIndex,
  node: number,
  path: readonly string[],
  from: number,
  to: number,
  maxChanges: number,
): FieldChanges {
  const writes = index.writesOf(node, path[0] ?? '');
  const events: number[] = [];
  const texts: string[] = [];
  const first = writes === undefined ? 0 : Math.max(0, writes.before(from + 1) - 1);
  for (let k = first; writes !== undefined && k < writes.length; k++) {
    const event = writes.at(k);
    if (event >= to) break;
    const value = valueAt((trace.detail(event) as EventDetails['state']).set, path);
    const text = value === undefined ? '' : plainText(value, VALUE_CHARS);
    if (events.length > 0 && texts[texts.length - 1] === text) continue;
    if (events.length === maxChanges) return { from, to: event, events, texts };
    events.push(event);
    texts.push(text);
  }
  return { from, to, events, texts };
}

/** Splits a JSON Pointer such as `/log/0/term`, as used by the state tree. */
export function splitJsonPointer(path: string): string[] {
  return path
    .split('/')
    .slice(1)
    .map((part) => part.replace(/~1/g, '/').replace(/~0/g, '~'));
}

function valueAt(set: PlainObject, path: readonly string[]): Plain | undefined {
  let current: Plain | undefined = set;
  for (const name of path) {
    if (current === null || typeof current !== 'object' || !Object.hasOwn(current, name)) return undefined;
    current = (current as PlainObject)[name];
  }
  return current;
}
