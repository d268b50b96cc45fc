/** Nests the statements of a sequence diagram in its blocks, such as `alt` and `loop`. */
import type { Statement } from './sequence';

export type Item = Statement | Block;

export interface Block {
  /** The first word, in lower case. */
  readonly keyword: string;
  readonly isFrame: boolean;
  readonly branches: [Branch, ...Branch[]];
}

/** The part of a block from its start or a divider to the next divider or its end. */
export interface Branch {
  readonly header: Statement;
  readonly items: Item[];
}

export interface BlockTree {
  readonly items: readonly Item[];
  /** The blocks without an end. They extend to the end of the diagram. */
  readonly unclosed: readonly Block[];
  /** The dividers outside any block. */
  readonly strayDividers: readonly Statement[];
  /** The start of the first block beyond `MAX_BLOCK_DEPTH`. The tree is then incomplete. */
  readonly tooDeep?: Statement;
}

/**
 * - `always`: the branch is part of each execution that reaches its block.
 * - `alternative`: an execution takes exactly one branch of the block.
 * - `exception`: an execution takes at most one such branch of the block, and by default none.
 * - `optional`: the only branch of an `alt`. By default, an execution skips it only if it looks like an exit.
 */
export type BranchRole = 'always' | 'alternative' | 'exception' | 'optional';

/** Bounds the recursion over the tree. */
export const MAX_BLOCK_DEPTH = 500;
/** The keyword, and PlantUML's colours or a colon after it. */
const HEADER_PREFIX = /^(?:& ?)?(\w+)(?: ?#[a-z]\w*| ?#[\da-f]{6}\b)*(?: ?:)?/i;

export function blockTreeOf(statements: readonly Statement[]): BlockTree {
  const items: Item[] = [];
  const open: Block[] = [];
  const strayDividers: Statement[] = [];
  for (const statement of statements) {
    const { marker } = statement;
    const siblings = open.at(-1)?.branches.at(-1)?.items ?? items;
    const branch: Branch = { header: statement, items: [] };
    if (marker === undefined) siblings.push(statement);
    else if (marker === 'end') open.pop();
    else if (marker === 'divider') {
      // A frame has no branches, so its end is missing or comes after the divider.
      const block = open.findLast(({ isFrame }) => !isFrame);
      if (block === undefined) strayDividers.push(statement);
      else divide(block, branch, open);
    } else {
      if (open.length === MAX_BLOCK_DEPTH) return { items, unclosed: [], strayDividers, tooDeep: statement };
      const block: Block = { keyword: keywordOf(branch), isFrame: marker === 'frame', branches: [branch] };
      siblings.push(block);
      open.push(block);
    }
  }
  return { items, unclosed: open, strayDividers };
}

/** Adds a branch to an open block. The frames that are open inside the block continue in that branch. */
function divide(block: Block, branch: Branch, open: Block[]): void {
  block.branches.push(branch);
  let { items } = branch;
  for (const frame of open.splice(open.indexOf(block) + 1)) {
    const continued: Block = { ...frame, branches: [{ header: frame.branches[0].header, items: [] }] };
    items.push(continued);
    open.push(continued);
    items = continued.branches[0].items;
  }
}

export function isBlock(item: Item): item is Block {
  return 'branches' in item;
}

export function roleOf(block: Block, branch: Branch): BranchRole {
  const [first, second] = block.branches;
  if (second === undefined && block.keyword === 'alt') return 'optional';
  if (second === undefined) return block.keyword === 'break' ? 'exception' : 'always';
  if (isParallel(block)) return 'always';
  // Mermaid's `critical` is an action that must be performed, and each `option` handles one way in which it fails.
  if (block.keyword === 'critical' && keywordOf(second) === 'option') return branch === first ? 'always' : 'exception';
  return 'alternative';
}

/** PlantUML divides any block with `else` or `also`, so only the words show that its branches are concurrent. */
export function isParallel({ keyword, branches: [first, second] }: Block): boolean {
  if (keyword === 'alt') return false;
  const name = keyword === 'group' ? conditionOf(first) : keyword;
  const divider = second && keywordOf(second);
  return /^(?:par(?:2|_over|allel)?|concurrent(?:ly)?)\b/i.test(name) || divider === 'and' || divider === 'also';
}

export function keywordOf({ header }: Branch): string {
  return HEADER_PREFIX.exec(header.text)?.[1]?.toLowerCase() ?? '';
}

/** Returns the text after the keyword, which may be empty. */
export function conditionOf({ header }: Branch): string {
  return header.text.replace(HEADER_PREFIX, '').trim();
}
