/** *Refresh Diagrams in This File*. */
import { ProgressLocation, window, workspace } from 'vscode';
import type { CancellationToken, TextDocument, Uri } from 'vscode';
import { countText } from '../../../base/wording/count';
import { errorMessage } from '../../../base/problem';
import { lettersIn } from '../../../formats/svg/letters';
import { insertionText } from '../../../notes/markdown/inserted-quotes';
import type { LinkedPicture } from '../../../notes/remarks/inserted-remarks';
import { pinRemarks } from '../../../notes/remarks/letters';
import { damageWarnings, missingEventWarning } from '../../../notes/remarks/places';
import type { Place } from '../../../notes/remarks/places';
import { delimiterWarnings } from '../../../notes/remarks/remark';
import type { RemarkStatus } from '../../../notes/remarks/remark-status';
import { hasMergeConflict } from '../../../notes/user/inserted-picture';
import { encodableMarkdown } from '../../documents/encoding-guard';
import { readerNotesOf } from '../../documents/notes-files';
import { hasStudyLanguage } from '../../documents/study-choices';
import { remarksText } from '../../export/remarks';
import type { Host } from '../../host';
import type { DrawnRun } from './drawn-run';
import { repairMergedRemarks } from './merged-remarks';
import { selectNewNotes, selectedNotesOf } from './new-notes';
import type { PictureRuns } from './new-notes';
import { readIllustrated, sourceOf } from './picture-file';
import type { Illustrated, StoredPicture } from './picture-file';
import { lettersKeyOf, planPicture } from './picture-plan';
import type { LoadRecording } from './recording-run';
import { rememberRemarks } from './remark-consent';
import { additionBelow, planRemarks } from './remark-plan';
import { scenarioRun } from './scenario-run';
import { replacementNotices, writePlace } from './write-place';
import type { WrittenPicture } from './write-place';

interface Sources {
  readonly host: Host;
  readonly load: LoadRecording;
}

interface Refresh extends Sources {
  /** The runs that have notes, which were loaded for the list. */
  readonly runs: PictureRuns;
  /** The keys of the notes to insert. */
  readonly selected: ReadonlySet<string>;
  readonly inserted: RemarkStatus[];
  readonly refreshed: WrittenPicture[];
  readonly skipped: Set<string>;
  readonly notices: Set<string>;
  readonly warnings: Set<string>;
}

/**
 * Offers the new and changed notes, and redraws the inserted diagrams of a file or of the active editor. Resolves to the
 * number of diagrams.
 */
export async function refreshDiagrams(host: Host, load: LoadRecording, file: Uri | undefined): Promise<number> {
  const document = file ? await workspace.openTextDocument(file) : window.activeTextEditor?.document;
  const original = document && hasStudyLanguage(document) ? await readIllustrated(document) : undefined;
  if (original === undefined || original.pictures.length === 0) {
    void window.showInformationMessage('This file has no inserted diagrams.');
    return 0;
  }
  const runs = await annotatedRuns({ host, load }, original);
  const selected = runs && (await selectNewNotes(host.memory, original, runs));
  if (runs === undefined || selected === undefined) return 0;
  let current = await repairMergedRemarks(original);
  const refresh: Refresh = {
    host,
    load,
    runs,
    selected,
    inserted: [],
    refreshed: [],
    skipped: new Set(),
    notices: new Set(),
    warnings: new Set(remarkWarnings(current)),
  };
  await window.withProgress(
    { location: ProgressLocation.Notification, title: 'Refreshing diagrams', cancellable: true },
    async (progress, token) => {
      for (let k = 0; k < current.pictures.length && !token.isCancellationRequested; k++) {
        const link = current.pictures[k]!;
        progress.report({ message: link.path, increment: 100 / current.pictures.length });
        await refreshPicture(refresh, current, link, token).catch((error: unknown) =>
          refresh.skipped.add(`${link.path} (${errorMessage(error)})`),
        );
        if (current.document.getText() !== current.markdown) current = await readIllustrated(current.document);
      }
    },
  );
  await rememberRemarks(host.memory, current.document.uri, refresh.inserted);
  report(refresh);
  return refresh.refreshed.length;
}

/** Resolves to undefined if the user cancels. A run that cannot be loaded is reported when its picture is redrawn. */
function annotatedRuns(
  sources: Sources,
  { document, pictures, places, files }: Illustrated,
): Thenable<PictureRuns | undefined> {
  const options = { location: ProgressLocation.Notification, title: 'Collecting notes', cancellable: true };
  return window.withProgress(options, async (_, token) => {
    const runs = new Map<number, DrawnRun>();
    for (const [link] of places.map((place) => place.pictures)) {
      const stored = files.get(link!.path)!;
      if (stored.source === undefined || !(await hasNotes(stored))) continue;
      const run = await runOf(sources, stored, document, token).catch(() => undefined);
      if (token.isCancellationRequested) return undefined;
      if (run !== undefined) runs.set(pictures.indexOf(link!), run);
    }
    return runs;
  });
}

