/** The list of *Refresh*. Each row is a difference between a document and the notes on its runs. */
import { ThemeIcon, window, workspace } from 'vscode';
import type { QuickInputButton, QuickPickItem, Uri } from 'vscode';
import { UNSIGNED } from '../../../notes/remarks/inserted-remarks';
import type { Difference, NoteDifference } from '../../../workspace/review/review';
import { quoted } from './remark-consent';

export interface ReviewChoice {
  readonly selected: readonly Difference[];
  /** The rows that are not to be offered again. */
  readonly declined: readonly Difference[];
}

/** Returns the title of the run that a row is about. */
type TitleOf = (difference: Difference) => string | undefined;

interface Row extends QuickPickItem {
  readonly difference: Difference;
}

/** The characters that stay before the first difference of two texts. */
const CONTEXT_CHARS = 20;

/** Resolves to undefined if the user cancels. No row is preselected. */
export function showReviewList(
  document: Uri,
  differences: readonly Difference[],
  titleOf: TitleOf,
): Promise<ReviewChoice | undefined> {
  const declined = new Set<Difference>();
  const rowOf = (difference: Difference): Row => {
    const { label, detail } = textsOf(difference, titleOf(difference));
    const isDeclined = declined.has(difference);
    return {
      difference,
      label,
      detail: isDeclined ? declinedText(difference) : detail,
      buttons: [buttonOf(isDeclined)],
    };
  };
  const pick = window.createQuickPick<Row>();
  pick.buttons = [];
  pick.title = `Review the notes of ${workspace.asRelativePath(document)}`;
  pick.placeholder = 'Select the changes to make, and press Enter';
  Object.assign(pick, { canSelectMany: true, matchOnDetail: true, keepScrollPosition: true, ignoreFocusOut: true });
  let rows = differences.map(rowOf);
  pick.items = rows;
  pick.onDidTriggerItemButton(({ item: { difference } }) => {
    const selected = pick.selectedItems.filter((row) => row.difference !== difference);
    if (!declined.delete(difference)) declined.add(difference);
    pick.items = rows = rows.map((row) => (row.difference === difference ? rowOf(difference) : row));
    pick.selectedItems = selected;
  });
  return new Promise((resolve) => {
    pick.onDidAccept(() => {
      const chosen = new Set(pick.selectedItems.map(({ difference }) => difference));
      resolve({
        selected: differences.filter((each) => chosen.has(each)),
        declined: differences.filter((each) => declined.has(each) && !chosen.has(each)),
      });
      pick.hide();
    });
    pick.onDidHide(() => {
      resolve(undefined);
      pick.dispose();
    });
    pick.show();
  });
}

function buttonOf(isDeclined: boolean): QuickInputButton {
  return isDeclined
    ? { iconPath: new ThemeIcon('discard'), tooltip: 'Offer Again' }
    : { iconPath: new ThemeIcon('bell-slash'), tooltip: 'Don’t Offer Again' };
}

function declinedText({ kind }: Difference): string {
  if (kind === 'private') return 'Not offered again. The inserted note stays, and exports include it';
  return kind === 'gone' ? 'Not offered again. The inserted note stays' : 'Not offered again, unless the note changes';
}

/** The label has the whole width for the text, and the detail starts with the action. */
function textsOf(difference: Difference, title: string | undefined): { label: string; detail: string } {
  if (difference.kind === 'note') return noteTexts(difference, title);
  if (difference.kind === 'unpictured') {
    const { author = UNSIGNED, text } = difference.note;
    return { label: `${author}: ${quoted(text)}`, detail: `Insert with the diagram “${title ?? ''}”` };
  }
  const { author = UNSIGNED, words, line } = difference.remark;
  const reason = difference.kind === 'gone' ? 'its original is gone' : 'its original is private, so exports omit it';
  return { label: `${author}: ${quoted(words)}`, detail: `Remove the inserted note at line ${line + 1}: ${reason}` };
}

function noteTexts({ status }: NoteDifference, title: string | undefined): { label: string; detail: string } {
  const { remark, outdated, rivals } = status;
  const author = remark.author ?? UNSIGNED;
  if (outdated !== undefined) {
    const [after, before] = fromFirstDifference(remark.text.replace(/\s+/g, ' '), outdated.words);
    return { label: `${author}: ${quoted(after)}`, detail: `Replace ${quoted(before)}` };
  }
  const parts = [
    rivals[0] === undefined ? 'Insert' : `Insert, and keep ${quoted(rivals[0].words)}`,
    title,
    remark.description,
  ];
  return { label: `${author}: ${quoted(remark.text)}`, detail: parts.filter((part) => part !== undefined).join(' · ') };
}

/** A row is too narrow for a long text, so it omits the words with which both versions begin. */
function fromFirstDifference(a: string, b: string): [string, string] {
  let common = 0;
  while (common < a.length && a[common] === b[common]) common++;
  const start = common < 2 * CONTEXT_CHARS ? 0 : a.lastIndexOf(' ', common - CONTEXT_CHARS) + 1;
  return start === 0 ? [a, b] : [`…${a.slice(start)}`, `…${b.slice(start)}`];
}
