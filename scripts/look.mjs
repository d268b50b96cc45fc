// Packages the extension, opens each file in a real VS Code and takes a screenshot.
//   node scripts/look.mjs media/scenarios/ch8/reply-lost.scenario.yaml
//   node scripts/look.mjs FILE... --theme light,dark --size 1280x720,420x800 --keys End,w --to FOLDER
// Themes: dark, light, hc-dark, hc-light. The keys are sent to the diagram in order. Screenshots are written to
// .cache/looks unless --to is given. The side bar is open, as on a reader's laptop, except in a narrow window.
// --chat selects VS Code's default layout, in which Chat takes a part of the editor's width.
import { copyFileSync, existsSync, mkdirSync, readdirSync, rmSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { chromium } from 'playwright-core';
import { chromiumArgs, ensureChromium } from './vscode/ensure-chromium.mjs';
import { packageVsix, vsix } from './package.mjs';
import { cacheDir, fail, profileDir, root, say } from './shell.mjs';
import { prepareWorkspace } from './vscode/suite.mjs';
import { defaultLayout, withoutGit, writeSettings } from './vscode/profile.mjs';
import { logIn } from './vscode/password.mjs';
import { startServer } from './vscode/server.mjs';
import { waitForStableDom, frameWith } from './vscode/workbench-page.mjs';

const THEMES = {
  dark: 'Default Dark Modern',
  light: 'Default Light Modern',
  'hc-dark': 'Default High Contrast',
  'hc-light': 'Default High Contrast Light',
};
const MIN_WIDTH_WITH_SIDE_BAR = 1000;
const DIAGRAM_CONTENT =
  '.picture .mark, .picture .density, .picture .fold, .picture .span-bar, .system-cover svg, svg.sequence';

const { values, positionals: files } = parseArgs({
  allowPositionals: true,
  options: {
    theme: { type: 'string', default: 'dark' },
    size: { type: 'string', default: '1280x720' },
    keys: { type: 'string', default: '' },
    to: { type: 'string', default: join(cacheDir, 'looks') },
    chat: { type: 'boolean', default: false },
    packed: { type: 'boolean', default: false },
  },
});
const themes = values.theme.split(',');
const unknown = themes.filter((name) => !(name in THEMES));
if (files.length === 0) fail('Specify at least one file.');
const missing = files.filter((file) => !existsSync(file));
if (missing.length > 0) fail(`Not found: ${missing.join(', ')}.`);
if (unknown.length > 0)
  fail(`Unknown theme: ${unknown.join(', ')}. Available themes: ${Object.keys(THEMES).join(', ')}.`);
const sizes = values.size.split(',').map((size) => size.split('x').map(Number));

// --packed reuses the existing VSIX.
if (!values.packed && !(await packageVsix())) process.exit(1);
const target = resolve(values.to);
mkdirSync(target, { recursive: true });
const home = profileDir('runs', `look-${process.pid}`);
const folder = join(home, 'workspace');
prepareWorkspace(root, folder);
mkdirSync(join(folder, 'inputs'), { recursive: true });
const fileNames = files.map((file) => {
  const name = basename(file);
  // Copy sibling scenarios and code too, because a scenario may refer to them.
  const siblings = readdirSync(dirname(resolve(file))).filter(
    (other) => other === name || /\.(?:scenario\.yaml|[jt]s)$/.test(other),
  );
  for (const each of siblings) copyFileSync(join(dirname(resolve(file)), each), join(folder, 'inputs', each));
  return name;
});
// Third-party traces open as text by default, so associate them with the diagram editor.
const EDITOR_ASSOCIATIONS = Object.fromEntries(
  [
    '*.json',
    '*.jsonl',
    '*.ndjson',
    '*.log',
    '*.txt',
    '*.csv',
    '*.har',
    '*.edn',
    '*.pb',
    '*.gz',
    '*.zst',
    '*.mmd',
    '*.puml',
    '*.out',
  ].map((pattern) => [pattern, 'faultline.recording']),
);
const settings = (theme) => ({
  ...withoutGit,
  ...(values.chat ? defaultLayout : {}),
  'workbench.editorAssociations': EDITOR_ASSOCIATIONS,
  'workbench.colorTheme': THEMES[theme],
});
const server = await startServer({ folder, home, vsix, settings: settings(themes[0]) });
const browser = await chromium.launch({ executablePath: ensureChromium(), args: chromiumArgs });
try {
  for (const theme of themes) {
    writeSettings(home, { settings: settings(theme) });
    for (const [width, height] of sizes) {
      const page = await (await browser.newContext({ viewport: { width, height }, reducedMotion: 'reduce' })).newPage();
      await logIn(page.context(), server);
      await page.goto(server.url);
      // The icon appears when VS Code has registered the extension. Before that, a scenario opens as text.
      await page.locator('.activitybar .action-label[aria-label^="Faultline"]').waitFor({ timeout: 120_000 });
      if (width < MIN_WIDTH_WITH_SIDE_BAR) await page.keyboard.press('ControlOrMeta+B');
      for (const name of fileNames)
        await capture(page, name, `${name.replace(/\.(scenario\.yaml|trace\.jsonl|\w+)$/, '')}-${theme}-${width}`);
      await page.context().close();
    }
  }
} finally {
  await browser.close();
  await server.stop();
  rmSync(home, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 });
}

async function capture(page, name, imageName) {
  await openFile(page, name);
  const view = await frameWith(page, DIAGRAM_CONTENT).catch(() => undefined);
  if (view === undefined) say(`${name}: no diagram was rendered.`);
  for (const key of view === undefined ? [] : values.keys.split(',').filter(Boolean)) await page.keyboard.press(key);
  if (view !== undefined) await waitForStableDom(view);
  const path = join(target, `${imageName}.png`);
  await page.screenshot({ path, animations: 'disabled', caret: 'hide' });
  say(path);
  await page.keyboard.press('ControlOrMeta+K');
  await page.keyboard.press('ControlOrMeta+W');
}

/** Opens a file through Quick Open. Retries, because a busy window may drop a keystroke or be slow to search. */
async function openFile(page, name, attempts = 4) {
  await page.keyboard.press('Escape');
  await page.keyboard.press('ControlOrMeta+P');
  try {
    await page.locator('.quick-input-widget input[type="text"]').fill(`inputs/${name}`, { timeout: 10_000 });
    await page
      .locator('.quick-input-list .monaco-list-row')
      .filter({ hasText: name })
      .first()
      .click({ timeout: 15_000 });
  } catch (error) {
    if (attempts === 1) throw error;
    await openFile(page, name, attempts - 1);
  }
}
