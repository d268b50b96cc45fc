/** GitHub's alerts and footnotes, whose markers the parser leaves in the text. */
import type markdownIt from 'markdown-it';
import type { Token } from 'markdown-it';

const ALERT = /^\[!(note|tip|important|warning|caution)\](?=\s|$)/i;
const FOOTNOTE_DEFINITION = /^\[\^([^\s[\]]+)\]:\s*/;
const FOOTNOTE_REFERENCE = /\[\^([^\s[\]]+)\]/g;
const FOOTNOTE_INDENT = 4;

/** A markdown-it plugin that reads a footnote as a paragraph. A footnote of one word is otherwise a link definition. */
export function keepFootnotes(md: ReturnType<typeof markdownIt>): void {
  const paragraphRule = md.block.ruler.getRules('').at(-1)!;
  md.block.ruler.before('reference', 'faultline_footnote', (state, start, end, isSilent) => {
    const line = state.src.slice(state.bMarks[start]! + state.tShift[start]!, state.eMarks[start]);
    if (!FOOTNOTE_DEFINITION.test(line)) return false;
    // The further blocks of a footnote are indented, and would otherwise be code.
    state.blkIndent += FOOTNOTE_INDENT;
    paragraphRule(state, start, end, isSilent);
    md.block.tokenize(state, state.line, end);
    state.blkIndent -= FOOTNOTE_INDENT;
    return true;
  });
}

/** Replaces `[!NOTE]` with “Note:”, and `[^1]` with “[1]”, in the text of block tokens. Code is unchanged. */
export function labelAlertsAndFootnotes(tokens: readonly Token[]): void {
  for (const [at, { type, children }] of tokens.entries())
    if (type === 'inline' && tokens[at - 2]?.type === 'blockquote_open') labelAlert(children ?? []);
  const labels = new Set(tokens.flatMap(({ children }) => labelDefinitions(children ?? [])));
  if (labels.size === 0) return;
  // A marker without a definition can be a regular expression, such as `[^a-z]`.
  const format = (marker: string, label: string): string => (labels.has(label.toLowerCase()) ? `[${label}]` : marker);
  for (const token of tokens.flatMap(({ children }) => children ?? []))
    if (token.type === 'text') token.content = token.content.replace(FOOTNOTE_REFERENCE, format);
}

function labelAlert([first, next]: readonly Token[]): void {
  if (first?.type !== 'text') return;
  const kind = ALERT.exec(first.content)?.[1];
  if (kind === undefined) return;
  first.content = first.content.replace(ALERT, `${kind[0]!.toUpperCase()}${kind.slice(1).toLowerCase()}:`);
  keepLineBreak(next);
}

/** Returns the labels of the footnotes that a paragraph defines, in lower case. */
function labelDefinitions(inline: readonly Token[]): string[] {
  return inline.flatMap((token, at) => {
    const previous = inline[at - 1];
    const startsLine = token.type === 'text' && (previous === undefined || previous.tag === 'br');
    const label = startsLine ? FOOTNOTE_DEFINITION.exec(token.content)?.[1] : undefined;
    if (label === undefined) return [];
    token.content = token.content.replace(FOOTNOTE_DEFINITION, '[$1] ');
    keepLineBreak(previous);
    return label.toLowerCase();
  });
}

function keepLineBreak(token: Token | undefined): void {
  if (token?.type === 'softbreak') token.type = 'hardbreak';
}
