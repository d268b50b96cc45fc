/** Loads the scenarios named on the command line and applies `--seed` and `--set`. */
import { MODELS } from '../models/registry';
import { MAX_TEXT_CHARS } from '../scenario/schema/limits';
import { override } from '../scenario/parse/overrides';
import { parseScenario } from '../scenario/parse/parse';
import type { Scenario } from '../scenario/scenario';
import type { Args } from './args';
import { pathFromWorkingDirectory, scenarioFileAccess } from './files-around';
import { findInput, readText } from './input';
import { reportError, reportProblems } from './io';
import type { Io } from './io';

export interface NamedScenario {
  /** File name used in messages. */
  readonly displayPath: string;
  readonly path: string;
  readonly text: string;
  readonly scenario: Scenario;
}

/** Loads all scenarios. If any is invalid, reports the errors and returns undefined. */
export function readScenarios(args: Args, io: Io): readonly NamedScenario[] | undefined {
  const scenarios: NamedScenario[] = [];
  let reported = new Set<string>();
  for (const name of args.files) {
    const scenario = readScenario(name, io);
    if (scenario === undefined) continue;
    const seed = args.value('seed');
    const overridden = override(scenario.scenario, {
      set: args.values('set'),
      ...(seed === undefined ? {} : { seed }),
    });
    if (overridden.scenario !== undefined) scenarios.push({ ...scenario, scenario: overridden.scenario });
    for (const { option, message, suggestion } of overridden.problems) {
      // Report each option error once, even if several files use the same model.
      if (reported.has(option + message)) continue;
      reported = reported.add(option + message);
      reportError(io, `${option}: ${message}`, suggestion);
    }
  }
  return scenarios.length === args.files.length ? scenarios : undefined;
}

/** Loads one scenario. On failure, reports the errors and returns undefined. */
export function readScenario(name: string, io: Io): NamedScenario | undefined {
  const input = findInput(name);
  if (!('path' in input)) {
    reportError(io, input.message, input.suggestion);
    return undefined;
  }
  if (/\.(jsonl|log)$/.test(input.path)) {
    reportError(io, `${input.displayPath} is a trace, not a scenario; use \`faultline convert\``);
    return undefined;
  }
  const reject = (line: number, column: number, code: string, message: string): undefined => {
    reportProblems(io, input.displayPath, [
      { severity: 'error', line, column, endLine: line, endColumn: column, code, message },
    ]);
  };
  // A UTF-16 code unit takes at most three bytes in UTF-8.
  if (input.size > 3 * MAX_TEXT_CHARS)
    return reject(1, 1, 'too-large', `the file has ${input.size} bytes; this is too large for a scenario`);
  const text = readText(input.path);
  if (typeof text !== 'string')
    return reject(text.line, text.column, 'encoding', 'the file is not text in UTF-8; save it in that encoding');
  if (!/\.ya?ml$/i.test(input.path) && !/^\W*faultline["']?\s*:\s*["']?\d/m.test(text)) {
    reportError(io, `${input.displayPath} is not a scenario (no key \`faultline\`)`);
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
