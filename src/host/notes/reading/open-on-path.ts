/** Opens a bundled scenario as its row on a chapter's path does. */
import { commands } from 'vscode';
import { uriOf } from '../../gallery';
import type { Host } from '../../host';
import type { ListedFile } from '../../listed-file';

export async function openOnPath(host: Host, chapter: string, id: string): Promise<void> {
  const scenario = (await host.gallery()).scenarios.find((each) => each.id === id);
  if (scenario === undefined) return;
  const file: ListedFile = { uri: uriOf(scenario), kind: 'scenario', isOnPath: true, listedIn: chapter };
  await commands.executeCommand('faultline.openItem', file);
}
