/** *Refresh Diagrams in This File*. */
import { ProgressLocation, window, workspace } from 'vscode';
import type { CancellationToken, Uri } from 'vscode';
import { countText } from '../../../base/wording/count';
import { errorMessage } from '../../../base/problem';
import { lettersIn } from '../../../formats/svg/letters';
import { DocumentDraft } from '../../../notes/remarks/document-draft';
import type { LinkedPicture } from '../../../notes/remarks/inserted-remarks';
import { assignLetters, pinRemarks } from '../../../notes/remarks/letters';
import { damageWarnings, missingEventWarning } from '../../../notes/remarks/places';
import type { Place } from '../../../notes/remarks/places';
import { hasMergeConflict } from '../../../notes/user/inserted-picture';
import { hasStudyLanguage } from '../../documents/study-choices';
import { remarksText } from '../../export/remarks';
import type { Host } from '../../host';
import { repairMergedRemarks } from './merged-remarks';
import { readIllustrated, sourceOf } from './picture-file';
import type { Illustrated, StoredPicture } from './picture-file';
import { lettersKeyOf, planPicture, relabelled } from './picture-plan';
import type { LoadRecording } from './recording-run';
import { scenarioRun } from './scenario-run';
import { replacementNotices, writePlace } from './write-place';
import type { WrittenPicture } from './write-place';

interface Refresh {
  readonly host: Host;
  readonly load: LoadRecording;
  readonly refreshed: WrittenPicture[];
  readonly skipped: Set<string>;
  readonly notices: Set<string>;
  readonly warnings: Set<string>;
}

/** Redraws the inserted diagrams of a file or of the active editor, and resolves to their number. */
export async function refreshDiagrams(host: Host, load: LoadRecording, file: Uri | undefined): Promise<number> {
  const document = file ? await workspace.openTextDocument(file) : window.activeTextEditor?.document;
  const original = document && hasStudyLanguage(document) ? await readIllustrated(document) : undefined;
  if (original === undefined || original.pictures.length === 0) {
    void window.showInformationMessage('This file has no inserted diagrams.');
    return 0;
  }
  let current = await repairMergedRemarks(original);
  const refresh: Refresh = {
    host,
    load,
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
  report(refresh);
  return refresh.refreshed.length;
}

async function refreshPicture(
  refresh: Refresh,
  illustrated: Illustrated,
  link: LinkedPicture,
  cancellation: CancellationToken,
): Promise<void> {
  const { host, load, refreshed, notices, warnings } = refresh;
  const stored = illustrated.files.get(link.path);
  if (stored === undefined) throw new Error(illustrated.problems.get(link.path));
  const place = illustrated.places.find(({ pictures }) => pictures.includes(link))!;
  if (hasLettersOf(stored, place) && refreshed.some(({ path }) => path === link.path)) return;
  if (stored.marker.path === '') {
    if (!hasLettersOf(stored, place) || hasMergeConflict(stored.svg))
      throw new Error('it is outdated, but has no link. Open its recording, and insert it again');
    notices.add('A picture without a link to its recording stays as it is.');
    return;
  }
  const run =
    stored.marker.source === 'scenario'
      ? await scenarioRun(host, sourceOf(stored), illustrated.document)
      : await (await import('./recording-run')).storedRecordingRun(host, stored, load, cancellation);
  const draft = new DocumentDraft(illustrated.markdown);
  const remarks = pinRemarks(place.remarks, run.trace);
  const content = { run, key: place.run, draft, marks: relabelled(remarks, assignLetters(remarks), draft) };
  const picture = await planPicture(illustrated, content, stored.marker, link);
  const written = await writePlace(host, 'Refresh', illustrated, content, [picture]);
  if (written === undefined) throw new Error(`its ${run.source} is private`);
  refreshed.push(...written);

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

function report({ refreshed, skipped, notices, warnings }: Refresh): void {
  const summary = [`Refreshed ${countText(refreshed.length, 'diagram')}.`, ...replacementNotices(refreshed)];
  if (skipped.size > 0) summary.push(`Skipped ${skipped.size}: ${[...skipped].slice(0, 3).join('; ')}.`);
  const text = remarksText([...warnings, ...notices], summary);
  void (skipped.size + warnings.size === 0 ? window.showInformationMessage(text) : window.showWarningMessage(text));
}
