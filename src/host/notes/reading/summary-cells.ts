/** Shows the run of a summary's cell as an experiment of its lesson. */
import type { Uri } from 'vscode';
import { SUMMARIES } from '../../../notes/course/summaries';
import { uriOf } from '../../gallery';
import type { Host } from '../../host';
import { diagramColumnOf, openDiagram } from '../../open';
import { isSameUri } from '../../uris';

/** The what-if is set before the diagram opens, so the lesson's own run is neither drawn nor recorded as opened. */
export async function openCell(host: Host, chapter: string, id: string): Promise<void> {
  const run = SUMMARIES.get(chapter)?.runs.find((each) => each.id === id);
  const lesson = (await host.gallery()).scenarios.find((each) => each.id === run?.lesson);
  if (run === undefined || lesson === undefined) return;
  const uri = uriOf(lesson);
  const ownsTab = !hasReadersTab(host, uri);
  await host.showExperiment(uri, run, { of: 'cell', chapter, claim: run.claim, ownsTab });
  await openDiagram(uri, undefined, { isForCell: ownsTab });
}

/** Whether the lesson has a tab that no cell has opened. */
function hasReadersTab({ views }: Host, uri: Uri): boolean {
  const shown = [...views.all].find((view) => isSameUri(view.uri, uri))?.feed.run?.info.experiment;
  return shown?.of === 'cell' ? !shown.ownsTab : diagramColumnOf(uri) !== undefined;
}
