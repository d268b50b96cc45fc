// Regenerates the screenshots of a puzzle, which the walkthrough and the manual share, in a real VS Code with the
// packaged extension. Run `npm run package`, then
//   node scripts/pictures/puzzle-pictures.mjs [folder]
// The default folder is media/walkthrough. Review each image before committing. The images ship, so they are
// compressed.
import { mkdirSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { chromium } from 'playwright-core';
import { chromiumArgs, ensureChromium } from '../vscode/ensure-chromium.mjs';
import { vsix } from '../package.mjs';
import { profileDir, root, say } from '../shell.mjs';
import { shrinkPng } from './small-png.mjs';
import { logIn } from '../vscode/password.mjs';
import { withoutGit } from '../vscode/profile.mjs';
import { startServer } from '../vscode/server.mjs';
import { frameWith, waitForStableDom } from '../vscode/workbench-page.mjs';

const THEMES = { light: 'Default Light Modern', dark: 'Default Dark Modern' };
const SIZE = { width: 1280, height: 720 };

const target = resolve(process.argv[2] ?? join(root, 'media', 'walkthrough'));
const browser = await chromium.launch({ executablePath: ensureChromium(), args: chromiumArgs });
try {
  for (const [name, theme] of Object.entries(THEMES)) await capture(`puzzle-${name}.png`, theme);
} finally {
  await browser.close();
}

async function capture(path, theme) {
  const home = profileDir('runs', `puzzle-pictures-${process.pid}`);
  const folder = join(home, 'workspace');
  mkdirSync(folder, { recursive: true });
  const settings = {
    'workbench.colorTheme': theme,
    'workbench.layoutControl.enabled': false,
    'window.commandCenter': false,
    'remote.autoForwardPorts': false,
    'breadcrumbs.enabled': false,
    'workbench.quickOpen.closeOnFocusLost': false,
  };
  const server = await startServer({ folder, home, vsix, settings: { ...withoutGit, ...settings } });
  try {
    const page = await (await browser.newContext({ viewport: SIZE, reducedMotion: 'reduce' })).newPage();
    await logIn(page.context(), server);
    await page.goto(server.url);
    await page.locator('.activitybar .action-label[aria-label^="Faultline"]').click({ timeout: 60_000 });
    await page.locator('.part.sidebar .monaco-list-row', { hasText: 'Puzzles' }).click({ timeout: 60_000 });
    await page.locator('.part.sidebar .monaco-list-row', { hasText: 'Atomic update of a file' }).click();
    const view = await frameWith(page, '.banner.verdict.failed');
    await page.keyboard.press('F1');
    await page.locator('.quick-input-widget:visible input[type="text"]').fill('>Clear All Notifications');
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'Clear All Notifications' }).first().click();
    await page.mouse.move(SIZE.width / 2, 3);
    await waitForStableDom(view);
    const file = join(target, path);
    const clip = await page.locator('.part.editor').first().boundingBox();
    await page.screenshot({ path: file, clip, animations: 'disabled', caret: 'hide' });
    shrinkPng(file);
    say(path);
    await page.context().close();
  } finally {
    await server.stop();
    rmSync(home, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 });
  }
}
