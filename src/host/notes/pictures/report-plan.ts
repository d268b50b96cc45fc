/** Updates the report below a recording's picture, so that both have the same findings and quotations. */
import { window } from 'vscode';
import type { DocumentDraft } from '../../../notes/remarks/document-draft';
import type { LinkedPicture } from '../../../notes/remarks/inserted-remarks';
import { reportBelow } from '../../../notes/remarks/inserted-report';
import type { InsertedReport } from '../../../notes/remarks/inserted-report';
import { encodableMarkdown } from '../../documents/encoding-guard';
import { nameOf } from '../../files';
import type { DrawnRun, Look } from './drawn-run';
import type { Illustrated } from './picture-file';
import { parseSettings } from './recording-settings';

const [REPLACE, KEEP] = ['Replace Report', 'Keep Report'];

interface ReportPlan {
  /** A report that may differ from the recording, and that stays because it may have edits. */
  readonly keptReport?: InsertedReport;
}

/**
 * Adds the current report to the draft. The author of a review rewrites its report, so an edited one is replaced only
 * if the picture stops quoting a text, and only with consent. Resolves to undefined if the user cancels.
 */
export async function planReport(
  illustrated: Illustrated,
  picture: LinkedPicture,
  { run, look }: { readonly run: DrawnRun; readonly look: Look },
  draft: DocumentDraft,
): Promise<ReportPlan | undefined> {
  const { document, markdown, files } = illustrated;
  const stored = files.get(picture.path)!.marker;
  const report = run.reportIn && reportBelow(markdown, picture);
  const quote = report && (await run.reportIn(look));
  if (report === undefined || quote === undefined || report.equals(quote)) return {};

  const isUnedited = report.isUnedited || report.equals((await run.reportIn!(stored)) ?? '');
  if (!isUnedited && !withdrawsText(stored, look)) return report.wasInsertedAs(quote) ? {} : { keptReport: report };
  const choice = isUnedited ? REPLACE : await askToReplace(illustrated, report);
  if (choice === REPLACE) draft.replace(report, await encodableMarkdown(document, quote));
  return choice === undefined ? undefined : {};
}

/** The report of a picture without a stored selection quotes each text. */
function withdrawsText(before: Look, after: Look): boolean {
  const [earlier, kept = []] = [before, after].map(({ settings }) => parseSettings(settings)?.quoted);
  return earlier === undefined || earlier.some((key) => !kept.includes(key));
}

function askToReplace({ document }: Illustrated, { line }: InsertedReport): Thenable<string | undefined> {
  const detail =
    `The report at line ${line + 1} of ${nameOf(document.uri)} can contain private values that its picture now omits. ` +
    'The new report omits them too. It replaces any changes that you have made to the report.';
  return window.showWarningMessage('Replace the report too?', { modal: true, detail }, REPLACE, KEEP);
}
