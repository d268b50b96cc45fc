/** Underlines the linked figure or term of each line of study notes. Only the lines near the screen are matched. */
import { Disposable, Range, window, workspace } from 'vscode';
import type { TextEditor } from 'vscode';
import type { Host } from '../../host';

const SETTINGS = ['faultline.markdown.underlineTopics', 'faultline.markdown.topicHovers'];
const DELAY_MS = 100;
/** Lines above and below the screen that are underlined in advance, so that scrolling shows no delay. */
const MARGIN_LINES = 60;

export function registerTopicUnderlines(host: Host): Disposable {
  const decoration = window.createTextEditorDecorationType({
    textDecoration: 'underline dotted var(--vscode-textLink-foreground); text-underline-offset: 3px',
  });
  const underlined = new WeakSet<TextEditor>();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const isMarkdown = ({ document }: Pick<TextEditor, 'document'>): boolean => document.languageId === 'markdown';
  const schedule = (): void => {
    timer ??= setTimeout(() => {
      timer = undefined;
      for (const editor of window.visibleTextEditors.filter(isMarkdown)) underline(editor).catch(host.onError);
    }, DELAY_MS);
  };
  schedule();
  return Disposable.from(
    decoration,
    window.onDidChangeVisibleTextEditors(schedule),
    window.onDidChangeTextEditorVisibleRanges(({ textEditor }) => isMarkdown(textEditor) && schedule()),
    workspace.onDidChangeTextDocument((change) => isMarkdown(change) && schedule()),
    workspace.onDidChangeConfiguration((change) => change.affectsConfiguration('faultline.markdown') && schedule()),
    new Disposable(() => clearTimeout(timer)),
  );

  async function underline(editor: TextEditor): Promise<void> {
    const isOn = SETTINGS.every((name) => workspace.getConfiguration(undefined, editor.document).get(name) !== false);
    if (!isOn || (await (await import('../../documents/study-files')).studyKind(editor.document)) !== 'notes') {
      if (underlined.delete(editor)) editor.setDecorations(decoration, []);
      return;
    }
    const links = await (await import('./topic-links')).topicLinksOf(host, editor.document);
    const lines = editor.visibleRanges.flatMap(({ start, end }) =>
      Array.from({ length: end.line - start.line + 2 * MARGIN_LINES }, (_, i) => start.line - MARGIN_LINES + i),
    );
    const ranges = [...new Set(lines)].flatMap((line) => {
      const figures = links.figuresAt(line);
      const link = figures?.matches.some(({ scenarios }) => scenarios.length > 0) ? figures : links.at(line);
      return link === undefined ? [] : [new Range(line, link.start, line, link.end)];
    });
    underlined.add(editor);
    editor.setDecorations(decoration, ranges);
  }
}
