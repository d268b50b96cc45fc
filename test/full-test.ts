import { test } from 'vitest';
import { IS_FULL } from './sampling';

const ignore = (): void => undefined;

/** Registers a test that takes over a second and has no smaller form. It runs only with `--full`. */
export const fullTest = (IS_FULL ? test : Object.assign(() => undefined, { each: () => ignore })) as typeof test;
