// The screenshots, and the steps that lead to each.
import { frameWith, waitForStableDom } from '../vscode/workbench-page.mjs';
import { recordMotion } from './motion.mjs';
import { LOG_FILE, OUTLINE_FILE, STUDY_FILE, TRACE_FILE } from './vscode.mjs';
import {
  closeEditors,
  closeSideBar,
  openChapters,
  openFile,
  openScenario,
  pick,
  press,
  runCommand,
} from './window.mjs';

const LOST_REPLY = 'Lost reply: the retry charges twice';
const ELECTION = 'Majority quorum: three votes';
const NEXT = /^Next$/;
const WHY = 'Why it happened';
const GRID = 'table[data-kind=grid]';
const STOP_SECONDS = 3;
/** With this line in the centre, the editor shows the consumer's loop. */
const STARTER_LINE = 35;
/** The write is lost from 11 ms. A viewer without animation shows the first frame, so that frame has the failure. */
const SKEW_FRAMES = [
  { skewMs: 19, seconds: 1 },
  ...[13, 7].map((skewMs) => ({ skewMs, seconds: 0.2 })),
  { skewMs: 1, seconds: 2 },
  ...[3, 5, 7, 9, 11, 13, 15, 17].map((skewMs) => ({ skewMs, seconds: 0.3 })),
  { skewMs: 19, seconds: 2 },
];

/**
 * `size` is that of the window. `play(page, frame)` calls `frame(view, options)` for each frame. The option `subject`
 * locates the elements to crop to, and `seconds` is the duration of a frame in an animation. An animation starts at the
 * frame with `isFirst`, because a viewer without animation shows only that frame.
 */
export const SHOTS = [
  { name: 'lesson', size: [1280, 720], play: readLesson },
  // A lesson of chapter 5 expands that chapter, which pushes chapter 7 out of the list.
  { name: 'summary', size: [1100, 1100], play: showSummary },
  { name: 'system', size: [1030, 720], play: showSystem },
  { name: 'quorum', size: [1000, 680], play: showQuorum },
  { name: 'clock-skew', size: [1000, 650], play: dragClockSkew },
  { name: 'question', size: [960, 600], play: showQuestion },
  { name: 'run', size: [900, 600], play: showRun },
  { name: 'why', size: [1400, 900], play: showWhy },
  { name: 'what-if', size: [1000, 690], play: showWhatIf },
  { name: 'sequence', size: [1060, 830], play: showSequence },
  { name: 'crash', size: [1100, 800], play: crashLeader },
  { name: 'signs', size: [1280, 720], play: showLegend },
  { name: 'topic-hover', size: [900, 560], play: showHover },
  { name: 'passage', size: [1060, 890], play: showPassage },
  { name: 'trace', size: [1280, 700], play: showTrace },
  { name: 'failover', size: [1280, 860], play: showFailover },
  // These shots write files, so they come last.
  { name: 'note', size: [1000, 600], play: showNote },
  { name: 'remarks', size: [900, 1500], play: showRemark },
  { name: 'own-services', size: [1280, 908], play: showStarter },
  { name: 'puzzle', size: [1280, 760], play: showPuzzle },
];

const button = (view, name) => view.getByRole('button', { name }).first();

async function readLesson(page, frame) {
  await openChapters(page);
  const view = await openScenario(page, LOST_REPLY);
  await page.getByRole('treeitem', { name: 'Lost reply, unread', selected: true }).waitFor();
  const subject = page.locator('.monaco-workbench');
  await frame(view, { subject, seconds: STOP_SECONDS });
  const advance = async (name, isFirst = false) => {
    await recordMotion(view, button(view, name), (seconds) => frame(view, { subject, seconds }));
    await frame(view, { subject, seconds: STOP_SECONDS, isFirst });
  };
  await advance(NEXT, true);
  while (await view.locator('[data-screen=step]').isVisible()) await advance(NEXT);
  await advance('The shop looks up each order number');
  await advance(NEXT);
}

async function showQuorum(page, frame) {
  const view = await openScenario(page, ELECTION);
  await press(view, 'End');
  await frame(view);
}

