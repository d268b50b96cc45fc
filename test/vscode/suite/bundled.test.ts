/** The read-only file system of bundled files, and copying them into the workspace. */
import * as vscode from 'vscode';
import { assert, assertEqual, smokeTest, test } from './harness';
import { bundled, closeAll, removeFile, stepOf } from './support';

const SCENARIO = bundled('scenarios/ch8/reply-lost.scenario.yaml');

smokeTest('lists and reads bundled files', async () => {
  assertEqual((await vscode.workspace.fs.readDirectory(bundled(''))).map(([name]) => name).sort(), [
    'notes',
    'scenarios',
    'traces',
  ]);
  const note = new TextDecoder().decode(
    await vscode.workspace.fs.readFile(bundled('notes/ch8/unreliable-networks.md')),
  );
  assert(note.startsWith('# '), 'the note has no title');
  const { type, size } = await vscode.workspace.fs.stat(SCENARIO);
  assertEqual([type, size > 0], [vscode.FileType.File, true]);
});

test('does not expose other files of the extension', async () => {
  await assertFails(vscode.workspace.fs.readFile(bundled('../package.json')), 'FileNotFound');
  await assertFails(vscode.workspace.fs.readFile(bundled('icons/faultline.svg')), 'FileNotFound');
});

test('rejects writes to bundled files', async () => {
  assertEqual(vscode.workspace.fs.isWritableFileSystem('faultline'), false);
  const before = await vscode.workspace.fs.readFile(SCENARIO);
  await assertFails(vscode.workspace.fs.writeFile(SCENARIO, new Uint8Array()), 'NoPermissions');
  await assertFails(vscode.workspace.fs.delete(SCENARIO), 'NoPermissions');
  assertEqual((await vscode.workspace.fs.readFile(SCENARIO)).length, before.length);
});

smokeTest('copies a scenario into the workspace without overwriting, and opens it', async () => {
  // Another test may have left a copy.
  await Promise.all(['', '-2'].map((suffix) => removeFile(`reply-lost${suffix}.scenario.yaml`)));
  const first = await copyScenario();
  assert(first.path.endsWith('/reply-lost.scenario.yaml'), first.path);
  await stepOf(first, (step) => step !== undefined);
  await vscode.workspace.fs.writeFile(first, new TextEncoder().encode('mine'));
  const second = await copyScenario();
  assert(second.path.endsWith('/reply-lost-2.scenario.yaml'), second.path);
  assertEqual(new TextDecoder().decode(await vscode.workspace.fs.readFile(first)), 'mine', 'the existing file');
  assertEqual(
    new TextDecoder().decode(await vscode.workspace.fs.readFile(second)),
    new TextDecoder().decode(await vscode.workspace.fs.readFile(SCENARIO)),
    'the copy',
  );
  await closeAll();
});

smokeTest('opens gallery items by id, in one tab', async () => {
  await closeAll();
  await vscode.commands.executeCommand('faultline.openItem', 'request-lost');
  const uri = bundled('scenarios/ch8/request-lost.scenario.yaml');
  await stepOf(uri, (step) => step !== undefined);
  const tabCount = vscode.window.tabGroups.activeTabGroup.tabs.length;
  await vscode.commands.executeCommand('faultline.openItem', 'reply-lost');
  await stepOf(SCENARIO, (step) => step !== undefined);
  await vscode.commands.executeCommand('faultline.previousLesson');
  await stepOf(uri, (step) => step !== undefined);
  assertEqual(vscode.window.tabGroups.activeTabGroup.tabs.length, tabCount, 'tabs');
  await closeAll();
});

async function copyScenario(): Promise<vscode.Uri> {
  const copy = await vscode.commands.executeCommand<vscode.Uri | undefined>('faultline.copyWithTexts', SCENARIO);
  assert(copy, 'no copy was made');
  return copy;
}

async function assertFails(attempt: Thenable<unknown>, code: string): Promise<void> {
  try {
    await attempt;
  } catch (error) {
    // An error from another process keeps either its code or only its message.
    const reason = error instanceof vscode.FileSystemError ? error.code : String(error);
    assert(
      reason.includes(code) || /read-?only|not found|nonexistent/i.test(String(error)),
      `failed with another error: ${reason}, ${String(error)}`,
    );
    return;
  }
  throw new Error(`did not fail with ${code}`);
}
