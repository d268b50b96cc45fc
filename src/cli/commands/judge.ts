/** `faultline judge`: prints the verdict on an answer to a puzzle, as the editor does. */
import { existsSync, statSync } from 'node:fs';
import { performance } from 'node:perf_hooks';
import { resolvePath } from '../../base/files/relative-path';
import { PUZZLES, puzzleOfModel } from '../../puzzles/catalogue';
import { startJudging } from '../../puzzles/judge';
import type { Submission } from '../../puzzles/stages';
import { isCodePath } from '../../scenario/parse/extend';
import { fileArgs } from '../args';
import { JSON_OPTION } from '../command';
import type { Command } from '../command';
import { statusAfterWrite, writeScenario } from './explore-output';
import { pathFromWorkingDirectory, scenarioFileAccess } from '../files/files-around';
import { EXIT, formatLines, inputError, printDiagnostic, reportError } from '../output/io';
import type { Io } from '../output/io';
import { readPuzzleFile } from './puzzle';
import { readScenario } from '../inputs/read-scenarios';
import { scenarioOutError } from '../files/out-file';
import { joinPath } from '../files/paths';
import { checkNotInput } from '../files/write-files';

const PROGRESS_INTERVAL_MS = 2_000;

export const judge: Command = {
  name: 'judge',
  usage: 'judge FILE|FOLDER [--out FILE] [--json]',
  details: [
    'FILE is the answer, or a scenario that names the puzzle and the answer.',
    'The judge runs the bundled scenarios of the puzzle.',
    '',
    'Exit status: 0 solved, 1 not solved, 2 the input is wrong or the code does not load,',
    '74 the failure can’t be written.',
  ],
  options: [{ name: 'out', value: 'FILE', summary: 'Write the smallest failing run as a scenario.' }, JSON_OPTION],
  files: { min: 1, max: 1, what: 'FILE' },
  async run(args, io) {
    const outError = scenarioOutError(args);
    if (outError !== undefined) return inputError(io, outError);
    const path = answerIn(args.files[0]!);
    const located = locate(path, io);
    if (located === undefined) return EXIT.wrongInput;
    checkNotInput(args.value('out'));
    const { puzzle } = located;
    const originals = Object.fromEntries(puzzle.files.map((name) => [name, readPuzzleFile(puzzle, name)]));
    const job = startJudging({ ...located, originals });
    for (let lastMs = performance.now(); !job.advance(20);) {
      if (!process.stderr.isTTY || performance.now() - lastMs < PROGRESS_INTERVAL_MS) continue;
      lastMs = performance.now();
      printDiagnostic(io, job.verdict.text);
    }
    const { kind, text, schedules, failure, location } = job.verdict;
    const out = args.value('out');
    const paths = { path, displayPath: path };
    const output = failure && out ? await writeScenario(out, failure.text, failure.scenario, paths) : {};
    const { written = null } = output;
    const report = {
      puzzle: puzzle.id,
      verdict: kind,
      text,
      schedules,
      failure: failure ? { rule: failure.rule ?? null, faults: failure.faults, written } : null,
      location: location ? { file: pathFromWorkingDirectory(paths, location.file), line: location.line } : null,
    };
    const lines = [
      text,
      ...(failure?.faults ?? []).map((line) => `  ${line}`),
      ...(written ? [`Written: ${written}`] : []),
    ];
    await io.out(args.has('json') ? `${JSON.stringify(report, null, 1)}\n` : formatLines(lines));
    return statusAfterWrite(
      io,
      output,
      kind === 'solved' ? EXIT.ok : kind === 'error' ? EXIT.wrongInput : EXIT.notHeld,
    );
  },
};

/** Returns the starter in a folder that has exactly one puzzle. Any other path is returned unchanged. */
function answerIn(path: string): string {
  const [puzzle, ...others] = PUZZLES.filter(({ model }) => existsSync(joinPath(path, model)));
  return puzzle === undefined || others.length > 0 ? path : joinPath(path, puzzle.starter);
}

/** Finds the puzzle and the answer that a file refers to. On failure, reports the error and returns undefined. */
function locate(path: string, io: Io): Omit<Submission, 'originals'> | undefined {
  const fail = (message: string): undefined => void reportError(io, message);
  if (!existsSync(path)) return fail(`there is no file ${path}`);
  if (statSync(path).isDirectory()) return fail(`${path} must contain exactly one puzzle; name the file of the answer`);
  const files = scenarioFileAccess({ path, displayPath: path });
  let [model, answer]: (string | undefined)[] = [];
  if (isCodePath(path)) {
    const imported = /['"](\.[^'"]*\.puzzle)(?:\.[jt]s)?['"]/.exec(files.read(files.at) ?? '')?.[1];
    [model, answer] = [imported && resolvePath(files.at, `${imported}.ts`), files.at];
  } else {
    const source = readScenario(path, fileArgs(), io);
    if (source === undefined) return undefined;
    [model, answer] = source.scenario.world.model.sources?.entries ?? [];
  }
  const puzzle = model === undefined ? undefined : puzzleOfModel(model);
  if (model === undefined || answer === undefined || puzzle === undefined)
    return fail(`${path} is not an answer to a bundled puzzle; \`faultline puzzle\` lists them`);
  return { puzzle, files, model, answer };
}
