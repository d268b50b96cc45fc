/** Asks before the diagram of a private scenario or recording is copied into a shared file. */
import { window, workspace } from 'vscode';
import type { Uri } from 'vscode';
import { logsIn } from '../../../formats/files/folder';
import { isBundled } from '../../bundled-files';
import { currentText, loadExtendedFiles, mayExtend } from '../../documents/extended-files';
import { createExposureCheck } from '../../documents/ignored-files';
import { LIVE_SCHEME } from '../../documents/live-scheme';
import { isMermaidPreview } from '../../export/mermaid-preview';
import { isFolder, nameOf } from '../../files';
import type { Host } from '../../host';
import { fileIn, filesIn, selectedPaths } from '../../recording/joined-logs';
import type { DrawnRun } from './drawn-run';

type Source = Pick<DrawnRun, 'source' | 'uri'>;
export type Action = 'Insert' | 'Refresh';

const CONSEQUENCES = {
  scenario: 'The inserted diagram shows the title, the notes and the result of the scenario.',
  recording: 'The inserted diagram shows the names, the labels and the findings of the recording, but not its path.',
};

export function hasFile(run: Uri): boolean {
  return run.scheme !== LIVE_SCHEME && !isMermaidPreview(run);
}

/** Resolves to false if the user declines. */
export async function confirmPrivateSource(
  host: Host,
  action: Action,
  run: Source,
  targets: readonly Uri[],
): Promise<boolean> {
  const exposure = await exposureOf(host, run, targets);
  if (exposure === undefined) return true;
  const options = { modal: true, detail: `${exposure} ${CONSEQUENCES[run.source]}` };
  return (await window.showWarningMessage(`${action} a private ${run.source}?`, options, action)) !== undefined;
}

/** Resolves to the reason why a run is more private than one of the written files, if it is. */
export async function exposureOf(host: Host, run: Source, targets: readonly Uri[]): Promise<string | undefined> {
  const { source, uri } = run;
  if (isBundled(uri) || !hasFile(uri)) return undefined;
  if (source === 'recording' && workspace.getWorkspaceFolder(uri) === undefined)
    return `${nameOf(uri)} is outside the workspace.`;
  const wouldExpose = await createExposureCheck(host);
  for (const file of await filesOf(run))
    for (const target of targets.filter(({ scheme }) => scheme !== 'untitled'))
      if (await wouldExpose(file, target))
        return `${workspace.asRelativePath(file)} is private, but ${nameOf(target)} is not.`;
  return undefined;
}

/** A scenario also shows the notes of the files that it extends. Git can ignore the logs of a folder that it tracks. */
async function filesOf({ source, uri }: Source): Promise<Uri[]> {
  if (source === 'scenario') {
    const text = (await currentText(uri)) ?? '';
    return [uri, ...(mayExtend(text) ? (await loadExtendedFiles(uri, text)).uris : [])];
  }
  if (!(await isFolder(uri))) return [uri];
  return (await logsIn(selectedPaths(uri) ?? ['.'], filesIn(uri))).map((path) => fileIn(uri, path));
}
