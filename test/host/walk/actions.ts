/** The actions of the walk. Each states what the user asks for, and what the model expects afterwards. */
import { posix } from 'node:path';
import { expect } from 'vitest';
import { noteRuleFor } from '../../../src/notes/user/event-rule';
import { nameNote } from '../../../src/rpc/named-note';
import { eventCaption } from '../../../src/trace/labels/caption';
import { find } from '../../../src/trace/match';
import { CLUB_ACTIONS } from './club-actions';
import type { WriteFailure } from './fake/disk';
import { TabInputCustom, Uri, ViewColumn } from './fake/values';
import { DIAGRAM, FOLDER, SUBFOLDER } from './fake/window';
import { PUZZLE_ACTIONS } from './puzzle-actions';
import { GIT_HEAD, REPLY_LOST } from './reader';
import type { Action, Asked, Reader } from './reader';
import { COURSE_ACTIONS } from './course-actions';

const BUNDLED = [REPLY_LOST, new Uri('faultline', '/scenarios/ch8/reply-lost-with-key.scenario.yaml')];
const NOTES_FILE = /\.notes\.md$/;

const always = (): boolean => true;
const inDiagram = ({ page }: Reader): boolean => page !== undefined;
const inOwnFile = (reader: Reader): boolean => inDiagram(reader) && reader.uri.scheme === 'file';
const inWhatIf = ({ page }: Reader): boolean => page !== undefined && page.whatIf !== '';
const hasKeepButton = (reader: Reader): boolean => inWhatIf(reader) && reader.page!.keepTarget !== 'conflict';
const hasNote = ({ page }: Reader): boolean => page?.notes.some(({ isInNotesFile }) => isInNotesFile) === true;
const isExtended = (reader: Reader): boolean =>
  reader.scenarios.some(({ path }) => reader.textOf(path)!.includes(posix.basename(reader.uri.path)));
const pick = <T>(items: readonly T[], choice: number): T => items[choice % items.length]!;

function whatIf(weight: number, change: (reader: Reader, choice: number) => unknown): Action {
  return {
    weight,
    applies: inDiagram,
    run: (reader, choice) => reader.act({ changes: 'what-if' }, () => change(reader, choice)),
  };
}

/** An action that writes nothing and changes no run. */
function browse(weight: number, applies: Action['applies'], run: (reader: Reader, choice: number) => unknown): Action {
  return { weight, applies, run: (reader, choice) => reader.act({}, () => run(reader, choice)) };
}

function keep(weight: number, command: (reader: Reader) => unknown): Action {
  return { weight, applies: inWhatIf, run: (reader, _, failure) => keeping(reader, failure, () => command(reader)) };
}

