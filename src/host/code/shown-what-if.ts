/** The what-if that a file's diagram shows, for the commands that otherwise read the file. */
import type { Uri } from 'vscode';
import { MODELS } from '../../models/registry';
import { openDraft } from '../../scenario/edit/draft';
import { whatIfText } from '../../scenario/edit/what-if';
import type { LiveRun } from '../view/feed';
import type { Views } from '../view/views';
import { loadScenarioFiles } from './protocol-files';

/** Returns its run and a self-contained text without the sentences of the original, or undefined if there is none. */
export async function shownWhatIf(
  views: Views,
  uri: Uri,
): Promise<{ readonly run: LiveRun; readonly text: string } | undefined> {
  const run = [...views.all].find((view) => view.uri.toString() === uri.toString())?.feed.run;
  if (run?.whatIfText === undefined) return undefined;
  const opened = openDraft(run.whatIfText, MODELS, (await loadScenarioFiles(uri, run.whatIfText))?.files);
  return opened.ok ? { run, text: whatIfText(opened.draft, run.info.title) } : undefined;
}
