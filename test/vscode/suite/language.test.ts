/**
 * Language features, requested through the same commands that the editor uses. Their details are tested without VS Code
 * in test/scenario/language.
 */
import * as vscode from 'vscode';
import { assert, assertEqual, smokeTest, test } from './harness';
import { bundled, closeAll, extensionApi, fileWith, inWorkspace, poll, problemsOf, removeFile } from './support';

const TEXT = `# What happens to one order
# when its answer is lost.
faultline: 1
title: A short run
model: request-reply
params: { timeout: 100ms, retries: 1 }
nodes: { client: [alice], server: [shop] }
workload:
  - { at: 0ms, client: alice, op: charge }
faults:
  - lose: { type: Reply, from: shop, to: alice, nth: 1 }
until: 1s
expect:
  - violated: charged-at-most-once
  - holds: charged-at-most-once
notes:
  - at: { kind: lose, nth: 1 }
    see: ch8/unreliable-networks#lost-reply
compare:
  node: alice
  with: [reply-lost]
`;

smokeTest('completes message types, parameters, faults and note headings', async () => {
  const document = await openWithLanguageFeatures('completed.scenario.yaml', TEXT);
  const types = await completions(document, after(document, 'type: '));
  assertEqual(
    types.filter(({ kind }) => kind === vscode.CompletionItemKind.Event).map(label),
    ['Reply'],
    'messages that the shop sends to alice',
  );
  const parameters = await completions(document, after(document, 'params: { '));
  const key = parameters.find((item) => label(item) === 'idempotencyKey');
  assert(
    key?.documentation instanceof vscode.MarkdownString && key.documentation.value.includes('idempotencyKey'),
    'the parameter has no documentation',
  );
  assert(key.insertText instanceof vscode.SnippetString, 'the value is not a snippet');
  assert(
    (await completions(document, after(document, 'faults:\n  - '))).some((item) => label(item) === 'crash'),
    'the kinds of faults',
  );
  assert(
    (await completions(document, after(document, 'see: '))).some(
      (item) => label(item) === 'ch8/unreliable-networks#lost-reply',
    ),
    'the headings of the notes',
  );
});

test('explains an invariant on hover', async () => {
  const document = await openWithLanguageFeatures('hovered.scenario.yaml', TEXT);
  const hovers = await request<vscode.Hover[]>('executeHoverProvider', document, after(document, 'holds: charg'));
  const [hover] = hovers;
  assert(hover?.range, 'no hover');
  assertEqual(document.getText(hover.range), 'charged-at-most-once');
  const markdown = hover.contents
    .map((content) => (content instanceof vscode.MarkdownString ? content.value : ''))
    .join('');
  assert(markdown.includes('**charged-at-most-once**') && markdown.length > 60, markdown);
});

test('explains a glossary term on hover, even in a comment', async () => {
  const document = await openWithLanguageFeatures('terms.scenario.yaml', `# Nobody holds a lease here.\n${TEXT}`);
  const [hover] = await request<vscode.Hover[]>('executeHoverProvider', document, after(document, 'holds a lea'));
  assert(hover?.range, 'no hover');
  assertEqual(document.getText(hover.range), 'lease');
  const markdown = hover.contents
    .map((content) => (content instanceof vscode.MarkdownString ? content.value : ''))
    .join('');
  assert(markdown.startsWith('**Lease (аренда)** '), markdown);
});

test('provides an outline and folding ranges', async () => {
  const document = await openWithLanguageFeatures('outlined.scenario.yaml', TEXT);
  const symbols = await request<vscode.DocumentSymbol[]>('executeDocumentSymbolProvider', document);
  assertEqual(
    symbols.map(({ name }) => name),
    ['faultline', 'title', 'model', 'params', 'nodes', 'workload', 'faults', 'until', 'expect', 'notes', 'compare'],
  );
  assertEqual(
    symbols.find(({ name }) => name === 'faults')?.children.map(({ name }) => name),
    ['lose'],
  );
  const folds = await request<vscode.FoldingRange[]>('executeFoldingRangeProvider', document);
  const lines = folds.map(({ start, end, kind }) => [start, end, kind === vscode.FoldingRangeKind.Comment]);
  for (const fold of [
    [0, 1, true],
    [7, 8, false],
    [12, 14, false],
    [15, 17, false],
  ])
    assert(
      lines.some((each) => String(each) === String(fold)),
      `${String(fold)} is not among ${JSON.stringify(lines)}`,
    );
});

