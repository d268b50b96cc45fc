/** The user's own notes, stored in the scenario or in a notes file next to the run, and links to events. */
import * as vscode from 'vscode';
import { assert, assertEqual, smokeTest, test } from './harness';
import { memoryFiles } from './memory-files';
import { bundled, closeAll, extensionApi, fileWith, inWorkspace, openView, removeFile, stepOf, until } from './support';

const SCENARIO = 'scenarios/ch8/reply-lost.scenario.yaml';
const textOf = async (path: string): Promise<string> =>
  new TextDecoder().decode(await vscode.workspace.fs.readFile(inWorkspace(path)));
/** The event at which the reply is lost. */
const LOST = 14;

test('opens a link at its event, and copies a link to the current event', async () => {
  const document = await fileWith(
    'linked to.scenario.yaml',
    (await vscode.workspace.openTextDocument(bundled(SCENARIO))).getText(),
  );
  assertEqual(
    await vscode.commands.executeCommand('faultline.openPlace', {
      uri: document.uri.toString(),
      place: 'event=lose:1',
    }),
    true,
    'opened',
  );
  await stepOf(document.uri, (step) => step === LOST);
  const link = await vscode.commands.executeCommand<string>('faultline.copyLink');
  assertEqual(link, '/linked%20to.scenario.yaml#event=lose:1&type=Reply&from=shop&to=alice');
  assertEqual(await vscode.env.clipboard.readText(), link, 'clipboard');
  const block = await vscode.commands.executeCommand<string>('faultline.copyMarkdown');
  assert(block.startsWith('```faultline\nscenario: "/linked to.scenario.yaml"\n'), block);
  await closeAll();
  await removeFile('linked to.scenario.yaml');
});

test('provides Markdown links only for valid locations', async () => {
  const text = await fileWith(
    'links.md',
    '[there](/reply-lost.scenario.yaml#event=lose:1) [nowhere](reply-lost.scenario.yaml#stop=1)\n',
  );
  const links = await vscode.commands.executeCommand<vscode.DocumentLink[]>('vscode.executeLinkProvider', text.uri);
  const commandLinks = links.filter(({ target }) => target?.scheme === 'command');
  assertEqual(
    commandLinks.map(({ target }) => JSON.parse(target!.query)),
    [[{ uri: inWorkspace('reply-lost.scenario.yaml').toString(), place: 'event=lose:1' }]],
  );
  await removeFile('links.md');
});

test('clears the error of a block when its scenario is created', async () => {
  const { uri } = await fileWith('early.md', '```faultline\nscenario: later.scenario.yaml\n```\n');
  const untilErrors = (count: number) =>
    until(
      (listener) => vscode.languages.onDidChangeDiagnostics(listener),
      () => vscode.languages.getDiagnostics(uri).length === count,
    );
  await untilErrors(1);
  await fileWith('later.scenario.yaml', 'faultline: 1\nmodel: request-reply\n');
  await untilErrors(0);
  for (const name of ['early.md', 'later.scenario.yaml']) await removeFile(name);
});

test('edits a note under `notes:` in place, and adds a new one to the notes file', async () => {
  const start = 'faultline: 1\ntitle: Told again\nmodel: request-reply\nnotes:\n  - lane: shop\n    text: Slow.\n';
  const document = await fileWith('told-again.scenario.yaml', start);
  await openView(document.uri);
  await (await extensionApi()).runOf(document.uri);
  assertEqual(await vscode.commands.executeCommand('faultline.addNoteToWhole', { text: 'All of it.' }), true, 'added');
  assert((await textOf('told-again.notes.md')).endsWith('## The whole run\n\nAll of it.\n'), 'not in the notes file');
  const note = { text: 'Slow.', pin: 'Lane shop', after: 0 };
  assertEqual(await vscode.commands.executeCommand('faultline.editNote', { note, text: 'Fast.' }), true, 'edited');
  assertEqual(document.getText(), start.replace('Slow.', 'Fast.'), 'the scenario');
  await vscode.commands.executeCommand('workbench.action.files.revert');
  await closeAll();
  for (const name of ['told-again.scenario.yaml', 'told-again.notes.md']) await removeFile(name);
});

