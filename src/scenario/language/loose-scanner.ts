/** Position tracking and lookahead for the error-tolerant YAML parser (loose-tree.ts). */
import { isLineBreak } from '../../base/wording/text';

/** A saved scanner position, for backtracking. */
export interface ScannerMark {
  readonly offset: number;
  readonly lineStart: number;
}

export class LooseScanner {
  readonly text: string;
  offset = 0;
  private lineStart = 0;

  constructor(text: string) {
    this.text = text;
  }

  /** Returns the character at `delta` from the current offset, or undefined outside the text. */
  peek(delta = 0): string | undefined {
    return this.text[this.offset + delta];
  }

  column(): number {
    return this.offset - this.lineStart;
  }

  mark(): ScannerMark {
    return { offset: this.offset, lineStart: this.lineStart };
  }

  reset(mark: ScannerMark): void {
    this.offset = mark.offset;
    this.lineStart = mark.lineStart;
  }

  atEnd(): boolean {
    return this.offset >= this.text.length;
  }

  atEndOfLine(): boolean {
    return this.atEnd() || isLineBreak(this.peek());
  }

  atOneOf(chars: string): boolean {
    return !this.atEnd() && chars.includes(this.peek()!);
  }

  /** Whether the scanner is at the dash of a block list item. */
  atDash(): boolean {
    return this.peek() === '-' && isSpace(this.peek(1));
  }

  atComment(): boolean {
    return this.peek() === '#' && isSpace(this.peek(-1));
  }

  /** Whether only whitespace precedes the current offset on its line. */
  atIndentation(): boolean {
    return this.text.slice(this.lineStart, this.offset).trim() === '';
  }

  /** Whether the scanner is at a key of a block map. */
  atKey(): boolean {
    return this.findKeyColon() >= 0;
  }

  /** Returns the offset of the colon that ends the block map key at the current offset, or -1 if there is no key. */
  findKeyColon(): number {
    if (this.atOneOf('{}[],|>&*!%@`')) return -1;
    const { text } = this;
    let i = this.offset;
    const quote = text[i];
    if (quote === '"' || quote === "'") {
      for (i++; i < text.length && text[i] !== quote; i++) if (isLineBreak(text[i])) return -1;
      i++;
      while (text[i] === ' ') i++;
      return text[i] === ':' && isSpace(text[i + 1]) ? i : -1;
    }
    for (; i < text.length && !isLineBreak(text[i]); i++) {
      if (text[i] === ':' && isSpace(text[i + 1])) return i;
      if (text[i] === '#' && i > 0 && isSpace(text[i - 1])) return -1;
    }
    return -1;
  }

  skipSpaces(): void {
    while (this.peek() === ' ' || this.peek() === '\t') this.offset++;
  }

  skipToEndOfLine(): void {
    while (!this.atEndOfLine()) this.offset++;
  }

  skipLineBreak(): void {
    if (this.peek() === '\r' && this.peek(1) === '\n') this.offset++;
    this.offset++;
    this.lineStart = this.offset;
  }

  /** Skips whitespace, comments and document markers. Returns false at the end of the text. */
  nextBlockToken(): boolean {
    while (this.skipTrivia()) {
      const atDocumentMarker =
        this.column() === 0 && /^(---|\.\.\.)(\s|$)/.test(this.text.slice(this.offset, this.offset + 4));
      if (!atDocumentMarker) return true;
      this.skipToEndOfLine();
    }
    return false;
  }

  /**
   * Skips whitespace and comments inside a flow collection. Returns false if the collection ends without its closing
   * bracket: at the end of the text, or at a line that is not indented beyond `parentColumn`.
   */
  nextFlowToken(parentColumn: number): boolean {
    if (!this.skipTrivia()) return false;
    return !this.atIndentation() || this.column() > parentColumn || this.atOneOf('}]');
  }

  /** Skips whitespace and comments. Returns false at the end of the text. */
  private skipTrivia(): boolean {
    for (;;) {
      this.skipSpaces();
      if (this.atEnd()) return false;
      if (isLineBreak(this.peek())) this.skipLineBreak();
      else if (this.atComment()) this.skipToEndOfLine();
      else return true;
    }
  }
}

/** The start and the end of the text (undefined) count as whitespace. */
export function isSpace(char: string | undefined): boolean {
  return char === undefined || char === ' ' || char === '\t' || isLineBreak(char);
}
