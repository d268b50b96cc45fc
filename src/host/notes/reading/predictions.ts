/** Starts the prediction of a scenario that is opened from a chapter's path, and records its result. */
import type { Uri } from 'vscode';
import { isAsked } from '../../../notes/progress';
import type { Answered } from '../../../rpc/messages';
import type { Host } from '../../host';
import type { View } from '../../view/views';
import { scenarioIdOf } from '../../bundled-files';

/** Call before the scenario is opened. Its views then ask the prediction, until the user answers or skips it. */
export async function askPrediction({ progress, views }: Host, uri: Uri): Promise<void> {
  const { openPrediction } = await import('../../../notes/predictions/all');
  const id = scenarioIdOf(uri);
  if (id === undefined || openPrediction(progress.now, id) === undefined || isAsked(progress.now, id)) return;
  progress.asked(id);
  for (const view of viewsOf(views, id)) start(view);
}

/** Call before a page gets its run, so that it never draws the answer. */
export function resumePrediction({ progress }: Host, view: View): void {
  const id = scenarioIdOf(view.uri);
  if (id !== undefined && isAsked(progress.now, id)) start(view);
}

export function recordPrediction({ progress, views }: Host, uri: Uri, how: Answered): void {
  const id = scenarioIdOf(uri);
  if (id === undefined) return;
  progress.predicted(id, how);
  for (const view of viewsOf(views, id)) view.panel.title = `${id}.scenario.yaml`;
}

function start(view: View): void {
  // A file name such as `own-write-vanishes` would give the answer away.
  view.panel.title = 'Predict first';
  view.send({ type: 'predict' });
}

function viewsOf({ all }: Host['views'], scenario: string): View[] {
  return [...all].filter(({ uri }) => scenarioIdOf(uri) === scenario);
}
