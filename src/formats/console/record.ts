/** The interface between the scanner, which finds the records in console output, and the parsers of the exporters. */
import type { Attributes, Origin, Process, Span } from '../../spans/span';

/** A record of several lines that is being read. */
export interface OpenRecord {
  /**
   * Offers the next line of the same process, without its prefix. `foreign` means that the line is not part of the
   * record, which stays open. `last` means that it completes the record, and `next` that the record ended before it.
   */
  add(line: string, number: number): 'taken' | 'foreign' | 'last' | 'next';
  /** Whether a file that ends after the lines so far is truncated. `endsInLine` is set if it lacks its last line feed. */
  isUnfinished(endsInLine: boolean): boolean;
  /** Emits what has been read. Called once, also at the end of the file. */
  close(): void;
}

/** What the spans of one file share. */
export interface Converting {
  readonly origin: Origin;
  /** Returns the same process for equal resource attributes. */
  process(resource: Attributes): Process;
}

/** The output of the parsers for one process's lines. */
export interface Sink extends Converting {
  span(span: Span): void;
  /** Reports a span that cannot be read, at the line where it starts. */
  skip(line: number, reason: string): void;
}

export const INCOMPLETE_SPAN = 'this span is incomplete, or is mixed with other output';

/** Returns the number of leading spaces and tabs. */
export function indentOf(line: string): number {
  let indent = 0;
  while (line[indent] === ' ' || line[indent] === '\t') indent++;
  return indent;
}
