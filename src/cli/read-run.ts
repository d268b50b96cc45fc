/** Loads the run named on the command line, by running a scenario or reading a recorded trace. */
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { runScenario } from '../scenario/run/run';
import type { Scenario } from '../scenario/scenario';
import type { Trace } from '../trace/trace';
import type { Args } from './args';
import { findInput, isScenario } from './input';
import type { InputLookup } from './input';
import { isJoinedInput, joinInput } from './joined-input';
import { printDiagnostic, reportError, reportProblems } from './io';
import type { Io } from './io';
import { readScenarios } from './read-scenarios';
import { fileSizeError, formatOf, readTrace, reportUnknownFormat } from './read-trace';

export interface Run {
  /** File name used in messages. */
  readonly displayPath: string;
  readonly trace: Trace;
  /** Descriptions of missing or unparsed parts of a recorded trace. Undefined for a simulated run. */
  readonly holes?: readonly string[];
  /** What the reader of a recorded trace assumed or omitted, including the holes. */
  readonly notes?: readonly string[];
  /** The scenario, if the run is simulated. */
  readonly scenario?: Scenario;
}

/** The files in which Jepsen and Maelstrom store the history of a test. */
const HISTORY_NAMES = ['history.edn', 'history.txt'];

/** A folder stands for the history in it, or else for its logs. */
async function inputOf(name: string): Promise<InputLookup> {
  if (!isJoinedInput([name])) return findInput(name);
  const history = HISTORY_NAMES.map((each) => join(name, each)).find((path) => existsSync(path));
  return history === undefined ? joinInput([name]) : findInput(history);
}

/** Loads the run of the first file or folder. On failure, reports the errors and returns undefined. */
export async function readRun(args: Args, io: Io): Promise<Run | undefined> {
  const input = await inputOf(args.files[0]!);
  if (!('path' in input)) {
    reportError(io, input.message, input.suggestion);
    return undefined;
  }
  if (!args.has('from') && isScenario(input.path)) {
    const scenario = readScenarios(args, io)?.[0];
    return (
      scenario && {
        displayPath: scenario.displayPath,
        trace: runScenario({ ...scenario.scenario, expect: [] }).trace,
        scenario: scenario.scenario,
      }
    );
  }
  const { displayPath } = input;
  const format = await formatOf(input.path, args.value('from'));
  if (format === undefined) {
    await reportUnknownFormat(io, input);
    return undefined;
  }
  const sizeError = fileSizeError(input.size, format);
  if (sizeError !== undefined) {
    printDiagnostic(io, `${displayPath}: error: ${sizeError}`);
    return undefined;
  }
  const reader = await readTrace(input.path, format, { fileName: basename(input.path) });
  reportProblems(io, displayPath, reader.problems);
  if (reader.moreProblems > 0) printDiagnostic(io, `${displayPath}: ${reader.moreProblems} more problems`);
  // A trace with errors is incomplete, so no conclusion can be drawn from it.
  return reader.problems.some(({ severity }) => severity === 'error')
    ? undefined
    : { displayPath, trace: reader.trace, holes: reader.holes, notes: reader.missing };
}
