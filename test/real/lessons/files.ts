/**
 * The shopping list and the photo folder, as programs on a real file system. A kill loses no write, so each program is
 * killed after the last change that reaches the disk in the scenario.
 */
import { mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { responses } from '../experiment';
import type { Experiment } from '../experiment';
import { LINUX, runProgram } from '../servers/linux';

const KILLED = 'with a kill after the last surviving write instead of a power failure';

const shoppingList = (scenario: string, method: string, killAfter: string): Experiment => ({
  system: LINUX,
  scenario,
  condition: KILLED,
  model: (run) => responses(run, 'replace', 'read'),
  async real(lab, observe) {
    await runProgram(lab, 'shopping-list', ['create']);
    const response = await runProgram(lab, 'shopping-list', [method], killAfter);
    observe('anna replace', response === 'saved' ? 'ok' : 'unknown');
    observe('anna read', await runProgram(lab, 'shopping-list', ['read']));
  },
});

const photoFolder = (scenario: string, method: string, killAfter: string): Experiment => ({
  system: LINUX,
  scenario,
  condition: KILLED,
  model(run) {
    const files = Object.keys(run.view.byRole('counter')[0]!.files.visible).filter((file) => file !== 'output/total');
    return [...responses(run, 'count'), ['photos', files.toSorted().join(', ')]];
  },
  async real(lab, observe) {
    const path = (file: string): string => join(lab.directory, file);
    const filesIn = (folder: string): string[] => readdirSync(path(folder)).map((name) => `${folder}/${name}`);
    for (const folder of ['input', 'output']) mkdirSync(path(folder));
    writeFileSync(path('input/p1'), '3 birds');
    writeFileSync(path('total'), '0');
    await runProgram(lab, 'photo-folder', [method], killAfter);
    await runProgram(lab, 'photo-folder', [method]);
    const counted = method === 'running-total' ? ['total'] : filesIn('output');
    observe(
      'camera count',
      counted.reduce((sum, file) => sum + parseInt(readFileSync(path(file), 'utf8')), 0),
    );
    observe('photos', [...filesIn('input'), ...filesIn('output')].toSorted().join(', '));
  },
});

export const FILES: readonly Experiment[] = [
  shoppingList('list-in-place', 'in-place', 'write list'),
  shoppingList('list-rewrite', 'rewrite', 'truncate list'),
  shoppingList('list-journal', 'journal', 'write list'),
  shoppingList('list-log', 'log', 'write list'),
  shoppingList('list-new-file', 'new-file', 'print'),
  photoFolder('photos-fresh-names', 'fresh-names', 'sync output'),
  photoFolder('photos-same-names', 'same-names', 'sync output'),
  photoFolder('photos-running-total', 'running-total', 'sync total'),
  photoFolder('photos-safe', 'same-names', 'sync input'),
];
