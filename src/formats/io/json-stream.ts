/**
 * Streaming JSON parser for one large document or a sequence of values, newline-delimited or not.
 *
 * A file can exceed the maximum string length, so it is never decoded as a whole: the parser descends into large arrays
 * and objects and passes only small values to `JSON.parse`. A truncated file keeps its complete values, and an invalid
 * line does not affect the other lines.
 */
import {
  CLOSE_BRACE,
  CLOSE_BRACKET,
  COLON,
  COMMA,
  JsonBuffer,
  LINE_FEED,
  MAX_PARSE_BYTES,
  OPEN_BRACE,
  OPEN_BRACKET,
} from './json-buffer';

export interface JsonStream {
  /** The top-level values parsed so far. */
  readonly values: readonly unknown[];
  /** The 1-based line on which each top-level value starts. */
  readonly lines: readonly number[];
  /** Lines or array items that were skipped because they are not valid JSON. */
  readonly errors: readonly JsonError[];
  readonly moreErrors: number;
  /** The containers still open at the end of the file, outermost first. Empty unless the file is truncated. */
  readonly truncated: ReadonlySet<unknown>;
  readonly fraction: number;
  feed(chunk: Uint8Array): void;
  finish(): void;
  /** Parses for a few milliseconds. Returns true when there is nothing to do until more is fed. */
  step(): boolean;
}
interface JsonError {
  readonly line: number;
  readonly message: string;
}

const STEP_BYTES = 512 * 1024;
/** An exporter writes a batch of several hundred spans on one line. Such a line is parsed without a scan of its bytes. */
const MAX_LINE_BYTES = 2 * 1024 * 1024;
const MAX_ERRORS = 100;
/** Maximum nesting of containers that are too large to parse at once, or that are truncated. */
const MAX_DEPTH = 200;

const BACKTICK = 0x60;
const CLOSERS: ReadonlySet<number> = new Set([CLOSE_BRACE, CLOSE_BRACKET]);
/** Bytes after which a value must follow. */
const OPENERS: ReadonlySet<number> = new Set([OPEN_BRACE, OPEN_BRACKET, COMMA, COLON]);

/** An array or object whose end has not been parsed yet. */
interface Container {
  readonly value: unknown[] | { [key: string]: unknown };
  /** Key of the member whose value comes next. */
  key?: string | undefined;
  /** Key of this container in its parent. */
  readonly name: string | undefined;
}

/**
 * Converts a value as soon as it is parsed, so that the file is not held in memory twice. Called for each top-level
 * value, and for each item of a large array with the key of that array.
 */
export type JsonReviver = (item: unknown, list: string | undefined) => unknown;

