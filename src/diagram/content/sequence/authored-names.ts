/** Breaks the names of an author's participants and of services: where the author does, and where a lane is too narrow. */
import { displayWidth } from '../../../base/wording/text';
import { nodesIn } from '../text-frame';
import type { TextFrame } from '../text-frame';
import { breakLines, fill } from './line-breaks';
import type { SequenceContent } from './statements';

const DEFAULT_WIDTH_PX = 720;
const CHAR_PX = 7;
/** The space of a head besides its name. */
const HEAD_PAD_PX = 28;
const LINE_CHARS = { min: 10, max: 32 };
/** The heads stay in view, so a higher one would cover the rows. */
const MAX_LINES = 4;
/** An identifier is broken only if it exceeds the line by more characters than this. */
const MAX_EXCESS_CHARS = 3;
const IDENTIFIER_BREAK = /(?<=[-_./])(?=\p{L})|(?<=\p{Ll}{2})(?=\p{Lu}\p{Ll})/u;

/** Returns the heads of another format unchanged. A name that needs too many lines keeps its shortened form. */
export function withAuthoredNames(
  frame: TextFrame,
  heads: SequenceContent['heads'],
  widthPx = DEFAULT_WIDTH_PX,
): SequenceContent['heads'] {
  const { authoredLines, authoredParticipants = [], columns } = frame.scene;
  if (authoredLines === undefined) return heads;
  const lineChars = lineCharsOf(heads.length, widthPx);
  return nodesIn(frame).map((node, lane) => {
    const name = columns.nodes[node]!.id;
    if (name.length > MAX_LINES * LINE_CHARS.max) return heads[lane]!;
    const written = authoredParticipants[node]?.nameLines;
    return (written && wrapName(written, lineChars)) ?? wrapName([name], lineChars) ?? heads[lane]!;
  });
}

export function serviceNameLines(name: string, laneCount: number): string[] {
  return wrapName([name], lineCharsOf(laneCount, DEFAULT_WIDTH_PX)) ?? [name];
}

function lineCharsOf(laneCount: number, widthPx: number): number {
  const laneChars = Math.floor((widthPx / laneCount - HEAD_PAD_PX) / CHAR_PX);
  return Math.max(LINE_CHARS.min, Math.min(LINE_CHARS.max, laneChars));
}

/** Uses the shortest lines from `minChars` on with which the name has at most `MAX_LINES`. */
function wrapName(paragraphs: readonly string[], minChars: number): string[] | undefined {
  for (let chars = minChars; chars <= LINE_CHARS.max; chars++) {
    const lines = paragraphs
      .flatMap((text) => breakLines(text, chars, Infinity, displayWidth))
      .flatMap((line) => breakIdentifier(line, chars));
    if (lines.length <= MAX_LINES) return lines;
  }
  return undefined;
}

/** Breaks a name such as `loans.settlement.parked` or `LoanRepository` between its words. */
function breakIdentifier(line: string, chars: number): string[] {
  const parts = displayWidth(line) <= chars + MAX_EXCESS_CHARS ? [line] : line.split(IDENTIFIER_BREAK);
  return fill(parts, chars, displayWidth, '').flatMap((part) =>
    breakLines(part, LINE_CHARS.max, LINE_CHARS.max, displayWidth),
  );
}
