/** Asks before the diagram of a private scenario is copied into a shared file. */
import { window, workspace } from 'vscode';
import type { TextDocument, Uri } from 'vscode';
import { currentText, loadExtendedFiles, mayExtend } from '../../documents/extended-files';
import { createExposureCheck } from '../../documents/ignored-files';
import { nameOf } from '../../files';
import type { Host } from '../../host';
import { isBundled } from '../../bundled-files';

/** The permission to write the picture of a scenario. `writePicture` requires it, so no command can skip the check. */
export interface PicturePermit {
  readonly scenario: Uri;
  readonly picture: Uri;
}

type Action = 'Insert' | 'Refresh';

/** Resolves to undefined if the user declines. A scenario also shows the title and the notes of the files that it extends. */
export async function requestPermit(
  host: Host,
  action: Action,
  scenario: Uri,
  picture: Uri,
  document: TextDocument,
): Promise<PicturePermit | undefined> {
  const permit = { scenario, picture };
  if (isBundled(scenario)) return permit;
  const targets = document.isUntitled ? [picture] : [document.uri, picture];
  const text = (await currentText(scenario)) ?? '';
  const extended = mayExtend(text) ? await loadExtendedFiles(scenario, text) : undefined;
  const wouldExpose = await createExposureCheck(host);
  for (const source of [scenario, ...(extended?.uris ?? [])])
    for (const target of targets)
      if (await wouldExpose(source, target)) return (await confirm(action, source, target)) ? permit : undefined;
  return permit;
}

async function confirm(action: Action, source: Uri, target: Uri): Promise<boolean> {
  const detail =
    `Git ignores ${workspace.asRelativePath(source)}, but not ${nameOf(target)}. ` +
    'The inserted diagram shows the title, the notes and the verdict of the scenario.';
  const choice = await window.showWarningMessage(`${action} a private scenario?`, { modal: true, detail }, action);
  return choice !== undefined;
}
