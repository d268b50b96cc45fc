// Regenerates the README screenshots in a real VS Code with the packaged extension. Run `npm run package`, then
//   node scripts/pictures/screenshots.mjs [folder [name…]]
// The default folder is media/screenshots. Review each image before committing. The images ship, so they are
// compressed.
import { copyFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { chromium } from 'playwright-core';
import { chromiumArgs, ensureChromium } from '../vscode/ensure-chromium.mjs';
import { vsix } from '../package.mjs';
import { profileDir, root, say } from '../shell.mjs';
import { shrinkPng } from './small-png.mjs';
import { prepareWorkspace } from '../vscode/suite.mjs';
import { startServer } from '../vscode/server.mjs';
import { waitForStableDom, openFile } from '../vscode/workbench-page.mjs';

const SCENARIO = 'reply-lost.scenario.yaml';
const SHOTS = [
  // The initial view, which shows the whole story.
  { name: 'reply-lost-dark', theme: 'Default Dark Modern', size: { width: 1280, height: 800 } },
  // The fault event with its notes.
  { name: 'stepping-light', theme: 'Default Light Modern', size: { width: 1280, height: 800 }, press: 'Next fault' },
  // The first screen of a recorded trace.
  {
    name: 'trace-dark',
    theme: 'Default Dark Modern',
    size: { width: 1280, height: 800 },
    recording: 'checkout-timeout.otlp.jsonl',
  },
  // The split brain in the bundled logs of a cluster.
  {
    name: 'failover-light',
    theme: 'Default Light Modern',
    size: { width: 1440, height: 900 },
    log: 'redis-split-brain.log',
  },
];

const target = resolve(process.argv[2] ?? join(root, 'media', 'screenshots'));
const names = process.argv.slice(3);
const browser = await chromium.launch({ executablePath: ensureChromium(), args: chromiumArgs });
try {
  for (const shot of SHOTS) if (names.length === 0 || names.includes(shot.name)) await capture(shot);
} finally {
  await browser.close();
}

async function capture({ name, theme, size, press, recording, log }) {
  const home = profileDir('runs', `screenshots-${process.pid}-${name}`);
  const folder = join(home, 'workspace');
  prepareWorkspace(root, folder);
  if (recording !== undefined)
    writeFileSync(
      join(folder, recording),
      gunzipSync(readFileSync(join(root, 'test/fixtures/recorded', `${recording}.gz`))),
    );
  if (log !== undefined) copyFileSync(join(root, 'media/traces/clusters', log), join(folder, log));
  const settings = {
    'workbench.editorAssociations': { '*.otlp.jsonl': 'faultline.recording', '*.log': 'faultline.recording' },
    'workbench.colorTheme': theme,
    'workbench.layoutControl.enabled': false,
    'window.commandCenter': false,
    'workbench.editor.showTabs': 'single',
  };
  const server = await startServer({ folder, home, vsix, settings });
  try {
    const page = await (await browser.newContext({ viewport: size, reducedMotion: 'reduce' })).newPage();
    await page.goto(server.url);
    const view = await openFile(page, recording ?? log ?? `ch8/${SCENARIO}`);
    // Use the mouse, so that no element shows a keyboard focus ring.
    await view.locator('.where').click();
    if (press !== undefined)
      for (const name of ['More controls', press]) await view.getByRole('button', { name }).click();
    if (log !== undefined) await view.locator('.finding.two-leaders .select').click();
    else await view.locator(recording === undefined ? 'fl-notes-panel .page' : '.timeline-footer .omitted').waitFor();
    await page.mouse.move(size.width / 2, 3);
    await waitForStableDom(view);
    if (log !== undefined) await view.locator('.side').evaluate((side) => side.scrollTo(0, 0));
    await page.screenshot({ path: join(target, `${name}.png`), animations: 'disabled', caret: 'hide' });
    shrinkPng(join(target, `${name}.png`));
    say(`${name}.png`);
    await page.context().close();
  } finally {
    await server.stop();
    rmSync(home, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 });
  }
}