/** Performs an action that keeps the what-if, if there is one. `andThen` runs unless a write has failed. */
function keeping(
  reader: Reader,
  failure: Asked['failure'],
  action: () => unknown,
  andThen?: (kept: string) => void,
  staysOnWhatIf = false,
): Promise<void> {
  const { path } = reader.uri;
  const { whatIf: words, events } = reader.page!;
  const [before, lines] = [reader.runOf(path), reader.textOf(path)!.split('\n')];
  const writes = new RegExp(`^${path}$|${NOTES_FILE.source}`);
  const asked: Asked = { writes, failure, ...(words !== '' && { creates: 1, changes: 'kept file' }) };
  return reader.act(asked, action, (created) => {
    const hasFailed = reader.window.disk.failed.length > 0;
    if (reader.window.disk.files.has(GIT_HEAD) && path.startsWith(`${FOLDER}/`))
      expect(reader.textOf(path)!.split('\n'), 'a scenario in a repository').toEqual(lines);
    const sentences = lines.filter((line) => /^(?:title|about|#)|text:/.test(line));
    expect(reader.textOf(path)!.split('\n')).toEqual(expect.arrayContaining(sentences));
    expect(reader.page?.events === events, 'the diagram shows the same run').toBe(true);
    const hasStayed = staysOnWhatIf && words !== '' && !hasFailed;
    if (hasStayed) expect([reader.uri.path, reader.page!.whatIf], 'the lesson continues').toEqual([path, words]);
    const keptPath = hasStayed ? reader.notesPath : reader.uri.path;
    if (words !== '' && (!hasFailed || reader.page!.whatIf === '')) {
      const kept = reader.runOf(keptPath);
      // Without a new file, the original was edited or an equal variant was reused.
      if (created) expect(keptPath).toBe(created.path);
      if (created) reader.originals.set(created.path, path);
      expect(kept.unmet, 'unmet expectations').toEqual([]);
      if (String(kept.violated) !== String(before.violated) && before.scenario.world.title.includes('twice')) {
        const { title, verdict } = kept.scenario;
        // A reused variant omits its stored sentence if its original has changed.
        if (created) expect(verdict, 'the sentence of a new variant').toBeDefined();
        expect(`${title} ${verdict?.text ?? ''}`).not.toMatch(/(?<!no order is charged )twice/i);
      }
      if (!hasStayed) reader.whatIfs.delete(path);
    } else expect(created, 'a new scenario').toBeUndefined();
    if (!hasFailed) andThen?.(keptPath);
  });
}

/** The first button of the what-if bar does what its label says. */
async function selectKeepButton(reader: Reader): Promise<void> {
  const { page, uri, window } = reader;
  const isInFile = page!.keepTarget === 'file';
  if (window.disk.files.has(GIT_HEAD) && uri.path.startsWith(`${FOLDER}/`)) expect(isInFile).toBe(false);
  const before = reader.textOf(uri.path);
  await keeping(reader, undefined, () =>
    page!.send({ type: 'whatIf', what: isInFile ? 'keepInFile' : 'keepAsVariant' }),
  );
  if (isInFile) expect(reader.uri.path, 'the kept file').toBe(uri.path);
  else expect(reader.textOf(uri.path), 'the original').toBe(before);
}

function expectSaved(reader: Reader): void {
  const { path, scheme } = reader.uri;
  if (scheme === 'file') expect(reader.window.disk.files.get(path), `${path} on disk`).toBe(reader.textOf(path));
}

async function addNote(reader: Reader, choice: number, failure?: WriteFailure): Promise<void> {
  const [page, text] = [reader.page!, `${reader.unique('Note')}.`];
  const event = choice % page.length;
  await reader.act({}, () => page.send({ type: 'note', what: 'addNote', run: page.run, event }));
  expect(page.offer, 'the note form').toMatchObject({ run: page.run, event, author: reader.lastAuthor });
  const author = (reader.lastAuthor = reader.author);
  const save = (): void => page.saveNote({ place: { on: 'event', event }, text, author, date: '' });
  const isLesson = reader.uri.scheme === 'faultline' && reader.window.options.hasFolder;
  await keeping(reader, failure, save, record, isLesson);

  function record(path: string): void {
    const { trace } = reader.runOf(path);
    const note = { text, author, at: noteRuleFor(trace, event), caption: eventCaption(trace, event) };
    if (reader.notes.get(path) === undefined) reader.notes.set(path, []);
    reader.notes.get(path)!.push(note);
    expect(reader.page!.notes.find((each) => each.text === text)?.event, 'the event of the note').toBe(event);
    expect(page.state.draft, 'the form of a saved note').toBeUndefined();
  }
}

function changeNote(isDeleted: boolean): Action['run'] {
  return (reader, choice, failure) => {
    const [page, notes] = [reader.page!, reader.notes.get(reader.notesPath)!];
    const [old, text] = [pick(notes, choice), `${reader.unique('Edited')}.`];
    const note = nameNote(
      page.notes,
      page.notes.findIndex((each) => each.text === old.text),
    );
    const change = (): void =>
      isDeleted
        ? page.send({ type: 'note', what: 'deleteNote', run: page.run, note })
        : page.saveNote({ note, text, author: old.author, date: '' });
    return reader.act({ writes: NOTES_FILE, failure }, change, () => {
      if (reader.window.disk.failed.length > 0) return;
      if (isDeleted) notes.splice(notes.indexOf(old), 1);
      else old.text = text;
    });
  };
}

/** Adds a comment, or changes the latency and so the run. */
function editText(write: (reader: Reader, text: string) => void): Action['run'] {
  return (reader, choice) => {
    const text = reader.textOf(reader.uri.path)!;
    const edited = choice % 2 === 0 ? text : text.replace(/latency: \d+ms/, `latency: ${choice}ms`);
    const asked: Asked = { writes: new RegExp(`^${reader.uri.path}$`), ...(edited !== text && { changes: 'text' }) };
    return reader.act(asked, () => write(reader, `${edited}# ${reader.unique('Comment')}\n`));
  };
}

/** Moves or copies the model's notes and what-if to the scenario that replaces the active one. */
function follow(reader: Reader, from: string, to: string, isMoved: boolean): void {
  const [notes, shown] = [reader.notes.get(from), reader.whatIfs.get(from)];
  if (notes) reader.notes.set(to, structuredClone(notes));
  if (shown) reader.whatIfs.set(to, { ...shown });
  if (reader.originals.has(from)) reader.originals.set(to, reader.originals.get(from)!);
  if (!isMoved) return;
  reader.notes.delete(from);
  for (const [variant, original] of reader.originals) if (original === from) reader.originals.set(variant, to);
}

/** Some renames also move the file into a subfolder, or back. */
async function rename(reader: Reader, choice: number): Promise<void> {
  const { window, uri: oldUri } = reader;
  const current = posix.dirname(oldUri.path);
  const folder = window.options.hasFolder && choice % 4 >= 2 ? (current === FOLDER ? SUBFOLDER : FOLDER) : current;
  const newUri = Uri.file(`${folder}/${reader.unique('renamed')}.scenario.yaml`);
  const unsaved = (): number => window.documents.all.filter(({ isDirty }) => isDirty).length;
  const unsavedBefore = unsaved();
  const move = (): Promise<void> => window.rename({ oldUri, newUri }, choice % 2 === 0);
  await reader.act({ writes: /./, creates: 1 }, move, () => follow(reader, oldUri.path, newUri.path, true));
  expect(unsaved(), 'unsaved files').toBeLessThanOrEqual(unsavedBefore);
  await reader.act({ writes: /./ }, () => Promise.all(window.documents.all.map((document) => document.save())));
}

function saveAs(reader: Reader): Promise<void> {
  const { window, uri, tab } = reader;
  const target = Uri.joinPath(uri, '..', `${reader.unique('saved-as')}.scenario.yaml`);
  const asked: Asked = { writes: new RegExp(`^${uri.path}$`), creates: 1, changes: 'text' };
  return reader.act(
    asked,
    () => window.saveAs(tab!, target),
    () => follow(reader, uri.path, target.path, false),
  );
}

function create(weight: number, applies: Action['applies'], command: string, argument?: string): Action {
  const run: Action['run'] = (reader, _, failure) => {
    const source = command === 'copyWithTexts' ? reader.uri.path : undefined;
    const execute = (): unknown => reader.window.execute(`faultline.${command}`, argument);
    return reader.act({ creates: 1, failure }, execute, (created) => {
      if (reader.window.disk.failed.length > 0) return;
      if (command !== 'findFailure') expect(created, 'the new scenario').toBeDefined();
      if (created === undefined) return;
      expect([reader.uri, reader.page !== undefined], 'the active diagram').toEqual([created, true]);
      expect(reader.runOf(created.path).unmet, 'unmet expectations').toEqual([]);
      const notes = source === undefined ? undefined : reader.notes.get(source);
      if (notes) reader.notes.set(created.path, structuredClone(notes));
    });
  };
  return { weight, applies, run };
}

/** The user discards the unsaved edits of a file with its last tab. */
function closeTab(reader: Reader, choice: number): Promise<void> {
  const { window } = reader;
  const tab = pick(window.tabs.tabs, choice);
  const document = window.documents.find(tab.input.uri);
  const isDiscarded = document?.isDirty === true && window.tabsOf(tab.input.uri).length === 1;
  const asked: Asked = isDiscarded ? { writes: new RegExp(`^${tab.input.uri.path}$`), changes: 'text' } : {};
  return reader.act(asked, async () => {
    if (isDiscarded) window.documents.revert(document);
    await window.tabs.close(tab);
    if (choice % 2 === 0) window.releaseDocuments();
  });
}

/** A click on a row of *My Notes* goes to the event of the note, or else shows its text. */
async function openFromMyNotes(reader: Reader, choice: number): Promise<void> {
  const tree = reader.window.trees.get('faultline.myNotes')!;
  const leavesOf = async (item?: unknown): Promise<unknown[]> =>
    item !== undefined && tree.getTreeItem(item).command
      ? [item]
      : (await Promise.all((await tree.getChildren(item)).map(leavesOf))).flat();
  let text: string | undefined;
  await reader.act({}, async () => {
    const clicks = (await leavesOf()).map((item) => tree.getTreeItem(item).command!);
    const noteClicks = clicks.filter((click) => click.command !== 'faultline.addStudyNotes');
    const { command, arguments: args } = pick(noteClicks, choice);
    ({ text } = args[0] as { text: string });
    await reader.window.execute(command, ...args);
  });
  if (reader.notesPath !== reader.uri.path) return;
  const { notes, step, commands } = reader.page!;
  const { event } = notes.find((note) => note.text === text)!;
  if (event < 0) expect(commands).toContain('showNotes');
  else expect(step, 'the step of the note').toBe(event);
}

function exportPage(reader: Reader): Promise<void> {
  const target = Uri.file(`${FOLDER}/page.html`);
  const write = (): unknown => reader.window.execute('faultline.exportPlayer', { target });
  return reader.act({ writes: /\.html$/ }, write, () => {
    for (const { text } of reader.notes.get(reader.notesPath) ?? [])
      expect(reader.window.disk.read(target).includes(text), `the export has ${text}`).toBe(true);
  });
}

export const ACTIONS = {
  ...CLUB_ACTIONS,
  ...COURSE_ACTIONS,
  ...PUZZLE_ACTIONS,
  step: browse(2, inDiagram, ({ page }, choice) => page!.goTo(choice)),
  story: browse(1, inDiagram, ({ page }) => page!.send({ type: 'viewChanged', view: { show: 'story' } })),
  lose: whatIf(6, (reader, choice) => {
    const { page } = reader;
    const { trace } = reader.runOf(reader.uri.path);
    const event = find(trace, { kind: 'send', nth: 1 + (choice % 3) });
    page!.send({ type: 'change', run: page!.run, what: 'loseMessage', event: Math.max(0, event) });
  }),
  crash: whatIf(3, ({ window, page }, choice) =>
    window.execute('faultline.crashHere', { event: choice % page!.length }),
  ),
  try: whatIf(3, ({ page }) =>
    page!.send({ type: 'experiment', run: page!.run, experiment: { params: { idempotencyKey: true } } }),
  ),
  undo: whatIf(2, ({ page }) => page!.send({ type: 'whatIf', what: 'undo' })),
  redo: whatIf(2, ({ page }) => page!.send({ type: 'whatIf', what: 'redo' })),
  keep: keep(5, ({ page }) => page!.send({ type: 'whatIf', what: 'keep' })),
  keepButton: { weight: 3, applies: hasKeepButton, run: selectKeepButton },
  variant: keep(3, ({ window }) => window.execute('faultline.keepVariant')),
  save: {
    weight: 4,
    applies: inDiagram,
    // VS Code itself reports a failure to save the user's edits.
    run: (reader, _, failure) => {
      const { window, page, uri } = reader;
      const isClean = window.documents.find(uri)?.isDirty !== true;
      const save = (): unknown => window.pressSave();
      const mayFail = isClean && page!.whatIf !== '';
      // A what-if can equal a variant that has unsaved edits in another tab. Those edits must stay unsaved.
      const othersDirty = window.disk
        .uris()
        .filter((each) => each.path !== uri.path && window.documents.find(each)?.isDirty);
      return keeping(reader, mayFail ? failure : undefined, save, () => {
        if (othersDirty.some(({ path }) => path === reader.uri.path))
          expect(window.documents.find(reader.uri)!.isDirty).toBe(true);
        else expectSaved(reader);
      });
    },
  },
  saveAs: { weight: 1, applies: inOwnFile, run: saveAs },
  note: {
    weight: 7,
    applies: (reader) =>
      inOwnFile(reader) || inWhatIf(reader) || (inDiagram(reader) && reader.window.options.hasFolder),
    run: addNote,
  },
  editNote: { weight: 2, applies: hasNote, run: changeNote(false) },
  deleteNote: { weight: 1, applies: hasNote, run: changeNote(true) },
  myNotes: {
    weight: 1,
    applies: (reader) => hasNote(reader) && reader.window.options.hasFolder,
    run: openFromMyNotes,
  },
  type: {
    weight: 2,
    applies: inOwnFile,
    run: editText(({ window, uri }, text) => window.documents.edit(window.documents.find(uri)!, text)),
  },
  editOnDisk: {
    weight: 2,
    applies: (reader) => inOwnFile(reader) && !reader.window.documents.find(reader.uri)!.isDirty,
    run: editText(({ window, uri }, text) => window.disk.write(uri, text)),
  },
  // Without a folder, the scenarios that extend a renamed file cannot be found.
  rename: {
    weight: 2,
    applies: (reader) => inOwnFile(reader) && (reader.window.options.hasFolder || !isExtended(reader)),
    run: rename,
  },
  split: browse(
    2,
    (reader) => inDiagram(reader) && reader.window.tabs.all.length < 3,
    ({ window, tab }) => window.tabs.open(new TabInputCustom(tab!.input.uri, DIAGRAM), ViewColumn.Beside),
  ),
  open: browse(4, always, ({ window, scenarios }, choice) =>
    window.execute('vscode.open', pick([...scenarios, ...BUNDLED], choice)),
  ),
  switchTab: browse(
    3,
    ({ window }) => window.tabs.tabs.length > 1,
    ({ window }, choice) => window.tabs.select(pick(window.tabs.tabs, choice)),
  ),
  closeTab: { weight: 3, applies: ({ tab }) => tab !== undefined, run: closeTab },
  reload: browse(2, always, ({ window }) => window.reload()),
  newScenario: create(1, always, 'newScenario', 'request-reply'),
  copy: create(2, (reader) => inDiagram(reader) && reader.uri.scheme !== 'file', 'copyWithTexts'),
  flatCopy: create(1, (reader) => inDiagram(reader) && reader.uri.scheme !== 'file', 'copyToWorkspace'),
  findFailure: create(
    1,
    (reader) =>
      inDiagram(reader) &&
      !/idempotencyKey:? true/.test(reader.page!.whatIf + reader.uri.path + reader.textOf(reader.uri.path)),
    'findFailure',
  ),
  export: { weight: 1, applies: inDiagram, run: exportPage },
} satisfies Record<string, Action>;
