/** Starts the first visit of a scenario that is opened from a chapter's path, and records its answer. */
import type { Uri } from 'vscode';
import { isAsked } from '../../../notes/course/progress';
import type { Answered } from '../../../rpc/messages';
import type { Host } from '../../host';
import type { View } from '../../view/views';
import { scenarioIdOf } from '../../bundled-files';

/** Call before the scenario is opened. Its views then ask the prediction, until the user answers or skips it. */
export async function askPrediction(host: Host, uri: Uri): Promise<void> {
  const { progress, views } = host;
  const { openPrediction } = await import('../../../notes/predictions/all');
  const id = scenarioIdOf(uri);
  if (id === undefined || openPrediction(progress.now, id) === undefined) return;
  // A question applies only to the original run.
  host.showOriginal(uri);
  if (isAsked(progress.now, id)) return;
  progress.asked(id);
  for (const view of viewsOf(views, id)) resumePrediction(host, view);
}

/** Call before a page gets its run, so that it never draws the answer. */
export function resumePrediction(host: Host, view: View): void {
  const id = scenarioIdOf(view.uri);
  if (id === undefined) return;
  if (isAsked(host.progress.now, id)) view.send({ type: 'predict' });
}

export function recordPrediction({ progress }: Host, uri: Uri, how: Answered): void {
  const id = scenarioIdOf(uri);
  if (id !== undefined) progress.predicted(id, how);
}

export function recordReadToEnd({ progress }: Host, uri: Uri): void {
  const id = scenarioIdOf(uri);
  if (id !== undefined) progress.stepped(id);
}

function viewsOf({ all }: Host['views'], scenario: string): View[] {
  return [...all].filter(({ uri }) => scenarioIdOf(uri) === scenario);
}
