/** The part of BSON (bsonspec.org) that the commands of the MongoDB experiments need. */

type Value = string | number | boolean | undefined | readonly Value[] | Document;
export interface Document {
  readonly [name: string]: Value;
}

const [DOUBLE, STRING, DOCUMENT, ARRAY, BINARY, BOOLEAN, INT32] = [0x01, 0x02, 0x03, 0x04, 0x05, 0x08, 0x10];

/** The sizes of the types with a fixed size. ObjectId, date, null, timestamp and int64 are skipped. */
const FIXED_SIZES: { readonly [type: number]: number } = {
  [DOUBLE]: 8,
  0x07: 12,
  [BOOLEAN]: 1,
  0x09: 8,
  0x0a: 0,
  [INT32]: 4,
  0x11: 8,
  0x12: 8,
};

export function int32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32LE(value);
  return bytes;
}

export function encode(document: Document | readonly Value[]): Buffer {
  const elements = Object.entries(document).flatMap(([name, value]) => {
    const [type, bytes] = encodeValue(value);
    return [Buffer.of(type), Buffer.from(`${name}\0`), bytes];
  });
  const body = Buffer.concat([...elements, Buffer.of(0)]);
  return Buffer.concat([int32(body.length + 4), body]);
}

function encodeValue(value: Value): [type: number, bytes: Buffer] {
  if (typeof value === 'number') return [INT32, int32(value)];
  if (typeof value === 'boolean') return [BOOLEAN, Buffer.of(Number(value))];
  if (typeof value === 'object') return [Array.isArray(value) ? ARRAY : DOCUMENT, encode(value)];
  const text = Buffer.from(`${value}\0`);
  return [STRING, Buffer.concat([int32(text.length), text])];
}

export function decode(bytes: Buffer): Document {
  const document: { [name: string]: Value } = {};
  for (let at = 4; bytes[at] !== 0;) {
    const nameEnd = bytes.indexOf(0, at + 1);
    const [value, size] = decodeValue(bytes[at]!, bytes.subarray(nameEnd + 1));
    document[bytes.toString('utf8', at + 1, nameEnd)] = value;
    at = nameEnd + 1 + size;
  }
  return document;
}

function decodeValue(type: number, bytes: Buffer): [value: Value, size: number] {
  if (type === STRING) return [bytes.toString('utf8', 4, 3 + bytes.readInt32LE()), 4 + bytes.readInt32LE()];
  if (type === DOCUMENT) return [decode(bytes), bytes.readInt32LE()];
  if (type === ARRAY) return [Object.values(decode(bytes)), bytes.readInt32LE()];
  if (type === BINARY) return [undefined, 5 + bytes.readInt32LE()];
  const size = FIXED_SIZES[type];
  if (size === undefined) throw new Error(`The BSON type ${type} is not supported`);
  if (type === DOUBLE) return [bytes.readDoubleLE(), size];
  if (type === INT32) return [bytes.readInt32LE(), size];
  return [type === BOOLEAN ? bytes[0] === 1 : undefined, size];
}
