/** Collects changes of a document's pictures and remarks. Each change refers to the lines of the original text. */
import { linkPath } from '../markdown/markdown-text';
import { pictureLinksIn } from '../user/links-in-text';
import type { PictureEdit } from '../user/picture-edit';
import type { InsertedRemark, LinkedPicture } from './inserted-remarks';

const LINE_ENDING = /\r\n|[\r\n]/g;
const LETTER_IN_LABEL = /(?<=\*\*|__)[A-Z]{1,3}(?=\s|$)/;
const LETTER_IN_COMMENT = /(?<=<!-- remark )[A-Z]+/;
const LAST_COMMENT = /<!--\s+remark\s(?![^]*<!--\s+remark\s)[^]*?-->/;
/** Matches the markers of the lists and quotes around a remark, in its first line. */
const CONTAINER_PREFIX = /^[\s>\d.)+*-]*(?=>)/;

export class DocumentDraft {
  /** An entry can hold several lines. Undefined is a removed line. */
  readonly #lines: (string | undefined)[];
  readonly #lineEndings: readonly string[];
  /** The text that follows a line. */
  readonly #additions = new Map<number, string>();

  constructor(markdown: string) {
    this.#lines = markdown.split(LINE_ENDING);
    this.#lineEndings = markdown.match(LINE_ENDING) ?? [];
  }

  /** Returns the new text up to an original line, with LF line endings. */
  text(end?: number): string {
    return this.#lines
      .slice(0, end)
      .flatMap((_, k) => this.#newTextOf(k) ?? [])
      .join('\n');
  }

  /** Returns the new text, in which each line keeps its ending. */
  textWithOwnLineEndings(): string {
    const last = this.#lines.findLastIndex((_, k) => this.#newTextOf(k) !== undefined);
    const texts = this.#lines.map((_, k) => {
      const ending = this.#lineEndings[k] ?? this.#lineEndings.at(-1) ?? '\n';
      const text = this.#newTextOf(k);
      return text === undefined ? '' : text.replaceAll('\n', ending) + (k < last ? ending : '');
    });
    return texts.join('');
  }

  apply({ line, start, endLine, end, text }: PictureEdit): void {
    // A plain insertion is at the end of its line.
    if (line === endLine && start === end) this.#additions.set(line, (this.#additions.get(line) ?? '') + text);
    else
      this.#replaceLines(
        line,
        endLine + 1,
        this.#lines[line]!.slice(0, start) + text + this.#lines[endLine]!.slice(end),
      );
  }

  relabel({ line, end }: InsertedRemark, letter: string): void {
    this.#lines[line] = this.#lines[line]?.replace(LETTER_IN_LABEL, letter);
    for (let k = line; k < end; k++) this.#lines[k] = this.#lines[k]?.replace(LETTER_IN_COMMENT, letter);
  }

  /** Replaces only the comment, so that an edited remark keeps its text. It must be the first change of the remark. */
  replaceComment({ line, end }: InsertedRemark, comment: string): void {
    const quote = this.#lines.slice(line, end).join('\n');
    const lines = quote.replace(LAST_COMMENT, () => comment).split('\n');
    for (let k = line; k < end; k++) this.#lines[k] = lines[k - line];
  }

  replace({ line, end }: Pick<InsertedRemark, 'line' | 'end'>, quote: string): void {
    const prefix = this.#prefixAt(line);
    this.#replaceLines(line, end, prefix + quote.replaceAll('\n', `\n${prefix.replace(/[^\s>]/g, ' ')}`));
  }

  /** Returns the quote without its indentation. */
  remove({ line, end }: InsertedRemark): string {
    const prefix = this.#prefixAt(line);
    const indent = new RegExp(`^[\\s>]{0,${prefix.length}}(?=>)`);
    const quote = this.#lines
      .slice(line, end)
      .map((text = '', k) => (k === 0 ? text.slice(prefix.length) : text.replace(indent, '')));
    const hasMarker = /[^\s>]/.test(prefix);
    this.#replaceLines(line, end, hasMarker ? prefix.trimEnd() : undefined);
    const previous = this.#lines.findLastIndex((text, k) => k < line && text !== undefined);
    if (!hasMarker && this.#lines[previous]?.trim() === '' && this.#lines[end]?.trim() === '')
      this.#lines[previous] = undefined;
    return quote.join('\n');
  }

  /** Replaces a remark with an empty comment, so that the other text keeps its lines and its containers. */
  blank({ line, end }: InsertedRemark): void {
    const prefix = this.#prefixAt(line);
    this.#lines.fill(prefix.replace(/[^\s>]/g, ' '), line, end);
    this.#lines[line] = `${prefix}<!-- -->`;
  }

  removeComment(comment: string): void {
    for (const [line, text] of this.#lines.entries()) if (text?.trim() === comment) this.#lines[line] = undefined;
  }

  /** Replaces the first occurrence of a text in a line. */
  replaceInLine(line: number, text: string, replacement: string): void {
    this.#lines[line] = this.#lines[line]?.replace(text, () => replacement);
  }

  /** The definition of a reference link can also be above its picture. */
  relink({ line, path }: LinkedPicture, newPath: string): void {
    for (let offset = 0; offset < this.#lines.length; offset++) {
      const at = (line + offset) % this.#lines.length;
      const text = this.#lines[at] ?? '';
      const link = pictureLinksIn(text).find((each) => each.path === path);
      if (link === undefined) continue;
      this.#lines[at] = text.slice(0, link.start) + linkPath(newPath) + text.slice(link.end);
      return;
    }
  }

  #newTextOf(line: number): string | undefined {
    const [text, added] = [this.#lines[line], this.#additions.get(line)];
    return text === undefined ? added?.slice(1) : text + (added ?? '');
  }

  #prefixAt(line: number): string {
    return CONTAINER_PREFIX.exec(this.#lines[line]!)?.[0] ?? '';
  }

  #replaceLines(line: number, end: number, text: string | undefined): void {
    this.#lines.fill(undefined, line, end);
    this.#lines[line] = text;
  }
}
