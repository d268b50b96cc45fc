/** Selects the study notes and the line for a run that is inserted from its diagram. */
import { Uri, window, workspace } from 'vscode';
import type { TextDocument } from 'vscode';
import type { Gallery, GalleryScenario } from '../../../notes/course/gallery';
import { scenariosAbout } from '../../../notes/course/shown';
import { sectionOfStep } from '../../../rpc/note-section';
import { runSections } from '../../../why/run-sections';
import { hasStudyLanguage, updateStudyChoice } from '../../documents/study-choices';
import { studyKind } from '../../documents/study-files';
import { exists } from '../../files';
import type { Host } from '../../host';
import { saveFolder, unusedFile } from '../../save-location';
import type { View } from '../../view/views';
import { isWritable } from '../../writable';
import { writeVerified } from '../../write-file';
import { originalOf, quotedPassages } from '../study/quoted-passages';
import { pickStudyFiles } from '../study/study-commands';
import { studyFiles } from '../study/study-index';
import { originOf } from '../study/study-origins';
import { topicLinksOf } from '../study/topic-links';

export interface StudyPlace {
  readonly document: TextDocument;
  /** Zero-based. */
  readonly line: number;
}

const NEW_FILE = 'study-notes.md';
/** The title names the book, so that the file is also recognized in another clone. */
const NEW_TEXT = '# Study notes on DDIA\n';

/** Resolves to undefined if the user cancels. */
export async function studyPlaceFor(host: Host, view: View): Promise<StudyPlace | undefined> {
  const origin = await originOf(view.uri);
  if (origin !== undefined && isEditable(origin.document)) return origin;
  const scenario = view.feed.run?.scenario;
  const gallery = await host.gallery();
  const examples = examplesOfSubject(gallery, view);
  const passages = scenario ? (await quotedPassages(gallery, view.uri, scenario, () => {}, examples[0])).passages : [];
  const quoted = passages[0] && Uri.parse(passages[0].document);
  const uri = (await visibleStudyNotes()) ?? quoted ?? (await chooseStudyNotes(host));
  if (uri === undefined) return undefined;
  const document = await workspace.openTextDocument(uri);
  const passage = passages.find((each) => each.document === uri.toString());
  return { document, line: passage?.line ?? (await topicLine(host, document, examples)) ?? document.lineCount - 1 };
}

/** Study notes are matched by the topics of bundled scenarios. Returns those on the subject of a run, the best first. */
function examplesOfSubject(gallery: Gallery, { uri, feed: { run } }: View): GalleryScenario[] {
  if (run?.scenario === undefined) return [];
  const { scenario, trace, notes } = run;
  const original = originalOf(gallery, uri, scenario);
  if (original !== undefined) return [original];
  const see = sectionOfStep(notes, runSections(scenario, trace), 'ending');
  return see === undefined ? [] : scenariosAbout(gallery, see, scenario.world.model.id);
}

function isEditable({ isUntitled, uri }: TextDocument): boolean {
  return isUntitled || isWritable(uri);
}

async function visibleStudyNotes(): Promise<Uri | undefined> {
  for (const { document } of window.visibleTextEditors)
    if (hasStudyLanguage(document) && isEditable(document) && (await studyKind(document)) === 'notes')
      return document.uri;
  return undefined;
}

/** Resolves to the line whose hover ranks the best example highest. A list of bare terms has no passage to quote. */
async function topicLine(
  host: Host,
  document: TextDocument,
  examples: readonly GalleryScenario[],
): Promise<number | undefined> {
  const links = await topicLinksOf(host, document);
  const candidates = Array.from({ length: document.lineCount }, (_, line) => {
    const link = links.at(line);
    const ranks = examples.map((wanted) => link?.scenarios.findIndex(({ id }) => id === wanted.id) ?? -1);
    const example = ranks.findIndex((rank) => rank >= 0);
    return { line, example, rank: ranks[example] ?? -1, isChapter: link?.kind === 'chapter' };
  });
  const ranked = candidates
    .filter(({ rank }) => rank >= 0)
    .sort((a, b) => Number(a.isChapter) - Number(b.isChapter) || a.example - b.example || a.rank - b.rank);
  return ranked[0]?.line;
}

async function chooseStudyNotes(host: Host): Promise<Uri | undefined> {
  const files = (await studyFiles()).map(({ uri }) => ({ label: workspace.asRelativePath(uri), uri }));
  if (files.length === 0) return offerStudyNotes(host);
  if (files.length === 1) return files[0]!.uri;
  return (await window.showQuickPick(files, { placeHolder: 'Select the study notes for this diagram' }))?.uri;
}

async function offerStudyNotes(host: Host): Promise<Uri | undefined> {
  const folder = saveFolder(host);
  const proposed = folder && (await unusedFile(folder, NEW_FILE));
  const create = proposed ? [{ label: `Create ${workspace.asRelativePath(proposed)}`, uri: proposed }] : [];
  const choices = [...create, { label: 'Select an Existing File…', uri: undefined }];
  const choice = await window.showQuickPick(choices, { placeHolder: 'This workspace has no study notes yet' });
  if (choice === undefined) return undefined;
  const uri = choice.uri ?? (await pickStudyFiles(false))[0];
  if (uri === undefined) return undefined;
  if (!(await exists(uri))) await writeVerified(uri, NEW_TEXT);
  updateStudyChoice(uri, { status: 'added' });
  return uri;
}
