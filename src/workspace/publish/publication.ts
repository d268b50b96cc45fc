/** Applies the publish rule during one export, and reports what the export includes and omits. */
import { isScenarioFile } from '../../base/files/scenario-file';
import { countText } from '../../base/wording/count';
import { withoutCopies } from '../../notes/user/identical-notes';
import type { ReaderNote } from '../../notes/user/notes-file';
import { BUNDLED_PREFIX } from '../../notes/user/notes-title';
import { folderOf } from '../../notes/user/run-name';
import type { PinnedNote } from '../../rpc/messages';
import { ExportRefusal } from '../../notes/markdown/export-refusal';
import { checkMergeConflict } from '../../notes/markdown/merge-conflict';
import { noteWarnings, textBeforeAmbiguity, withoutObsidianComments } from '../../notes/markdown/obsidian-comments';
import { lineStarts, positionAt } from '../../scenario/parse/lines';
import { omission } from '../runs/deck-files';
import type { PublishHost } from '../git/ignore-rules';
import { createPublishRule } from './publish-rule';
import type { PublishRule, Selection } from './publish-rule';

interface NotesFile {
  readonly address: string;
  readonly notes: readonly ReaderNote[];
  readonly guess?: string | undefined;
  /** The text of the file, for the line numbers of warnings. */
  readonly source?: string | undefined;
}

/** Addresses are those of notes-search.ts. */
export interface Publication {
  /** Records no omission, unlike `check`. */
  allows(file: string): Promise<boolean>;
  /** Resolves to the reason why a file is omitted, if it is, and records the omission. */
  check(file: string): Promise<string | undefined>;
  /**
   * Like `check`, for the bases and the code of a scenario. A named scenario keeps them, with a warning, but a private
   * base has notes, so it throws an `ExportRefusal`.
   */
  checkDependencies(scenario: string, files: readonly string[]): Promise<string | undefined>;
  /** Records an included file, and the authors of the notes in it. */
  include(file: string, authors?: readonly string[]): void;
  /** Records how a broken path in an included file was resolved. */
  recordGuess(file: string, guess: string): void;
  /** Resolves to the notes of the allowed files, each note once. */
  notesIn(files: readonly NotesFile[]): Promise<ReaderNote[]>;
  /** Resolves to whether a file is private, and is included only because the user named it or its folder. */
  isPrivate(file: string): Promise<boolean>;
  /** Returns sentences that name the included folders and authors, and the moved files. */
  contents(): string[];
  /** Returns sentences about what could not be checked, and what is omitted. */
  warnings(): string[];
}

type Groups = Map<string, Set<string>>;

