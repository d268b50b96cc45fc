/** Puzzles: copying one, its verdict, its solution, and the links to it. */
import * as vscode from 'vscode';
import { assert, assertEqual, smokeTest, test } from './harness';
import { discardAll, replaceIn, statusWhen, textOf, viewOf } from './protocol-support';
import { bundled, fileWith, inWorkspace, removeFile, stepOf } from './support';

const { commands, workspace } = vscode;

smokeTest('copies a puzzle, shows the failing run of its starter, and accepts the solution', async () => {
  const scenario = await commands.executeCommand<vscode.Uri>('faultline.solvePuzzle', 'list');
  assertEqual(scenario.path, inWorkspace('puzzles/list/list.scenario.yaml').path);
  const { verdict, puzzle, focus } = await statusWhen(scenario, ({ failingRun }) => failingRun === 'shown');
  assert(verdict?.state === 'failed' && verdict.text.startsWith('Not yet: '), JSON.stringify(verdict));
  assertEqual(puzzle, { hints: [], hintCount: 3 });
  await stepOf(scenario, (step) => step === focus?.event && viewOf(scenario)?.run === focus?.run);
  const labels = vscode.window.tabGroups.all.map(({ activeTab }) => activeTab?.label);
  assertEqual(labels, ['list.ts', 'list.scenario.yaml'], 'editors from left to right');

  const code = await workspace.openTextDocument(inWorkspace('puzzles/list/list.ts'));
  const solution = await workspace.openTextDocument(vscode.Uri.parse('faultline-solution:/list/list.solution.ts'));
  await replaceIn(code, code.getText(), solution.getText());
  const solved = await statusWhen(scenario, (status) => status.verdict?.state === 'solved');
  assert(/^Solved: .*\d/.test(solved.verdict!.text) && solved.failingRun === undefined, JSON.stringify(solved));
  await discardAll();
});

test('never overwrites an answer, restores a missing file, and copies the solution into its own folder', async () => {
  const answer = inWorkspace('puzzles/photos/photos.ts');
  await workspace.fs.writeFile(answer, new TextEncoder().encode('// My work\n'));
  const place = { uri: bundled('puzzles/photos/photos.scenario.yaml').toString(), place: 'solve' };
  assertEqual(await commands.executeCommand('faultline.openPlace', place), true, 'link from a chapter page');
  assert((await textOf(inWorkspace('puzzles/photos/photos.puzzle.ts'))).includes('export'), 'the puzzle is missing');

  const copy = await commands.executeCommand<vscode.Uri>('faultline.copySolution', 'photos');
  assertEqual(copy.path, inWorkspace('puzzles/photos-solution/photos.scenario.yaml').path);
  await statusWhen(copy, ({ verdict }) => verdict?.state === 'solved');
  assertEqual(await textOf(answer), '// My work\n');
  await discardAll();
});

test('copies the Raft sample into its own folder', async () => {
  const copy = await commands.executeCommand<vscode.Uri>('faultline.copySolution', 'raft');
  assertEqual(copy.path, inWorkspace('raft/raft.scenario.yaml').path);
  assert((await textOf(inWorkspace('raft/raft.ts'))).includes('appendEntries'), 'the code is missing');
  await discardAll();
});

test('links a puzzle from its topic in the user’s notes', async () => {
  const { uri } = await fileWith('tasks.md', '# DDIA club\n\n### Task A (Atomic operation)\n');
  const lenses = await commands.executeCommand<vscode.CodeLens[]>('vscode.executeCodeLensProvider', uri, 10);
  const lens = lenses.find(({ command }) => command?.title.startsWith('Solve the Puzzle: '));
  assertEqual([lens?.range.start.line, lens?.command?.arguments], [2, ['list']], 'code lens');
  const hovers = await commands.executeCommand<vscode.Hover[]>(
    'vscode.executeHoverProvider',
    uri,
    new vscode.Position(2, 6),
  );
  const text = hovers.flatMap(({ contents }) => contents.map((each) => (each as vscode.MarkdownString).value)).join();
  assert(text.includes('(command:faultline.solvePuzzle?%5B%22list%22%5D)'), text.slice(0, 300));
  await removeFile('tasks.md');
});
