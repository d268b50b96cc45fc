/** Runs the tests of study notes with the line endings of Linux and of Windows. */
import { expect } from 'vitest';
import type { LinkReader } from '../../../src/notes/matching/document-links';

export const LINE_ENDINGS = [
  ['LF', '\n'],
  ['CRLF', '\r\n'],
] as const;

/** Returns a reader that also reads each text with CRLF, and asserts that each result is the same. */
export function withBothLineEndings(read: LinkReader): LinkReader {
  return (markdown, path) => {
    const [lf, crlf] = [read(markdown, path), read(markdown.replace(/\r?\n/g, '\r\n'), path)];
    return {
      headings: same(lf.headings, crlf.headings),
      at: (line) => same(lf.at(line), crlf.at(line)),
      figuresAt: (line) => same(lf.figuresAt(line), crlf.figuresAt(line)),
    };
  };
}

function same<T>(lf: T, crlf: T): T {
  expect(crlf, 'the result with CRLF').toEqual(lf);
  return lf;
}
