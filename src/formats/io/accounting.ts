/**
 * Accounts for the input that a reader does not draw. A line or record is either ignored by design, such as a TCP
 * acknowledgement, or not understood. Both are counted, and input that is not understood is reported with its position.
 */
import { grouped } from '../../base/wording/count';
import type { ProblemList } from '../problems';

/** A 1-based line, or the 1-based number of a record in a format without lines, such as `{ span: 3 }`. */
export type Position = number | { readonly [noun: string]: number };

export interface Reporter {
  /** Reports input that is not understood. `reason` is a lower-case clause: “this span has no start time”. */
  skip(position: Position, reason: string): void;
  /** Counts input that is ignored by design: `ignore('packet', 'without payload')`. */
  ignore(noun: string, qualifier: string, count?: number): void;
}

export interface Accounting extends Reporter {
  /** Returns one sentence for each noun that `skip` was called with. */
  skippedNotes(): string[];
  /** Returns one sentence for each kind of input that `ignore` was called with. */
  ignoredNotes(): string[];
}

/** For format detection, which parses a sample without reporting on it. */
export const NO_REPORTS: Reporter = { skip() {}, ignore() {} };

/** Maximum number of skipped lines or records that get a warning of their own. The note counts all of them. */
const MAX_WARNINGS = 20;
/** Maximum number of positions in a note. */
const MAX_POSITIONS = 5;

export function createAccounting(problems: ProblemList): Accounting {
  const skipped = new Map<string, { count: number; readonly first: number[] }>();
  const ignored = new Map<string, { readonly noun: string; readonly qualifier: string; count: number }>();
  let warnings = 0;
  return {
    skip(position, reason) {
      const [noun, number] = typeof position === 'number' ? ['line', position] : Object.entries(position)[0]!;
      const entry = skipped.get(noun) ?? { count: 0, first: [] };
      skipped.set(noun, entry);
      entry.count++;
      if (entry.first.length < MAX_POSITIONS) entry.first.push(number);
      if (warnings++ >= MAX_WARNINGS) return;
      const [line, message] = noun === 'line' ? [number, reason] : [1, `${noun} ${number}: ${reason}`];
      problems.add({
        severity: 'warning',
        code: 'not-understood',
        line,
        column: 1,
        message,
        ...(noun !== 'line' && { reason }),
      });
    },
    ignore(noun, qualifier, count = 1) {
      if (count === 0) return;
      const key = `${noun} ${qualifier}`;
      const entry = ignored.get(key);
      if (entry === undefined) ignored.set(key, { noun, qualifier, count });
      else entry.count += count;
    },
    skippedNotes: () =>
      [...skipped].map(([noun, { count, first }]) => {
        const positions = `${[...first].sort((a, b) => a - b).join(', ')}${count > first.length ? ', …' : '.'}`;
        const nouns = plural(noun);
        return count === 1
          ? `1 ${noun} was not understood and is not drawn: ${noun} ${positions}`
          : `${grouped(count)} ${nouns} were not understood and are not drawn: ${nouns} ${positions}`;
      }),
    ignoredNotes: () =>
      [...ignored.values()].map(({ noun, qualifier, count }) =>
        count === 1
          ? `1 ${noun} ${qualifier} is not drawn.`
          : `${grouped(count)} ${plural(noun)} ${qualifier} are not drawn.`,
      ),
  };
}

function plural(noun: string): string {
  return noun.replace(/([^aeiou])y$/, '$1ie') + 's';
}
