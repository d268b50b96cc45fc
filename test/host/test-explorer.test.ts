/** The Test Explorer reads a scenario of a user's code from the workspace, and searches it. */
import { describe, expect, test, vi } from 'vitest';
import { Uri } from 'vscode';
import type { TestController } from 'vscode';
import { NEVER } from '../../src/host/slices';
import { searchCase } from '../../src/host/testing/search-case';
import { createTestTree } from '../../src/host/testing/test-tree';
import { PAYOUT_CODE, PAYOUT_SCENARIO } from '../user-code/payout';
import { inert } from './walk/fake/values';

const documents = vi.hoisted(() => ({ open: [] as { uri: unknown; getText: () => string }[] }));

vi.mock('vscode', async () => {
  const values = await import('./walk/fake/values');
  const workspace = values.orInert({
    isTrusted: true,
    getWorkspaceFolder: () => ({ uri: values.Uri.file('/work') }),
    workspaceFolders: [],
    get textDocuments() {
      return documents.open;
    },
  });
  return { ...values, workspace };
});
vi.mock('../../src/host/workspace-view', () => ({ titleOf: async () => 'Payout' }));
vi.mock('../../src/host/code/worker-platform', () => ({ workerPlatform: () => ({ cores: () => 1 }) }));
vi.mock('../../src/host/settings', () => ({ searchMegabytes: () => 256 }));
vi.mock('../../src/host/code/start-worker', async () => ({
  startWorker: (await import('../user-code/fake-worker')).fakeWorker,
}));

const FIXED_CODE = PAYOUT_CODE.replace('uniqueKey: false', 'uniqueKey: true');
const SAVED_KEYS = `faults: [{ lose: { type: payReply, nth: 1 } }]
expect: [{ holds: once }]
foundBy: { explore: { faults: 1, only: [crash], nodes: [worker] }, until: 2s }
`;

async function searchInExplorer(scenario: string, code: string): ReturnType<typeof searchCase> {
  const texts = { 'p.ts': code, 'p.scenario.yaml': PAYOUT_SCENARIO, 'saved.scenario.yaml': scenario };
  documents.open = Object.entries(texts).map(([name, text]) => ({
    uri: Uri.file(`/work/${name}`),
    getText: () => text,
  }));
  const createTestItem = (id: string, label: string, uri: Uri): object => ({ id, label, uri, children: inert });
  const tree = createTestTree({ items: inert, createTestItem } as unknown as TestController);
  await tree.add(Uri.file('/work/saved.scenario.yaml'));
  const parsed = await tree.read(tree.scenariosIn()[0]!);
  return searchCase(parsed!, NEVER);
}

describe('the search of the Test Explorer', { tags: 'slow' }, () => {
  describe.each([
    ['variant', `faultline: 1\nextend: p.scenario.yaml\n${SAVED_KEYS}`],
    ['copy', PAYOUT_SCENARIO + SAVED_KEYS],
  ])('in a saved test that is a %s', (_, scenario) => {
    test('fails with the scenario of the counterexample', async () => {
      expect(await searchInExplorer(scenario, PAYOUT_CODE)).toMatchObject({
        outcome: 'failed',
        message: expect.stringMatching(/once is broken by 1 fault[^]*- crash:/),
      });
    });

    test('passes after the fix, and reports a fault that no longer applies', async () => {
      expect(await searchInExplorer(scenario, FIXED_CODE.replaceAll('pay(', 'transfer('))).toMatchObject({
        outcome: 'passed',
        message: expect.stringMatching(/no longer applies[^]*once holds in/),
      });
    });
  });
});
