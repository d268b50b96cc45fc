/**
 * A journey is a test that uses Faultline in a real VS Code window, the way a user does. Opening a window is slow, so
 * the journeys of a test file share one. Each journey starts with no editor open, and must not depend on another.
 *
 * To add a journey, export a function from a file in `journeys/` and list it in one of the test files.
 */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, test } from 'vitest';
import { root } from '../../../scripts/shell.mjs';
import { openWorkbench } from './workbench';
import type { Workbench, WorkbenchOptions } from './workbench';

type Journey = (workbench: Workbench) => Promise<void>;

interface WindowOptions extends WorkbenchOptions {
  /** Leaves the window as VS Code has opened it. The file can then have only one journey. */
  readonly keepsLayout?: boolean;
}

/** A journey has many steps, each with its own shorter timeout. */
const JOURNEY_TIMEOUT_MS = 300_000;
const FAILURE_SCREENSHOTS = join(root, 'test-results', 'workbench');

/** Opens a window for the calling test file, and returns the function that declares a journey in that window. */
export function journeysInWindow(options?: WindowOptions): (title: string, journey: Journey) => void {
  let workbench: Workbench;
  beforeAll(async () => {
    workbench = await openWorkbench(options);
  });
  afterAll(() => workbench?.close());
  return (title, journey) =>
    test(title, { timeout: JOURNEY_TIMEOUT_MS }, async ({ onTestFailed }) => {
      onTestFailed(async () => {
        mkdirSync(FAILURE_SCREENSHOTS, { recursive: true });
        await workbench.page.screenshot({ path: join(FAILURE_SCREENSHOTS, `${journey.name}.png`) });
      });
      if (options?.keepsLayout !== true) await workbench.reset();
      await journey(workbench);
    });
}
