/** A line table with the shortened hashes that an identity stores. */
import { extended, shortened, valueCount } from './hashes';
import { DIGITS } from './line-id';
import type { Passage } from './line-id';
import type { LineTable } from './line-table';

export interface Lines {
  readonly table: LineTable;
  readonly count: number;
  readonly keys: Uint32Array;
  /** The form in which a passage stores its neighbours. */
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
const prepared = new WeakMap<LineTable, Lines>();
const undecoded = new WeakMap<LineTable, Lines>();

export function shortLinesOf(table: LineTable): Lines {
  if (!prepared.has(table)) prepared.set(table, prepare(table));
  return prepared.get(table)!;
}

/** Returns the lines as they were read before the file was converted from a code page to UTF-8. */
export function undecodedLinesOf(table: LineTable): Lines {
  if (!undecoded.has(table)) undecoded.set(table, prepare({ ...table, keys: table.undecodedKeys }));
  return undecoded.get(table)!;
}

function prepare(table: LineTable): Lines {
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
    shortKeys: column((line) => shortened(keys[line]!, short)),
    shapes: column((line) => shortened(shapes[line]!, short)),
    allShapes: hashOfShapes(shapes),
    times: column((line) => times[line]! && shortened(times[line]!, long)),
    firstTime: shortened(times[0] ?? 0, short),
    timedKeys: column((line) => shortened(extended(keys[line]!, times[line]!), long)),
    prefixes,
  };
}

export function hashOfShapes(shapes: Int32Array): number {
  return shortened(shapes.reduce(extended, 0), short);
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
  const isNeighbour = new Uint8Array(valueCount(short));
  for (const neighbour of [...before, ...after]) isNeighbour[neighbour] = 1;
  const outline: number[] = [];
  for (let line = 0; line < keys.length; line++)
    if (keys[line] === key || isNeighbour[shortKeys[line]!]) outline.push(line);
  return outline;
}

/** Removes each short key of a passage that different lines have. Returns undefined if there is no such key. */
export function withoutCollisions(lines: Lines, { before, after }: Passage): Lines | undefined {
  const { keys, shortKeys } = lines;
  const colliding = [...before, ...after].filter((neighbour) =>
    indicesOf(shortKeys, neighbour).some((line, _, [first]) => keys[line] !== keys[first!]),
  );
  if (colliding.length === 0) return undefined;
  return { ...lines, shortKeys: shortKeys.map((key) => (colliding.includes(key) ? 0 : key)) };
}

export function hashOfOutline({ keys }: Lines, outline: readonly number[], omitted: number): number {
  const hash = outline.reduce((sum, line) => (line === omitted ? sum : extended(sum, keys[line]!)), 0);
  return shortened(hash, long);
}
