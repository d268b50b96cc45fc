import { firstWhere } from '../../base/structures/binary-search';

/** Converts offsets to lines and columns. As in an editor, a line ends at LF, CRLF or a lone CR. */
export interface Position {
  /** 1-based line. */
  readonly line: number;
  /** 1-based column, in UTF-16 code units. */
  readonly column: number;
}

/** Returns the start offset of each line. */
export function lineStarts(text: string): readonly number[] {
  const starts = [0];
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code === 10 || (code === 13 && text.charCodeAt(i + 1) !== 10)) starts.push(i + 1);
  }
  return starts;
}

/** Returns the position of an offset, which must be inside the text. */
export function positionAt(starts: readonly number[], offset: number): Position {
  const line = firstWhere(1, starts.length, (i) => starts[i]! > offset);
  return { line, column: offset - starts[line - 1]! + 1 };
}

/** Returns the end of the line that contains an offset, excluding the line break. */
export function lineEnd(text: string, offset: number): number {
  let end = offset;
  while (end < text.length && text[end] !== '\n' && text[end] !== '\r') end++;
  return end;
}
