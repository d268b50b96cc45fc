/** Lets *Go to Source* open the line to which the place of a live error has moved. */
import type { Uri } from 'vscode';
import type { ProblemKeys } from '../../span-analysis/lists/problem-keys';

let warned: { follow(problem: ProblemKeys, uri: Uri, recorded: number): number | undefined } | undefined;

export function setWarnedLines(lines: typeof warned): void {
  warned = lines;
}

/** Returns the current number of a recorded line, from 1. It changes only if that problem has a place there. */
export function followedLine(problem: ProblemKeys | undefined, uri: Uri, recorded: number): number {
  return (problem && warned?.follow(problem, uri, recorded)) ?? recorded;
}
