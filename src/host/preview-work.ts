/** Tracks the asynchronous work of the Markdown plugins, so that a page can be opened once it renders completely. */
import { commands, workspace } from 'vscode';
import type { Uri } from 'vscode';

const pending = new Set<Promise<unknown>>();

/** Registers work that a render has started. It must not reject. */
export function trackPreviewWork(work: Promise<unknown>): void {
  pending.add(work);
  void work.then(() => pending.delete(work));
}

/**
 * Renders a page without showing it, and waits for its diagrams. The preview then needs no refresh, which VS Code can
 * lose while the preview is loading.
 */
export async function preparePreview(uri: Uri): Promise<void> {
  await commands.executeCommand('markdown.api.render', await workspace.openTextDocument(uri.with({ fragment: '' })));
  await Promise.all(pending);
}
