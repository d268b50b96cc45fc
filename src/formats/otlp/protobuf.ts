/**
 * Parses OTLP protobuf, as programs send it and the Collector's file exporter writes it. The field numbers are those of
 * `trace.proto`.
 */
import { PbfReader } from 'pbf';
import { decodeUtf8 } from '../../base/files/utf8';
import type { Plain } from '../../trace/trace';
import { NO_LINKS, NO_NOTES } from '../../spans/span';
import type { Link, Log, MutableSpan, Origin, Process, Span } from '../../spans/span';
import { KINDS, STATUS_ERROR, STATUS_OK, processOf } from './json';
import { logOf } from './log';
import type { LogRecord } from './log';

type Attributes = { [name: string]: Plain };

/**
 * Yields the spans of an `ExportTraceServiceRequest` or `TracesData`, which may be wrapped in another message, as in
 * Tempo's responses. Lazy, so that a large request can be read in slices. Throws on invalid protobuf.
 */
export function* spansInProtobuf(bytes: Uint8Array, origin: Origin, isInner = false): Generator<Span> {
  const pbf = new PbfReader(bytes);
  for (const end of embeddedMessages(pbf, bytes.length, [1], 'yield-and-throw')) {
    const { pos } = pbf;
    let scopes = 0;
    yield* recordsIn(
      pbf,
      end,
      (process, messageEnd, scope) => readSpan(pbf, messageEnd, process, origin, scope),
      () => void scopes++,
    );
    // A message without scopes may be a wrapper around the whole trace.
    if (scopes > 0 || isInner || bytes[pos] !== 0x0a) continue;
    try {
      yield* spansInProtobuf(bytes.subarray(pos, end), origin, true);
    } catch (error) {
      // A decode error means that the message is a resource without spans, not a wrapper.
      if (!isDecodeError(error)) throw error;
    }
  }
}

/**
 * Returns whether invalid protobuf caused an exception. A read past the end and excessive nesting throw a `RangeError`.
 * `pbf` has no error class, so its two errors are recognized by their messages.
 */
export function isDecodeError(error: unknown): boolean {
  if (error instanceof RangeError) return true;
  return error instanceof Error && /^(?:Unimplemented type|Expected varint)/.test(error.message);
}

/** Returns Tempo's message if its response holds only part of the trace. */
export function partialTraceMessage(response: Uint8Array): string | undefined {
  const status = new PbfReader(response).readFields(
    (field, result: { isPartial: boolean; message: string }, pbf) => {
      if (field === 3 && pbf.type === 0) result.isPartial = pbf.readVarint() === 1;
      else if (field === 4 && pbf.type === 2) result.message = pbf.readString();
    },
    { isPartial: false, message: '' },
  );
  return status.isPartial ? status.message : undefined;
}

/** Yields the records of an `ExportLogsServiceRequest`. The field numbers are those of `logs.proto`. */
export function* logsInProtobuf(bytes: Uint8Array, origin: Origin): Generator<Log> {
  const pbf = new PbfReader(bytes);
  for (const end of embeddedMessages(pbf, bytes.length, [1]))
    yield* recordsIn(pbf, end, (process, messageEnd) => readLog(pbf, messageEnd, process, origin));
}

/** Yields the records in the scopes of one resource. Spans and logs are nested the same way. */
function* recordsIn<T>(
  pbf: PbfReader,
  end: number,
  read: (process: Process, end: number, scope: string | undefined) => T,
  onScope?: () => void,
): Generator<T> {
  const { pos } = pbf;
  const attributes: Attributes = {};
  for (const messageEnd of embeddedMessages(pbf, end, [1], 'stop'))
    pbf.readFields((field) => void (field === 1 && readAttribute(pbf, attributes)), undefined, messageEnd);
  const process = processOf(attributes);
  pbf.pos = pos;
  for (const scopeEnd of embeddedMessages(pbf, end, SCOPE_FIELDS, 'yield-and-throw')) {
    onScope?.();
    const scope = scopeNameOf(pbf, scopeEnd);
    for (const messageEnd of embeddedMessages(pbf, scopeEnd, [2])) yield read(process, messageEnd, scope);
  }
}

/** Reads the name of the scope in a list of records, and keeps the position. */
function scopeNameOf(pbf: PbfReader, end: number): string | undefined {
  const { pos } = pbf;
  const [scopeEnd] = embeddedMessages(pbf, end, [1], 'stop');
  const [nameEnd] = scopeEnd === undefined ? [] : embeddedMessages(pbf, scopeEnd, [1], 'stop');
  const name = nameEnd === undefined ? undefined : decodeUtf8(pbf.buf.subarray(pbf.pos, nameEnd));
  pbf.pos = pos;
  return name;
}

/** Field numbers of a resource's scopes: the current one and the deprecated one. */
const SCOPE_FIELDS = [2, 1000];

/** Handling of a truncated message: throw, stop silently, or yield the available part and then throw. */
type OnTruncated = 'throw' | 'stop' | 'yield-and-throw';

