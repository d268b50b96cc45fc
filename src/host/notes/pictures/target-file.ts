/** Asks for the document of an insertion, and remembers the last one of each workspace. */
import { Uri, window, workspace } from 'vscode';
import type { QuickPickItem } from 'vscode';
import { pathFoldersOf } from '../../../notes/matching/book-chapters';
import { studyOutline } from '../../../notes/matching/study-lines';
import { isNotesFile } from '../../../notes/user/notes-name';
import { notesIndex, uriAt } from '../../documents/notes-index';
import { updateStudyChoice } from '../../documents/study-choices';
import { exists } from '../../files';
import type { Host } from '../../host';
import { saveFolder, unusedFile } from '../../save-location';
import { bookEdition } from '../../settings';
import { isSameUri } from '../../uris';
import { writeVerified } from '../../write-file';
import { pickStudyFiles } from '../study/study-commands';
import { studyFiles } from '../study/study-index';
import type { StudyFile } from '../study/study-index';
import type { DrawnRun } from './drawn-run';

type Source = DrawnRun['source'];

interface FileItem extends QuickPickItem {
  /** Undefined opens a dialog. */
  readonly uri: Uri | undefined;
}

const LAST_KEY = 'faultline.insertionTargets';
const MAX_REMEMBERED = 100;
/** The title of study notes names the book, so that the file is also recognized in another clone. */
const NEW_FILES = {
  scenario: { name: 'study-notes.md', text: '# Study notes on DDIA\n' },
  recording: { name: 'review.md', text: '# Review\n' },
};

export async function lastTarget(host: Host, source: Source): Promise<Uri | undefined> {
  const address = new Map(rememberedIn(host)).get(keyOf(source));
  const uri = address === undefined ? undefined : Uri.parse(address);
  if (uri === undefined) return undefined;
  const isAvailable =
    uri.scheme === 'untitled' ? workspace.textDocuments.some((each) => isSameUri(each.uri, uri)) : await exists(uri);
  return isAvailable ? uri : undefined;
}

export async function rememberTarget(host: Host, source: Source, uri: Uri): Promise<void> {
  const others = rememberedIn(host).filter(([key]) => key !== keyOf(source));
  await host.memory.update(LAST_KEY, [...others, [keyOf(source), uri.toString()]].slice(-MAX_REMEMBERED));
}

/** `suggested` are the files that are visible or have a passage on the run. Resolves to undefined if the user cancels. */
export async function chooseStudyNotes(
  host: Host,
  chapter: string | undefined,
  suggested: readonly Uri[],
): Promise<Uri | undefined> {
  const last = await lastTarget(host, 'scenario');
  if (last !== undefined && suggested.some((uri) => isSameUri(uri, last))) return last;
  const files = await studyFiles();
  const all = distinct([last, ...suggested, ...files.map(({ uri }) => uri)]);
  if (all.length === 1) return all[0];
  const ofChapter = files.filter((file) => chapter !== undefined && coversChapter(file, chapter)).map(({ uri }) => uri);
  const placeHolder = all.length === 0 ? 'This workspace has no study notes yet' : 'Select your study notes';
  const uri = await pickFile(host, 'scenario', [...suggested, ...ofChapter, ...all], placeHolder);
  if (uri !== undefined && !all.some((each) => isSameUri(each, uri))) updateStudyChoice(uri, { status: 'added' });
  return uri;
}

/** Any Markdown file can get a recording. */
export async function chooseDocument(host: Host, suggested: readonly Uri[]): Promise<Uri | undefined> {
  const files = (await notesIndex().markdownFiles()).filter((address) => !isNotesFile(address)).sort();
  return pickFile(host, 'recording', [...suggested, ...files.map(uriAt)], 'Select the document');
}

async function pickFile(
  host: Host,
  source: Source,
  files: readonly Uri[],
  placeHolder: string,
): Promise<Uri | undefined> {
  const last = await lastTarget(host, source);
  const folder = saveFolder(host);
  const proposed = folder && (await unusedFile(folder, NEW_FILES[source].name));
  const items: FileItem[] = [
    ...distinct([last, ...files]).map((uri, k) => ({
      label: workspace.asRelativePath(uri),
      description: last && k === 0 ? 'last used' : '',
      uri,
    })),
    ...(proposed ? [{ label: `Create ${workspace.asRelativePath(proposed)}`, uri: proposed }] : []),
    { label: 'Select an Existing File…', uri: undefined },
  ];
  const choice = await window.showQuickPick(items, { placeHolder });
  const uri = choice && (choice.uri ?? (await pickStudyFiles(false))[0]);
  if (uri !== undefined && uri === proposed && !(await exists(uri))) await writeVerified(uri, NEW_FILES[source].text);
  return uri;
}

function coversChapter({ uri, text }: StudyFile, chapter: string): boolean {
  const outline = studyOutline(text, workspace.asRelativePath(uri), bookEdition());
  return text
    .split('\n')
    .some((_, line) => pathFoldersOf(outline.lineAt(line)?.place.chapters ?? []).includes(chapter));
}

function distinct(uris: readonly (Uri | undefined)[]): Uri[] {
  return [...new Map(uris.filter((uri) => uri !== undefined).map((uri) => [uri.toString(), uri])).values()];
}

function rememberedIn({ memory }: Host): readonly (readonly [key: string, uri: string])[] {
  return memory.get(LAST_KEY) ?? [];
}

function keyOf(source: Source): string {
  return `${source} ${workspace.workspaceFolders?.[0]?.uri.toString() ?? ''}`;
}
