/** A reader at a fake window: the model of what they have written, and the rules that hold after each action. */
import { posix } from 'node:path';
import { expect } from 'vitest';
import { eventCaption } from '../../../src/trace/labels/caption';
import { find } from '../../../src/trace/match';
import type { EventRule } from '../../../src/trace/match';
import { bundledFiles } from '../../bundled';
import type { WriteFailure } from './fake/disk';
import type { Page } from './fake/page';
import type { Tab } from './fake/tabs';
import { Uri } from './fake/values';
import { CHOSEN_FOLDER, FOLDER, SUBFOLDER } from './fake/window';
import type { FakeWindow } from './fake/window';
import { freshRun } from './fresh-run';
import type { FreshRun } from './fresh-run';

export interface Note {
  text: string;
  readonly at: EventRule;
  readonly author: string;
  /** The caption of the event when the note was written. */
  readonly caption: string;
}

/** The effects that the user asks for with an action. Everything else must stay as it is. */
export interface Asked {
  /** The existing files that may change or disappear, as a pattern for their paths. */
  readonly writes?: RegExp;
  /** The number of scenario files that may appear. */
  readonly creates?: number;
  /** `text` can change the run of any file, because other files extend the edited one. */
  readonly changes?: 'what-if' | 'text' | 'kept file';
  readonly failure?: WriteFailure | undefined;
  readonly alert?: RegExp;
  /** Set if Git, another tool or a move changes the files, which may then be those of any author. */
  readonly isByTool?: true;
}

/** `choice` selects the event, the note or the file. An action that writes nothing ignores `failure`. */
export interface Action {
  readonly weight: number;
  readonly applies: (reader: Reader) => boolean;
  readonly run: (reader: Reader, choice: number, failure?: WriteFailure) => Promise<void>;
}

const BUNDLED = new Map(bundledFiles('.scenario.yaml').map(({ path, text }) => [path.slice('media'.length), text]));
export const REPLY_LOST = new Uri('faultline', '/scenarios/ch8/reply-lost.scenario.yaml');
/** This file makes the workspace a Git repository. */
export const GIT_HEAD = `${FOLDER}/.git/HEAD`;
/** The web host cannot run Git, which an export in a repository reports. This matches only if that is its one warning. */
const EXPORTED_WITHOUT_GIT =
  /^Exported page\.html: \d+ pages?\. Could not check the global ignore rules[^.]*\. The default ignore files apply\.(?: Included: |$)/;
/** An edit of a setup hides its stored verdict, which an export reports. */
const HIDDEN_VERDICT =
  / Scenario “[^”]+”, line \d+: the verdict is not shown: it was (?:stored for|written for a bundled scenario with) another setup\.[^.]*\./g;
/** Such an edit also makes the copied texts outdated. */
const OUTDATED_TEXTS = / Scenario “[^”]+”: the page omits \d+ texts? as outdated, because [^.]+\./g;
/** A later fault can prevent the message or the node that an earlier one selects, which an export also reports. */
const UNUSED_FAULT = / Scenario “[^”]+”, line \d+: this fault (?:matched no message|had no effect).*?\.(?= |$)/g;
const EXPORTED_WITHOUT_WARNING = /^Exported page\.html: \d+ pages?\.(?: Included: |$)/;
/** The folders that get copies of the notes files. Each sorts before the originals, or is less nested than some. */
export const COPY_FOLDERS = [`${FOLDER}/_site`, `${FOLDER}/.backup`, `${FOLDER}/ch8 copy`];
export const SKIPPED_FOLDERS = [`${FOLDER}/.Trash-1000`, `${FOLDER}/branch`];
/** The part of a file name that identifies each member of the club. */
const MEMBER_FILES = { Anna: '.anna.notes.md', Борис: '.борис.notes.md' };
export const MEMBERS = Object.keys(MEMBER_FILES);
const WRITE_REASON = { denied: /permission denied/, full: /disk may be full/ };

const isIn = (folders: readonly string[], path: string): boolean =>
  folders.some((folder) => path.startsWith(`${folder}/`));

export function isCourse(tab: Tab | undefined): boolean {
  return tab?.input.uri.path.startsWith('/Lessons') === true;
}

export class Reader {
  /** The notes of each scenario, by path. */
  readonly notes = new Map<string, Note[]>();
  /** The scenario from which each variant was kept, by path. */
  readonly originals = new Map<string, string>();
  /** The what-if of each scenario, by path. `events` is unknown after an edit of the text. */
  readonly whatIfs = new Map<string, { readonly words: string; events: string | undefined }>();
  /** The name that the reader types into the next note form, and the one that they typed last. */
  author = '';
  lastAuthor = '';
  private count = 0;
  private hasEditedSetup = false;

  constructor(readonly window: FakeWindow) {
    // The reader has already seen the warning about unsigned notes, which shared-files.test.ts covers.
    window.state.set(`faultline.warnedOfUnsignedNotes ${Uri.file(FOLDER).toString()}`, 'true');
  }

