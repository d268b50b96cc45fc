/**
 * Fast path from a line to its column values, for the most frequent event kinds in exactly the form that our writer
 * emits. It reads each byte once and interns strings, instead of decoding, parsing and validating the whole line.
 *
 * It accepts only lines that are valid and complete. All other lines take the full parser.
 */
import { LOSE_REASONS } from '../../trace/trace';
import type { PlainObject } from '../../trace/trace';
import { decodeUtf8, encodeUtf8 } from '../../base/files/utf8';

/** Result of the fast path: the common fields and those that link and label the event. The values in `set` are null. */
export type QuickEvent = { readonly i: number; readonly t: number; readonly node: string; readonly kind: string } & {
  [field: string]: unknown;
};

/**
 * Reads the UTF-8 line at [start, end), which must be followed by a line feed or the end of the bytes. Returns
 * undefined if the line needs the full parser.
 */
export type QuickReader = (bytes: Uint8Array, start: number, end: number) => QuickEvent | undefined;

const MAX_BYTES = 4000;
const MAX_DEPTH = 24;
/** Microseconds since 1970 have 16 digits. Not every 16-digit number is a safe integer. */
const MAX_DIGITS = 16;
const MAX_SET_KEYS = 8;
/** Size of the hash table that interns names. Names over `MAX_NAME_BYTES` rarely repeat and are not interned. */
const NAME_SLOTS = 4096;
const MAX_NAME_BYTES = 60;
const MAX_SETS = 1000;
const REASONS: ReadonlySet<string> = new Set(LOSE_REASONS);

const QUOTE = 0x22;
const COMMA = 0x2c;
const MINUS = 0x2d;
const COLON = 0x3a;
const BACKSLASH = 0x5c;
const OPEN_BRACKET = 0x5b;
const CLOSE_BRACKET = 0x5d;
const OPEN_BRACE = 0x7b;
const CLOSE_BRACE = 0x7d;

/** The bytes that precede each field's value. */
const PREFIX = {
  I: encodeUtf8('{"i":'),
  T: encodeUtf8(',"t":'),
  NODE: encodeUtf8(',"node":'),
  KIND: encodeUtf8(',"kind":'),
  CAUSE: encodeUtf8(',"cause":'),
  MSG: encodeUtf8(',"msg":'),
  TO: encodeUtf8(',"to":'),
  TYPE: encodeUtf8(',"type":'),
  BODY: encodeUtf8(',"body":'),
  FROM: encodeUtf8(',"from":'),
  REASON: encodeUtf8(',"reason":'),
  TIMER: encodeUtf8(',"timer":'),
  NAME: encodeUtf8(',"name":'),
  DUE: encodeUtf8(',"due":'),
  SET: encodeUtf8(',"set":{'),
  ROLE: encodeUtf8(',"role":'),
} as const;
const TRUE = encodeUtf8('true');
const FALSE = encodeUtf8('false');
const NULL = encodeUtf8('null');

