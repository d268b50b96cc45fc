/** Recognizes the labels of inserted quotes. It has no runtime imports, because the preview needs it on activation. */
import type markdownIt from 'markdown-it';
import type { StateBlock, Token } from 'markdown-it';

export const QUOTE_LABEL =
  /^(?:(?:Rule|Report) \(.+?\)|[A-Z]{1,3}\s(?:·|&#183;)\s.+?|Remark by .+?|My remark(?: \(.+?\))?):/s;
/** Matches the location with which the label of a remark without a comment can end. */
export const REMARK_LOCATION = /\s\(((?:steps?\s\d|lane\s|whole\srun).{0,400}?)\)(?=:(?:\*\*|<\/|$))/s;
/** Matches the last comment of a rule or a report, and captures its fingerprint. */
export const END_MARKER = /^<!-- (?:end|report) ([\da-f]+) -->\s*$/;

const REMARK_COMMENT = /^\s*<!--\s*remark\s+(?:[A-Z]+\s+)?[\da-f]{6}/;
const LABELLED_LINE = /^> ?\*\*(?:Rule \(|Report \(|Remark by |My remark(?::| \())/;
const LETTERED_LINE = /^> ?\*\*[A-Z]{1,3} · /;
const BOLD_LINE = /^> ?\*\*/;
const LAST_LINE = /^> ?<!-- (?:end|remark|report) /;
const PICTURE_LINE = /^!\[(?:Space-time diagram|Sequence diagram|Timeline|Span tree): /;
const FENCE_LINE = /^>\s*(?:```|~~~)/;

export function isRemarkComment({ type, content }: Token): boolean {
  return type.startsWith('html_') && REMARK_COMMENT.test(content);
}

/**
 * A markdown-it plugin that ends an inserted quote where the next insertion starts. *Accept Both Changes* leaves no
 * blank line between the two.
 */
export function separateInsertedQuotes(md: ReturnType<typeof markdownIt>): void {
  md.block.ruler.before('blockquote', 'faultline_quote', (state, start, end) => {
    const next = BOLD_LINE.test(lineAt(state, start)) ? nextInsertion(state, start, end) : undefined;
    if (next === undefined) return false;
    // Older versions of the parser continue a paragraph up to `lineMax`.
    const { lineMax } = state;
    state.lineMax = next;
    state.md.block.tokenize(state, start, next);
    state.lineMax = lineMax;
    return true;
  });
}

function nextInsertion(state: StateBlock, start: number, end: number): number | undefined {
  const hasOldLabel = LABELLED_LINE.test(lineAt(state, start));
  let isInCode = false;
  for (let line = start + 1; line < end; line++) {
    const text = lineAt(state, line);
    const followsComment = BOLD_LINE.test(text) && LAST_LINE.test(lineAt(state, line - 1));
    const followsOld =
      hasOldLabel && [LABELLED_LINE, LETTERED_LINE, PICTURE_LINE].some((pattern) => pattern.test(text));
    if (!isInCode && (followsComment || followsOld)) return line;
    if (!text.startsWith('>')) break;
    if (FENCE_LINE.test(text)) isInCode = !isInCode;
  }
  return undefined;
}

function lineAt({ src, bMarks, tShift, eMarks }: StateBlock, line: number): string {
  return src.slice(bMarks[line]! + tShift[line]!, eMarks[line]);
}
