/** Loads the scenarios named on the command line and applies `--seed` and `--set`. */
import { MODELS } from '../../models/registry';
import { openDraft } from '../../scenario/edit/draft';
import type { Draft } from '../../scenario/edit/draft';
import { editScenario } from '../../scenario/edit/edit-scenario';
import type { SettingGesture } from '../../scenario/edit/gesture';
import { MAX_TEXT_CHARS } from '../../scenario/schema/limits';
import { override } from '../../scenario/parse/overrides';
import { parseScenario } from '../../scenario/parse/parse';
import type { Scenario } from '../../scenario/scenario';
import type { Args, Option } from '../args';
import { pathFromWorkingDirectory, scenarioFileAccess } from '../files/files-around';
import { readText } from './input';
import { reportError, reportProblems } from '../output/io';
import type { Io } from '../output/io';
import { CONVERT_HINT, findScenario } from './scenario-beside';

/** The options of every command that runs a scenario. */
export const SCENARIO_OPTIONS: readonly Option[] = [
  { name: 'seed', value: 'N', summary: 'Use this seed instead of the scenario’s.' },
  { name: 'set', value: 'NAME=VALUE', repeatable: true, summary: 'Set a parameter of the scenario. Can be repeated.' },
];
export const SCENARIO_USAGE = '[--seed N] [--set NAME=VALUE]…';

const RECORDING_FILE = /\.(?:jsonl|ndjson|log|shiviz|har|edn|pb|gz|zst|mmd|puml)$/i;

export interface NamedScenario {
  /** File name used in messages. */
  readonly displayPath: string;
  readonly path: string;
  readonly text: string;
  readonly scenario: Scenario;
  /** The file's own scenario, if there are overrides. */
  readonly original?: Scenario;
  /** The values of `--seed` and `--set` that differ from the file. */
  readonly overrides: readonly SettingGesture[];
}

/** Loads all scenarios. If any is invalid, reports the errors and returns undefined. */
export function readScenarios(args: Args, io: Io): readonly NamedScenario[] | undefined {
  // An error in an option is reported once, even if several files use the same model.
  const reported = new Set<string>();
  const err = (line: string): void => {
    if (!reported.has(line)) io.err(line);
    reported.add(line);
  };
  const scenarios = args.files.flatMap((name) => readScenario(name, args, { ...io, err }) ?? []);
  return scenarios.length === args.files.length ? scenarios : undefined;
}

/** Loads one scenario. On failure, reports the errors and returns undefined. */
export function readScenario(name: string, args: Args, io: Io): NamedScenario | undefined {
  const file = readFile(name, io);
  if (file === undefined) return undefined;
  const seed = args.value('seed');
  const { scenario, problems } = override(file.scenario, {
    set: args.values('set'),
    ...(seed !== undefined && { seed }),
  });
  for (const { option, message, suggestion } of problems) reportError(io, `${option}: ${message}`, suggestion);
  if (scenario === undefined) return undefined;
  const [before, after] = [file.scenario.world, scenario.world];
  const overrides = Object.entries(after.params)
    .filter(([param, value]) => value !== before.params[param])
    .map(([param, value]): SettingGesture => ({ do: 'set-param', name: param, value }));
  if (after.seed !== before.seed) overrides.push({ do: 'set-seed', value: after.seed });
  if (overrides.length === 0) return { ...file, overrides, scenario };
  // The verdict was written for the file's own run.
  return { ...file, overrides, original: file.scenario, scenario: { ...scenario, verdict: undefined } };
}

/** Returns the scenario with `--seed` and `--set` written into its text, for output that must reproduce the run. */
export function draftWithOverrides(source: NamedScenario, io: Io): Draft | undefined {
  let result = openDraft(source.text.replace(/^\uFEFF/, ''), MODELS, scenarioFileAccess(source));
  for (const gesture of source.overrides) if (result.ok) result = editScenario(result.draft, gesture);
  return result.ok ? result.draft : void reportError(io, `cannot change ${source.displayPath}: ${result.message}`);
}

function readFile(name: string, io: Io): Omit<NamedScenario, 'overrides'> | undefined {
  const input = findScenario(name);
  if (!('path' in input)) {
    reportError(io, input.message, input.suggestion);
    return undefined;
  }
  if (RECORDING_FILE.test(input.path)) {
    reportError(io, `${input.displayPath} is a trace, not a scenario; use \`faultline convert\``);
    return undefined;
  }
  const isYaml = /\.ya?ml$/i.test(input.path);
  const hint = isYaml ? '' : CONVERT_HINT;
  const reject = (line: number, column: number, code: string, message: string): undefined => {
    reportProblems(io, input.displayPath, [
      { severity: 'error', line, column, endLine: line, endColumn: column, code, message: message + hint },
    ]);
  };
  // A UTF-16 code unit takes at most three bytes in UTF-8.
  if (input.size > 3 * MAX_TEXT_CHARS)
    return reject(1, 1, 'too-large', `the file has ${input.size} bytes; this is too large for a scenario`);
  const text = readText(input.path);
  if (typeof text !== 'string')
    return reject(text.line, text.column, 'encoding', 'the file is not text in UTF-8; save it in that encoding');
  if (!isYaml && !/^\W*faultline["']?\s*:\s*["']?\d/m.test(text)) {
    reportError(io, `${input.displayPath} is not a scenario (no key \`faultline\`)${hint}`);
    return undefined;
  }
  const { scenario, problems } = parseScenario(text, MODELS, scenarioFileAccess(input));
  const located = problems.map(({ inFile, ...problem }) =>
    inFile === undefined
      ? { ...problem, inFile }
      : { ...problem, inFile: { ...inFile, file: pathFromWorkingDirectory(input, inFile.file) } },
  );
  reportProblems(io, input.displayPath, located);
  return scenario === undefined ? undefined : { displayPath: input.displayPath, path: input.path, text, scenario };
}
