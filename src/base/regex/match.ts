/**
 * A backtracking matcher with bounded running time: each branch of the pattern is tried at most once per text offset.
 *
 * Backtracking finds the same match as JavaScript would. A branch that failed at an offset is memoized and not retried,
 * as in RE2's BitState (Russ Cox, "Regular Expression Matching: the Virtual Machine Approach", 2009). Without
 * backreferences, the outcome after a branch does not depend on the path to it. No match is therefore missed, and the
 * time is O(pattern × text) instead of exponential.
 */
import { hasUnit } from './parse';
import type { Pattern } from './parse';
import { AHEAD, EDGE, EDGES, JUMP, SAVE, SET, SPLIT, matchPrefixOf, compile, maxMatchLines } from './program';

interface Match {
  /** Names of all groups. */
  readonly names: readonly string[];
  /** Offsets of the whole match in the text. */
  readonly start: number;
  readonly end: number;
  /** Returns the text of a named group, or undefined if the group did not participate. */
  group(name: string): string | undefined;
  /** Returns the start offset of a named group, or -1 if the group did not participate. */
  startOf(name: string): number;
}

export interface Matcher {
  readonly names: readonly string[];
  /** Maximum number of lines that a match can cover, or Infinity. */
  readonly maxLines: number;
  /**
   * Returns the first match that starts in [from, until], undefined if there is none, or 'too long' if `maxSteps` is
   * exceeded. Lines must end in a line feed.
   */
  find(text: string, from: number, until: number, maxSteps: number): Match | 'too long' | undefined;
  /** Total number of steps so far, which callers use to slice their work. */
  readonly steps: number;
}

/** Maximum size of the memo table: branches × text length, with four bytes per entry. */
const MAX_MEMO_ENTRIES = 8_000_000;

