/**
 * Measures a reader's moves in the course, in a real VS Code, relative to opening an empty custom editor.
 * FAULTLINE_BENCH_BASE names the .vsix of another release, which is then measured in alternation in a second window.
 * FAULTLINE_BENCH_RUNS sets the number of rounds.
 */
import type { Frame, Locator } from 'playwright-core';
import { vsix } from '../../scripts/package.mjs';
import { inFile } from '../vscode/workbench/diagram';
import { startTestServer } from '../vscode/workbench/server';
import { openWorkbench } from '../vscode/workbench/workbench';
import type { Workbench } from '../vscode/workbench/workbench';
import { DIAGRAMS, redrawsPerSecond, switchMs, waitForControls } from './control-moves';
import { median } from './figure';
import type { Figure } from './figure';
import { timeToPicture } from './first-picture';

const ROUNDS = Number(process.env['FAULTLINE_BENCH_RUNS'] ?? 4);
const BASE = process.env['FAULTLINE_BENCH_BASE'];
const EMPTY = 'the empty editor';
/** The time that a fast reader spends at an ending. */
const READING_MS = 1_000;

interface Sample extends Figure {
  readonly blankFrames?: number;
}

export async function bench(): Promise<Figure[]> {
  const releases: { name: string; workbench: Workbench; samples: Sample[] }[] = [];
  const closers: (() => Promise<void>)[] = [];
  try {
    for (const [name, file] of Object.entries({ current: vsix, ...(BASE !== undefined && { base: BASE }) })) {
      const server = await startTestServer(file, name);
      closers.unshift(server.stop);
      const workbench = await openWorkbench({ server, width: 1280, height: 720 });
      closers.unshift(workbench.close);
      await prepareWindow(workbench);
      releases.push({ name, workbench, samples: [] });
    }
    for (let round = 0; round < ROUNDS; round++)
      for (const { workbench, samples } of releases) samples.push(...(await measureRound(workbench)));
    const actions = new Set(releases[0]!.samples.map(({ name }) => name));
    return [...actions].flatMap((action) => releases.map(({ name, samples }) => figureOf(action, name, samples)));
  } finally {
    for (const close of closers) await close();
  }
}

async function prepareWindow(workbench: Workbench): Promise<void> {
  await workbench.writeFile('baseline.empty', '');
  await workbench.copyScenario('ch8/reply-lost', '.');
  // The first lesson opens, and its chapter is expanded.
  await workbench.execute('faultline.gallery.focus');
  await workbench.webview('.lesson');
}

async function measureRound(workbench: Workbench): Promise<Sample[]> {
  const { page } = workbench;
  const samples: Sample[] = [];
  const row = (name: RegExp): Locator => page.getByRole('treeitem', { name }).first();
  const time = async (name: string, target: Locator, key?: string): Promise<void> => {
    const { ms, blankFrames } = await timeToPicture(target, key);
    samples.push({ name, value: ms, unit: 'ms', blankFrames });
    // The next round checks its picture with the right arrow key, which needs a later step.
    if (name !== EMPTY) await workbench.execute('faultline.first');
  };
  await workbench.execute('workbench.action.closeAllEditors');
  await workbench.execute('workbench.files.action.focusFilesExplorer');
  await time(EMPTY, row(/^baseline\.empty/));
  await workbench.execute('workbench.action.closeAllEditors');
  await time('a file of the workspace', row(/^reply-lost\.scenario/));
  await workbench.execute('workbench.action.closeAllEditors');
  await workbench.execute('faultline.gallery.focus');
  await time('the first lesson', row(/^Idempotency key/));
  await time('a row of Chapters', row(/^Lost reply/));
  await time('Next lesson, not prepared', (await lostReply(workbench)).locator('.heading'), 'j');

  const view = await endingOfLostReply(workbench);
  // A release with a tab for each lesson would only reveal the tab of the previous measurement.
  await workbench.execute('workbench.action.closeOtherEditors');
  await page.waitForTimeout(READING_MS);
  await time('Next lesson', view.getByRole('button', { name: /^Next lesson/ }));
  samples.push(...(await measureControls(workbench)));
  return samples;
}

function lostReply(workbench: Workbench): Promise<Frame> {
  return workbench.webview(inFile('/reply-lost.', '.lesson'));
}

async function endingOfLostReply(workbench: Workbench): Promise<Frame> {
  await workbench.execute('faultline.openItem', 'reply-lost');
  const view = await lostReply(workbench);
  await workbench.execute('faultline.last');
  await waitForControls(view);
  return view;
}

async function measureControls(workbench: Workbench): Promise<Sample[]> {
  const view = await endingOfLostReply(workbench);
  const samples: Sample[] = [];
  for (const [diagram, command] of Object.entries(DIAGRAMS).reverse()) {
    await workbench.execute(command);
    await workbench.page.waitForTimeout(READING_MS);
    samples.push({ name: `a switch, ${diagram}`, value: await switchMs(view.getByRole('switch')), unit: 'ms' });
    await waitForControls(view);
    const { value } = await redrawsPerSecond(view.locator('.value-control input[type=range]'));
    samples.push({ name: `a drag, ${diagram}`, value, unit: 'redraws/s' });
    await waitForControls(view);
  }
  await workbench.execute('faultline.first');
  await view
    .locator('.where .index')
    .getByText(/^Step 1 /)
    .waitFor();
  return samples;
}

function figureOf(action: string, release: string, samples: readonly Sample[]): Figure {
  const samplesOf = (name: string): Sample[] => samples.filter((each) => each.name === name);
  const medianOf = (name: string): number => median(samplesOf(name).map(({ value }) => value));
  const { unit } = samplesOf(action)[0]!;
  const blank = samplesOf(action).flatMap(({ blankFrames }) => blankFrames ?? []);
  const notes = [
    `median of ${ROUNDS}`,
    ...(unit === 'ms' ? [`${(medianOf(action) / medianOf(EMPTY)).toFixed(2)} × ${EMPTY}`] : []),
    ...(blank.length > 0 ? [`max ${Math.max(...blank)} blank frames`] : []),
  ];
  return { name: `${action}: ${release}`, value: medianOf(action), unit, note: notes.join('; ') };
}
