/**
 * The identity of a line, as a note stores it: numbers in base 36, separated by dots. It describes the file at the time
 * of writing. identify-line.ts computes it, and find-line.ts resolves it in a later version of the file.
 */

/** The hashes of a line and of its neighbours, in the order of the file. */
export interface Passage {
  readonly key: number;
  readonly shape: number;
  readonly before: readonly number[];
  readonly after: readonly number[];
}

export interface LineId extends Passage {
  /** The number of digits in the hashes of the neighbours, the shapes and the first time. */
  readonly digits: Digits;
  readonly position: number;
  /** The number of lines, and the hashes of all their keys and shapes. */
  readonly count: number;
  readonly allKeys: number;
  readonly allShapes: number;
  /** The *outline* of a file has only the lines that equal a line of the passage. Its hash omits the line itself. */
  readonly outlinePosition: number;
  readonly outline: number;
  /** The score that a twin needs, and that a rewording needs. The first is 0 if the line had no twin. */
  readonly twinBar: number;
  readonly rewordingBar: number;
  /** Selects one of several equal events of the line. */
  readonly offset: number;
  /** Present if the line's time tells it from its twins. */
  readonly times?: LoggedTimes | undefined;
  /** The hash of all lines up to this one. Absent in version 0 of the format. */
  readonly prefix?: number | undefined;
  /** The request and the reply around the line (exchange.ts). Absent in version 0 of the format. */
  readonly exchange?: Exchange | undefined;
}

export interface Exchange {
  /** The numbers of its lines before and after the identified line. */
  readonly before: number;
  readonly after: number;
  readonly hash: number;
}

export interface LoggedTimes {
  /** The hashes of the times of this line and of the first line. */
  readonly own: number;
  readonly first: number;
  /** The hash of the last line with its time. */
  readonly lastLine: number;
}

/**
 * The number of digits of a hash. A new identity has only long hashes, because a file of 250 different lines has an even
 * chance of two equal short ones. A stored identity can have short hashes.
 */
export const DIGITS = { long: 6, short: 3 } as const;
export type Digits = (typeof DIGITS)[keyof typeof DIGITS];

const { long, short } = DIGITS;
/**
 * The numbers, the hashes of the line and the file, the neighbours before and after it, and the times. Version 1 adds
 * the prefix and the exchange. The final digit is the version. It also keeps a link from ending with a dot.
 */
function formOf(digits: Digits): RegExp {
  const word = (length: number): string => `[\\da-z]{${length}}`;
  const neighbours = `((?:${word(digits)})*)`;
  const end = `(${word(2 * long + digits)})?(?:0|-(${word(long)})(${word(2 + long)})?1)`;
  const fields = [`(${word(3 * long + 2 * digits)})`, neighbours, neighbours, end];
  return new RegExp(`^((?:[\\da-z]{1,6}\\.){6})${fields.join('\\.')}$`);
}

const FORMS = { [long]: formOf(long), [short]: formOf(short) };

export function formatLineId(id: LineId & { readonly prefix: number }): string {
  const { times, exchange, digits } = id;
  const logged = times === undefined ? '' : joined([times.own, times.lastLine], long) + joined([times.first], digits);
  const around =
    exchange === undefined ? '' : joined([exchange.before, exchange.after], 1) + joined([exchange.hash], long);
  const numbers = [id.position, id.count, id.outlinePosition, id.twinBar, id.rewordingBar, id.offset];
  return [
    ...numbers.map((number) => number.toString(36)),
    joined([id.key, id.allKeys, id.outline], long) + joined([id.shape, id.allShapes], digits),
    joined(id.before, digits),
    joined(id.after, digits),
    `${logged}-${joined([id.prefix], long)}${around}1`,
  ].join('.');
}

/** Returns undefined for a damaged identity. */
export function parseLineId(text: string): LineId | undefined {
  const digits = FORMS[long].test(text) ? long : short;
  const [, numbers, hashes = '', before = '', after = '', times, prefix, exchange] = FORMS[digits].exec(text) ?? [];
  if (numbers === undefined) return undefined;
  const [position = 0, count = 0, outlinePosition = 0, twinBar = 0, rewordingBar = 0, offset = 0] = numbers
    .split('.')
    .map((word) => Number.parseInt(word, 36));
  const [key = 0, allKeys = 0, outline = 0] = split(hashes, long);
  const [shape = 0, allShapes = 0] = split(hashes.slice(3 * long), digits);
  const [own = 0, lastLine = 0, first = 0] = split(times ?? '', long);
  return {
    digits,
    position,
    count,
    outlinePosition,
    twinBar,
    rewordingBar,
    offset,
    key,
    allKeys,
    outline,
    shape,
    allShapes,
    before: split(before, digits),
    after: split(after, digits),
    times: times === undefined ? undefined : { own, lastLine, first },
    prefix: prefix === undefined ? undefined : Number.parseInt(prefix, 36),
    exchange: exchange === undefined ? undefined : parseExchange(exchange),
  };
}

function parseExchange(text: string): Exchange {
  const [before = 0, after = 0] = split(text, 1);
  return { before, after, hash: Number.parseInt(text.slice(2), 36) };
}

function joined(hashes: readonly number[], digits: number): string {
  return hashes.map((hash) => hash.toString(36).padStart(digits, '0')).join('');
}

function split(text: string, digits: number): number[] {
  const words = Array.from({ length: Math.ceil(text.length / digits) }, (_, k) =>
    text.slice(k * digits).slice(0, digits),
  );
  return words.map((word) => Number.parseInt(word, 36));
}
