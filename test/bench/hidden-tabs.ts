/** Measures the memory that hidden tabs of lessons add to the browser's renderer processes. Needs `ps`. */
import { execFileSync } from 'node:child_process';
import type { Page } from 'playwright-core';
import { CONTENTS } from '../../src/notes/course/contents';
import type { Workbench } from '../vscode/workbench/workbench';
import type { Figure } from './figure';

const HIDDEN_TABS = 20;
const LESSONS = ['ch5', 'ch7'].flatMap((chapter) => CONTENTS.get(chapter)!.flatMap(({ names }) => Object.keys(names)));

export async function measureHiddenTabs(workbench: Workbench): Promise<Figure> {
  await workbench.execute('workbench.action.closeAllEditors');
  await openTab(workbench, LESSONS[0]!);
  const before = await memoryOf(workbench.page);
  for (const id of LESSONS.slice(1, HIDDEN_TABS + 1)) await openTab(workbench, id);
  const after = await memoryOf(workbench.page);
  const hidden = (await workbench.page.locator('.tabs-container .tab').count()) - 1;
  return {
    name: `memory of ${hidden} hidden tabs`,
    value: after.residentMb - before.residentMb,
    unit: 'MB',
    note: `resident; ${(after.heapMb - before.heapMb).toFixed(0)} MB of JavaScript heap`,
  };
}

async function openTab(workbench: Workbench, id: string): Promise<void> {
  await workbench.execute('faultline.openItem', id);
  await workbench.webview('.diagram svg path, .panels svg');
  // The next lesson would replace a course tab that is not pinned.
  await workbench.execute('workbench.action.pinEditor');
}

async function memoryOf(page: Page): Promise<{ readonly residentMb: number; readonly heapMb: number }> {
  const session = await page.context().newCDPSession(page);
  await session.send('HeapProfiler.collectGarbage');
  const { usedSize } = await session.send('Runtime.getHeapUsage');
  const browser = await page.context().browser()!.newBrowserCDPSession();
  const { processInfo } = await browser.send('SystemInfo.getProcessInfo');
  const ids = processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => id);
  const sizesKb = execFileSync('ps', ['-o', 'rss=', '-p', ids.join()], { encoding: 'utf8' }).split('\n').map(Number);
  return { residentMb: sizesKb.reduce((sum, each) => sum + each) / 1024, heapMb: usedSize / 1024 ** 2 };
}
