/** The patterns of one ignore file. */
import ignore from 'ignore';
import type { Ignore } from 'ignore';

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
    return ignore({ ignoreCase, allowRelativePaths: true }).add([...patterns.map(withSimpleGlobstars), ...parents]);
  }

  return {
    ignores(address) {
      const path = address.slice(folder.length).normalize();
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

/** The library differs from Git for a repeated or a final `**`, so it gets an equivalent pattern. */
function withSimpleGlobstars(pattern: string): string {
  return pattern.replace(/(?<=^!?|\/)\*\*(?:\/\*\*)+(?=\/| *$)/g, '**').replace(/\/\*\*(\/?) *$/, '/**/*$1');
}

/** The library compiles a pattern on first use, and throws for some malformed ranges. */
export function isValidPattern(pattern: string): boolean {
  try {
    ignore().add(['*', pattern, '!*', pattern]).test('name');
    return true;
  } catch {
    return false;
  }
}
