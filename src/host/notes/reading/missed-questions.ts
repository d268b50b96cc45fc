/** Asks the missed questions of a chapter again: first its predictions, and then the questions of its notes. */
import { commands } from 'vscode';
import { chaptersOf } from '../../../notes/chapters';
import { scenariosOfChapter } from '../../../notes/paths';
import { isMissed } from '../../../notes/progress';
import { openRun, viewOf } from '../../documents/open-run';
import { uriOf } from '../../gallery';
import type { ListedFile } from '../../listed-file';
import type { Host } from '../../host';

/** Opens the first one. *Next* leads to the other predictions. */
export async function askMissedQuestions(host: Host, chapter: string): Promise<void> {
  const { gallery, progress, views } = host;
  const missed = scenariosOfChapter(await gallery(), chapter).filter(({ id }) => isMissed(progress.now, id));
  if (missed[0] === undefined) return showMissedSection(host, chapter);
  progress.reopened(missed.map(({ id }) => id));
  for (const view of views.all) view.send({ type: 'nextChanged' });
  const first: ListedFile = { uri: uriOf(missed[0]), kind: 'scenario', isOnPath: true, listedIn: chapter };
  await commands.executeCommand('faultline.openItem', first);
}

/** Only the *Chapter* tab of a diagram records an answer, so the section opens beside a scenario. */
async function showMissedSection(host: Host, chapter: string): Promise<void> {
  const gallery = await host.gallery();
  const { answered, opened } = host.progress.now;
  const pages = chaptersOf(gallery).find(({ id }) => id === chapter)?.pages ?? [];
  const missed = pages
    .flatMap(({ note }) => note.sections.map((section) => ({ note, section })))
    .find(({ section }) => section.questions.some((id) => answered[id] === 'wrong'));
  if (missed === undefined) return;
  const { note, section } = missed;
  const related = [...section.scenarios, ...note.scenarios].flatMap((id) =>
    gallery.scenarios.filter((each) => each.id === id),
  );
  const candidates = [...related, ...scenariosOfChapter(gallery, chapter)];
  // A scenario that the reader has not opened would reveal the answer to its prediction.
  const uri = uriOf(candidates.find(({ id }) => opened.includes(id)) ?? candidates[0]!);
  if (await openRun(host, uri))
    (await viewOf(host, uri))?.send({ type: 'showPage', see: `${note.page}#${section.anchor}` });
}
