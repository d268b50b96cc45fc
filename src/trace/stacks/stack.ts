/** Splits a stack trace into its lines, and into the parts of the application and of libraries. */
import { countText } from '../../base/wording/count';
import { MAX_FRAME_CHARS, frameOf } from './frame-syntax';
import type { StackFrame } from './frame-syntax';

export interface StackLine {
  readonly text: string;
  readonly frame?: StackFrame;
}

/** Of a longer stack trace, only the start and the end are read. Its frames precede or follow a long message. */
export const MAX_STACK_CHARS = 1_000_000;
/** The view shows this many lines from each end of a very long message. */
const SHOWN_MESSAGE_LINES = 400;
const MIN_OMITTED_LINES = 200;
const FILE_AND_LINE = /\.[A-Za-z]\w{0,7}(?:[:(]|", line |:\p{L}{1,10} )\d/u;
/** A frame of the runtime that has no file. */
const RUNTIME_FRAME =
  /^\s+at (?:.*(?:\bnode:|<anonymous>\)|\(Native Method\)|\(Unknown Source\))|System\.|Microsoft\.)/;
/** Python prints the source of a frame below it, with this indent. */
const SOURCE_LINE = /^ {4}(?!\s*at )/;

export function parseStack(stack: string): StackLine[] {
  return withinLimit(stack)
    .trimEnd()
    .split(/\r?\n/)
    .map((text, n, lines) => {
      const frame = frameOf(text, lines[n - 1]);
      return frame === undefined ? { text } : { text, frame };
    });
}

/** Returns whether the unread middle of a stack trace may have a frame. */
export function exceedsStackLimit(stack: string): boolean {
  const kept = MAX_STACK_CHARS / 2 - MAX_FRAME_CHARS;
  return stack.length > MAX_STACK_CHARS && FILE_AND_LINE.test(stack.slice(kept, -kept));
}

/** A line number that is cut would name another line, so it is dropped. */
function withinLimit(stack: string): string {
  if (stack.length <= MAX_STACK_CHARS) return stack;
  const half = MAX_STACK_CHARS / 2;
  const [start, end] = [stack.slice(0, half).replace(/\d{1,20}$/, ''), stack.slice(-half)];
  return `${start}…\n… (${countText(stack.length - start.length - half, 'character')} omitted)\n…${end}`;
}

/** Omits the middle of each long run of lines without a frame. */
function withShortMessages(lines: readonly StackLine[]): StackLine[] {
  const runs: StackLine[][] = [[]];
  for (const line of lines) {
    if (line.frame === undefined && !RUNTIME_FRAME.test(line.text)) runs.at(-1)!.push(line);
    else runs.push([line], []);
  }
  return runs.flatMap((run) => {
    const omitted = run.length - 2 * SHOWN_MESSAGE_LINES;
    if (omitted < MIN_OMITTED_LINES) return run;
    return run.toSpliced(SHOWN_MESSAGE_LINES, omitted, { text: `… (${countText(omitted, 'line')} omitted)` });
  });
}

/** Consecutive lines of a stack trace. */
export interface StackPart {
  readonly lines: StackLine[];
  /** The number of frames if the lines belong to libraries or the runtime, and otherwise 0. */
  libraryFrames: number;
}

/** Splits a stack trace into the parts of the application and those of libraries. */
export function stackParts(stack: string): StackPart[] {
  const lines = withShortMessages(parseStack(stack));
  const parts: StackPart[] = [];
  let wasLibrary = false;
  for (const [k, line] of lines.entries()) {
    const next = lines[k + 1];
    const isLibraryFrame = line.frame?.isLibrary ?? RUNTIME_FRAME.test(line.text);
    const isItsSource: boolean = wasLibrary && SOURCE_LINE.test(line.text);
    const isItsFunction = next?.frame?.isLibrary === true && next.frame.runtime === 'go';
    const isLibrary: boolean = isLibraryFrame || (line.frame === undefined && (isItsSource || isItsFunction));
    if (k === 0 || isLibrary !== wasLibrary) parts.push({ lines: [], libraryFrames: 0 });
    const part = parts.at(-1)!;
    part.lines.push(line);
    if (isLibraryFrame) part.libraryFrames++;
    wasLibrary = isLibrary;
  }
  return parts;
}
