/** Reads a lesson up to a stop as a new reader does, and takes a screenshot of the whole page. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { onTestFinished } from 'vitest';
import { root } from '../bundled';
import { useArimo } from './arimo';
import { hostedRun, showBundled } from './bundled-run';
import type { Stage } from './harness';

export interface LessonStop {
  readonly id: string;
  readonly theme: 'light' | 'dark';
  /** The number of presses of *Next*, or of the first choice at the question. */
  readonly presses: number;
}

/** The editor in a window of 1280 × 720 with the side bar open. */
const SIZE = { width: 924, height: 595 };

export async function editorScreenshot(stage: Stage, stop: LessonStop): Promise<Buffer> {
  const view = await stage.open({ scene: 'none', first: true, query: '&story&track-work', theme: stop.theme, ...SIZE });
  onTestFinished(() => view.close());
  const { page } = view;
  await disableHinting(page);
  await showBundled(view, stop.id, { asks: true });
  return screenshotAt(page, stop, () => page.evaluate(() => window.whenIdle()));
}

export async function playerScreenshot({ browser }: Stage, stop: LessonStop): Promise<Buffer> {
  const page = await browser.newPage({ viewport: SIZE, colorScheme: stop.theme, reducedMotion: 'reduce' });
  onTestFinished(() => page.close());
  await page.goto(exportedPlayerUrl(stop.id));
  // The player starts asynchronously and measures its texts once, so the font must change at a fixed point.
  await page.locator('.p-side .column').waitFor();
  await useArimo(page);
  await disableHinting(page);
  return screenshotAt(page, stop, () => page.evaluate(() => new Promise(requestAnimationFrame)));
}

/** Hinting changes the widths of glyphs, so a paragraph would wrap differently on each system. */
function disableHinting(page: Page): Promise<void> {
  return page.evaluate(() => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync('* { text-rendering: geometricPrecision; }');
    document.adoptedStyleSheets.push(sheet);
  });
}

function exportedPlayerUrl(id: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-pictures-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, `${id}.html`);
  execFileSync(process.execPath, [join(root, 'dist', 'cli.js'), 'export', id, '--out', file], { cwd: folder });
  return pathToFileURL(file).href;
}

async function screenshotAt(
  page: Page,
  { id, presses }: LessonStop,
  rendered: () => Promise<unknown>,
): Promise<Buffer> {
  const { prediction } = await hostedRun(id);
  const choice = page.getByRole('button', { name: prediction!.choices[0]!.text, disabled: false });
  const next = page.getByRole('button', { name: 'Next', exact: true });
  for (let press = 0; press < presses; press++) {
    await rendered();
    await ((await choice.isVisible()) ? choice : next).click();
  }
  await page.mouse.move(0, 0);
  await rendered();
  return page.screenshot({ animations: 'disabled', caret: 'hide' });
}