async function showSystem(page, frame) {
  const view = await openScenario(page, 'Sloppy quorum');
  await view.locator('.system-cover svg').waitFor();
  await frame(view);
}

async function dragClockSkew(page, frame) {
  const view = await openScenario(page, 'Last write wins: clock skew discards');
  await press(view, 'End');
  await view.locator('.value-control[aria-busy=false]').first().waitFor();
  await view.getByRole('slider', { name: 'Clock of node-1 is ahead by' }).hover();
  await page.mouse.down();
  for (const { skewMs, seconds } of SKEW_FRAMES) {
    // The track has one cell for each millisecond.
    const cell = await view.locator('.control-track i').nth(skewMs).boundingBox();
    await page.mouse.move(cell.x + cell.width / 2, cell.y);
    await view.locator('.banner.change', { hasText: new RegExp(`by ${skewMs}.ms`) }).waitFor();
    await view.locator('.sentence-bar.what-if').waitFor();
    await frame(view, { subject: view.locator('.split'), seconds });
  }
  await page.mouse.up();
  await button(view, 'Undo').click();
}

async function showQuestion(page, frame) {
  // Only a first visit hides the future.
  await runCommand(page, 'Faultline: Reset Reading Progress…');
  await page.getByRole('button', { name: 'Reset', exact: true }).click();
  const view = await openScenario(page, LOST_REPLY);
  await view.locator('.lesson').waitFor();
  while (await view.locator('[data-screen=step]').isVisible()) {
    await button(view, NEXT).click();
    await waitForStableDom(view);
  }
  await frame(view);
  await button(view, 'Show the whole run').click();
}

async function showRun(page, frame) {
  const view = await openScenario(page, LOST_REPLY);
  await press(view, 'End');
  await frame(view, { subject: view.locator('.diagram, .sentence-bar') });
}

async function showWhy(page, frame) {
  const view = await openScenario(page, LOST_REPLY);
  await press(view, 'End', 'Home', 'v');
  await button(view, WHY).click();
  await button(view, 'Try an idempotency key').waitFor();
  await frame(view, { subject: view.locator('.open-fold, .folds') });
  await button(view, WHY).click();
}

async function showWhatIf(page, frame) {
  const view = await openScenario(page, LOST_REPLY);
  await press(view, 'End', 'Home', 'ArrowRight', 'l');
  await view.locator('.sentence-bar', { hasText: 'alice’s charge times out' }).waitFor();
  await press(view, 'End');
  await frame(view);
}

async function showSequence(page, frame) {
  const view = await openScenario(page, ELECTION);
  await press(view, 'End', 'i');
  await view.locator('fl-sequence-view .seq-label').first().waitFor();
  await frame(view, { subject: view.locator('fl-sequence-view') });
  await press(view, 'i');
}

async function crashLeader(page, frame) {
  const view = await openScenario(page, ELECTION);
  await press(view, 'End', 'i');
  const leader = view.locator('fl-sequence-view').getByText('s4', { exact: true }).filter({ visible: true }).first();
  await leader.waitFor();
  await frame(view, { seconds: 2 });
  await leader.click();
  const crash = view.getByRole('menuitem', { name: 'Crash', exact: true });
  await crash.hover();
  await frame(view, { seconds: 2, isFirst: true });
  await crash.click();
  await page.mouse.move(0, 0);
  await view.locator('.sentence-bar', { hasText: 's5 is now the leader' }).waitFor();
  await frame(view, { seconds: 5 });
  await button(view, 'Undo').click();
  await press(view, 'i');
}

async function showSummary(page, frame) {
  await openChapters(page);
  await page.getByRole('treeitem').filter({ hasText: '7. Transactions' }).click();
  // Until the chapter is expanded, the first summary belongs to another one.
  await page
    .getByRole('treeitem', { name: /^Write skew/ })
    .first()
    .waitFor();
  await page
    .getByRole('treeitem', { name: /^Summary/ })
    .first()
    .click();
  const view = await frameWith(page, GRID);
  await closeSideBar(page);
  const subject = view.locator(GRID).first();
  await subject.scrollIntoViewIfNeeded();
  await frame(view, { subject });
}

