// Regenerates the screenshots of the README and the docs in a real VS Code. Run `npm run package`, then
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
import { smallPng } from './small-png.mjs';
import { prepareWorkspace } from '../vscode/suite.mjs';
import { logIn } from '../vscode/password.mjs';
import { withoutGit } from '../vscode/profile.mjs';
import { startServer } from '../vscode/server.mjs';
import { frameWith, waitForStableDom, openFile } from '../vscode/workbench-page.mjs';

const DARK = 'Default Dark Modern';
const LIGHT = 'Default Light Modern';
const STEPS_TO_VIOLATION = 7;
const STARTER_LAST_LINE = 41;
const LAPTOP = { width: 1280, height: 720 };
const NOTES_FILE = 'chapter-5.md';
const NOTES = `# Designing Data-Intensive Applications

## Chapter 5. Replication

- synchronous replication
- failover
- replication lag
  - monotonic reads
  - read after write`;
const PROSE = `# Designing Data-Intensive Applications

## Chapter 5. Replication

**Read after write.** I save my profile, reload the page, and see the old one: my read went to a follower that lags. Our billing page has this bug.
`;

/**
 * `play` operates the view, and calls `frame` for each frame of the picture, with the new view if it has opened one.
 * `only` selects an element to crop to.
 */
const SHOTS = [
  { name: 'reply-lost', theme: DARK, size: { width: 1100, height: 720 }, file: 'ch8/reply-lost', play: playStory },
  { name: 'comparison', theme: LIGHT, size: LAPTOP, file: 'ch8/lease-pause', play: showComparison },
  { name: 'votes', theme: LIGHT, size: LAPTOP, file: 'ch8/raft-election', play: showOutcome },
  { name: 'sequence', theme: LIGHT, size: { width: 1280, height: 900 }, file: 'ch8/raft-election', play: showSequence },
  {
    name: 'signs',
    theme: LIGHT,
    size: LAPTOP,
    file: 'ch8/reply-lost',
    play: showLegend,
    only: '.legend details .picture',
  },
  { name: 'own-services', theme: LIGHT, size: LAPTOP, starter: 'consumer', play: showCounterexample },
  { name: 'topic-hover', theme: LIGHT, size: { width: 1000, height: 560 }, notes: NOTES, play: showHover },
  { name: 'passage', theme: LIGHT, size: LAPTOP, file: 'ch5/own-write-vanishes', notes: PROSE, play: showPassage },
  {
    name: 'trace-dark',
    theme: DARK,
    size: { width: 1280, height: 800 },
    recording: 'checkout-timeout.otlp.jsonl',
    async play(view, frame) {
      await view.locator('.timeline-footer .omitted').waitFor();
      await frame();
    },
  },
  {
    name: 'failover-light',
    theme: LIGHT,
    size: { width: 1440, height: 900 },
    log: 'redis-split-brain.log',
    async play(view, frame) {
      await view.locator('.finding.two-leaders.selected').waitFor();
      await frame();
    },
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

async function capture({ name, theme, size, file, recording, log, notes, starter, play, only }) {
  const home = profileDir('runs', `screenshots-${process.pid}-${name}`);
  const folder = join(home, 'workspace');
  prepareWorkspace(root, folder);
  if (recording !== undefined)
    writeFileSync(
      join(folder, recording),
      gunzipSync(readFileSync(join(root, 'test/fixtures/recorded', `${recording}.gz`))),
    );
  if (log !== undefined) copyFileSync(join(root, 'media/traces/clusters', log), join(folder, log));
  if (notes !== undefined) writeFileSync(join(folder, NOTES_FILE), notes);
  const settings = {
    'editor.cursorBlinking': 'solid',
    'workbench.editorAssociations': { '*.otlp.jsonl': 'faultline.recording', '*.log': 'faultline.recording' },
    'workbench.colorTheme': theme,
    'workbench.layoutControl.enabled': false,
    'window.commandCenter': false,
    'remote.autoForwardPorts': false,
    'workbench.editor.showTabs': 'single',
  };
  const server = await startServer({ folder, home, vsix, settings: { ...withoutGit, ...settings } });
  try {
    const page = await (await browser.newContext({ viewport: size, reducedMotion: 'reduce' })).newPage();
    await logIn(page.context(), server);
    await page.goto(server.url);
    let view;
    if (notes !== undefined && file === undefined) view = await openNotes(page);
    else if (starter !== undefined) view = await openStarter(page, starter);
    else view = await openDiagram(page, recording ?? log ?? `${file}.scenario.yaml`);
    const frames = [];
    await play(view, async (seconds, shown = view) => {
      await page.mouse.move(size.width / 2, 3);
      await waitForStableDom(shown);
      const area = only === undefined ? page : shown.locator(only).first();
      frames.push({ png: await area.screenshot({ animations: 'disabled', caret: 'hide' }), seconds });
    });
    writeFileSync(join(target, `${name}.png`), smallPng(frames));
    say(`${name}.png`);
    await page.context().close();
  } finally {
    await server.stop();
    rmSync(home, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 });
  }
}

async function openDiagram(page, path) {
  const view = await openFile(page, path);
  // Use the mouse, so that no element shows a keyboard focus ring.
  await view.locator('.where').click();
  return view;
}

async function openNotes(page) {
  await page.locator('.part.sidebar .monaco-list-row', { hasText: NOTES_FILE }).dblclick({ timeout: 60_000 });
  await page.keyboard.press('ControlOrMeta+B');
  // Code lenses move the lines when they appear, which closes a hover.
  await page.locator('.codelens-decoration a').first().waitFor({ timeout: 60_000 });
  return page.mainFrame();
}

/** Copies a starter with “New Scenario…”, and waits for its counterexample. */
async function openStarter(page, id) {
  const input = page.locator('.quick-input-widget input[type="text"]');
  const choose = (text) => page.locator('.quick-input-list .monaco-list-row', { hasText: text }).first().click();
  await page.locator('.activitybar .action-label[aria-label^="Faultline"]').waitFor({ timeout: 60_000 });
  await page.keyboard.press('ControlOrMeta+B');
  await page.keyboard.press('F1');
  await input.fill('>Faultline: New Scenario');
  await choose('New Scenario');
  await choose(`My own services: ${id}`);
  await page.locator('.quick-input-title', { hasText: 'My own services' }).waitFor();
  await page.keyboard.press('Enter');
  return frameWith(page, '.banner.verdict.failed');
}

/** Scrolls the code to the consumer's loop, which the diagram shows failing. */
async function showCounterexample(view, frame) {
  const page = view.page();
  await view.getByRole('button', { name: 'Why, and what prevents it' }).waitFor();
  await page.keyboard.press('ControlOrMeta+1');
  for (let line = 1; line < STARTER_LAST_LINE; line++) await page.keyboard.press('ArrowDown');
  await frame();
}

/** Shows the whole run, steps to the violation, asks why, and tries the remedy. */
async function playStory(view, frame) {
  const { keyboard } = view.page();
  const remedy = view.getByRole('button', { name: /^Try/ }).first();
  await view.locator('fl-chapter-page article').waitFor();
  await keyboard.press('Home');
  for (let step = 1; step < STEPS_TO_VIOLATION; step++) {
    await frame(1.6);
    await keyboard.press('ArrowRight');
  }
  await frame(3);
  await view.getByRole('button', { name: 'Why, and what prevents it' }).click();
  await remedy.waitFor();
  await frame(5);
  await remedy.click();
  await view.getByRole('button', { name: 'Undo' }).waitFor();
  await frame(5);
}

async function showOutcome(view, frame) {
  await view.locator('fl-chapter-page article').waitFor();
  await view.page().keyboard.press('End');
  await frame();
}

async function showPassage(view, frame) {
  await view.getByRole('region', { name: 'From your study notes' }).waitFor();
  await showOutcome(view, frame);
}

/** Opens the scenario beside its first remedy, and goes to the last step. */
async function showComparison(view, frame) {
  const page = view.page();
  await view.locator('fl-chapter-page article').waitFor();
  await view.getByRole('button', { name: 'More controls' }).click();
  await view.getByRole('button', { name: 'Compare with…' }).click();
  await page.locator('.quick-input-list .monaco-list-row', { hasText: 'Remedy' }).first().click();
  const pair = await frameWith(page, '.story-pair .diagram path.mark');
  await pair.locator('.where').click();
  await page.keyboard.press('End');
  await frame(undefined, pair);
}

async function showSequence(view, frame) {
  await view.locator('fl-chapter-page article').waitFor();
  await view.page().keyboard.press('End');
  await view.locator('.view-choice').click();
  await view.getByRole('group', { name: 'Views' }).getByText('Sequence diagram').click();
  await view.locator('fl-sequence-view .messageText').first().waitFor();
  await frame();
}

async function showLegend(view, frame) {
  await view.page().keyboard.press('?');
  await view.getByText('All signs and keys').click();
  await frame();
}

async function showHover(view, frame) {
  const { keyboard, mouse } = view.page();
  // The hover would close if the mouse left the editor later.
  await mouse.move(0, 0);
  for (const key of ['PageDown', 'End', 'ControlOrMeta+K', 'ControlOrMeta+I']) await keyboard.press(key);
  await view.locator('.monaco-hover:visible img').first().waitFor();
  await frame();
}
