/** Recognizes the scenario of a puzzle, and runs its judge in the background. */
import { Uri } from 'vscode';
import { baseName, resolvePath } from '../../base/files/relative-path';
import type { JobState } from '../../jobs/jobs';
import { puzzleOfModel } from '../../puzzles/catalogue';
import type { Puzzle } from '../../puzzles/catalogue';
import { runningVerdict } from '../../puzzles/verdict';
import { scalarAt } from '../../scenario/language/draft';
import type { Files } from '../../scenario/parse/extend';
import type { Scenario } from '../../scenario/scenario';
import type { Host } from '../host';
import type { Check } from '../scenario/open/live-verdict';
import { mergedTree } from '../code/preload-code';
import { runJob } from '../code/run-job';
import { readScenario } from '../scenario/run/scenario-run';
import { addressOf } from '../documents/extended-files';
import { isOwnAnswer } from './answer-folder';
import { progressKey } from './puzzle-progress';
import { readPuzzle, readPuzzleFile } from './solve-puzzle';

export interface OpenPuzzle extends Puzzle {
  /** The paths of the user's copies of the puzzle and of the answer. */
  readonly paths: { readonly model: string; readonly answer: string };
}

const STATES = {
  running: 'stopped',
  failed: 'failed',
  error: 'failed',
  modified: 'modified',
  solved: 'solved',
} as const;

/** Returns the puzzle of a scenario. A scenario that expects a violation, such as a saved failing run, has none. */
export function puzzleOf(text: string, files: Files): OpenPuzzle | undefined {
  const root = mergedTree(text, files);
  const [model, answer] = ['model', 'answer'].map((key) => {
    const path = scalarAt(root, key);
    return path === undefined ? undefined : resolvePath(files.at, path);
  });
  const puzzle = model === undefined ? undefined : puzzleOfModel(model);
  if (puzzle === undefined || model === undefined || answer === undefined) return undefined;
  return puzzle.scenarios.includes(baseName(files.at)) ? { ...puzzle, paths: { model, answer } } : undefined;
}

export function puzzleCheck(host: Host, uri: Uri, puzzle: OpenPuzzle, scenario: Scenario, files: Files): Check {
  return async ({ cancellation, onProgress }) => {
    const submission = { puzzle, originals: await readPuzzle(puzzle), ...puzzle.paths };
    let verdict: JobState<'judge'> = runningVerdict(0);
    const final = await runJob('judge', { scenario, files }, submission, cancellation, (state) => {
      verdict = state();
      onProgress(verdict.text);
    });
    const { kind, text, failure } = final ?? verdict;
    if (kind === 'solved' && (await isOwnWork(host, uri, puzzle, files))) host.progress.stepped(progressKey(puzzle));
    if (failure === undefined) return { state: STATES[kind], text };
    // The text of a failure is a file for the folder of the puzzle file.
    const at = puzzle.paths.model.replace(/[^/]*$/, 'failure.scenario.yaml');
    const failing = readScenario(failure.text, { ...files, at }).scenario!;
    return { state: STATES[kind], text, failure: { ...failure, scenario: failing } };
  };
}

/** Neither a copy of our solution nor another member's answer counts as the user's progress. */
async function isOwnWork(host: Host, uri: Uri, puzzle: OpenPuzzle, files: Files): Promise<boolean> {
  const { answer } = puzzle.paths;
  if (files.read(answer) === (await readPuzzleFile(puzzle, puzzle.solution))) return false;
  return isOwnAnswer(host, puzzle, Uri.joinPath(addressOf(uri, answer), '..'));
}
