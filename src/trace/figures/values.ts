/** Reads and formats the values that a figure refers to. */
import { isRecord } from '../../base/plain';
import { grouped } from '../../base/wording/count';
import { formatTime } from '../../base/wording/time';
import { fillTemplate, formatValue, valueAtPath } from '../labels/phrases';
import { oneLine, truncateText } from '../../base/wording/text';
import type { Names, Plain, Template } from '../trace';

/** Returns the value of a top-level name. */
export type Values = (name: string) => Plain | undefined;

const MAX_CHARS = 48;
/** Maximum number of siblings in one text. */
const MAX_SIBLINGS = 4;
export const NO_VALUES: Values = () => undefined;

export function listOf(names: Names | undefined): readonly string[] {
  return names === undefined ? [] : typeof names === 'string' ? [names] : names;
}

export function isList(value: Plain | undefined): value is readonly Plain[] {
  return Array.isArray(value);
}

export function valueAt(path: string | undefined, values: Values): Plain | undefined {
  return path === undefined ? undefined : path.includes('.') ? valueAtPath(path, values) : values(path);
}

/** Returns the value at a path inside another value. */
export function member(value: Plain | undefined, path: string): Plain | undefined {
  if (isRecord(value) && Object.hasOwn(value, path)) return value[path];
  return valueAtPath(`.${path}`, () => value);
}

/** Returns a number, or the length of a list. */
export function numberAt(path: string | undefined, values: Values): number | undefined {
  const value = valueAt(path, values);
  return isList(value) ? value.length : typeof value === 'number' && Number.isFinite(value) ? value : undefined;
}

/** Returns the paths that the placeholders of a template refer to. */
export function pathsIn(template: Template | undefined): readonly string[] {
  return listOf(template).flatMap((text) => [...text.matchAll(/\{([^{}:]+)/g)].map((match) => match[1]!));
}

/** Fills in the first alternative that has all its values. */
export function fill(template: Template | undefined, values: Values): string | undefined {
  for (const alternative of listOf(template)) {
    const text = fillTemplate(alternative, values);
    if (text !== undefined) return truncateText(text, MAX_CHARS);
  }
  return undefined;
}

/** Fills in a template from a value, or else from each of its siblings. Other names are looked up in `outer`. */
export function fillFrom(template: Template | undefined, value: Plain, outer: Values): string | undefined {
  if (template === undefined) return undefined;
  const isScalar = typeof value !== 'object';
  const own: Values = (name) => (isScalar && name === 'value' ? value : member(value, name));
  if (!isList(value)) return fill(template, (name) => own(name) ?? outer(name));
  const whole = fill(template, own);
  if (whole !== undefined) return whole;
  const siblings = value.slice(0, MAX_SIBLINGS).flatMap((item) => fillFrom(template, item, outer) ?? []);
  return siblings.length === 0 ? undefined : siblings.join(' | ');
}

/** Whether the text of a value lists several concurrent versions. */
export function hasSiblings(template: Template | undefined, value: Plain): boolean {
  if (!isList(value) || value.length < 2) return false;
  return template === undefined ? isRecord(value[0]) : fill(template, (name) => member(value, name)) === undefined;
}

/** Returns the text of a value: its template if that applies, else its member `value`, else the value itself. */
export function textOf(template: Template | undefined, value: Plain, outer: Values = NO_VALUES): string {
  const text = fillFrom(template, value, outer);
  if (text !== undefined) return text;
  if (isRecord(value) && Object.hasOwn(value, 'value')) return textOf(undefined, value['value']!);
  if (value === null || value === '') return '–';
  if (isList(value) && value.length === 0) return 'none';
  if (isList(value) && isRecord(value[0]))
    return Array.from(value.slice(0, MAX_SIBLINGS), (item) => textOf(undefined, item)).join(' | ');
  return oneLine(truncateText(formatValue(isList(value) ? value.slice(0, MAX_CHARS) : value), MAX_CHARS));
}

/** Formats a measurement. Times are rounded to three significant digits. */
export function amountText(value: number, unit: string | undefined): string {
  if (unit === 'us') return formatTime(Number(value.toPrecision(3)));
  const number = Math.abs(value) >= 100 ? grouped(Math.round(value)) : String(Number(value.toPrecision(3)));
  return unit === undefined || unit === '' ? number : `${number} ${unit}`;
}
