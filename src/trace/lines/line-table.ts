/** The lines of a story or a log, in the order of the file. The table has only their hashes, and no text. */
import { hashText } from './hashes';

export interface LineContent {
  /** What a rewording keeps: the kind of the line, and the IDs of its participants. */
  readonly shape: readonly string[];
  readonly text: string;
  /** The time as it was logged, before any correction. A number is in microseconds. */
  readonly time?: number | string | undefined;
}

export interface LineTable {
  readonly shapes: Int32Array;
  /** The hashes of shape and text. Lines with equal keys are *twins*. */
  readonly keys: Int32Array;
  /** The keys that the lines had in a code page such as Windows-1251, whose letters are read as U+FFFD. */
  readonly undecodedKeys: Int32Array;
  /** 0 for a line without a time. */
  readonly times: Int32Array;
  /** In a story, the line of the reply to each request. -1 for any other line. */
  readonly replies?: Int32Array;
  /** Set if no arrow is dashed, so that only the order of the arrows suggests the replies. */
  readonly areRepliesGuessed?: boolean;
}

/** A reader infers the date of some logs from their other lines, so only the time of day is hashed. */
const DAY_US = 86_400_000_000;
const NON_ASCII = /[\u0080-\uFFFF]/g;

export function createLineTable(count: number): LineTable {
  const column = (): Int32Array => new Int32Array(count);
  return { shapes: column(), keys: column(), undecodedKeys: column(), times: column() };
}

export function setLine(table: LineTable, line: number, { shape, text, time }: LineContent): void {
  const { shapes, keys, undecodedKeys, times } = table;
  shapes[line] = shape.reduce((hash, part) => hashText(part, hash), hashText(''));
  keys[line] = hashText(text, shapes[line]);
  const undecoded = text.replace(NON_ASCII, '\uFFFD');
  undecodedKeys[line] = undecoded === text ? keys[line] : hashText(undecoded, shapes[line]);
  if (time !== undefined) times[line] = hashText(typeof time === 'number' ? String(time % DAY_US) : time) | 1;
}

export function lineTableOf<Line>(lines: readonly Line[], contentOf: (line: Line) => LineContent): LineTable {
  const table = createLineTable(lines.length);
  lines.forEach((line, index) => setLine(table, index, contentOf(line)));
  return table;
}
