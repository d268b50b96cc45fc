/** Describes how a step changes the fields of a user's code, which has no captions that say what a message means. */
import { isolateRtl } from '../base/wording/bidi';
import { deepEqual } from '../base/plain';
import type { Plain, PlainObject } from '../base/plain';
import { withoutHiddenFields } from '../trace/labels/hidden-fields';
import { stateValueAt } from '../trace/labels/phrases';
import { proseValue } from '../trace/labels/wording';
import { KIND } from '../trace/trace';
import type { EventDetails, Trace } from '../trace/trace';

const MAX_FIELDS = 3;
const MAX_ENTRIES = 2;

/** Returns `: free 0 → 1; claims removes job-1` for the events of one step, or an empty text. */
export function changedFieldsText(trace: Trace, events: readonly number[]): string {
  const writes = events.filter((event) => trace.kind[event] === KIND.state);
  const values = new Map(writes.flatMap((event) => Object.entries(visibleFields(trace, event))));
  const changes = [...values]
    .map(([field, after]) => ({ field, before: stateValueAt(trace, writes[0]! - 1, field) ?? null, after }))
    .filter(({ before, after }) => !deepEqual(before, after));
  const texts = changes.slice(0, MAX_FIELDS).map(({ field, before, after }) => changeText(field, before, after));
  const others = changes.slice(MAX_FIELDS).map(({ field }) => field);
  if (others.length > 0) texts.push(`also changes ${others.join(', ')}`);
  return texts.length === 0 ? '' : `: ${isolateRtl(texts.join('; '))}`;
}

function visibleFields(trace: Trace, event: number): PlainObject {
  return withoutHiddenFields(trace.header, trace.node[event]!, trace.detail(event) as EventDetails['state']).set;
}

function changeText(path: string, before: Plain, after: Plain): string {
  if (Array.isArray(before) && Array.isArray(after)) return listChangeText(path, before, after);
  if (isRecord(before) && isRecord(after)) return entriesText(path, before, after);
  const [from, to] = [valueText(before), valueText(after)];
  return from === to ? `${path} changes` : `${path} ${from} → ${to}`;
}

function listChangeText(path: string, before: readonly Plain[], after: readonly Plain[]): string {
  if (before.length === after.length)
    return entriesText(path, Object.fromEntries(before.entries()), Object.fromEntries(after.entries()));
  const [removed, added] = [surplus(before, after), surplus(after, before)];
  const parts = [
    ...(removed.length === 0 ? [] : [`removes ${itemsText(removed)}`]),
    ...(added.length === 0 ? [] : [`adds ${itemsText(added)}`]),
  ];
  return `${path} ${parts.join(' and ')}`;
}

function entriesText(path: string, before: PlainObject, after: PlainObject): string {
  const keys = Object.keys({ ...before, ...after }).filter((key) => !deepEqual(before[key], after[key]));
  if (keys.length > MAX_ENTRIES) return `${path} changes in ${keys.length} entries`;
  const texts = keys.map((key) => {
    if (!Object.hasOwn(after, key)) return `${path} removes ${valueText(key)}`;
    const entry = `${path}[${valueText(key)}]`;
    return Object.hasOwn(before, key)
      ? changeText(entry, before[key]!, after[key]!)
      : `${entry} = ${valueText(after[key]!)}`;
  });
  return texts.join('; ');
}

/** Returns the items that `other` lacks. A second copy of an item counts, because it is often the bug. */
function surplus(items: readonly Plain[], other: readonly Plain[]): Plain[] {
  const unmatched = [...other];
  return items.filter((item) => {
    const index = unmatched.findIndex((each) => deepEqual(each, item));
    if (index >= 0) unmatched.splice(index, 1);
    return index < 0;
  });
}

function itemsText(items: readonly Plain[]): string {
  return items.length > MAX_ENTRIES ? `${items.length} items` : items.map(valueText).join(', ');
}

function valueText(value: Plain): string {
  if (value === '') return '“”';
  return isRecord(value) ? `{${proseValue(value)}}` : proseValue(value);
}

function isRecord(value: Plain): value is PlainObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
