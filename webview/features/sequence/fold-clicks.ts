/** Opens a fold of the sequence diagram of spans, with a click or a key. */
import type { Store } from '../../store/store';
import { focusDiagram } from '../../ui/keyboard/focus-diagram';

/** Returns false if the target is no fold. The footer counts all folds, so it shows everything. */
export function openFold(store: Store, event: Event): boolean {
  const id = (event.composedPath()[0] as Element).closest<SVGElement>('[data-fold]')?.dataset['fold'];
  if (id === undefined) return false;
  const incident = store.recordingSteps?.incident;
  if (id === 'all' || incident === undefined) store.setView({ show: 'everything' });
  else incident.openFold(Number(id));
  // The fold disappears, and would take the focus with it.
  focusDiagram();
  return true;
}

export function openFoldByKey(store: Store, key: KeyboardEvent): void {
  if ((key.key !== 'Enter' && key.key !== ' ') || !openFold(store, key)) return;
  key.preventDefault();
  key.stopPropagation();
}
