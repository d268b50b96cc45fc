/** Compiles a pattern to instructions for the matcher (match.ts), and analyses it statically. */
import { hasUnit } from './parse';
import type { Node, UnitSet } from './parse';

const MAX_PROGRAM = 4000;

export const SET = 0;
export const SPLIT = 1;
export const JUMP = 2;
export const SAVE = 3;
export const EDGE = 4;
export const AHEAD = 5;
const MATCH = 6;
export const EDGES = ['line-start', 'line-end', 'word', 'no-word'] as const;

/** A compiled pattern: instruction `op[pc]` has the arguments `x[pc]` and `y[pc]`. */
export interface Program {
  readonly op: number[];
  readonly x: number[];
  readonly y: number[];
  /** Lookup table of each set for the first 128 code units. `sets` handles the rest. */
  readonly tables: Uint8Array[];
  readonly sets: UnitSet[];
  /** Number of SPLIT instructions. Each has its own row in the memo table. */
  splits: number;
}

/** Returns the program, or undefined if it would exceed `MAX_PROGRAM` instructions. */
export function compile(root: Node): Program | undefined {
  const program: Program = { op: [], x: [], y: [], tables: [], sets: [], splits: 0 };
  const { op, x, y, tables, sets } = program;
  let overflow = false;
  emitNode(root);
  emit(MATCH, 0, 0);
  return overflow ? undefined : program;

  function emit(code: number, a: number, b: number): number {
    if (op.length >= MAX_PROGRAM) {
      overflow = true;
      return 0;
    }
    op.push(code);
    x.push(a);
    y.push(b);
    return op.length - 1;
  }

  /** Emits a branch that prefers the next instruction. The caller patches in the alternative target. */
  function emitSplit(): number {
    return emit(SPLIT, 0, program.splits++);
  }

  function emitNode(node: Node): void {
    if (overflow) return;
    switch (node.kind) {
      case 'set':
        emit(SET, setIndex(node.set), 0);
        return;
      case 'sequence':
        node.items.forEach(emitNode);
        return;
      case 'group':
        emit(SAVE, 2 * node.index, 0);
        emitNode(node.body);
        emit(SAVE, 2 * node.index + 1, 0);
        return;
      case 'edge':
        emit(EDGE, EDGES.indexOf(node.edge), 0);
        return;
      case 'ahead': {
        const ahead = emit(AHEAD, 0, node.negated ? 1 : 0);
        emitNode(node.body);
        emit(MATCH, 0, 0);
        x[ahead] = op.length;
        return;
      }
      case 'choice': {
        const ends: number[] = [];
        node.options.forEach((option, at) => {
          const last = at === node.options.length - 1;
          const split = last ? -1 : emitSplit();
          emitNode(option);
          if (last) return;
          ends.push(emit(JUMP, 0, 0));
          x[split] = op.length;
        });
        for (const end of ends) x[end] = op.length;
        return;
      }
      case 'repeat':
        emitRepeat(node);
        return;
    }
  }

  function emitRepeat({ body, min, max, greedy }: Extract<Node, { kind: 'repeat' }>): void {
    for (let n = 0; n < min && !overflow; n++) emitNode(body);
    if (max === Infinity) {
      const loop = op.length;
      const patchExit = emitOptional(greedy, () => {
        emitNode(body);
        emit(JUMP, loop, 0);
      });
      patchExit();
      return;
    }
    const exitPatches: (() => void)[] = [];
    for (let n = min; n < max && !overflow; n++) exitPatches.push(emitOptional(greedy, () => emitNode(body)));
    for (const patchExit of exitPatches) patchExit();
  }

  /** Emits `inner` as an optional branch. Returns a function that patches the other branch to the current address. */
  function emitOptional(greedy: boolean, inner: () => void): () => void {
    if (greedy) {
      const split = emitSplit();
      inner();
      return () => {
        x[split] = op.length;
      };
    }
    const split = emitSplit();
    const skip = emit(JUMP, 0, 0);
    x[split] = op.length;
    inner();
    return () => {
      x[skip] = op.length;
    };
  }

  function setIndex(set: UnitSet): number {
    const existing = sets.indexOf(set);
    if (existing >= 0) return existing;
    const table = new Uint8Array(128).fill(set.negated ? 1 : 0);
    for (const [first, last] of set.ranges) table.fill(set.negated ? 0 : 1, first, last + 1);
    tables.push(table);
    return sets.push(set) - 1;
  }
}

/** Returns the maximum number of lines that a match can cover. */
export function maxMatchLines(root: Node): number {
  return 1 + lineEnds(root);
}

function lineEnds(node: Node): number {
  switch (node.kind) {
    case 'set':
      return hasUnit(node.set, 0x0a) ? 1 : 0;
    case 'sequence':
      return node.items.reduce((sum, item) => sum + lineEnds(item), 0);
    case 'choice':
      return node.options.reduce((max, option) => Math.max(max, lineEnds(option)), 0);
    case 'group':
      return lineEnds(node.body);
    case 'repeat': {
      const perRepetition = lineEnds(node.body);
      return perRepetition === 0 ? 0 : perRepetition * node.max;
    }
    case 'edge':
      return 0;
    // A lookahead counts too, because its text must be inside the window.
    case 'ahead':
      return lineEnds(node.body);
  }
}

/** Returns the static prefix of every match: whether it is at a line start, and the set of its first character. */
export function matchPrefixOf({ op, x, tables }: Program): {
  readonly lineStart: boolean;
  readonly table: Uint8Array | undefined;
} {
  let lineStart = false;
  for (let pc = 0; ; pc++) {
    if (op[pc] === SAVE) continue;
    if (op[pc] === EDGE && EDGES[x[pc]!] === 'line-start') lineStart = true;
    else return { lineStart, table: op[pc] === SET ? tables[x[pc]!] : undefined };
  }
}
