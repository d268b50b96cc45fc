/** Inserts the tables of a chapter's summary into the study notes, as one edit. */
import { window, workspace } from 'vscode';
import type { Range, TextDocument, ViewColumn } from 'vscode';
import { EDITIONS } from '../../../base/edition';
import { errorMessage } from '../../../base/problem';
import { summaryMarkdown, summaryTitle } from '../../../notes/course/summary-markdown';
import { outlineOf } from '../../../notes/markdown/headings';
import { summaryPlace } from '../../../notes/matching/summary-place';
import { insertionAt } from '../../../notes/user/picture-edit';
import { encodableMarkdown, encodingObstacle } from '../../documents/encoding-guard';
import { studyPath } from '../../documents/study-files';
import type { Host } from '../../host';
import { bookEdition } from '../../settings';
import { reveal } from '../pictures/insert-diagram';
import { rangeOf } from '../pictures/insertion';
import { studyNotesFor } from '../pictures/study-place';
import { rememberTarget } from '../pictures/target-file';
import { applyDraft } from '../pictures/write-place';
import { DocumentDraft } from '../../../notes/remarks/document-draft';

/** `column` is that of the summary, which stays visible. */
export async function insertSummary(host: Host, chapter: string, column: ViewColumn | undefined): Promise<void> {
  try {
    const uri = await studyNotesFor(host, chapter);
    if (uri === undefined) return;
    const document = await workspace.openTextDocument(uri);
    const existing = existingHeading(document, chapter);
    if (existing !== undefined) void window.showInformationMessage('Your study notes already have this summary.');
    await reveal(document, existing ?? (await insert(document, chapter)), column);
    await rememberTarget(host, 'scenario', uri);
  } catch (error) {
    void window.showErrorMessage(`The summary was not inserted: ${errorMessage(error)}.`);
  }
}

/** The reader may have edited the inserted tables, so they are never replaced. */
function existingHeading(document: TextDocument, chapter: string): Range | undefined {
  const titles = EDITIONS.map((edition) => summaryTitle(chapter, edition));
  const heading = outlineOf(document.getText()).headings.find(({ title }) => titles.includes(title));
  return heading && document.lineAt(heading.line).range;
}

/** Resolves to the range of the new heading. */
async function insert(document: TextDocument, chapter: string): Promise<Range> {
  const obstacle = await encodingObstacle(document);
  if (obstacle !== undefined) throw new Error(obstacle);
  const markdown = document.getText();
  const { point, level } = summaryPlace(markdown, studyPath(document), chapter, bookEdition());
  const text = await encodableMarkdown(document, summaryMarkdown(chapter, bookEdition(), level));
  const edit = insertionAt(markdown, point, text);
  const draft = new DocumentDraft(markdown);
  draft.apply(edit);
  await applyDraft({ document, markdown }, draft);
  return document.lineAt(rangeOf(draft, edit).start.line).range;
}