export function createJsonStream(revive: JsonReviver = (item) => item): JsonStream {
  const input = new JsonBuffer();
  const values: unknown[] = [];
  const lines: number[] = [];
  const errors: JsonError[] = [];
  const stack: Container[] = [];
  const truncated = new Set<unknown>();
  let moreErrors = 0;
  let done = false;
  let isAbandoned = false;
  /** True once the input is known to have one value per line. */
  let lineDelimited = false;

  return {
    values,
    lines,
    errors,
    get moreErrors() {
      return moreErrors;
    },
    truncated,
    get fraction() {
      return input.fraction;
    },
    feed: (chunk) => input.push(chunk),
    finish() {
      input.finished = true;
    },
    step,
  };

  function step(): boolean {
    if (done) return true;
    input.refill();
    const stop = input.pos + STEP_BYTES;
    while (input.pos < stop) {
      if (advance()) continue;
      if (input.finished) close();
      return true;
    }
    return false;
  }

  /** Ends parsing. Open containers and leftover bytes mean that the file is truncated. */
  function close(): void {
    done = true;
    for (const { value } of stack) truncated.add(value);
    if (input.pos < input.bytes.length && truncated.size === 0) truncated.add(undefined);
    stack.length = 0;
  }

  /** Consumes the next value or a part of it. Returns false if more input is needed. */
  function advance(): boolean {
    input.skipSeparators();
    const byte = input.bytes[input.pos];
    if (byte === undefined) return false;
    const inner = stack.at(-1);
    if (inner === undefined) return readTopLevel(byte);
    if (stack.length > MAX_DEPTH) return abandon();
    if (byte === CLOSE_BRACE || byte === CLOSE_BRACKET) {
      input.pos++;
      stack.pop();
      return true;
    }
    if (Array.isArray(inner.value)) return readItems(inner.value, inner.name);
    return inner.key === undefined ? readKey(inner) : readMember(inner);
  }

  /** Discards the rest of the input. Each level of nesting scans ahead, so unlimited depth would take quadratic time. */
  function abandon(): boolean {
    if (!isAbandoned) reportError(`this value has more than ${MAX_DEPTH} levels of nesting`);
    isAbandoned = true;
    input.pos = input.bytes.length;
    input.resetScan();
    return false;
  }

  function readTopLevel(byte: number): boolean {
    if (!input.isScanning) {
      const { bytes, pos, finished } = input;
      const feed = bytes.indexOf(LINE_FEED, pos);
      if (feed < 0 && !finished && bytes.length - pos < MAX_LINE_BYTES) return false;
      if (readLine(byte, feed < 0 ? bytes.length : feed)) return true;
    }
    return readValue((value, isComplete) => addValue(isComplete ? revive(value, undefined) : value));
  }

  function addValue(value: unknown): void {
    values.push(value);
    lines.push(input.currentLine());
  }

  /** Consumes the line up to `end` as one top-level value. Returns false if the value may span several lines. */
  function readLine(first: number, end: number): boolean {
    const { bytes, pos } = input;
    if (end - pos > MAX_LINE_BYTES) return false;
    const last = input.lastNonSpace(end);
    // After an opener, an object on the next line is a nested value, not the next record.
    const recordFollows = bytes[end + 1] === OPEN_BRACE && first === OPEN_BRACE && !OPENERS.has(bytes[last]!);
    // A long line is never skipped as a whole, because it may have many valid items.
    const isShort = end - pos <= MAX_PARSE_BYTES;
    const isLine = isShort && (lineDelimited || recordFollows || (first !== OPEN_BRACE && first !== OPEN_BRACKET));
    const hasComma = bytes[last] === COMMA;
    if (!isLine && !CLOSERS.has(bytes[hasComma ? last - 1 : last]!)) return false;
    const value = input.parse(pos, hasComma ? last : last + 1);
    if (value !== undefined) {
      addValue(revive(value, undefined));
      lineDelimited ||= isLine && recordFollows;
    } else if (!isLine) return false;
    else if (input.finished && end === bytes.length && first === OPEN_BRACE) truncated.add(undefined);
    // A Markdown code fence around the data is not an error.
    else if (first !== BACKTICK) reportError('this line is not JSON');
    input.skipLine(end);
    return true;
  }

  function readKey(container: Container): boolean {
    const end = input.endOfValue();
    if (end < 0) return false;
    const key = input.parse(input.pos, end);
    input.skipSeparators(end);
    container.key = typeof key === 'string' ? key : '';
    return true;
  }

  function readMember(container: Container): boolean {
    const object = container.value as { [key: string]: unknown };
    const key = container.key!;
    return readValue((value) => {
      container.key = undefined;
      if (key !== '__proto__') object[key] = value;
    });
  }

  /** Parses a batch of complete array items with a single call of `JSON.parse`. */
  function readItems(array: unknown[], name: string | undefined): boolean {
    const { bytes, pos: from } = input;
    let to = -1;
    while (input.pos < bytes.length && input.pos - from < MAX_PARSE_BYTES && bytes[input.pos] !== CLOSE_BRACKET) {
      const end = input.endOfValue();
      if (end < 0) break;
      to = end;
      input.skipSeparators(end);
    }
    if (to < 0) return readValue((item, isComplete) => void array.push(isComplete ? revive(item, name) : item));
    const batch = input.parse(from, to, true);
    if (Array.isArray(batch)) for (const item of batch as readonly unknown[]) array.push(revive(item, name));
    else readItemsSeparately(array, name, from, to);
    return true;
  }

  /** Parses an invalid batch item by item, and skips the invalid items. */
  function readItemsSeparately(array: unknown[], name: string | undefined, from: number, to: number): void {
    const next = input.pos;
    input.pos = from;
    input.resetScan();
    while (input.pos < to) {
      const end = input.endOfValue();
      if (end < 0) break;
      const item = input.parse(input.pos, end);
      if (item === undefined) reportError('this item is not JSON');
      else array.push(revive(item, name));
      input.skipSeparators(end);
    }
    input.pos = Math.max(input.pos, next);
  }

  /** Parses the next value if it is small, and descends into it otherwise. */
  function readValue(store: (value: unknown, isComplete: boolean) => void): boolean {
    const byte = input.bytes[input.pos]!;
    const end = input.endOfValue();
    if (end >= 0) {
      const value = input.parse(input.pos, end);
      if (value === undefined) reportError('this is not JSON');
      store(value ?? null, true);
      input.pos = end;
      return true;
    }
    if (byte !== OPEN_BRACE && byte !== OPEN_BRACKET) return false;
    if (!input.finished && input.bytes.length - input.pos < MAX_PARSE_BYTES) return false;
    const container: Container = { value: byte === OPEN_BRACE ? {} : [], name: stack.at(-1)?.key };
    store(container.value, false);
    stack.push(container);
    input.resetScan();
    input.pos++;
    return true;
  }

  function reportError(message: string): void {
    const line = input.currentLine();
    if (errors.length < MAX_ERRORS) errors.push({ line, message });
    else moreErrors++;
  }
}
