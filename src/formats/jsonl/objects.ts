/**
 * Splits the input into JSON objects, whatever their layout: one per line as the format specifies, spread over several
 * lines, comma-separated, in an array, or many on one line. For a line with exactly one object, only the first and last
 * bytes are inspected.
 */
import { textOf } from '../io/line-source';
import type { Line, LineSource } from '../io/line-source';
import { decodeUtf8 } from '../../base/files/utf8';

export interface ObjectLine extends Line {
  /** Number of lines that were joined, if the object was assembled. */
  readonly lines?: number;
  /** True if the file ends inside the object. */
  readonly truncated?: true;
}

export interface ObjectSource {
  /** Like `LineSource.next`. Text that is not an object is returned line by line. */
  next(): ObjectLine | 'too long' | undefined;
  /** Pushes back a line whose object continues on the next line. Returns false if the object is complete. */
  pushBack(line: ObjectLine): boolean;
}

const QUOTE = 0x22;
const COMMA = 0x2c;
const BACKSLASH = 0x5c;
const OPEN_BRACKET = 0x5b;
const CLOSE_BRACKET = 0x5d;
const OPEN_BRACE = 0x7b;
const CLOSE_BRACE = 0x7d;
const LINE_FEED = 0x0a;

/** An object whose closing brace has not been read yet. */
interface PartialObject {
  readonly first: ObjectLine;
  readonly parts: Uint8Array[];
  bytes: number;
  depth: number;
}

export function createObjectSource(lines: LineSource, maxBytes: number): ObjectSource {
  /** Queue of the objects split from one line. */
  let queue: ObjectLine[] = [];
  let next = 0;
  let open: PartialObject | undefined;

  return {
    next: nextObject,
    pushBack(line) {
      if (line.lines !== undefined || line.truncated || open !== undefined || line.source[line.start] !== OPEN_BRACE)
        return false;
      const { end, depth } = objectEnd(line.source, line.start, line.end, 0);
      if (end >= 0) return false;
      open = startObject(line, depth);
      return true;
    },
  };

  function nextObject(): ObjectLine | 'too long' | undefined {
    for (;;) {
      if (next < queue.length) return queue[next++];
      const line = lines.next();
      if (line === undefined)
        return open !== undefined && lines.finished ? { ...finish(open), truncated: true } : undefined;
      if (line === 'too long') {
        open = undefined;
        return line;
      }
      const start = skip(line.source, line.start, line.end, isBlank);
      if (open !== undefined) {
        const startsNewObject = line.source[start] === OPEN_BRACE && start - line.start <= indentOf(open.first);
        if (!startsNewObject) {
          const complete = appendLine(open, line);
          if (complete === undefined) continue;
          return complete;
        }
        queue = [finish(open)];
        next = 0;
        split(line, start);
        continue;
      }
      if (needsNoSplit(line, start)) return line;
      queue = [];
      next = 0;
      split(line, start);
    }
  }

  /** Queues the objects of a line. */
  function split(line: Line, from: number): void {
    const { source, end } = line;
    if (needsNoSplit(line, from)) return void queue.push(line);
    const queuedBefore = queue.length;
    let at = skip(source, from, end, isSeparator);
    let column = line.column;
    let counted = line.start;
    while (at < end) {
      if (source[at] !== OPEN_BRACE) {
        // The line holds something other than objects, so return it unchanged.
        queue.length = queuedBefore;
        queue.push(line);
        return;
      }
      const object = objectEnd(source, at, end, 0);
      column += decodeUtf8(source.subarray(counted, at)).length;
      counted = at;
      if (object.end < 0) {
        open = startObject({ ...line, start: at, column, offset: line.offset + at - line.start }, object.depth);
        return;
      }
      const rest = skip(source, object.end, end, isSeparator);
      const alone = queue.length === queuedBefore && rest === end;
      const bytes = alone ? source : source.slice(at, object.end);
      queue.push(
        alone
          ? { ...line, start: at, end: object.end, column, offset: line.offset + at - line.start }
          : { ...line, source: bytes, start: 0, end: bytes.length, column, chunk: lines.retain(bytes), offset: 0 },
      );
      at = rest;
    }
  }

  function startObject(line: ObjectLine, depth: number): PartialObject {
    const part = line.source.subarray(line.start, line.end);
    return { first: line, parts: [part], bytes: part.length, depth };
  }

  function appendLine(partial: PartialObject, line: Line): ObjectLine | 'too long' | undefined {
    const object = objectEnd(line.source, line.start, line.end, partial.depth);
    const end = object.end < 0 ? line.end : object.end;
    partial.parts.push(line.source.subarray(line.start, end));
    partial.bytes += end - line.start + 1;
    partial.depth = object.depth;
    if (partial.bytes > maxBytes) {
      open = undefined;
      return 'too long';
    }
    if (object.end < 0) return undefined;
    const complete = finish(partial);
    const rest = skip(line.source, object.end, line.end, isSeparator);
    if (rest < line.end) {
      queue = [];
      next = 0;
      split(
        {
          ...line,
          start: rest,
          offset: line.offset + rest - line.start,
          column: decodeUtf8(line.source.subarray(line.start, rest)).length,
        },
        rest,
      );
    }
    return complete;
  }

  function finish({ first, parts, bytes }: PartialObject): ObjectLine {
    open = undefined;
    if (parts.length === 1) return { ...first, lines: 1 };
    const source = new Uint8Array(bytes);
    let at = 0;
    for (const part of parts) {
      if (at > 0) source[at++] = LINE_FEED;
      source.set(part, at);
      at += part.length;
    }
    return { ...first, source, start: 0, end: bytes, chunk: lines.retain(source), offset: 0, lines: parts.length };
  }
}

