/** Scalars of the error-tolerant YAML parser (loose-tree.ts): plain, quoted, literal and folded. */
import { isLineBreak } from '../../base/wording/text';
import type { Span } from '../scenario';
import type { ScalarTree } from '../parse/yaml-tree';
import { isSpace, type LooseScanner } from './loose-scanner';

const FLOW_INDICATORS = ',[]{}';

/** Parses a scalar outside brackets. It continues on lines that are indented beyond `parentColumn`. */
export function parseScalarInBlock(scanner: LooseScanner, parentColumn: number): ScalarTree {
  if (scanner.atOneOf('|>')) return parseLiteralOrFolded(scanner, parentColumn);
  if (scanner.atOneOf('"\'')) return parseQuoted(scanner, parentColumn);
  const start = scanner.offset;
  let end = start;
  for (;;) {
    while (!scanner.atEndOfLine() && !scanner.atComment()) {
      scanner.offset++;
      if (!isSpace(scanner.peek(-1))) end = scanner.offset;
    }
    if (!isLineBreak(scanner.peek())) break;
    const mark = scanner.mark();
    while (isLineBreak(scanner.peek())) {
      scanner.skipLineBreak();
      scanner.skipSpaces();
    }
    const isIndented = !scanner.atEnd() && scanner.column() > parentColumn;
    if (isIndented && !scanner.atComment() && !scanner.atDash() && !scanner.atKey()) continue;
    scanner.reset(mark);
    break;
  }
  return plainScalar(scanner.text, start, end);
}

/** Parses a scalar inside a flow collection. */
export function parseScalarInFlow(scanner: LooseScanner, parentColumn: number): ScalarTree {
  if (scanner.atOneOf('"\'')) return parseQuoted(scanner, parentColumn);
  const start = scanner.offset;
  let end = start;
  for (;;) {
    while (!scanner.atEndOfLine() && !scanner.atOneOf(FLOW_INDICATORS) && !scanner.atComment()) {
      if (scanner.peek() === ':' && (isSpace(scanner.peek(1)) || FLOW_INDICATORS.includes(scanner.peek(1)!))) break;
      scanner.offset++;
      if (!isSpace(scanner.peek(-1))) end = scanner.offset;
    }
    if (!isLineBreak(scanner.peek())) break;
    const mark = scanner.mark();
    if (scanner.nextFlowToken(parentColumn) && !scanner.atOneOf(`${FLOW_INDICATORS}#:`) && !scanner.atKey()) continue;
    scanner.reset(mark);
    break;
  }
  return plainScalar(scanner.text, start, end);
}

/** Parses a `|` or `>` scalar. Its value is the source text, including the header. */
function parseLiteralOrFolded(scanner: LooseScanner, parentColumn: number): ScalarTree {
  const start = scanner.offset;
  scanner.skipToEndOfLine();
  let end = scanner.offset;
  while (!scanner.atEnd()) {
    const mark = scanner.mark();
    scanner.skipLineBreak();
    scanner.skipSpaces();
    if (!scanner.atEndOfLine() && scanner.column() <= parentColumn) {
      scanner.reset(mark);
      break;
    }
    scanner.skipToEndOfLine();
    if (!scanner.atIndentation()) end = scanner.offset;
  }
  return scalar(start, end, scanner.text.slice(start, end));
}

function parseQuoted(scanner: LooseScanner, parentColumn: number): ScalarTree {
  const { text, offset: start } = scanner;
  const quote = scanner.peek()!;
  const mark = scanner.mark();
  scanner.offset++;
  while (!scanner.atEnd()) {
    const char = scanner.peek();
    if (char === '\\' && quote === '"') scanner.offset += 2;
    else if (char === quote && quote === "'" && scanner.peek(1) === "'") scanner.offset += 2;
    else if (char === quote) {
      scanner.offset++;
      return scalar(start, scanner.offset, decodeQuoted(text.slice(start + 1, scanner.offset - 1), quote));
    } else if (isLineBreak(char)) {
      scanner.skipLineBreak();
      scanner.skipSpaces();
      if (!scanner.atEndOfLine() && scanner.column() <= parentColumn) break;
    } else scanner.offset++;
  }
  // An unterminated string ends with its first line.
  scanner.reset(mark);
  scanner.skipToEndOfLine();
  return scalar(start, scanner.offset, text.slice(start + 1, scanner.offset));
}

/** Returns the text of the key at the span, decoded if it is quoted. */
export function decodeKey(text: string, { start, end }: Span): string {
  const quote = text[start];
  return (quote === '"' || quote === "'") && text[end - 1] === quote && end - start > 1
    ? decodeQuoted(text.slice(start + 1, end - 1), quote)
    : text.slice(start, end);
}

/** Returns a null scalar, which represents a missing or skipped value. */
export function nullScalar(start: number, end = start): ScalarTree {
  return scalar(start, end, null);
}

function scalar(start: number, end: number, value: ScalarTree['value']): ScalarTree {
  return { kind: 'scalar', span: { start, end }, value };
}

function plainScalar(text: string, start: number, end: number): ScalarTree {
  return scalar(start, end, plainValue(foldLines(text.slice(start, end))));
}

function plainValue(source: string): ScalarTree['value'] {
  if (/^(~|null|Null|NULL|)$/.test(source)) return null;
  if (/^(true|True|TRUE)$/.test(source)) return true;
  if (/^(false|False|FALSE)$/.test(source)) return false;
  if (/^[-+]?(\.\d+|\d+(\.\d*)?)([eE][-+]?\d+)?$/.test(source)) return Number(source);
  return source;
}

/** Applies YAML line folding: a line break becomes a space, and an empty line becomes a line break. */
function foldLines(text: string): string {
  return text.includes('\n') || text.includes('\r')
    ? text.replace(/[ \t]*(\r\n|\r|\n)[ \t]*/g, '\n').replace(/\n(\n*)/g, (_, emptyLines: string) => emptyLines || ' ')
    : text;
}

function decodeQuoted(text: string, quote: string): string {
  if (quote === "'") return foldLines(text.replaceAll("''", "'"));
  const escapes: { readonly [char: string]: string } = { n: '\n', t: '\t', r: '\r', '0': '\0' };
  return foldLines(text).replace(/\\(u[\da-fA-F]{4}|.)/g, (_, code: string) =>
    code.length === 5 ? String.fromCharCode(parseInt(code.slice(1), 16)) : (escapes[code] ?? code),
  );
}