  get tab(): Tab | undefined {
    return this.window.tabs.activeTabGroup.activeTab;
  }

  get uri(): Uri {
    return this.tab!.file;
  }

  /** The page of the active tab, if that is a diagram. */
  get page(): Page | undefined {
    return this.tab?.panel?.page;
  }

  /** The scenarios of a puzzle are omitted, because the oracle cannot run a user's code. */
  get scenarios(): Uri[] {
    return this.window.disk.uris().filter(({ path }) => path.endsWith('.scenario.yaml') && !path.includes('/puzzles/'));
  }

  get notesFiles(): Uri[] {
    return this.window.disk.uris().filter(({ path }) => path.endsWith('.notes.md') && !isIn(SKIPPED_FOLDERS, path));
  }

  /** The path of a scenario whose notes the active page shows. */
  get notesPath(): string {
    return this.ownersOfNotes(this.uri.path, this.page!)[0]!;
  }

  /** A what-if shows the notes of its file, and those of stored scenarios that have its events. */
  private ownersOfNotes(path: string, { whatIf, events, variants }: Page): string[] {
    const equal = whatIf === '' ? [] : (variants?.rows ?? []).map(({ address }) => address.replace('file://', ''));
    for (const variant of equal) expect(this.runOf(variant).events === events, `${variant} is equal`).toBe(true);
    return [...equal, path];
  }

  /** Continues as another member of the club, who has stored their name. */
  become(member: string): void {
    this.author = this.lastAuthor = member;
    this.window.settings.set('notes.author', member);
  }

  unique(prefix: string): string {
    return `${prefix}-${++this.count}`;
  }

  readonly textOf = (path: string): string | undefined =>
    BUNDLED.get(path) ?? this.window.documents.find(Uri.file(path))?.text ?? this.window.disk.files.get(path);

  runOf(path: string): FreshRun {
    return freshRun(path, this.textOf);
  }

  /** Performs an action and waits until the window is idle. Then updates the model with `expected`, and checks it. */
  async act(asked: Asked, action: () => unknown, expected?: (created: Uri | undefined) => void): Promise<void> {
    const { window } = this;
    const { disk } = window;
    const files = new Map(disk.uris().map(({ path }) => [path, [disk.files.get(path), this.textOf(path)]]));
    const runs = new Map(this.scenarios.map(({ path }) => [path, this.runOf(path)]));
    const active = this.tab?.file.path;
    const notes = structuredClone([...this.notes.values()].flat());
    window.questions = [];
    Object.assign(disk, { failure: asked.failure, failed: [] });
    let isDone = false;
    // VS Code shows the error of a command that the user runs.
    Promise.resolve(action())
      .catch((error: Error) => (disk.failed.length > 0 ? window.alerts.push(error.message) : window.logged.push(error)))
      .finally(() => (isDone = true));
    await window.clock.settle();
    disk.failure = undefined;
    expect(window.logged, 'logged errors').toEqual([]);
    expect(isDone, 'the action has ended').toBe(true);
    this.hasEditedSetup ||= asked.changes === 'text' || asked.changes === 'kept file';
    this.checkAlerts(asked);

    const created = this.scenarios.filter(({ path }) => !files.has(path));
    expect(created.length, 'new scenarios').toBeLessThanOrEqual(asked.creates ?? 0);
    for (const { path } of created) expect([FOLDER, SUBFOLDER, CHOSEN_FOLDER]).toContain(posix.dirname(path));
    for (const [path, texts] of files)
      if (asked.writes?.test(path) !== true) expect([disk.files.get(path), this.textOf(path)], path).toEqual(texts);
    if (asked.changes === 'text') for (const whatIf of this.whatIfs.values()) whatIf.events = undefined;
    else this.checkRuns(runs, asked.changes === 'kept file' ? active : undefined);
    if (asked.changes === 'what-if') this.recordWhatIf();
    expected?.(created.at(-1));
    for (const path of this.whatIfs.keys())
      if (!window.tabs.tabs.some((tab) => tab.file.path === path || (isCourse(tab) && BUNDLED.has(path))))
        this.whatIfs.delete(path);
    for (const { file, panel } of window.tabs.tabs)
      if (panel?.visible && panel.page) this.checkPage(file.path, panel.page);
    this.checkNotesAreStored();
    if (asked.isByTool !== true) this.checkOthersWork(files, notes, asked);
  }

  private recordWhatIf(): void {
    const { whatIf: words, events } = this.page!;
    if (words === '') this.whatIfs.delete(this.uri.path);
    else this.whatIfs.set(this.uri.path, { words, events });
  }

