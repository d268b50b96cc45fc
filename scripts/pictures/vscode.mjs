// Starts a VS Code with the packaged extension and the files that the screenshots show.
import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { vsix } from '../package.mjs';
import { profileDir, root } from '../shell.mjs';
import { logIn } from '../vscode/password.mjs';
import { stillSettings } from '../vscode/profile.mjs';
import { startServer } from '../vscode/server.mjs';
import { withPage } from './browser.mjs';

export const TRACE_FILE = 'checkout-timeout.otlp.jsonl';
export const LOG_FILE = 'redis-split-brain.log';
export const OUTLINE_FILE = 'chapter-7.md';
export const STUDY_FILE = 'chapter-8.md';
const STUDY_NOTES = `# DDIA, chapter 8

## Unreliable networks

`;
const OUTLINE = `# DDIA, chapter 7: Transactions

- lost update
- dirty read`;
const PROSE = `# DDIA, chapter 5: Replication

**Read after write.** I save my profile, reload the page, and see the old one: my read went to a follower that lags.
`;

const SETTINGS = {
  ...stillSettings,
  'breadcrumbs.enabled': false,
  'editor.fontFamily': "Consolas, Menlo, 'Liberation Mono', monospace",
  'editor.occurrencesHighlight': 'off',
  'editor.renderLineHighlight': 'none',
  'editor.stickyScroll.enabled': false,
  'faultline.notes.author': 'me',
  'remote.autoForwardPorts': false,
  'workbench.colorTheme': 'Default Light Modern',
  'workbench.editorAssociations': { '*.otlp.jsonl': 'faultline.recording', '*.log': 'faultline.recording' },
  'workbench.quickOpen.closeOnFocusLost': false,
  // The page's media query decides, so that one shot can enable motion.
  'workbench.reduceMotion': 'auto',
};

/** Calls `use` with the page of a new window, and stops VS Code afterwards. */
export async function withVsCode(use) {
  const home = profileDir('runs', `screenshots-${process.pid}`);
  const folder = join(home, 'workspace');
  writeWorkspace(folder);
  const server = await startServer({ folder, home, vsix, settings: SETTINGS });
  try {
    await withPage({}, async (page) => {
      page.setDefaultTimeout(120_000);
      await logIn(page.context(), server);
      await page.goto(server.url);
      await page.locator('.activitybar .action-label[aria-label^="Faultline"]').waitFor();
      await use(page);
    });
  } finally {
    await server.stop();
    rmSync(home, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 });
  }
}

function writeWorkspace(folder) {
  mkdirSync(folder, { recursive: true });
  const trace = gunzipSync(readFileSync(join(root, 'test/fixtures/recorded', `${TRACE_FILE}.gz`)));
  writeFileSync(join(folder, TRACE_FILE), trace);
  copyFileSync(join(root, 'media/traces/clusters', LOG_FILE), join(folder, LOG_FILE));
  writeFileSync(join(folder, OUTLINE_FILE), OUTLINE);
  writeFileSync(join(folder, 'chapter-5.md'), PROSE);
  writeFileSync(join(folder, STUDY_FILE), STUDY_NOTES);
}
