/** Tests that a result of the Search view opens its line next to the diagram. */
import { expect, test, vi } from 'vitest';
import type { Uri } from 'vscode';
import { showSearchResult } from '../../src/host/language/requested-line';

const { executeCommand, showTextDocument } = vi.hoisted(() => ({ executeCommand: vi.fn(), showTextDocument: vi.fn() }));
const UNUSED = vi.hoisted(
  () =>
    'CodeActionTriggerKind Diagnostic DiagnosticSeverity Disposable TabInputCustom TabInputText TextEditorSelectionChangeKind ViewColumn languages',
);

vi.mock('../../src/host/open', () => ({ SCENARIO_EDITOR: '', isDiagramShown() {}, textColumnBeside: () => 2 }));
vi.mock('../../src/host/documents/scenario-files', () => ({ SCENARIO_FILES: [] }));
vi.mock('vscode', () => ({
  ...Object.fromEntries(UNUSED.split(' ').map((name) => [name, undefined])),
  commands: { executeCommand },
  window: { showTextDocument, tabGroups: { all: [] } },
  Position: class {
    readonly line: number;
    constructor(line: number) {
      this.line = line;
    }
  },
  Range: class {
    readonly start: object;
    constructor(start: object) {
      this.start = start;
    }
  },
}));

test.each([
  ['/club/a.scenario.yaml', '/club/a.scenario.yaml'],
  ['c:\\club\\a.scenario.yaml', 'C:\\club\\a.scenario.yaml'],
])('the file %s has the results under %s', async (fsPath, heading) => {
  executeCommand.mockResolvedValue(`${heading}\r\n  12,5:   timeout: 100ms`);
  await showSearchResult({ fsPath } as Uri);
  expect(showTextDocument.mock.lastCall).toMatchObject([{ fsPath }, { selection: { start: { line: 11 } } }]);
});
