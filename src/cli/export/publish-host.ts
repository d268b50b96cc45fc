/** The disk and the Git of the publish rule on the command line. */
import { execFile } from 'node:child_process';
import { homedir } from 'node:os';
import { relative } from 'node:path';
import type { Disk } from '../../notes/user/notes-search';
import { nodeGit } from '../../workspace/git/git';
import type { PublishHost } from '../../workspace/git/ignore-rules';
import { withSlashes } from '../files/paths';

export function publishHost(disk: Disk): PublishHost {
  const git = nodeGit({ execFile, env: process.env, home: homedir(), programFolder: __dirname }, (path) => path);
  return { disk, git, addressOf: withSlashes, displayed };
}

export function displayed(address: string): string {
  return withSlashes(relative('.', address));
}
