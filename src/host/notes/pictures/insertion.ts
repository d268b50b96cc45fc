/** Writes the picture of a run, and inserts its link, its text and its remarks into a document as one edit. */
import { Range, window } from 'vscode';
import type { TextDocument, Uri } from 'vscode';
import { fingerprintOf } from '../../../base/hash';
import { outlineOf } from '../../../notes/markdown/headings';
import { hasRule, insertionText } from '../../../notes/markdown/inserted-quotes';
import { verbatimTextOf } from '../../../notes/markdown/markdown';
import type { DocumentDraft } from '../../../notes/remarks/document-draft';
import type { LinkedPicture } from '../../../notes/remarks/inserted-remarks';
import { pinRemarks } from '../../../notes/remarks/letters';
import { placesOf, remarksOnRun } from '../../../notes/remarks/places';
import type { Place } from '../../../notes/remarks/places';
import { delimiterWarnings } from '../../../notes/remarks/remark';
import { remarkStatuses } from '../../../notes/remarks/remark-status';
import type { RemarkStatus } from '../../../notes/remarks/remark-status';
import { pictureMarkdown } from '../../../notes/user/inserted-picture';
import {
  imageLinksIn,
  insertedTextAt,
  insertionAfterList,
  insertionBelow,
  replacementOf,
} from '../../../notes/user/picture-edit';
import type { ImageLink, PictureEdit } from '../../../notes/user/picture-edit';
import { encodableMarkdown, encodingObstacle } from '../../documents/encoding-guard';
import { nameInLink } from '../../documents/run-address';
import { remarksText } from '../../export/remarks';
import type { Host } from '../../host';
import type { Preview } from './confirm-target';
import type { InsertedRun, Look } from './drawn-run';
import type { InsertionLine } from './headings';
import { keyOfNote } from './note-list';
import { readIllustrated } from './picture-file';
import type { Illustrated } from './picture-file';
import { planPicture } from './picture-plan';
import type { PlaceContent, PlannedPicture } from './picture-plan';
import { quotedBy } from './picture-quotations';
import { confirmedRemarks } from './remark-consent';
import { additionBelow, planRemarks } from './remark-plan';
import { planReport } from './report-plan';
import { remarksOn } from './run-remarks';
import { replacementNotices, writePlace } from './write-place';

export interface Insertion extends InsertionLine {
  readonly document: TextDocument;
  readonly run: InsertedRun;
  readonly look: Look;
  /** Other files with the same run, whose notes also apply. */
  readonly equalVariants?: readonly Uri[] | undefined;
  /** The image link that the picture replaces. */
  readonly broken?: ImageLink | undefined;
  /** If this part of the document already has a picture of the run, only the missing text is added there. */
  readonly extended?: 'document' | 'section' | undefined;
}

export const INSERT_ACTION = 'Insert the Diagram';

export interface Inserted {
  readonly picture: Uri;
  /** The inserted text, or the line of the picture if no text was missing. */
  readonly range: Range;
}

interface Layout extends Illustrated {
  /** All pictures of the run. */
  readonly links: readonly LinkedPicture[];
  /** The pictures of the run whose rule, report and remarks are not repeated. */
  readonly earlier: readonly LinkedPicture[];
  /** The picture that the insertion extends. */
  readonly existing: LinkedPicture | undefined;
  readonly place: Place;
}

export async function previewInsertion(insertion: Insertion): Promise<Preview> {
  const layout = layoutOf(await readIllustrated(insertion.document), insertion);
  const { markdown, existing, files } = layout;
  const { quotations } = insertion.run;
  return {
    line: existing?.line ?? insertionBelow(markdown, insertion.line, '').line,
    action: existing === undefined ? INSERT_ACTION : 'Update the Inserted Diagram',
    notes: await missingRemarks(layout, insertion),
    quotations,
    quoted: new Set(existing && quotedBy(files.get(existing.path)!, quotations)),
  };
}

/**
 * `selected` has the keys of the notes to insert. Resolves to undefined if the user cancels. Rejects with a
 * message for the user.
 */
export async function insertPicture(
  host: Host,
  insertion: Insertion,
  selected: ReadonlySet<string>,
): Promise<Inserted | undefined> {
  const { document, run } = insertion;
  const layout = layoutOf(await readIllustrated(document), insertion);
  const missing = await missingRemarks(layout, insertion);
  const chosen = await confirmedRemarks(
    missing.filter(({ remark }) => selected.has(keyOfNote(remark))),
    document.uri,
  );
  if (chosen === undefined) return undefined;
  const obstacle = await encodingObstacle(document, verbatimTextOf(run.quote ?? ''));
  if (obstacle !== undefined) throw new Error(obstacle);

  const { content, quotes } = await planRemarks(layout, layout.place, insertion, chosen);
  const { draft } = content;
  if (layout.existing && !(await planReport(layout, layout.existing, insertion, draft))) return undefined;
  const pictures = await planPictures(layout, content, insertion.look);
  const blocks = newBlocks(layout, insertion, pictures[0].path, quotes);
  const edit =
    blocks.length === 0
      ? undefined
      : planEdit(layout, insertion, await encodableMarkdown(document, insertionText(blocks)));
  if (edit !== undefined) draft.apply(edit);

  const written = await writePlace(host, 'Insert', layout, content, pictures);
  if (written === undefined) return undefined;
  for (const notice of replacementNotices(written)) void window.showInformationMessage(notice);
  const warning = remarksText([], delimiterWarnings(chosen.map(({ remark }) => remark)));
  if (warning !== '') void window.showWarningMessage(warning);
  return {
    picture: pictures[0].uri,
    range: edit ? rangeOf(draft, edit) : document.lineAt(layout.existing!.line).range,
  };
}

