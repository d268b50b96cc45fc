/** Loads the run named on the command line, by running a scenario or reading a recorded trace. */
import { existsSync } from 'node:fs';
import type { Problem } from '../../base/problem';
import { runUnjudged } from '../../scenario/run/run';
import type { Trace } from '../../trace/trace';
import type { Args } from '../args';
import { codeProblemText } from '../output/code-problems';
import { namesScenario } from './input';
import { printDiagnostic } from '../output/io';
import type { Io } from '../output/io';
import { joinPath } from '../files/paths';
import { readScenario } from './read-scenarios';
import type { NamedScenario } from './read-scenarios';

export interface Run {
  /** File name used in messages. */
  readonly displayPath: string;
  readonly trace: Trace;
  /** What the reader of a recorded trace assumed or omitted, including the holes. */
  readonly notes?: readonly string[];
  /** The warnings of that reader. `readRun` has reported them. */
  readonly problems?: readonly Problem[];
  /** The number of executions or traces in the file of a recorded trace. */
  readonly executions?: number;
  /** The scenario, if the run is simulated. */
  readonly source?: NamedScenario;
}

/** The files in which Jepsen and Maelstrom store the history of a test. */
const HISTORY_NAMES = ['history.edn', 'history.txt'];

/**
 * Loads the run of the first file or folder. A folder stands for the history in it, or else for its logs. On failure,
 * reports the errors and returns undefined.
 */
export async function readRun(args: Args, io: Io): Promise<Run | undefined> {
  const name = args.files[0]!;
  if (!args.has('from') && namesScenario(args)) {
    const source = readScenario(name, args, io);
    if (source === undefined) return undefined;
    const { trace, end } = runUnjudged(source.scenario);
    if (end.error !== undefined) printDiagnostic(io, codeProblemText(source, 'error', end.error));
    return { displayPath: source.displayPath, trace, source };
  }
  const { readRecording, reportReadProblems } = await import('./read-recording');
  const history = HISTORY_NAMES.map((each) => joinPath(name, each)).find((path) => existsSync(path));
  const options = args.has('execution') ? { execution: Number(args.value('execution')) } : {};
  const recording = await readRecording({ ...args, files: [history ?? name] }, io, options);
  // A trace with errors is incomplete, so no conclusion can be drawn from it.
  if (recording === undefined || reportReadProblems(io, recording)) return undefined;
  const { displayPath, reader } = recording;
  const { trace, missing, problems, executions = [] } = reader;
  return { displayPath, trace, notes: missing, problems, executions: Math.max(1, executions.length) };
}
