/** Prevents an edit from damaging a file that is not in UTF-8, or that VS Code reads in the wrong encoding. */
import { window, workspace } from 'vscode';
import type { TextDocument, Uri } from 'vscode';
import { isUtf8 } from '../../base/files/utf8';
import { decodeFile } from '../../formats/io/normalize';
import { inSameEncoding } from '../../formats/io/same-encoding';
import { decodeAsEditor, exists, isMisread, nameOf, unsavedTextOf } from '../files';
import { WriteError, writeVerified } from '../write-file';

const REOPEN = 'In its text editor, run “Change File Encoding”, and select “Reopen with Encoding”';
/** Only a letter shows a wrong guess, because most code pages have the same dashes and quotation marks. */
const AROUND_LETTER = /.{0,30}(?!\p{ASCII})\p{L}.{0,60}/u;
const AROUND_SYMBOL = /.{0,30}\P{ASCII}.{0,60}/u;

/** Resolves to the reason why saving the document with the added text would lose characters, or to undefined. */
export async function encodingObstacle(document: TextDocument, added = ''): Promise<string | undefined> {
  const { uri, encoding } = document;
  if (await hasWrongEncoding(document))
    return `${nameOf(uri)} is not in the encoding that VS Code uses for it. ${REOPEN}`;
  const [lost] = await unencodable(added, encoding);
  return lost && `${nameOf(uri)} is in ${encoding}, which has no “${lost}”. Save the file in UTF-8 first`;
}

/** Replaces each character that the document's encoding lacks with a character reference, such as `&#215;`. */
export async function encodableMarkdown({ encoding }: TextDocument, markdown: string): Promise<string> {
  const lost = await unencodable(markdown, encoding);
  return Array.from(markdown, (each) => (lost.includes(each) ? `&#${each.codePointAt(0)};` : each)).join('');
}

async function unencodable(text: string, encoding: string): Promise<string[]> {
  if (encoding.startsWith('utf')) return [];
  const saved = await workspace.decode(await workspace.encode(text, { encoding }), { encoding });
  return Array.from(new Set(text)).filter((character) => !saved.includes(character));
}

async function hasWrongEncoding(document: TextDocument): Promise<boolean> {
  const { uri, isUntitled, encoding } = document;
  if (encoding.startsWith('utf') && !document.getText().includes('\uFFFD')) return false;
  if (isUntitled || !(await exists(uri))) return false;
  const bytes = await workspace.fs.readFile(uri);
  return isMisread(await workspace.decode(bytes, { encoding }), bytes);
}

/** Writes the changed result of `readText(source)`. Rejects with a `WriteError`. */
export async function writeDerived(target: Uri, text: string, source: Uri): Promise<void> {
  const isOnDisk = unsavedTextOf(source) === undefined && (await exists(source));
  const bytes = isOnDisk ? await workspace.fs.readFile(source) : undefined;
  const isDetected = bytes !== undefined && !isUtf8(bytes) && isMisread(await decodeAsEditor(source, bytes), bytes);
  await writeVerified(target, isDetected ? await contentToSave(target, bytes, text) : text);
}

/**
 * Resolves to the edited text in the encoding of the original bytes, or in UTF-8 if that is necessary and the user
 * agrees. Otherwise it rejects with a `WriteError`.
 */
export async function contentToSave(uri: Uri, original: Uint8Array, edited: string): Promise<Uint8Array | string> {
  const bytes = inSameEncoding(original, edited);
  if (bytes !== undefined) return bytes;
  const { text, encoding } = decodeFile(original);
  const sample = (AROUND_LETTER.exec(text) ?? AROUND_SYMBOL.exec(text))?.[0] ?? '';
  const detail = `This change cannot be saved safely in the file’s encoding. Read as ${encoding!.name}, the file has this text:\n\n${sample}\n\nConvert the file only if the letters are correct.`;
  const convert = 'Convert to UTF-8';
  const choice = await window.showWarningMessage(`Convert ${nameOf(uri)} to UTF-8?`, { modal: true, detail }, convert);
  if (choice !== convert) throw new WriteError(`${nameOf(uri)} is not in UTF-8, and was not changed. ${REOPEN}`);
  return edited;
}
