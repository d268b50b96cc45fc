/** `faultline puzzle`: lists the puzzles, copies one into a folder, and prints its hints and its solution. */
import { writeProject } from '../files/project-folder';
import { nearest } from '../../base/wording/suggest';
import { PUZZLES, puzzleFolder } from '../../puzzles/catalogue';
import type { Puzzle } from '../../puzzles/catalogue';
import { bundledPath } from '../inputs/bundled';
import type { Command } from '../command';
import { EXIT, formatLines, inputError } from '../output/io';
import type { ExitStatus, Io } from '../output/io';
import { joinPath } from '../files/paths';
import { readUtf8Sync } from '../files/read-files';

export const puzzle: Command = {
  name: 'puzzle',
  usage: 'puzzle [ID] [--out FOLDER] [--hint 1|2|3] [--solution]',
  details: [
    'Existing files are kept. `faultline judge` checks your answer.',
    'In a shared repository, give each author a folder: --out puzzles/ID.AUTHOR.',
  ],
  options: [
    { name: 'out', value: 'FOLDER', summary: 'The folder for the files. Default: puzzles/ID.' },
    { name: 'hint', value: 'N', choices: ['1', '2', '3'], summary: 'Print a hint, and copy nothing.' },
    { name: 'solution', summary: 'Print a correct answer, and copy nothing.' },
  ],
  files: { min: 0, max: 1, what: 'ID' },
  async run(args, io) {
    const [id] = args.files;
    const ids = PUZZLES.map((each) => each.id);
    if (id === undefined && !['out', 'hint', 'solution'].some((option) => args.has(option))) {
      await io.out(formatLines(PUZZLES.map((each) => `${each.id.padEnd(10)}${each.summary}`)));
      return EXIT.ok;
    }
    const found = PUZZLES.find((each) => each.id === id);
    if (found === undefined) {
      const problem = id === undefined ? 'ID is missing' : `unknown puzzle "${id}"`;
      return inputError(io, `${problem}; valid: ${ids.join(', ')}`, id && nearest(id, ids));
    }
    if (args.has('hint')) await io.out(formatLines([found.hints[Number(args.value('hint')) - 1]!]));
    if (args.has('solution')) await io.out(readPuzzleFile(found, found.solution));
    return args.has('hint') || args.has('solution')
      ? EXIT.ok
      : copyPuzzle(found, args.value('out') ?? joinPath('puzzles', found.id), io);
  },
};

export function readPuzzleFile(source: Puzzle, name: string): string {
  return readUtf8Sync(bundledPath(`${puzzleFolder(source)}/${name}`));
}

function copyPuzzle(source: Puzzle, folder: string, io: Io): Promise<ExitStatus> {
  const texts = new Map(source.files.map((name) => [name, readPuzzleFile(source, name)]));
  const answer = joinPath(folder, source.starter);
  const last = `Edit ${answer}, and check it with: faultline judge ${answer}`;
  return writeProject(folder, texts, { first: `${source.title}. ${source.summary}`, last }, io);
}
