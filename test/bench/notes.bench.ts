/** Measures the first diagram of a new window and its readers' notes, in a small and in a large workspace. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startTestServer } from '../vscode/workbench/server';
import { openWorkbench } from '../vscode/workbench/workbench';
import type { Workbench } from '../vscode/workbench/workbench';
import { formatCount, median } from './figure';
import type { Figure } from './figure';

/** Each folder has one notes file. */
const FILES_PER_FOLDER = 25;
const FOLDERS = 2_000;
const PHASES = ['first picture', 'notes, after the picture', 'a renamed notes file, after the picture'];
const VARIANTS = 500;
const RUNS = 3;
const SCENARIO = 'faultline: 1\nmodel: request-reply\nworkload: [{ at: 0ms, client: alice, op: charge }]\n';

const notesOn = (run: string, kind: string): string =>
  `# [Run](${run}.scenario.yaml)\n\n## At the first ${kind}\n\nMine.\n`;

export async function bench(): Promise<Figure[]> {
  const server = await startTestServer();
  const workbench = await openWorkbench({ server });
  try {
    await workbench.writeFile('opened.scenario.yaml', SCENARIO);
    await workbench.writeFile('notes/opened.anna.notes.md', notesOn('../opened', 'send'));
    // This file is found only after every title has been read.
    await workbench.writeFile('notes/week-1.notes.md', notesOn('../opened', 'deliver'));
    const figures: Figure[] = [];
    const measure = async (size: string, phases: readonly string[]): Promise<void> => {
      const runs: number[][] = [];
      for (let run = 0; run < RUNS; run++) {
        // Each run reloads the window, which takes much longer than the measured phases.
        process.stderr.write(`${size}: run ${run + 1} of ${RUNS}\n`);
        runs.push(await timeToOpen(workbench, phases.length > PHASES.length));
      }
      for (const [k, phase] of phases.entries())
        figures.push({
          name: `${size}: ${phase}`,
          value: Math.round(median(runs.map((times) => times[k]!))),
          unit: 'ms',
        });
    };
    await measure('2 notes files', PHASES);
    for (let k = 0; k < FOLDERS; k++) addFolder(join(workbench.folder, 'club'), `run-${k}`);
    for (let k = 0; k < VARIANTS; k++) addVariant(join(workbench.folder, 'club'), `run-${k}`, k + 2);
    const large = `${formatCount(FOLDERS)} notes files among ${formatCount(FOLDERS * FILES_PER_FOLDER)} files`;
    await measure(`${large}, with ${VARIANTS} variants`, [...PHASES, 'variants, after the picture']);
    return figures;
  } finally {
    await workbench.close();
    await server.stop();
  }
}

function addFolder(parent: string, name: string): void {
  mkdirSync(join(parent, name), { recursive: true });
  writeFileSync(join(parent, name, `${name}.notes.md`), notesOn('faultline:/scenarios/ch8/reply-lost', 'send'));
  for (let k = 1; k < FILES_PER_FOLDER; k++) writeFileSync(join(parent, name, `${k}.txt`), '');
}

/** Moves the notes of a folder to a variant of the opened scenario. */
function addVariant(parent: string, name: string, seed: number): void {
  const link = 'The original run has its own notes: [opened](../../opened.scenario.yaml).';
  writeFileSync(join(parent, name, `${name}.scenario.yaml`), `${SCENARIO}seed: ${seed}\nnotes:\n  - text: "${link}"\n`);
  writeFileSync(join(parent, name, `${name}.notes.md`), notesOn(name, 'send'));
}

/** Resolves to the duration of each phase. */
async function timeToOpen(workbench: Workbench, hasVariants: boolean): Promise<number[]> {
  await workbench.reset();
  await workbench.reload();
  await workbench.waitForFileWatcher();
  const startMs = performance.now();
  await workbench.openFile('opened.scenario.yaml');
  const view = await workbench.webview('.diagram path.mark');
  const drawnMs = performance.now();
  const msUntil = async (notes: number): Promise<number> => {
    await view.waitForFunction(
      (count) =>
        Number(/Notes\s*(\d+)/.exec(document.querySelector('#side-tab-notes')?.textContent ?? '')?.[1]) >= count,
      notes,
    );
    return performance.now() - drawnMs;
  };
  const times = [drawnMs - startMs, await msUntil(1), await msUntil(2)];
  if (!hasVariants) return times;
  await view.getByRole('button', { name: `+${VARIANTS}` }).waitFor();
  return [...times, performance.now() - drawnMs];
}