async function showLegend(page, frame) {
  const view = await openScenario(page, LOST_REPLY);
  await press(view, 'End', '?');
  await view.getByText('All symbols and keys').click();
  await frame(view, { subject: view.locator('.legend details .picture').first() });
}

async function showHover(page, frame) {
  await openFile(page, OUTLINE_FILE);
  // Code lenses move the lines when they appear, which closes a hover. So does a mouse that leaves the editor.
  await page.locator('.codelens-decoration a').first().waitFor();
  await page.mouse.move(0, 0);
  for (const key of ['PageDown', 'End', 'ControlOrMeta+K', 'ControlOrMeta+I']) await page.keyboard.press(key);
  await page.locator('.monaco-hover:visible img').first().waitFor();
  await frame(page.mainFrame(), { subject: page.locator('.view-line > span, .monaco-hover') });
}

async function showPassage(page, frame) {
  const view = await openScenario(page, 'Read-after-write: alice does not see');
  await press(view, 'End');
  await view.getByRole('region', { name: 'From your study notes' }).waitFor();
  await frame(view);
}

async function showTrace(page, frame) {
  await openFile(page, TRACE_FILE);
  const view = await frameWith(page, '.finding');
  await press(view, 'End');
  await frame(view);
}

async function showFailover(page, frame) {
  await openFile(page, LOG_FILE);
  await frame(await frameWith(page, '.finding.two-leaders.selected'));
}

async function showNote(page, frame) {
  const view = await openScenario(page, LOST_REPLY);
  await press(view, 'End', 'Home', 'ArrowRight', 'ArrowRight', 'ArrowRight', 'a');
  const editor = view.getByRole('textbox', { name: 'Text of the note, in Markdown' });
  await editor.fill('Our client also retries.');
  await editor.press('ControlOrMeta+Enter');
  await view.locator('.diagram', { hasText: 'Our client' }).waitFor();
  await runCommand(page, 'Clear All Notifications');
  await press(view);
  await frame(view, { subject: view.locator('.diagram') });
}

/** Inserts the note of the shot `note`, which must run first. */
async function showRemark(page, frame) {
  await openFile(page, STUDY_FILE);
  await page.locator('.view-line', { hasText: 'Unreliable' }).waitFor();
  await page.keyboard.press('ControlOrMeta+End');
  await runCommand(page, 'View: New Editor Group to the Right');
  await press(await openScenario(page, LOST_REPLY), 'End');
  await runCommand(page, 'Faultline: Insert into Study Notes');
  await page.getByPlaceholder('Select the notes to insert').press('Enter');
  await page.locator('.view-line', { hasText: 'A · ' }).waitFor();
  await runCommand(page, 'File: Save All Files');
  await closeEditors(page);
  await openFile(page, STUDY_FILE);
  await page.locator('.view-line').first().waitFor();
  await page.keyboard.press('ControlOrMeta+Shift+V');
  // The preview reloads when the diagram with its slider replaces the image.
  const view = await frameWith(page, '.markdown-body input[type=range]');
  await runCommand(page, 'Clear All Notifications');
  await frame(view, { subject: view.locator('h2, blockquote') });
}

async function showStarter(page, frame) {
  await runCommand(page, 'Faultline: New Scenario…');
  await pick(page, '', 'My own services: consumer');
  await page.locator('.quick-input-title', { hasText: 'My own services' }).waitFor();
  await page.keyboard.press('Enter');
  const view = await frameWith(page, '.banner.verdict.failed');
  await runCommand(page, 'Focus First Editor Group');
  await page.keyboard.press('F1');
  await pick(page, `:${STARTER_LINE}`, `line ${STARTER_LINE}`);
  await frameCodeAndRun(view, frame);
}

async function showPuzzle(page, frame) {
  await runCommand(page, 'Faultline: Solve a Puzzle…');
  await pick(page, 'Atomic update of a file');
  await frameCodeAndRun(await frameWith(page, '.banner.verdict.failed'), frame);
}

async function frameCodeAndRun(view, frame) {
  const page = view.page();
  await runCommand(page, 'Clear All Notifications');
  await frame(view, {
    subject: [
      page.locator('.part.editor .tabs-and-actions-container'),
      view.locator('.diagram, .sentence-bar:visible'),
    ],
  });
}
