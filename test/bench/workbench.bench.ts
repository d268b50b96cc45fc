/**
 * Measures opening a recorded trace in a real VS Code, from the click in the Explorer until the first paint and until
 * the last event is loaded. A tiny trace shows the part of the time that does not depend on the size.
 * workbench-opening.bench.ts compares that part with an empty editor.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Frame, Page } from 'playwright-core';
import { startTestServer } from '../vscode/workbench/server';
import { openWorkbench } from '../vscode/workbench/workbench';
import type { Workbench } from '../vscode/workbench/workbench';
import { formatCount, median } from './figure';
import type { Figure } from './figure';
import { traceBytes } from './trace-file';

const RUNS = 3;
const SIZES = [20, 10_000, 100_000, 1_000_000] as const;

interface OpenTimes {
  readonly firstMs: number;
  readonly allMs: number;
}

export async function bench(): Promise<Figure[]> {
  const server = await startTestServer();
  const workbench = await openWorkbench({ server });
  try {
    const figures: Figure[] = [];
    let baselineMs = 0;
    for (const size of SIZES) writeFileSync(join(workbench.folder, fileOf(size)), traceBytes(size));
    // The first open loads the extension's code, so it is not measured.
    await timeToOpen(workbench, SIZES[0]);
    for (const size of SIZES) {
      const opened: OpenTimes[] = [];
      for (let run = 0; run < RUNS; run++) opened.push(await timeToOpen(workbench, size));
      const firstMs = median(opened.map((each) => each.firstMs));
      const allMs = median(opened.map((each) => each.allMs));
      if (size === SIZES[0]) baselineMs = firstMs;
      const note =
        size === SIZES[0]
          ? `median of ${RUNS}`
          : `${Math.round(firstMs - baselineMs)} more than for ${SIZES[0]} events`;
      figures.push({
        name: `in VS Code, ${formatCount(size)} events: first paint`,
        value: Math.round(firstMs),
        unit: 'ms',
        note,
      });
      if (size !== SIZES[0])
        figures.push({
          name: `in VS Code, ${formatCount(size)} events: all there`,
          value: Math.round(allMs),
          unit: 'ms',
        });
    }
    return figures;
  } finally {
    await workbench.close();
    await server.stop();
  }
}

async function timeToOpen(workbench: Workbench, size: number): Promise<OpenTimes> {
  const { page } = workbench;
  const name = fileOf(size);
  const entry = page.locator('.explorer-folders-view .monaco-list-row').filter({ hasText: name });
  await entry.waitFor();
  const start = performance.now();
  await entry.click();
  await waitForFrame(page, name, async (frame) => (await frame.locator('.diagram path').count()) > 0);
  const firstMs = performance.now() - start;
  await waitForFrame(
    page,
    name,
    async (frame) => Number(await frame.locator('.track input').getAttribute('max', { timeout: 1_000 })) === size - 1,
  );
  const allMs = performance.now() - start;
  await workbench.command('View: Close All Editors');
  return { firstMs, allMs };
}

function fileOf(size: number): string {
  return `${formatCount(size).replace(' ', '')}.trace.jsonl`;
}

/** Polls the webview's frame until `predicate` returns true. */
async function waitForFrame(page: Page, name: string, predicate: (frame: Frame) => Promise<boolean>): Promise<void> {
  const deadline = performance.now() + 120_000;
  while (performance.now() < deadline) {
    for (const frame of page.frames()) {
      // VS Code nests two frames, and the inner one is ours. A frame may detach during the check.
      if (frame.parentFrame()?.parentFrame() && (await predicate(frame).catch(() => false))) return;
    }
    await page.waitForTimeout(5);
  }
  throw new Error(`${name} was not shown within two minutes`);
}
