/** Finds an identified line in a later version of its file. No line is better than a wrong one. */
import { MATCH, align, fullScoreOf } from './alignment';
import type { Alignment, Candidate } from './alignment';
import { collidingKeys, nonEmptySubsets, repeatsAny, withoutShortKeys } from './collisions';
import { isInExchange } from './exchange';
import { DIGITS } from './line-id';
import type { LineId, LoggedTimes } from './line-id';
import type { LineTable } from './line-table';
import {
  hasTwin,
  hashOfOutline,
  hashOfShapes,
  indicesOf,
  outlineOf,
  shortLinesOf,
  undecodedLinesOf,
} from './short-lines';
import type { Lines } from './short-lines';

export interface FoundLine {
  readonly line: number;
  readonly isReworded: boolean;
}

/** Each subset of the colliding keys needs another search of the file. With more keys, the line needs a unique text. */
const MAX_COLLIDING_KEYS = 6;

/** Returns undefined if no line fits, or if several do. */
export function findLine(table: LineTable, id: LineId, isLog: boolean): FoundLine | undefined {
  const lines = shortLinesOf(table, id.digits);
  const found = id.times === undefined ? byContent(lines, id, isLog) : byTime(lines, id, id.times);
  const line = found ?? beforeConversion(table, id);
  return line === undefined ? undefined : { line, isReworded: lines.keys[line] !== id.key };
}

/** A conversion to UTF-8 changes every line with a letter of a code page, and moves none. */
function beforeConversion(table: LineTable, id: LineId): number | undefined {
  const isConverted = table.undecodedKeys[id.position] !== table.keys[id.position];
  if (!isConverted) return undefined;
  const lines = undecodedLinesOf(table);
  const hasItsTime = id.times === undefined || lines.times[id.position] === id.times.own;
  return hasItsTime && isAppendedTo(lines, id) ? id.position : undefined;
}

/** The time is a part of a logged line, unless an author has renumbered the times after the first. */
function byTime(lines: Lines, id: LineId, { own, first, lastLine }: LoggedTimes): number | undefined {
  if (isAppendedTo(lines, id) && lines.times[id.position] === own) return id.position;
  const simultaneous = indicesOf(lines.times, own).filter((line) => lines.shapes[line] === id.shape);
  const twins = simultaneous.filter((line) => lines.keys[line] === id.key);
  if (twins.length === 1) return twins[0];
  const mayBeRenumbered = lines.firstTime === first && !lines.timedKeys.includes(lastLine);
  // A new text at the line's time is probably its rewording.
  if (mayBeRenumbered && !simultaneous.some((line) => isNewText(lines, line, id))) return byContent(lines, id, true);
  const line = simultaneous.length === 0 ? undefined : byContent(lines, id, false);
  return simultaneous.find((each) => each === line);
}

/** A file that `mayRotate` can have lost as many lines at its start as it has got at its end. */
function byContent(lines: Lines, id: LineId, mayRotate: boolean): number | undefined {
  if (isAppendedTo(lines, id)) return id.position;
  const outline = outlineOf(lines, id);
  const certain = byExchange(lines, id) ?? byOutline(lines, id, outline);
  if (certain !== undefined) return certain;
  const line = byShortKeys(lines, id, outline, mayRotate);
  return line !== undefined && isUnambiguous(lines, id, line, mayRotate) ? line : undefined;
}

/** If different lines have the short hash of a neighbour, the result must not depend on which of them it was. */
function isUnambiguous(lines: Lines, id: LineId, line: number, mayRotate: boolean): boolean {
  const colliding = id.digits === DIGITS.long ? [] : collidingKeys(lines, id);
  const holdsWithout = (keys: readonly number[]): boolean => {
    const distinct = withoutShortKeys(lines, keys);
    return byShortKeys(distinct, id, outlineOf(distinct, id), mayRotate) === line;
  };
  if (colliding.length <= MAX_COLLIDING_KEYS && !repeatsAny(lines, id, colliding))
    return nonEmptySubsets(colliding).every(holdsWithout);
  const hasUniqueText = id.twinBar === 0 && lines.keys[line] === id.key && !hasTwin(lines, id.key);
  return hasUniqueText && holdsWithout(colliding);
}

