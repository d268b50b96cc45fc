/** `faultline test`: runs scenarios as tests, interactively or in continuous integration. */
import { accessSync, constants, statSync } from 'node:fs';
import { performance } from 'node:perf_hooks';
import { isScenarioFile } from '../../base/files/scenario-file';
import { runScenario } from '../../scenario/run/run';
import { MAX_RUNS, MAX_SEED } from '../../scenario/schema/limits';
import {
  EXPLORE_TIMEOUT_SECONDS,
  SAVED_TEST_SECONDS,
  awaitsSearch,
  exploredCase,
  searchSecondsOf,
} from '../../test-runner/explored-case';
import { junitOf } from '../../test-runner/junit';
import { tapOf } from '../../test-runner/tap';
import { RUNS_TO_ITS_END, isDisproven, testSeeds } from '../../test-runner/test-scenario';
import { failureLines, isFailed, testedFile } from '../../test-runner/tested-file';
import type { ReportedCase, TestedFile } from '../../test-runner/tested-file';
import { countText } from '../../base/wording/count';
import type { Args } from '../args';
import { codeProblemText } from '../output/code-problems';
import type { Command } from '../command';
import { pathFromWorkingDirectory } from '../files/files-around';
import { EXIT, formatLines, inputError, worstStatus } from '../output/io';
import type { ExitStatus, Io } from '../output/io';
import { needsSearch } from '../search/needs-search';
import { namesIn, subfoldersOf } from '../files/list-folder';
import { SCENARIO_OPTIONS, draftWithOverrides, readScenario } from '../inputs/read-scenarios';
import { parseRuns } from './run-many';
import { searchDriver, secondsError } from '../search/search-driver';
import { joinPath } from '../files/paths';

const FORMATS = ['text', 'tap', 'junit'] as const;
/** Folders that hold dependencies or generated files. */
const SKIPPED_FOLDERS = new Set(['node_modules', '.git', 'dist']);

export const test: Command = {
  name: 'test',
  usage: 'test [FILE|FOLDER…] [OPTION…]',
  details: [
    'Without FILE or FOLDER, it runs every *.scenario.yaml in the current folder and below. A failure lists the events',
    'that led to it. `tap` (version 14) and `junit` are reports for continuous integration.',
    'A scenario of your own code without `expect` must keep all its invariants.',
    'A regression test with `foundBy` repeats that search if its own run passes.',
    '',
    'Exit status: 0 all expectations are met, 1 some are not, 2 a file is wrong or there is none,',
    '3 a run stops at a limit, or with `--require-complete` a search is unfinished or has a warning.',
  ],
  options: [
    ...SCENARIO_OPTIONS,
    { name: 'format', value: 'FORMAT', choices: FORMATS, summary: `${FORMATS.join(', ')}. Default: text.` },
    {
      name: 'seeds',
      value: 'N',
      summary: 'Run each scenario with N seeds, starting at its own. An expectation must be met every time.',
    },
    {
      name: 'explore',
      summary: 'Also look for a failure in each scenario that has `explore:`.',
    },
    {
      name: 'seconds',
      value: 'N',
      summary: `The time limit of each search. Default: ${EXPLORE_TIMEOUT_SECONDS}, or ${SAVED_TEST_SECONDS} for a regression test.`,
    },
    { name: 'require-complete', summary: 'Exit with 3 if a search is unfinished or has a warning.' },
  ],
  files: { min: 0, max: 10_000, what: 'FILE' },
  async run(args, io) {
    const format = args.value('format') ?? 'text';
    const runs = parseRuns(args.value('seeds') ?? '1');
    if (runs === undefined)
      return inputError(io, `--seeds must be a number from 1 to ${MAX_RUNS}, not "${args.value('seeds')}"`);
    const optionError = secondsError(args);
    if (optionError !== undefined) return inputError(io, optionError);
    const paths = args.files.length === 0 ? ['.'] : args.files;
    const files = [...new Set(paths.flatMap((name) => (isReadableFolder(name) ? findScenarioFiles(name) : [name])))];
    if (files.length === 0) return inputError(io, `there is no *.scenario.yaml in ${paths.join(', ')}`);
    const tested: TestedFile[] = [];
    for (const [i, file] of files.entries()) {
      tested.push(await testFile(file, runs, args, io));
      // Print each result immediately, so that the user sees progress.
      if (format === 'text') await io.out(formatFileResult(tested[i]!));
    }
    if (format !== 'text') await io.out(format === 'tap' ? tapOf(tested) : junitOf(tested));
    else await io.out(summary(tested));
    if (tested.some(({ errors }) => errors.length > 0)) return EXIT.wrongInput;
    return worstStatus(tested.flatMap(({ cases }) => cases.map((each) => exitStatusOf(each, args))));
  },
};

