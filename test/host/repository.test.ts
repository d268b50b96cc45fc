import { expect, test, vi } from 'vitest';
import { isInRepository } from '../../src/host/documents/repository';
import { Uri } from './walk/fake/values';

vi.mock('vscode', async () => ({ ...(await import('./walk/fake/values')), workspace: { getWorkspaceFolder() {} } }));
vi.mock('../../src/host/files', () => ({ exists: async () => false, nameOf: () => 'notes' }));

test.each([
  ['vscode-vfs', true],
  ['file', false],
])('without .git, a folder with the scheme %s is in a repository: %s', async (scheme, expected) => {
  expect(await isInRepository(new Uri(scheme, '/club/notes') as never)).toBe(expected);
});
