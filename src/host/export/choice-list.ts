/** The list that confirms an insertion or an export. Its rows are the offered notes and quotations. */
import { ThemeIcon, window } from 'vscode';
import type { QuickPickItem } from 'vscode';

export interface NoteRow extends QuickPickItem {
  /** Identifies the note or the quotation. A separator has none. */
  readonly key?: string;
  /** `isCut` is true if the text is too long for its row. */
  readonly quotation?: { readonly text: string; readonly isCut: boolean; readonly isName: boolean };
}

interface NoteList {
  readonly title: string;
  readonly placeholder: string;
  readonly rows: readonly NoteRow[];
  /** The label of the row that accepts a list without notes. Set if the user can change the file and the heading. */
  readonly action?: string;
}

interface ListResult {
  readonly isAccepted: boolean;
  /** The keys of the selected rows. A list that is not accepted was left to change the file or the heading. */
  readonly selected: ReadonlySet<string>;
}

const CHANGE_TARGET = 'Change the File or Heading…';

/** Resolves to undefined if the user cancels. */
export function showNoteList({ title, placeholder, rows, action }: NoteList): Promise<ListResult | undefined> {
  const pick = window.createQuickPick<NoteRow>();
  const changeRow: NoteRow = { label: CHANGE_TARGET };
  const selectAll = { iconPath: new ThemeIcon('check-all'), tooltip: 'Select All Recorded Texts' };
  const buttons = [{ iconPath: new ThemeIcon('eye'), tooltip: 'Show the Whole Text' }];
  const items = rows.map((row) => (row.quotation?.isCut ? { ...row, buttons } : row));
  const quotations = items.filter(({ quotation }) => quotation !== undefined);
  // A whole path can contain a token, so each name needs its own decision.
  const texts = quotations.filter(({ quotation }) => !quotation!.isName);
  pick.buttons = [
    ...(texts.length > 1 ? [selectAll] : []),
    ...(action === undefined ? [] : [{ iconPath: new ThemeIcon('edit'), tooltip: CHANGE_TARGET }]),
  ];
  Object.assign(pick, { title, placeholder, canSelectMany: rows.length > 0, matchOnDetail: true });
  // The dialog with a whole text takes the focus.
  pick.ignoreFocusOut = quotations.some((row) => row.buttons !== undefined);
  pick.items = rows.length > 0 ? items : [{ label: action ?? '' }, changeRow];
  if (rows.length > 0) pick.selectedItems = items.filter(({ picked }) => picked);
  return new Promise((resolve) => {
    const finish = (isAccepted: boolean): void => {
      resolve({ isAccepted, selected: new Set(pick.selectedItems.flatMap(({ key }) => key ?? [])) });
      pick.hide();
    };
    pick.onDidAccept(() => {
      const [row] = pick.selectedItems;
      // A query can hide both rows of a list without notes.
      if (rows.length > 0 || row !== undefined) finish(row !== changeRow);
    });
    pick.onDidTriggerButton((button) => {
      if (button === selectAll) pick.selectedItems = [...new Set([...pick.selectedItems, ...texts])];
      else finish(false);
    });
    pick.onDidTriggerItemButton(
      ({ item }) => void window.showInformationMessage('Recorded text', { modal: true, detail: item.quotation!.text }),
    );
    pick.onDidHide(() => {
      resolve(undefined);
      pick.dispose();
    });
    pick.show();
  });
}
