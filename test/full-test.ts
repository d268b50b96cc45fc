import { test } from 'vitest';
import { IS_FULL } from './sampling';

/** Registers a test that takes several seconds and has no smaller form. It runs only with `--full`. */
export function fullTest(name: string, body: () => unknown, timeoutMs?: number): void {
  if (IS_FULL) test(name, body, timeoutMs);
}
