import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll } from 'vitest';
import { sharedBrowser } from '../../browser';
import { root } from '../../bundled';
import { goToFragment } from '../fragment';

/** Exports a chapter, a scenario or a list such as `['ch8/reply-lost']`, with its controls, before the tests of the current suite. */
export function exportedPlayer(subject: string | readonly string[]) {
  let folder: string;
  let page: Page;
  const file = (): string => join(folder, 'player.html');
  const url = (): string => pathToFileURL(file()).href;
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'faultline-lessons-'));
    mkdirSync(join(folder, '.git'));
    const input = typeof subject === 'string' ? subject : writeLinks(folder, subject);
    execFileSync(process.execPath, [join(root, 'dist', 'cli.js'), 'export', input, '--out', file()], { cwd: folder });
    page = await (await sharedBrowser()).newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' });
  });
  afterAll(async () => {
    await page?.close();
    rmSync(folder, { recursive: true });
  });
  async function open(id: string): Promise<Page> {
    if (page.url() === 'about:blank') await page.goto(`${url()}#${id}/1`);
    else await goToFragment(page, `${id}/1`);
    return page;
  }
  return { file, url, open };
}

function writeLinks(folder: string, paths: readonly string[]): string {
  const sections = paths.map((path) => `# ${path.split('/')[1]}\n\n[Run](faultline:/scenarios/${path}.scenario.yaml)`);
  writeFileSync(join(folder, 'lessons.md'), sections.join('\n\n'));
  return 'lessons.md';
}