test('stores notes on a recorded trace in a notes file, and reports an unknown location there', async () => {
  const trace = inWorkspace('traces/two-nodes.trace.jsonl');
  await openView(trace);
  const api = await extensionApi();
  await api.runOf(trace);
  assertEqual(
    await vscode.commands.executeCommand('faultline.addNote', { event: 1, text: 'First.\n\n- seen' }),
    true,
    'added',
  );
  assertEqual(
    await vscode.commands.executeCommand('faultline.addNoteToStretch', { event: 0, until: 2, text: 'A stretch.' }),
    true,
    'a stretch',
  );
  const file = await vscode.workspace.openTextDocument(inWorkspace('traces/two-nodes.notes.md'));
  const written = file.getText();
  assert(
    /^# Notes on \[.+\]\(two-nodes\.trace\.jsonl\)\n\n## \w.+ <!-- At the first .+ -->\n\nFirst\.\n\n- seen\n\n## .+ … .+ <!-- From the first .+ up to the .+ -->\n\nA stretch\.\n$/.test(
      written,
    ),
    written,
  );
  assert(!file.isDirty, 'the file is not saved');
  const broken = new vscode.WorkspaceEdit();
  broken.insert(file.uri, file.positionAt(written.length), '\n## Thoughts\n\nMore.\n');
  await vscode.workspace.applyEdit(broken);
  await until(
    (listener) => vscode.languages.onDidChangeDiagnostics(listener),
    () => vscode.languages.getDiagnostics(file.uri).some(({ code }) => code === 'unknown-place'),
  );
  await file.save();
  await closeAll();
  await removeFile('traces/two-nodes.notes.md');
});

