/** An SQLite database, with one sqlite3 process per client. */
import { mkdirSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import type { Lab } from '../lab/lab';
import { createShell } from '../lab/shell';
import type { Shell } from '../lab/shell';
import type { System } from '../system';

export const SQLITE: System = {
  name: 'SQLite',
  programs: [{ name: 'sqlite3', packages: 'Debian: sqlite3; conda-forge: sqlite' }],
  releaseParts: 2,
  versionCommand: ['sqlite3', '--version'],
};

export interface Sqlite {
  readonly directory: string;
  readonly file: string;
  /** Opens a connection in a new process. `prefix` can put strace before the command. */
  connect(prefix?: readonly string[]): Shell;
  /** Runs statements in a new connection, and returns their output. Throws on an error. */
  query(statements: string): Promise<string>;
}

export async function createSqlite(lab: Lab, schema: string): Promise<Sqlite> {
  const directory = join(realpathSync(lab.directory), 'sqlite');
  const file = join(directory, 'db');
  const command = ['sqlite3', '-batch', '-init', '/dev/null', file];
  mkdirSync(directory);
  await lab.run([...command, schema]);
  return {
    directory,
    file,
    connect: (prefix = []) => createShell(lab.start([...prefix, ...command]), '.print'),
    query: (statements) => lab.run([...command, statements]),
  };
}
