/** Carries the choice between the two diagrams to the next scenario or to a variant, whose page is not visible yet. */
import type { Uri } from 'vscode';
import type { View } from './views';

let kept: { readonly uri: string; readonly isSequence: boolean } | undefined;

export function keepViewFor(uri: Uri, { isSequence = false }: View, views: Iterable<View>): void {
  kept = { uri: uri.toString(), isSequence };
  for (const view of views) if (view.panel.visible) applyKeptView(view);
}

/** Call after a page has got the settings, whose default view this overrides. */
export function applyKeptView(view: View): void {
  if (kept?.uri !== view.uri.toString()) return;
  view.send({ type: 'command', command: kept.isSequence ? 'keepSequence' : 'keepDiagram' });
  kept = undefined;
}