test('gives each copy of a bundled scenario the notes on the original', async () => {
  const original = bundled(SCENARIO);
  const title = `# Notes on “Lost reply” <!-- faultline:/${SCENARIO} -->`;
  await fileWith('reply-lost.notes.md', `${title}\n\n## The whole run\n\nMine.\n`);
  const copy = () => vscode.commands.executeCommand<vscode.Uri>('faultline.copyWithTexts', original);
  const uri = await copy();
  await (await extensionApi()).runOf(uri);
  await vscode.commands.executeCommand('faultline.addNote', { event: LOST, text: 'On the copy.' });
  const name = uri.path.replace(/.*\//, '');
  const notesName = name.replace('scenario.yaml', 'notes.md');
  const copied = await textOf(notesName);
  assert(copied.startsWith(`# Notes on [Lost reply](${name})`) && /Mine\.[^]*On the copy\./.test(copied), copied);
  assertEqual(await textOf('reply-lost.notes.md'), `${title}\n\n## The whole run\n\nMine.\n`, 'the original’s notes');
  await closeAll();
  for (const each of ['reply-lost.notes.md', name, notesName]) await removeFile(each);
});

test('keeps a what-if if a full disk truncates its variant', async () => {
  const files = memoryFiles('faultline-short', false);
  try {
    files.write('/run.scenario.yaml', (await vscode.workspace.openTextDocument(bundled(SCENARIO))).getText());
    const uri = vscode.Uri.parse('faultline-short:/run.scenario.yaml');
    await openView(uri);
    await (await extensionApi()).runOf(uri);
    await vscode.commands.executeCommand('faultline.anotherSeed');
    files.truncateAt(20);
    const failure = await vscode.commands
      .executeCommand('faultline.keepVariant', 'kept.scenario.yaml')
      .then(undefined, String);
    assert(String(failure).includes('kept.scenario.yaml could not be saved: the disk may be full'), String(failure));
    const run = await (await extensionApi()).runOf(uri);
    assertEqual([run?.title, files.read('/kept.scenario.yaml')], ['Request and reply: seed 2', '']);
  } finally {
    await closeAll();
    files.dispose();
  }
});

test('reports a note that cannot be saved, and still writes later notes', async () => {
  const files = memoryFiles('faultline-full', false);
  try {
    files.write('/run.trace.jsonl', await textOf('traces/two-nodes.trace.jsonl'));
    const trace = vscode.Uri.parse('faultline-full:/run.trace.jsonl');
    await openView(trace);
    await (await extensionApi()).runOf(trace);
    const add = (text: string) => vscode.commands.executeCommand('faultline.addNote', { event: 1, text });
    assertEqual(await add('First.'), true, 'the first');
    files.fill(true);
    assertEqual(await add('Second.'), false, 'the second, on a full disk');
    const document = await vscode.workspace.openTextDocument(vscode.Uri.parse('faultline-full:/run.notes.md'));
    assert(!document.getText().includes('Second.'), 'the second is left in the document');
    files.fill(false);
    const saved = files.read('/run.notes.md');
    files.truncateAt(saved.length + 10);
    assertEqual(await add('Second.'), false, 'the second, truncated without an error');
    assertEqual(files.read('/run.notes.md'), saved, 'the file after the truncated write');
    files.truncateAt(Infinity);
    assertEqual(await add('Third.'), true, 'the third');
    assertEqual(
      files.read('/run.notes.md').match(/^(?:First|Second|Third)\.$/gm),
      ['First.', 'Third.'],
      'notes in the file',
    );
  } finally {
    await closeAll();
    files.dispose();
  }
});

test('adds a note after a change on disk that the file watcher missed', async () => {
  const files = memoryFiles('faultline-unwatched', false);
  try {
    files.write('/run.trace.jsonl', await textOf('traces/two-nodes.trace.jsonl'));
    files.write('/run.notes.md', '## Lane a\n\nFirst.\n');
    const trace = vscode.Uri.parse('faultline-unwatched:/run.trace.jsonl');
    await openView(trace);
    await (await extensionApi()).runOf(trace);
    await vscode.workspace.openTextDocument(vscode.Uri.parse('faultline-unwatched:/run.notes.md'));
    files.writeUnnoticed('/run.notes.md', '## Lane a\n\nFirst.\n\nSecond.\n');
    assertEqual(await vscode.commands.executeCommand('faultline.addNote', { event: 1, text: 'Third.' }), true, 'added');
    assertEqual(
      files
        .read('/run.notes.md')
        .match(/^\w+\.$/gm)
        ?.sort(),
      ['First.', 'Second.', 'Third.'],
      'the notes',
    );
  } finally {
    await closeAll();
    files.dispose();
  }
});

smokeTest('adds a note to a file in UTF-16, and leaves a file that does not decode', async () => {
  const old = '## The whole\n\nKöln\n';
  const units = (text: string): number[] => Array.from(text, (letter) => letter.charCodeAt(0));
  const utf16 = (text: string): Uint8Array => new Uint8Array(Uint16Array.from(units(text)).buffer);
  const encoded: Record<string, Uint8Array> = {
    windows: Uint8Array.from(units(old)),
    marked: utf16(`\uFEFF${old}`),
    plain: utf16(old),
  };
  for (const [name, bytes] of Object.entries(encoded)) {
    const [run, notes] = [inWorkspace(`${name}.trace.jsonl`), inWorkspace(`${name}.notes.md`)];
    await vscode.workspace.fs.copy(inWorkspace('traces/two-nodes.trace.jsonl'), run);
    await vscode.workspace.fs.writeFile(notes, bytes);
    await openView(run);
    await (await extensionApi()).runOf(run);
    const isAdded = await vscode.commands.executeCommand('faultline.addNoteToWhole', { text: 'Zürich' });
    const saved = await vscode.workspace.fs.readFile(notes);
    assertEqual(isAdded === true, name === 'marked', name);
    if (name !== 'marked') assertEqual([...saved], [...bytes], name);
    else assertEqual(new TextDecoder('utf-16le').decode(saved).match(/^(?:Köln|Zürich)$/gm), ['Köln', 'Zürich']);
    await closeAll();
    await removeFile(`${name}.trace.jsonl`);
    await removeFile(`${name}.notes.md`);
  }
});

test('deletes the right note after the text has changed, and nothing if the note is gone', async () => {
  const api = await extensionApi();
  const pin = 'At the first lose';
  const note = (text: string): string => `  - at: { kind: lose }\n    text: ${text}\n`;
  const start =
    'faultline: 1\ntitle: Crowded\nmodel: request-reply\nfaults:\n  - lose: { type: Reply, nth: 1 }\nnotes:\n';
  const document = await fileWith('crowded.scenario.yaml', start + note('Mine.') + note('Yours.'));
  await openView(document.uri);
  await api.runOf(document.uri);
  // Insert a note concurrently, which shifts the note that is being deleted.
  const typed = new vscode.WorkspaceEdit();
  typed.insert(document.uri, document.positionAt(start.length), note('New.'));
  const [, deleted] = await Promise.all([
    vscode.workspace.applyEdit(typed),
    vscode.commands.executeCommand('faultline.deleteNote', { note: { text: 'Mine.', pin, after: 0 } }),
  ]);
  // The command may reject the request because its run is outdated; the user would then repeat it.
  if (deleted !== true)
    assertEqual(
      await vscode.commands.executeCommand('faultline.deleteNote', { note: { text: 'Mine.', pin, after: 0 } }),
      true,
      'deleted',
    );
  assertEqual(document.getText(), start + note('New.') + note('Yours.'), 'the text');
  assertEqual(
    await vscode.commands.executeCommand('faultline.deleteNote', { note: { text: 'Mine.', pin, after: 0 } }),
    false,
    'deleted twice',
  );
  assertEqual(document.getText(), start + note('New.') + note('Yours.'), 'the text after that');
  await vscode.commands.executeCommand('workbench.action.files.revert');
  await closeAll();
  await removeFile('crowded.scenario.yaml');
});

test('loses no note with concurrent writers', async () => {
  const api = await extensionApi();
  const trace = inWorkspace('traces/two-nodes.trace.jsonl');
  const name = 'traces/two-nodes.notes.md';
  await openView(trace);
  await api.runOf(trace);
  const add = (text: string): Thenable<unknown> =>
    vscode.commands.executeCommand('faultline.addNote', { event: 1, text });
  assertEqual(await Promise.all([add('One.'), add('Two.')]), [true, true], 'both');
  // Another window writes the file, and this window is notified only later.
  await vscode.workspace.fs.writeFile(
    inWorkspace(name),
    new TextEncoder().encode((await textOf(name)).replace('\n\n## ', '\n\n## Lane a\n\nFrom elsewhere.\n\n## ')),
  );
  const pin = /^## .+ <!-- (At .+) -->$/m.exec(await textOf(name))?.[1];
  assertEqual(
    await Promise.all([
      add('Three.'),
      vscode.commands.executeCommand('faultline.deleteNote', {
        note: { text: 'One.', pin, side: true, after: 0 },
      }),
    ]),
    [true, true],
    'after the other window',
  );
  const texts = (await textOf(name)).split('\n').filter((line) => /^\w.*\.$/.test(line));
  assertEqual(texts, ['From elsewhere.', 'Two.', 'Three.'], 'the notes');
  await closeAll();
  await removeFile(name);
});

test('keeps the notes of a recording and of a scenario with the same name apart', async () => {
  const api = await extensionApi();
  const name = 'twice';
  const scenario = await fileWith(`${name}.scenario.yaml`, 'faultline: 1\ntitle: Of one name\nmodel: request-reply\n');
  const recorded = await textOf('traces/two-nodes.trace.jsonl');
  const trace = inWorkspace(`${name}.trace.jsonl`);
  await vscode.workspace.fs.writeFile(trace, new TextEncoder().encode(recorded));
  // A notes file that names no run belongs to the scenario.
  await fileWith(`${name}.notes.md`, '# Notes\n\n## The whole\n\nOn the scenario.\n');
  await openView(trace);
  await api.runOf(trace);
  assertEqual(
    await vscode.commands.executeCommand('faultline.addNote', { event: 1, text: 'On the recording.' }),
    true,
    'added',
  );
  const own = await textOf(`${name}.trace.jsonl.notes.md`);
  assert(own.includes('On the recording.') && !own.includes('On the scenario.'), own);
  const exported = async (uri: vscode.Uri): Promise<string> => {
    await vscode.commands.executeCommand('faultline.exportNotes', {
      of: [uri],
      target: inWorkspace('which.html'),
      form: 'page',
    });
    return textOf('which.html');
  };
  const [ofScenario, ofTrace] = [await exported(scenario.uri), await exported(trace)];
  assert(ofScenario.includes('On the scenario.') && !ofScenario.includes('On the recording.'), 'notes of the scenario');
  assert(ofTrace.includes('On the recording.') && !ofTrace.includes('On the scenario.'), 'notes of the recording');
  await closeAll();
  for (const file of ['scenario.yaml', 'trace.jsonl', 'notes.md', 'trace.jsonl.notes.md'])
    await removeFile(`${name}.${file}`);
  await removeFile('which.html');
});

test('renames the notes file and updates references when a run is renamed', async () => {
  await fileWith('before.scenario.yaml', 'faultline: 1\ntitle: Renamed\nmodel: request-reply\n');
  await fileWith(
    'before.notes.md',
    '# Notes on [Renamed](before.scenario.yaml)\n\n## The whole\n\nKept, [there](before.scenario.yaml#step=3).\n',
  );
  const club = await fileWith(
    'club/read.md',
    '[here](../before.scenario.yaml#step=1)\n\n```faultline\nscenario: /before.scenario.yaml\n```\n',
  );
  const variant = await fileWith('variant.scenario.yaml', 'faultline: 1\nextend: before.scenario.yaml\n');
  const saved = new Promise<void>((resolve) => {
    const pending = new Set([inWorkspace('after.notes.md'), club.uri, variant.uri].map(String));
    const listening = vscode.workspace.onDidSaveTextDocument(({ uri }) => {
      pending.delete(uri.toString());
      if (pending.size > 0) return;
      listening.dispose();
      resolve();
    });
  });
  const edit = new vscode.WorkspaceEdit();
  edit.renameFile(inWorkspace('before.scenario.yaml'), inWorkspace('after.scenario.yaml'));
  assert(await vscode.workspace.applyEdit(edit), 'the file was not renamed');
  await saved;
  assertEqual(
    await textOf('after.notes.md'),
    '# Notes on [Renamed](after.scenario.yaml)\n\n## The whole\n\nKept, [there](after.scenario.yaml#step=3).\n',
    'the notes',
  );
  assertEqual(
    club.getText(),
    '[here](../after.scenario.yaml#step=1)\n\n```faultline\nscenario: /after.scenario.yaml\n```\n',
    'another document',
  );
  assertEqual(variant.getText(), 'faultline: 1\nextend: after.scenario.yaml\n', 'a variant');
  await vscode.workspace.fs.delete(inWorkspace('club'), { recursive: true });
  await removeFile('variant.scenario.yaml');
  await removeFile('after.scenario.yaml');
  await removeFile('after.notes.md');
});

test('updates the titles of the notes files in a moved folder', async () => {
  await fileWith('stays.scenario.yaml', 'faultline: 1\nmodel: request-reply\n');
  await fileWith('week/stays.anna.notes.md', '# [Run](../stays.scenario.yaml)\n');
  const moved = 'weeks/1/stays.anna.notes.md';
  const saved = new Promise<void>((resolve) => {
    const listening = vscode.workspace.onDidSaveTextDocument(({ uri }) => {
      if (uri.path.endsWith(moved)) resolve(listening.dispose());
    });
  });
  const edit = new vscode.WorkspaceEdit();
  edit.renameFile(inWorkspace('week'), inWorkspace('weeks/1'));
  assert(await vscode.workspace.applyEdit(edit), 'the folder was not moved');
  await saved;
  assertEqual(await textOf(moved), '# [Run](../../stays.scenario.yaml)\n');
  await vscode.workspace.fs.delete(inWorkspace('weeks'), { recursive: true });
  await removeFile('stays.scenario.yaml');
});

smokeTest('exports annotated runs as the player, or as a document with pictures', async () => {
  const text = (await vscode.workspace.openTextDocument(bundled(SCENARIO))).getText();
  const scenario = await fileWith('studied.scenario.yaml', text);
  const notesFile = await fileWith(
    'studied.notes.md',
    '# Notes\n\n## At the first lose\n\nMy <b>own</b> words.\n\n## At the first crash on shop\n\nFor when it dies.\n',
  );
  const exported = (name: string, form: string): Thenable<unknown> =>
    vscode.commands.executeCommand('faultline.exportNotes', { of: [scenario.uri], target: inWorkspace(name), form });
  assertEqual(await exported('study.html', 'page'), true, 'page');
  const page = await textOf('study.html');
  assert(
    page.includes('My <strong>own</strong> words.') &&
      page.includes('but <mark>its reply is lost</mark>.') &&
      page.includes('id="worker"'),
    page.slice(page.indexOf('id="handout"')).slice(0, 3000),
  );
  assert(
    /For when it dies\.[^]*?crash on shop.*, which does not occur in this run/.test(page),
    'a note whose event is gone',
  );
  assertEqual(await exported('study.md', 'document'), true, 'document');
  assert((await textOf('study.md')).includes('](<study.files/1.svg>)'), 'no picture');
  assert((await textOf('study.files/1.svg')).startsWith('<svg'), 'no SVG');
  assertEqual(await exported('slides.html', 'slides'), true, 'slides');
  assert((await textOf('slides.html')) === page, 'both HTML forms are the player');
  const request = { uri: scenario.uri, target: inWorkspace('slides.html') };
  assertEqual(await vscode.commands.executeCommand('faultline.exportPlayer', request), true, 'player');
  assert((await textOf('slides.html')) === page, 'the same player');
  // Without notes there is nothing to export.
  const bare = await fileWith('bare/plain.notes.md', '');
  assertEqual(
    await vscode.commands.executeCommand('faultline.exportNotes', {
      of: [bare.uri],
      target: inWorkspace('none.html'),
      form: 'page',
    }),
    false,
    'nothing',
  );
  // Export a folder, and the whole workspace if no run is open.
  await fileWith('bare/noted.scenario.yaml', `${text.split('notes:')[0]}notes:\n  - text: In a folder.\n`);
  await closeAll();
  for (const of of [[inWorkspace('bare')], undefined]) {
    assertEqual(
      await vscode.commands.executeCommand('faultline.exportNotes', {
        of,
        target: inWorkspace('study.html'),
        form: 'page',
      }),
      true,
      'of many',
    );
    const many = await textOf('study.html');
    assertEqual(
      [many.includes('In a folder.'), many.includes('For when it dies.')],
      [true, of === undefined],
      of === undefined ? 'the workspace' : 'the folder',
    );
  }
  for (const name of ['study.html', 'study.md', 'study.files', 'slides.html', 'bare'])
    await vscode.workspace.fs.delete(inWorkspace(name), { recursive: true });
  await closeAll();
  await removeFile('studied.scenario.yaml');
  await removeFile(notesFile.uri.path.slice(notesFile.uri.path.lastIndexOf('/') + 1));
});