function byShortKeys(lines: Lines, id: LineId, outline: readonly number[], mayRotate: boolean): number | undefined {
  const alignment = align(lines, id, outline);
  if (isAboveEdit(lines, id, alignment, mayRotate)) return id.position;
  if (!mayRotate && isRewordedInPlace(lines, id)) return id.position;
  const line = byNeighbours(lines, id, alignment);
  return line !== undefined && !mayRotate && isContested(lines, id, line) ? undefined : line;
}

function byExchange(lines: Lines, { key, exchange }: LineId): number | undefined {
  if (exchange === undefined) return undefined;
  const twins = indicesOf(lines.keys, key).filter((twin) => isInExchange(lines, twin, exchange));
  return twins.length === 1 ? twins[0] : undefined;
}

/** Whether the file is unchanged up to the line, unless a twin may have taken its position. */
function isAboveEdit(lines: Lines, id: LineId, alignment: Alignment | undefined, mayRotate: boolean): boolean {
  const { position, before } = id;
  if (!hasSamePrefix(lines, id)) return false;
  // After a rotation, a log can start with the same few lines again.
  if (mayRotate && position <= before.length) return false;
  const own = alignment?.candidates.find(({ line }) => line === position);
  if (own === undefined) return true;
  // The request of a deleted or a moved exchange leaves its position to an equal request.
  if (hasOtherReply(lines, id) && (own.score <= alignment!.ifDeleted || isContested(lines, id, position))) return false;
  // A passage that was inserted above the line can start with the same lines.
  return !alignment!.candidates.some(
    ({ line, isTwin, score }) =>
      isTwin && score > own.score && score >= id.twinBar && followsNeighbours(lines, line, id),
  );
}

/** An identity of version 0 has no prefix. Its neighbours serve instead if they have a unique line, or start the file. */
function hasSamePrefix(lines: Lines, id: LineId): boolean {
  const { position, before, prefix } = id;
  if (prefix !== undefined) return lines.prefixes[position + 1] === prefix;
  if (lines.keys[position] !== id.key || !followsNeighbours(lines, position, id) || hasOtherReply(lines, id))
    return false;
  return position === before.length || before.some((key) => indicesOf(lines.shortKeys, key).length === 1);
}

function followsNeighbours({ shortKeys }: Lines, line: number, { before }: LineId): boolean {
  return before.every((key, k) => shortKeys[line - before.length + k] === key);
}

function hasOtherReply({ table, shortKeys }: Lines, { position, after }: LineId): boolean {
  const reply = table.replies?.[position] ?? -1;
  const stored = after[reply - position - 1];
  return stored !== undefined && stored !== shortKeys[reply];
}

/**
 * Whether the nearest unique neighbour on one side speaks against a line, as it does after exchanges have changed their
 * order: it has passed the line, or a twin has kept it and the lines up to it.
 */
function isContested({ keys, shortKeys }: Lines, id: LineId, line: number): boolean {
  const hasOwnText = id.twinBar === 0 && keys[line] === id.key;
  const passage = [...id.before, ...id.after];
  const isUnique = (key: number): boolean =>
    passage.indexOf(key) === passage.lastIndexOf(key) && indicesOf(shortKeys, key).length === 1;
  const contests = (neighbours: readonly number[], direction: 1 | -1): boolean => {
    const distance = neighbours.findIndex(isUnique) + 1;
    if (distance === 0) return false;
    const neighbour = shortKeys.indexOf(neighbours[distance - 1]!);
    if (!hasOwnText && (neighbour - line) * direction <= 0) return true;
    const twin = neighbour - direction * distance;
    const isKept = (key: number, k: number): boolean => shortKeys[twin + direction * (k + 1)] === key;
    return twin !== line && keys[twin] === id.key && neighbours.slice(0, distance).every(isKept);
  };
  return contests(id.before.toReversed(), -1) || contests(id.after, 1);
}

/** Whether the file is unchanged, or has only got lines at its end. */
function isAppendedTo({ prefixes, keys }: Lines, { count, allKeys, position, key }: LineId): boolean {
  return prefixes[count] === allKeys && keys[position] === key;
}