/** Converts an offset in an object to a 1-based line and column. */
export function locationInObject(line: ObjectLine, offset: number): { readonly line: number; readonly column: number } {
  if ((line.lines ?? 1) === 1) return { line: line.number, column: line.column + offset + 1 };
  const before = textOf(line).slice(0, offset).split('\n');
  return {
    line: line.number + before.length - 1,
    column: (before.length === 1 ? line.column : 0) + before.at(-1)!.length + 1,
  };
}

/** Returns true if the line needs no splitting: it starts and ends with braces, or is not part of an object. */
function needsNoSplit({ source, end }: Line, start: number): boolean {
  const first = source[start];
  if (start >= end || (first !== OPEN_BRACE && first !== OPEN_BRACKET && first !== CLOSE_BRACKET && first !== COMMA))
    return true;
  let last = end - 1;
  while (isBlank(source[last]!)) last--;
  return first === OPEN_BRACE && source[last] === CLOSE_BRACE;
}

/** Scans from nesting level `depth`. `end` is the offset after the object, or -1 if the line ends first. */
function objectEnd(
  bytes: Uint8Array,
  from: number,
  to: number,
  depth: number,
): { readonly end: number; readonly depth: number } {
  // A JSON string cannot span lines.
  let inString = false;
  for (let at = from; at < to; at++) {
    const byte = bytes[at]!;
    if (inString) {
      if (byte === BACKSLASH) at++;
      else if (byte === QUOTE) inString = false;
    } else if (byte === QUOTE) inString = true;
    else if (byte === OPEN_BRACE || byte === OPEN_BRACKET) depth++;
    else if ((byte === CLOSE_BRACE || byte === CLOSE_BRACKET) && --depth <= 0) return { end: at + 1, depth: 0 };
  }
  return { end: -1, depth };
}

function indentOf({ column, source, start }: ObjectLine): number {
  return column + skip(source, start, source.length, isBlank) - start;
}

function skip(bytes: Uint8Array, from: number, to: number, matches: (byte: number) => boolean): number {
  let at = from;
  while (at < to && matches(bytes[at]!)) at++;
  return at;
}

function isBlank(byte: number): boolean {
  return byte === 0x20 || byte === 0x09 || byte === 0x0d;
}

/** Returns true for the bytes allowed between the objects of an array. */
function isSeparator(byte: number): boolean {
  return isBlank(byte) || byte === COMMA || byte === OPEN_BRACKET || byte === CLOSE_BRACKET;
}
