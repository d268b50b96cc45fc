/** Equality, size, freezing and canonical serialization of plain data. */
import { changedBetween, isShared, knownEqualPrefix } from './structures/persistent-proxies';

/** Immutable, JSON-shaped data: message bodies, process states, operation arguments. */
export type Plain = null | boolean | number | string | readonly Plain[] | PlainObject;
export interface PlainObject {
  readonly [key: string]: Plain;
}

/** Maximum nesting depth. Deeper data is treated as cyclic, because traversing it would overflow the stack. */
export const MAX_DEPTH = 200;

/** Structural equality; the order of keys does not matter. */
export function deepEqual(a: Plain | undefined, b: Plain | undefined): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a !== a && b !== b;
  if (isList(a) || isList(b)) {
    if (!isList(a) || !isList(b) || a.length !== b.length) return false;
    for (let i = isShared(a) ? knownEqualPrefix(a, b) : 0; i < a.length; i++) if (!deepEqual(a[i], b[i])) return false;
    return true;
  }
  const changed = isShared(a) ? changedBetween(a, b) : undefined;
  if (changed !== undefined) return changed.every((key) => deepEqual(a[key], b[key]));
  // The sizes are compared first, so that adding to a growing map does not compare all its entries each time.
  if (Object.values(a).length !== Object.values(b).length) return false;
  for (const key in a) if (b[key] === undefined || !deepEqual(a[key], b[key])) return false;
  return true;
}

/**
 * Returns the approximate length as JSON, or Infinity if the value is nested too deeply. Stops counting once the length
 * exceeds `limit`.
 */
export function plainChars(value: PlainObject, limit: number): number {
  // Fast path for flat bodies, because this runs for every message.
  let chars = 2;
  for (const key in value) {
    const part = value[key];
    if (typeof part === 'object' && part !== null) return nestedChars(value, limit, 0);
    chars += key.length + (typeof part === 'string' ? part.length + 6 : 8);
  }
  return chars;
}

function nestedChars(value: Plain, limit: number, depth: number): number {
  if (typeof value === 'string') return value.length + 2;
  if (typeof value !== 'object' || value === null) return 4;
  if (depth > MAX_DEPTH) return Infinity;
  let chars = 2;
  if (isList(value)) {
    for (let i = 0; i < value.length && chars <= limit; i++) chars += 1 + nestedChars(value[i]!, limit, depth + 1);
    return chars;
  }
  for (const key in value) {
    chars += key.length + 4 + nestedChars(value[key]!, limit, depth + 1);
    if (chars > limit) break;
  }
  return chars;
}

/** Freezes the value deeply, so that a model that mutates it throws. */
export function freezePlain(value: Plain | undefined): void {
  if (typeof value !== 'object' || value === null || isShared(value) || Object.isFrozen(value)) return;
  Object.freeze(value);
  for (const part of Object.values(value) as Plain[]) freezePlain(part);
}

/** Returns canonical JSON with sorted keys, so equal values have equal text. */
export function canonicalText(value: Plain | undefined): string {
  if (value === undefined) return '-';
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  if (isList(value)) return `[${value.map(canonicalText).join(',')}]`;
  const fields = Object.keys(value).sort();
  return `{${fields.map((key) => `${JSON.stringify(key)}:${canonicalText(value[key])}`).join(',')}}`;
}

function isList(value: readonly Plain[] | PlainObject): value is readonly Plain[] {
  return Array.isArray(value);
}

/** Whether a value is an object with named members, as opposed to a scalar, null or an array. */
export function isRecord(value: unknown): value is PlainObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function numberIn(value: unknown, min: number, max: number, fallback: number): number {
  return typeof value === 'number' && value >= min && value <= max ? value : fallback;
}
