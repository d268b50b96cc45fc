/** Opens user code at a line, beside the diagram. */
import { Range, ViewColumn, window } from 'vscode';
import type { Uri } from 'vscode';
import { openSource } from '../open';
import { addressOf } from '../documents/extended-files';
import type { View } from '../view/views';
import { lineOfEvent } from '../view/run-code';
import type { CodeLine } from '../view/run-code';

/** Goes to the line that caused an event of the view's run. */
export async function goToLineOfEvent(view: View, event: number): Promise<void> {
  const { run } = view.feed;
  const line = run?.code && lineOfEvent(run.code, run.trace, event);
  if (line === undefined) window.setStatusBarMessage('No line of the protocol caused this event.', 4000);
  else await goToCode(view, line);
}

export async function goToCode(view: View, { file, line, column = 1 }: CodeLine & { column?: number }): Promise<void> {
  await openBesideDiagram(view, addressOf(view.uri, file), new Range(line - 1, column - 1, line - 1, column - 1));
}

/** Opens a file in a column that shows text, so that it does not cover the diagram. */
export async function openBesideDiagram({ panel }: View, uri: Uri, selection?: Range): Promise<void> {
  await openSource(uri, ViewColumn.Beside, selection, panel.viewColumn);
}
