/** Finds, reads and writes the SVG files of inserted diagrams. */
import type { Uri } from 'vscode';
import { portableName } from '../../../base/files/file-names';
import {
  hasMergeConflict,
  losesReaderNotes,
  scenarioOfPicture,
  withScenarioMarker,
  viewOfPicture,
} from '../../../notes/user/inserted-picture';
import { imageLinksIn } from '../../../notes/user/picture-edit';
import { PICTURE_SUFFIX, picturePath } from '../../../notes/user/picture-path';
import { runName } from '../../../notes/user/run-name';
import { readerNotesOf } from '../../documents/notes-files';
import { findScenario, scenarioPath } from '../../documents/picture-scenario';
import { linkedFile } from '../../documents/run-address';
import { exists, nameOf, readText } from '../../files';
import { isSameUri } from '../../uris';
import { isSameText, writeVerified } from '../../write-file';
import type { DiagramView } from '../../../base/diagram-view';
import { fileSuffixOf } from '../../../base/diagram-view';
import type { PicturePermit } from './scenario-consent';

export interface StoredPicture {
  readonly uri: Uri;
  readonly svg: string;
  readonly scenario: Uri;
  readonly view: DiagramView;
}

interface PictureLink {
  readonly path: string;
  readonly line: number;
  readonly view: DiagramView;
}

export interface WrittenPicture {
  readonly name: string;
  readonly svg: string;
  /** The replaced content, or '' for a new file. */
  readonly before: string;
  readonly isNew: boolean;
  readonly hadConflict: boolean;
  readonly hadReaderNotes: boolean;
}

/** Reads the picture that a document links to. Rejects with a message for the user. */
export async function readPicture(path: string, document: Uri): Promise<StoredPicture> {
  const uri = linkedFile(path, document);
  if (uri === undefined || !(await exists(uri))) throw new Error('the file does not exist');
  const svg = await readText(uri);
  const named = scenarioOfPicture(svg);
  if (named === undefined) throw new Error('Faultline did not create it');
  const scenario = await findScenario(named, uri);
  if (scenario === undefined) throw new Error(`${named} does not exist`);
  return { uri, svg, scenario, view: viewOfPicture(svg) };
}

/** Resolves to the links of a document to pictures of the scenario. */
export async function linkedPicturesOf(scenario: Uri, markdown: string, document: Uri): Promise<PictureLink[]> {
  const links: PictureLink[] = [];
  for (const { src, line } of imageLinksIn(markdown)) {
    const path = picturePath(src);
    if (path === undefined) continue;
    const view = await storedViewOf(scenario, path, document);
    if (view !== undefined) links.push({ path, line, view });
  }
  return links;
}

/** Resolves to the first path beside the document that is free or already holds this picture of the scenario. */
export async function newPicturePath(scenario: Uri, document: Uri, view: DiagramView): Promise<string> {
  // A path from the workspace folder stays valid wherever an untitled document is saved.
  const folder = document.scheme === 'untitled' ? '/' : '';
  const stem = runName(scenario.path) + fileSuffixOf(view);
  for (let number = 1; ; number++) {
    const path = folder + portableName(`${stem}${number === 1 ? '' : `-${number}`}${PICTURE_SUFFIX}`);
    if (!(await exists(linkedFile(path, document)!)) || (await storedViewOf(scenario, path, document)) === view)
      return path;
  }
}

/** An unchanged picture is not written, so it keeps the line endings of its checkout. */
export async function writePicture(
  { picture: target, scenario }: PicturePermit,
  drawing: string,
  view: DiagramView,
): Promise<WrittenPicture> {
  const isNew = !(await exists(target));
  const before = isNew ? '' : await readText(target);
  const svg = withScenarioMarker(drawing, scenarioPath(scenario, target), view);
  if (!isSameText(before, svg)) await writeVerified(target, svg);
  const authors = (await readerNotesOf(scenario)).flatMap(({ author }) => author ?? []);
  return {
    name: nameOf(target),
    svg,
    before,
    isNew,
    hadConflict: hasMergeConflict(before),
    hadReaderNotes: losesReaderNotes(before, svg, authors),
  };
}

/** Returns the sentences that report what the new pictures have replaced. */
export function replacementNotices(pictures: readonly WrittenPicture[]): string[] {
  const namesOf = (some: readonly WrittenPicture[]): string =>
    some.length > 2 ? `${some.length} pictures` : some.map(({ name }) => name).join(' and ');
  const conflicted = namesOf(pictures.filter(({ hadConflict }) => hadConflict));
  const annotated = namesOf(pictures.filter(({ hadReaderNotes }) => hadReaderNotes));
  const notices: string[] = [];
  if (conflicted !== '') notices.push(`Redrew ${conflicted}, which had a merge conflict.`);
  if (annotated !== '')
    notices.push(
      `Removed readers’ notes from ${annotated}. The preview and the exports read them from the notes files.`,
    );
  return notices;
}

/** Resolves to undefined unless the file is a picture of the scenario. */
async function storedViewOf(scenario: Uri, path: string, document: Uri): Promise<DiagramView | undefined> {
  const picture = await readPicture(path, document).catch(() => undefined);
  return picture !== undefined && isSameUri(picture.scenario, scenario) ? picture.view : undefined;
}
