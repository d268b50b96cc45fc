// @module-tag slow
/** The script of the Markdown preview. */
import { join } from 'node:path';
import { build } from 'esbuild';
import { expect, onTestFinished, test } from 'vitest';
import { root } from '../../scripts/shell.mjs';
import { sharedBrowser } from '../browser';

/** Resolves to the page's time at its `load` event. The clock advances by a minute after the content is inserted. */
async function loadTimeMs(content: string): Promise<number> {
  const entryPoints = [join(root, 'webview/preview/main.ts')];
  const script = (await build({ entryPoints, bundle: true, write: false })).outputFiles[0]!.text;
  const page = await (await sharedBrowser()).newPage();
  onTestFinished(() => page.close());
  await page.clock.install({ time: 0 });
  const html = `<body><script>${script}</script><script>
    addEventListener('load', () => (document.title = Date.now()));
    addEventListener('DOMContentLoaded', () => (document.body.innerHTML = ${JSON.stringify(content)}));
  </script>`;
  await page.goto(`data:text/html;charset=utf-8,${encodeURIComponent(html)}`, { waitUntil: 'domcontentloaded' });
  await page.clock.pauseAt(60_000);
  await page.waitForLoadState('load');
  return Number(await page.title());
}

test('defers the load event while a diagram is pending, up to a limit', async () => {
  expect(await loadTimeMs('<p class="faultline-wait">Drawing the diagram…</p>')).toBe(60_000);
});

test('does not defer the load event of another preview', async () => {
  expect(await loadTimeMs('<p>Text</p>')).toBeLessThan(20_000);
});