/** Returns the pictures of a run in a document. */
export function linksOf({ pictures, files }: Illustrated, run: Pick<InsertedRun, 'isShownBy'>): LinkedPicture[] {
  return pictures.filter(({ path }) => files.has(path) && run.isShownBy(files.get(path)!));
}

/** Returns the lines that an edit has in the draft, without the blank lines around them. */
export function rangeOf(draft: DocumentDraft, { endLine, text }: PictureEdit): Range {
  const lines = draft
    .text(endLine + 1)
    .trimEnd()
    .split('\n');
  const first = lines.length - text.trim().split('\n').length;
  return new Range(first, lines[first]!.search(/\S|$/), lines.length - 1, lines.at(-1)!.length);
}

function layoutOf(illustrated: Illustrated, { run, look, line, extended }: Insertion): Layout {
  const { files, markdown, pictures, places, remarks } = illustrated;
  const links = linksOf(illustrated, run);
  const section = outlineOf(markdown).headings.filter((heading) => heading.line <= line).length;
  const inSection = extended === undefined ? [] : links.filter((link) => link.section === section);
  const earlier = extended === 'document' ? [...new Set([...inSection, ...links])] : inSection;
  const existing = earlier.find(({ path }) => files.get(path)!.marker.kind === look.kind);
  const found = { ...illustrated, links, earlier, existing };
  if (existing !== undefined) return { ...found, place: places.find((place) => place.pictures.includes(existing))! };

  // Two scenarios in different folders can have the same name.
  const newKey = places.some((place) => place.run === run.key) ? fingerprintOf(run.key + nameInLink(run.uri)) : run.key;
  const marker = { run: links[0] === undefined ? newKey : files.get(links[0].path)!.marker.run, kind: look.kind };
  const added: LinkedPicture = { path: '', line: insertionBelow(markdown, line, '').line, section };
  const all = [...pictures, added].sort((a, b) => a.line - b.line);
  const planned = placesOf({ pictures: all, remarks }, (path) => (path === '' ? marker : files.get(path)?.marker));
  return { ...found, place: planned.find((place) => place.pictures.includes(added))! };
}

/** *Insert Diagram…* repeats the remarks of another place, because the reader has asked for a second one. */
async function missingRemarks(layout: Layout, { run, equalVariants }: Insertion): Promise<RemarkStatus[]> {
  const { links, earlier, place, remarks } = layout;
  const inserted = remarksOnRun(remarks, place.run, links);
  const notes = await remarksOn(run, equalVariants);
  const local = remarkStatuses(notes, pinRemarks(place.remarks, run.trace, run.part));
  const repeats = earlier.length === 0;
  return remarkStatuses(notes, pinRemarks(inserted, run.trace, run.part))
    .map((status, k) => ({ ...status, outdated: local[k]!.outdated }))
    .filter((status, k) => !(repeats ? local[k]! : status).isPresent);
}

/** The other diagrams of the place get the same letters. */
async function planPictures(
  layout: Layout,
  content: PlaceContent,
  look: Look,
): Promise<[PlannedPicture, ...PlannedPicture[]]> {
  const { existing, files, links, place } = layout;
  const others: PlannedPicture[] = [];
  const main = await planPicture(layout, content, look, existing);
  for (const link of place.pictures.filter((each) => each !== existing && links.includes(each)))
    others.push(await planPicture(layout, content, await content.run.lookOf(files.get(link.path)!), link));
  return [main, ...others];
}

/** The other diagram of the same run does not repeat its rule or its report. */
function newBlocks(
  { existing, earlier, markdown }: Layout,
  { run, look }: Insertion,
  path: string,
  remarks: readonly string[],
): string[] {
  const { title, caption, link, quote, source } = run;
  const present = earlier.map(({ line }) => insertedTextAt(markdown, line)).join('\n');
  // The author of a review rewrites its report, so an absent one is not restored.
  const isQuoted = quote === undefined || (source === 'recording' ? earlier.length > 0 : hasRule(present, quote));
  const picture = existing ? undefined : pictureMarkdown(path, title, caption, look.kind);
  const text = [existing ? undefined : link, isQuoted ? undefined : quote];
  const blocks = source === 'recording' ? [picture, ...remarks, ...text] : [picture, ...text, ...remarks];
  return blocks.filter((block) => block !== undefined);
}

/** The broken link is searched again, because the text can change while the run is selected. */
function planEdit(layout: Layout, { run, line, broken, isAtEnd }: Insertion, text: string): PictureEdit {
  const { existing, markdown } = layout;
  if (existing !== undefined) return additionBelow(layout, existing, run, text);
  if (isAtEnd === true) return insertionAfterList(markdown, line, text);
  const link =
    broken &&
    imageLinksIn(markdown).find((each) => each.line === line && each.start === broken.start && each.src === broken.src);
  return link === undefined ? insertionBelow(markdown, line, text) : replacementOf(markdown, link, text);
}
