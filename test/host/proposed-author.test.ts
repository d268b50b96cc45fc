/** The name that the note form proposes, from a real Git repository. */
// @module-tag slow
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Uri } from 'vscode';
import type { Host } from '../../src/host/host';
import { proposedAuthor, unsignedNoteWarning } from '../../src/host/notes/editing/unsigned-notes';
import { nodeGit } from '../../src/workspace/git/git';
import { git } from '../git-club';

let folder: string;

vi.mock('vscode', async () => ({ ...(await import('./walk/fake/values')), workspace: { getWorkspaceFolder() {} } }));
vi.mock('../../src/host/documents/repository', () => ({ isInRepository: async () => true }));
vi.mock('../../src/host/documents/ignored-files', () => ({
  folderKeyOf: String,
  publishHost: () => ({
    git: nodeGit({ execFile, env: process.env, home: folder, programFolder: folder }, () => folder),
  }),
}));

test('Git’s name is proposed until the user saves a note without a name', async () => {
  folder = mkdtempSync(join(tmpdir(), 'faultline-name-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  git(folder, 'init');
  git(folder, 'config', 'user.name', 'Борис');
  const state = new Map<string, unknown>();
  const host = { memory: { get: state.get.bind(state), update: state.set.bind(state) } } as unknown as Host;
  const run = Uri.file('/work/mine.scenario.yaml');
  expect(await proposedAuthor(host, run)).toBe('Борис');
  await unsignedNoteWarning(host.memory, run);
  expect(await proposedAuthor(host, run)).toBeUndefined();
});
