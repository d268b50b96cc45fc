/** Two windows on one file: each shows what the other saves, and neither overwrites the other's edits. */
import { expect, onTestFinished } from 'vitest';
import { clickShape } from '../../../shapes';
import { toast } from '../controls';
import { LOSS, REPLY_LOST, changeBanner, eventCount, expectEvent } from '../diagram';
import type { Workbench } from '../workbench';

const SAVE = 'workbench.action.files.save';

export async function twoWindows(first: Workbench): Promise<void> {
  // With auto save, the default in a browser, neither window would have unsaved edits.
  await first.configure('files.autoSave', 'off');
  onTestFinished(() => first.configure('files.autoSave'));
  const path = await first.copyScenario('ch8/reply-lost', 'windows');
  const second = await first.secondWindow();
  onTestFinished(() => second.close());
  await Promise.all([first.openFile(path), second.openFile(path), second.waitForFileWatcher()]);
  const [firstView, secondView] = await Promise.all([first.webview(LOSS), second.webview(LOSS)]);
  await expect.poll(() => eventCount(secondView)).toBe(REPLY_LOST.events);

  await first.page.keyboard.press('F8');
  await expectEvent(firstView, REPLY_LOST.loss);
  await first.page.keyboard.press('u');
  await expect.poll(() => eventCount(firstView)).toBe(REPLY_LOST.withoutLoss);
  await first.page.keyboard.press('Control+S');
  await expect.poll(() => first.readFile(path)).not.toContain('- lose: {');
  await expect.poll(() => eventCount(secondView)).toBe(REPLY_LOST.withoutLoss);

  // The second window edits without saving; then the first one saves another edit.
  await second.execute('faultline.anotherSeed');
  await expect.poll(() => changeBanner(secondView)).toMatch(/^What-if: seed 2/);
  await clickShape(firstView, '.mark.deliver');
  await first.page.keyboard.press('l');
  await expect.poll(() => changeBanner(firstView)).toMatch(/^What-if: lose /);
  await first.execute(SAVE);
  const saved = first.readFile(path);
  expect(saved).toContain('- lose: {');
  await second.execute(SAVE);
  await toast(second.page, /Failed to save/).waitFor();
  await second.screenshot('two-windows');
  expect(first.readFile(path)).toBe(saved);
  expect(await changeBanner(secondView)).toMatch(/^What-if: seed 2/);
}
