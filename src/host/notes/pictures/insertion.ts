/** Writes the picture of a run, and inserts its link, its text and its remarks into a document as one edit. */
import { Range, window } from 'vscode';
import type { Uri } from 'vscode';
import { fingerprintOf } from '../../../base/hash';
import { lettersIn } from '../../../formats/svg/letters';
import { outlineOf } from '../../../notes/markdown/headings';
import { hasRule, insertionText } from '../../../notes/markdown/inserted-quotes';
import { verbatimTextOf } from '../../../notes/markdown/markdown';
import { DocumentDraft } from '../../../notes/remarks/document-draft';
import type { LinkedPicture } from '../../../notes/remarks/inserted-remarks';
import { assignLetters, pinRemarks } from '../../../notes/remarks/letters';
import type { PinnedRemark } from '../../../notes/remarks/letters';
import { placesOf } from '../../../notes/remarks/places';
import type { Place } from '../../../notes/remarks/places';
import { remarkQuote } from '../../../notes/remarks/remark';
import { remarkStatuses } from '../../../notes/remarks/remark-status';
import type { RemarkStatus } from '../../../notes/remarks/remark-status';
import { pictureMarkdown } from '../../../notes/user/inserted-picture';
import {
  additionTo,
  imageLinksIn,
  insertedTextAt,
  insertionBelow,
  replacementOf,
} from '../../../notes/user/picture-edit';
import type { ImageLink, PictureEdit } from '../../../notes/user/picture-edit';
import { encodableMarkdown, encodingObstacle } from '../../documents/encoding-guard';
import { nameInLink } from '../../documents/run-address';
import type { Host } from '../../host';
import type { InsertedRun, Look } from './drawn-run';
import { readIllustrated } from './picture-file';
import type { Illustrated } from './picture-file';
import { planPicture, relabelled } from './picture-plan';
import type { PlaceContent, PlannedPicture } from './picture-plan';
import { confirmedRemarks, rememberRemarks } from './remark-consent';
import { remarksOn } from './run-remarks';
import type { StudyPlace } from './study-place';
import { replacementNotices, writePlace } from './write-place';

export interface Insertion extends StudyPlace {
  readonly run: InsertedRun;
  readonly look: Look;
  /** Other files with the same run, whose notes also apply. */
  readonly equalVariants?: readonly Uri[] | undefined;
  /** The image link that the picture replaces. */
  readonly broken?: ImageLink | undefined;
  /** If the document already has a picture of the run, only the missing text is added there. */
  readonly extendsExisting?: boolean;
}

export interface Inserted {
  readonly picture: Uri;
  /** The inserted text, or the line of the picture if no text was missing. */
  readonly range: Range;
}

interface Target extends Illustrated {
  /** All pictures of the run. */
  readonly links: readonly LinkedPicture[];
  /** The picture that the insertion extends. */
  readonly existing: LinkedPicture | undefined;
  readonly place: Place;
}

