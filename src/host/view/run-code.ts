/** Maps the events of a run to the lines of the user code that caused them. Independent of VS Code. */
import { KIND } from '../../trace/trace';
import type { Trace } from '../../trace/trace';

/** A 1-based line. `file` is relative to the root of the scenario's `Files`. */
export interface CodeLine {
  readonly file: string;
  readonly line: number;
}

export interface CodeError extends CodeLine {
  readonly column: number;
  readonly endColumn: number;
  readonly message: string;
}

export interface RunCode {
  /** The line of each event that the code itself produced. */
  readonly lines: ReadonlyMap<number, CodeLine>;
  /** The file of the puzzle, if the scenario has an answer. */
  readonly puzzleFile?: string | undefined;
  /** The error that ended the run. It is the last event. */
  readonly error?: CodeError | undefined;
  /** Likely mistakes, such as a result that is never awaited. */
  readonly warnings: readonly CodeError[];
  /** Set for a failing run that a search found: its scenario, which is in no document. */
  readonly scenarioText?: string;
}

/** Max number of events that are searched for a node's last line. */
const MAX_DISTANCE = 1_000;

/** A request from the answer is at most this many causes before the delivery of its response. */
const MAX_CAUSES = 3;

/** Returns the line of an event. For a line of a puzzle, it prefers the line of the answer that called it. */
export function lineOfEvent(code: RunCode, trace: Trace, event: number): CodeLine | undefined {
  if (event < 0 || event >= trace.length) return undefined;
  if (code.error !== undefined && event === trace.length - 1) return code.error;
  const line = nearestLine(code, trace, event);
  if (line === undefined || line.file !== code.puzzleFile) return line;
  for (let at = trace.cause[event]!, steps = 0; at >= 0 && steps < MAX_CAUSES; at = trace.cause[at]!, steps++) {
    const calling = code.lines.get(at);
    if (calling !== undefined && calling.file !== code.puzzleFile) return calling;
  }
  return line;
}

/**
 * A crash or a pause has the last line that its node executed. Any other event without a line, such as a lost message,
 * has that of its cause.
 */
function nearestLine({ lines }: RunCode, { kind, node, cause }: Trace, event: number): CodeLine | undefined {
  if (lines.has(event)) return lines.get(event);
  if (kind[event] !== KIND.crash && kind[event] !== KIND.pause) return lines.get(cause[event]!);
  for (let i = event - 1; i >= Math.max(0, event - MAX_DISTANCE); i--)
    if (node[i] === node[event] && lines.has(i)) return lines.get(i);
  return undefined;
}
