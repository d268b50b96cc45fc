/** Finds the lines of a note that are code. */
import { fencedBlocks } from '../../base/markdown/code-fences';
import type { FencedBlock } from '../../base/markdown/code-fences';

export interface CodeLines {
  /** 1 for each line of a fenced block, including its fences. */
  readonly isCode: Uint8Array;
  /** The fence that is still open after the last line. */
  readonly openFence: string | undefined;
}

/** HTML is text here, so that an unclosed tag or comment in one note cannot change how the next note is parsed. */
export function commonMarkCode(lines: readonly string[]): CodeLines {
  return codeLinesOf(fencedBlocks(lines, { html: false }), lines.length);
}

export function codeLinesOf(blocks: readonly FencedBlock[], lineCount: number): CodeLines {
  const isCode = new Uint8Array(lineCount);
  for (const { first, last } of blocks) isCode.fill(1, first, last + 1);
  return { isCode, openFence: blocks.at(-1)?.unclosedFence };
}
