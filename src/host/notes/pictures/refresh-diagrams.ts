/** *Refresh Diagrams in This File*. */
import { ProgressLocation, window, workspace } from 'vscode';
import type { TextDocument, Uri } from 'vscode';
import { countText } from '../../../base/wording/count';
import { errorMessage } from '../../../base/problem';
import { picturesIn } from '../../../notes/user/inserted-picture';
import { hasStudyLanguage } from '../../documents/study-choices';
import { drawStory } from '../../export/story-picture';
import type { Host } from '../../host';
import { captionAndRule } from './inserted-text';
import { updateCaptions } from './picture-caption';
import { readPicture, replacementNotices, writePicture } from './picture-file';
import type { WrittenPicture } from './picture-file';
import { requestPermit } from './scenario-consent';

/** Redraws the inserted diagrams of a file or of the active editor, and resolves to their number. */
export async function refreshDiagrams(host: Host, file: Uri | undefined): Promise<number> {
  const document = file ? await workspace.openTextDocument(file) : window.activeTextEditor?.document;
  const paths = document && hasStudyLanguage(document) ? picturesIn(document.getText()) : [];
  const skipped: string[] = [];
  const refreshed: WrittenPicture[] = [];
  await window.withProgress(
    { location: ProgressLocation.Notification, title: 'Refreshing diagrams', cancellable: true },
    async (progress, token) => {
      for (const path of paths) {
        if (token.isCancellationRequested) return;
        progress.report({ message: path, increment: 100 / paths.length });
        await refreshPicture(host, path, document!).then(
          (picture) => refreshed.push(picture),
          (error: unknown) => skipped.push(`${path} (${errorMessage(error)})`),
        );
      }
    },
  );
  const count = `Refreshed ${countText(refreshed.length, 'diagram')}.`;
  const summary =
    paths.length === 0 ? 'This file has no inserted diagrams.' : [count, ...replacementNotices(refreshed)].join(' ');
  if (skipped.length === 0) void window.showInformationMessage(summary);
  else void window.showWarningMessage(`${summary} Skipped ${skipped.length}: ${skipped.slice(0, 3).join('; ')}.`);
  return refreshed.length;
}

async function refreshPicture(host: Host, path: string, document: TextDocument): Promise<WrittenPicture> {
  const { uri, scenario, view } = await readPicture(path, document.uri);
  const permit = await requestPermit(host, 'Refresh', scenario, uri, document);
  if (permit === undefined) throw new Error('its scenario is private');
  const story = await drawStory(scenario, host, view);
  const written = await writePicture(permit, story.svg, view);
  await updateCaptions(document, path, written, (await captionAndRule(scenario, story, document)).caption);
  return written;
}
