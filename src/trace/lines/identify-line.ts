/** Computes the identity of a line. */
import { MATCH, align, fullScoreOf } from './alignment';
import type { Candidate } from './alignment';
import { exchangeAround } from './exchange';
import { DIGITS } from './line-id';
import type { Digits, LineId, LoggedTimes, Passage } from './line-id';
import type { LineTable } from './line-table';
import { hasTwin, hashOfOutline, indicesOf, outlineOf, shortLinesOf } from './short-lines';
import type { Lines } from './short-lines';

/** A side of a passage ends after this many lines, or after this many that have no twin. */
const MAX_NEIGHBOURS = 12;
const MAX_UNIQUE_NEIGHBOURS = 3;

export function identifyLine(
  table: LineTable,
  position: number,
  digits: Digits = DIGITS.long,
): Omit<LineId, 'offset'> & { readonly prefix: number } {
  const lines = shortLinesOf(table, digits);
  const { count, allShapes } = lines;
  const passage = {
    key: lines.keys[position]!,
    shape: lines.shapes[position]!,
    before: neighboursOf(lines, position, -1).reverse(),
    after: neighboursOf(lines, position, 1),
  };
  const twins = indicesOf(lines.keys, passage.key).filter((line) => line !== position);
  const outline = outlineOf(lines, passage);
  const rivals = align(lines, passage, outline)?.candidates.filter(({ line }) => line !== position);
  const barOf = (isTwin: boolean): number =>
    barOver(
      lines,
      passage,
      rivals?.filter((rival) => rival.isTwin === isTwin),
    );
  return {
    ...passage,
    digits,
    position,
    count,
    allShapes,
    allKeys: lines.prefixes[count]!,
    outlinePosition: outline.indexOf(position),
    outline: hashOfOutline(lines, outline, position),
    twinBar: twins.length === 0 ? 0 : barOf(true),
    rewordingBar: barOf(false),
    times: timesOf(lines, position, twins),
    prefix: lines.prefixes[position + 1]!,
    exchange: exchangeAround(lines, position),
  };
}

/** Returns the nearest line first. */
function neighboursOf(lines: Lines, position: number, direction: 1 | -1): number[] {
  const { keys, shortKeys, count } = lines;
  const neighbours: number[] = [];
  let unique = 0;
  for (let line = position + direction; line >= 0 && line < count; line += direction) {
    if (!hasTwin(lines, keys[line]!)) unique++;
    if (neighbours.push(shortKeys[line]!) === MAX_NEIGHBOURS || unique === MAX_UNIQUE_NEIGHBOURS) break;
  }
  return neighbours;
}

/**
 * Returns a score above that of each rival, which therefore cannot replace the line after its deletion. The alignment
 * itself shows a deletion if the passage is the whole file.
 */
function barOver({ count }: Lines, passage: Passage, rivals: readonly Candidate[] | undefined): number {
  if (rivals === undefined) return fullScoreOf(passage) + MATCH;
  const isWholeFile = passage.before.length + 1 + passage.after.length === count;
  return (isWholeFile ? 0 : Math.max(0, ...rivals.map(({ score }) => score))) + MATCH;
}

function timesOf(lines: Lines, position: number, twins: readonly number[]): LoggedTimes | undefined {
  const own = lines.times[position]!;
  if (own === 0 || twins.some((line) => lines.times[line] === own)) return undefined;
  return { own, first: lines.firstTime, lastLine: lines.timedKeys.at(-1)! };
}
