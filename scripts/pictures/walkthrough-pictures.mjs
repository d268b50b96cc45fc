// Regenerates the light and dark walkthrough screenshots in a real VS Code with the packaged extension. Run `npm run
// package`, then
//   node scripts/pictures/walkthrough-pictures.mjs [folder]
// The default folder is media/walkthrough. Review each image before committing. The images ship, so they are
// compressed.
import { rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { chromium } from 'playwright-core';
import { chromiumArgs, ensureChromium } from '../vscode/ensure-chromium.mjs';
import { vsix } from '../package.mjs';
import { profileDir, root, say } from '../shell.mjs';
import { shrinkPng } from './small-png.mjs';
import { prepareWorkspace } from '../vscode/suite.mjs';
import { logIn } from '../vscode/password.mjs';
import { withoutGit } from '../vscode/profile.mjs';
import { startServer } from '../vscode/server.mjs';
import { waitForStableDom, frameWith, openFile } from '../vscode/workbench-page.mjs';

const THEMES = { light: 'Default Light Modern', dark: 'Default Dark Modern' };
const SIZE = { width: 1000, height: 760 };

const target = resolve(process.argv[2] ?? join(root, 'media', 'walkthrough'));
const browser = await chromium.launch({ executablePath: ensureChromium(), args: chromiumArgs });
try {
  for (const [theme, name] of Object.entries(THEMES)) await captureAll(theme, name);
} finally {
  await browser.close();
}

async function captureAll(theme, colorTheme) {
  const home = profileDir('runs', `walkthrough-${process.pid}-${theme}`);
  const folder = join(home, 'workspace');
  prepareWorkspace(root, folder);
  const settings = {
    'workbench.colorTheme': colorTheme,
    'workbench.layoutControl.enabled': false,
    'window.commandCenter': false,
    'remote.autoForwardPorts': false,
    'workbench.editor.showTabs': 'single',
  };
  const server = await startServer({ folder, home, vsix, settings: { ...withoutGit, ...settings } });
  try {
    const page = await (await browser.newContext({ viewport: SIZE, reducedMotion: 'reduce' })).newPage();
    await logIn(page.context(), server);
    await page.goto(server.url);
    let view = await openFile(page, 'ch8/reply-lost.scenario.yaml');

    /** Captures the rectangle from the top left corner of `from` to the bottom right corner of `to`. */
    const capture = async (step, from, to = from) => {
      await page.mouse.move(SIZE.width - 3, 3);
      await waitForStableDom(view);
      const [a, b] = [await view.locator(from).first().boundingBox(), await view.locator(to).first().boundingBox()];
      const clip = { x: a.x, y: a.y, width: b.x + b.width - a.x, height: b.y + b.height - a.y };
      const path = join(target, `${step}-${theme}.png`);
      await page.screenshot({ path, clip, animations: 'disabled', caret: 'hide' });
      shrinkPng(path);
      say(`${step}-${theme}.png`);
    };

    const toggleSideArea = async () => {
      await view.getByRole('button', { name: 'More controls' }).click();
      await view.getByRole('button', { name: 'More view options…' }).click();
      await page.locator('.quick-input-widget input[type="text"]').fill('Toggle Side Area');
      await page.locator('.quick-input-list .monaco-list-row', { hasText: 'Toggle Side Area' }).click();
    };

    // The heading spans the full width, so hide the side area to make the diagram match.
    await toggleSideArea();
    await capture('open', '.heading', '.diagram');
    await toggleSideArea();
    await view.locator('.view').press('n');
    await capture('step', '.diagram');
    await capture('read', '.side');
    await view.locator('.view').press('v');
    await view.getByRole('button', { name: 'Why, and what prevents it' }).click();
    await view.getByRole('button', { name: /^Try/ }).waitFor();
    await capture('why', '.side');
    // Drop the first message, which affects the rest of the run.
    await view.getByRole('tab', { name: 'Chapter' }).click();
    await view.locator('.view').focus();
    for (const key of ['Home', 'ArrowRight', 'l']) await page.keyboard.press(key);
    await view.getByLabel('Last change').getByRole('button', { name: 'Undo' }).waitFor();
    await capture('change', '.banner.change', '.split');
    await page.keyboard.press('F1');
    await page.locator('.quick-input-widget input[type="text"]').fill('>Faultline: Open Trace or Log…');
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'Open Trace or Log…' }).first().click();
    await page.getByPlaceholder('Select a trace or a log').fill('facebook');
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'shiviz/facebook.log' }).click();
    view = await frameWith(page, '.diagram :text("loadBalancer")');
    await capture('own', '.diagram');
    await page.context().close();
  } finally {
    await server.stop();
    rmSync(home, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 });
  }
}
