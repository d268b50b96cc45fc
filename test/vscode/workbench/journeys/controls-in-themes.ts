/** Checks the colours of the controls in VS Code's real themes, when a view opens and after each change of theme. */
import type { Frame } from 'playwright-core';
import { expect } from 'vitest';
import { buttonsOffTheme, hasLowContrast, measureControls } from '../../../pages/contrast';
import { LOSS, PAIR, REPLY_LOST, changeBanner, eventCount, expectEvent } from '../diagram';
import { THEMES } from '../workbench';
import type { Theme, Workbench } from '../workbench';

/** A change of theme is slow, so each check starts in the theme in which the previous one ended. */
const TO_DARK = Object.keys(THEMES) as Theme[];
const TO_LIGHT = TO_DARK.toReversed();

export async function controlsInThemes(workbench: Workbench): Promise<void> {
  await workbench.openFile(await workbench.copyScenario('ch8/reply-lost', 'themes'));
  const view = await workbench.webview(LOSS);
  await workbench.execute('faultline.nextFault');
  await expectEvent(view, REPLY_LOST.loss);
  await checkThemes(workbench, view, TO_LIGHT, 'diagram', ['Play']);

  await view.locator('.diagram .view').press('u');
  const compare = view.locator('.banner.change').getByRole('button', { name: 'Compare' });
  // The banner appears before the new run, and a request for a note on the previous run is dropped.
  await expect.poll(() => eventCount(view)).toBe(REPLY_LOST.withoutLoss);
  await expect.poll(() => changeBanner(view)).toContain('No order is charged twice');
  await view.locator('.diagram .view').press('a');
  const noteText = view.getByRole('textbox', { name: 'Text of the note, in Markdown' });
  await noteText.fill('A note');
  await checkThemes(workbench, view, TO_DARK, 'what-if', [
    'Undo',
    'Keep as a Variant',
    'More options',
    'Text of the note, in Markdown',
  ]);
  await noteText.fill('');
  await noteText.press('Escape');

  await compare.click();
  await checkThemes(workbench, await workbench.webview(PAIR), TO_LIGHT, 'comparison', ['Play']);

  await workbench.reset();
  await workbench.openFile(await workbench.copyScenario('ch8/request-lost', 'themes'));
  await workbench.webview(LOSS);
  await workbench.execute('faultline.present');
  await checkThemes(workbench, await workbench.webview('#player button'), TO_DARK, 'present', ['Next']);
}

/** Checks each theme. `expected` has labels of controls that must be among those measured. */
async function checkThemes(
  workbench: Workbench,
  view: Frame,
  themes: Theme[],
  name: string,
  expected: string[],
): Promise<void> {
  for (const theme of themes) {
    await workbench.setTheme(theme);
    await view.locator(`body[data-vscode-theme-kind="${THEMES[theme].bodyClass}"]`).waitFor({ state: 'attached' });
    await workbench.screenshot(`controls-${name}-${theme}`);
    const measured = await measureControls(view);
    expect(measured.map(({ control }) => control)).toEqual(expect.arrayContaining(expected));
    expect.soft(measured.filter(hasLowContrast), `${name}, ${theme}`).toEqual([]);
    expect.soft(await buttonsOffTheme(view), `${name}, ${theme}`).toEqual([]);
  }
}