function exitStatusOf(test: ReportedCase, args: Args): ExitStatus {
  if (isDisproven(test)) return EXIT.notHeld;
  const isIncomplete = args.has('require-complete') && (test.isUnfinished === true || test.search === 'warning');
  return isIncomplete || test.isUnproven === true ? EXIT.unfinished : EXIT.ok;
}

async function testFile(name: string, runs: number, args: Args, io: Io): Promise<TestedFile> {
  const startMs = performance.now();
  const errors: string[] = [];
  // Parse errors are collected as the result of the file's test.
  const collector: Io = { out: () => Promise.resolve(), err: (text) => void errors.push(text.trimEnd()) };
  const source = readScenario(name, args, collector);
  if (source === undefined) return { file: name, title: '', seconds: 0, errors, cases: [] };
  const { displayPath, text, scenario } = source;
  const fail = (error: string): TestedFile => ({
    file: displayPath,
    title: scenario.title,
    seconds: 0,
    errors: [error],
    cases: [],
  });
  if (scenario.world.seed + runs - 1 > MAX_SEED)
    return fail(`${runs} seeds starting at ${scenario.world.seed} exceed the highest seed, ${MAX_SEED}`);
  const cases = [...testSeeds(scenario, runs)];
  const error = cases.find((each) => each.error !== undefined)?.error;
  if (error !== undefined) return fail(codeProblemText(source, 'error', error));
  const isCounterexample = scenario.foundBy !== undefined;
  if (isCounterexample ? awaitsSearch(scenario, cases) : args.has('explore') && scenario.explore !== undefined) {
    const draft = draftWithOverrides(source, collector);
    if (draft === undefined) return fail(errors.at(-1)!);
    const replay = isCounterexample ? runScenario(scenario).trace : undefined;
    const seconds = Number(args.value('seconds') ?? searchSecondsOf(scenario));
    const explored = await exploredCase({ ...draft, fileText: text, replay }, searchDriver(io, seconds));
    const isRejected = explored.search === 'warning' && args.has('require-complete');
    cases.push(isRejected ? { ...explored, outcome: 'skipped' } : explored);
  }
  if (
    needsSearch(scenario) &&
    !isCounterexample &&
    !args.has('explore') &&
    cases.every(({ outcome }) => outcome !== 'failed')
  )
    io.err(`${displayPath}: notice: This test does not search for faults; add --explore.\n`);
  const pathOf = (included: string): string => pathFromWorkingDirectory(source, included);
  return testedFile(displayPath, pathOf, text, scenario, cases, (performance.now() - startMs) / 1000);
}

/** An unreadable folder is treated as a file, so that it is reported as an error and the other tests still run. */
function isReadableFolder(path: string): boolean {
  try {
    accessSync(path, constants.R_OK | constants.X_OK);
    return statSync(path).isDirectory();
  } catch {
    return false;
  }
}

/**
 * Lists scenario files recursively, sorted by path. Symlinked folders are not followed, because they can form cycles.
 */
