// Generates the picture of the player for docs/sharing.md. Run `npm run build`, then
//   node scripts/pictures/player-picture.mjs
import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { root, say } from '../shell.mjs';
import { withPage } from './browser.mjs';
import { shrinkPng } from './small-png.mjs';

const file = join(root, '.cache', 'ch8.html');
const target = join(root, 'media', 'screenshots', 'player.png');
mkdirSync(join(root, '.cache'), { recursive: true });
execFileSync(process.execPath, [join(root, 'dist', 'cli.js'), 'export', 'ch8', '--out', file]);

await withPage({ viewport: { width: 1100, height: 620 } }, async (page) => {
  await page.goto(`${pathToFileURL(file).href}#reply-lost/end`);
  await page.getByRole('button', { name: 'Compare side by side' }).waitFor();
  await page.locator('.control-track [data-kind=fails]').first().waitFor();
  await page.screenshot({ path: target });
});
shrinkPng(target);
say(`Wrote ${target}`);