test('finds definitions and references', async () => {
  const document = await openWithLanguageFeatures('followed.scenario.yaml', TEXT);
  const [definition] = await request<vscode.Location[]>(
    'executeDefinitionProvider',
    document,
    after(document, 'client: ali'),
  );
  assert(definition, 'no definition of the node');
  assertEqual(
    [definition.uri.path, definition.range.start.line, document.getText(definition.range)],
    [document.uri.path, 6, 'alice'],
  );
  const references = await request<vscode.Location[]>(
    'executeReferenceProvider',
    document,
    after(document, 'client: ali'),
  );
  assertEqual(
    references.map(({ range }) => range.start.line),
    [6, 8, 10, 19],
    'lines that refer to alice',
  );
  const [note] = await request<vscode.Location[]>('executeDefinitionProvider', document, after(document, 'see: ch8'));
  assert(note, 'no definition of the note');
  assertEqual(note.uri.toString(), bundled('notes/ch8/unreliable-networks.md').toString());
  // Names from the model are defined on the page of its protocol.
  for (const [before, name] of [
    ['type: Rep', 'Reply'],
    ['holds: charg', 'charged-at-most-once'],
  ] as const) {
    const [location] = await request<vscode.Location[]>('executeDefinitionProvider', document, after(document, before));
    assert(location, `no definition of ${name}`);
    const page = await vscode.workspace.openTextDocument(location.uri);
    assertEqual(
      [page.getText(location.range), page.lineAt(location.range.start.line).text.startsWith(`| \`${name}\` | `)],
      [name, true],
    );
  }
});

test('renames a node throughout the file, and refuses to rename a message type', async () => {
  const document = await openWithLanguageFeatures('renamed.scenario.yaml', TEXT);
  const edit = await request<vscode.WorkspaceEdit>(
    'executeDocumentRenameProvider',
    document,
    after(document, 'client: ali'),
    'zoë',
  );
  await vscode.workspace.applyEdit(edit);
  assertEqual(document.getText(), TEXT.replaceAll('alice', 'zoë'));
  const api = await extensionApi();
  assert(await api.runOf(document.uri), 'the renamed text does not run');
  const refused = await request('executeDocumentRenameProvider', document, after(document, 'type: Rep'), 'Answer').then(
    () => false,
    () => true,
  );
  assert(refused, 'a message type was renamed');
});

test('links to notes and other scenarios', async () => {
  const document = await openWithLanguageFeatures('linked.scenario.yaml', TEXT);
  const links = await request<vscode.DocumentLink[]>('executeLinkProvider', document, 10);
  assertEqual(
    links.map(({ target }) => target?.path),
    ['/notes/ch8/unreliable-networks.md', '/scenarios/ch8/reply-lost.scenario.yaml'],
  );
});

test('shows code lenses for commands, and an inlay hint for the result of each line', async () => {
  const document = await openWithLanguageFeatures('lensed.scenario.yaml', TEXT);
  const lenses = async (): Promise<readonly (readonly [number, string | undefined])[]> =>
    (await request<vscode.CodeLens[]>('executeCodeLensProvider', document, 20)).map(({ range, command }) => [
      range.start.line,
      command?.title,
    ]);
  const top = [
    [0, 'Open Diagram'],
    [0, 'Run'],
    [0, 'Run 100 Seeds'],
  ];
  assertEqual(await lenses(), top, 'before a run');
  await (await extensionApi()).runOf(document.uri);
  assertEqual(await lenses(), top, 'after it');
  const whole = new vscode.Range(0, 0, document.lineCount, 0);
  const hints = await request<vscode.InlayHint[]>('executeInlayHintProvider', document, whole);
  assertEqual(
    hints.map(({ position, label: text }) => [position.line, text]),
    [
      [8, 'returns “charged” at 140 ms'],
      [10, 'loses Reply at 35 ms'],
      [13, '✓ as expected'],
      [14, '✗ not as expected'],
    ],
    'the hints',
  );
});

test('offers Find a Failure above an expected violation that does not occur', async () => {
  const document = await openWithLanguageFeatures('unmet.scenario.yaml', TEXT.replace('retries: 1', 'retries: 0'));
  await (await extensionApi()).runOf(document.uri);
  const lenses = await request<vscode.CodeLens[]>('executeCodeLensProvider', document, 20);
  const searches = lenses.filter(({ command }) => command?.command === 'faultline.findFailure');
  assertEqual(
    searches.map(({ range }) => range.start.line),
    [13],
    'the lines with a search',
  );
});

