/** Selects the file of a picture, so that it overwrites no letters of another document or another place. */
import type { TextDocument, Uri } from 'vscode';
import { portableName } from '../../../base/files/file-names';
import { fingerprintOf } from '../../../base/hash';
import { lettersOfNotes } from '../../../formats/svg/letters';
import type { DocumentDraft } from '../../../notes/remarks/document-draft';
import { insertionsIn } from '../../../notes/remarks/inserted-remarks';
import type { LinkedPicture } from '../../../notes/remarks/inserted-remarks';
import type { PinnedRemark } from '../../../notes/remarks/letters';
import { withMarker } from '../../../notes/user/inserted-picture';
import type { PictureMarker } from '../../../notes/user/inserted-picture';
import { PICTURE_SUFFIX } from '../../../notes/user/picture-path';
import { scenarioPath } from '../../documents/picture-scenario';
import { linkedFile } from '../../documents/run-address';
import { exists, nameOf, readText, unsavedTextOf } from '../../files';
import { isSameUri } from '../../uris';
import { markdownFiles } from '../renames/moved-references';
import type { DrawnRun, Look } from './drawn-run';
import { planAltText } from './picture-alt-text';
import { hasSource, readPicture } from './picture-file';
import type { Illustrated, StoredPicture } from './picture-file';

/** The letter of one remark. */
export interface Mark {
  readonly letter: string | undefined;
  readonly event: number;
  readonly address: string | undefined;
  readonly isUnconfirmed?: true | undefined;
}

export interface PlannedPicture {
  readonly path: string;
  readonly uri: Uri;
  readonly svg: string;
}

/** The content that the pictures of one place share. */
export interface PlaceContent {
  readonly run: DrawnRun;
  readonly key: string;
  readonly marks: readonly Mark[];
  readonly draft: DocumentDraft;
}

type Identity = Omit<PictureMarker, 'path'>;

const FOLDER = 'diagrams/';

/** Returns a file in the folder of a document's new pictures. */
export function defaultPictureOf(document: Uri): Uri {
  return linkedFile(`${FOLDER}recording${PICTURE_SUFFIX}`, document)!;
}

/** Gives each lettered remark the letter of its event. */
export function relabelled(
  remarks: readonly PinnedRemark[],
  letters: ReadonlyMap<number, string>,
  draft: DocumentDraft,
): Mark[] {
  return remarks.map((remark) => {
    const letter = remark.letter && (letters.get(remark.event) ?? remark.letter);
    if (letter !== remark.letter) draft.relabel(remark, letter!);
    return { letter, event: remark.event, address: remark.comment?.address, isUnconfirmed: remark.isUnconfirmed };
  });
}

export function lettersKeyOf(marks: readonly Omit<Mark, 'event'>[]): string {
  const keys = marks.flatMap(({ letter, address }) => (letter && address ? `${letter} ${address}` : []));
  return keys.length === 0 ? '' : fingerprintOf([...new Set(keys)].sort().join('\n'));
}

/** Draws a picture. If the file of `link` must stay as it is, the draft gets a link to another file. */
export async function planPicture(
  illustrated: Illustrated,
  { run, key, marks, draft }: PlaceContent,
  { kind, settings }: Look,
  link?: LinkedPicture,
): Promise<PlannedPicture> {
  const identity: Identity = { source: run.source, run: key, kind, settings, letters: lettersKeyOf(marks) };
  const drawing = await run.draw({ kind, settings }, lettersOfNotes(marks));
  const path =
    link !== undefined && (await mayOverwrite(illustrated, link, identity))
      ? link.path
      : await unusedPath(illustrated, run, identity);
  if (link !== undefined && run.source === 'recording') {
    const links = path === link.path ? illustrated.pictures.filter((each) => each.path === path) : [link];
    for (const each of links) await planAltText(illustrated, each, run.title, draft);
  }
  if (link !== undefined && path !== link.path) draft.relink(link, path);
  const uri = linkedFile(path, illustrated.document.uri)!;
  return { path, uri, svg: withMarker(drawing, { ...identity, path: run.isLinked ? scenarioPath(run.uri, uri) : '' }) };
}

async function mayOverwrite(
  { document, files, pictures }: Illustrated,
  { path }: LinkedPicture,
  identity: Identity,
): Promise<boolean> {
  const file = files.get(path)!;
  if (hasIdentity(file, identity)) return true;
  if (path.startsWith('../') || pictures.filter((other) => other.path === path).length > 1) return false;
  if (path.normalize().endsWith(suffixOf(document))) return true;
  // Any other picture has the name of its document, which may have been renamed since.
  return !isShared(file.marker) && !(await isLinkedElsewhere(file.uri, document.uri));
}

/** A document that cannot be read may have a link. */
async function isLinkedElsewhere(picture: Uri, document: Uri): Promise<boolean> {
  for (const other of await markdownFiles([])) {
    if (isSameUri(other, document)) continue;
    const text = unsavedTextOf(other) ?? (await readText(other).catch(() => undefined));
    if (text === undefined) return true;
    const links = text.includes(PICTURE_SUFFIX) ? insertionsIn(text).pictures : [];
    if (links.some(({ path }) => isSameUri(linkedFile(path, other) ?? other, picture))) return true;
  }
  return false;
}

/** Resolves to the first path that is free or already holds this picture. */
async function unusedPath({ document, files }: Illustrated, run: DrawnRun, identity: Identity): Promise<string> {
  const isEqual = (file: StoredPicture | undefined): boolean =>
    file !== undefined && hasIdentity(file, identity) && (!run.isLinked || hasSource(file, run.uri));
  const linked = isShared(identity) ? [...files.keys()].find((path) => isEqual(files.get(path))) : undefined;
  if (linked !== undefined) return linked;
  const hasAdjacent = [...files.keys()].some((path) => !path.replace(/^\.\//, '').includes('/'));
  // A path from the workspace folder stays valid wherever an untitled document is saved.
  const folder = (document.isUntitled ? '/' : '') + (hasAdjacent ? '' : FOLDER);
  const stem = identity.kind === 'space-time' ? run.name : `${run.name}-${identity.kind}`;
  for (let number = 1; ; number++) {
    const path =
      folder +
      portableName(
        `${stem}${number === 1 ? '' : `-${number}`}${isShared(identity) ? PICTURE_SUFFIX : suffixOf(document)}`,
      );
    if (!(await exists(linkedFile(path, document.uri)!))) return path;
    if (isEqual(await readPicture(path, document.uri).catch(() => undefined))) return path;
  }
}

/** All documents can use one picture of a scenario, as long as it has no letters. */
function isShared({ letters, source }: Identity): boolean {
  return letters === '' && source === 'scenario';
}

function hasIdentity({ marker }: StoredPicture, { run, kind, letters, settings }: Identity): boolean {
  return marker.run === run && marker.kind === kind && marker.letters === letters && marker.settings === settings;
}

/** Only the first character is a dot, so the suffix of `notes.md` does not end that of `anna.notes.md`. */
function suffixOf({ uri }: TextDocument): string {
  const name = nameOf(uri)
    .normalize()
    .replace(/\.md$/, '')
    .replace(/[^\p{L}\p{N}_-]/gu, '_');
  return `.${name}${PICTURE_SUFFIX}`;
}
