/** Launches Chromium for the browser tests. */
import { chromium } from 'playwright-core';
import type { Browser } from 'playwright-core';
import { recordProbes } from '../scripts/test/probes.mjs';
import { chromiumArgs, ensureChromium } from '../scripts/vscode/ensure-chromium.mjs';

export async function openBrowser(args: readonly string[] = []): Promise<Browser> {
  const browser = await chromium.launch({ executablePath: ensureChromium(), args: [...chromiumArgs, ...args] });
  recordProbes(browser);
  return browser;
}

/** A page of a test closes before the optimizing compilers repay their cost. Benchmarks open their own browser. */
const SHORT_LIVED_PAGES = '--js-flags=--no-maglev --no-turbofan --single-threaded-gc --min-semi-space-size=32';

let shared: Promise<Browser> | undefined;

/** Returns the browser that all tests of this process share. Callers must close the pages that they open. */
export function sharedBrowser(): Promise<Browser> {
  return (shared ??= openBrowser([SHORT_LIVED_PAGES]));
}
