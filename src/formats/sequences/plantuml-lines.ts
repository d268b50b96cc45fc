/** Splits PlantUML source into statements: removes comments, and joins or drops the lines of multi-line constructs. */
import type { SourceLine, Statement } from './sequence';

interface MultiLine {
  readonly start: RegExp;
  readonly end: RegExp;
  /** True if the inner lines are the statement's text. Otherwise they are dropped. */
  readonly isText?: true;
}

const MULTI_LINE: readonly MultiLine[] = [
  {
    start: /^(?:[&/] ?)?[hr]?note (?:left|right|over|across|top|bottom)\b[^:]*$/i,
    end: /^end ?[hr]?note$/i,
    isText: true,
  },
  { start: /^(?:& ?)?ref(?: ?#\w+)? over [^:]*$/i, end: /^end(?: ?ref)?$/i, isText: true },
  {
    start: /^(?:(?:left|right|center) )?(?:title|header|footer|caption)$/i,
    end: /^end ?(?:title|header|footer|caption)$/i,
  },
  { start: /^legend(?: (?:top|bottom|left|right|center))*$/i, end: /^end ?legend$/i },
  { start: /^(?:skinparam|sprite) [^}]*\{$/i, end: /^\}$/ },
  { start: /^<style>(?!.*<\/style>)/i, end: /<\/style>/i },
  { start: /^participant .*\[$/i, end: /\]$/ },
  {
    start: /^!(?:(?:unquoted )?(?:procedure|function)(?!.*!return)|definelong) /i,
    end: /^!end ?(?:procedure|function|definelong)/i,
  },
];

const MARKUP_TAG =
  /(?<!<)<(?:[$&][\w-][^<>]{0,40}|\/?[bius]|\/(?:color|size|font|back)|(?:color|size|font|back)[ :][^<>]{1,40})>/gi;
/** Two asterisks before a space create a participant. */
const BOLD = /\*\*(?=[^\s:])(.{1,500}?)\*\*/g;

export function* plantUmlStatements(lines: readonly SourceLine[]): Generator<Statement> {
  let open: { readonly first: SourceLine; readonly kind: MultiLine; readonly inner: string[] } | undefined;
  for (const line of withoutComments(lines)) {
    if (open === undefined) {
      const kind = MULTI_LINE.find(({ start }) => start.test(line.text));
      if (kind === undefined) yield { ...line, text: withoutStyles(line.text) };
      else open = { first: line, kind, inner: [] };
    } else if (open.kind.end.test(line.text)) {
      const { first, kind, inner } = open;
      const text = `${first.text} : ${withoutStyles(inner.join('\\n'))}`;
      yield kind.isText === true ? { ...first, text } : first;
      open = undefined;
    } else open.inner.push(line.text);
  }
  if (open !== undefined) yield { ...open.first, isUnclosed: true };
}

/** Removes sprites, icons, style tags and the marks of bold text. Other text in angle brackets may be a placeholder. */
export function withoutStyles(text: string): string {
  return text.replace(MARKUP_TAG, '').replace(BOLD, '$1');
}

/** Yields the lines that are not empty or comments, with single spaces. */
function* withoutComments(lines: readonly SourceLine[]): Generator<Statement> {
  let comment: SourceLine | undefined;
  for (const line of lines) {
    let text = line.text.replace(/\s+/g, ' ').trim();
    if (comment === undefined && text.startsWith("/'")) [comment, text] = [line, text.slice(2)];
    if (comment !== undefined) {
      const end = text.indexOf("'/");
      if (end < 0) continue;
      [comment, text] = [undefined, text.slice(end + 2).trim()];
    }
    if (text.endsWith("'/") && text.includes("/'")) text = text.slice(0, text.lastIndexOf("/'")).trim();
    if (text !== '' && !text.startsWith("'")) yield { number: line.number, text };
  }
  if (comment !== undefined) yield { ...comment, isUnclosed: true };
}
