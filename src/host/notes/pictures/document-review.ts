/** Reviews a document for *Refresh*, and applies the choices that need no picture. */
import type { CancellationToken } from 'vscode';
import { baseName } from '../../../base/files/relative-path';
import { DocumentDraft } from '../../../notes/remarks/document-draft';
import type { LinkedPicture } from '../../../notes/remarks/inserted-remarks';
import { pinRemarks } from '../../../notes/remarks/letters';
import { isNewOrChanged, statusesAt } from '../../../notes/remarks/remark-status';
import type { PinnedNotes, RemarkStatus } from '../../../notes/remarks/remark-status';
import { additionTo } from '../../../notes/user/picture-edit';
import { scenarioTitle } from '../../../notes/user/scenario-title';
import { reviewDocument } from '../../../workspace/review/review';
import type { Difference } from '../../../workspace/review/review';
import { addTo } from '../../../base/structures/collections';
import { scenarioFileAt, workspaceVariants } from '../../documents/variants';
import { playerEnvironment } from '../../export/player-environment';
import { openPublication } from '../../export/publication';
import type { Host } from '../../host';
import type { DrawnRun } from './drawn-run';
import { keyOfNote } from './note-list';
import { readIllustrated } from './picture-file';
import type { Illustrated } from './picture-file';
import { showReviewList } from './review-list';
import type { ReviewChoice } from './review-list';
import { remarksOn } from './run-remarks';
import { applyDraft } from './write-place';

/** The runs of a document's pictures that have notes, by the index of the picture. */
export type PictureRuns = ReadonlyMap<number, DrawnRun>;

export async function differencesOf(
  host: Host,
  { document, markdown, pictures }: Illustrated,
  runs: PictureRuns,
  token: CancellationToken,
): Promise<readonly Difference[]> {
  const pinned = new Map<number, PinnedNotes>();
  for (const [index, run] of runs) pinned.set(index, await publicNotesOf(run));
  const address = document.uri.toString();
  const publication = await openPublication(host, [document.uri]);
  const environment = await playerEnvironment(host, { input: { files: [address] } }, publication, token, () => {});
  const pinnedNotesOf = (picture: LinkedPicture): PinnedNotes | undefined => pinned.get(indexIn(pictures, picture));
  return (await reviewDocument(environment, { address, markdown, pinnedNotesOf })).differences;
}

/** Resolves to undefined if the user cancels. Without differences, there is no list. */
export async function chooseAmong(
  { document, pictures }: Illustrated,
  runs: PictureRuns,
  differences: readonly Difference[],
): Promise<ReviewChoice | undefined> {
  if (differences.length === 0) return { selected: [], declined: [] };
  const titles = new Map<string, string>();
  for (const run of new Set(differences.flatMap((each) => (each.kind === 'unpictured' ? each.run : [])))) {
    const file = await scenarioFileAt(await workspaceVariants(), run);
    titles.set(run, scenarioTitle(file?.text ?? '') ?? baseName(run));
  }
  return showReviewList(document.uri, differences, (each) => {
    if (each.kind === 'note') return runs.get(indexIn(pictures, each.picture))?.title;
    return each.kind === 'unpictured' ? titles.get(each.run) : undefined;
  });
}

/** Removes the selected remarks, and stores the declined rows below their pictures. Resolves to the new document. */
export async function applyDecisions(
  illustrated: Illustrated,
  { selected, declined }: ReviewChoice,
): Promise<Illustrated> {
  const { document, markdown } = illustrated;
  const removed = selected.flatMap((each) => ('remark' in each ? each.remark : []));
  if (removed.length + declined.length === 0) return illustrated;
  const draft = new DocumentDraft(markdown);
  for (const remark of removed.toSorted((a, b) => a.line - b.line)) draft.remove(remark);
  const comments = new Map<number, string[]>();
  for (const each of declined) addTo(comments, 'remark' in each ? each.remark.line : each.picture.line, each.decision);
  for (const [line, decisions] of comments) draft.apply(additionTo(markdown, line, [...new Set(decisions)].join('\n')));
  await applyDraft(illustrated, draft);
  return readIllustrated(document);
}

/** Returns the keys of the selected notes, by the index of their picture. */
export function selectedNoteKeys({ pictures }: Illustrated, { selected }: ReviewChoice): Map<number, string[]> {
  const keys = new Map<number, string[]>();
  for (const each of selected)
    if (each.kind === 'note') addTo(keys, indexIn(pictures, each.picture), keyOfNote(each.status.remark));
  return keys;
}

/** Resolves to the selected notes of one picture, with the lines that their remarks have now. */
export async function selectedNotesOf(
  illustrated: Illustrated,
  link: LinkedPicture,
  run: DrawnRun,
  keys: readonly string[],
): Promise<RemarkStatus[]> {
  const place = illustrated.places.find(({ pictures }) => pictures[0] === link);
  if (place === undefined || keys.length === 0) return [];
  const statuses = statusesAt(illustrated, place, await publicNotesOf(run));
  return statuses.filter((status) => isNewOrChanged(status) && keys.includes(keyOfNote(status.remark)));
}

async function publicNotesOf(run: DrawnRun): Promise<PinnedNotes> {
  const notes = (await remarksOn(run)).filter(({ isPrivate }) => !isPrivate);
  return { notes, pin: (remarks) => pinRemarks(remarks, run.trace, run.part) };
}

function indexIn(pictures: readonly LinkedPicture[], { line, path }: LinkedPicture): number {
  return pictures.findIndex((each) => each.line === line && each.path === path);
}
