/**
 * A notes file whose writer paired the code fences without regard to lists and quotes, which is called the legacy rule
 * here. Faultline writes by the rules of CommonMark. One file can have notes of both kinds, so the rule is chosen for
 * each note: a note ends at the first line that starts another note under either rule.
 *
 *     - ```js     CommonMark opens a block in the list item. The legacy rule reads text.
 *       ```       CommonMark closes the block. The legacy rule opens one, which would hide the next note.
 */
import { mayHaveFence } from '../base/markdown/code-fences';
import type { FencedBlock } from '../base/markdown/code-fences';
import { codeLinesOf, commonMarkCode } from '../notes/user/code-lines';
import type { CodeLines } from '../notes/user/code-lines';

/** A line that looks like the start of a note, and may be one although it is not read as one. */
export interface DoubtfulLine {
  readonly line: number;
  readonly cause: 'unclosed' | 'ambiguous';
}

type StartsNote = (line: string) => boolean;

const FENCE = /^\uFEFF? {0,3}(`{3,}(?=[^`]*$)|~{3,})(.*)$/;
/** The search for the end of a note doubles its range, so that its cost is proportional to the note's length. */
const FIRST_RANGE_LINES = 16;

export function notesFileCode(
  lines: readonly string[],
  startsNote: StartsNote,
): CodeLines & { readonly doubtful: DoubtfulLine | undefined } {
  const current = commonMarkCode(lines);
  if (!lines.some(mayHaveFence)) return { ...current, doubtful: undefined };
  const legacy = legacyCode(lines);
  const isUnambiguous = current.isCode.every((flag, k) => flag === legacy.isCode[k]);
  const code = isUnambiguous ? current : codeByNote(lines, startsNote);
  const starts = lines.flatMap((line, k) => (startsNote(line) ? k : []));
  const ambiguous = ambiguousAt(lines, starts, code, [current, legacy]);
  // The choice per note has split a quoted note if it leaves a block open that CommonMark closes.
  const isWrongSplit = ambiguous !== undefined && code.openFence !== undefined && current.openFence === undefined;
  return { ...(isWrongSplit ? current : code), doubtful: ambiguous ?? unclosedAt(lines, starts, code) };
}

function legacyCode(lines: readonly string[]): CodeLines {
  const blocks: FencedBlock[] = [];
  let open: { readonly first: number; readonly fence: string } | undefined;
  for (const [k, line] of lines.entries()) {
    const [, fence, info = ''] = FENCE.exec(line) ?? [];
    if (fence === undefined) continue;
    if (open === undefined) open = { first: k, fence };
    else if (fence.startsWith(open.fence) && info.trim() === '') {
      blocks.push({ first: open.first, last: k });
      open = undefined;
    }
  }
  if (open !== undefined) blocks.push({ first: open.first, last: lines.length - 1, unclosedFence: open.fence });
  return codeLinesOf(blocks, lines.length);
}

function codeByNote(lines: readonly string[], startsNote: StartsNote): CodeLines {
  const isCode = new Uint8Array(lines.length);
  let openFence: string | undefined;
  for (let from = 0; from < lines.length;) {
    const code = codeOfNoteAt(lines, from, startsNote);
    isCode.set(code.isCode, from);
    from += code.isCode.length;
    openFence = code.openFence;
  }
  return { isCode, openFence };
}

/** The result has the lines from `from` up to the next note. */
function codeOfNoteAt(allLines: readonly string[], from: number, startsNote: StartsNote): CodeLines {
  for (let count = FIRST_RANGE_LINES; ; count *= 2) {
    const lines = allLines.slice(from, from + count);
    const [current, legacy] = [commonMarkCode(lines), legacyCode(lines)];
    // Faultline never indents the start of a note, so an indented line in a list item's code stays code.
    const isLegacyText = (k: number): boolean => legacy.isCode[k] === 0 && !lines[k]!.startsWith(' ');
    const next = lines.findIndex(
      (line, k) => k > 0 && (current.isCode[k] === 0 || isLegacyText(k)) && startsNote(line),
    );
    if (next < 0 && from + count < allLines.length) continue;
    const end = next < 0 ? lines.length : next;
    const isClosed = (code: CodeLines): boolean => (next < 0 ? code.openFence === undefined : code.isCode[next] === 0);
    const isHiddenHeading = (line: string, k: number): boolean =>
      line.startsWith('## ') && lines[k - 1] === '' && current.isCode[k] === 1 && isLegacyText(k);
    const hidesHeading = lines.slice(0, end).some(isHiddenHeading);
    const code = isClosed(legacy) && (!isClosed(current) || hidesHeading) ? legacy : current;
    return { isCode: code.isCode.subarray(0, end), openFence: next < 0 ? code.openFence : undefined };
  }
}

/**
 * Finds the start of a note in a block whose closing fence is missing. Such a block ends at a fence of a later note.
 * Then it either contains that note's opening fence, or the last fence of the file has no partner.
 */
function unclosedAt(lines: readonly string[], starts: readonly number[], code: CodeLines): DoubtfulLine | undefined {
  let checkedUpTo = 0;
  for (const line of starts) {
    if (code.isCode[line] === 0 || line < checkedUpTo) continue;
    if (code.openFence !== undefined) return { line, cause: 'unclosed' };
    const first = code.isCode.lastIndexOf(0, line) + 1;
    const opening = FENCE.exec(lines[first]!)?.[1];
    for (checkedUpTo = line; code.isCode[checkedUpTo] === 1; checkedUpTo++) {
      const [, fence, info = ''] = FENCE.exec(lines[checkedUpTo]!) ?? [];
      if (fence !== undefined && fence === opening && info.trim() !== '') return { line, cause: 'unclosed' };
    }
  }
  return undefined;
}

/** Finds the start of a note that `code` may have wrong, because a single rule reads the whole file differently. */
function ambiguousAt(
  lines: readonly string[],
  starts: readonly number[],
  code: CodeLines,
  readings: readonly CodeLines[],
): DoubtfulLine | undefined {
  const complete = readings.filter(({ openFence }) => openFence === undefined);
  // Faultline writes a blank line before each note, so the first line of a code block is a quotation.
  const isQuoted = (k: number): boolean =>
    lines[k]!.startsWith(' ') || (code.isCode[k - 2] === 0 && FENCE.test(lines[k - 1]!));
  const line = starts.find((k) => {
    if (complete.every(({ isCode }) => isCode[k] === code.isCode[k])) return false;
    return code.isCode[k] === 1 ? !isQuoted(k) : code.openFence !== undefined;
  });
  return line === undefined ? undefined : { line, cause: 'ambiguous' };
}
