// @module-tag slow
/** Opening a starter or a puzzle changes only a layout that it has created. */
import { expect, test, vi } from 'vitest';
import { Uri } from 'vscode';
import { openProject } from '../../src/host/code/project-files';

const editor = vi.hoisted(() => ({ groups: [] as object[], commands: [] as string[] }));

vi.mock('vscode', async () => ({
  ...(await import('./walk/fake/values')),
  ViewColumn: { One: 1, Two: 2 },
  window: {
    tabGroups: { all: editor.groups, activeTabGroup: { tabs: [], viewColumn: 1 } },
    showTextDocument: async () => {},
  },
  commands: {
    async executeCommand(command: string) {
      if (command === 'vscode.openWith') editor.groups[1] ??= { tabs: [] };
      else editor.commands.push(command);
    },
  },
}));

test.each([
  [1, ['workbench.action.closeSidebar', 'vscode.setEditorLayout']],
  [2, []],
  [3, []],
])('a window with %i editor groups gets the layout commands %j', async (length, expected) => {
  editor.groups.splice(0, Infinity, ...Array.from({ length }, () => ({ tabs: [] })));
  editor.commands = [];
  await openProject(Uri.file('/work/mine.ts'), Uri.file('/work/mine.scenario.yaml'), 0.6);
  expect(editor.commands).toEqual(expected);
});
