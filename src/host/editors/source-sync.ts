/**
 * Makes a view and the text of its file follow each other. While the text has the focus, its cursor highlights the
 * events of its line. Otherwise the current step highlights its line.
 *
 * The cursor never changes the step, and a step never moves the cursor, so neither can trigger the other.
 */
import { Disposable, window, workspace } from 'vscode';
import type { TextDocument } from 'vscode';
import type { SourceCursor, SourceState } from '../../rpc/source-state';
import type { Host } from '../host';
import { createLineMarker } from '../protocols/line-marker';
import type { OpenScenario } from '../scenario/open/open-scenario';
import { isSameUri } from '../uris';
import type { LiveRun } from '../view/feed';
import type { View } from '../view/views';
import { scenarioLinesOf, storyLinesOf } from './source-lines';
import type { SourceLines } from './source-lines';

export interface SourceSync extends Disposable {
  /** Sends the state again, to a page that has just loaded. */
  resend(): void;
}

/** The cost of drawing grows with the highlight, and a repeated request can have a million events. */
const MAX_CURSOR_EVENTS = 1_000;

/** `open` is undefined for a Mermaid or PlantUML file. */
export function startSourceSync(host: Host, view: View, open: OpenScenario | undefined): SourceSync {
  const { uri, feed, panel } = view;
  const marker = createLineMarker();
  let sent: SourceState = { is: 'hidden' };
  /** The run at the last edit. The line numbers of a story are invalid until its next run. */
  let editedRun: LiveRun | undefined;
  let markedEvent: number | undefined;
  const isOwn = (document: TextDocument): boolean => isSameUri(document.uri, uri);

  const subscriptions = Disposable.from(
    marker,
    feed.changed(() => update()),
    host.views.changed.on(() => update()),
    window.onDidChangeVisibleTextEditors(() => update()),
    window.onDidChangeActiveTextEditor(() => update()),
    window.onDidChangeTextEditorSelection(({ textEditor }) => isOwn(textEditor.document) && update(true)),
    workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      if (isOwn(document) && contentChanges.length > 0) editedRun = feed.run;
    }),
  );
  update();
  return {
    resend: () => view.send({ type: 'source', state: sent }),
    dispose: () => void subscriptions.dispose(),
  };

  function update(hasCursorMoved = false): void {
    const document = window.visibleTextEditors.find((editor) => isOwn(editor.document))?.document;
    const editor = window.activeTextEditor;
    const isFocused = editor !== undefined && isOwn(editor.document) && !panel.active;
    const lines = document && panel.visible ? linesOf(document) : undefined;
    // While the run of an edit is still to come, the highlight stays, so that it does not blink at each keystroke.
    const cursor = !isFocused
      ? undefined
      : lines
        ? cursorAt(lines, editor.selection.active.line + 1, hasCursorMoved)
        : sent.cursor;
    send({ is: document === undefined ? 'hidden' : isFocused ? 'focused' : 'visible', cursor });
    markStep(cursor === undefined ? lines : undefined);
  }

  function linesOf(document: TextDocument): SourceLines | undefined {
    const { run } = feed;
    if (run?.over !== true) return undefined;
    if (open !== undefined) return scenarioLinesOf(document, run, open);
    return run === editedRun ? undefined : storyLinesOf(run);
  }

  function cursorAt(lines: SourceLines, line: number, hasMoved: boolean): SourceCursor | undefined {
    const [run, events] = [feed.run!.number, lines.eventsOf(line).slice(0, MAX_CURSOR_EVENTS)];
    if (events.length === 0) return undefined;
    const isSame = sent.cursor?.run === run && String(sent.cursor.events) === String(events);
    return isSame ? sent.cursor : { run, events, isRevealed: hasMoved };
  }

  function send(state: SourceState): void {
    if (state.is === sent.is && state.cursor === sent.cursor) return;
    sent = state;
    view.send({ type: 'source', state });
  }

  function markStep(lines: SourceLines | undefined): void {
    const { step } = view;
    const isLeading = host.views.active() === view && step?.run === feed.run?.number;
    // An ending is about its result, and not about its last event.
    const event = isLeading ? (step?.noteEvent ?? step?.event) : undefined;
    const line = event === undefined ? undefined : lines?.lineOf(event);
    // The text scrolls only for a step that the user makes in the diagram.
    marker.mark(line === undefined ? undefined : { uri, line }, panel.active && event !== markedEvent);
    markedEvent = event;
  }
}
