/** Plans the letters and the text of the remarks that *Insert* or *Refresh* adds to a place. */
import { lettersIn } from '../../../formats/svg/letters';
import { verbatimTextOf } from '../../../notes/markdown/markdown';
import { identifiedNoteOf, isCounted } from '../../../old-forms/counted-remark';
import { currentAddress } from '../../../old-forms/named-address';
import { remarkCommentOfNote } from '../../../notes/remarks/decisions';
import { DocumentDraft } from '../../../notes/remarks/document-draft';
import type { LinkedPicture } from '../../../notes/remarks/inserted-remarks';
import { assignLetters, pinRemarks } from '../../../notes/remarks/letters';
import type { PinnedRemark } from '../../../notes/remarks/letters';
import type { Place } from '../../../notes/remarks/places';
import { remarkQuote } from '../../../notes/remarks/remark';
import { formatComment } from '../../../notes/remarks/remark-comment';
import type { RemarkStatus } from '../../../notes/remarks/remark-status';
import { additionAfterBlock, additionTo } from '../../../notes/user/picture-edit';
import type { PictureEdit } from '../../../notes/user/picture-edit';
import { encodableMarkdown, encodingObstacle } from '../../documents/encoding-guard';
import type { DrawnRun, Look } from './drawn-run';
import type { Illustrated } from './picture-file';
import { relabelled } from './picture-plan';
import type { PlaceContent } from './picture-plan';
import { remarksOn } from './run-remarks';

interface RemarkPlan {
  /** Its draft has the replaced remarks, but not the new ones. */
  readonly content: PlaceContent;
  /** The Markdown of the new remarks, and of the decisions to keep the private ones. */
  readonly quotes: readonly string[];
}

/** A status with `outdated` replaces that remark. Rejects with a message for the user. */
export async function planRemarks(
  { document, markdown }: Illustrated,
  place: Place,
  { run, look }: { readonly run: DrawnRun; readonly look: Look },
  chosen: readonly RemarkStatus[],
): Promise<RemarkPlan> {
  const remarks = chosen.map(({ remark }) => remark);
  const verbatim = remarks.map(({ text }) => verbatimTextOf(text)).join('');
  const obstacle = remarks.length === 0 ? undefined : await encodingObstacle(document, verbatim);
  if (obstacle !== undefined) throw new Error(obstacle);

  const draft = new DocumentDraft(markdown);
  const present = (await pinToLines(place, run, draft)).map((remark) => asReplaced(remark, chosen));
  const events = remarks.map(({ event }) => event);
  const letters = await shownLetters(run, look, present, events);
  const added = remarks.map((remark) => ({ ...remark, letter: letters.get(remark.event) }));
  const content = { run, key: place.run, draft, marks: [...relabelled(present, letters, draft), ...added] };
  const quotes: string[] = [];
  for (const { remark, outdated } of chosen) {
    const quote = remarkQuote(remark, place.run, letters.get(remark.event));
    if (outdated === undefined) quotes.push(quote);
    else draft.replace(outdated, await encodableMarkdown(document, quote));
  }
  // The reader has confirmed each private note. A decision about an earlier copy does not apply to a public one.
  const decisions = remarks.map((remark) => remarkCommentOfNote('publish', place.run, remark));
  for (const remark of remarks.filter(({ isPrivate }) => !isPrivate))
    for (const verb of ['keep', 'publish'] as const) draft.removeComment(remarkCommentOfNote(verb, place.run, remark));
  const kept = decisions.filter((decision, k) => remarks[k]!.isPrivate && !markdown.includes(decision));
  return { content, quotes: kept.length === 0 ? quotes : [...quotes, kept.join('\n')] };
}

/** Pins the remarks of a place. An older remark gets the current form of its address, also in the draft. */
async function pinToLines({ remarks }: Place, run: DrawnRun, draft: DocumentDraft): Promise<PinnedRemark[]> {
  const pinned = pinRemarks(remarks, run.trace, run.part);
  if (run.source === 'scenario') return pinned;
  const notes = pinned.some(isCounted) ? await remarksOn(run) : [];
  return pinned.map((remark) => {
    if (remark.comment === undefined) return remark;
    const note = identifiedNoteOf(remark, pinned, notes);
    const comment = { ...remark.comment, address: note?.address ?? currentAddress(run.trace, remark.comment.address) };
    if (comment.address === remark.comment.address) return remark;
    draft.replaceComment(remark, formatComment(comment, remark.letter));
    return { ...remark, event: note?.event ?? remark.event, comment, isUnconfirmed: undefined };
  });
}

/** A replaced remark keeps its letter, and takes the location of its note. */
function asReplaced(inserted: PinnedRemark, chosen: readonly RemarkStatus[]): PinnedRemark {
  const note = chosen.find(({ outdated }) => outdated?.line === inserted.line)?.remark;
  return note === undefined
    ? inserted
    : { ...inserted, event: note.event, comment: { ...inserted.comment!, address: note.address } };
}

/** The remarks of a scenario follow its caption and its rule. Those of a recording precede its link and its report. */
export function additionBelow(
  { markdown, remarks }: Illustrated,
  picture: LinkedPicture,
  { source }: DrawnRun,
  text: string,
): PictureEdit {
  if (source === 'scenario') return additionTo(markdown, picture.line, text);
  const last = remarks.findLast((remark) => remark.picture === picture) ?? picture;
  return additionAfterBlock(markdown, last.line, text);
}

/** A new event gets a letter only if the picture shows it. */
async function shownLetters(
  run: DrawnRun,
  look: Look,
  present: readonly PinnedRemark[],
  events: readonly number[],
): Promise<Map<number, string>> {
  const wanted = assignLetters(present, events);
  if (events.length === 0) return wanted;
  const marks = Array.from(wanted, ([event, letter]) => ({ event, letter }));
  const drawn = lettersIn(await run.draw(look, marks));
  const shown = events.filter((event) => drawn.includes(wanted.get(event) ?? ''));
  return assignLetters(present, shown);
}
