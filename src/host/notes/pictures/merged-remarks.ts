/** Offers to repair what *Accept Both Changes* leaves: identical remarks, and remarks below another run's picture. */
import { window } from 'vscode';
import { countText } from '../../../base/wording/count';
import { DocumentDraft } from '../../../notes/remarks/document-draft';
import type { InsertedRemark } from '../../../notes/remarks/inserted-remarks';
import { copiesIn, straysIn } from '../../../notes/remarks/places';
import { additionTo } from '../../../notes/user/picture-edit';
import { readIllustrated } from './picture-file';
import type { Illustrated } from './picture-file';
import { applyDraft } from './write-place';

/** Resolves to the document after the repairs that the user has accepted. */
export async function repairMergedRemarks(illustrated: Illustrated): Promise<Illustrated> {
  // A leftover marker of a conflict parses as a part of a quote.
  if (/^>{7}/m.test(illustrated.markdown)) return illustrated;
  return moveStrays(await removeCopies(illustrated));
}

async function removeCopies(illustrated: Illustrated): Promise<Illustrated> {
  const copies = illustrated.places.flatMap(copiesIn);
  const question = `Remove ${countText(copies.length, 'repeated note')}?`;
  if (!(await confirm(copies, question, 'The diagram has an identical inserted note above.', 'Remove')))
    return illustrated;
  const draft = new DocumentDraft(illustrated.markdown);
  for (const copy of copies) draft.remove(copy);
  await applyDraft(illustrated, draft);
  return readIllustrated(illustrated.document);
}

async function moveStrays(illustrated: Illustrated): Promise<Illustrated> {
  const { document, markdown, places } = illustrated;
  const strays = places.flatMap(straysIn);
  const question = `Move ${countText(strays.length, 'inserted note')} to the right diagram?`;
  if (!(await confirm(strays, question, 'The picture above shows another run.', 'Move'))) return illustrated;
  const draft = new DocumentDraft(markdown);
  for (const place of places) {
    const quotes = straysIn(place).map((stray) => draft.remove(stray));
    if (quotes.length > 0) draft.apply(additionTo(markdown, place.pictures[0]!.line, quotes.join('\n\n')));
  }
  await applyDraft(illustrated, draft);
  return readIllustrated(document);
}

async function confirm(
  remarks: readonly InsertedRemark[],
  question: string,
  reason: string,
  action: string,
): Promise<boolean> {
  if (remarks.length === 0) return false;
  const detail = `${remarks.length === 1 ? 'Line' : 'Lines'} ${remarks.map(({ line }) => line + 1).join(', ')}: ${reason}`;
  return (await window.showWarningMessage(question, { modal: true, detail }, action)) === action;
}
