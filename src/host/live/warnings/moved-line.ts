/**
 * Finds a line of a file in a later version of that file. It compares the two texts, so typing, *Undo*, a formatter and
 * a change on disk are one case.
 */

/** The number of lines on each side that tell equal lines apart. */
const CONTEXT_LINES = 5;
const MAX_DISTANCE = 50;

/** Returns the lines without their indentation, because a change of that leaves the statement as it was. */
export function statementsOf(text: string): string[] {
  return text.split(/\r\n|[\r\n]/).map((line) => line.trim());
}

/** Returns the index that a line of `before` has in `after`, or undefined if its text is gone. */
export function movedLine(before: readonly string[], line: number, after: readonly string[]): number | undefined {
  const text = before[line];
  if (text === undefined || text === '') return undefined;
  const [old, current] = [indicesOf(text, before), indicesOf(text, after)];
  if (old.length === current.length) return current[old.indexOf(line)];
  const shorter = Math.min(before.length, after.length);
  let [head, tail] = [0, 0];
  while (head < shorter && before[head] === after[head]) head++;
  while (tail < shorter - head && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  if (line < head) return line;
  if (line >= before.length - tail) return line + after.length - before.length;
  // An equal line elsewhere in the file must not inherit the warning of a line that was changed.
  const similarity = (from: number, to: number): number => equalNeighbours(before, from, after, to);
  const edited = current.filter((at) => at >= head && at < after.length - tail);
  const best = edited.reduce<number | undefined>(
    (most, at) => (most === undefined || similarity(line, at) > similarity(line, most) ? at : most),
    undefined,
  );
  if (best === undefined) return undefined;
  const rivals = old.filter((at) => at !== line && at >= head && at < before.length - tail);
  return rivals.every((rival) => similarity(rival, best) < similarity(line, best)) ? best : undefined;
}

/** Like `movedLine`, but a line whose text is gone keeps its distance from the nearest line above it that remains. */
export function nearestLine(before: readonly string[], line: number, after: readonly string[]): number {
  for (let distance = 0; distance <= Math.min(line, MAX_DISTANCE); distance++) {
    const moved = movedLine(before, line - distance, after);
    if (moved !== undefined) return moved + distance;
  }
  return line;
}

function indicesOf(text: string, lines: readonly string[]): number[] {
  const indices: number[] = [];
  for (let at = lines.indexOf(text); at >= 0; at = lines.indexOf(text, at + 1)) indices.push(at);
  return indices;
}

function equalNeighbours(before: readonly string[], from: number, after: readonly string[], to: number): number {
  let count = 0;
  for (let offset = -CONTEXT_LINES; offset <= CONTEXT_LINES; offset++)
    if (before[from + offset] === after[to + offset]) count++;
  return count;
}
