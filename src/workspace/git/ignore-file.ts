/** The patterns of one ignore file. */
import ignore from 'ignore';
import type { Ignore } from 'ignore';
import { encodeUtf8 } from '../../base/files/utf8';

const PRIVATE_USE_START = 0xe000;

export interface IgnoreFile {
  /** Whether the last matching pattern ignores an entry, regardless of its parents. Undefined if no pattern matches. */
  ignores(address: string): boolean | undefined;
  /** Returns the file without the patterns that ignore one of the addresses. */
  without(addresses: readonly string[]): IgnoreFile;
}

/** The patterns are relative to `folder`. The address of a folder ends with a slash. */
export function ignoreFile(folder: string, patterns: readonly string[], ignoreCase: boolean): IgnoreFile {
  const matchers: Ignore[] = [];

  /** The library also tests the parents of a path. Another file can include them again, so they are negated here. */
  function createMatcher(parentCount: number): Ignore {
    const parents = Array.from({ length: parentCount }, (_, k) => `!/${'*/'.repeat(k + 1)}`);
    return ignore({ ignoreCase, allowRelativePaths: true }).add([...patterns.map(asBytes), ...parents]);
  }

  return {
    ignores(address) {
      const path = asBytes(address.slice(folder.length).normalize());
      const parentCount = path.replace(/\/$/, '').split('/').length - 1;
      const { ignored, unignored } = (matchers[parentCount] ??= createMatcher(parentCount)).test(path);
      return ignored || unignored ? ignored : undefined;
    },
    without(addresses) {
      const isKept = (pattern: string): boolean => !addresses.some(ignoreFile(folder, [pattern], ignoreCase).ignores);
      return ignoreFile(folder, patterns.filter(isKept), ignoreCase);
    },
  };
}

/**
 * Git matches UTF-8 bytes, so `?` matches half of a Cyrillic letter, and only ASCII letters have a case. The library
 * matches characters, so each other byte becomes a private-use character.
 */
function asBytes(text: string): string {
  const codes = [...encodeUtf8(text)].map((byte) => (byte < 0x80 ? byte : PRIVATE_USE_START + byte));
  return codes.map((code) => String.fromCharCode(code)).join('');
}
