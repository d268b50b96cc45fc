/** Redraws a Mermaid or PlantUML diagram while it is typed, and moves its views to the edited line. */
import { Disposable, window, workspace } from 'vscode';
import type { TextDocument, Uri } from 'vscode';
import type { Problem } from '../../base/problem';
import type { Host } from '../host';
import { isSameUri } from '../uris';
import type { OpenTrace } from './open-trace';

/** Long enough for the cursor's move to follow its edit, and to skip the repetitions of a held key. */
const DEBOUNCE_MS = 40;

export interface FollowedStory extends Disposable {
  /** Returns the unsaved text of the diagram, if it has one. */
  unsavedBytes(): Uint8Array | undefined;
  isHalfTyped(): boolean;
}

/** A line with a problem is taken to be half typed. The picture then stays until the cursor leaves that line. */
export function followStory(
  host: Host,
  uri: Uri,
  trace: OpenTrace,
  reportProblems: (problems: readonly Problem[]) => void,
): FollowedStory {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let edited: TextDocument | undefined;
  let halfTypedLine: number | undefined;

  const onEdit = workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
    const isStory = trace.run?.info.authoredLines !== undefined;
    if (!isStory || contentChanges.length === 0 || !isSameUri(document.uri, uri)) return;
    edited = document;
    clearTimeout(timer);
    timer = setTimeout(() => redraw(document).catch(host.onError), DEBOUNCE_MS);
  });
  const onMove = window.onDidChangeTextEditorSelection(reloadIfLineIsLeft);
  const onLeave = window.onDidChangeActiveTextEditor(reloadIfLineIsLeft);
  // Closing the text without saving discards its edits.
  const onClose = workspace.onDidCloseTextDocument((document) => document === edited && trace.reload());
  const subscriptions = Disposable.from(onEdit, onMove, onLeave, onClose, new Disposable(() => clearTimeout(timer)));
  return {
    unsavedBytes: () => (edited?.isDirty === true && !edited.isClosed ? bytesOf(edited) : undefined),
    isHalfTyped: () => halfTypedLine !== undefined,
    dispose: () => void subscriptions.dispose(),
  };

  function reloadIfLineIsLeft(): void {
    if (halfTypedLine === undefined || cursorLine(edited!) === halfTypedLine) return;
    halfTypedLine = undefined;
    trace.reload();
  }

  async function redraw(document: TextDocument): Promise<void> {
    const { problemsOfStory, eventOfLine } = await import('./story-lines');
    const line = cursorLine(document);
    const problems = problemsOfStory(trace.run!, bytesOf(document));
    halfTypedLine =
      document.isDirty && problems.some((each) => each.line === line && each.severity !== 'hint') ? line : undefined;
    if (halfTypedLine !== undefined) return reportProblems(problems);
    trace.reload();
    await trace.settled();
    const run = trace.run!;
    const event = line === undefined ? undefined : eventOfLine(run, line);
    if (event === undefined) return;
    for (const view of host.views.all) if (view.feed === trace) view.send({ type: 'goTo', event, run: run.number });
  }
}

/** Returns the 1-based line of the cursor, if the user is editing the document. */
function cursorLine(document: TextDocument): number | undefined {
  const editor = window.activeTextEditor;
  return editor?.document === document ? editor.selection.active.line + 1 : undefined;
}

function bytesOf(document: TextDocument): Uint8Array {
  return new TextEncoder().encode(document.getText());
}
