/** Parses a query trace as Cassandra's shell prints it: a table with `activity`, `timestamp` and `source`. */
import { memoize } from '../../base/structures/memoize';
import { cleanLine, splitLines } from '../io/line-prefix';
import type { LogLine, LogSource } from './log-lines';

const HEADER = /^ *activity *\|[^\n]*\bsource\b/m;

/** Returns the lines with each row converted to a log line, or undefined if the text has no such table. */
export function traceTableLines(text: string): LogLine[] | undefined {
  if (!HEADER.test(text)) return undefined;
  const sourceOf = memoize((name: string): LogSource => ({ name, isContainer: false }));
  const lines: LogLine[] = [];
  let columns: readonly string[] = [];
  let number = 0;
  for (const raw of splitLines(text)) {
    number++;
    const line = cleanLine(raw);
    const cells = line.split('|').map((cell) => cell.trim());
    const cell = (name: string): string | undefined => cells[columns.indexOf(name)];
    if (HEADER.test(line)) columns = cells;
    else if (cells.length === columns.length)
      lines.push({ number, source: sourceOf(cell('source') ?? ''), time: cell('timestamp'), text: cell('activity')! });
    else if (/[^\s+`-]/.test(line)) lines.push({ number, source: undefined, time: undefined, text: line });
  }
  return lines;
}
