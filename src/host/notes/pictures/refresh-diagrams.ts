/** *Refresh Diagrams in This File*. */
import { ProgressLocation, window, workspace } from 'vscode';
import type { CancellationToken, TextDocument, Uri } from 'vscode';
import { countText } from '../../../base/wording/count';
import { addTo } from '../../../base/structures/collections';
import { baseName } from '../../../base/files/relative-path';
import { errorMessage } from '../../../base/problem';
import { lettersIn } from '../../../formats/svg/letters';
import { insertionText } from '../../../notes/markdown/inserted-quotes';
import { checkMergeConflict } from '../../../notes/markdown/merge-conflict';
import type { LinkedPicture } from '../../../notes/remarks/inserted-remarks';
import { damageWarnings, missingEventWarning } from '../../../notes/remarks/places';
import { delimiterWarnings } from '../../../notes/remarks/remark';
import type { RemarkStatus } from '../../../notes/remarks/remark-status';
import { hasMergeConflict } from '../../../notes/user/inserted-picture';
import type { Difference, UnpicturedNote } from '../../../workspace/review/review';
import { encodableMarkdown } from '../../documents/encoding-guard';
import { readerNotesOf } from '../../documents/notes-files';
import { hasStudyLanguage } from '../../documents/study-choices';
import { remarksText } from '../../export/remarks';
import type { Host } from '../../host';
import { isSameText } from '../../write-file';
import type { DrawnRun } from './drawn-run';
import { repairMergedRemarks } from './merged-remarks';
import { applyDecisions, chooseAmong, differencesOf, selectedNoteKeys, selectedNotesOf } from './document-review';
import type { PictureRuns } from './document-review';
import { insertHomework } from './homework-diagram';
import { readIllustrated, sourceOf } from './picture-file';
import type { Illustrated, StoredPicture } from './picture-file';
import { hasLettersOf } from './picture-letters';
import { planPicture } from './picture-plan';
import type { LoadRecording } from './recording-run';
import { additionBelow, planRemarks } from './remark-plan';
import { planReport } from './report-plan';
import type { ReviewChoice } from './review-list';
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
  readonly choice: ReviewChoice;
  /** The keys of the notes to insert, by the index of their picture. */
  readonly selected: ReadonlyMap<number, readonly string[]>;
  /** The number of remarks of each new diagram. */
  readonly added: number[];
  readonly inserted: RemarkStatus[];
  readonly refreshed: WrittenPicture[];
  readonly skipped: Set<string>;
  readonly notices: Set<string>;
  readonly warnings: Set<string>;
}

const OMITTED_TEXT = /\(text \d+\)/;
const OMITTED_NOTICE =
  'An older picture now omits the recorded texts that it masked or shortened. To include them, insert it again.';

/**
 * Reviews the notes, and redraws the inserted diagrams of a file or of the active editor. Resolves to the number of
 * diagrams. Rejects with an `ExportRefusal` for a merge conflict.
 */
export async function refreshDiagrams(host: Host, load: LoadRecording, file: Uri | undefined): Promise<number> {
  const document = file ? await workspace.openTextDocument(file) : window.activeTextEditor?.document;
  const original = document && hasStudyLanguage(document) ? await readIllustrated(document) : undefined;
  if (original !== undefined) checkMergeConflict(workspace.asRelativePath(original.document.uri), original.markdown);
  if (original === undefined || original.pictures.length + original.remarks.length === 0) {
    void window.showInformationMessage('This file has no inserted diagrams.');
    return 0;
  }
  const review = await collectNotes({ host, load }, original);
  const choice = review && (await chooseAmong(original, review.runs, review.differences));
  if (review === undefined || choice === undefined) return 0;
  const decided = await applyDecisions(original, choice).catch(reportFailure);
  if (decided === undefined) return 0;
  let current = await repairMergedRemarks(decided);
  const refresh: Refresh = {
    host,
    load,
    runs: review.runs,
    choice,
    selected: selectedNoteKeys(original, choice),
    added: [],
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
      await addDiagrams(refresh, current.document, token);
    },
  );
  report(refresh);
  return refresh.refreshed.length;
}

function reportFailure(error: unknown): undefined {
  void window.showErrorMessage(remarksText([], [`The diagrams were not refreshed: ${errorMessage(error)}`]));
  return undefined;
}

async function addDiagrams(refresh: Refresh, document: TextDocument, token: CancellationToken): Promise<void> {
  const byRun = new Map<string, UnpicturedNote[]>();
  for (const each of refresh.choice.selected) if (each.kind === 'unpictured') addTo(byRun, each.run, each);
  // An original comes first, so that its variants can follow its picture.
  const isVariant = ({ run, original }: UnpicturedNote): boolean => run !== original;
  for (const [run, notes] of [...byRun].sort(([, [a]], [, [b]]) => Number(isVariant(a!)) - Number(isVariant(b!)))) {
    if (token.isCancellationRequested) return;
    await insertHomework(refresh.host, document, notes).then(
      (count) => refresh.added.push(count),
      (error: unknown) => refresh.skipped.add(`${baseName(run)} (${errorMessage(error)})`),
    );
  }
}