export async function createPublication(host: PublishHost, selection: Selection): Promise<Publication> {
  const { displayed } = host;
  const rule = await createPublishRule(host, selection);
  const omittedByReason: Groups = new Map();
  const filesByFolder: Groups = new Map();
  const filesByAuthor: Groups = new Map();
  const disclosures = new Set<string>();
  const omittedComments = new Set<string>();
  const guesses = new Set<string>();
  let workspaceRule: Promise<PublishRule> | undefined;

  return {
    allows: async (file) => (await rule.exclusionOf(file)) === undefined,
    check,
    async checkDependencies(scenario, files) {
      for (const file of files) {
        const exclusion = await rule.exclusionOf(file);
        if (exclusion === undefined) continue;
        if (selection.named.includes(scenario)) {
          if (exclusion.isPrivate && isScenarioFile(file))
            throw new ExportRefusal(
              `${displayed(scenario)} extends ${displayed(file)}, which is private. Export both files, or make the base public.`,
            );
          disclosures.add(`The run of ${displayed(scenario)} uses ${displayed(file)}, although ${exclusion.reason}.`);
          continue;
        }
        const reason = 'it needs a file that is not included';
        add(omittedByReason, reason, pathOf(scenario));
        await check(file);
        return reason;
      }
      return undefined;
    },
    include,
    recordGuess,
    isPrivate,
    async notesIn(files) {
      const allowed: NotesFile[] = [];
      for (const file of files) if ((await check(file.address)) === undefined) allowed.push(file);
      for (const { address, source = '' } of allowed) checkMergeConflict(displayed(address), source);
      const shown = withoutCopies(allowed);
      for (const { address, notes } of shown)
        for (const { author } of notes) include(address, [author || 'an unnamed reader']);
      for (const { address, notes, guess } of shown)
        if (guess !== undefined && notes.length > 0) recordGuess(address, guess);
      return (await Promise.all(shown.map(withoutComments).map(markedNotesOf))).flat();
    },
    contents() {
      if (filesByFolder.size === 0) return [];
      const folders = sorted(filesByFolder).map(
        ([folder, files]) => `${countText(files.length, 'file')} from ${folder}`,
      );
      const authors = sorted(filesByAuthor).map(([author, files]) => `${author} (${files.join(', ')})`);
      return [
        `Included: ${folders.join(', ')}.`,
        ...(authors.length > 0 ? [`Notes by ${authors.join(', ')}.`] : []),
        ...guesses,
        ...(rule.hasRepository ? [] : ['There is no Git repository, so only the default ignore files were checked.']),
      ];
    },
    warnings: () => [
      ...rule.unchecked,
      ...disclosures,
      ...omittedComments,
      ...sorted(omittedByReason).flatMap(([reason, paths]) => omission(reason, paths)),
    ],
  };

  function withoutComments(file: NotesFile): NotesFile {
    const notes = file.notes.map((note) => {
      const { notices } = withoutObsidianComments(note.text);
      if (notices.length === 0) return note;
      const firstLine = positionAt(lineStarts(file.source ?? ''), note.bodySpan.start).line - 1;
      for (const warning of noteWarnings(displayed(file.address), notices, firstLine)) omittedComments.add(warning);
      return { ...note, text: textBeforeAmbiguity(note.text).trim() };
    });
    return { ...file, notes };
  }

  async function check(file: string): Promise<string | undefined> {
    const exclusion = await rule.exclusionOf(file);
    if (exclusion !== undefined) add(omittedByReason, exclusion.reason, pathOf(exclusion.address));
    return exclusion?.reason;
  }

  async function isPrivate(file: string): Promise<boolean> {
    const { named, workspace } = selection;
    if (!named.some((address) => file.startsWith(address) && !workspace.includes(address))) return false;
    workspaceRule ??= createPublishRule(host, { named: [], workspace });
    return (await (await workspaceRule).exclusionOf(file))?.isPrivate === true;
  }

  async function markedNotesOf({ address, notes }: NotesFile): Promise<readonly ReaderNote[]> {
    return (await isPrivate(address)) ? notes.map((note) => ({ ...note, isPrivate: true })) : notes;
  }

  function include(file: string, authors: readonly string[] = []): void {
    if (file.startsWith(BUNDLED_PREFIX)) return;
    add(filesByFolder, folderOf(displayed(file)) || 'the top folder', file);
    for (const author of authors) add(filesByAuthor, author, displayed(file));
  }

  function recordGuess(file: string, guess: string): void {
    guesses.add(`${displayed(file)}: ${guess}.`);
  }

  function pathOf(address: string): string {
    return displayed(address) + (address.endsWith('/') ? '/' : '');
  }
}

/** Marks the signed notes in a private scenario. `notesIn` marks those of notes files. */
export async function withPrivateMarks(
  publication: Publication,
  scenario: string,
  notes: readonly PinnedNote[],
): Promise<readonly PinnedNote[]> {
  if (!notes.some(isSignedInline) || !(await publication.isPrivate(scenario))) return notes;
  return notes.map((note) => (isSignedInline(note) ? { ...note, isPrivate: true } : note));
}

function isSignedInline({ author, isInNotesFile }: PinnedNote): boolean {
  return author !== undefined && isInNotesFile !== true;
}

function add(groups: Groups, key: string, value: string): void {
  groups.set(key, (groups.get(key) ?? new Set<string>()).add(value));
}

function sorted(groups: Groups): [string, string[]][] {
  return [...groups.keys()].sort().map((key) => [key, [...groups.get(key)!].sort()]);
}
