/** Starts the first visit of a scenario that is opened from a chapter's path, and records its answer. */
import type { Uri } from 'vscode';
import { isAsked, isVisitUnfinished } from '../../../notes/progress';
import type { Answered } from '../../../rpc/messages';
import type { Host } from '../../host';
import type { View } from '../../view/views';
import { scenarioIdOf } from '../../bundled-files';

/** Call before the scenario is opened. Its views then ask the prediction, until the user answers or skips it. */
export async function askPrediction(host: Host, uri: Uri): Promise<void> {
  const { progress, views } = host;
  const { openPrediction } = await import('../../../notes/predictions/all');
  const id = scenarioIdOf(uri);
  if (id === undefined || openPrediction(progress.now, id) === undefined || isAsked(progress.now, id)) return;
  progress.asked(id);
  for (const view of viewsOf(views, id)) resumePrediction(host, view);
}

/** Call before a page gets its run, so that it never draws the answer. */
export function resumePrediction(host: Host, view: View): void {
  const id = scenarioIdOf(view.uri);
  if (id === undefined) return;
  if (isAsked(host.progress.now, id)) view.send({ type: 'predict' });
  if (isVisitUnfinished(host.progress.now, id)) void nameTab(host, view, id);
}

export function recordPrediction({ progress }: Host, uri: Uri, how: Answered): void {
  const id = scenarioIdOf(uri);
  if (id !== undefined) progress.predicted(id, how);
}

/** The tab gets the scenario's term, because a file name such as `own-write-vanishes` reveals the answer. */
async function nameTab({ views }: Host, view: View, scenario: string): Promise<void> {
  const { PREDICTIONS } = await import('../../../notes/predictions/all');
  const term = PREDICTIONS.get(scenario)?.title.split(': ')[0];
  if (term !== undefined && views.all.has(view)) view.panel.title = term;
}

function viewsOf({ all }: Host['views'], scenario: string): View[] {
  return [...all].filter(({ uri }) => scenarioIdOf(uri) === scenario);
}