/** Resolves to undefined if the user cancels. Rejects with a message for the user. */
export async function insertPicture(host: Host, insertion: Insertion): Promise<Inserted | undefined> {
  const { document, run } = insertion;
  const target = targetOf(await readIllustrated(document), insertion);
  const consent = { document: document.uri, hasPicture: target.links.length > 0, memory: host.memory };
  const chosen = await confirmedRemarks(await missingRemarks(target, insertion), consent);
  if (chosen === undefined) return undefined;
  const remarks = chosen.map(({ remark }) => remark);
  const obstacle = await encodingObstacle(
    document,
    [run.quote ?? '', ...remarks.map(({ text }) => text)].map(verbatimTextOf).join(''),
  );
  if (obstacle !== undefined) throw new Error(obstacle);

  const draft = new DocumentDraft(target.markdown);
  const present = pinRemarks(target.place.remarks, run.trace);
  const letters = await shownLetters(
    insertion,
    present,
    remarks.map(({ event }) => event),
  );
  const added = remarks.map((remark) => ({ ...remark, letter: letters.get(remark.event) }));
  const content = { run, key: target.place.run, draft, marks: [...relabelled(present, letters, draft), ...added] };
  const pictures = await planPictures(target, content, insertion.look);

  const blocks = leadingBlocks(target, insertion, pictures[0].path);
  for (const { remark, outdated } of chosen) {
    const quote = remarkQuote(remark, content.key, letters.get(remark.event));
    if (outdated === undefined) blocks.push(quote);
    else draft.replace(outdated, await encodableMarkdown(document, quote));
  }
  const edit =
    blocks.length === 0
      ? undefined
      : planEdit(target, insertion, await encodableMarkdown(document, insertionText(blocks)));
  if (edit !== undefined) draft.apply(edit);

  const written = await writePlace(host, 'Insert', target, content, pictures);
  if (written === undefined) return undefined;
  for (const notice of replacementNotices(written)) void window.showInformationMessage(notice);
  await rememberRemarks(host.memory, remarks);
  return {
    picture: pictures[0].uri,
    range: edit ? rangeOf(draft, edit) : document.lineAt(target.existing!.line).range,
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

function targetOf(illustrated: Illustrated, { run, look, line, extendsExisting }: Insertion): Target {
  const { files, markdown, pictures, places, remarks } = illustrated;
  const links = linksOf(illustrated, run);
  const existing = extendsExisting ? links.find(({ path }) => files.get(path)!.marker.kind === look.kind) : undefined;
  if (existing !== undefined)
    return { ...illustrated, links, existing, place: places.find((place) => place.pictures.includes(existing))! };

  // Two scenarios in different folders can have the same name.
  const newKey = places.some((place) => place.run === run.key) ? fingerprintOf(run.key + nameInLink(run.uri)) : run.key;
  const marker = { run: links[0] === undefined ? newKey : files.get(links[0].path)!.marker.run, kind: look.kind };
  const section = outlineOf(markdown).headings.filter((heading) => heading.line <= line).length;
  const added: LinkedPicture = { path: '', line: insertionBelow(markdown, line, '').line, section };
  const all = [...pictures, added].sort((a, b) => a.line - b.line);
  const planned = placesOf({ pictures: all, remarks }, (path) => (path === '' ? marker : files.get(path)?.marker));
  return { ...illustrated, links, existing, place: planned.find((place) => place.pictures.includes(added))! };
}

/** *Insert Diagram…* repeats the remarks of another place, because the reader has asked for a second one. */
async function missingRemarks({ links, place, remarks }: Target, insertion: Insertion): Promise<RemarkStatus[]> {
  const { run, equalVariants = [], extendsExisting = false } = insertion;
  // A remark without a comment and a picture was moved, and may belong to any run.
  const inserted = remarks.filter(({ comment, picture }) =>
    comment ? comment.run === place.run : picture === undefined || links.includes(picture),
  );
  const notes = await remarksOn(run, equalVariants);
  const local = remarkStatuses(notes, pinRemarks(place.remarks, run.trace));
  const repeats = !extendsExisting || links.length === 0;
  return remarkStatuses(notes, pinRemarks(inserted, run.trace))
    .map((status, k) => ({ ...status, outdated: local[k]!.outdated }))
    .filter((status, k) => !(repeats ? local[k]! : status).isPresent);
}

/** A new event gets a letter only if the picture shows it. */
async function shownLetters(
  { run, look }: Insertion,
  present: readonly PinnedRemark[],
  events: readonly number[],
): Promise<Map<number, string>> {
  const wanted = assignLetters(present, events);
  const drawn = lettersIn(
    await run.draw(
      look,
      Array.from(wanted, ([event, letter]) => ({ event, letter })),
    ),
  );
  return assignLetters(
    present,
    events.filter((event) => drawn.includes(wanted.get(event) ?? '')),
  );
}

/** The other diagrams of the place get the same letters. */
async function planPictures(
  target: Target,
  content: PlaceContent,
  look: Look,
): Promise<[PlannedPicture, ...PlannedPicture[]]> {
  const { existing, files, links, place } = target;
  const others: PlannedPicture[] = [];
  const main = await planPicture(target, content, look, existing);
  for (const link of place.pictures.filter((each) => each !== existing && links.includes(each)))
    others.push(await planPicture(target, content, files.get(link.path)!.marker, link));
  return [main, ...others];
}

/** The other diagram of the same run does not repeat its rule or its report. */
function leadingBlocks({ existing, links, markdown }: Target, insertion: Insertion, path: string): string[] {
  const { title, caption, link, quote, source } = insertion.run;
  const earlier = insertion.extendsExisting ? links : [];
  const present = earlier.map(({ line }) => insertedTextAt(markdown, line)).join('\n');
  // The author of a review rewrites its report, so an absent one is not restored.
  const isQuoted = quote === undefined || (source === 'recording' ? earlier.length > 0 : hasRule(present, quote));
  const picture = existing ? [] : [pictureMarkdown(path, title, caption, insertion.look.kind), link];
  return [...picture, isQuoted ? undefined : quote].filter((block) => block !== undefined);
}

/** The broken link is searched again, because the text can change while the run is selected. */
function planEdit({ existing, markdown }: Target, { line, broken }: Insertion, text: string): PictureEdit {
  if (existing !== undefined) return additionTo(markdown, existing.line, text);
  const link =
    broken &&
    imageLinksIn(markdown).find((each) => each.line === line && each.start === broken.start && each.src === broken.src);
  return link === undefined ? insertionBelow(markdown, line, text) : replacementOf(markdown, link, text);
}
