/** Warns if a move has made notes private while shared study notes have copies of them. It edits no file. */
import { Range, window, workspace } from 'vscode';
import type { Uri } from 'vscode';
import { remarksIn } from '../../../notes/remarks/inserted-remarks';
import type { InsertedRemark } from '../../../notes/remarks/inserted-remarks';
import { isNotesFile } from '../../../notes/user/notes-name';
import { privateCopies, privateCopiesText } from '../../../notes/remarks/private-copies';
import { allNotesFiles } from '../../documents/notes-files';
import { forgetIgnoreRules, isPrivateFile } from '../../documents/private-notes';
import { remarksText } from '../../export/remarks';
import { latestTextOf, mapConcurrently } from '../../files';
import type { Renamed } from '../../files';
import { isSameUri } from '../../uris';
import { markdownFiles } from './moved-references';

/** `moves` are those of notes files. */
export async function reportRemainingCopies(
  moves: readonly Renamed[],
  onError: (error: unknown) => void,
): Promise<void> {
  forgetIgnoreRules();
  const hidden: Uri[] = [];
  for (const { oldUri, newUri } of moves)
    if (!isSameUri(oldUri, newUri) && (await isPrivateFile(newUri))) hidden.push(newUri);
  if (hidden.length === 0) return;

  const files = await allNotesFiles();
  const isIgnored = await mapConcurrently(files, ({ uri }) => isPrivateFile(uri));
  const sharedNotes = files.flatMap(({ storedNotes }, k) => (isIgnored[k] ? [] : storedNotes));
  const privateNotes = files.flatMap(({ uri, storedNotes }) =>
    hidden.some((each) => isSameUri(each, uri)) ? storedNotes : [],
  );
  const documents = (await markdownFiles(moves)).filter(({ path }) => !isNotesFile(path));
  await mapConcurrently(documents, async (uri) => {
    const copies = privateCopies(remarksIn((await latestTextOf(uri)) ?? ''), privateNotes, sharedNotes);
    if (copies.length > 0 && !(await isPrivateFile(uri))) warn(uri, copies).catch(onError);
  });
}

async function warn(uri: Uri, copies: readonly InsertedRemark[]): Promise<void> {
  const sentences = [
    privateCopiesText(workspace.asRelativePath(uri), copies),
    'The move does not make that text private.',
  ];
  const show = 'Show Remark';
  if ((await window.showWarningMessage(remarksText([], sentences), show)) !== show) return;
  const { line } = copies[0]!;
  await window.showTextDocument(uri, { selection: new Range(line, 0, line, 0) });
}