function findScenarioFiles(folder: string): string[] {
  const names = namesIn(folder).filter((name) => !SKIPPED_FOLDERS.has(name));
  const subfolders = new Set(subfoldersOf(folder));
  return names.sort().flatMap((name) => {
    const path = joinPath(folder, name);
    if (subfolders.has(name)) return isReadableFolder(path) ? findScenarioFiles(path) : [path];
    return isScenarioFile(name) ? [path] : [];
  });
}

function formatFileResult(tested: TestedFile): string {
  const { file, title, errors, cases } = tested;
  if (errors.length > 0)
    return formatLines([
      `ERROR ${file}`,
      ...errors.flatMap((error) => error.split('\n')).map((line) => `        ${line}`),
    ]);
  const failed = cases.filter(({ outcome }) => outcome === 'failed');
  const lines = failed.flatMap((test) => [
    `      ${test.text} (${test.place})`,
    ...failureLines(test).map((line) => `        ${line}`),
  ]);
  const verdicts = cases
    .flatMap(({ isUnfinished, search, message = '' }) => (isUnfinished || search ? message.split('\n') : []))
    .map((line) => `      ${line}`);
  const scope = scopeLines(tested).map((line) => `      ${line}`);
  return formatLines([`${statusOf(tested).padEnd(5)} ${file}: ${title}`, ...lines, ...verdicts, ...scope]);
}

/** States what a file without expectations is checked for, and names the violations that no case checks. */
function scopeLines(tested: TestedFile): string[] {
  const { cases } = tested;
  const violations = cases.flatMap(({ uncheckedViolations = [] }) => uncheckedViolations);
  const lines = violations.map((text) => `violated, but not in \`expect\`: ${text}`);
  if (!lacksExpectations(tested) || isFailed(tested)) return lines;
  const invariants = cases.filter(({ text }) => text.startsWith('holds:')).length;
  const checked =
    invariants === 0 ? 'only that the run ends' : `that the run ends, and ${countText(invariants, 'invariant')}`;
  return [`no expectations: checked ${checked}`, ...lines];
}

function lacksExpectations({ cases }: TestedFile): boolean {
  return cases[0]?.text === RUNS_TO_ITS_END;
}

function statusOf(tested: TestedFile): string {
  if (isFailed(tested)) return 'FAIL';
  if (tested.cases.some(({ isUnfinished }) => isUnfinished)) return 'SKIP';
  return tested.cases.some(({ search }) => search === 'warning') ? 'WARN' : 'ok';
}

function summary(tested: readonly TestedFile[]): string {
  // A run that merely ends has met no expectation.
  const cases = tested
    .flatMap((each) => each.cases)
    .filter(({ text, outcome }) => text !== RUNS_TO_ITS_END || outcome !== 'passed');
  const uncheckedFiles = tested.filter((each) => lacksExpectations(each) && each.cases.length === 1 && !isFailed(each));
  const scenarios = countText(tested.length, 'scenario');
  if (uncheckedFiles.length === tested.length) return formatLines(['', `${scenarios}, no expectations`]);
  const count = (wanted: string): number => cases.filter(({ outcome }) => outcome === wanted).length;
  const invalidFiles = tested.filter(({ errors }) => errors.length > 0).length;
  const warned = cases.filter(({ search }) => search === 'warning').length;
  const unfinished = cases.filter(({ isUnfinished }) => isUnfinished).length;
  const undecided = cases.filter((each) => each.outcome === 'skipped' && !each.isUnfinished && !each.search).length;
  const parts = [
    `${count('passed')} met`,
    `${count('failed')} not met`,
    ...(unfinished > 0 ? [`${unfinished} unfinished`] : []),
    ...(undecided > 0 ? [`${undecided} need more runs`] : []),
    ...(warned > 0 ? [`${warned} with a warning`] : []),
    ...(invalidFiles > 0 ? [`${countText(invalidFiles, 'file')} cannot be run`] : []),
    ...(uncheckedFiles.length > 0 ? [`${countText(uncheckedFiles.length, 'scenario')} without expectations`] : []),
  ];
  return formatLines(['', `${scenarios}, ${countText(cases.length, 'expectation')}: ${parts.join(', ')}`]);
}
