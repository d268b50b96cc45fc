/** Recorded traces in Faultline's format and in other formats. */
import * as vscode from 'vscode';
import { assert, assertEqual, smokeTest, test } from './harness';
import { closeAll, extensionApi, inWorkspace, openView, poll, problemsOf, until } from './support';

test('opens a trace file and reports its invalid line', async () => {
  const api = await extensionApi();
  const uri = inWorkspace('traces/two-nodes.trace.jsonl');
  await openView(uri);
  const input = vscode.window.tabGroups.activeTabGroup.activeTab?.input;
  assert(input instanceof vscode.TabInputCustom && input.viewType === 'faultline.trace', 'the tab is not a trace');
  const run = await api.runOf(uri);
  assertEqual([run?.title, run?.events], ['Two nodes, one message, one line too many', 4]);
  assert(
    run!.missing.some((text) => text.includes('left out')),
    run!.missing.join(' '),
  );
  const [problem] = await problemsOf(uri, (problems) => problems.length > 0);
  assertEqual(problem!.range.start.line, 4, 'line of the problem');
  await closeAll();
});

smokeTest('opens a log with vector clocks through “Open With…”', async () => {
  const api = await extensionApi();
  const uri = inWorkspace('logs/three-hosts.log');
  await openView(uri, 'faultline.recording');
  const run = await api.runOf(uri);
  assert(run, 'nothing was read');
  assert(run.events >= 10, `${run.events} events`);
  // The hash must be the same in every host.
  assertEqual(run.hash, 'e09920c8648a425829d1cc5cc46fb29a');
  await closeAll();
});

test('opens a folder and a selection of logs as one run', async () => {
  const api = await extensionApi();
  const logs = {
    'n1.log': 'sent Ping to n2\nreceived Pong from n2\n',
    'n2.log': 'received Ping from n1\nsent Pong to n1\n',
    'n3.log': 'sent Ping to n1\n',
  };
  const files = Object.keys(logs).map((name) => inWorkspace(`node logs/${name}`));
  for (const [n, text] of Object.values(logs).entries())
    await vscode.workspace.fs.writeFile(files[n]!, new TextEncoder().encode(text));
  const eventsOf = async (...selected: vscode.Uri[]): Promise<number | undefined> => {
    await vscode.commands.executeCommand('faultline.openSelectedLogs', selected[0], selected);
    const uri = await until(vscode.window.tabGroups.onDidChangeTabs, () => {
      const input = vscode.window.tabGroups.activeTabGroup.activeTab?.input;
      return input instanceof vscode.TabInputCustom && input.uri;
    });
    const run = await api.runOf(uri);
    await closeAll();
    return run?.events;
  };
  assertEqual([await eventsOf(inWorkspace('node logs')), await eventsOf(files[0]!, files[1]!)], [5, 4]);
  await vscode.workspace.fs.delete(inWorkspace('node logs'), { recursive: true });
});

test('follows the unsaved edits of a pattern file, and opens the logs without an invalid one', async () => {
  const api = await extensionApi();
  const folder = inWorkspace('raft logs');
  const pattern = inWorkspace('raft logs/raft.log-patterns.yaml');
  const write = (uri: vscode.Uri, text: string) => vscode.workspace.fs.writeFile(uri, new TextEncoder().encode(text));
  await write(inWorkspace('raft logs/n1.log'), '10:00:00 won\n');
  await write(inWorkspace('raft logs/n2.log'), '10:00:01 idle\n');
  await write(pattern, 'rules:\n  - { match: won, rol: leader, vote: {} }\n');
  await openView(folder, 'faultline.recording');
  const run = await api.runOf(folder);
  assertEqual(
    [run?.events, run?.missing[0]?.slice(0, 58)],
    [2, 'The logs are read without raft.log-patterns.yaml. Line 2: '],
  );
  const [problem] = await problemsOf(pattern, (problems) => problems.length > 0);
  const edit = new vscode.WorkspaceEdit();
  edit.replace(pattern, problem!.range, 'role');
  await vscode.workspace.applyEdit(edit);
  // The line “won” now has two events: the role and the vote.
  await poll(async () => (await api.runOf(folder))?.events === 3);
  await vscode.workspace.saveAll();
  await closeAll();
  await vscode.workspace.fs.delete(folder, { recursive: true });
});

test('reads a trace again when its file changes', async () => {
  const api = await extensionApi();
  const uri = inWorkspace('growing.trace.jsonl');
  const header = '{"faultline":1,"title":"growing","nodes":[{"id":"a"}],"unit":"us"}\n';
  const line = (i: number): string => `{"i":${i},"t":${i},"node":"a","kind":"note","text":"event ${i}"}\n`;
  const write = (count: number): Thenable<void> =>
    vscode.workspace.fs.writeFile(
      uri,
      new TextEncoder().encode(header + Array.from({ length: count }, (_, i) => line(i)).join('')),
    );
  await write(2);
  await openView(uri);
  assertEqual((await api.runOf(uri))?.events, 2);
  // The watcher may still report the first write, so wait for a read that has the new events.
  let events: number | undefined;
  const changed = new vscode.EventEmitter<void>();
  const countEvents = async (): Promise<void> => {
    events = (await api.runOf(uri))?.events;
    changed.fire();
  };
  const subscription = api.onDidRead(() => void countEvents());
  await write(5);
  assertEqual(await until(changed.event, () => events !== 2 && events), 5);
  subscription.dispose();
  await closeAll();
});
