/** A real system, and the programs that its experiments need on `PATH`. */
import type { Lab } from './lab/lab';

export interface Program {
  readonly name: string;
  /** Where to get it. */
  readonly packages: string;
}

export interface System {
  readonly name: string;
  readonly programs: readonly Program[];
  /** The number of leading parts of a version that identify a release: 1 for PostgreSQL 15.18. */
  readonly releaseParts: number;
  /** The command whose output contains the version. */
  readonly versionCommand: readonly string[];
}

export async function installedVersion(lab: Lab, { versionCommand }: System): Promise<string> {
  const output = await lab.run(versionCommand);
  const version = /\d+(?:\.\d+)+/.exec(output)?.[0];
  if (version === undefined) throw new Error(`${versionCommand.join(' ')} printed no version: ${output}`);
  return version;
}