test('provides semantic tokens for names and durations', async () => {
  const document = await openWithLanguageFeatures('coloured.scenario.yaml', TEXT);
  const legend = await request<vscode.SemanticTokensLegend>('provideDocumentSemanticTokensLegend', document);
  const { data } = await request<vscode.SemanticTokens>('provideDocumentSemanticTokens', document);
  const words = new Map<string, string>();
  let [line, column] = [0, 0];
  for (let i = 0; i < data.length; i += 5) {
    const [lines, columns, length, type] = data.subarray(i, i + 4) as unknown as [number, number, number, number];
    [line, column] = lines > 0 ? [line + lines, columns] : [line, column + columns];
    words.set(document.getText(new vscode.Range(line, column, line, column + length)), legend.tokenTypes[type]!);
  }
  assertEqual(
    ['100ms', 'alice', 'Reply', 'charge', 'request-reply'].map((word) => words.get(word)),
    ['number', 'variable', 'event', 'function', 'class'],
  );
});

test('offers quick fixes that add a unit, create a node and correct a name', async () => {
  const broken = TEXT.replace('100ms', '100')
    .replace('client: alice', 'client: bob')
    .replace('type: Reply', 'type: Replay');
  const document = await openWithLanguageFeatures('mended.scenario.yaml', broken);
  const applyFix = async (code: string, title: string): Promise<void> => {
    const [problem] = await problemsOf(document.uri, (all) => all.some((each) => each.code === code)).then((all) =>
      all.filter((each) => each.code === code),
    );
    const actions = await request<vscode.CodeAction[]>(
      'executeCodeActionProvider',
      document,
      problem!.range,
      vscode.CodeActionKind.QuickFix.value,
    );
    const fix = actions.find((action) => action.title.includes(title));
    assert(fix?.edit, `“${title}” is not among ${actions.map((action) => action.title).join(', ') || 'none'}`);
    await vscode.workspace.applyEdit(fix.edit);
    await problemsOf(document.uri, (all) => all.every((each) => each.code !== code));
  };
  await applyFix('unknown-unit', '100ms');
  await applyFix('unknown-node', 'Create the node “bob”');
  await applyFix('unknown-message', 'Reply');
  assertEqual(document.getText(), TEXT.replace('client: alice', 'client: bob').replace('[alice]', '[alice, bob]'));
});

test('creates a runnable scenario for a protocol', async () => {
  const uri = await vscode.commands.executeCommand<vscode.Uri | undefined>('faultline.newScenario', 'request-reply');
  assert(uri, 'no file was made');
  const document = await vscode.workspace.openTextDocument(uri);
  assertEqual([document.languageId, document.isUntitled], ['yaml', false]);
  assert(uri.path.startsWith(inWorkspace('').path), uri.path);
  const run = await (await extensionApi()).runOf(uri);
  assert(run !== undefined && run.events > 0, 'it does not run');
  await closeAll();
  await vscode.workspace.fs.delete(uri);
});

/** Creates a workspace file and waits until the language features are available for it. */
async function openWithLanguageFeatures(path: string, text: string): Promise<vscode.TextDocument> {
  await removeFile(path);
  const document = await fileWith(path, text);
  // The providers load with the first scenario, and no event signals that.
  await poll(async () => (await request<unknown[] | undefined>('executeDocumentSymbolProvider', document))?.length);
  return document;
}

function request<T>(command: string, document: vscode.TextDocument, ...rest: unknown[]): Promise<T> {
  return Promise.resolve(vscode.commands.executeCommand<T>(`vscode.${command}`, document.uri, ...rest));
}

async function completions(
  document: vscode.TextDocument,
  position: vscode.Position,
): Promise<readonly vscode.CompletionItem[]> {
  return (await request<vscode.CompletionList>('executeCompletionItemProvider', document, position)).items;
}

function label({ label: markdown }: vscode.CompletionItem): string {
  return typeof markdown === 'string' ? markdown : markdown.label;
}

function after(document: vscode.TextDocument, text: string): vscode.Position {
  const start = document.getText().indexOf(text);
  assert(start >= 0, `the text has no “${text}”`);
  return document.positionAt(start + text.length);
}
