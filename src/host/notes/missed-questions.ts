/** Asks the missed predictions of a chapter's path again. */
import { commands } from 'vscode';
import { pathOf } from '../../notes/paths';
import { isMissed } from '../../notes/progress';
import { uriOf } from '../gallery';
import type { ListedFile } from '../listed-file';
import type { Host } from '../host';

/** Opens the first one. *Next* leads to the others. */
export async function askMissedQuestions({ gallery, progress, views }: Host, chapter: string): Promise<void> {
  const missed = pathOf(await gallery(), chapter).filter(({ id }) => isMissed(progress.now, id));
  if (missed[0] === undefined) return;
  progress.reopened(missed.map(({ id }) => id));
  for (const view of views.all) view.send({ type: 'nextChanged' });
  const first: ListedFile = { uri: uriOf(missed[0]), kind: 'scenario', isOnPath: true, listedIn: chapter };
  await commands.executeCommand('faultline.openItem', first);
}
