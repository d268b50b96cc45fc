/** The tab with a chapter's summary. It shows the player's closing page, and opens each link in the editor. */
import { CancellationTokenSource, commands } from 'vscode';
import type { CancellationToken, WebviewPanel } from 'vscode';
import { chapterName } from '../../../notes/course/chapters';
import { pathOf, scenarioToContinue } from '../../../notes/course/paths';
import { playerHtml } from '../../../player/html/document';
import type { SummaryRequest } from '../../../player/summary';
import { documentHost } from '../../export/document-host';
import type { Host } from '../../host';
import { bookEdition, onDidChangeEdition } from '../../settings';
import { openOwnNote } from '../lists/own-notes';
import { annotatedRunsOf, chapterAfter, summaryOf } from './chapter-summary';
import { createChapterTabs } from './chapter-tabs';
import { insertSummary } from './insert-summary';
import { openOnPath } from './open-on-path';
import { openCell } from './summary-cells';

const tabs = createChapterTabs('faultline.summary', 'Summary', showSummary);

export const { open: openSummary, restore: restoreSummary } = tabs;

async function showSummary(host: Host, chapter: string, panel: WebviewPanel): Promise<void> {
  const closed = new CancellationTokenSource();
  const render = async (): Promise<void> => {
    try {
      if (panel.visible) panel.webview.html = await summaryHtml(host, chapter, closed.token);
    } catch (error) {
      if (!closed.token.isCancellationRequested) host.onError(error);
    }
  };
  let queue = Promise.resolve();
  const update = (): Promise<void> => (queue = queue.then(render));
  const subscription = onDidChangeEdition(update);
  panel.onDidChangeViewState(update);
  panel.onDidDispose(() => {
    closed.cancel();
    subscription.dispose();
  });
  panel.webview.onDidReceiveMessage((request: SummaryRequest) => handle(host, chapter, request).catch(host.onError));
  await update();
}

async function summaryHtml(host: Host, chapter: string, token: CancellationToken): Promise<string> {
  const [subtitle, title] = chapterName(chapter, bookEdition());
  const readerSummary = await summaryOf(host, chapter);
  return playerHtml({ title, subtitle, pages: [], sections: {}, readerSummary }, documentHost(host, token));
}

async function handle(host: Host, chapter: string, request: SummaryRequest): Promise<void> {
  switch (request.type) {
    case 'test':
      return commands.executeCommand('faultline.askMissedQuestions', chapter);
    case 'rules':
      return openOnPath(host, chapter, request.id);
    case 'notes': {
      const group = (await annotatedRunsOf(host, chapter)).find(({ run }) => run.toString() === request.id);
      return group && openOwnNote(host, group.notes[0]!);
    }
    case 'cell':
      return openCell(host, chapter, request.id);
    case 'insert':
      return insertSummary(host, chapter, tabs.panelOf(host, chapter)?.viewColumn);
    case 'next':
      return openNextChapter(host, chapter);
  }
}

async function openNextChapter(host: Host, chapter: string): Promise<void> {
  const next = chapterAfter(chapter);
  if (next === undefined) return;
  const [first] = pathOf(await host.gallery(), next);
  await openOnPath(host, next, scenarioToContinue(host.progress.now, next) ?? first!.id);
  tabs.panelOf(host, chapter)?.dispose();
}
