/** Shortens the code of a query that is too long to be read whole, so that its tables remain. */
import type { Quoting } from './dialects';
import { scanSql } from './scanner';

/** Bounds the time to read a query. Its values and comments do not count. */
export const MAX_CODE_CHARS = 100_000;
const MIN_OMITTED_CHARS = 1000;
/** A keyword can also be a part of a name, and `IS DISTINCT FROM` is an operator. */
const LIST_BOUND = /[();]|\b(?<![.$#@:]|\bdistinct )(?:select|from)\b/gi;

/** Omits the long lists of columns, and then the end. The result ends with `…`, as a truncated query does. */
export function shortenedCode(code: string, quoting: Quoting): string {
  let [kept, from] = ['', 0];
  for (const [start, end] of longColumnLists(code, quoting)) {
    kept += `${code.slice(from, start)} … `;
    from = end;
  }
  kept += code.slice(from);
  // The space shows that the last word is complete.
  return kept.length > MAX_CODE_CHARS ? `${kept.slice(0, MAX_CODE_CHARS)}…` : `${kept} …`;
}

/** Returns the ranges between a SELECT and its FROM, in order. A list includes those of its subqueries. */
function longColumnLists(code: string, quoting: Quoting): [start: number, end: number][] {
  const withoutNames = scanSql(code, quoting)
    .map(({ kind, source }) => (kind === 'code' ? source : '_'.repeat(source.length)))
    .join('');
  const lists: [number, number][] = [];
  const enclosing: (number | undefined)[] = [];
  let start: number | undefined;
  for (const { 0: bound, index } of withoutNames.matchAll(LIST_BOUND)) {
    const word = bound.toLowerCase();
    if (word === '(') enclosing.push(start);
    if (word === 'from' && start !== undefined && index - start >= MIN_OMITTED_CHARS) {
      while ((lists.at(-1)?.[0] ?? -1) > start) lists.pop();
      lists.push([start, index]);
    }
    start = word === 'select' ? index + word.length : word === ')' ? enclosing.pop() : undefined;
  }
  return lists;
}
