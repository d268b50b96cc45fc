/** The tool for AI assistants, and the `faultline` command in a terminal. */
import * as vscode from 'vscode';
import { assert, assertEqual, test } from './harness';
import { IN_WORKER, bundled, closeAll, extensionApi, inWorkspace, openView, removeFile, until } from './support';

async function current(input: object): Promise<string> {
  const { content } = await vscode.lm.invokeTool('faultline_current', { input, toolInvocationToken: undefined });
  return (content[0] as vscode.LanguageModelTextPart).value;
}

test('the tool explains a step as the command does in a terminal', async () => {
  const uri = bundled('scenarios/ch8/reply-lost.scenario.yaml');
  await openView(uri);
  await (await extensionApi()).runOf(uri);
  const text = await current({ step: 4 });
  assert(/^Command: .+\nBundled: reply-lost\n[^]*\n4\. /.test(text), text);
  await closeAll();
  if (IN_WORKER) return;
  const terminal = vscode.window.createTerminal({ cwd: inWorkspace('') });
  terminal.sendText('faultline explain reply-lost --step 4 > step.txt; exit');
  await until(vscode.window.onDidCloseTerminal, () => terminal.exitStatus !== undefined);
  const printed = await vscode.workspace.decode(await vscode.workspace.fs.readFile(inWorkspace('step.txt')));
  assertEqual(text.slice(text.indexOf('\n4. ')).trim(), printed.trim(), 'the step');
  await removeFile('step.txt');
});