/** Returns a matcher, or undefined if counted repetitions make the program too large. */
export function createMatcher(pattern: Pattern): Matcher | undefined {
  const program = compile(pattern.root);
  if (program === undefined) return undefined;
  const { op, x, y, tables, sets } = program;
  const slots = 2 * (pattern.groups + 1);
  const names = [...pattern.names.keys()];
  let steps = 0;
  /** `tried[split * width + offset]` is the last run in which that branch was tried. */
  let tried = new Uint32Array(0);
  let run = 0;
  const stack: number[] = [];
  const prefix = matchPrefixOf(program);

  return {
    names,
    maxLines: maxMatchLines(pattern.root),
    get steps() {
      return steps;
    },
    find,
  };

  function find(text: string, from: number, until: number, maxSteps: number): Match | 'too long' | undefined {
    const width = text.length - from + 1;
    if (program!.splits * width > MAX_MEMO_ENTRIES) return 'too long';
    if (tried.length < program!.splits * width)
      tried = new Uint32Array(Math.max(program!.splits * width, Math.min(MAX_MEMO_ENTRIES, 2 * tried.length)));
    if (++run === 0xffffffff) {
      tried.fill(0);
      run = 1;
    }
    const limit = steps + maxSteps;
    for (let start = from; start <= until && start <= text.length; start++) {
      if (!mayStartAt(text, start)) continue;
      const saved = runFrom(0, text, from, start, width, limit);
      if (saved === 'too long') return saved;
      if (saved !== undefined) return matchOf(text, saved);
    }
    return undefined;
  }

  /** Cheap check of the pattern's known prefix, before a match attempt is set up. */
  function mayStartAt(text: string, at: number): boolean {
    if (prefix.lineStart && !atEdge('line-start', text, at)) return false;
    if (prefix.table === undefined) return true;
    const code = at < text.length ? text.charCodeAt(at) : -1;
    return code >= 128 || (code >= 0 && prefix.table[code] === 1);
  }

  /** Runs the program from `pc` at offset `start`. Returns the capture offsets, or undefined if it fails. */
  function runFrom(
    pc: number,
    text: string,
    base: number,
    start: number,
    width: number,
    limit: number,
  ): number[] | 'too long' | undefined {
    const saved = new Array<number>(slots).fill(-1);
    const bottom = stack.length;
    let at = start;
    for (;;) {
      let failed = false;
      if (++steps > limit) {
        stack.length = bottom;
        return 'too long';
      }
      switch (op[pc]) {
        case SET: {
          const code = at < text.length ? text.charCodeAt(at) : -1;
          if (code >= 0 && (code < 128 ? tables[x[pc]!]![code] === 1 : hasUnit(sets[x[pc]!]!, code))) {
            at++;
            pc++;
          } else failed = true;
          break;
        }
        case SPLIT: {
          const mark = y[pc]! * width + (at - base);
          if (tried[mark] === run) failed = true;
          else {
            tried[mark] = run;
            // Save the alternative for backtracking.
            stack.push(x[pc]!, at);
            pc++;
          }
          break;
        }
        case JUMP:
          pc = x[pc]!;
          break;
        case SAVE:
          stack.push(-1 - x[pc]!, saved[x[pc]!]!);
          saved[x[pc]!] = at;
          pc++;
          break;
        case EDGE:
          if (atEdge(EDGES[x[pc]!]!, text, at)) pc++;
          else failed = true;
          break;
        case AHEAD: {
          const result = lookAhead(pc + 1, text, at, limit);
          if (result === 'too long') {
            stack.length = bottom;
            return result;
          }
          if (result !== (y[pc] === 1)) pc = x[pc]!;
          else failed = true;
          break;
        }
        default:
          stack.length = bottom;
          saved[0] = start;
          saved[1] = at;
          return saved;
      }
      if (!failed) continue;
      // Backtrack to the last branch and restore the captures.
      for (;;) {
        if (stack.length === bottom) return undefined;
        const value = stack.pop()!;
        const target = stack.pop()!;
        if (target < 0) saved[-1 - target] = value;
        else {
          pc = target;
          at = value;
          break;
        }
      }
    }
  }

  /** Runs a lookahead with its own memo table, because failures outside it do not apply to it. */
  function lookAhead(pc: number, text: string, at: number, limit: number): boolean | 'too long' {
    const outer = { tried, run };
    const width = text.length - at + 1;
    tried = new Uint32Array(program!.splits * width);
    run = 1;
    // Count clearing the table as work.
    steps += tried.length >> 5;
    const result = runFrom(pc, text, at, at, width, limit);
    tried = outer.tried;
    run = outer.run;
    return result === 'too long' ? result : result !== undefined;
  }

  function matchOf(text: string, saved: readonly number[]): Match {
    const startOf = (name: string): number => {
      const index = pattern.names.get(name);
      return index === undefined ? -1 : saved[2 * index]!;
    };
    return {
      start: saved[0]!,
      end: saved[1]!,
      names,
      startOf,
      group(name) {
        const start = startOf(name);
        return start < 0 ? undefined : text.slice(start, saved[2 * pattern.names.get(name)! + 1]);
      },
    };
  }
}

function atEdge(edge: (typeof EDGES)[number], text: string, at: number): boolean {
  switch (edge) {
    case 'line-start':
      return at === 0 || text.charCodeAt(at - 1) === 0x0a;
    case 'line-end':
      return at === text.length || text.charCodeAt(at) === 0x0a;
    case 'word':
      return isWord(text, at - 1) !== isWord(text, at);
    case 'no-word':
      return isWord(text, at - 1) === isWord(text, at);
  }
}

function isWord(text: string, at: number): boolean {
  if (at < 0 || at >= text.length) return false;
  const code = text.charCodeAt(at);
  return (
    (code >= 0x30 && code <= 0x39) || (code >= 0x41 && code <= 0x5a) || code === 0x5f || (code >= 0x61 && code <= 0x7a)
  );
}
