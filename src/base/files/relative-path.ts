/** Relative paths with `/`, inside a root folder. */

/**
 * Resolves a relative path: `../b.scenario.yaml` from `ch8/a.scenario.yaml` is `b.scenario.yaml`. Returns undefined if
 * it escapes the root.
 */
export function resolvePath(currentPath: string, path: string): string | undefined {
  const steps = currentPath.split('/').slice(0, -1);
  for (const step of path.split('/')) {
    if (step === '.' || step === '') continue;
    if (step !== '..') steps.push(step);
    else if (steps.pop() === undefined) return undefined;
  }
  return steps.join('/');
}

/** Returns the text after the last `/`, which is empty after a trailing slash. A backslash is not a separator. */
export function baseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** Explains why a path cannot be resolved. A backslash is refused everywhere, so that a file works on every system. */
export function unresolvedText(path: string): string {
  return path.includes('\\') ? 'has a backslash; write paths with “/”, also on Windows' : 'is outside the open folder';
}
