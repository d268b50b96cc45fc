/**
 * Preloads all files of a scenario, including the code of its protocol. Only the result of `loadScenarioFiles` can run
 * code, so a caller that must never run any, such as the Markdown preview, uses `loadExtendedFiles` instead.
 */
import type { Uri } from 'vscode';
import { currentText, loadExtendedFiles, mayExtend } from '../documents/extended-files';
import type { ExtendedFiles } from '../documents/extended-files';
import { blockedReason } from './trust';

/** Returns undefined if the text needs no other file. */
export async function loadScenarioFiles(
  uri: Uri,
  text: string,
  read: (uri: Uri) => Promise<string | undefined> = currentText,
): Promise<ExtendedFiles | undefined> {
  // A scenario without a title needs its own path.
  const needsFiles = mayExtend(text) || mayNameCode(text) || !/^title:/m.test(text);
  const extended = needsFiles ? await loadExtendedFiles(uri, text, read) : undefined;
  if (extended === undefined || blockedReason(uri) !== undefined) return extended;
  if (![text, ...extended.texts.values()].some(mayNameCode)) return extended;
  return (await import('./load-code')).withCode(uri, text, extended, read);
}

/** A cheap test that avoids loading the modules for user code for most texts. */
function mayNameCode(text = ''): boolean {
  return /\.[jt]s\b/.test(text);
}

/** Whether two loads have read the same texts, with the same permission to run code. */
export function isSameLoad(one: ExtendedFiles, other: ExtendedFiles): boolean {
  return (
    one.files.at === other.files.at &&
    one.files.loadProtocol === other.files.loadProtocol &&
    String(one.files.known) === String(other.files.known) &&
    one.texts.size === other.texts.size &&
    [...one.texts].every(([path, text]) => other.texts.has(path) && other.texts.get(path) === text)
  );
}
