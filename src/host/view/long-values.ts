/**
 * Summarizes very long lists and maps for the view as their size and, for a list, its last entry. In a run of 50,000
 * writes, each visible event that appends to the log would otherwise carry megabytes.
 */
import type { Plain, PlainObject } from '../../base/plain';
import type { EventDetail, EventDetails } from '../../kernel/event';
import { sizeOf } from '../../base/structures/persistent';
import { grouped } from '../../base/wording/count';
import { plainText } from '../../base/wording/text';

/** Maximum entries of a value in an event, and in a node's state, which is shown only once and may be larger. */
const MAX_IN_EVENT = 200;
const MAX_IN_STATE = 2_000;
const LAST_CHARS = 80;
/** Nesting depth to check, because a long list may be a field of another value. */
const DEPTH = 2;

export function eventForView(detail: EventDetail): EventDetail {
  const { set } = detail as Partial<EventDetails['state']>;
  if (set === undefined) return detail;
  const short = shortened(set, MAX_IN_EVENT, DEPTH);
  return short === set ? detail : { ...detail, set: short as PlainObject };
}

export function stateForView(state: PlainObject): PlainObject {
  return shortened(state, MAX_IN_STATE, DEPTH) as PlainObject;
}

/** Summarizes the collections with more than `maxEntries` entries. Returns the same value if there are none. */
function shortened(value: Plain, maxEntries: number, depth: number): Plain {
  if (typeof value !== 'object' || value === null) return value;
  const size = sizeOf(value);
  if (size > maxEntries)
    return `${grouped(size)} entries${Array.isArray(value) ? ` … ${plainText(value.at(-1) as Plain, LAST_CHARS)}` : ''}`;
  if (depth === 0 || Array.isArray(value)) return value;
  const fields = Object.entries(value as PlainObject);
  const short = fields.map(([name, each]) => [name, shortened(each, maxEntries, depth - 1)] as const);
  return short.every(([, each], i) => each === fields[i]![1]) ? value : Object.fromEntries(short);
}
