/** The limit for the spans of a file. All of them are in memory, and each of their traces is analyzed. */
import { grouped } from '../../base/wording/count';

export const MAX_FILE_SPANS = 1_000_000;
export const TOO_MANY_SPANS = `the input has more than ${grouped(MAX_FILE_SPANS)} spans; export fewer traces, such as those of a shorter period`;

const [QUOTE, LINE_FEED] = [0x22, 0x0a];

/** Counts the rows below the header of a table. That is much faster than converting them up to the limit. */
export function hasTooManyRows(csv: string): boolean {
  let lines = 0;
  for (let at = csv.indexOf('\n'); at >= 0 && lines <= MAX_FILE_SPANS; at = csv.indexOf('\n', at + 1)) lines++;
  if (lines <= MAX_FILE_SPANS) return false;
  let [rows, isQuoted] = [0, false];
  for (let at = 0; at < csv.length - 1; at++) {
    const char = csv.charCodeAt(at);
    if (char === QUOTE) isQuoted = !isQuoted;
    else if (char === LINE_FEED && !isQuoted && csv.charCodeAt(at + 1) !== LINE_FEED && ++rows > MAX_FILE_SPANS)
      return true;
  }
  return false;
}