/** Resolves to undefined if the user cancels. A run that cannot be loaded is reported when its picture is redrawn. */
function collectNotes(
  sources: Sources,
  illustrated: Illustrated,
): Thenable<{ readonly runs: PictureRuns; readonly differences: readonly Difference[] } | undefined> {
  const { document, pictures, places, files } = illustrated;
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
    return { runs, differences: await differencesOf(sources.host, illustrated, runs, token) };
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
  const keys = selected.get(pictures.indexOf(link)) ?? [];
  const chosen = annotated === undefined ? [] : await selectedNotesOf(illustrated, link, annotated, keys);
  const isCurrent = hasLettersOf(stored, place.remarks) && refreshed.some(({ path }) => path === link.path);
  // A second link to a picture can have a report of its own.
  if (isCurrent && chosen.length === 0 && stored.marker.source === 'scenario') return;
  if (stored.marker.path === '') {
    if (!hasLettersOf(stored, place.remarks) || hasMergeConflict(stored.svg))
      throw new Error('it is outdated, but has no link. Open its recording, and insert it again');
    notices.add('A picture without a link to its recording stays as it is.');
    return;
  }
  const run = annotated ?? (await runOf(refresh, stored, document, cancellation));
  const look = await run.lookOf(stored);
  const { content, quotes } = await planRemarks(illustrated, place, { run, look }, chosen);
  const reportPlan = await planReport(illustrated, link, { run, look }, content.draft);
  if (reportPlan === undefined) throw new Error('the question about its report was cancelled');
  const picture = await planPicture(illustrated, content, look, link);
  if (quotes.length > 0) {
    const text = await encodableMarkdown(document, insertionText(quotes));
    content.draft.apply(additionBelow(illustrated, link, run, text));
  }
  const written = await writePlace(host, 'Refresh', illustrated, content, [picture]);
  if (written === undefined) throw new Error(`its ${run.source} is private`);
  refreshed.push(...written);
  const { keptReport } = reportPlan;
  if (keptReport !== undefined && !isSameText(stored.svg, picture.svg))
    notices.add(`The report at line ${keptReport.line + 1} is not updated, because it may have your edits.`);
  if (look.settings !== stored.marker.settings && OMITTED_TEXT.test(picture.svg)) notices.add(OMITTED_NOTICE);
  refresh.inserted.push(...chosen);

  const drawn = lettersIn(picture.svg);
  for (const [k, remark] of place.remarks.entries()) {
    const { letter, event, isUnconfirmed } = content.marks[k]!;
    if (letter === undefined || remark.isDamaged) continue;
    if (letter !== remark.letter)
      notices.add(`Inserted note ${remark.letter} at line ${remark.line + 1} is now ${letter}.`);
    if (event < 0 || !drawn.includes(letter)) warnings.add(missingEventWarning({ ...remark, letter, isUnconfirmed }));
  }
}

function remarkWarnings({ remarks, places }: Illustrated): string[] {
  const placed = new Set(places.flatMap((place) => place.remarks));
  const orphans = remarks.filter((remark) => remark.comment && remark.letter && !placed.has(remark));
  return [
    ...damageWarnings(remarks),
    ...orphans.map(({ letter, line }) => `Inserted note ${letter} at line ${line + 1} has no diagram in this file.`),
  ];
}

function report({ choice, added, refreshed, inserted, skipped, notices, warnings }: Refresh): void {
  const summary = [`Refreshed ${countText(refreshed.length, 'diagram')}.`, ...replacementNotices(refreshed)];
  const replaced = inserted.filter(({ outdated }) => outdated !== undefined).length;
  const newRemarks = added.reduce((sum, count) => sum + count, inserted.length - replaced);
  const removed = choice.selected.filter((each) => 'remark' in each).length;
  if (added.length > 0) summary.push(`Added ${countText(added.length, 'diagram')}.`);
  if (newRemarks > 0) summary.push(`Inserted ${countText(newRemarks, 'note')}.`);
  if (removed > 0) summary.push(`Removed ${countText(removed, 'inserted note')}.`);
  if (replaced > 0) summary.push(`Replaced ${countText(replaced, 'inserted note')}.`);
  if (skipped.size > 0) summary.push(`Skipped ${skipped.size}: ${[...skipped].slice(0, 3).join('; ')}.`);
  const delimiters = delimiterWarnings(inserted.map(({ remark }) => remark));
  const text = remarksText([...warnings, ...notices], [...summary, ...delimiters]);
  const isWarning = skipped.size + warnings.size + delimiters.length > 0;
  void (isWarning ? window.showWarningMessage(text) : window.showInformationMessage(text));
}