/** Positions the reader at each embedded message in the given fields and yields its end offset. */
function* embeddedMessages(
  pbf: PbfReader,
  end: number,
  fields: readonly number[],
  onTruncated: OnTruncated = 'throw',
): Generator<number> {
  while (pbf.pos < end) {
    const tag = pbf.readVarint();
    if ((tag & 7) !== 2) {
      pbf.skip(tag);
      continue;
    }
    const messageEnd = pbf.readVarint() + pbf.pos;
    if (messageEnd > end) {
      if (onTruncated === 'stop') return;
      if (onTruncated === 'yield-and-throw' && fields.includes(tag >> 3)) yield end;
      throw new RangeError('A message is longer than the message that contains it.');
    }
    if (fields.includes(tag >> 3)) yield messageEnd;
    pbf.pos = messageEnd;
  }
}

/** Splits the output of the Collector's file exporter, which prefixes each message with a 4-byte big-endian length. */
export function* splitFramedMessages(bytes: Uint8Array): Generator<Uint8Array> {
  if (!isFramed(bytes)) {
    yield bytes;
    return;
  }
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  for (let at = 0; at + 4 <= bytes.length;) {
    const length = view.getUint32(at);
    yield bytes.subarray(at + 4, at + 4 + length);
    at += 4 + length;
  }
}

/** A frame that is cut between two of its resources still decodes, so only its length shows the cut. */
export function endsInsideFrame(bytes: Uint8Array): boolean {
  if (!isFramed(bytes)) return false;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  let at = 0;
  while (at + 4 <= bytes.length) at += 4 + view.getUint32(at);
  return at !== bytes.length;
}

/** Returns whether the head of a file holds spans. Metrics and logs start with the same structure. */
export function looksLikeProtobuf(head: Uint8Array): boolean {
  const at = isFramed(head) ? 4 : 0;
  return [
    [1, 2, 2],
    [1, 1, 2, 2],
  ].some((path) => {
    let [from, to] = [at, head.length];
    for (const field of path) {
      const range = findField(head, from, to, field);
      if (range === undefined) return false;
      [from, to] = range;
    }
    // The ids of a span: 16 bytes in field 1, 8 bytes in field 2.
    return head[from] === 0x0a && head[from + 1] === 16 && head[from + 18] === 0x12 && head[from + 19] === 8;
  });
}

function isFramed(bytes: Uint8Array): boolean {
  return bytes[0] !== 0x0a && bytes[4] === 0x0a && bytes.length > 8;
}

/** Returns the range of the first length-delimited field with this number, clamped to `to`. */
function findField(bytes: Uint8Array, from: number, to: number, field: number): readonly [number, number] | undefined {
  const pbf = new PbfReader(bytes.subarray(0, to));
  pbf.pos = from;
  try {
    while (pbf.pos < to) {
      const tag = pbf.readVarint();
      if ((tag & 7) === 2) {
        const length = pbf.readVarint();
        if (tag >> 3 === field) return [pbf.pos, Math.min(to, pbf.pos + length)];
        pbf.pos += length;
      } else pbf.skip(tag);
    }
  } catch {
    // Not protobuf.
  }
  return undefined;
}

function readSpan(pbf: PbfReader, end: number, process: Process, origin: Origin, scope: string | undefined): Span {
  const attributes: Attributes = {};
  const links: Link[] = [];
  const notes: { at: number | undefined; text: string; fields: Attributes }[] = [];
  const span: MutableSpan = {
    trace: '',
    id: '',
    kind: 'internal',
    name: '',
    origin,
    process,
    scope,
    attributes,
    links: NO_LINKS,
    notes: NO_NOTES,
    failed: false,
    isOk: false,
  };
  pbf.readFields(
    (tag, into) => {
      switch (tag) {
        case 1:
          into.trace = idOf(pbf) ?? '';
          return;
        case 2:
          into.id = idOf(pbf) ?? '';
          return;
        case 4:
          into.parent = idOf(pbf);
          return;
        case 5:
          into.name = pbf.readString();
          return;
        case 6:
          into.kind = KINDS[pbf.readVarint()] ?? 'internal';
          return;
        case 7:
          into.start = timeOf(pbf, origin);
          return;
        case 8:
          into.end = timeOf(pbf, origin);
          return;
        case 9:
          return readAttribute(pbf, attributes);
        case 11:
          return void notes.push(
            pbf.readMessage(
              (field, note: { at: number | undefined; text: string; fields: Attributes }) => {
                if (field === 1) note.at = timeOf(pbf, origin);
                else if (field === 2) note.text = pbf.readString();
                else if (field === 3) readAttribute(pbf, note.fields);
              },
              { at: undefined, text: 'event', fields: {} },
            ),
          );
        case 13:
          return void links.push(
            pbf.readMessage(
              (field, link: { trace: string; id: string; attributes?: Attributes }) => {
                if (field === 1) link.trace = idOf(pbf) ?? '';
                else if (field === 2) link.id = idOf(pbf) ?? '';
                else if (field === 4) readAttribute(pbf, (link.attributes ??= {}));
              },
              { trace: '', id: '' },
            ),
          );
        case 15:
          return void pbf.readMessage((field, target) => {
            if (field === 2) target.message = pbf.readString();
            else if (field === 3) {
              const code = pbf.readVarint();
              target.failed = code === STATUS_ERROR;
              target.isOk = code === STATUS_OK;
              if (code > STATUS_ERROR) target.unknownStatus = String(code);
            }
          }, into);
      }
    },
    span,
    end,
  );
  if (links.length > 0) span.links = links;
  if (notes.length > 0) span.notes = notes;
  return span;
}

