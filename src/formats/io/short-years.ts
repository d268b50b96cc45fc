/** The dates that have a year of two digits. `26/03/04` can start or end with its year. */

export type YearPosition = 'first' | 'last';

const [DAY, MONTH] = [String.raw`(?:0?[1-9]|[12]\d|3[01])`, String.raw`(?:0?[1-9]|1[0-2])`];
const YEAR_FIRST = String.raw`\d\d[-/]${MONTH}[-/]${DAY}`;
/** With dots, each number has two digits, unlike those of most versions. */
const YEAR_LAST = String.raw`(?:${DAY}[-/]${MONTH}[-/]|${MONTH}[-/]${DAY}[-/]|(?=\d\d\.\d\d)(?:${DAY}\.${MONTH}|${MONTH}\.${DAY})\.)\d\d`;
/** The source of a pattern. It matches no part of an address or of a longer date. */
export const SHORT_DATE = String.raw`(?<![\w./-])(?:${YEAR_LAST}|${YEAR_FIRST})(?!\d)`;

const WHOLE = { first: new RegExp(`^${YEAR_FIRST}$`), last: new RegExp(`^${YEAR_LAST}$`) };
/** As in POSIX, the years from 69 belong to the 20th century. */
const FIRST_OLD_YEAR = 69;

export function hasShortYear(date: string): boolean {
  return WHOLE.last.test(date) || WHOLE.first.test(date);
}

/** Returns the date with a year of four digits. It has the year in the other position if it does not allow this one. */
export function withFullYear(date: string, position: YearPosition): string {
  const isFirst = position === 'first' ? allowsYear(date, 'first') : !allowsYear(date, 'last');
  return date.replace(isFirst ? /^\d\d/ : /\d\d$/, (year) => (Number(year) < FIRST_OLD_YEAR ? '20' : '19') + year);
}

export function allowsYear(date: string, position: YearPosition): boolean {
  return WHOLE[position].test(date);
}