/** Edits of unrelated lines leave the outline unchanged, so the position in it decides. */
function byOutline(lines: Lines, id: LineId, outline: readonly number[]): number | undefined {
  const line = outline[id.outlinePosition] ?? lines.count;
  if (lines.keys[line] === id.key && hashOfOutline(lines, outline, line) === id.outline) return line;
  // A reworded line is missing from the outline, and is the only line in its gap.
  const gap = (outline[id.outlinePosition - 1] ?? -1) + 1;
  const isReworded = gap === line - 1 && lines.shapes[gap] === id.shape;
  return isReworded && hashOfOutline(lines, outline, -1) === id.outline ? gap : undefined;
}

/**
 * A replacement or a translation rewords many lines, and keeps all their shapes. A swap of two exchanges keeps the shapes
 * too, so the position decides only if no line has the old text.
 */
function isRewordedInPlace(lines: Lines, id: LineId): boolean {
  if (lines.count !== id.count || lines.allShapes !== id.allShapes) return false;
  return !lines.keys.includes(id.key) && isNewText(lines, id.position, id);
}

function byNeighbours(lines: Lines, id: LineId, alignment: Alignment | undefined): number | undefined {
  const best = alignment && clearlyBest(alignment, id);
  const twins = indicesOf(lines.keys, id.key);
  if (id.twinBar > 0 || twins.length !== 1) return best?.line;
  // The only line with this text has moved, unless a new text has its place. Then both fit.
  if (best?.isTwin === false && isNewText(lines, best.line, id)) return undefined;
  return twins.find((twin) => keepsItsOrder(twin, alignment) || hasMoved(lines, id, twin));
}

/** Whether a diff pairs the line with this twin, instead of deleting it. */
function keepsItsOrder(twin: number, alignment: Alignment | undefined): boolean {
  if (alignment === undefined) return true;
  return alignment.candidates.some(({ line, looseScore }) => line === twin && looseScore > alignment.looseIfDeleted);
}

/**
 * A twin in another place can also belong to a passage that was added before the line was deleted. It is the line itself
 * if a neighbour has moved with it, or if no line beside it is new.
 */
function hasMoved(lines: Lines, id: LineId, twin: number): boolean {
  const [previous, next] = [lines.shortKeys[twin - 1], lines.shortKeys[twin + 1]];
  const isOld = (key: number | undefined): boolean =>
    key !== undefined && [...id.before, ...id.after].includes(key) && indicesOf(lines.shortKeys, key).length === 1;
  if ((previous === id.before.at(-1) && isOld(previous)) || (next === id.after[0] && isOld(next))) return true;
  return [previous, next].every((key) => key === undefined || isOld(key)) || isOnlyMove(lines, id, twin);
}

/** Whether the file has its earlier shapes again if the twin returns to the position of the line. */
function isOnlyMove({ count, table }: Lines, id: LineId, twin: number): boolean {
  if (count !== id.count) return false;
  const shapes = [...table.shapes].toSpliced(twin, 1).toSpliced(id.position, 0, table.shapes[twin]!);
  return hashOfShapes(Int32Array.from(shapes), id.digits) === id.allShapes;
}

function isNewText({ shortKeys }: Lines, line: number, { before, after }: LineId): boolean {
  return ![...before, ...after].includes(shortKeys[line]!);
}

/**
 * Returns the candidate that has one equal line more than any other, and than a deletion. A diff must not pair the line
 * with another one either, unless the whole passage is unchanged.
 */
function clearlyBest({ candidates, ifDeleted, looseIfDeleted }: Alignment, id: LineId): Candidate | undefined {
  const [best, ...others] = candidates.toSorted((a, b) => b.score - a.score);
  if (best === undefined || best.score < (best.isTwin ? id.twinBar : id.rewordingBar)) return undefined;
  // A rewording has no text of its own as evidence, and its neighbours may be reworded too.
  const lead = best.isTwin ? MATCH : 2 * MATCH;
  if (best.score < ifDeleted + MATCH || others.some(({ score }) => best.score < score + lead)) return undefined;
  const isOnlyPair = best.looseScore > looseIfDeleted && others.every((other) => other.looseScore < best.looseScore);
  return isOnlyPair || best.score === fullScoreOf(id) ? best : undefined;
}
