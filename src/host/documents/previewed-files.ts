/**
 * Finds the file of the active Markdown preview. The tab of a preview has no URI, only a translated label with the
 * file's name, so that label is compared with the files that previews have rendered.
 */
import { window } from 'vscode';
import type { Uri } from 'vscode';
import { nameOf } from '../files';

/** Matches the view types of the preview as a panel and as a custom editor. */
const PREVIEW = /\bmarkdown\.preview(?:\.editor)?$/;

/** In the order of their last rendering. */
const rendered = new Map<string, Uri>();

export function recordPreview(file: Uri): void {
  rendered.delete(file.toString());
  rendered.set(file.toString(), file);
}

/** Returns the files that the active tab may preview, the latest first. Several files can have the same name. */
export function previewedFiles(): Uri[] {
  const { input, label = '' } = window.tabGroups.activeTabGroup.activeTab ?? {};
  const { viewType = '', uri } = (input ?? {}) as { readonly viewType?: string; readonly uri?: Uri };
  if (!PREVIEW.test(viewType)) return [];
  if (uri !== undefined) return [uri];
  const named = [...rendered.values()].reverse().filter((file) => label.includes(nameOf(file)));
  // The label of `my notes.md` also contains `notes.md`.
  const longest = Math.max(...named.map((file) => nameOf(file).length));
  return named.filter((file) => nameOf(file).length === longest);
}
