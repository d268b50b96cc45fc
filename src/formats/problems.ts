/**
 * Collects the problems of a file. The first are listed in full and the rest are only counted, so that a file with an
 * error in every line is not slower to read.
 */
import type { Problem } from '../base/problem';

/** Maximum number of problems that are listed with their locations. */
export const MAX_PROBLEMS = 100;

export interface ProblemList {
  readonly listed: readonly Problem[];
  /** Number of problems beyond those listed. */
  readonly more: number;
  /** Returns the number of problems with this code, listed or not. */
  count(code: string): number;
  /** Counts a problem without listing it. */
  tally(code: string): void;
  /** Removes the problems with these codes, so that they can be reported again. */
  forget(codes: ReadonlySet<string>): void;
  /** Incremented on every change. */
  readonly version: number;
  /** True if the next problem would be listed. Check it before computing an expensive location. */
  readonly canList: boolean;
  /** Adds a problem. Columns are 1-based, and the end is exclusive. */
  add(problem: Omit<Problem, 'endLine' | 'endColumn'> & { readonly endColumn?: number }): void;
}

export function createProblems(limit = MAX_PROBLEMS): ProblemList {
  let listed: Problem[] = [];
  const counts = new Map<string, number>();
  /** Number of unlisted problems by code. */
  const unlisted = new Map<string, number>();
  let version = 0;
  const tally = (code: string): void => {
    counts.set(code, (counts.get(code) ?? 0) + 1);
    version++;
  };
  return {
    get listed() {
      return listed;
    },
    get more() {
      return [...unlisted.values()].reduce((sum, count) => sum + count, 0);
    },
    get version() {
      return version;
    },
    get canList() {
      return listed.length < limit;
    },
    count: (code) => counts.get(code) ?? 0,
    tally,
    forget(codes) {
      listed = listed.filter(({ code }) => !codes.has(code));
      for (const code of codes) {
        counts.delete(code);
        unlisted.delete(code);
      }
      version++;
    },
    add(problem) {
      tally(problem.code);
      if (listed.length >= limit) {
        unlisted.set(problem.code, (unlisted.get(problem.code) ?? 0) + 1);
        return;
      }
      listed.push({
        ...problem,
        endLine: problem.line,
        endColumn: Math.max(problem.endColumn ?? 0, problem.column + 1),
      });
    },
  };
}
