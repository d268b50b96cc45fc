/** The kernel's file system calls, used by the programs in ../programs. */
import { join } from 'node:path';
import { root } from '../../bundled';
import type { Lab } from '../lab/lab';
import type { System } from '../system';

export const LINUX: System = { name: 'Linux', programs: [], releaseParts: 2, versionCommand: ['uname', '-r'] };

/** Runs a program in the lab's directory, and returns its output. It gets SIGKILL after the step `killAfter`. */
export async function runProgram(lab: Lab, name: string, args: readonly string[], killAfter?: string): Promise<string> {
  const command = [process.execPath, join(root, 'test/real/programs', `${name}.mjs`), ...args];
  if (killAfter === undefined) return lab.run(command);
  const program = lab.start(command, { env: { KILL_AFTER: killAfter } });
  if ((await program.exited) !== null) throw new Error(`${name} exited before “${killAfter}”: ${program.output}`);
  return program.output.trim();
}