function readLog(pbf: PbfReader, end: number, process: Process, origin: Origin): Log {
  const attributes: Attributes = {};
  const record: { -readonly [K in keyof LogRecord]: LogRecord[K] } = { process, attributes };
  pbf.readFields(
    (tag, into) => {
      switch (tag) {
        case 1:
          into.at = timeOf(pbf, origin);
          return;
        case 2:
          into.severity = pbf.readVarint();
          return;
        case 3:
          into.level = pbf.readString();
          return;
        case 5:
          into.body = readValue(pbf);
          return;
        case 6:
          return readAttribute(pbf, attributes);
        case 9:
          into.trace = idOf(pbf);
          return;
        case 10:
          into.span = idOf(pbf);
          return;
        case 11:
          into.observedAt = timeOf(pbf, origin);
          return;
        case 12:
          into.event = pbf.readString();
          return;
      }
    },
    record,
    end,
  );
  return logOf(record);
}

const HEX = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

function idOf(pbf: PbfReader): string | undefined {
  let id = '';
  let isZero = true;
  for (const byte of pbf.readBytes()) {
    id += HEX[byte]!;
    isZero &&= byte === 0;
  }
  return isZero ? undefined : id;
}

/** Reads a 64-bit nanosecond time as two halves, because a double cannot hold all its digits. */
function timeOf(pbf: PbfReader, origin: Origin): number | undefined {
  const low = pbf.readFixed32();
  const high = pbf.readFixed32();
  if (low === 0 && high === 0) return undefined;
  if (high !== lastHigh) {
    const ns = BigInt(high) << 32n;
    lastHigh = high;
    highSeconds = Number(ns / 1_000_000_000n);
    highNs = Number(ns % 1_000_000_000n);
  }
  const ns = highNs + low;
  const carry = Math.floor(ns / 1e9);
  return origin.at(highSeconds + carry, ns - carry * 1e9);
}
/** Cache for the high half of the last time. It changes only every 2^32 ns, about 4.3 s. */
let lastHigh = 0;
let highSeconds = 0;
let highNs = 0;

function readAttribute(pbf: PbfReader, into: Attributes): void {
  let key = '';
  let value: Plain = null;
  pbf.readMessage((tag) => {
    if (tag === 1) key = pbf.readString();
    else if (tag === 2) value = readValue(pbf);
  }, undefined);
  if (key !== '__proto__') into[key] = value;
}

function readValue(pbf: PbfReader): Plain {
  let value: Plain = null;
  pbf.readMessage((tag) => {
    switch (tag) {
      case 1:
        value = pbf.readString();
        return;
      case 2:
        value = pbf.readBoolean();
        return;
      case 3:
        value = readInt64(pbf);
        return;
      case 4:
        value = pbf.readDouble();
        return;
      case 5:
        value = pbf.readMessage((field, list: Plain[]) => {
          if (field === 1) list.push(readValue(pbf));
        }, []);
        return;
      case 6:
        value = pbf.readMessage((field, object: Attributes) => {
          if (field === 1) readAttribute(pbf, object);
        }, {});
        return;
      case 7:
        value = `${pbf.readBytes().length} bytes`;
        return;
    }
  }, undefined);
  return value;
}

/** Reads an int64. A value beyond 2^53 is returned as a string, so that no digit is lost. */
function readInt64(pbf: PbfReader): Plain {
  const { pos } = pbf;
  const value = pbf.readVarint(true);
  if (Number.isSafeInteger(value)) return value;
  let bits = 0n;
  for (let at = pos, shift = 0n; at < pbf.pos; at++, shift += 7n) bits |= BigInt(pbf.buf[at]! & 0x7f) << shift;
  return String(BigInt.asIntN(64, bits));
}

/** The tag of field 1 with a length. A request starts with it three times: resource spans, resource and attribute. */
const FIRST_FIELD_TAG = 0x0a;

/** Whether a file, with or without a length before its first message, ends inside its first resource spans. */
export function endsInFirstResource(bytes: Uint8Array): boolean {
  const reader = new PbfReader(bytes.subarray(bytes[0] === 0 ? 4 : 0));
  const enterField = (): number | undefined =>
    reader.buf[reader.pos++] === FIRST_FIELD_TAG ? reader.readVarint() : undefined;
  try {
    const length = enterField();
    return (
      length !== undefined &&
      reader.pos + length > reader.length &&
      enterField() !== undefined &&
      enterField() !== undefined
    );
  } catch (error) {
    if (!isDecodeError(error)) throw error;
    return false;
  }
}
