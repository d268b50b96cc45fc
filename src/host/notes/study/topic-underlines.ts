/** Underlines the linked figure or term of each line of study notes. Only the lines near the screen are matched. */
import { Disposable, window, workspace } from 'vscode';
import type { TextEditor } from 'vscode';
import { hasStudyLanguage, studyChoiceChanged } from '../../documents/study-choices';
import type { Host } from '../../host';
import { onDidChangeEdition } from '../../settings';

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
  const isText = ({ document }: Pick<TextEditor, 'document'>): boolean => hasStudyLanguage(document);
  const schedule = (): void => {
    timer ??= setTimeout(() => {
      timer = undefined;
      for (const editor of window.visibleTextEditors.filter(isText)) underline(editor).catch(host.onError);
    }, DELAY_MS);
  };
  schedule();
  return Disposable.from(
    decoration,
    studyChoiceChanged.on(schedule),
    window.onDidChangeVisibleTextEditors(schedule),
    window.onDidChangeTextEditorVisibleRanges(({ textEditor }) => isText(textEditor) && schedule()),
    workspace.onDidChangeTextDocument((change) => isText(change) && schedule()),
    onDidChangeEdition(schedule),
    workspace.onDidChangeConfiguration((change) => change.affectsConfiguration('faultline.markdown') && schedule()),
    new Disposable(() => clearTimeout(timer)),
  );

  async function underline(editor: TextEditor): Promise<void> {
    const isOn = SETTINGS.every((name) => workspace.getConfiguration(undefined, editor.document).get(name) !== false);
    const isStudyNotes = await (await import('./opened-notes')).recognizeOpened(editor.document);
    if (!isOn || !isStudyNotes) {
      if (underlined.delete(editor)) editor.setDecorations(decoration, []);
      return;
    }
    const lines = editor.visibleRanges.flatMap(({ start, end }) =>
      Array.from({ length: end.line - start.line + 2 * MARGIN_LINES }, (_, i) => start.line - MARGIN_LINES + i),
    );
    const ranges = await (await import('./topic-links')).linkedRanges(host, editor.document, [...new Set(lines)]);
    underlined.add(editor);
    editor.setDecorations(decoration, ranges);
  }
}