async function hasNotes(stored: StoredPicture): Promise<boolean> {
  const isScenario = stored.marker.source === 'scenario';
  const uri = isScenario ? sourceOf(stored) : (await import('./recording-run')).recordingUriOf(stored);
  return (await readerNotesOf(uri)).length > 0;
}

async function runOf(
  { host, load }: Sources,
  stored: StoredPicture,
  document: TextDocument,
  cancellation: CancellationToken,
): Promise<DrawnRun> {
  if (stored.marker.source === 'scenario') return scenarioRun(host, sourceOf(stored), document);
  return (await import('./recording-run')).storedRecordingRun(host, stored, load, cancellation);
}

async function refreshPicture(
  refresh: Refresh,
  illustrated: Illustrated,
  link: LinkedPicture,
  cancellation: CancellationToken,
): Promise<void> {
  const { host, runs, selected, refreshed, notices, warnings } = refresh;
  const { document, pictures } = illustrated;
  const stored = illustrated.files.get(link.path);
  if (stored === undefined) throw new Error(illustrated.problems.get(link.path));
  const place = illustrated.places.find(({ pictures }) => pictures.includes(link))!;
  const annotated = runs.get(pictures.indexOf(link));
  const chosen = annotated === undefined ? [] : await selectedNotesOf(illustrated, link, annotated, selected);
  const isCurrent = hasLettersOf(stored, place) && refreshed.some(({ path }) => path === link.path);
  if (isCurrent && chosen.length === 0) return;
  if (stored.marker.path === '') {
    if (!hasLettersOf(stored, place) || hasMergeConflict(stored.svg))
      throw new Error('it is outdated, but has no link. Open its recording, and insert it again');
    notices.add('A picture without a link to its recording stays as it is.');
    return;
  }
  const run = annotated ?? (await runOf(refresh, stored, document, cancellation));
  const remarks = pinRemarks(place.remarks, run.trace);
  const { content, quotes } = await planRemarks(illustrated, place, { run, look: stored.marker }, chosen);
  const picture = await planPicture(illustrated, content, stored.marker, link);
  if (quotes.length > 0) {
    const text = await encodableMarkdown(document, insertionText(quotes));
    content.draft.apply(additionBelow(illustrated, link, run, text));
  }
  const written = await writePlace(host, 'Refresh', illustrated, content, [picture]);
  if (written === undefined) throw new Error(`its ${run.source} is private`);
  refreshed.push(...written);
  refresh.inserted.push(...chosen);

  const drawn = lettersIn(picture.svg);
  for (const [k, remark] of remarks.entries()) {
    const { letter } = content.marks[k]!;
    if (letter === undefined || remark.isDamaged) continue;
    if (letter !== remark.letter) notices.add(`Remark ${remark.letter} at line ${remark.line + 1} is now ${letter}.`);
    if (remark.event < 0 || !drawn.includes(letter)) warnings.add(missingEventWarning({ ...remark, letter }));
  }
}

function hasLettersOf({ marker }: StoredPicture, { remarks }: Place): boolean {
  return marker.letters === lettersKeyOf(remarks.map(({ letter, comment }) => ({ letter, address: comment?.address })));
}

function remarkWarnings({ remarks, places }: Illustrated): string[] {
  const placed = new Set(places.flatMap((place) => place.remarks));
  const orphans = remarks.filter((remark) => remark.comment && remark.letter && !placed.has(remark));
  return [
    ...damageWarnings(remarks),
    ...orphans.map(({ letter, line }) => `Remark ${letter} at line ${line + 1} has no diagram in this file.`),
  ];
}

function report({ refreshed, inserted, skipped, notices, warnings }: Refresh): void {
  const summary = [`Refreshed ${countText(refreshed.length, 'diagram')}.`, ...replacementNotices(refreshed)];
  const replaced = inserted.filter(({ outdated }) => outdated !== undefined).length;
  if (inserted.length > replaced) summary.push(`Inserted ${countText(inserted.length - replaced, 'remark')}.`);
  if (replaced > 0) summary.push(`Replaced ${countText(replaced, 'remark')}.`);
  if (skipped.size > 0) summary.push(`Skipped ${skipped.size}: ${[...skipped].slice(0, 3).join('; ')}.`);
  const delimiters = delimiterWarnings(inserted.map(({ remark }) => remark));
  const text = remarksText([...warnings, ...notices], [...summary, ...delimiters]);
  const isWarning = skipped.size + warnings.size + delimiters.length > 0;
  void (isWarning ? window.showWarningMessage(text) : window.showInformationMessage(text));
}
