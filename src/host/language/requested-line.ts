/**
 * Reveals the line of a clicked problem or search result. VS Code does not pass that line to a custom editor
 * (microsoft/vscode#289785), so only the diagram would open; this opens the text next to it. The line is inferred from
 * side effects: the Problems view requests code actions for the selected problem, and the Search view exposes its
 * results.
 */
import {
  CodeActionTriggerKind,
  Diagnostic,
  DiagnosticSeverity,
  Disposable,
  Position,
  Range,
  TabInputCustom,
  TabInputText,
  TextEditorSelectionChangeKind,
  ViewColumn,
  commands,
  languages,
  window,
} from 'vscode';
import type { Tab, Uri } from 'vscode';
import { SCENARIO_EDITOR, isDiagramShown, textColumnBeside } from '../open';
import { SCENARIO_FILES } from '../documents/scenario-files';

/** The user counts as typing for this long after a keystroke. */
const TYPING_MS = 800;

export function revealRequestedLines(onError: (error: unknown) => void): Disposable {
  const dummyDiagnostics = languages.createDiagnosticCollection('faultline-lines');
  let shown: { readonly uri: Uri; readonly range: Range } | undefined;
  let typedMs = -Infinity;
  const problems = languages.registerCodeActionsProvider(SCENARIO_FILES, {
    provideCodeActions({ uri }, range, { triggerKind, diagnostics }) {
      // In a text editor the range is the selection, which rarely equals a problem's range exactly.
      const isSelected =
        triggerKind === CodeActionTriggerKind.Invoke && diagnostics.some((each) => each.range.isEqual(range));
      if (!isSelected || !isDiagramShown(uri)) return [];
      shown = { uri, range };
      // VS Code also sends this request when a problem under the mouse changes. Do not move the cursor during typing.
      if (Date.now() - typedMs > TYPING_MS) showLine(uri, range).then(undefined, onError);
      return [];
    },
  });
  const moves = window.onDidChangeTextEditorSelection(({ textEditor, selections, kind }) => {
    if (kind === TextEditorSelectionChangeKind.Keyboard) typedMs = Date.now();
    if (
      shown === undefined ||
      textEditor.document.uri.toString() !== shown.uri.toString() ||
      selections[0]?.isEqual(shown.range) === true
    )
      return;
    // VS Code requests actions once per problem. Changing the diagnostics makes it request again on the next click.
    dummyDiagnostics.set(shown.uri, [new Diagnostic(new Range(0, 0, 0, 0), 'Gone at once.', DiagnosticSeverity.Hint)]);
    dummyDiagnostics.delete(shown.uri);
    shown = undefined;
  });
  return Disposable.from(dummyDiagnostics, problems, moves, closeDuplicateDiagrams(onError));
}

/** Opens the text of a diagram that has just become visible, if the visible Search view has a result in it. */
export async function showSearchResult(uri: Uri): Promise<void> {
  const found = await commands
    .executeCommand<unknown>('search.action.getSearchResults')
    .then(undefined, () => undefined);
  const at = typeof found === 'string' ? firstHit(found, uri) : undefined;
  if (at !== undefined) await showLine(uri, new Range(at, at));
}

/** Parses the results text, in which each file path is followed by lines such as `  12,5:   timeout: 100ms`. */
function firstHit(found: string, { fsPath }: Uri): Position | undefined {
  const lines = found.split(/\r?\n/);
  // On Windows, `fsPath` has a drive letter in lower case, and the results have it in upper case.
  const heading = lines.indexOf(fsPath.replace(/^[a-z]:/, (drive) => drive.toUpperCase()));
  const [, line, column] = /^\s*(\d+),(\d+):/.exec(lines[heading + 1] ?? '') ?? [];
  return heading >= 0 && line !== undefined ? new Position(Number(line) - 1, Number(column) - 1) : undefined;
}

async function showLine(uri: Uri, selection: Range): Promise<void> {
  const textTab = tabsOf(uri).find(isText);
  await window.showTextDocument(uri, {
    viewColumn: textTab?.group.viewColumn ?? textColumnBeside() ?? ViewColumn.Beside,
    selection,
    preserveFocus: true,
    preview: false,
  });
}

/**
 * If the text has the focus, such a click opens a second diagram over it. Closes that diagram to reveal the text again.
 */
function closeDuplicateDiagrams(onError: (error: unknown) => void): Disposable {
  return window.tabGroups.onDidChangeTabs(({ opened }) => {
    for (const tab of opened) {
      if (!(tab.input instanceof TabInputCustom) || tab.input.viewType !== SCENARIO_EDITOR) continue;
      const others = tabsOf(tab.input.uri).filter((other) => other !== tab);
      const isSecond =
        others.some((other) => !isText(other) && other.group !== tab.group) &&
        others.some((other) => isText(other) && other.group === tab.group);
      if (isSecond) window.tabGroups.close(tab, true).then(undefined, onError);
    }
  });
}

function tabsOf(uri: Uri): readonly Tab[] {
  const matches = (input: unknown): boolean =>
    (input instanceof TabInputText || input instanceof TabInputCustom) && input.uri.toString() === uri.toString();
  return window.tabGroups.all.flatMap(({ tabs }) => tabs.filter(({ input }) => matches(input)));
}

function isText({ input }: Tab): boolean {
  return input instanceof TabInputText;
}
