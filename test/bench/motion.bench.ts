/** Measures the frame rate of the motion in each lesson of chapter 8, which is read with *Next* and the first choice. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { root } from '../../scripts/shell.mjs';
import { pathOf } from '../../src/notes/course/paths';
import { bundledGallery } from '../bundled';
import { showBundled } from '../pages/bundled-run';
import { openStage } from '../pages/harness';
import type { Stage } from '../pages/harness';
import type { Figure } from './figure';

/** Frames a second by lesson. A lesson whose main picture is a figure has no motion, and so no rate. */
type Rates = Map<string, number | undefined>;

export async function bench(): Promise<Figure[]> {
  const lessons = pathOf(bundledGallery(), 'ch8').map(({ id }) => id);
  const folder = mkdtempSync(join(tmpdir(), 'faultline-motion-'));
  const stage = await openStage();
  try {
    return [
      ...figuresOf('editor', await editorRates(stage, lessons)),
      ...figuresOf('player', await playerRates(stage, lessons, join(folder, 'ch8.html'))),
    ];
  } finally {
    await stage.close();
    rmSync(folder, { recursive: true });
  }
}

async function editorRates(stage: Stage, lessons: readonly string[]): Promise<Rates> {
  const rates: Rates = new Map();
  for (const id of lessons) {
    const view = await stage.open({
      scene: 'none',
      first: true,
      query: '&story',
      motion: true,
      width: 924,
      height: 595,
    });
    await showBundled(view, id, { asks: true });
    await view.page.getByRole('button', { name: 'Show the whole run' }).waitFor();
    rates.set(id, await view.page.evaluate(readLesson));
    await view.close();
  }
  return rates;
}

async function playerRates(stage: Stage, lessons: readonly string[], file: string): Promise<Rates> {
  execFileSync(process.execPath, [join(root, 'dist', 'cli.js'), 'export', 'ch8', '--out', file]);
  const page = await stage.browser.newPage({ viewport: { width: 1280, height: 720 } });
  const rates: Rates = new Map();
  for (const id of lessons) {
    await page.goto(`${pathToFileURL(file).href}#${id}/1`);
    await page.locator('.p-stage').waitFor();
    rates.set(id, await page.evaluate(readLesson));
  }
  return rates;
}

/** Runs in the page. */
async function readLesson(): Promise<number | undefined> {
  const nextFrame = (): Promise<number> => new Promise(requestAnimationFrame);
  const pageId = (): string => location.hash.split('/')[0]!;
  const nextButton = (): HTMLElement | undefined =>
    document.querySelector<HTMLElement>('.choice:enabled') ??
    [...document.querySelectorAll('button')].find((button) => /^Next\W*$/.test(button.textContent.trim()));
  const lesson = pageId();
  let [frames, totalMs] = [0, 0];
  for (let press = 0; press < 100 && pageId() === lesson && nextButton() !== undefined; press++) {
    nextButton()!.click();
    await nextFrame();
    const startMs = await nextFrame();
    let endMs = startMs;
    for (; document.querySelector('[data-moving]') !== null; frames++) endMs = await nextFrame();
    totalMs += endMs - startMs;
  }
  return frames === 0 ? undefined : (1000 * frames) / totalMs;
}

function figuresOf(view: string, rates: Rates): Figure[] {
  const unit = 'frames/s';
  const lessons = [...rates].flatMap(([id, value]) =>
    value === undefined ? [] : { name: `${view}, ${id}`, value, unit },
  );
  const ascending = lessons.map(({ value }) => value).sort((a, b) => a - b);
  const value = ascending[Math.floor(ascending.length / 10)]!;
  const note = `${lessons.length} of ${rates.size} lessons have motion`;
  return [...lessons, { name: `${view}, min of nine in ten lessons`, value, unit, note }];
}
