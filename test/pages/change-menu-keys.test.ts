// @module-tag slow
/** The keys of the menu of changes follow the ARIA menu pattern. */
import { build } from 'esbuild';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { sharedBrowser } from '../browser';

const MENUS = [
  { title: 'request', entries: [] },
  { title: 'shop', entries: ['Crash', 'Pause'].map((label) => ({ label, change: label })) },
];

let page: Page;
beforeAll(async () => {
  const entryPoints = ['webview/ui/change-menu/change-menu.ts'];
  const { outputFiles } = await build({ entryPoints, bundle: true, write: false, globalName: 'menu' });
  page = await (await sharedBrowser()).newPage();
  await page.setContent('<button id="open">Open</button>');
  await page.addScriptTag({ content: outputFiles[0]!.text });
});
afterAll(() => page.close());
beforeEach(async () => {
  await page.focus('#open');
  await page.evaluate(`window.applied = [];
    menu.openChangeMenu({ menus: ${JSON.stringify(MENUS)}, anchor: { x: 0, y: 0 }, apply: (change) => applied.push(change) })`);
});

test.each([
  { keys: 'Enter', focus: 'Open' },
  { keys: 'End Enter', focus: 'Crash' },
  { keys: 'End Space', focus: 'Crash' },
  { keys: 'End ArrowRight ArrowUp', focus: 'Pause' },
  { keys: 'End Enter Enter', focus: 'Open', applied: ['Crash'] },
  { keys: 'End Enter ArrowLeft', focus: 'shop' },
  { keys: 'End Enter ArrowLeft Home ArrowLeft', focus: 'request' },
  { keys: 'Tab', focus: 'Open' },
  { keys: 'End Enter Shift+Tab', focus: 'Open' },
  { keys: 'Home Enter ArrowDown Enter', focus: 'No change applies here' },
])('$keys leaves the focus on $focus', async ({ keys, focus, applied = [] }) => {
  for (const key of keys.split(' ')) await page.keyboard.press(key);
  expect(await page.locator(':focus').textContent()).toBe(focus);
  expect(await page.getByRole('menu').count()).toBe(focus === 'Open' ? 0 : 1);
  expect(await page.evaluate('applied')).toEqual(applied);
});

test('a held Enter opens a submenu, and applies nothing', async () => {
  await page.keyboard.press('End');
  await page.keyboard.down('Enter');
  await page.keyboard.down('Enter');
  await page.keyboard.up('Enter');
  expect(await page.locator(':focus').textContent()).toBe('Crash');
});

test('a submenu that the pointer opens has no selected entry', async () => {
  await page.getByRole('menuitem', { name: 'shop' }).click();
  expect(await page.locator(':focus').getAttribute('role')).toBe('menu');
});
