/** The rows of puzzle answers in *In This Workspace*. */
import { Uri } from 'vscode';
import { PUZZLES } from '../../puzzles/catalogue';
import type { Puzzle } from '../../puzzles/catalogue';
import { exists, mapConcurrently, nameOf } from '../files';
import type { ListedFile, WorkspaceRow } from '../listed-file';

/** Labels the main scenario of each answer with its author, and omits the other scenarios of that puzzle. */
export async function withOneRowPerAnswer(files: readonly ListedFile[]): Promise<WorkspaceRow[]> {
  const paths = new Set(files.map(({ uri }) => uri.path));
  const rows = await mapConcurrently(files, async (file): Promise<WorkspaceRow[]> => {
    const puzzle = PUZZLES.find(({ scenarios }) => scenarios.includes(nameOf(file.uri)));
    const folder = Uri.joinPath(file.uri, '..');
    if (puzzle === undefined || !(await exists(Uri.joinPath(folder, puzzle.model)))) return [file];
    const main = Uri.joinPath(folder, puzzle.scenarios[0]!).path;
    if (file.uri.path === main) return [{ ...file, answer: labelOf(puzzle, nameOf(folder)) }];
    return paths.has(main) ? [] : [file];
  });
  return rows.flat();
}

/** The folder is named as in answer-folder.ts. The author comes first, because the side bar truncates the end. */
function labelOf({ id, title }: Puzzle, folder: string): string {
  const [stem, ...author] = folder.split('.');
  if (stem === `${id}-solution`) return `Solution: ${title}`;
  return `${stem === id && author.length > 0 ? author.join('.') : 'Puzzle'}: ${title}`;
}
