/** Saves a failing run that a search found as a scenario file beside the checked scenario. */
import { writeVerified } from '../write-file';
import type { Host } from '../host';
import { openRun } from '../notes/run-locations';
import { chooseScenarioTarget, folderInWorkspace, freeUri, nameOf } from '../documents/copy-to-workspace';
import type { View } from '../view/views';

/** Writes the file under an unused name, and opens its diagram at `event`. */
export async function saveFailingRun(host: Host, { uri }: View, text: string, event: number): Promise<void> {
  const name = nameOf(uri).replace(/\.scenario\.yaml$/, '-failure.scenario.yaml');
  const folder = folderInWorkspace(uri);
  const target = await (folder ? freeUri(folder, name) : chooseScenarioTarget(name));
  if (target === undefined) return;
  await writeVerified(target, text);
  await openRun(host, target, { kind: 'step', event });
}