  /** A failed write is reported with the file and the reason. Nothing else is reported. */
  private checkAlerts({ failure, alert }: Asked): void {
    const { alerts, disk, tabs } = this.window;
    const pages = tabs.tabs.flatMap(({ panel }) => (panel?.visible && panel.page ? panel.page : []));
    const others = alerts.splice(0).filter((text) => !this.isExpectedExportWarning(text));
    const shown = [...others, ...pages.flatMap(({ formErrors }) => formErrors.splice(0))];
    const [failed] = disk.failed;
    if (failed === undefined)
      return expect(shown, `alerts: ${shown.join()}`).toEqual(alert ? [expect.stringMatching(alert)] : []);
    expect(shown, 'alerts').toEqual([expect.stringContaining(posix.basename(failed))]);
    expect(shown[0]).toMatch(WRITE_REASON[failure!.kind]);
  }

  private isExpectedExportWarning(text: string): boolean {
    const withoutFaults = text.replace(UNUSED_FAULT, '');
    const rest = this.hasEditedSetup
      ? withoutFaults.replace(HIDDEN_VERDICT, '').replace(OUTDATED_TEXTS, '')
      : withoutFaults;
    return EXPORTED_WITHOUT_GIT.test(rest) || (rest !== text && EXPORTED_WITHOUT_WARNING.test(rest));
  }

  /** Only the kept file has another run, and that run has all events that had a note. */
  private checkRuns(before: Map<string, FreshRun>, kept: string | undefined): void {
    for (const { path } of this.scenarios) {
      const [old, now] = [before.get(path), this.runOf(path)];
      if (old === undefined || old.events === now.events) continue;
      expect(path, 'a file whose run has changed').toBe(kept);
      const orphans = (this.notes.get(path) ?? []).filter(
        ({ at }) => find(old.trace, at) >= 0 && find(now.trace, at) < 0,
      );
      expect(orphans, 'orphaned notes').toEqual([]);
    }
  }

  private checkPage(path: string, page: Page): void {
    const whatIf = this.whatIfs.get(path);
    expect(page.whatIf, `the what-if of ${path}`).toBe(whatIf?.words ?? '');
    if (whatIf !== undefined) whatIf.events ??= page.events;
    expect(page.events === (whatIf ?? this.runOf(path)).events, `${path} shows its run`).toBe(true);
    const shown = page.notes.filter(({ isInNotesFile }) => isInNotesFile);
    const written = this.ownersOfNotes(path, page).flatMap((owner) => this.notes.get(owner) ?? []);
    const signed = ({ text, author = '' }: Partial<Pick<Note, 'text' | 'author'>>): string => `${text} ${author}`;
    // Each text is unique, so equal notes are copies, which are shown once.
    expect(shown.map(signed).sort(), `the notes of ${path}`).toEqual([...new Set(written.map(signed))].sort());
    // The model has no trace of a what-if.
    if (whatIf !== undefined) return;
    const { trace } = this.runOf(path);
    for (const { text, at, caption } of written) {
      const { event } = shown.find((note) => note.text === text)!;
      const matched = find(trace, at);
      if (event === matched) continue;
      // A note leaves the event of its rule only if that is now another action, and it then follows its own action.
      const hasCaption = [matched, event].map((each) => each >= 0 && eventCaption(trace, each) === caption);
      expect(hasCaption, `the event of ${text}`).toEqual([false, true]);
    }
  }

  private checkNotesAreStored(): void {
    const originals = this.notesFiles.filter(({ path }) => !isIn(COPY_FOLDERS, path));
    const stored = originals.map((uri) => this.window.disk.read(uri));
    const lost = [...this.notes.values()].flat().filter(({ text }) => !stored.some((file) => file.includes(text)));
    expect(lost, 'notes that are not on disk, or only in a copy').toEqual([]);
  }

  /** The Trash and the worktree never change. Another author's file or note changes only after a confirmed question. */
  private checkOthersWork(files: Map<string, (string | undefined)[]>, notes: readonly Note[], asked: Asked): void {
    const { disk, questions, confirms } = this.window;
    const changed = [...files].flatMap(([path, [text]]) => (disk.files.get(path) === text ? [] : path));
    expect(
      changed.filter((path) => isIn(SKIPPED_FOLDERS, path)),
      'changed files in skipped folders',
    ).toEqual([]);
    if (questions.length > 0 && confirms) return;
    const texts = new Set([...this.notes.values()].flat().map(({ text }) => text));
    const removed = notes.filter(({ text, author }) => author !== this.lastAuthor && !texts.has(text));
    expect(removed, 'notes of other authors that changed without a question').toEqual([]);
    // Renaming a run may write every file, because all notes files must follow it.
    if (asked.writes?.test('/any file') === true) return;
    const others = Object.entries(MEMBER_FILES).flatMap(([member, name]) => (member === this.lastAuthor ? [] : name));
    expect(
      changed.filter((path) => others.some((name) => path.endsWith(name))),
      'files of other authors that changed without a question',
    ).toEqual([]);
  }
}
