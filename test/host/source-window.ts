/** A file's text editor in a fake window, which records its highlighted line and its scrolling. */
import type { Range, Uri } from './walk/fake/values';
import type { FakeWindow } from './walk/fake/window';

export async function showSource(window: FakeWindow, uri: Uri) {
  const document = await window.documents.open(uri);
  const lineOf = ({ start }: Range): string => document.lineAt(start.line).text.trim();
  const editor = {
    document,
    selection: { active: { line: 0 } },
    marked: [] as string[],
    revealed: [] as string[],
    setDecorations: (_: unknown, ranges: Range[]) => void (editor.marked = ranges.map(lineOf)),
    revealRange: (range: Range) => void editor.revealed.push(lineOf(range)),
  };
  const setFocus = (isInText: boolean): void => {
    window.textEditor = isInText ? editor : undefined;
    for (const { panel } of window.tabs.tabs) if (panel) panel.active = !isInText;
    window.editorsChanged.fire();
  };
  window.visibleEditors.push(editor);
  window.editorsChanged.fire();
  return {
    editor,
    focusDiagram: () => setFocus(false),
    /** Focuses the text, and moves the cursor to the first line that contains `part`. */
    moveCursorTo(part: string): void {
      setFocus(true);
      editor.selection = { active: document.positionAt(document.text.indexOf(part)) };
      window.selectionChanged.fire({ textEditor: editor, selections: [editor.selection] });
    },
    replace: (part: string, by: string) => window.documents.edit(document, document.text.replace(part, by)),
  };
}
