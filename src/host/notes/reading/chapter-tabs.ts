/** The tabs that show a page of the player for a chapter. Each chapter has at most one tab of each kind. */
import { ViewColumn, window } from 'vscode';
import type { WebviewOptions, WebviewPanel } from 'vscode';
import { EDITIONS } from '../../../base/edition';
import type { Edition } from '../../../base/edition';
import { CHAPTERS, chapterName } from '../../../notes/course/chapters';
import type { Host } from '../../host';
import { bookEdition, onDidChangeEdition } from '../../settings';

export interface ChapterTabs {
  open(host: Host, chapter: string): Promise<void>;
  /** Fills a tab that VS Code has restored. A hidden tab is restored late, when its chapter can have another tab. */
  restore(host: Host, panel: WebviewPanel): Promise<void>;
  panelOf(host: Host, chapter: string): WebviewPanel | undefined;
}

type Fill = (host: Host, chapter: string, panel: WebviewPanel) => Promise<void>;

const PAGE_OPTIONS: WebviewOptions = { enableScripts: true, localResourceRoots: [] };

export function createChapterTabs(viewType: string, name: string, fill: Fill): ChapterTabs {
  const panelsOfHost = new WeakMap<Host, Map<string, WebviewPanel>>();
  const panelOf: ChapterTabs['panelOf'] = (host, chapter) => panelsOfHost.get(host)?.get(chapter);
  return {
    panelOf,
    async open(host, chapter) {
      if (!CHAPTERS.has(chapter)) return;
      const existing = panelOf(host, chapter);
      if (existing !== undefined) return existing.reveal();
      const panel = window.createWebviewPanel(viewType, titleOf(chapter, bookEdition()), ViewColumn.Active, {
        ...PAGE_OPTIONS,
        // The reader returns from a lesson to the same screen.
        retainContextWhenHidden: true,
      });
      await show(host, chapter, panel);
    },
    async restore(host, panel) {
      const chapter = [...CHAPTERS.keys()].find((each) =>
        EDITIONS.some((edition) => titleOf(each, edition) === panel.title),
      );
      if (chapter === undefined) return void panel.dispose();
      panelOf(host, chapter)?.dispose();
      panel.webview.options = PAGE_OPTIONS;
      await show(host, chapter, panel);
    },
  };

  /** The title identifies a restored tab, so it must be unique across the editions. */
  function titleOf(chapter: string, edition: Edition): string {
    const [title] = chapterName(chapter, edition);
    return edition === 'first' ? `${title}: ${name}` : `${title}: ${name} (2nd ed.)`;
  }

  function show(host: Host, chapter: string, panel: WebviewPanel): Promise<void> {
    const panels = panelsOfHost.get(host) ?? new Map<string, WebviewPanel>();
    panelsOfHost.set(host, panels.set(chapter, panel));
    const updateTitle = (): void => void (panel.title = titleOf(chapter, bookEdition()));
    const subscription = onDidChangeEdition(updateTitle);
    updateTitle();
    panel.onDidDispose(() => {
      subscription.dispose();
      panels.delete(chapter);
    });
    return fill(host, chapter, panel);
  }
}
