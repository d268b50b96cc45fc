/** A line table with the shortened hashes that an identity stores. */
import { extended, shortened } from './hashes';
import { DIGITS } from './line-id';
import type { Digits, Passage } from './line-id';
import type { LineTable } from './line-table';

export interface Lines {
  readonly table: LineTable;
  readonly count: number;
  readonly keys: Uint32Array;
  /** The form in which a passage stores its neighbours. With long hashes, these equal the `keys`. */
  readonly shortKeys: Uint32Array;
  readonly shapes: Uint32Array;
  readonly allShapes: number;
  /** 0 for a line without a time. */
  readonly times: Uint32Array;
  readonly firstTime: number;
  /** The hashes of each line with its time. */
  readonly timedKeys: Uint32Array;
  /** At index `n`, the hash of the first `n` lines. */
  readonly prefixes: Uint32Array;
}

const { long, short } = DIGITS;
const prepared = { [long]: new WeakMap<LineTable, Lines>(), [short]: new WeakMap<LineTable, Lines>() };
const undecoded = new WeakMap<LineTable, Lines>();
const LOW_BITS = 0xffff;

export function shortLinesOf(table: LineTable, digits: Digits): Lines {
  if (!prepared[digits].has(table)) prepared[digits].set(table, prepare(table, digits));
  return prepared[digits].get(table)!;
}

/** Returns the lines as they were read before the file was converted from a code page to UTF-8. */
export function undecodedLinesOf(table: LineTable): Lines {
  if (!undecoded.has(table)) undecoded.set(table, prepare({ ...table, keys: table.undecodedKeys }, long));
  return undecoded.get(table)!;
}

function prepare(table: LineTable, digits: Digits): Lines {
  const { keys, shapes, times } = table;
  const count = keys.length;
  const column = (hashAt: (line: number) => number): Uint32Array => new Uint32Array(count).map((_, k) => hashAt(k));
  const prefixes = new Uint32Array(count + 1);
  for (let line = 0, hash = 0; line < count; line++)
    prefixes[line + 1] = shortened((hash = extended(hash, keys[line]!)), long);
  return {
    table,
    count,
    keys: column((line) => shortened(keys[line]!, long)),
    shortKeys: column((line) => shortened(keys[line]!, digits)),
    shapes: column((line) => shortened(shapes[line]!, digits)),
    allShapes: hashOfShapes(shapes, digits),
    times: column((line) => times[line]! && shortened(times[line]!, long)),
    firstTime: shortened(times[0] ?? 0, digits),
    timedKeys: column((line) => shortened(extended(keys[line]!, times[line]!), long)),
    prefixes,
  };
}

export function hashOfShapes(shapes: Int32Array, digits: Digits): number {
  return shortened(shapes.reduce(extended, 0), digits);
}

/** Returns the indices of a value in a column. */
export function indicesOf(column: Uint32Array | Int32Array, value: number): number[] {
  const found: number[] = [];
  for (let at = column.indexOf(value); at >= 0; at = column.indexOf(value, at + 1)) found.push(at);
  return found;
}

export function hasTwin({ keys }: Lines, key: number): boolean {
  return keys.indexOf(key) !== keys.lastIndexOf(key);
}

/** Returns the lines that equal a line of the passage. */
export function outlineOf({ shortKeys, keys }: Lines, { key, before, after }: Passage): number[] {
  const neighbours = new Set([...before, ...after]);
  // A table of the low bits saves the lookup in the set for almost every line of a large log.
  const mayBeNeighbour = new Uint8Array(LOW_BITS + 1);
  for (const neighbour of neighbours) mayBeNeighbour[neighbour & LOW_BITS] = 1;
  const outline: number[] = [];
  for (let line = 0; line < keys.length; line++) {
    const shortKey = shortKeys[line]!;
    if (keys[line] === key || (mayBeNeighbour[shortKey & LOW_BITS] && neighbours.has(shortKey))) outline.push(line);
  }
  return outline;
}

export function hashOfOutline({ keys }: Lines, outline: readonly number[], omitted: number): number {
  const hash = outline.reduce((sum, line) => (line === omitted ? sum : extended(sum, keys[line]!)), 0);
  return shortened(hash, long);
}
