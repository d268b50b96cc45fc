// Plays one entry of SHOTS, and writes its frames as a PNG file.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../shell.mjs';
import { waitForStableDom } from '../vscode/workbench-page.mjs';
import { smallPng } from './small-png.mjs';
import { closeEditors, closeSideBar } from './window.mjs';

const MARGIN_PX = 10;

/** Returns the path of the file. */
export async function capture(page, { name, size: [width, height], play }) {
  await closeEditors(page);
  await closeSideBar(page);
  await page.setViewportSize({ width, height });
  const frames = [];
  let first = 0;
  let clip;
  await play(page, async (view, { subject = view.locator('body'), seconds, isFirst = false } = {}) => {
    if (isFirst) first = frames.length;
    if (seconds === undefined) await page.mouse.move(0, 0);
    await waitForStableDom(view);
    const bounds = await boundsOf(subject);
    clip ??= bounds;
    if (Math.abs(bounds.y - clip.y) > 1)
      throw new Error(`The subject of ${name} moves between frames. Change its size.`);
    frames.push({ png: await page.screenshot({ clip, animations: 'disabled', caret: 'hide' }), seconds });
  });
  const path = join(root, 'media', 'screenshots', `${name}.png`);
  writeFileSync(path, smallPng([...frames.slice(first), ...frames.slice(0, first)], MARGIN_PX));
  return path;
}

/** Returns the rectangle around all visible elements of one or several locators. */
async function boundsOf(subject) {
  const matches = await Promise.all([subject].flat().map((locator) => locator.filter({ visible: true }).all()));
  const boxes = await Promise.all(matches.flat().map((element) => element.boundingBox()));
  const x = Math.min(...boxes.map((box) => box.x));
  const y = Math.min(...boxes.map((box) => box.y));
  const right = Math.max(...boxes.map((box) => box.x + box.width));
  const bottom = Math.max(...boxes.map((box) => box.y + box.height));
  return { x, y, width: right - x, height: bottom - y };
}
