/** “Solve a Puzzle…” and “Copy and Change”: copy a puzzle into the workspace, with its starter or with its solution. */
import { QuickPickItemKind, Uri, window } from 'vscode';
import type { QuickPickItem } from 'vscode';
import { chapterLabel } from '../../notes/course/chapters';
import { PUZZLES, puzzleFolder } from '../../puzzles/catalogue';
import type { Puzzle } from '../../puzzles/catalogue';
import type { Host } from '../host';
import { openBesideDiagram } from '../code/go-to-code';
import { createProject, readBundledText } from '../code/project-files';
import { SOLUTION_SCHEME } from '../code/project-names';
import { copySample, SAMPLES } from '../code/samples';
import type { Sample } from '../code/samples';
import { bookEdition } from '../settings';
import type { View } from '../view/views';
import { chooseAnswerFolder } from './answer-folder';
import { progressKey, puzzleStateText } from './puzzle-progress';

/** Opens the user's copy of a puzzle, and creates it if necessary. Resolves to its scenario, unless cancelled. */
export async function solvePuzzle(host: Host, argument: unknown): Promise<Uri | undefined> {
  const puzzle = await pick<never>(host, argument, 'Solve a Puzzle', []);
  if (puzzle === undefined) return undefined;
  const scenario = await copyPuzzle(host, puzzle, puzzle.id, puzzle.starter);
  if (scenario !== undefined) host.progress.opened(progressKey(puzzle));
  return scenario;
}

/** Copies a sample protocol, or a puzzle with its solution, into a separate folder. */
export async function copySolution(host: Host, argument: unknown): Promise<Uri | undefined> {
  const picked = await pick(host, argument, 'Copy and Change', SAMPLES);
  if (picked === undefined) return undefined;
  if (!('solution' in picked)) return copySample(host, picked);
  return copyPuzzle(host, picked, `${picked.id}-solution`, picked.solution);
}

export function showSolution(view: View, { id, solution }: Puzzle): Promise<void> {
  return openBesideDiagram(view, Uri.from({ scheme: SOLUTION_SCHEME, path: `/${id}/${solution}` }));
}

/** Returns the content of a URI from `showSolution`. */
export async function solutionText(uri: Uri): Promise<string> {
  const puzzle = PUZZLES.find(({ id }) => id === idOf(uri));
  return puzzle === undefined ? '' : readPuzzleFile(puzzle, puzzle.solution);
}

export function readPuzzleFile(puzzle: Puzzle, name: string): Promise<string> {
  return readBundledText(`${puzzleFolder(puzzle)}/${name}`);
}

/** Returns the bundled text of each file that a user's copy of the puzzle consists of. */
export async function readPuzzle(puzzle: Puzzle): Promise<{ readonly [name: string]: string }> {
  const entries = puzzle.files.map(async (name) => [name, await readPuzzleFile(puzzle, name)] as const);
  return Object.fromEntries(await Promise.all(entries));
}

/** `name` is that of the folder, without the author. `answer` names the bundled file whose text the user starts from. */
async function copyPuzzle(host: Host, puzzle: Puzzle, name: string, answer: string): Promise<Uri | undefined> {
  const folder = await chooseAnswerFolder(host, name);
  if (folder === undefined) return undefined;
  const files = { ...(await readPuzzle(puzzle)), [puzzle.starter]: await readPuzzleFile(puzzle, answer) };
  return createProject(host, folder.root, folder.path, {
    files,
    code: puzzle.starter,
    scenario: puzzle.scenarios[0]!,
    codeShare: 0.64,
  });
}

/** Extracts a puzzle id from a command's argument: an id, an item of the gallery, or the URI of a solution. */
function idOf(argument: unknown): string | undefined {
  if (typeof argument === 'string') return argument;
  if (argument instanceof Uri) return argument.scheme === SOLUTION_SCHEME ? argument.path.split('/')[1] : undefined;
  return (argument as { readonly puzzle?: Puzzle } | undefined)?.puzzle?.id;
}

/** Returns the puzzle or the sample that `argument` names, or else prompts for one. */
async function pick<S extends Sample>(
  host: Host,
  argument: unknown,
  title: string,
  samples: readonly S[],
): Promise<Puzzle | S | undefined> {
  type Item = QuickPickItem & { readonly choice?: Puzzle | S };
  const named = [...PUZZLES, ...samples].find(({ id }) => id === idOf(argument));
  if (named !== undefined) return named;
  const chapters = [...new Set(PUZZLES.map(({ chapter }) => chapter))];
  const items = chapters.flatMap((chapter): Item[] => [
    { label: chapterLabel(chapter, bookEdition()), kind: QuickPickItemKind.Separator },
    ...PUZZLES.filter((puzzle) => puzzle.chapter === chapter).map((puzzle) => ({
      label: puzzle.title,
      description: puzzleStateText(host.progress.now, puzzle),
      detail: puzzle.summary,
      choice: puzzle,
    })),
  ]);
  items.unshift(...samples.map((choice) => ({ label: choice.title, detail: choice.summary, choice })));
  const placeHolder =
    samples.length === 0
      ? 'Select a puzzle. Its files are copied to the folder “puzzles”'
      : 'Select a sample or the solution of a puzzle. Its files are copied to the workspace';
  return (await window.showQuickPick(items, { title, placeHolder, matchOnDetail: true }))?.choice;
}