/** Creates a reader with its own table of interned names. Use one per file. */
export function createQuickReader(): QuickReader {
  const names: string[] = new Array<string>(NAME_SLOTS).fill('');
  const encodedNames: Uint8Array[] = new Array<Uint8Array>(NAME_SLOTS).fill(new Uint8Array(0));
  const sets = new Map<string, PlainObject>();
  let bytes: Uint8Array = new Uint8Array(0);
  let at = 0;

  return function read(source, start, end) {
    if (end - start > MAX_BYTES) return undefined;
    bytes = source;
    at = start;
    if (!literal(PREFIX.I)) return undefined;
    const i = digits();
    if (i < 0 || !literal(PREFIX.T)) return undefined;
    const t = digits();
    if (t < 0 || !literal(PREFIX.NODE)) return undefined;
    const node = name();
    if (node === undefined || !literal(PREFIX.KIND)) return undefined;
    const kind = name();
    if (kind === undefined) return undefined;
    let cause = -1;
    if (literal(PREFIX.CAUSE) && (cause = digits()) < 0) return undefined;
    const event = readKindFields(i, t, node, kind);
    if (event === undefined || bytes[at]! !== CLOSE_BRACE) return undefined;
    at++;
    if (at !== end && !(at === end - 1 && bytes[at]! === 0x0d)) return undefined;
    if (cause >= 0) event['cause'] = cause;
    return event;
  };

  function readKindFields(
    i: number,
    t: number,
    node: string,
    kind: string,
  ): (QuickEvent & { [field: string]: unknown }) | undefined {
    switch (kind) {
      case 'send': {
        if (!literal(PREFIX.MSG)) return undefined;
        const msg = digits();
        const to = msg < 0 ? undefined : field(PREFIX.TO);
        const type = to === undefined ? undefined : field(PREFIX.TYPE);
        if (type === undefined || !literal(PREFIX.BODY) || bytes[at]! !== OPEN_BRACE || !skip(0)) return undefined;
        return { i, t, node, kind, msg, to, type };
      }
      case 'deliver': {
        if (!literal(PREFIX.MSG)) return undefined;
        const msg = digits();
        const from = msg < 0 ? undefined : field(PREFIX.FROM);
        const type = from === undefined ? undefined : field(PREFIX.TYPE);
        return type === undefined ? undefined : { i, t, node, kind, msg, from, type };
      }
      case 'lose': {
        if (!literal(PREFIX.MSG)) return undefined;
        const msg = digits();
        const reason = msg < 0 ? undefined : field(PREFIX.REASON);
        if (reason === undefined || !REASONS.has(reason)) return undefined;
        const to = field(PREFIX.TO);
        const type = to === undefined ? undefined : field(PREFIX.TYPE);
        return type === undefined ? undefined : { i, t, node, kind, msg, reason, to, type };
      }
      case 'timer-set':
      case 'timer':
      case 'timer-cancel': {
        if (!literal(PREFIX.TIMER)) return undefined;
        const timer = digits();
        const timerName = timer < 0 ? undefined : field(PREFIX.NAME);
        if (timerName === undefined) return undefined;
        if (kind !== 'timer-set') return { i, t, node, kind, timer, name: timerName };
        if (!literal(PREFIX.DUE)) return undefined;
        const due = digits();
        return due < 0 ? undefined : { i, t, node, kind, timer, name: timerName, due };
      }
      case 'state': {
        if (!literal(PREFIX.SET)) return undefined;
        const set = keysOfSet();
        if (set === undefined) return undefined;
        if (!literal(PREFIX.ROLE)) return { i, t, node, kind, set };
        const role = name();
        return role === undefined ? undefined : { i, t, node, kind, set, role };
      }
      default:
        return undefined;
    }
  }

  function literal(word: Uint8Array): boolean {
    const source = bytes;
    const start = at;
    for (let k = 0; k < word.length; k++) if (source[start + k] !== word[k]) return false;
    at = start + word.length;
    return true;
  }

  function field(prefix: Uint8Array): string | undefined {
    return literal(prefix) ? name() : undefined;
  }

  /** Reads a safe non-negative integer, or returns -1. */
  function digits(): number {
    const source = bytes;
    const start = at;
    let end = start;
    let value = 0;
    for (;;) {
      const digit = source[end]! - 48;
      // Past the end, `digit` is NaN, which fails this check.
      if (!(digit >= 0 && digit <= 9)) break;
      value = value * 10 + digit;
      end++;
    }
    at = end;
    const count = end - start;
    if (count === 0 || count > MAX_DIGITS || value > Number.MAX_SAFE_INTEGER || (count > 1 && bytes[start]! === 48))
      return -1;
    return value;
  }

  /** Reads a string without escapes. Repeated names usually return the interned string. */
  function name(): string | undefined {
    const source = bytes;
    if (source[at]! !== QUOTE) return undefined;
    const start = at + 1;
    let end = start;
    let hash = 0;
    for (;;) {
      const code = source[end]!;
      if (code === QUOTE) break;
      if (code === BACKSLASH || !(code >= 0x20)) return undefined;
      hash = (Math.imul(hash, 31) + code) | 0;
      end++;
    }
    at = end + 1;
    if (end - start > MAX_NAME_BYTES) return decodeUtf8(source.subarray(start, end));
    const slot = (hash ^ (hash >>> 12)) & (NAME_SLOTS - 1);
    if (bytesEqual(encodedNames[slot]!, source, start, end)) return names[slot];
    const encoded = source.slice(start, end);
    encodedNames[slot] = encoded;
    return (names[slot] = decodeUtf8(encoded));
  }

  /**
   * Reads the keys of a state event's `set`, starting after its brace, and maps each to null. Returns undefined if key
   * order or duplicates need the full parser.
   */
  function keysOfSet(): PlainObject | undefined {
    const keys: string[] = [];
    if (bytes[at]! === CLOSE_BRACE) at++;
    else {
      for (;;) {
        const first = bytes[at + 1]!;
        const key = name();
        // JavaScript orders integer-like keys first, regardless of their position in the text.
        if (
          key === undefined ||
          (first >= 48 && first <= 57) ||
          key === '__proto__' ||
          keys.includes(key) ||
          keys.length === MAX_SET_KEYS
        )
          return undefined;
        keys.push(key);
        if (bytes[at++]! !== COLON || !skip(1)) return undefined;
        const next = bytes[at++]!;
        if (next === CLOSE_BRACE) break;
        if (next !== COMMA) return undefined;
      }
    }
    const joined = keys.length === 1 ? keys[0]! : keys.join('"');
    const cached = sets.get(joined);
    if (cached !== undefined) return cached;
    const set = Object.fromEntries(keys.map((key) => [key, null]));
    if (sets.size < MAX_SETS) sets.set(joined, set);
    return set;
  }

  /** Skips a JSON value without whitespace. Returns false if it is invalid or needs the full parser. */
  function skip(depth: number): boolean {
    const code = bytes[at]!;
    switch (code) {
      case QUOTE:
        return skipString();
      case OPEN_BRACE:
        return depth < MAX_DEPTH && skipMembers(depth);
      case OPEN_BRACKET:
        return depth < MAX_DEPTH && skipItems(depth);
      default:
        return literal(TRUE) || literal(FALSE) || literal(NULL) || skipNumber();
    }
  }

  function skipString(): boolean {
    const source = bytes;
    if (source[at]! !== QUOTE) return false;
    for (let end = at + 1; ; end++) {
      const code = source[end]!;
      if (code === QUOTE) {
        at = end + 1;
        return true;
      }
      if (code === BACKSLASH || !(code >= 0x20)) return false;
    }
  }

  function skipMembers(depth: number): boolean {
    at++;
    if (bytes[at]! === CLOSE_BRACE) {
      at++;
      return true;
    }
    for (;;) {
      if (!skipString() || bytes[at++]! !== COLON || !skip(depth + 1)) return false;
      const next = bytes[at++]!;
      if (next === CLOSE_BRACE) return true;
      if (next !== COMMA) return false;
    }
  }

  function skipItems(depth: number): boolean {
    at++;
    if (bytes[at]! === CLOSE_BRACKET) {
      at++;
      return true;
    }
    for (;;) {
      if (!skip(depth + 1)) return false;
      const next = bytes[at++]!;
      if (next === CLOSE_BRACKET) return true;
      if (next !== COMMA) return false;
    }
  }

  function skipNumber(): boolean {
    if (bytes[at]! === MINUS) at++;
    if (digits() < 0) return false;
    if (bytes[at]! !== 0x2e) return true;
    at++;
    const start = at;
    for (let digit = bytes[at]!; digit >= 48 && digit <= 57; digit = bytes[at]!) at++;
    return at > start;
  }
}

function bytesEqual(encoded: Uint8Array, source: Uint8Array, start: number, end: number): boolean {
  if (encoded.length !== end - start) return false;
  for (let k = 0; k < encoded.length; k++) if (encoded[k] !== source[start + k]) return false;
  return true;
}
